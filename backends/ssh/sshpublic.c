/* The public side of the user's keys: their .pub files, and the certificates that go with them. */
#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"

ssh_key
public_load(const char *file, const char *suffix, bool cert)
{
	CLEANUP(freep) char *path = xasprintf("%s%s", file, suffix);
	ssh_key key = NULL;
	int rc;

	if (access(path, R_OK) < 0)
		return NULL;
	rc = cert ? ssh_pki_import_cert_file(path, &key)
		  : ssh_pki_import_pubkey_file(path, &key);
	return rc == SSH_OK ? key : NULL;
}

static void
base64_add(struct str *out, ssh_key key)
{
	char *text = NULL;

	if (key && ssh_pki_export_pubkey_base64(key, &text) == SSH_OK)
		str_addf(out, "%s\n", text);
	ssh_string_free_char(text);
}

void
public_add(struct str *out, const char *file)
{
	static const char *const suffixes[] = { "-cert.pub", ".pub", "" };

	for (size_t i = 0; i < sizeof suffixes / sizeof *suffixes; i++) {
		ssh_key key = public_load(file, suffixes[i], i == 0);

		base64_add(out, key);
		ssh_key_free(key);
	}
}

/* Where the field at `at`, a length and so many bytes, ends; beyond n when it is broken. */
static uint64_t
field_end(const char *bytes, size_t n, uint64_t at)
{
	uint32_t length;

	if (at + sizeof length > n)
		return (uint64_t)n + 1;
	memcpy(&length, bytes + at, sizeof length);
	return at + sizeof length + ntohl(length);
}

/* A key is its type and its numbers. A certificate has a type, a nonce, then the same numbers. */
bool
cert_is_of(const struct str *cert, const char *key, size_t n)
{
	uint64_t in_key = field_end(key, n, 0);
	uint64_t in_cert = field_end(cert->s, cert->len, field_end(cert->s, cert->len, 0));

	return in_key < n && in_cert + (n - in_key) <= cert->len &&
	       !memcmp(cert->s + in_cert, key + in_key, (size_t)(n - in_key));
}

static void
bytes_add(struct str *out, ssh_key key)
{
	CLEAN_STR text = STR_INIT(2 * PUBLIC_MAX);

	base64_add(&text, key);
	str_unbase64(out, str_text(&text), text.len);
}

static void
cert_add(struct certs *list, const char *file, const char *suffix, const struct str *of_key)
{
	struct cert cert = { public_load(file, suffix, true), STR_INIT(PUBLIC_MAX) };

	bytes_add(&cert.bytes, cert.key);
	if (cert.key && (!of_key || cert_is_of(&cert.bytes, of_key->s, of_key->len))) {
		vec_push(&list->all, cert);
		return;
	}
	ssh_key_free(cert.key);
	str_done(&cert.bytes);
}

void
certs_load(struct certs *list, const struct login *l, const char *key_file, ssh_key key)
{
	CLEANUP(freep) char *files = xstrdup(l->certificates ? l->certificates : "");
	CLEAN_STR bytes = STR_INIT(PUBLIC_MAX);
	char *rest = files, *file;

	bytes_add(&bytes, key);
	while ((file = strsep(&rest, "\n")))
		if (*file)
			cert_add(list, file, "", key ? &bytes : NULL);
	if (key_file)
		cert_add(list, key_file, "-cert.pub", NULL);
}

void
certs_done(struct certs *list)
{
	struct cert *cert;

	vec_each(cert, &list->all) {
		ssh_key_free(cert->key);
		str_done(&cert->bytes);
	}
	vec_free(&list->all);
}
