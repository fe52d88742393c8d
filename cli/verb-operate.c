/* A command for each entry in the table of actions. */
#include "cli/verb-operate.h"

#include <string.h>
#include "base/nls.h"
#include "cli/actionloop.h"
#include "engine/action/snapshot.h"

enum { TEXT_MAX = 1024 * 1024 };

struct operating {
	struct session *s;
	struct actionloop loop;
	struct operation *op; /* the current one */
	VEC(struct operation *) all;
	bool is_part;
	bool acted; /* this operation, or an earlier one of the command */
	int code;
};

static void
whatif_print(void *ctx, const struct operation *op)
{
	const struct operating *x = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	operation_whatif_add(&text, op);
	if (x->s->o->json)
		actionout_effects(op->effects.at, op->effects.n, false);
	actionout_text(x->s->o->json || x->s->o->quiet ? stderr : stdout, str_text(&text));
	fflush(stdout);
}

static void
failure_print(const struct operating *x)
{
	const struct str *undone = &x->op->undone;
	struct err err = x->op->err;

	if (x->s->o->json && undone->len) {
		err_hint(&err, "%s%s%.*s", x->op->err.hint, *x->op->err.hint ? " " : "",
			 (int)undone->len - 1, undone->s);
		for (char *end = err.hint; (end = strchr(end, '\n'));)
			*end = ' ';
	}
	actionout_failure(&x->loop.out, &err);
	actionout_text(stderr, str_text(undone));
	actionout_text(stderr,
		       x->acted ? _("'bascule status' shows the state of the cluster now.\n")
				: _("Nothing was changed.\n"));
}

static void
ended(void *ctx, int code)
{
	struct operating *x = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	x->code = code;
	actionout_bar_clear(&x->loop.out);
	loop_stop(x->s->ws.loop);
	x->acted |= x->op->acted;
	if (!code && x->op->request.holds)
		return;
	if (x->s->o->json && !code && x->op->type == &snapshot_list)
		actionout_snapshots(x->op->status, x->op->request.object);
	else if (x->s->o->json)
		actionout_backups(x->op->backups.at, x->op->backups.n);
	else if (code && x->op->acted)
		actionout_text(stdout, str_text(&x->op->done));
	if (x->s->o->json && x->op->type->urgent) /* the VMs that a shutdown leaves off */
		actionout_text(stderr, str_text(&x->op->done));
	if (code)
		failure_print(x);
	if (x->is_part)
		return;
	if (!code && (!x->op->request.dry || x->op->needless))
		operation_result_add(&text, x->op);
	if (x->s->o->json && !code && x->op->acted)
		actionout_effects(x->op->effects.at, x->op->effects.n, true);
	if (!x->s->o->json)
		actionout_text(stdout, str_text(&text));
	fflush(stdout);
}

static void
end_print(const struct operating *x)
{
	if (x->s->o->json)
		actionout_end(x->op->type->name, x->code, x->acted);
	else if (!x->code && x->op->request.dry && !x->op->needless)
		printf("%s\n", _("Dry run. Nothing was changed."));
}

static void
stop(void *ctx, enum stop_how how)
{
	operation_stop(((struct operating *)ctx)->op, how);
}

static void
operation_run(struct operating *x, const struct action_request *request)
{
	const struct operation_hooks hooks = { .whatif = whatif_print, .done = ended, .ctx = x };

	x->op = operation_start(&x->loop.front, request, &hooks);
	vec_push(&x->all, x->op);
	actionloop_run(&x->loop);
}

/* The failure of one VM does not hold up the others. */
static void
held_run(struct operating *x)
{
	CLEAN_STR left = STR_INIT(TEXT_MAX);
	int code = EXIT_DONE;

	for (size_t i = 0; i < x->all.n; i++) {
		x->op = x->all.at[i];
		x->code = EXIT_STOPPED;
		str_clear(&x->loop.out.output);
		if (!x->loop.stopping) {
			operation_resume(x->op);
			actionloop_run(&x->loop);
		}
		if (x->code)
			str_addf(&left, " %s", x->op->request.object);
		code = code ? code : x->code;
	}
	if (code)
		fprintf(stderr, _("Not completed for:%s\n"), left.s);
	if (code && x->acted)
		fputs(_("When you repeat the command, name only those VMs.\n"), stderr);
	x->code = code == EXIT_TODO && x->acted ? EXIT_FAILED : code;
}

/* All previews and questions come first, since each VM may take hours. */
static void
turns_run(struct operating *x, const struct action_request *request)
{
	size_t n;
	CLEANUP(freep) struct action_request *each = request_split(&x->s->ws.model, request, &n);

	for (size_t i = 0; i < n && !x->code; i++) {
		each[i].holds = !request->dry;
		operation_run(x, &each[i]);
	}
	if (!x->code && !request->dry)
		held_run(x);
}

int
operate_run(struct session *s, const struct action_request *request, bool is_part)
{
	struct operating x = {
		.s = s, .is_part = is_part,
		.loop = { .stop = stop, .ctx = &x, .printed = "operation" },
	};

	s->request = request;
	x.code = actionloop_open(&x.loop, s);
	if (!x.code && request->type->in_turn && *request->others)
		turns_run(&x, request);
	else if (!x.code)
		operation_run(&x, request);
	if (x.op && !is_part)
		end_print(&x);
	for (size_t i = 0; i < x.all.n; i++)
		operation_free(x.all.at[i]);
	vec_free(&x.all);
	actionloop_close(&x.loop);
	s->request = NULL;
	return x.code;
}

/* ---- the commands ---- */

static int
value_read(struct action_request *r, const char *option, const char *value, struct err *err)
{
	if (*request_get(r, option))
		return err_set(err, E_INPUT, _("give either '%s' or --%s, not both"), value,
			       option);
	if (!request_set(r, option, value))
		return err_set(err, E_INPUT, _("the argument '%.80s' is empty or too long"), value);
	return 0;
}

/* In "move web db hv-2" the last word is the destination; in "move web db" it is a VM. */
static bool
ends_with_value(const struct options *o, const struct model *m)
{
	const char *last = o->words.at[o->words.n - 1];

	return request_positional(o->action) && o->words.n > 2 &&
	       (!o->action->several || model_node(m, last) || !model_vm(m, last));
}

static int
request_read(struct action_request *r, const struct session *s, const struct options *o,
	     struct err *err)
{
	size_t end = o->words.n - ends_with_value(o, &s->ws.model);

	*r = (struct action_request){ .type = o->action, .dry = o->dry, .abandons = o->abandon };
	r->asks_names = o->confirm.n && (o->dry || !o->yes);
	for (size_t i = 1; i < end; i++)
		if (!request_add_object(r, o->words.at[i]))
			return err_set(err, E_INPUT, _("the argument '%.80s' is empty or too long"),
				       o->words.at[i]);
	for (size_t i = 0; r->type->options[i].name; i++) {
		const char *value = o->given[i].flag ? "yes" : o->given[i].text;

		if (value && value_read(r, r->type->options[i].name, value, err))
			return E_INPUT;
	}
	if (end < o->words.n &&
	    value_read(r, request_positional(r->type)->name, o->words.at[end], err))
		return E_INPUT;
	return request_name_is_taken(&s->ws.model, r) ? 0 : request_validate(&s->ws.model, r, err);
}

static int
action_run(struct session *s, const struct options *o)
{
	struct action_request request;
	struct err err = { 0 };

	if (request_read(&request, s, o, &err)) {
		err_print(&err);
		return EXIT_INPUT;
	}
	if (!request_variant(&request)->only_reads && !actionout_can_ask(o, o->action->name))
		return EXIT_INPUT;
	return operate_run(s, &request, false);
}

int
operate_command(struct session *s, const struct action_type *type, const char *vm)
{
	const char *words[] = { s->ws.path, vm };
	struct options o = *s->o;

	o.action = type;
	if (vm)
		o.words = (struct words){ .at = words, .n = 2 };
	return action_run(s, &o);
}

static const struct option_row common_options[] = {
	OPT_WORLD, OPT_YES, OPT_CONFIRM, OPT_DRY_RUN, OPT_SECRETS, OPT_SPEED, OPT_RECORD,
	OPT_FAULTS, OPT_JSON, OPT_ABANDON, { 0 },
};

static const struct option_row *
options_of(const struct action_type *type)
{
	static const char *const args[] = {
		[VALUE_NODE] = N_("NODE"), [VALUE_SECONDS] = N_("SECONDS"), [VALUE_TEXT] = NULL,
	};
	struct option_row *rows =
		xcalloc(1, ACTION_OPTIONS_MAX * sizeof *rows + sizeof common_options);
	size_t i;

	for (i = 0; type->options[i].name; i++) {
		const struct action_option *o = &type->options[i];
		bool flag = o->value == VALUE_NONE;

		rows[i] = (struct option_row){
			.name = o->name, .arg = o->arg ? o->arg : args[o->value], .help = o->help,
			.type = flag ? OPTION_FLAG : OPTION_TEXT,
			.offset = flag ? OPTION_AT(given[i].flag) : OPTION_AT(given[i].text),
		};
	}
	memcpy(rows + i, common_options, sizeof common_options);
	return rows;
}

static const char *
args_of(const struct action_type *type)
{
	static const char *const args[] = {
		[OBJECT_CLUSTER] = N_("FILE [OPTIONS]"),
		[OBJECT_NODE] = N_("FILE NODE [OPTIONS]"),
		[OBJECT_VM] = N_("FILE VM [OPTIONS]"),
	};

	if (request_positional(type) && type->several)
		return N_("FILE VM... [NODE] [OPTIONS]");
	if (request_positional(type))
		return strcmp(request_positional(type)->name, "iso") ? N_("FILE VM NAME [OPTIONS]")
								     : N_("FILE VM ISO [OPTIONS]");
	return action_takes_several(type) ? N_("FILE VM... [OPTIONS]") : args[type->object];
}

const struct verb_entry *
verb_of_action(const struct action_type *type)
{
	static const unsigned names[] = { [OBJECT_NODE] = NAMES_NODE, [OBJECT_VM] = NAMES_VM };
	size_t words = type->object == OBJECT_CLUSTER ? 1 : 2;
	bool positional = request_positional(type);
	unsigned later = positional ? NAMES_VM | NAMES_NODE : NAMES_VM;
	struct verb_entry *v = xcalloc(1, sizeof *v);

	*v = (struct verb_entry){
		.name = type->name,
		.args = args_of(type),
		.help = type->help,
		.min_args = type->absent && type->absent->only_reads ? 1 : words,
		.max_args = action_takes_several(type) ? SIZE_MAX : words + positional,
		.names = { names[type->object], action_takes_several(type) ? later : 0 },
		.options = options_of(type),
		.opens = OPEN_FILE,
		.run = action_run,
		.action = type,
	};
	return v;
}
