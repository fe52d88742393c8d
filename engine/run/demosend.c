/* Sends the demo guest to a node in pieces, since it is larger than a script may be. A file gets
 * its name only when its checksum is right. */
#include "engine/run/demosend.h"

#include <stdlib.h>
#include "base/alloc.h"
#include "base/paths.h"
#include "base/sha256.h"
#include "engine/plan/compose.h"
#include "engine/plan/demoguest.h"
#include "engine/run/remote.h"

/* Where the lab's image has it, and where it is sent to. vm/disk looks in both. */
#define INSTALLED "/usr/local/share/bascule/guest"
#define SENT "/var/lib/bascule/guest"

enum { PIECE_BYTES = 1536 * 1024, FILE_MAX = 256 * 1024 * 1024, PIECE_MS = 300 * 1000 };

struct sending {
	const struct native_call *call;
	char *folder;
	const char *const *name; /* of the file under way; NULL while the node is being asked */
	struct str data, script;
	size_t sent; /* bytes of `data` */
	char nonce[NONCE_SIZE];
	int code;
	struct err err;
};

static void on_done(void *ctx, int status, const struct err *err);

void
demosend_cancel(void *work)
{
	struct sending *s = work;

	loop_forget(s->call->loop, s);
	str_done(&s->data);
	str_done(&s->script);
	free(s->folder);
	free(s);
}

static void
report(void *ctx)
{
	struct sending *s = ctx;
	const struct native_call *call = s->call;
	struct err err = s->err;
	int code = s->code;

	demosend_cancel(s);
	call->done(call->ctx, code, &err);
}

static void
finish(struct sending *s, int code)
{
	s->code = code;
	loop_defer(s->call->loop, report, s);
}

static void
on_out(void *ctx, int stream, const char *data, size_t n)
{
	(void)ctx;
	(void)stream;
	(void)data;
	(void)n;
}

static void
script_run(struct sending *s, enum verb verb)
{
	struct transport *t = s->call->link(s->call->ctx, s->call->task->node, &s->err);
	const struct exec_req req = {
		.verb = verb, .nonce = s->nonce, .script = str_text(&s->script),
		.script_len = s->script.len, .deadline_ms = PIECE_MS, .on_out = on_out,
		.on_done = on_done, .ctx = s,
	};

	if (t)
		t->ops->exec(t, &req);
	else
		finish(s, CHECK_UNKNOWN);
}

static void
piece_send(struct sending *s)
{
	size_t left = s->data.len - s->sent, n = left < PIECE_BYTES ? left : PIECE_BYTES;
	char hex[SHA256_HEX];

	str_clear(&s->script);
	str_addf(&s->script, "set -e\numask 022\nmkdir -p " SENT "\nfile=" SENT "/%s\n", *s->name);
	str_addf(&s->script, "base64 -d %s$file.part <<'-'\n", s->sent ? ">>" : ">");
	str_base64(&s->script, s->data.s + s->sent, n);
	str_add(&s->script, "\n-\n");
	s->sent += n;
	if (n == left) {
		sha256_hex_of(s->data.s, s->data.len, hex);
		str_addf(&s->script, "echo \"%s  $file.part\" | sha256sum -c --status\n", hex);
		str_add(&s->script, "sync $file.part\nmv $file.part $file\n");
	}
	script_run(s, VERB_APPLY);
}

static void
file_next(struct sending *s)
{
	s->name = s->name ? s->name + 1 : demoguest_files;
	if (!*s->name) {
		s->call->tell(s->call->ctx, "hint",
			      (const char *[]){ "sent", s->call->task->node->name, SENT }, 3);
		finish(s, CHECK_HOLDS);
		return;
	}
	CLEANUP(freep) char *path = xasprintf("%s/%s", s->folder, *s->name);

	str_clear(&s->data);
	s->sent = 0;
	if (file_read(path, &s->data, &s->err))
		finish(s, CHECK_UNKNOWN);
	else
		piece_send(s);
}

static void
on_done(void *ctx, int status, const struct err *err)
{
	struct sending *s = ctx;

	if (err && err->code) {
		s->err = *err;
		finish(s, CHECK_UNKNOWN);
	} else if (!s->name && !status) {
		finish(s, CHECK_HOLDS);
	} else if (s->name && status) {
		s->call->tell(s->call->ctx, "reason",
			      (const char *[]){ "not-sent", s->call->task->node->name, SENT }, 3);
		finish(s, CHECK_UNKNOWN);
	} else if (s->name && s->sent < s->data.len) {
		piece_send(s);
	} else {
		file_next(s);
	}
}

void *
demosend_check(const struct native_call *call)
{
	struct sending *s = xcalloc(1, sizeof *s);

	s->call = call;
	s->data = STR_INIT(FILE_MAX);
	s->script = STR_INIT(SCRIPT_MAX);
	s->folder = call->applying ? demoguest_folder() : NULL;
	if (!s->folder) {
		finish(s, CHECK_HOLDS);
		return s;
	}
	random_hex(s->nonce, (sizeof s->nonce - 1) / 2);
	str_add(&s->script, "has() { [ -s $1/kernel ] && [ -s $1/initrd ]; }\n"
			    "has " INSTALLED " || has " SENT "\n");
	script_run(s, VERB_CHECK);
	return s;
}
