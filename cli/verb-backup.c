/* bascule backup: the cluster file, its pins and what each machine sends, as plain files.
 * With --vm or --all-vms it runs the action of that name instead. */
#include "cli/verb.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "cli/actionfront.h"
#include "cli/jsonl.h"
#include "cli/verb-operate.h"
#include "engine/action/backup.h"
#include "engine/model/fence.h"
#include "engine/view/wording.h"

enum { FILE_MAX = 16 * 1024 * 1024, FILE_NAME_MAX = 200 };

enum { FILE_ROW_NAME, FILE_ROW_BASE64 };

struct backup {
	struct session *s;
	struct steprun *run;
	struct err err; /* the first failure on the admin host */
	size_t files, changed;
	int code;
};

static void
file_tell(struct backup *b, const char *name, bool changed, bool removed)
{
	b->files += !removed;
	b->changed += changed;
	if (b->s->o->json) {
		json_t *o = json_object();

		jsonl_text(o, "event", "file");
		jsonl_text(o, "path", name);
		json_object_set_new(o, "changed", json_boolean(changed));
		json_object_set_new(o, "removed", json_boolean(removed));
		jsonl_write(stdout, o);
	} else if (changed) {
		printf(removed ? _("removed  %s\n") : _("written  %s\n"), name);
	}
}

static void
file_put(struct backup *b, const char *name, const struct str *text)
{
	CLEANUP(freep) char *path = xasprintf("%s/%s", b->s->o->to, name);
	CLEANUP(freep) char *folder = xstrndup(path, (size_t)(strrchr(path, '/') - path));
	CLEAN_STR old = STR_INIT(FILE_MAX);
	struct err unread = { 0 };
	bool same = !file_read(path, &old, &unread) && old.len == text->len &&
		    !memcmp(str_text(&old), str_text(text), old.len);

	if (b->err.code)
		return;
	if (same || (!dir_make(folder, 0700, &b->err) &&
		     !file_write(path, str_text(text), text->len, 0600, &b->err)))
		file_tell(b, name, !same, false);
}

static void
file_copy(struct backup *b, const char *name, const char *from)
{
	CLEAN_STR text = STR_INIT(FILE_MAX);

	if (!b->err.code && !file_read(from, &text, &b->err))
		file_put(b, name, &text);
}

/* The secret parameter that this line of the cluster file has in clear text, or NULL. */
static const char *
line_secret(const struct model *m, int line)
{
	const struct fence *f;

	vec_each(f, &m->fences)
		for (const struct item *p = f->params.at; p < f->params.at + f->params.n; p++)
			if (model_line(m, SECTION_FENCE, f->name, p->name) == line &&
			    strcmp(p->text, FENCE_ASK) != 0 && fence_param_is_secret(p->name))
				return p->name;
	return NULL;
}

static void
cluster_file_put(struct backup *b)
{
	CLEAN_STR text = STR_INIT(FILE_MAX), clean = STR_INIT(FILE_MAX);
	int number = 0;

	if (file_read_text(b->s->ws.path, &text, &b->err))
		return;
	for (char *rest = text.s, *line; (line = strsep(&rest, "\n"));) {
		const char *secret = line_secret(&b->s->ws.model, ++number);

		if (secret)
			str_addf(&clean, "%s = %s", secret, FENCE_ASK);
		else
			str_add(&clean, line);
		str_add(&clean, rest ? "\n" : "");
	}
	file_put(b, "cluster.ini", &clean);
}

/* ---- what a machine has sent ---- */

/* The file for a NAME or vms/NAME that a machine has sent. Other characters than plain ones are
 * written %XX, so that it cannot lead out of that machine's folder. The caller frees it. */
static char *
file_name(const char *sent)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
	const char *folder = str_starts(sent, "vms/") ? "vms/" : "", *start = sent + strlen(folder);
	CLEAN_STR name = STR_INIT(FILE_NAME_MAX);

	for (const char *c = start; *c; c++)
		if (strchr(plain, *c) && (c > start || *c != '.'))
			str_addc(&name, *c);
		else
			str_addf(&name, "%%%02X", (unsigned char)*c);
	if (name.len && !name.cut)
		return xasprintf("%s%s", folder, str_text(&name));
	return xasprintf("%s%016llx.txt", folder, (unsigned long long)hash64(sent, strlen(sent)));
}

static bool
row_is(const struct step_row *row, const struct node *n, const char *kind, const char *name)
{
	return row->node == n && !strcmp(row->kind, kind) &&
	       (!name || !strcmp(row->field[FILE_ROW_NAME], name));
}

static bool
has_row(const struct backup *b, const struct node *n, const char *kind, const char *file)
{
	const struct step_row *row;

	vec_each(row, &b->run->rows) {
		if (!row_is(row, n, kind, NULL))
			continue;
		CLEANUP(freep) char *name = file_name(row->field[FILE_ROW_NAME]);

		if (!file || !strcmp(name, file))
			return true;
	}
	return false;
}

/* A file's rows follow each other in the machine's output. */
static void
files_put(struct backup *b, const struct node *n)
{
	const struct step_row *row, *end = b->run->rows.at + b->run->rows.n;
	const char *last = "";

	vec_each(row, &b->run->rows) {
		if (!row_is(row, n, "file", NULL) || !strcmp(row->field[FILE_ROW_NAME], last) ||
		    b->err.code)
			continue;
		CLEANUP(freep) char *file = file_name(row->field[FILE_ROW_NAME]);
		CLEANUP(freep) char *name = xasprintf("nodes/%s/%s", n->name, file);
		CLEAN_STR text = STR_INIT(FILE_MAX);
		bool valid = true;

		last = row->field[FILE_ROW_NAME];
		for (const struct step_row *part = row; part < end; part++)
			if (row_is(part, n, "file", last) &&
			    str_unbase64(&text, part->field[FILE_ROW_BASE64],
					 strlen(part->field[FILE_ROW_BASE64])))
				valid = false;
		if (valid)
			file_put(b, name, &text);
		else
			err_set(&b->err, E_STEP, _("%s has sent an invalid file: %.80s"), n->name,
				last);
	}
}

static void
old_vms_remove(struct backup *b, const struct node *n)
{
	CLEANUP(freep) char *folder = xasprintf("%s/nodes/%s/vms", b->s->o->to, n->name);
	struct err absent = { 0 };
	char **names = b->err.code ? NULL : dir_list(folder, &absent);

	for (char **name = names; name && *name; name++) {
		CLEANUP(freep) char *path = xasprintf("%s/%s", folder, *name);
		const char *inside = path + strlen(b->s->o->to) + 1, *dot = strrchr(*name, '.');

		if (dot && word_in(".xml .txt", dot) &&
		    !has_row(b, n, "file", path + strlen(folder) - strlen("vms")) && !unlink(path))
			file_tell(b, inside, true, true);
	}
	if (names)
		dir_list_free(names);
}

/* The files of a machine that has not sent all of them stay as they were. */
static void
machine_save(struct backup *b, const struct task *t)
{
	struct err err = { 0 };

	if (has_row(b, t->node, "complete", NULL)) {
		files_put(b, t->node);
		old_vms_remove(b, t->node);
		return;
	}
	err_set(&err, E_STEP, _("%s is missing from this backup: %s"), t->node->name,
		t->err.code ? t->err.what : t->reason ? t->reason : "?");
	err_hint(&err, _("Its earlier files are kept."));
	err_print(&err);
	b->code = EXIT_UNTOLD;
}

/* ---- the command ---- */

static void
run_ended(void *ctx, int code)
{
	struct backup *b = ctx;

	b->code = code == EXIT_STOPPED || code == EXIT_INPUT ? code : EXIT_DONE;
	loop_stop(b->s->ws.loop);
}

static void
interrupted(void *ctx)
{
	steprun_stop(((struct backup *)ctx)->run, STOP_LEAVE);
}

static void
backup_write(struct backup *b)
{
	const struct workspace *ws = &b->s->ws;
	struct task **t;

	cluster_file_put(b);
	if (!access(ws->home.pins, F_OK))
		file_copy(b, "cluster.ini.pins", ws->home.pins);
	vec_each(t, &b->run->plan->tasks)
		machine_save(b, *t);
	if (b->err.code) {
		err_print(&b->err);
		b->code = EXIT_FAILED;
	} else if (!b->s->o->json) {
		printf(_("Files in %s: %zu, changed: %zu.\n"), b->s->o->to, b->files, b->changed);
	}
}

static int
backup_take(struct backup *b, const struct action_front *front)
{
	const struct steprun_spec spec = {
		.step = "operate/backup", .mode = MODE_CHECK, .done = run_ended, .ctx = b,
	};
	const struct workspace *ws = front->ws;
	CLEAN_STR title = STR_INIT(1024);

	cluster_title(&title, &ws->model, ws->world);
	if (!b->s->o->json)
		puts(str_text(&title));
	b->run = steprun_start(front, &spec);
	loop_signal(ws->loop, SIGINT, interrupted, b);
	loop_run(ws->loop);
	if (!b->code)
		backup_write(b);
	else if (b->run->err.code)
		err_print(&b->run->err);
	return b->code;
}

static int
backup_run(struct session *s, const struct options *o)
{
	struct backup b = { .s = s };
	struct action_front front;

	if ((o->to != NULL) + (o->vm != NULL) + o->all_vms + (o->words.n > 1) > 1) {
		input_refused(_("bascule: give only one of VM, --to, --vm and --all-vms\n"));
		return EXIT_INPUT;
	}
	if (o->vm || o->all_vms || o->words.n > 1)
		return operate_command(s, o->all_vms ? &action_backup_all : &action_backup, o->vm);
	if (o->dry || o->given[0].text) {
		input_refused(_("bascule: --label and --dry-run need --vm or --all-vms\n"));
		return EXIT_INPUT;
	}
	if (!o->to || !*o->to || o->abandon) {
		input_refused(_("bascule: name the folder of the backup with --to=DIR, or a VM "
				"with --vm=VM\n"));
		return EXIT_INPUT;
	}
	int code = actionfront_open(&front, s, false);

	if (!code)
		code = backup_take(&b, &front);
	steprun_free(b.run);
	actionfront_close(&front);
	return code;
}

static const struct option_row backup_options[] = {
	{ "to", 0, N_("DIR"), OPTION_TEXT, OPTION_AT(to),
	  N_("save the configuration in this folder"), NULL },
	{ "vm", 0, N_("VM"), OPTION_TEXT, OPTION_AT(vm), N_("back up this VM's disks"), NULL },
	{ "all-vms", 0, NULL, OPTION_FLAG, OPTION_AT(all_vms),
	  N_("back up all VMs that have scheduled backups"), NULL },
	{ "label", 0, N_("TEXT"), OPTION_TEXT, OPTION_AT(given[0].text),
	  N_("name the backup, and never let it expire"), NULL },
	OPT_WORLD, OPT_YES, OPT_CONFIRM, OPT_DRY_RUN, OPT_SECRETS, OPT_SPEED, OPT_RECORD,
	OPT_FAULTS, OPT_JSON, OPT_ABANDON,
	{ 0 },
};

const struct verb_entry verb_backup = {
	.name = "backup",
	.args = N_("FILE VM...|--all-vms|--to=DIR [OPTIONS]"),
	.help = N_("back up the configuration, or VMs"),
	.min_args = 1,
	.max_args = SIZE_MAX,
	.names = { NAMES_VM, NAMES_VM },
	.options = backup_options,
	.opens = OPEN_FILE,
	.run = backup_run,
};
