/* The lines of step.ini and chapter.ini. Strict: an unknown key, word or fact argument is a
 * mistake with its line. */
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "backends/file/stepfile.h"
#include "base/nls.h"
#include "base/str.h"
#include "engine/model/duration.h"

enum { NAMES_MAX = 16 };

static const char *const platform_words[] = { "linux", "hyperv", NULL };

void
stepfile_words(struct reader *r, const struct ini_entry *e,
	       void (*one)(struct reader *r, const struct ini_entry *e, const char *word))
{
	CLEAN_STR word = STR_INIT(INI_VALUE_MAX);
	int depth = 0;

	for (const char *c = e->value;; c++) {
		depth += (*c == '(') - (*c == ')');
		if (*c && (depth > 0 || !strchr(" \t\n", *c))) {
			if (!strchr(" \t\n", *c))
				str_addc(&word, *c);
			continue;
		}
		if (word.len)
			one(r, e, str_text(&word));
		str_clear(&word);
		if (!*c)
			return;
	}
}

struct arena *
reader_arena(const struct reader *r)
{
	return r->catalog->arena;
}

static bool
fact_parse(struct reader *r, int line, const char *word, struct fact_ref *f)
{
	size_t name = strcspn(word, "(@");
	const char *rest = word + name;
	char text[32];

	*f = (struct fact_ref){ .all = !strcmp(rest, "@all") };
	f->name = arena_printf(reader_arena(r), "%.*s", (int)name, word);
	if (!*rest || f->all)
		return name > 0;
	if (*rest != '(' || !str_ends(word, ")"))
		goto wrong;
	for (rest++; *rest; rest += *rest != '\0') {
		size_t n = strcspn(rest, ",)");
		int arg;

		if (n >= sizeof text || f->nargs == 4)
			goto wrong;
		memcpy(text, rest, n);
		text[n] = '\0';
		arg = ini_word(fact_arg_words, text);
		if (arg < 0)
			goto wrong;
		f->args[f->nargs++] = (enum fact_arg)arg;
		rest += n;
	}
	return name > 0;
wrong:
	notes_add(&r->notes, line, NULL,
		  _("'%s' is not a fact: expected name, name(node,lun,…) or name@all"), word);
	return false;
}

#define FACTS(member)                                                                           \
	static void add_##member(struct reader *r, const struct ini_entry *e, const char *word) \
	{                                                                                       \
		struct fact_ref f;                                                              \
		if (fact_parse(r, e->line, word, &f))                                           \
			vec_push(&r->step->member, f);                                          \
	}
FACTS(needs)
FACTS(gives)
FACTS(guard)
FACTS(leavers)

#define STRINGS(member)                                                                        \
	static void add_##member(struct reader *r, const struct ini_entry *e, const char *word) \
	{                                                                                       \
		(void)e;                                                                        \
		vec_push(&r->step->member, arena_strdup(reader_arena(r), word));                \
	}
static void
add_uses(struct reader *r, const struct ini_entry *e, const char *word)
{
	bool optional = str_ends(word, "?");
	char *id = arena_printf(reader_arena(r), "%.*s", (int)(strlen(word) - optional), word);
	bool all = str_ends(id, "@all");

	(void)e;
	if (all)
		id[strlen(id) - strlen("@all")] = '\0';
	vec_push(&r->step->uses, ((struct use){ id, optional, all }));
}

STRINGS(same)
STRINGS(distinct)
STRINGS(pins)
STRINGS(variants)
STRINGS(others)
STRINGS(hands)
STRINGS(refuses)

static void
add_secrets(struct reader *r, const struct ini_entry *e, const char *word)
{
	const char *colon = strchr(word, ':');
	size_t n = colon ? (size_t)(colon - word) : strlen(word);

	(void)e;
	vec_push(&r->step->secrets,
		 ((struct secret_ref){ arena_printf(reader_arena(r), "%.*s", (int)n, word),
				       colon ? arena_strdup(reader_arena(r), colon + 1) : NULL }));
}


static void
add_lock(struct reader *r, const struct ini_entry *e, const char *word)
{
	int lock = ini_word(lock_words, word);

	if (lock < 0)
		notes_add(&r->notes, e->line, NULL, _("unknown lock '%s'"), word);
	else
		r->step->locks |= 1u << lock;
}

/* "lun.use = vm and target.kind != nas" */
static void
set_when(struct reader *r, const struct ini_entry *e)
{
	CLEAN_STR copy = STR_INIT(INI_VALUE_MAX);
	char *rest, *part;

	if (strcmp(e->section, "step") != 0)
		r->step->when.n = 0;
	str_add(&copy, e->value);
	for (rest = copy.len ? copy.s : NULL; rest;) {
		struct condition c = { 0 };
		char *and = strstr(rest, " and "), *is;

		part = rest;
		rest = and ? and + 5 : NULL;
		if (and)
			*and = '\0';
		is = strchr(part, '=');
		if (!is || is == part) {
			notes_add(&r->notes, e->line, NULL,
				  _("'%s' is not a condition: expected FIELD = VALUE"), part);
			return;
		}
		c.negated = is[-1] == '!';
		c.value = arena_strdup(reader_arena(r), is + 1 + strspn(is + 1, " \t"));
		*(c.negated ? is - 1 : is) = '\0';
		c.field = arena_strdup(reader_arena(r), part + strspn(part, " \t"));
		for (char *end = c.field + strlen(c.field); end > c.field && strchr(" \t", end[-1]);)
			*--end = '\0';
		for (char *end = c.value + strlen(c.value); end > c.value && strchr(" \t", end[-1]);)
			*--end = '\0';
		vec_push(&r->step->when, c);
	}
}

/* ---- keys of step.ini ---- */

#define AT(member) offsetof(struct step, member)

/* The shape that every VEC() has. */
struct any_vec {
	void *at;
	size_t n, cap;
};

static void set_message(struct reader *r, const struct ini_entry *e);

const struct stepfile_key step_keys[] = {
	{ "title", KEY_TEXT, AT(title), .help = "A short label for the step. It is required." },
	{ "kind", KEY_WORD, AT(kind), .words = step_kind_words,
	  .help =
	  "state (default): something that the step configures. proof: a test, which may have "
	  "to change something to run. drill: a failover test, which only `bascule drill` runs. "
	  "action: part of a command such as `bascule status` or `bascule move`." },
	{ "on", KEY_WORD, AT(on), .words = step_on_words,
	  .help =
	  "Where it runs: on the nodes of a role (dc, the default; storage; hypervisor), on all "
	  "nodes, on the admin host (console), on the first hypervisor, on any quorate member, "
	  "or on the owner of the disk or VM. For the last two, the check calls `member` or "
	  "`owner`." },
	{ "for", KEY_WORD, AT(per), .words = step_for_words,
	  .help = "One task for each LUN, VM or target. Default: none." },
	{ "run", KEY_WORD, AT(run), .words = step_run_words,
	  .help =
	  "script (default); native: the program does it itself; manual: a person does it." },
	{ "adopted", KEY_WORD, AT(adopted), .words = step_adopted_words,
	  .help = "Whether the step is for adopted clusters too, or only for them. Default: no." },
	{ "category", KEY_WORD, AT(category), .words = step_category_words,
	  .help = "Makes the step a test in the validation report, under this heading." },
	{ "risk", KEY_WORD, AT(risk), .words = risk_words,
	  .help =
	  "What apply can do. Default: reversible. A disruptive step asks first and needs "
	  "msg.ask. A destructive one can destroy data." },
	{ "undo_risk", KEY_WORD, AT(undo_risk), .words = risk_words,
	  .help = "The same for undo. Default: the value of risk. A preview names the undo by "
		  "msg.undo, if the step has that; {1} is its LUN or target." },
	{ "when", KEY_CALL, .call = set_when,
	  .help =
	  "Conditions joined by the word `and`, each NAME = VALUE or NAME != VALUE. A task exists only "
	  "where all are true. NAME is a setting or a derived parameter." },
	{ "needs", KEY_LIST, AT(needs), .one = add_needs,
	  .help =
	  "Facts that must be true first. A fact is NAME, NAME(ARG,…) or NAME@all, where ARG is "
	  "node, lun, vm or target (those of this task), * (all) or first (the first in the "
	  "cluster file that gives the fact and stays)." },
	{ "gives", KEY_LIST, AT(gives), .one = add_gives,
	  .help = "Facts that are true once the task is done." },
	{ "guard", KEY_LIST, AT(guard), .one = add_guard,
	  .help =
	  "Facts whose tasks are checked again right before apply, under this task's locks and "
	  "with task.guard = yes. Apply runs only if all of them pass." },
	{ "gone", KEY_LIST, AT(leavers), .one = add_leavers,
	  .help =
	  "Facts. If a task that gives one of them is being undone, that comes before this "
	  "step's apply and undo." },
	{ "lock", KEY_LIST, AT(locks), .words = lock_words, .one = add_lock,
	  .help =
	  "Tasks with the same lock do not change things at the same time. cluster and address "
	  "exist once for the whole cluster, lun once for each LUN, and the others once for each "
	  "node. A step that changes the cluster's address or fences a member takes address." },
	{ "uses", KEY_LIST, AT(uses), .one = add_uses,
	  .help =
	  "The script's parameters; see PARAMETERS. NAME? is empty while the value is unknown. "
	  "NAME@all is a table of each node or LUN and its value." },
	{ "same", KEY_LIST, AT(same), .one = add_same,
	  .help =
	  "Values that should be equal on all nodes. A difference is reported with msg.differs." },
	{ "distinct", KEY_LIST, AT(distinct), .one = add_distinct,
	  .help =
	  "Values that no two nodes should share. Such a pair is reported with msg.shared." },
	{ "pins", KEY_LIST, AT(pins), .one = add_pins,
	  .help =
	  "Values that identify an object, such as a LUN's WWID. They are stored in the pins "
	  "file beside the cluster file, and a later run must find the same." },
	{ "variants", KEY_LIST, AT(variants), .one = add_variants,
	  .help = "The variants of a drill. Each needs msg.variant-NAME and msg.name-NAME." },
	{ "others", KEY_LIST, AT(others), .one = add_others,
	  .help =
	  "What a drill does to the other VMs, as WORD or VARIANT:WORD. Those on its node crash, "
	  "stop or move; with split, those of any node may crash; with halt, all stop." },
	{ "hands", KEY_LIST, AT(hands), .one = add_hands,
	  .help =
	  "Ids of messages whose cause apply cannot fix, such as an unplugged cable. After one "
	  "of these, the user is not advised to run apply." },
	{ "refuses", KEY_LIST, AT(refuses), .one = add_refuses,
	  .help =
	  "Ids of messages that say why a setting cannot work, and what to do instead. A check "
	  "that fails with one of these has refused the setting: its result is not unknown." },
	{ "secrets", KEY_LIST, AT(secrets), .one = add_secrets,
	  .help =
	  "Secrets that apply reads with `secret`; check must work without them. A name may contain "
	  "{target}, {node} or {lun}. NAME:SETTING is asked for only if that setting is not "
	  "empty. fence.* means those of all fence devices." },
	{ "takes", KEY_SECONDS, AT(takes_s),
	  .help = "The usual duration of apply, for estimates. Default: 2." },
	{ "limit", KEY_SECONDS, AT(limit_s),
	  .help = "The time-out of apply, undo and watch. Default: 300." },
	{ "moves", KEY_BOOL, AT(moves),
	  .help =
	  "The step waits for VMs to migrate, stop or start (until_moved). Its limit grows by "
	  "a minute and the time to shut down for each VM, and 0.6 seconds for each MiB." },
	{ "away", KEY_BOOL, AT(away),
	  .help = "The step may be applied while a hypervisor is drained, off or fenced. Its "
		  "needs are then only checked if they have this key too, or report a value "
		  "that it uses." },
	{ "allocates", KEY_BOOL, AT(allocates),
	  .help = "The step writes the VM's disks. Its estimate grows by a second for 110 MiB." },
	{ "check_limit", KEY_SECONDS, AT(check_limit_s),
	  .help = "The time-out of check. Default: 120. A check may be ended up to a third later, "
		  "30 seconds at most." },
	{ "reboots", KEY_WORD, AT(reboots), .words = step_reboots_words,
	  .help =
	  "yes: the node is restarted after every apply and undo. maybe: only if the script "
	  "calls `reboot`. Default: no. Except in a proof, a member or the storage server of a "
	  "running cluster is restarted only after a question, one at a time, and a member is "
	  "drained first." },
	{ "follows", KEY_BOOL, AT(follows),
	  .help =
	  "The step copies what its needs produce, so a check that ran before they were done is "
	  "repeated." },
	{ "optional", KEY_BOOL, AT(optional),
	  .help =
	  "If the user declines the step or a guard refuses it, the run goes on without it." },
	{ "net", KEY_BOOL, AT(net),
	  .help =
	  "Windows only: the job runs as the domain's administrator, so that it can reach other "
	  "machines." },
	{ "net_retry", KEY_BOOL, AT(net_retry),
	  .help =
	  "Windows only: if the job calls `denied`, the domain's password is asked for, and the "
	  "job runs once more as with net = yes." },
	{ "data", KEY_BOOL, AT(data),
	  .help =
	  "The step creates data. It is not undone for `state = leaving`, only for `state = "
	  "erased` and by `bascule teardown`. The same applies to undo_risk = destructive." },
	{ "msg.", KEY_CALL, .call = set_message,
	  .help =
	  "The text of the message ID, with {1} to {9} for its arguments; {1:size} shows a "
	  "number of bytes as 200 GiB. A message is looked "
	  "for in the platform's section, then in [step], then in the chapter, then in "
	  "lib/messages.ini." },
	{ 0 },
};

const struct stepfile_key *
stepfile_key_find(const struct stepfile_key *keys, const char *name)
{
	for (; keys->name; keys++)
		if (str_ends(keys->name, ".") ? str_starts(name, keys->name)
					      : !strcmp(name, keys->name))
			return keys;
	return NULL;
}

void
stepfile_seconds(struct reader *r, const struct ini_entry *e, int *at)
{
	const struct duration_range range = { DURATION_SECONDS, 0, 86400 };
	struct err err = { 0 };
	uint64_t n;

	if (duration_read(e->value, range, &n, &err))
		notes_add(&r->notes, e->line, err.hint, "%s", err.what);
	else
		*at = (int)n;
}

static void
key_bool(struct reader *r, const struct ini_entry *e, bool *at)
{
	if (!strcmp(e->value, "yes") || !strcmp(e->value, "no"))
		*at = !strcmp(e->value, "yes");
	else
		notes_add(&r->notes, e->line, NULL, _("'%s' is neither yes nor no"), e->value);
}

static void
key_word(struct reader *r, const struct ini_entry *e, const struct stepfile_key *k, int *at)
{
	int word = ini_word(k->words, e->value);

	if (word < 0)
		notes_add(&r->notes, e->line, NULL, _("'%s' is not a valid value for '%s'"),
			  e->value,
			  k->name);
	else
		*at = word;
}

/* A list of a platform's section replaces the common one. */
static void
list_reset(const struct stepfile_key *k, void *at)
{
	if (k->one == add_lock)
		*(unsigned *)at = 0;
	else
		((struct any_vec *)at)->n = 0;
}

/* The wanted language wins over the plain text of its section, whichever comes first. */
static void
key_text(struct reader *r, const struct ini_entry *e, char **at)
{
	bool plain = !strchr(e->key, '[');

	if (plain && r->said_in && !strcmp(r->said_in, e->section))
		return;
	if (!plain)
		r->said_in = arena_strdup(reader_arena(r), e->section);
	*at = arena_strdup(reader_arena(r), e->value);
}

static void
key_set(struct reader *r, const struct ini_entry *e, const struct stepfile_key *k)
{
	void *at = (char *)r->step + k->offset;

	switch (k->type) {
	case KEY_TEXT:
		key_text(r, e, at);
		break;
	case KEY_WORD:
		key_word(r, e, k, at);
		break;
	case KEY_LIST:
		if (strcmp(e->section, "step") != 0)
			list_reset(k, at);
		stepfile_words(r, e, k->one);
		break;
	case KEY_SECONDS:
		stepfile_seconds(r, e, at);
		break;
	case KEY_BOOL:
		key_bool(r, e, at);
		break;
	case KEY_CALL:
		k->call(r, e);
		break;
	}
}

/* "title[fr]" -> name "title", and whether it is the wanted language (no language always is). */
bool
stepfile_language(const struct reader *r, const char *key, char *name, size_t size)
{
	const char *open = strchr(key, '[');

	snprintf(name, size, "%.*s", (int)(open ? open - key : (long)strlen(key)), key);
	return !open || (str_starts(open + 1, r->lang) && !strcmp(open + 1 + strlen(r->lang), "]"));
}

/* A platform's section overrides [step], and within a section the wanted language overrides the
 * plain text, whichever comes first in the file. */
static int
text_rank(const struct ini_entry *e)
{
	return 2 * (ini_word(platform_words, e->section) >= 0) + !!strchr(e->key, '[');
}

static void
set_message(struct reader *r, const struct ini_entry *e)
{
	int rank = text_rank(e);
	char name[INI_KEY_MAX + 1];
	struct message new = { .rank = rank }, *m;

	if (!stepfile_language(r, e->key, name, sizeof name))
		return;
	new.id = arena_strdup(reader_arena(r), name + strlen("msg."));
	new.text = arena_strdup(reader_arena(r), e->value);
	vec_each(m, &r->step->messages)
		if (!strcmp(m->id, new.id)) {
			if (rank > m->rank)
				*m = new;
			return;
		}
	vec_push(&r->step->messages, new);
}

static void
step_key(struct reader *r, const struct ini_entry *e)
{
	char name[INI_KEY_MAX + 1];
	const struct stepfile_key *k;

	if (!stepfile_language(r, e->key, name, sizeof name))
		return;
	k = stepfile_key_find(step_keys, name);
	if (!k)
		notes_add(&r->notes, e->line, NULL, _("unknown key '%s' in a step"), e->key);
	else if (!strchr(e->key, '[') || k->type == KEY_TEXT || k->call == set_message)
		key_set(r, e, k);
}

static bool
step_section(void *ctx, const char *section, const char *name, int line)
{
	struct reader *r = ctx;
	int platform = ini_word(platform_words, section);

	r->skip = platform >= 0 && platform != (int)r->catalog->platform;
	r->simulated |= !strcmp(section, "sim");
	if (platform < 0 && strcmp(section, "step") != 0 && strcmp(section, "sim") != 0) {
		notes_add(&r->notes, line, NULL, _("unknown section [%s] in a step"), section);
		return false;
	}
	if (*name)
		notes_add(&r->notes, line, NULL, _("the section [%s] takes no name"), section);
	return true;
}

static void
step_entry(void *ctx, const struct ini_entry *e)
{
	struct reader *r = ctx;

	if (!strcmp(e->section, "sim"))
		stepsim_entry(r, e);
	else if (!r->skip)
		step_key(r, e);
}

/* ---- chapter.ini ---- */

static bool
chapter_section(void *ctx, const char *section, const char *name, int line)
{
	struct reader *r = ctx;
	int platform = ini_word(platform_words, section);

	r->skip = platform >= 0 && platform != (int)r->catalog->platform;
	if ((platform >= 0 || !strcmp(section, "chapter")) && !*name)
		return true;
	notes_add(&r->notes, line, NULL, _("unknown section [%s] in a chapter"), section);
	return false;
}

#define CHAPTER_AT(member) offsetof(struct chapter, member)

const struct stepfile_key chapter_keys[] = {
	{ "title", KEY_TEXT, CHAPTER_AT(title),
	  .help = "A short label for the chapter. It is required." },
	{ "summary", KEY_TEXT, CHAPTER_AT(summary), .help = "What the chapter does." },
	{ "now", KEY_TEXT, CHAPTER_AT(now),
	  .help = "One sentence on what is true once the chapter is done." },
	{ "msg.", KEY_CALL, .call = set_message,
	  .help = "A message that every step of the chapter may report." },
	{ 0 },
};

static void
chapter_entry(void *ctx, const struct ini_entry *e)
{
	struct reader *r = ctx;
	char name[INI_KEY_MAX + 1];
	const struct stepfile_key *k;

	if (r->skip || !stepfile_language(r, e->key, name, sizeof name))
		return;
	k = stepfile_key_find(chapter_keys, name);
	if (!k) {
		notes_add(&r->notes, e->line, NULL, _("unknown key '%s' in a chapter"), e->key);
	} else if (k->call) {
		k->call(r, e);
	} else {
		char **at = (void *)((char *)r->chapter + k->offset);
		int *best = &r->chapter_ranks[k - chapter_keys];

		if (*at && text_rank(e) < *best)
			return;
		*best = text_rank(e);
		*at = arena_strdup(reader_arena(r), e->value);
	}
}

/* ---- lib/messages.ini ---- */

static bool
messages_section(void *ctx, const char *section, const char *name, int line)
{
	struct reader *r = ctx;

	if (!strcmp(section, "messages") && !*name)
		return true;
	notes_add(&r->notes, line, NULL, _("expected [messages], not [%s]"), section);
	return false;
}

static void
messages_entry(void *ctx, const struct ini_entry *e)
{
	struct reader *r = ctx;

	if (!str_starts(e->key, "msg."))
		notes_add(&r->notes, e->line, NULL, _("expected msg.ID, not '%s'"), e->key);
	else
		set_message(r, e);
}

const struct ini_sink messages_sink = { messages_section, messages_entry };
const struct ini_sink step_sink = { step_section, step_entry };
const struct ini_sink chapter_sink = { chapter_section, chapter_entry };
