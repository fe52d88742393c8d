/* Worker threads register and redact secrets too, so a mutex guards the list. */
#include "base/redact.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "base/alloc.h"
#include "base/str.h"
#include "base/vec.h"

enum { SECRET_LEAST = 4 };

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static VEC(char *) secrets; /* longest first, so that one inside another leaves no rest */

/* The secret that starts at s, or 0. */
static size_t
secret_at(const char *s, size_t n)
{
	for (size_t i = 0; i < secrets.n; i++) {
		size_t len = strlen(secrets.at[i]);

		if (len <= n && !memcmp(s, secrets.at[i], len))
			return len;
	}
	return 0;
}

static void
redact_locked(struct str *out, const char *text, size_t n)
{
	size_t from = 0;

	for (size_t i = 0; secrets.n && i < n;) {
		size_t len = secret_at(text + i, n - i);

		if (!len) {
			i++;
			continue;
		}
		str_addn(out, text + from, i - from);
		str_add(out, "***");
		from = i += len;
	}
	str_addn(out, text + from, n - from);
}

void
redact_register(const char *value)
{
	static bool registered;
	size_t len = strlen(value), i;

	if (len < SECRET_LEAST)
		return;
	pthread_mutex_lock(&mutex);
	if (!registered)
		atexit(redact_forget);
	registered = true;
	for (i = 0; i < secrets.n && strcmp(secrets.at[i], value) != 0; i++) {
		/* find it */
	}
	if (i == secrets.n) {
		vec_push(&secrets, xstrdup(value));
		for (; i && strlen(secrets.at[i - 1]) < len; i--) {
			char *longer = secrets.at[i];

			secrets.at[i] = secrets.at[i - 1];
			secrets.at[i - 1] = longer;
		}
	}
	pthread_mutex_unlock(&mutex);
}

void
redact_unregister(const char *value)
{
	pthread_mutex_lock(&mutex);
	for (size_t i = secrets.n; i-- > 0;) {
		if (strcmp(secrets.at[i], value) != 0)
			continue;
		explicit_bzero(secrets.at[i], strlen(secrets.at[i]));
		free(secrets.at[i]);
		vec_remove(&secrets, i);
	}
	pthread_mutex_unlock(&mutex);
}

void
redact_forget(void)
{
	pthread_mutex_lock(&mutex);
	for (size_t i = 0; i < secrets.n; i++) {
		explicit_bzero(secrets.at[i], strlen(secrets.at[i]));
		free(secrets.at[i]);
	}
	vec_free(&secrets);
	pthread_mutex_unlock(&mutex);
}

void
redact_add(struct str *out, const char *text, size_t n)
{
	pthread_mutex_lock(&mutex);
	redact_locked(out, text, n);
	pthread_mutex_unlock(&mutex);
}

/* Could a secret begin here and go on behind the end? */
static bool
secret_may_begin(const char *s, size_t n)
{
	for (size_t i = 0; i < secrets.n; i++)
		if (strlen(secrets.at[i]) > n && !memcmp(s, secrets.at[i], n))
			return true;
	return false;
}

size_t
redact_add_part(struct str *out, const char *text, size_t n)
{
	size_t take = 0;

	pthread_mutex_lock(&mutex);
	while (take < n && !secret_may_begin(text + take, n - take)) {
		size_t len = secret_at(text + take, n - take);

		if (len)
			str_add(out, "***");
		else
			str_addc(out, text[take]);
		take += len ? len : 1;
	}
	pthread_mutex_unlock(&mutex);
	return take;
}

bool
redact_finds(const char *text, size_t n)
{
	bool found = false;

	pthread_mutex_lock(&mutex);
	for (size_t i = 0; secrets.n && i < n && !found; i++)
		found = secret_at(text + i, n - i) > 0;
	pthread_mutex_unlock(&mutex);
	return found;
}
