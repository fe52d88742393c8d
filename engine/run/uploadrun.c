/* A file travels in pieces, and the node compares each with its SHA-256 after writing it. As long
 * as the node turns out to have the pieces, only their sums are sent: that resumes an upload. */
#include "engine/run/uploadrun.h"

#include <inttypes.h>
#include <string.h>
#include "base/nls.h"
#include "base/sha256.h"
#include "engine/model/upload.h"
#include "engine/plan/composeparam.h"
#include "engine/plan/library.h"
#include "engine/plan/marker-args.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/progress.h"
#include "engine/run/uploadfiles.h"
#include "engine/run/uploadshell.h"

enum {
	PIECE_BYTES = 8 << 20,
	PIECE_MS = 10 * 60 * 1000,
	SIMULATED_PIECE_MS = 80, /* 1 Gbit/s */
	TRIES_MAX = 10,          /* of one piece, after a lost connection or a wrong sum */
};

struct upload {
	struct run *run;
	struct task *task;
	const char *source;
	struct upload_files files;
	enum { UPLOAD_BEGINS, UPLOAD_COMPARES, UPLOAD_WRITES } stage;
	size_t file;
	uint64_t offset, done_bytes; /* in that file, and of all */
	char *piece;
	size_t length;
	char sum[SHA256_HEX];
	bool zeros;    /* the piece has nothing else, so a hole on the node will do */
	bool resuming; /* the node has had all pieces of this file so far */
	unsigned tries;
	struct str script;
	struct upload_shell *shell; /* on Windows */
	uint64_t timer;
};

/* ---- what is asked for ---- */

static const char *
task_source(const struct task *t, size_t index)
{
	if (t->action)
		return index ? NULL : t->action->text;
	return upload_source(t->vm, index);
}

static void
wish_add(struct progress *p, const struct node *node, const char *source)
{
	const struct upload_wish *w;

	vec_each(w, &p->uploads)
		if (w->node == node && !strcmp(w->source, source))
			return;
	vec_push(&p->uploads, ((struct upload_wish){ .node = node, .source = source }));
}

void
upload_marker(struct request *req, const struct marker *m)
{
	struct run *r = req->link->run;
	const struct task *t = req->current;
	const char *source;

	for (size_t i = 0; t && t->vm && !t->undo && (source = task_source(t, i)); i++) {
		CLEAN_STR path = STR_INIT(PARAM_MAX);

		upload_path_add(&path, r->plan->model, t->vm, source);
		if (upload_is_named(source) &&
		    !strcmp(str_text(&path), marker_arg(m, ARG_UPLOAD_PATH)))
			wish_add(run_progress(r, t), req->link->node, source);
	}
}

static int
source_list(struct upload_files *ret, const struct run *r, const struct task *t, const char *source,
	    struct err *err)
{
	const char *file = t->action ? "" : r->plan->model->path;
	CLEANUP(freep) char *path = upload_local_path(source, file);
	enum upload_kind kind = t->action ? UPLOAD_ISO : upload_kind(t->vm, source);
	int code = upload_files_list(ret, path, kind == UPLOAD_EXPORT, err);

	if (!code && r->opts.world != WORLD_SIMULATED) /* there, any file stands for an image */
		code = upload_files_judge(ret, kind, err);
	if (code && *file)
		err_prefix(err, "%s:%d", file, t->vm->line);
	return code;
}

void
upload_check(struct run *r, const struct task *t)
{
	const struct upload_wish *w;

	vec_each(w, &run_progress(r, t)->uploads) {
		CLEANUP(upload_files_done) struct upload_files files = { 0 };
		struct err err = { 0 };

		if (w->node == t->node && t->part != PART_CONTEXT &&
		    source_list(&files, r, t, w->source, &err))
			run_fatal(r, &err);
	}
}

/* ---- the end ---- */

static void
upload_free(struct upload *u)
{
	for (size_t i = 0; i < u->run->uploads.n; i++)
		if (u->run->uploads.at[i] == u)
			vec_remove(&u->run->uploads, i);
	loop_timer_del(u->run->loop, u->timer);
	upload_shell_close(u->shell);
	upload_files_done(&u->files);
	str_done(&u->script);
	free(u->piece);
	free(u);
}

void
uploads_cancel(struct run *r)
{
	while (r->uploads.n)
		upload_free(r->uploads.at[0]);
	vec_free(&r->uploads);
}

/* err is NULL if all has arrived, or if the run is stopping. */
static void
upload_end(struct upload *u, const struct err *err)
{
	u->task->progress_total = 0;
	u->task->progress_in_mib = false;
	if (err)
		task_fail(u->run, u->task, TASK_FAILED, err);
	else
		task_turn(u->run, u->task, TURN_HELD);
	schedule_later(u->run);
	upload_free(u);
}

static void
upload_fail(struct upload *u, const char *why)
{
	struct err err = { 0 };

	err_set(&err, E_STEP, _("the upload of '%s' to %s has failed: %s"), u->source,
		u->task->node->name, why);
	err_hint(&err, _("Fix the cause, then run the command again. The upload will resume."));
	upload_end(u, &err);
}

/* ---- scripts ---- */

static bool
is_for_windows(const struct upload *u)
{
	return u->run->plan->model->cluster.platform == PLATFORM_HYPERV;
}

/* On Windows the copy has no holes. */
static uint64_t
needed_bytes(const struct upload *u)
{
	const struct upload_files *f = &u->files;

	return is_for_windows(u) || f->bytes < f->allocated_bytes ? f->bytes : f->allocated_bytes;
}

static void
call_add(struct str *out, const struct upload *u)
{
	const struct upload_file *f = &u->files.all.at[u->file];
	CLEAN_STR path = STR_INIT(PARAM_MAX);

	upload_folder_add(&path, u->run->plan->model, u->task->vm, u->source);
	if (u->stage == UPLOAD_BEGINS) {
		str_addf(out, "upload_begin '%s' '%016" PRIx64 "' '%" PRIu64 "'\n", path.s,
			 u->files.stamp, needed_bytes(u));
		return;
	}
	str_addf(&path, "/%s", f->name);
	for (char *at = path.s; is_for_windows(u) && (at = strchr(at, '/'));)
		*at = '\\';
	str_add(out, "upload_piece ");
	compose_dialect(&u->run->compose)->quote(out, path.s);
	str_addf(out, " '%" PRIu64 "' '%" PRIu64 "' '%zu' '%s' '%s'\n", (uint64_t)f->stat.st_size,
		 u->offset, u->length, u->sum, u->stage == UPLOAD_WRITES ? "write" : "compare");
}

static void
script_write(struct upload *u, const char *call)
{
	const char *library = u->run->plan->catalog->lib;

	str_clear(&u->script);
	if (is_for_windows(u))
		library_excerpt(library, true, "upload_serve; upload_begin; upload_piece",
				&u->script);
	else
		library_link(&library, 1, call, &u->script);
	str_addf(&u->script, "\n%s", is_for_windows(u) ? "upload_serve\n" : call);
}

static void on_done(void *ctx, int status, const struct err *err);

static void
on_out(void *ctx, int stream, const char *data, size_t n)
{
	struct upload *u = ctx;

	if (!u->run->ended)
		run_output(u->run, u->task, u->task->node, stream, data, n);
}

static void
script_send(struct upload *u, struct transport *t)
{
	CLEAN_STR call = STR_INIT(PARAM_MAX);

	call_add(&call, u);
	if (!u->shell)
		script_write(u, call.s);
	const struct exec_req req = {
		.verb = VERB_APPLY, .nonce = u->run->id,
		.script = u->script.s, .script_len = u->script.len,
		.input = u->stage == UPLOAD_WRITES ? u->piece : NULL, .input_len = u->length,
		.deadline_ms = PIECE_MS, .on_out = on_out, .on_done = on_done, .ctx = u,
	};
	if (is_for_windows(u))
		upload_shell_call(&u->shell, u->run->loop, t, &req, call.s);
	else
		t->ops->exec(t, &req);
}

/* ---- pieces ---- */

static void
upload_go(void *ctx)
{
	struct upload *u = ctx;
	const struct link *l = link_for(u->run, u->task->node);

	if (u->run->stopping)
		upload_end(u, NULL);
	else if (link_is_given_up(l))
		upload_fail(u, l->err.what);
	else if (!link_is_ready(l))
		u->timer = loop_timer_add(u->run->loop, RETRY_MS, upload_go, u);
	else if (u->run->opts.world == WORLD_SIMULATED)
		on_done(u, 0, &(struct err){ 0 });
	else
		script_send(u, l->transport);
}

static int
piece_read(struct upload *u, struct err *err)
{

	if (upload_file_read(&u->files.all.at[u->file], u->offset, u->piece, u->length, err))
		return err->code;
	sha256_hex_of(u->piece, u->length, u->sum);
	u->zeros = !u->length || (!*u->piece && !memcmp(u->piece, u->piece + 1, u->length - 1));
	return 0;
}

static uint64_t
file_left_bytes(const struct upload *u)
{
	return (uint64_t)u->files.all.at[u->file].stat.st_size - u->offset;
}

static void
piece_next(struct upload *u)
{
	bool simulated = u->run->opts.world == WORLD_SIMULATED;
	struct err err = { 0 };

	u->offset += u->length;
	u->done_bytes += u->length;
	run_report_progress(u->run, u->task, u->done_bytes, u->files.bytes, true);
	if (u->stage != UPLOAD_BEGINS && !file_left_bytes(u)) {
		u->file++;
		u->offset = 0;
	}
	if (u->file == u->files.all.n)
		return upload_end(u, NULL);
	u->length = file_left_bytes(u) < PIECE_BYTES ? (size_t)file_left_bytes(u) : PIECE_BYTES;
	if (!simulated && piece_read(u, &err))
		return upload_end(u, &err);
	u->resuming |= !u->offset;
	u->stage = u->resuming || u->zeros ? UPLOAD_COMPARES : UPLOAD_WRITES;
	u->tries = 0;
	u->timer = loop_timer_add(u->run->loop, simulated ? SIMULATED_PIECE_MS : 0, upload_go, u);
}

static void
room_fail(struct upload *u)
{
	CLEAN_STR folder = STR_INIT(PARAM_MAX);

	upload_folder_add(&folder, u->run->plan->model, u->task->vm, u->source);
	CLEANUP(freep) char *why =
		xasprintf(_("%s needs room for %llu MiB and a reserve of 1 GiB"), folder.s,
			  (unsigned long long)(needed_bytes(u) >> 20));

	upload_fail(u, why);
}

static void
on_done(void *ctx, int status, const struct err *err)
{
	struct upload *u = ctx;

	if (u->run->ended)
		return;
	if (!err->code && !status) {
		piece_next(u);
	} else if (!err->code && status != CHECK_TODO) {
		upload_fail(u, _("the node could not write the file"));
	} else if (!err->code && u->stage == UPLOAD_BEGINS) {
		room_fail(u);
	} else if (!err->code && u->stage == UPLOAD_COMPARES) {
		u->resuming = false;
		u->stage = UPLOAD_WRITES;
		u->timer = loop_timer_add(u->run->loop, 0, upload_go, u);
	} else if (++u->tries < TRIES_MAX) {
		u->timer = loop_timer_add(u->run->loop, RETRY_MS, upload_go, u);
	} else {
		upload_fail(u, err->code ? err->what : _("the copy has a wrong checksum"));
	}
}

bool
upload_start(struct run *r, struct task *t)
{
	struct err err = { 0 };
	struct upload_wish *w;

	vec_each(w, &run_progress(r, t)->uploads) {
		if (w->node != t->node || w->started)
			continue;
		struct upload *u = xcalloc(1, sizeof *u);

		*u = (struct upload){
			.run = r, .task = t, .source = w->source, .piece = xcalloc(1, PIECE_BYTES),
			.script = STR_INIT(SCRIPT_MAX),
		};
		w->started = true;
		vec_push(&r->uploads, u);
		if (source_list(&u->files, r, t, u->source, &err))
			upload_end(u, &err);
		else
			u->timer = loop_timer_add(r->loop, 0, upload_go, u);
		return true;
	}
	return false;
}
