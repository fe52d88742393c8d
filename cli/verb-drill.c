/* bascule drill: one drill from its entry conditions to its verdict, or the list of them all. */
#include "cli/verb.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/text.h"
#include "cli/actionout.h"
#include "cli/answers.h"
#include "cli/drilljson.h"
#include "cli/drilltext.h"
#include "cli/jsonl.h"
#include "cli/session.h"
#include "cli/verb-operate.h"
#include "engine/action/backup.h"
#include "engine/action/bystanders.h"
#include "engine/journal/journaldrill.h"
#include "engine/view/drilloffer.h"
#include "engine/view/wording.h"

enum { TTY_SPEED = 20 * 1000 };

struct activity {
	struct session *s;
	const struct options *o;
	struct drill_args args;
	char name[DRILL_NAME_SIZE];
	struct task *task;
	struct answers *answers;
	struct asker asker;
	struct drilltext *text; /* NULL with --json */
	struct drill_journal *kept;
	struct drill *drill;
	struct bystanders *others;
	bool stopping;
	int code;
};

/* ---- the list ---- */

static void
result_json(json_t *o, const struct drill_record *r)
{
	jsonl_text(o, "last", r->verdict);
	jsonl_text(o, "variant", r->variant);
	json_object_set_new(o, "began", json_integer(r->began));
	json_object_set_new(o, "outage_ms", json_integer(r->outage_ms));
}

static int
newest_json(void *o, const struct drill_record *r)
{
	result_json(o, r);
	return 1;
}

static void
list_json(struct activity *x, const struct step *s)
{
	json_t *o = json_object(), *variants = json_array(), *results = json_array();
	struct err err = { 0 };
	char **variant;

	vec_each(variant, &s->variants) {
		const struct drill_offer offer = drill_offer_read(x->s->ws.journal, s, *variant);

		json_array_append_new(variants, json_string(*variant));
		if (!offer.had)
			continue;
		json_t *result = json_object();

		result_json(result, &offer.last);
		json_array_append_new(results, result);
	}
	jsonl_text(o, "event", "drill");
	jsonl_text(o, "drill", s->name);
	jsonl_text(o, "title", s->title);
	json_object_set_new(o, "variants", variants);
	json_object_set_new(o, "results", results);
	if (x->s->ws.journal)
		journal_drills(x->s->ws.journal, s->id, NULL, newest_json, o, &err);
	jsonl_write(stdout, o);
}

static void
result_print(struct activity *x, const struct step *s, const char *variant)
{
	const struct drill_offer offer = drill_offer_read(x->s->ws.journal, s, variant);
	CLEANUP(freep) char *name = xasprintf("%s:%s", s->name, variant ? variant : "");
	CLEAN_STR line = STR_INIT(1024);

	if (variant)
		str_addf(&line, "%-20s ", name);
	drill_offer_past(&offer, &line);
	if (!variant && *offer.last.variant)
		str_addf(&line, " (%s)", offer.last.variant);
	printf("%12s%s\n", "", str_text(&line));
}

static void
list_one(struct activity *x, const struct step *s)
{
	CLEAN_STR line = STR_INIT(4096);

	text_pad(&line, s->name, 12);
	text_clean(&line, s->title, strlen(s->title), false);
	puts(str_text(&line));
	for (size_t i = 0; i < s->variants.n; i++)
		result_print(x, s, s->variants.at[i]);
	if (!s->variants.n)
		result_print(x, s, NULL);
}

static int
list_print(struct activity *x)
{
	void (*list)(struct activity *, const struct step *) = x->o->json ? list_json : list_one;
	const struct step restore = restore_drill_step();
	struct step **s;

	vec_each(s, &x->s->ws.catalog->steps)
		if (drill_is_for(*s, x->s->ws.model.cluster.platform))
			list(x, *s);
	if (*x->s->ws.model.backup.repository)
		list(x, &restore);
	return EXIT_DONE;
}

/* ---- finding it ---- */

static int
drill_unknown(struct activity *x)
{
	const char *names[64] = { 0 };
	size_t n = 0;
	struct step **s;

	vec_each(s, &x->s->ws.catalog->steps)
		if ((*s)->kind == KIND_DRILL && n < 64)
			names[n++] = (*s)->name;
	const char *near = word_nearest(x->name, names, n);
	if (near)
		input_refused(_("bascule: there is no drill '%s'; did you mean '%s'?\n"), x->name,
			near);
	else
		input_refused(_("bascule: there is no drill '%s'; 'bascule drill' lists them\n"),
			x->name);
	return EXIT_INPUT;
}

/* "drill/power:agent", "power:agent", "power" */
static bool
name_split(struct activity *x)
{
	const char *word = x->o->words.at[1];
	const char *name = str_starts(word, "drill/") ? word + strlen("drill/") : word;
	/* "power:$UNSET" is no drill's name, and must not become the usual variant */
	size_t n = str_ends(name, ":") ? strlen(name) : strcspn(name, ":");

	if (n >= sizeof x->name)
		return false;
	memcpy(x->name, name, n);
	return str_put(x->args.variant, sizeof x->args.variant, name[n] ? name + n + 1 : "") &&
	       str_put(x->args.vm, sizeof x->args.vm, x->o->vm ? x->o->vm : "") &&
	       str_put(x->args.node, sizeof x->args.node, x->o->node ? x->o->node : "") &&
	       str_put(x->args.to, sizeof x->args.to, x->o->to ? x->o->to : "");
}

static int
drill_find(struct activity *x)
{
	struct step **s;

	if (!name_split(x))
		return drill_unknown(x);
	x->task = drill_task(x->s->ws.plan, x->name, x->o->vm, x->o->node);
	if (x->task)
		return EXIT_DONE;
	vec_each(s, &x->s->ws.catalog->steps)
		if ((*s)->kind == KIND_DRILL && !strcmp((*s)->name, x->name)) {
			input_refused(drill_is_for(*s, x->s->ws.model.cluster.platform)
				? _("bascule: the drill '%s' does not apply to this VM or "
				    "node; check --vm and --node\n")
				: _("bascule: this platform has no drill '%s'\n"), x->name);
			return EXIT_INPUT;
		}
	return drill_unknown(x);
}

/* ---- doing it ---- */

static void
user_print(struct activity *x, const char *text)
{
	if (x->text)
		drilltext_say(x->text, text);
	else
		fprintf(stderr, _("bascule: %s\n"), text);
}

static void
drill_done(void *ctx, int code)
{
	struct activity *x = ctx;

	x->code = code;
	loop_stop(x->s->ws.loop);
}

static void
others_print(void *ctx, bool warning, const char *line)
{
	const struct activity *x = ctx;
	CLEANUP(freep) char *text = xasprintf("%s\n", line);

	(void)warning;
	actionout_text(x->o->json ? stderr : stdout, text);
	fflush(stdout);
}

/* A dry run ends at the drill's question. */
static void
drill_asks(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	struct activity *x = ctx;
	struct ask completed = *question;

	bystanders_question(x->others, &completed);
	if (x->o->dry && str_starts(question->id, "confirm:")) {
		user_print(x, _("Dry run. Nothing was changed."));
		drill_done(x, EXIT_DONE);
	} else {
		answers_ask(x->answers, &completed, answer, answer_ctx);
	}
}

static bool
others_stop(struct activity *x)
{
	if (!bystanders_stop(x->others))
		return false;
	answers_cancel(x->answers);
	fputc('\n', stderr);
	return true;
}

static void
stopping_set(struct activity *x)
{
	x->stopping = true;
	if (x->text)
		drilltext_stopping(x->text);
}

static void
stop_asked(void *ctx)
{
	struct activity *x = ctx;
	struct drill_view v;

	if (others_stop(x))
		return;
	if (x->stopping) {
		user_print(x, drill_at_risk(x->drill)
			  ? _("Quitting now; the injected fault is NOT reverted.")
			  : _("Quitting now."));
		drill_abort(x->drill);
		return;
	}
	stopping_set(x);
	drill_view(x->drill, &v);
	user_print(x, v.deed_ms ? _("Stopping: reverting the injected fault first. Press "
				    "Ctrl-C again to quit now.")
			       : _("Stopping: nothing was done yet."));
	answers_cancel(x->answers);
	drill_stop(x->drill);
}

static void
cancel_asked(void *ctx)
{
	drill_cancel_job(((struct activity *)ctx)->drill);
	stop_asked(ctx);
}

static void
term_asked(void *ctx)
{
	struct activity *x = ctx;

	if (!x->stopping)
		stop_asked(x);
}

/* The terminal is gone; what was taken away still has to come back. */
static void
hangup(void *ctx)
{
	struct activity *x = ctx;

	if (others_stop(x))
		return;
	stopping_set(x);
	answers_cancel(x->answers);
	drill_stop(x->drill);
}

static int
drill_prepare(struct activity *x, const struct services *sv)
{
	struct session *s = x->s;
	struct answers_spec spec = { .o = x->o, .tty = session_has_tty(), .model = &s->ws.model,
				     .secret = session_secret, .secret_ctx = s };
	struct drill_sink sinks[2];
	struct err err = { 0 };
	size_t n = 0;

	if (x->o->json) {
		sinks[n++] = (struct drill_sink){ drilljson_event, stdout };
	} else {
		x->text = drilltext_new(s->ws.journal, x->o->verbose);
		sinks[n++] = (struct drill_sink){ drilltext_event, x->text };
		spec.hold = drilltext_hold;
		spec.hold_ctx = x->text;
	}
	/* last, so that what is compared with is what was before */
	if (s->ws.journal && !x->o->dry) {
		x->kept = drill_journal_new(s->ws.journal);
		sinks[n++] = (struct drill_sink){ drill_journal_event, x->kept };
	}
	if (x->o->world == WORLD_SIMULATED) {
		int usual = isatty(STDOUT_FILENO) ? TTY_SPEED : 0;
		int speed = x->o->speed >= 0 ? x->o->speed : usual;

		loop_clock_virtual(s->ws.loop, (unsigned)speed);
	}
	x->answers = answers_new(s->ws.loop, &spec);
	x->asker = (struct asker){ .fn = drill_asks, .front = x };
	struct drill_opts opts = {
		.world = (enum world)x->o->world,
		.args = x->args,
		.pins_path = s->ws.pins,
		.lease = x->o->world != WORLD_SIMULATED && !x->o->dry,
	};
	x->drill = drill_new(s->ws.loop, s->ws.plan, x->task, sv, &x->asker, &opts, sinks, n, &err);
	if (x->drill)
		return EXIT_DONE;
	err_print(&err);
	return err_exit(&err);
}

static int
drill_run(struct activity *x)
{
	struct loop *loop = x->s->ws.loop;

	x->others = bystanders_find(&(struct bystanders_spec){
		.front = { .ws = &x->s->ws, .asker = { .fn = answers_ask, .front = x->answers },
			   .secret = answers_secret, .confirmed = answers_confirmed,
			   .given_ctx = x->answers },
		.drill = x->drill, .person = !x->o->yes && session_has_tty(),
		.moves = x->o->given[2].flag, .dry = x->o->dry,
		.say = others_print, .done = drill_done, .ctx = x,
	});
	loop_run(loop);
	if (x->code)
		return x->code;
	x->code = EXIT_FAILED;
	drill_start(x->drill, drill_done, x);
	loop_run(loop);
	int code = x->code;

	bystanders_await(x->others);
	loop_run(loop);
	return code;
}

static int
drill_go(struct activity *x, const struct services *sv)
{
	struct err err = { 0 };
	struct world_setup setup = {
		.world = (enum world)x->o->world,
		.folder = x->s->ws.home.machines,
		.faults = x->o->faults,
		.catalog = x->s->ws.catalog,
		.record = x->o->record,
	};
	int code;

	if (sv->world_open(x->s->ws.loop, &x->s->ws.model, &setup, &err)) {
		err_print(&err);
		return err_exit(&err);
	}
	code = drill_prepare(x, sv);
	if (code)
		return code;
	if (!x->o->json) {
		CLEAN_STR title = STR_INIT(1024);

		cluster_title(&title, &x->s->ws.model, (enum world)x->o->world);
		printf("%s\n\n", str_text(&title));
	}
	x->code = EXIT_FAILED;
	loop_signal(x->s->ws.loop, SIGINT, cancel_asked, x);
	loop_signal(x->s->ws.loop, SIGTERM, term_asked, x);
	loop_signal(x->s->ws.loop, SIGHUP, hangup, x);
	code = drill_run(x);
	if (x->s->ws.journal && journal_error(x->s->ws.journal, &err))
		err_print(&err);
	return code;
}

static bool
batch_allowed(const struct activity *x)
{
	if (x->o->yes || x->o->dry || session_has_tty())
		return true;
	input_refused(_("bascule: a drill disrupts the cluster and there is no terminal to "
			"confirm on; nothing was done\n"
			"  Use --yes to run it.\n"));
	return false;
}

static int
failover_command(struct session *s, const struct options *o)
{
	struct activity x = { .s = s, .o = o };
	bool list = o->words.n < 2;
	int code = list ? EXIT_DONE : drill_find(&x);

	if (!code && !list && !batch_allowed(&x))
		code = EXIT_INPUT;
	if (!code)
		code = session_record(s, !list && !o->dry);
	if (!code)
		code = list ? list_print(&x) : drill_go(&x, s->ws.sv);
	x.others = bystanders_free(x.others);
	x.drill = drill_free(x.drill);
	x.kept = drill_journal_free(x.kept);
	s->ws.sv->world_close();
	x.answers = answers_free(x.answers);
	x.text = drilltext_free(x.text);
	return code;
}

static int
drill_command(struct session *s, const struct options *o)
{
	const char *first_vm = s->ws.model.vms.n ? s->ws.model.vms.at[0].name : NULL;
	bool restore = o->words.n > 1 && word_in("restore " RESTORE_DRILL, o->words.at[1]);

	if (restore && (o->node || o->to))
		input_refused(_("bascule: the restore drill takes neither --node nor --to\n"));
	else if (restore && !o->vm && !first_vm)
		input_refused("%s%s\n", _("bascule: "), _("the cluster file has no VM"));
	else if (restore)
		return operate_command(s, &action_restore_drill, o->vm ? o->vm : first_vm);
	else if (o->given[0].text || o->given[1].text)
		input_refused(_("bascule: --from and --timeout are only for the restore drill\n"));
	else
		return failover_command(s, o);
	return EXIT_INPUT;
}

static const struct option_row drill_options[] = {
	OPT_WORLD, OPT_YES, OPT_CONFIRM, OPT_SECRETS, OPT_SPEED, OPT_RECORD, OPT_FAULTS,
	{ "vm", 0, N_("VM"), OPTION_TEXT, OPTION_AT(vm),
	  N_("VM to measure (default: the first)"), NULL },
	{ "node", 0, N_("NODE"), OPTION_TEXT, OPTION_AT(node),
	  N_("node to act on (default: the VM's node)"), NULL },
	{ "to", 0, N_("NODE"), OPTION_TEXT, OPTION_AT(to),
	  N_("destination node (default: chosen by the cluster)"), NULL },
	{ "from", 0, N_("ID|LABEL"), OPTION_TEXT, OPTION_AT(given[0].text),
	  N_("restore: the backup (default: the newest)"), NULL },
	{ "timeout", 0, N_("SECONDS"), OPTION_TEXT, OPTION_AT(given[1].text),
	  N_("restore: time for the guest to answer (600)"), NULL },
	{ "move-others", 0, NULL, OPTION_FLAG, OPTION_AT(given[2].flag),
	  N_("first move away the other VMs that would crash"), NULL },
	OPT_DRY_RUN, OPT_JSON, OPT_VERBOSE,
	{ 0 },
};

const struct verb_entry verb_drill = {
	.name = "drill",
	.args = N_("FILE [NAME[:VARIANT]] [OPTIONS]"),
	.help = N_("test a failover or migration and measure downtime"),
	.max_args = 2,
	.names = { NAMES_DRILL },
	.options = drill_options,
	.opens = OPEN_DRILL_PLAN,
	.run = drill_command,
};
