/* The logs of the simulated machines: what each would have written during the world's events. */
#include "backends/sim/simlog.h"

#include <stdio.h>
#include <string.h>
#include "backends/sim/simguest.h"
#include "base/wall.h"

enum { LINE_BYTES = 1024, BOOT_MS = 15 * 1000, WORDS = 8 };

/* The words of a line of action.moves, of what is logged, and of an entry in a story. */
enum { MOVE_VM, MOVE_HOW, MOVE_FROM, MOVE_TO };
enum { LOGGED_KIND, LOGGED_WHAT, LOGGED_SUBJECT, LOGGED_DETAIL };
enum { ENTRY_PHASE, ENTRY_WRITER, ENTRY_KIND, ENTRY_WHAT, ENTRY_SUBJECT, ENTRY_DETAIL };
/* The words of a line "event". From EVENT_WHAT on, they are also those of a deed or an order. */
enum { EVENT_TIME_MS, EVENT_NODE, EVENT_KIND, EVENT_WHAT, EVENT_OBJECT, EVENT_COMMAND };
enum { DEED_DRILL, DEED_VARIANT, DEED_VM, DEED_OWNER, DEED_DEST };
enum { ORDER_STEP, ORDER_VM, ORDER_COMMAND };
enum { MARK_LOG_NODE };

#define ROW(e, format, ...) exec_say(e, "@%s row\t" format, (e)->req.nonce, __VA_ARGS__)

/* A story has entries "PHASE WRITER KIND WHAT [SUBJECT [DETAIL]]". The phase "deed" is the start of
 * the drill, and "boot" comes shortly before "redundant". V is the victim, P any of its peers, F
 * the first peer, H any hypervisor, O and D the VM's node before and after, and M the VM. */
#define MIGRATED "start D vm migrated M;"
#define RESTARTED "start D vm started M;"
#define MISSED "detect P link down V 0;detect P member lost V;"
#define FENCED "fence F fence barred V;fence P fence done V F;"
#define JOINED "redundant H member joined V;"
#define CRASHED "boot V boot crashed V;" JOINED
#define DRAINED "deed H order drain V;" MIGRATED
#define LEFT "deed V order leave V;" MIGRATED "start P member lost V;"

static const struct story {
	const char *drill, *variant, *entries; /* the first that fits; no variant = any */
} stories[] = {
	{ "live", NULL, MIGRATED },
	{ "many", "live", MIGRATED },
	{ "quick", NULL, "deed O vm stopped M;" RESTARTED },
	{ "many", NULL, "deed O vm stopped M;" RESTARTED },
	{ "move", NULL, "stopped O vm stopped M;" RESTARTED },
	{ "drain", NULL, DRAINED "redundant H order resume V;" },
	{ "service", "killed", "deed V service ended V;" MISSED FENCED RESTARTED CRASHED },
	{ "service", NULL, LEFT JOINED },
	{ "reboot", "ordered", "deed V order reboot V;" LEFT "boot V boot started V;" JOINED },
	{ "power", "agent", "deed F order fence V;" MISSED FENCED RESTARTED CRASHED },
	{ "reboot", NULL, MISSED FENCED RESTARTED CRASHED },
	{ "power", NULL, MISSED FENCED RESTARTED CRASHED },
	{ "partition", "heartbeat", "detect P link down V 0;redundant P link up V 0;" },
	{ "partition", "nodes", MISSED "detect V member lost P;" FENCED RESTARTED CRASHED
				"redundant V member joined P;" },
	{ "partition", "clients", "detect V link clients-lost V;" MIGRATED
				  "redundant V link clients-back V;" },
	{ "partition", "storage", "deed V lun lost V;fence P member lost V;"
				  FENCED RESTARTED CRASHED },
	/* On Hyper-V the first node does not wait alone. */
	{ "cold", "@hyperv", "start O boot crashed O;start O vm started M;boot P boot crashed P;"
			     "redundant H member joined H;" },
	{ "cold", NULL, "alone O boot crashed O;start O vm started M;boot P boot crashed P;"
			"redundant H member joined H;" },
	{ "watchdog", NULL, LEFT CRASHED },
	{ "fence", "sbd", DRAINED "start V fence received V;" MISSED FENCED CRASHED },
	{ "fence", NULL, DRAINED MISSED FENCED CRASHED },
};

struct reading {
	struct exec *e;
	long long skew_ms, from_ms; /* of this machine's clock; where its log begins */
	long long deed_ms;
	bool reserves; /* in that drill */
	const struct story *story;
	char victim[NAME_SIZE], owner[NAME_SIZE], dest[NAME_SIZE], vm[NAME_SIZE];
};

static void
words_split(char *text, const char *separator, const char *word[WORDS])
{
	for (int i = 0; i < WORDS; i++)
		word[i] = !text ? "-" : i == WORDS - 1 ? text : strsep(&text, separator);
}

static bool
is_hypervisor(const struct node *n)
{
	return n && (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
}

void
simlog_drill_begun(struct exec *e)
{
	struct sim *s = e->on->sim;
	const struct sim_drill *d = &s->drill;
	const char *victim = *d->args.node ? d->args.node : d->owner;
	CLEAN_STR text = STR_INIT(LINE_BYTES);
	const struct node *n;
	size_t count = 0;

	if (e->req.verb != VERB_APPLY || !e->req.drill)
		return;
	vec_each(n, &s->model->nodes)
		count += is_hypervisor(n);
	/* Of two nodes that are split, the one with the VM survives. */
	if (count == 2 && !strcmp(d->args.variant, "nodes") && !strcmp(victim, d->owner))
		victim = d->dest;
	str_addf(&text, "%s %s %s %s %s", d->task->step->name,
		 *d->args.variant ? d->args.variant : "-", d->args.vm, d->owner, d->dest);
	sim_event(s, d->begun_ms, victim, "deed", str_text(&text));
}

void
simlog_action_done(struct exec *e)
{
	struct sim *s = e->on->sim;
	const struct action_args *a = e->req.tasks[0]->action;
	CLEANUP(freep) char *table = xstrdup(a && a->moves ? a->moves : "");
	int64_t now = loop_now_ms(s->loop);
	const char *word[WORDS];
	const struct step *step = e->req.tasks[0]->step;
	char text[LINE_BYTES];

	/* Each step of an action gets the whole table. */
	if (!strcmp(step->chapter->id, "backup"))
		return;
	for (char *rest = table, *line; (line = strsep(&rest, "\n")) && *line;) {
		words_split(line, "\t", word);
		bool live = !strcmp(word[MOVE_HOW], "live");

		if (live && sim_world_has(&s->world, "dies", word[MOVE_TO]))
			continue;
		(void)snprintf(text, sizeof text, "stopped %s", word[MOVE_VM]);
		if (!live && strcmp(word[MOVE_FROM], "-") != 0 && strcmp(step->name, "start") != 0)
			sim_event(s, now, word[MOVE_FROM], "vm", text);
		(void)snprintf(text, sizeof text, "%s %s", live ? "migrated" : "started",
			       word[MOVE_VM]);
		if (strcmp(word[MOVE_TO], "-") != 0 && strcmp(step->name, "stop") != 0)
			sim_event(s, now, word[MOVE_TO], "vm", text);
	}
}

static void
log_write(const struct reading *r, long long at, const char *const *word)
{
	const struct sim *s = r->e->on->sim;
	const struct vm *vm =
		strcmp(word[LOGGED_KIND], "vm") ? NULL : model_vm(s->model, word[LOGGED_SUBJECT]);
	char subject[PATH_SIZE], detail[PATH_SIZE];

	if (at < r->from_ms ||
	    (s->model->cluster.platform == PLATFORM_HYPERV && !strcmp(word[LOGGED_KIND], "fence")))
		return;
	str_put(subject, sizeof subject, word[LOGGED_SUBJECT]);
	str_put(detail, sizeof detail, word[LOGGED_DETAIL]);
	if (vm)
		sim_vm_id(s, vm, subject);
	if (!strcmp(word[LOGGED_WHAT], "crashed"))
		(void)snprintf(detail, sizeof detail, "%lld", r->deed_ms + r->skew_ms);
	ROW(r->e, "log\t%lld\t%s\t%s\t%s\t%s\tsimulated: %s %s %s", at + r->skew_ms,
	    word[LOGGED_KIND], word[LOGGED_WHAT], subject, detail, word[LOGGED_KIND],
	    word[LOGGED_WHAT], word[LOGGED_SUBJECT]);
}

/* The name that a letter stands for. For P and H it is this machine, if that qualifies. */
static const char *
role_name(const struct reading *r, const char *word)
{
	const struct sim_node *on = r->e->on;
	const struct node *n;

	if (word[1] || !strchr("VPFHODM", *word))
		return word;
	if (!strchr("PFH", *word))
		return *word == 'V' ? r->victim : *word == 'O' ? r->owner
		     : *word == 'D' ? r->dest : r->vm;
	if (*word != 'F' && is_hypervisor(on->node) &&
	    (*word == 'H' || strcmp(on->name, r->victim)))
		return on->name;
	vec_each(n, &on->sim->model->nodes)
		if (is_hypervisor(n) && strcmp(n->name, r->victim))
			return n->name;
	return "-";
}

static void
phase_write(const struct reading *r, const char *phase, long long at)
{
	CLEANUP(freep) char *entries = xstrdup(r->story ? r->story->entries : "");
	const char *word[WORDS];

	for (char *rest = entries, *entry; (entry = strsep(&rest, ";")) && *entry;) {
		words_split(entry, " ", word);
		if (strcmp(word[ENTRY_PHASE], phase) ||
		    strcmp(role_name(r, word[ENTRY_WRITER]), r->e->on->name))
			continue;
		if (!r->reserves && !strcmp(word[ENTRY_WHAT], "barred"))
			continue;
		word[ENTRY_SUBJECT] = role_name(r, word[ENTRY_SUBJECT]);
		word[ENTRY_DETAIL] = role_name(r, word[ENTRY_DETAIL]);
		log_write(r, at, word + ENTRY_KIND);
	}
}

static void
deed_read(struct reading *r, long long at, const char *victim, const char *const *word)
{
	bool hyperv = r->e->on->sim->model->cluster.platform == PLATFORM_HYPERV;

	r->story = NULL;
	for (size_t i = 0; !r->story && i < sizeof stories / sizeof *stories; i++)
		if (!strcmp(stories[i].drill, word[DEED_DRILL]) &&
		    (!stories[i].variant || !strcmp(stories[i].variant, word[DEED_VARIANT]) ||
		     (hyperv && !strcmp(stories[i].variant, "@hyperv"))))
			r->story = &stories[i];
	r->deed_ms = at;
	r->reserves = simdrill_reserves(r->e->on->sim, word[DEED_VARIANT]);
	str_put(r->victim, sizeof r->victim, victim);
	str_put(r->vm, sizeof r->vm, word[DEED_VM]);
	str_put(r->owner, sizeof r->owner, word[DEED_OWNER]);
	str_put(r->dest, sizeof r->dest, word[DEED_DEST]);
}

static void
vm_order_write(struct reading *r, long long at, const char *const *word)
{
	bool is_part = *word[ORDER_COMMAND] && strcmp(word[ORDER_COMMAND], "-") != 0;
	CLEANUP(freep) char *detail = xasprintf(
		"%s%s%s", strcmp(word[ORDER_STEP], "reboot") ? word[ORDER_STEP] : "restart",
		is_part ? ":" : "", is_part ? word[ORDER_COMMAND] : "");

	log_write(r, at, (const char *const[]){ "order", "vm", word[ORDER_VM], detail });
}

static void
event_write(struct reading *r, const char *line)
{
	CLEANUP(freep) char *copy = xstrdup(line);
	const char *word[WORDS];

	words_split(copy, "\t ", word);
	long long at = atoll(word[EVENT_TIME_MS]);
	bool here = !strcmp(word[EVENT_NODE], r->e->on->name);
	bool order = !strcmp(word[EVENT_KIND], "order");

	if (!strcmp(word[EVENT_KIND], "deed"))
		deed_read(r, at, word[EVENT_NODE], word + EVENT_WHAT);
	if (!strcmp(word[EVENT_KIND], "redundant") && r->story) {
		phase_write(r, "boot", at - BOOT_MS);
		ROW(r->e, "drill\t%lld\t%lld\t%s", r->deed_ms, at, r->story->drill);
	}
	phase_write(r, word[EVENT_KIND], at);
	if (here && order && !strcmp(word[EVENT_WHAT], "join") &&
	    !strcmp(word[EVENT_COMMAND], "startup"))
		log_write(r, at, (const char *const[]){ "order", "cluster", "-", "startup" });
	if (here && order && !strcmp(word[EVENT_WHAT], "join"))
		log_write(r, at,
			  (const char *const[]){ "member", "joined", word[EVENT_OBJECT], "-" });
	else if (here && order && word_in("move start stop reboot cancel", word[EVENT_WHAT]))
		vm_order_write(r, at, word + EVENT_WHAT);
	else if (here && order && !strcmp(word[EVENT_WHAT], "alone"))
		log_write(r, at, (const char *const[]){ "order", "cluster", "-", "alone" });
	else if (here && order && word_in("halt release", word[EVENT_WHAT]))
		log_write(r, at, (const char *const[]){ "order", "cluster", "-",
			  strcmp(word[EVENT_WHAT], "halt") ? "startup" : "shutdown" });
	else if (here && (order ? word_in("drain resume leave poweroff", word[EVENT_WHAT])
				: !strcmp(word[EVENT_KIND], "vm")))
		log_write(r, at, word + EVENT_KIND);
}

void
simlog_rows(struct exec *e)
{
	simguest_recover(e->on->sim);
	const struct sim_world *w = &e->on->sim->world;
	const char *skew = sim_world_get(w, "mark\tclock", e->on->name), *line, *word[WORDS];
	const char *from = sim_world_get(w, "mark\tlogs", e->on->name);
	const char *dropped = sim_world_get(w, "mark\tdropped", e->on->name);
	struct reading r = { .e = e, .skew_ms = skew ? atoll(skew) * 1000 : 0,
			     .from_ms = from ? atoll(from) : 0 };
	size_t at = 0;

	ROW(e, "clock\t%lld", wall_now() * 1000LL + r.skew_ms);
	while ((line = sim_world_next(w, "event", &at)))
		event_write(&r, line);
	for (at = 0; (line = sim_world_next(w, "mark\tlog", &at));) {
		CLEANUP(freep) char *copy = xstrdup(line);

		words_split(copy, "\t", word);
		if (!strcmp(word[MARK_LOG_NODE], e->on->name))
			ROW(e, "log%s", line + strcspn(line, "\t"));
	}
	ROW(e, "covers\t%lld\t-\t%s", from ? r.from_ms + r.skew_ms : 0, dropped ? dropped : "0");
}
