/* What a drill does to machines from outside: their power and their cables. The practice lab does it by itself;
 * anywhere else a person is asked to. The drill's check says what is to be done, in words, so that no step knows
 * which of them it will be. */
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "engine/drill/drillpriv.h"
#include "engine/port/lab.h"

enum { ORDERS_MAX = 32, WORDS_MAX = 3 };

/* "off hv-1", "pull hv-1 NETWORK", "part hv-1 hv-2 NETWORK". */
static const struct operation {
	const char *word;
	size_t machines;
	bool network;
	struct lab_order order;
	const char *ask; /* machines first, then the network */
} operations[] = {
	{ "off", 1, false, { .action = LAB_POWER, .power = LAB_POWER_OFF },
	  N_("cut the power to %s") },
	{ "on", 1, false, { .action = LAB_POWER, .power = LAB_POWER_ON },
	  N_("power on %s") },
	{ "freeze", 1, false, { .action = LAB_POWER, .power = LAB_POWER_FREEZE },
	  N_("freeze the CPU of %s without warning") },
	{ "thaw", 1, false, { .action = LAB_POWER, .power = LAB_POWER_THAW },
	  N_("resume the CPU of %s") },
	{ "pull", 1, true, { .action = LAB_CUT, .cut = true },
	  N_("unplug %s from the network '%s'") },
	{ "plug", 1, true, { .action = LAB_CUT }, N_("plug %s into the network '%s'") },
	{ "part", 2, true, { .action = LAB_CUT, .cut = true },
	  N_("block all traffic between %s and %s on the network '%s'") },
	{ "join", 2, true, { .action = LAB_CUT }, N_("restore traffic between %s and %s on the "
						     "network '%s'") },
};

struct order {
	const struct operation *operation;
	const char *words[WORDS_MAX]; /* after its own; "" = it has no more */
	size_t n; /* as many as there were, also more than are kept */
};

struct operator {
	struct drill *drill;
	struct lab *lab; /* NULL = a person's */
	char *text;      /* cut into words */
	VEC(struct order) orders;
	size_t next;
	void (*done)(struct drill *d, const struct err *err);
};

static void operator_go(struct operator *op);

/* ---- the words ---- */

static const struct operation *
operation_find(const char *word)
{
	for (size_t i = 0; i < sizeof operations / sizeof *operations; i++)
		if (!strcmp(operations[i].word, word))
			return &operations[i];
	return NULL;
}

static struct order
order_split(char *text)
{
	struct order o = { 0 };
	char *rest = NULL, *word = strtok_r(text, " ", &rest);

	for (size_t i = 0; i < WORDS_MAX; i++)
		o.words[i] = "";
	o.operation = word ? operation_find(word) : NULL;
	for (; (word = strtok_r(NULL, " ", &rest)); o.n++)
		if (o.n < WORDS_MAX)
			o.words[o.n] = word;
	return o;
}

static bool
order_holds(const struct drill *d, const struct order *o)
{
	if (!o->operation || o->n != o->operation->machines + o->operation->network)
		return false;
	for (size_t i = 0; i < o->operation->machines; i++)
		if (!model_node(d->plan->model, o->words[i]))
			return false;
	return true;
}

/* "off hv-1, off hv-2" */
static int
operator_read(struct operator *op, const char *orders, struct err *err)
{
	char *rest = NULL;

	op->text = xstrdup(orders);
	for (char *one = strtok_r(op->text, ",", &rest); one; one = strtok_r(NULL, ",", &rest)) {
		struct order o = order_split(one);

		vec_push(&op->orders, o);
		if (op->orders.n > ORDERS_MAX || !order_holds(op->drill, &o))
			return err_set(err, E_STEP, _("the drill requests an unknown action: '%s'"),
				       orders);
	}
	return 0;
}

/* ---- the lab's hands ---- */

static void
on_lab_said(void *ctx, const char *machine, const char *text)
{
	struct operator *op = ctx;

	drill_emit(op->drill, &(struct drill_event){ .type = DRILL_EV_OUTPUT, .node = machine,
						    .text = text, .len = strlen(text) });
	drill_emit(op->drill, &(struct drill_event){ .type = DRILL_EV_OUTPUT, .node = machine,
						    .text = "\n", .len = 1 });
}

static void
on_lab_done(void *ctx, const struct err *err)
{
	struct operator *op = ctx;

	if (err->code)
		op->done(op->drill, err);
	else
		operator_go(op);
}

static void
lab_do(struct operator *op, const struct order *o)
{
	struct lab_order order = o->operation->order;
	struct err err = { 0 };

	order.machine = o->words[0];
	order.peer = o->operation->machines > 1 ? o->words[1] : NULL;
	order.network = o->operation->network ? o->words[o->operation->machines] : NULL;
	drill_fault_mark(op->drill);
	if (op->drill->sv->lab->order(op->lab, &order, &err))
		op->done(op->drill, &err);
}

/* ---- a person's ---- */

static void
on_person(void *ctx, const char *answer)
{
	struct operator *op = ctx;
	struct err err = { 0 };

	if (op->drill->stage == DRILL_ENDED)
		return;
	if (answer) {
		drill_fault_mark(op->drill);
		operator_go(op);
		return;
	}
	err_set(&err, E_CANCELLED, _("the manual action was not confirmed"));
	err_hint(&err, _("This drill needs a person to act on the machines."));
	op->done(op->drill, &err);
}

/* By name, so that --yes alone does not claim that somebody stood there. */
static void
person_ask(struct operator *op, const struct order *o)
{
	struct drill *d = op->drill;
	CLEAN_STR id = STR_INIT(512), what = STR_INIT(1024), title = STR_INIT(2048);
	struct ask q = { .type = ASK_NAME, .class = ASK_DISRUPTIVE, .expect = o->words[0] };

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
#pragma GCC diagnostic ignored "-Wformat-extra-args"
	str_addf(&what, _(o->operation->ask), o->words[0], o->words[1], o->words[2]);
#pragma GCC diagnostic pop
	str_addf(&id, "hand:%s/%s", d->task->key, o->operation->word);
	str_addf(&title, _("Manual action: type the name, press Enter, then immediately %s"),
		 str_text(&what));
	q.id = str_text(&id);
	q.title = str_text(&title);
	ask_put(&d->asker, &q, on_person, op);
}

/* ---- one after the other ---- */

static void
operator_go(struct operator *op)
{
	const struct err none = { 0 };
	const struct order *o;

	if (op->drill->stage == DRILL_ENDED)
		return;
	if (op->next == op->orders.n) {
		op->done(op->drill, &none);
		return;
	}
	o = &op->orders.at[op->next++];
	if (op->lab)
		lab_do(op, o);
	else
		person_ask(op, o);
}

struct operator *
operator_free(struct operator *op)
{
	if (!op)
		return NULL;
	if (op->lab)
		op->drill->sv->lab->close(op->lab);
	vec_free(&op->orders);
	free(op->text);
	free(op);
	return NULL;
}

bool
operator_wanted(const struct drill *d, const char *which)
{
	const char *orders = drill_value(d, which);

	return orders && *orders;
}

static bool
operator_are_lab(const struct drill *d)
{
	const char *by = drill_value(d, "deed.by");

	return d->opts.world == WORLD_LAB && d->sv->lab && (!by || strcmp(by, "hand") != 0);
}

bool
operator_unplugs(const struct drill *d)
{
	return d->opts.world == WORLD_LAB && d->sv->lab && d->sv->lab->off_unplugs();
}

struct operator *
operator_new(struct drill *d, const char *which, void (*done)(struct drill *d, const struct err *err),
	  struct err *err)
{
	const char *by = drill_value(d, "deed.by");
	struct operator *op = xcalloc(1, sizeof *op);

	op->drill = d;
	op->done = done;
	if (operator_read(op, drill_value(d, which), err))
		return operator_free(op);
	if (by && !strcmp(by, "lab") && !operator_are_lab(d)) {
		err_set(err, E_INPUT, _("these machines are not lab VMs, so the lab cannot cut "
					"their power"));
		err_hint(err, _("Choose a variant of the drill that uses a fence agent or a manual "
				"action."));
		return operator_free(op);
	}
	if (operator_are_lab(d)) {
		op->lab = d->sv->lab->open(d->loop, on_lab_said, on_lab_done, op, err);
		if (!op->lab)
			return operator_free(op);
	}
	return op;
}

void
operator_begin(struct operator *op)
{
	operator_go(op);
}
