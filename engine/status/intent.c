/* Writes and reads the records of actions, and reports those that are unfinished. */
#include "engine/status/intent.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/wall.h"
#include "engine/status/job.h"
#include "engine/status/reading.h"

enum { KEY, SERIAL, STATE, STEP, ID, TOKEN, JOB, FLAGS, OWNER, BACKUP, LUN, MEMORY, DISK, COMMAND,
       RUN };
enum { REPEAT_S = 15 * 60 }; /* in which a repeat finishes a command that has done all its work */

/* The fields of the other rows. */
enum { INTENT_SIGN_KEY, INTENT_SIGN_SERIAL, INTENT_SIGN_WHAT };
enum { INTENT_JOB_TOKEN, INTENT_JOB_STATE };
enum { RECEIPT_ID };
enum { LEFTOVER_VM, LEFTOVER_PATH, LEFTOVER_ID };

static struct intent *
intent_find(const struct status *s, const char *key)
{
	struct intent *i = s->intents;

	while (i && strcmp(i->key, key) != 0)
		i = i->next;
	return i;
}

const struct intent *
status_intent(const struct status *s, const char *key)
{
	return intent_find(s, key);
}

bool
intent_has_replaced_disks(const struct intent *i)
{
	CLEANUP(freep) char *task = xstrndup(i->job, strcspn(i->job, " "));

	return i->job_done && word_in("commit overwrite snapshot-revert", task);
}

/* ---- whose record it is ---- */

/* A node that has not answered may have a higher serial, but none from the future. */
int64_t
intent_horizon(const struct status *s, const char *key, int64_t asked_s)
{
	const struct intent *i = status_intent(s, key);
	int64_t serial = i ? i->serial : 0;
	const struct status_node *n;

	vec_each(n, &s->nodes)
		if (!n->answers && serial < asked_s * 1000)
			return asked_s * 1000 - 1;
	return serial;
}

int
intent_require(const struct status *s, const char *key, const char *run, int64_t since,
	       struct err *err)
{
	const struct intent *i = status_intent(s, key);

	if (!i || i->serial <= since || !strcmp(i->run, run))
		return 0;
	return run_ended_by(err, key, i->owner, i->command);
}

static bool
is_kept(const struct status *s, const char *key)
{
	return s->model->cluster.platform == PLATFORM_LINUX || !strcmp(key, "shutdown");
}

const char *
intent_requirement(struct arena *arena, const struct status *s, const char *key, const char *run,
		   int64_t since)
{
	if (!is_kept(s, key))
		return NULL;
	return arena_printf(arena, "%s %s %lld", key, run, (long long)since);
}

/* ---- writing ---- */

struct intent
intent_new(struct arena *arena, const char *key, const char *command)
{
	char id[2 * INTENT_ID_BYTES + 1], host[HOST_SIZE] = "";

	random_hex(id, INTENT_ID_BYTES);
	if (gethostname(host, sizeof host - 1))
		*host = '\0';
	return (struct intent){
		.key = key, .open = true, .command = command, .owner = arena_strdup(arena, host),
		.id = arena_strdup(arena, id), .run = arena_strdup(arena, id), .since = -1,
		.step = "", .job = "", .token = "", .backup = "", .lun = "", .job_node = "",
		.leftovers = "",
	};
}

static const char *
or_dash(const char *text)
{
	return *text ? text : "-";
}

/* The date lets the record outrank one that only an absent node has. */
const char *
intent_line(struct arena *arena, struct intent *i, const struct status *s)
{
	const struct intent *last = status_intent(s, i->key);

	if (!is_kept(s, i->key))
		return NULL;
	if (last && last->serial > i->serial)
		i->serial = last->serial;
	i->serial = wall_now() * 1000 > i->serial ? wall_now() * 1000 : i->serial + 1;
	const char *since = i->since < 0 ? "-" : arena_printf(arena, "%lld", (long long)i->since);

	return arena_printf(arena, "%s\t%lld\t%s\t%s\t%s\t%s\t%s\t%s %s %s%s\t%s\t%s\t%s\t%llu"
				   "\t%llu\t%s\t%s %s",
			    i->key, (long long)i->serial, i->open ? "open" : "closed",
			    or_dash(i->step), i->id, or_dash(i->token), or_dash(i->job),
			    i->job_done ? "done" : "-", i->stopped ? "stopped" : "-",
			    i->creates ? "creates" : "-", i->booted ? " booted" : "",
			    or_dash(i->owner), or_dash(i->backup), or_dash(i->lun),
			    (unsigned long long)i->memory_bytes >> 20,
			    (unsigned long long)i->disk_bytes >> 20, i->command, i->run, since);
}

/* ---- reading ---- */

/* Ids and tokens become names of files on other nodes. */
static bool
is_token(const char *text)
{
	return *text && !text[strspn(text, "0123456789abcdef_-")];
}

/* `apply` closes a record without raising its serial. */
static void
record_read(const struct reading *r, const struct step_row *row)
{
	struct intent *i = intent_find(r->s, row->field[KEY]);
	int64_t serial = row_count(row, SERIAL);

	if (row->n <= COMMAND || serial < 0 || !is_token(row->field[ID]) ||
	    !is_token(row->field[TOKEN]))
		return;
	if (i && (i->serial > serial || (i->serial == serial && !i->open)))
		return;
	if (!i) {
		i = arena_alloc(r->s->arena, sizeof *i);
		i->next = r->s->intents;
		r->s->intents = i;
	}
	*i = (struct intent){
		.key = row_text(r, row, KEY), .serial = serial, .open = row_is(row, STATE, "open"),
		.command = row_text(r, row, COMMAND), .owner = row_text(r, row, OWNER),
		.id = row_text(r, row, ID), .step = row_text(r, row, STEP),
		.run = arena_printf(r->s->arena, "%.*s", (int)strcspn(row->field[RUN], " "),
				    row->field[RUN]),
		.job = row_text(r, row, JOB), .token = row_text(r, row, TOKEN),
		.job_done = word_in(row->field[FLAGS], "done"),
		.stopped = word_in(row->field[FLAGS], "stopped"),
		.creates = word_in(row->field[FLAGS], "creates"),
		.booted = word_in(row->field[FLAGS], "booted"),
		.backup = row_text(r, row, BACKUP), .lun = row_text(r, row, LUN),
		.memory_bytes = row_bytes(row, MEMORY), .disk_bytes = row_bytes(row, DISK),
		.job_node = "", .leftovers = "", .next = i->next,
	};
}

/* A receipt on the LUN outlives the node that has run the job. */
static void
signs_read(const struct reading *r, struct intent *i)
{
	const struct step_row *row;

	rows_each(row, r, "intent-sign") {
		if (!row_is(row, INTENT_SIGN_KEY, i->key) ||
		    row_count(row, INTENT_SIGN_SERIAL) != i->serial)
			continue;
		i->attended |= row_is(row, INTENT_SIGN_WHAT, "attended");
		i->booted |= row_is(row, INTENT_SIGN_WHAT, "booted");
	}
	rows_each(row, r, "intent-job") {
		if (!row_is(row, INTENT_JOB_TOKEN, i->token))
			continue;
		i->job_node = row->node->name;
		i->job_done |= row_is(row, INTENT_JOB_STATE, "ok");
	}
	rows_each(row, r, "receipt")
		i->job_done |= row_is(row, RECEIPT_ID, i->id);
}

/* A leftover without a record is from an older release, or was given up. */
static void
leftover_read(const struct reading *r, const struct step_row *row)
{
	const struct status_vm *v = status_vm(r->s, row->field[LEFTOVER_VM]);
	const char *path = row->field[LEFTOVER_PATH];

	for (struct intent *i = r->s->intents; i; i = i->next) {
		if (!i->open || !row_is(row, LEFTOVER_ID, i->id))
			continue;
		if (!strstr(i->leftovers, path))
			i->leftovers = status_join(r->s, i->leftovers, ", ", path);
		return;
	}
	if (str_ends(path, ".part") && v && !v->job.kind && status_vm_is_observed(r->s, v))
		status_remark(r->s, arena_printf(r->s->arena, _("An interrupted clone or restore "
								"has left %s. Delete it to free "
								"its space."), path));
}

/* ---- judging ---- */

static const char *
update_text(struct status *s, const struct intent *i, const char *node)
{
	return arena_printf(s->arena, _("An update is unfinished on %s. Unless it is still "
					"running, 'bascule %s' finishes it."), node, i->command);
}

/* The nodes' marks cannot name the command. Without one, only a drain can be left over. */
static void
update_report(struct status *s, const struct intent *i)
{
	const struct status_trouble *drained = status_has(s, TROUBLE_NODE_DRAINED);
	const char *id = trouble_id(TROUBLE_UPDATE);
	struct status_trouble *t;

	vec_each(t, &s->troubles)
		if (!strcmp(t->id, id)) {
			t->text = update_text(s, i, t->node);
			t->command = i->command;
		}
	if (drained && !status_trouble(s, id))
		status_trouble_add(s, TROUBLE_UPDATE, drained->node, "", "%s",
				   update_text(s, i, drained->node))->command = i->command;
}

/* The guest runs from its new disks. If the command has started it, a repeat is expected soon. */
static bool
is_finished(const struct status *s, const struct intent *i)
{
	const struct status_vm *v = status_vm(s, i->key);

	return !i->attended && intent_has_replaced_disks(i) &&
	       (i->booted || (v && v->state == GUEST_RUNNING)) &&
	       (!strcmp(i->step, i->job) || s->at - i->serial / 1000 > REPEAT_S);
}

/* These commands cannot be repeated without the VM that follows the word FILE. */
bool
intent_has_lost_vm(const struct status *s, const struct intent *i)
{
	char verb[NAME_SIZE], vm[NAME_SIZE];

	return sscanf(i->command, "%63s FILE %63s", verb, vm) == 2 && !model_vm(s->model, vm) &&
	       word_in("clone snapshot eject", verb) && !(i->creates && status_vm(s, i->key));
}

static void
unfinished_report(struct status *s, const struct intent *i)
{
	struct status_vm *v = status_vm(s, i->key);
	CLEAN_STR text = STR_INIT(2 * PATH_SIZE);

	/* The job's node, or else its receipt on the LUN, would show that it has done its work. */
	if (*i->token && !i->job_done && !*i->job_node &&
	    (!status_vm_is_observed(s, NULL) || !status_files_are_read(s)))
		str_addf(&text, _("'bascule %s' is unfinished. How far it has come is unknown "
				  "until all nodes answer and can read their LUNs."), i->command);
	else if (intent_has_lost_vm(s, i))
		str_addf(&text, _("'bascule %s' is unfinished, and the cluster file no longer has "
				  "its VM. Run it with --abandon to give it up."), i->command);
	else
		str_addf(&text, _("'bascule %s' is unfinished. Run it again to finish it, or with "
				  "--abandon to give it up."), i->command);
	if (intent_job_runs(i))
		str_addf(&text, _(" Its job still runs on %s."), i->job_node);
	else if (*i->leftovers)
		str_addf(&text, _(" It has left %s."), i->leftovers);
	struct status_trouble *t =
		status_trouble_add(s, TROUBLE_UPDATE, "", v ? v->id : "", "%s", text.s);

	t->id = "unfinished";
	t->command = intent_has_lost_vm(s, i) ? NULL : i->command;
	if (v)
		status_note_add(s, v, _("unfinished command"));
}

void
status_intents_judge(const struct reading *r)
{
	const struct step_row *row;

	rows_each(row, r, "intent")
		record_read(r, row);
	rows_each(row, r, "leftover")
		leftover_read(r, row);
	for (struct intent *i = r->s->intents; i; i = i->next) {
		if (!i->open)
			continue;
		signs_read(r, i);
		if (is_finished(r->s, i))
			i->open = false;
		else if (!strcmp(i->key, "update"))
			update_report(r->s, i);
		else if (!i->attended)
			unfinished_report(r->s, i);
	}
}
