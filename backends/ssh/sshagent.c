/* Between libssh and the user's agent. libssh offers every key of the agent in the agent's own order, and an sshd
 * hangs up after six: so it is shown the named keys first, and no more of them than there are tries left. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"

enum {
	LIST_KEYS = 11, /* a request of the agent's protocol, and the answer to it */
	KEYS_LISTED = 12,
	SIGN = 13,
	SIGNED = 14,
	MESSAGE_MAX = 1 << 20,
	HEAD = 4,       /* bytes of a length or a number */
};

/* What the relay's thread owns. */
struct relay {
	int agent, client, refusals;
	struct str list; /* the answer to who asks for the keys */
	struct str own;  /* the agent's own answer */
};

/* ---- messages: a length, then so many bytes ---------------------------------------------- */

static uint32_t
number_at(const char *at)
{
	uint32_t n;

	memcpy(&n, at, sizeof n);
	return ntohl(n);
}

static void
number_add(struct str *out, size_t number)
{
	uint32_t n = htonl((uint32_t)number);

	str_addn(out, &n, sizeof n);
}

static bool
bytes_read(int fd, struct str *out, size_t n)
{
	char data[4096];

	while (n) {
		ssize_t got = read(fd, data, n < sizeof data ? n : sizeof data);

		if (got < 0 && errno == EINTR)
			continue;
		if (got <= 0)
			return false;
		str_addn(out, data, (size_t)got);
		n -= (size_t)got;
	}
	return true;
}

/* The whole message, with its length. */
static bool
message_read(int fd, struct str *out)
{
	str_clear(out);
	if (!bytes_read(fd, out, HEAD) || number_at(out->s) > MESSAGE_MAX - HEAD)
		return false;
	return bytes_read(fd, out, number_at(out->s)) && out->len > HEAD;
}

static bool
message_send(int fd, const struct str *message)
{
	size_t sent = 0;

	while (sent < message->len) {
		ssize_t n = send(fd, message->s + sent, message->len - sent, MSG_NOSIGNAL);

		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return false;
		sent += (size_t)n;
	}
	return true;
}

/* ---- which keys -------------------------------------------------------------------------- */

/* A key and its remark, each behind its length. Returns the bytes of both; 0 = broken. */
static size_t
key_length(const char *at, size_t left)
{
	size_t key, all;

	if (left < HEAD || (key = number_at(at)) > left - HEAD || left - HEAD - key < HEAD)
		return 0;
	all = HEAD + key + HEAD;
	return number_at(at + HEAD + key) <= left - all ? all + number_at(at + HEAD + key) : 0;
}

static bool
key_is_named(const char *at, const char *named)
{
	CLEAN_STR text = STR_INIT(64 << 10);

	str_base64(&text, at + HEAD, number_at(at));
	return text.len && strstr(named, str_text(&text));
}

/* The entry of the agent's list whose key this certificate certifies, or NULL. */
static const char *
key_of_cert(const struct str *all, const struct str *cert)
{
	const char *at = all->s + 2 * HEAD + 1, *end = all->s + all->len;

	for (size_t length; (length = key_length(at, (size_t)(end - at))); at += length)
		if (cert_is_of(cert, at + HEAD, number_at(at)))
			return at;
	return NULL;
}

/* Lists the certificates of files as if the agent had them. Returns how many. */
static size_t
certs_choose(const struct str *all, const struct agent_want *want, struct str *keys)
{
	const struct cert *cert;
	size_t n = 0;

	vec_each(cert, &want->certs->all) {
		if (n == want->most || !key_of_cert(all, &cert->bytes))
			continue;
		number_add(keys, cert->bytes.len);
		str_addn(keys, cert->bytes.s, cert->bytes.len);
		number_add(keys, 0);
		n++;
	}
	return n;
}

/* In a request to sign with a certificate that the agent does not have, names its key instead. */
static void
request_translate(const struct str *all, struct str *message)
{
	CLEAN_STR cert = STR_INIT(MESSAGE_MAX), rest = STR_INIT(MESSAGE_MAX);
	const size_t start = HEAD + 1 + HEAD;
	const char *key;
	size_t length;

	if (message->len < start || message->s[HEAD] != SIGN ||
	    (length = number_at(message->s + HEAD + 1)) > message->len - start)
		return;
	str_addn(&cert, message->s + start, length);
	key = key_of_cert(all, &cert);
	if (!key || memmem(all->s, all->len, cert.s, cert.len))
		return;
	str_addn(&rest, key, HEAD + number_at(key));
	str_addn(&rest, message->s + start + length, message->len - start - length);
	str_clear(message);
	number_add(message, 1 + rest.len);
	str_addc(message, SIGN);
	str_addn(message, rest.s, rest.len);
}

/* The agent's list with the named keys before the others, cut off after `most`. */
static void
keys_choose(const struct str *all, const struct agent_want *want, struct str *out, size_t *ret_left)
{
	CLEAN_STR keys = STR_INIT(MESSAGE_MAX);
	size_t n = certs_choose(all, want, &keys), total = n;

	for (int named = 1; named >= 0; named--) {
		const char *at = all->s + 2 * HEAD + 1, *end = all->s + all->len;

		for (size_t length; (length = key_length(at, (size_t)(end - at))); at += length) {
			if (key_is_named(at, want->named) != named)
				continue;
			total += named || !want->only;
			if (n >= want->most || (!named && want->only))
				continue;
			str_addn(&keys, at, length);
			n++;
		}
	}
	number_add(out, 1 + HEAD + keys.len);
	str_addc(out, KEYS_LISTED);
	number_add(out, n);
	str_addn(out, str_text(&keys), keys.len);
	*ret_left = total - n;
}

/* ---- the relay --------------------------------------------------------------------------- */

static void *
relay_main(void *ctx)
{
	struct relay *r = ctx;
	CLEAN_STR message = STR_INIT(MESSAGE_MAX);

	while (message_read(r->client, &message)) {
		bool lists = message.s[HEAD] == LIST_KEYS, signs = message.s[HEAD] == SIGN;

		request_translate(&r->own, &message);
		if (!lists && !(message_send(r->agent, &message) && message_read(r->agent, &message)))
			break;
		if (signs && message.s[HEAD] != SIGNED)
			eventfd_write(r->refusals, 1);
		if (!message_send(r->client, lists ? &r->list : &message))
			break;
	}
	close(r->agent);
	close(r->client);
	close(r->refusals);
	str_done(&r->list);
	str_done(&r->own);
	free(r);
	return NULL;
}

static int
agent_connect(const char *path)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd;

	if (!path || !*path || !str_put(address.sun_path, sizeof address.sun_path, path))
		return -1;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd >= 0 && connect(fd, (struct sockaddr *)&address, sizeof address) < 0) {
		close(fd);
		return -1;
	}
	return fd;
}

static bool
agent_list(int agent, struct str *out)
{
	static const char request[] = { 0, 0, 0, 1, LIST_KEYS };
	CLEAN_STR message = STR_INIT(16);

	str_addn(&message, request, sizeof request);
	return message_send(agent, &message) && message_read(agent, out) && out->len >= 2 * HEAD + 1 &&
	       out->s[HEAD] == KEYS_LISTED;
}

/* Signals stay the loop's: the thread is started by one that has them blocked. */
static bool
relay_start(struct relay *take_r)
{
	pthread_t thread;

	if (pthread_create(&thread, NULL, relay_main, take_r))
		return false;
	pthread_detach(thread);
	return true;
}

int
agent_open(const struct agent_want *want, size_t *ret_left)
{
	struct relay *r = xcalloc(1, sizeof *r);
	int ends[2] = { -1, -1 };

	*ret_left = 0;
	r->list = STR_INIT(MESSAGE_MAX);
	r->own = STR_INIT(MESSAGE_MAX);
	r->agent = agent_connect(want->socket ? want->socket : getenv("SSH_AUTH_SOCK"));
	if (r->agent >= 0 && agent_list(r->agent, &r->own) &&
	    socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0) {
		keys_choose(&r->own, want, &r->list, ret_left);
		r->client = ends[1];
		r->refusals = fcntl(want->refusals, F_DUPFD_CLOEXEC, 3);
		if (relay_start(r))
			return ends[0];
		close(r->refusals);
		close(ends[0]);
		close(ends[1]);
	}
	if (r->agent >= 0)
		close(r->agent);
	str_done(&r->list);
	str_done(&r->own);
	free(r);
	return -1;
}
