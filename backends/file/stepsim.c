/* The section [sim] of step.ini: what a step does in the simulated world. */
#include <string.h>
#include "backends/file/stepfile.h"
#include "base/nls.h"
#include "base/str.h"
#include "engine/plan/param.h"
#include "engine/plan/paramtable.h"

static struct sim_value *
sim_value(struct reader *r, const char *name)
{
	struct sim_value *v;

	vec_each(v, &r->step->sim_values)
		if (!strcmp(v->name, name))
			return v;
	vec_push(&r->step->sim_values,
		 ((struct sim_value){ .name = arena_strdup(reader_arena(r), name) }));
	return &r->step->sim_values.at[r->step->sim_values.n - 1];
}

/* What the script would define, for a step that has none. */
static void
add_sim_verb(struct reader *r, const struct ini_entry *e, const char *word)
{
	int verb = ini_word(verb_words, word);

	if (verb < 0)
		notes_add(&r->notes, e->line, NULL, _("'%s' is not a step function"), word);
	else
		r->step->verbs |= 1u << verb;
}

static void
set_verbs(struct reader *r, const struct ini_entry *e)
{
	stepfile_words(r, e, add_sim_verb);
}

static void
set_takes(struct reader *r, const struct ini_entry *e)
{
	int seconds = 0;

	stepfile_seconds(r, e, &seconds);
	r->step->sim_takes_ms = seconds * 1000;
}

/* In the wanted language where it has that. */
static void
set_output(struct reader *r, const struct ini_entry *e)
{
	if (strchr(e->key, '[') || !r->step->sim_output)
		r->step->sim_output = arena_strdup(reader_arena(r), e->value);
}

static void
set_reason(struct reader *r, const struct ini_entry *e)
{
	r->step->sim_reason = arena_strdup(reader_arena(r), e->value);
}

static void
set_hyperv_reason(struct reader *r, const struct ini_entry *e)
{
	if (r->catalog->platform == PLATFORM_HYPERV)
		set_reason(r, e);
}

static void
set_with(struct reader *r, const struct ini_entry *e)
{
	r->step->sim_with = arena_strdup(reader_arena(r), e->value);
}

static void
set_sets(struct reader *r, const struct ini_entry *e)
{
	r->step->sim_sets = arena_strdup(reader_arena(r), e->value);
}

static void
set_rows(struct reader *r, const struct ini_entry *e)
{
	r->step->sim_rows = arena_strdup(reader_arena(r), e->value);
}

static void
set_setting(struct reader *r, const struct ini_entry *e)
{
	if (!param_is_known(e->value))
		notes_add(&r->notes, e->line, NULL, _("unknown setting '%s'"), e->value);
	r->step->sim_setting = arena_strdup(reader_arena(r), e->value);
}

static bool
column_find(const char *table, const char *name, int *ret)
{
	const struct param *p = param_tables;

	while (p->id && strcmp(p->id, table) != 0)
		p++;
	CLEANUP(freep) char *columns = xstrdup(p->id ? p->columns : "");
	char *rest = columns;

	for (*ret = 0; p->id && rest; ++*ret)
		if (!strcmp(strsep(&rest, " "), name))
			return true;
	return false;
}

static void
add_compare(struct reader *r, const struct ini_entry *e, const char *word)
{
	static const char *const keys[SIM__CHANGES + 1] = { "unsure", "grows", "compares" };
	struct sim_compare *c = vec_add(&r->step->sim_compares);
	char *column = arena_strdup(reader_arena(r), word);

	c->name = arena_strdup(reader_arena(r), word);
	c->id = strsep(&column, ":");
	c->by_column = column != NULL;
	c->kind = (enum sim_change)ini_word(keys, e->key);
	if (!param_is_known(c->id) || (column && !column_find(c->id, column, &c->column)))
		notes_add(&r->notes, e->line, NULL, _("unknown setting '%s'"), word);
}

static void
set_compares(struct reader *r, const struct ini_entry *e)
{
	stepfile_words(r, e, add_compare);
}

/* A drill keeps its suffixes, because it chooses by the variant too. */
static void
set_value(struct reader *r, const struct ini_entry *e)
{
	CLEANUP(freep) char *name = xstrdup(e->key + strlen("value."));
	char *text = arena_strdup(reader_arena(r), e->value);

	if (r->step->kind != KIND_DRILL && str_ends(name, "@hyperv")) {
		if (r->catalog->platform != PLATFORM_HYPERV)
			return;
		name[strlen(name) - strlen("@hyperv")] = '\0';
		text = *text ? text : NULL;
	}
	sim_value(r, name)->text = text;
}

static void
set_before(struct reader *r, const struct ini_entry *e)
{
	sim_value(r, e->key + strlen("before."))->before = arena_strdup(reader_arena(r), e->value);
}

static void
set_drill(struct reader *r, const struct ini_entry *e)
{
	sim_value(r, e->key)->text = arena_strdup(reader_arena(r), e->value);
}

const struct stepfile_key sim_keys[] = {
	{ "takes", KEY_CALL, .call = set_takes,
	  .help = "The simulated duration of apply in seconds. Default: takes of [step]." },
	{ "output", KEY_CALL, .call = set_output, .help = "What apply prints." },
	{ "reason", KEY_CALL, .call = set_reason,
	  .help = "The message id and arguments that check reports before apply." },
	{ "hyperv_reason", KEY_CALL, .call = set_hyperv_reason,
	  .help = "Replaces the reason above it on Hyper-V. It may be empty." },
	{ "value.", KEY_CALL, .call = set_value,
	  .help =
	  "The value that check reports once the step is done. It may contain {node}, {lun}, "
	  "{vm}, {target}, {index}, {hash}, {size}, {watchdog} and {mib}, the memory of the "
	  "node. "
	  "This line also declares the value, so that other steps may use it. "
	  "A later value.NAME@hyperv replaces it on Hyper-V; an empty one drops it." },
	{ "before.", KEY_CALL, .call = set_before,
	  .help = "The value that check reports until then." },
	{ "with", KEY_CALL, .call = set_with,
	  .help = "CHAPTER/STEP whose apply does this step's work as well." },
	{ "setting", KEY_CALL, .call = set_setting,
	  .help = "A setting. When it changes, the step has to be applied again." },
	{ "compares", KEY_CALL, .call = set_compares,
	  .help =
	  "The parameters that the real check compares with the machine; TABLE:COLUMN names a "
	  "column. When one changes, the step has to be applied again. Each counts only on a "
	  "platform that has it in uses." },
	{ "grows", KEY_CALL, .call = set_compares,
	  .help = "Like compares, for sizes. The check fails if one has become smaller." },
	{ "unsure", KEY_CALL, .call = set_compares,
	  .help =
	  "Like compares, for changes that are not simulated. The check says so, and its result "
	  "is unknown." },
	{ "sets", KEY_CALL, .call = set_sets,
	  .help =
	  "For an action: the lines of the world that apply sets and check expects, separated "
	  "by commas. Each is [no] KIND NAME [VALUE], with {node}, {vm} or {text}." },
	{ "rows", KEY_CALL, .call = set_rows,
	  .help = "For an action: the rows of its check: status, or kinds of the world's lines." },
	{ "verbs", KEY_CALL, .call = set_verbs,
	  .help = "The functions of a drill that has no script." },
	{ "phase.", KEY_CALL, .call = set_drill,
	  .help =
	  "MS [@ NODE]: when a drill reaches the phase. MS is a sum such as {token} + 2 * "
	  "{memory}, of numbers and {token}, {consensus}, {watchdog}, {msgwait}, {fence}, "
	  "{memory}, {undo} and {never}. NODE is {owner}, {dest} or {victim}. A drill's key may "
	  "be written KEY@VARIANT, and may end with @hyperv to apply to that platform only." },
	{ "silence.", KEY_CALL, .call = set_drill,
	  .help = "silence.from and silence.until: when the VM is unreachable, as MS above." },
	{ "guest.", KEY_CALL, .call = set_drill,
	  .help =
	  "guest.nonce (new if the VM restarts), guest.connection (lost if its connections "
	  "break) and guest.moves (yes if it changes nodes)." },
	{ 0 },
};

void
stepsim_entry(struct reader *r, const struct ini_entry *e)
{
	const struct stepfile_key *k = stepfile_key_find(sim_keys, e->key);
	char name[INI_KEY_MAX + 1];

	if (k)
		k->call(r, e);
	else if (!str_starts(e->key, "output["))
		notes_add(&r->notes, e->line, NULL, _("unknown key '%s' in [sim]"), e->key);
	else if (stepfile_language(r, e->key, name, sizeof name))
		set_output(r, e);
}
