/* `status --notify`: runs the administrator's command when something has changed. */
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"
#include "cli/statusout.h"
#include "engine/journal/home.h"

enum { TEXT_MAX = 4 * 1024 * 1024, LIST_MAX = 12 * 1024, RECORD_BYTES = 32 * 1024 };
enum { COMMAND_LIMIT_MS = 120 * 1000 };

struct reported {
	const char *level, *id, *node, *object, *text;
};

/* What was last reported. Its file has a line each for the verdict, the time of the last node
 * failure and the cluster's name, then one for each trouble, with tabs. */
struct record {
	struct str text;
	const char *verdict, *failure, *cluster;
	VEC(struct reported) troubles;
};

static const char *
part_next(char **rest, const char *separator)
{
	return *rest ? strsep(rest, separator) : "";
}

static void
record_parse(struct record *r)
{
	char *rest = r->text.len ? r->text.s : NULL;

	r->verdict = rest ? part_next(&rest, "\n") : "ok";
	r->failure = part_next(&rest, "\n");
	r->cluster = part_next(&rest, "\n");
	for (char *line; (line = strsep(&rest, "\n")) && *line;) {
		struct reported *t = vec_add(&r->troubles);

		t->level = part_next(&line, "\t");
		t->id = part_next(&line, "\t");
		t->node = part_next(&line, "\t");
		t->object = part_next(&line, "\t");
		t->text = part_next(&line, "\t");
	}
}

static void
record_done(struct record *r)
{
	str_done(&r->text);
	vec_free(&r->troubles);
}

static void
reported_add(struct str *out, const struct reported *t)
{
	str_addf(out, "%s\t%s\t%s\t%s\t%.*s\n", t->level, t->id, t->node, t->object,
		 (int)strcspn(t->text, "\n"), t->text);
}

/* While the status is unknown, no trouble of the cluster begins or ends. */
static void
record_add(struct str *out, const struct status *s, const struct record *old)
{
	const char *name = s->model->cluster.name;
	const struct status_trouble *t;
	const struct reported *kept;

	str_addf(out, "%s\n%s\n%s\n", status_verdict_ids[s->verdict],
		 strcmp(s->fenced_at, old->failure) > 0 ? s->fenced_at : old->failure,
		 *name ? name : old->cluster);
	vec_each(t, &s->troubles)
		if (s->viewer || t->level == STATUS_UNKNOWN)
			reported_add(out, &(struct reported){ status_verdict_ids[t->level], t->id,
							      t->node, t->object, t->text });
	vec_each(kept, &old->troubles)
		if (!s->viewer && strcmp(kept->level, "unknown"))
			reported_add(out, kept);
	/* This reserves room for record_write(). */
	do
		str_addc(out, '\n');
	while (out->len < RECORD_BYTES);
}

/* A full disk has no room for a new file, but the old one can be overwritten. */
static int
record_write(const char *path, const char *text, struct err *err)
{
	size_t n = strlen(text);

	if (!file_write(path, text, n, 0600, NULL))
		return 0;
	int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600), code = 0;

	if (fd < 0 || write(fd, text, n) != (ssize_t)n)
		code = err_sys(err, errno, _("cannot write '%s'"), path);
	if (fd >= 0)
		close(fd);
	return code;
}

/* ---- what has changed ---- */

static const struct reported *
record_find(const struct record *r, const struct reported *t)
{
	const struct reported *other;

	vec_each(other, &r->troubles)
		if (!strcmp(other->id, t->id) && !strcmp(other->node, t->node) &&
		    !strcmp(other->object, t->object))
			return other;
	return NULL;
}

static void
changes_add(struct str *begun, struct str *ended, const struct record *old,
	    const struct record *now)
{
	const struct reported *t;

	vec_each(t, &now->troubles) {
		const struct reported *before = record_find(old, t);

		if (!before || (!strcmp(t->level, "critical") && strcmp(before->level, t->level)))
			str_addf(begun, "%s%s", begun->len ? "\n" : "", t->text);
	}
	vec_each(t, &old->troubles)
		if (!record_find(now, t))
			str_addf(ended, "%s%s", ended->len ? "\n" : "", t->text);
}

static void
variable_add(struct str *script, const char *name, const char *value)
{
	str_addf(script, "export BASCULE_%s=", name);
	str_quote_sh(script, value);
	str_addc(script, '\n');
}

/* Adds nothing if there is nothing to report. */
static void
variables_add(struct str *script, const struct status *s, const struct record *old,
	      const struct record *now)
{
	CLEAN_STR begun = STR_INIT(LIST_MAX), ended = STR_INIT(LIST_MAX);
	CLEANUP(freep) char *text = NULL;
	bool failover = old->text.len && strcmp(old->failure, now->failure);
	bool verdict = strcmp(old->verdict, now->verdict) != 0;

	changes_add(&begun, &ended, old, now);
	if (failover || verdict)
		text = xstrdup(s->headline);
	else if (begun.len)
		text = xstrdup(begun.s);
	else if (ended.len)
		text = xasprintf(_("No longer reported: %s"), ended.s);
	else
		return;
	text[strcspn(text, "\n")] = '\0';
	variable_add(script, "CLUSTER", now->cluster);
	variable_add(script, "EVENT", failover ? "failover" : verdict ? "verdict" : "trouble");
	variable_add(script, "VERDICT", now->verdict);
	variable_add(script, "PREVIOUS", old->verdict);
	variable_add(script, "TEXT", text);
	variable_add(script, "NEW", str_text(&begun));
	variable_add(script, "ENDED", str_text(&ended));
}

/* Its output goes to stderr, so that it cannot spoil a line for Nagios or a JSON reader. */
static int
command_run(struct str *script, const char *command, const struct status *s, struct err *err)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX), said = STR_INIT(TEXT_MAX);

	str_addf(script, "exec 2>&1\n%s", command);
	status_text_add(&text, s);
	int status = proc_run((const char *const[]){ "/bin/sh", "-c", str_text(script), NULL },
			      str_text(&text), &said, COMMAND_LIMIT_MS, err);

	fputs(str_text(&said), stderr);
	if (!status)
		return 0;
	if (status < 0)
		err_prefix(err, _("cannot run the command of --notify"));
	else
		err_set(err, E_STEP, _("the command of --notify has failed with status %d"),
			status);
	err_hint(err, _("It is run again at the next status."));
	return E_STEP;
}

int
status_notify(const char *command, const char *file, const struct status *s, struct err *err)
{
	CLEANUP(record_done) struct record old = { .text = STR_INIT(TEXT_MAX) };
	CLEANUP(record_done) struct record now = { .text = STR_INIT(TEXT_MAX) };
	CLEANUP(freep) char *path = home_notified_path(file, s->world, err);
	CLEANUP(freep) char *before = NULL, *after = NULL;
	CLEAN_STR script = STR_INIT(TEXT_MAX);

	if (path)
		file_read(path, &old.text, NULL);
	before = xstrdup(str_text(&old.text));
	record_parse(&old);
	record_add(&now.text, s, &old);
	after = xstrdup(str_text(&now.text));
	record_parse(&now);
	variables_add(&script, s, &old, &now);
	if ((script.len && command_run(&script, command, s, err)) || !path)
		return err->code;
	return strcmp(before, after) ? record_write(path, after, err) : 0;
}
