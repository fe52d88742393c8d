/* bascule status: the state of the running cluster, once or again and again. */
#include "cli/verb.h"

#include <signal.h>
#include <string.h>
#include "base/nls.h"
#include "cli/actionfront.h"
#include "cli/monitor.h"
#include "cli/statusout.h"
#include "engine/view/advice.h"
#include "engine/view/statuspage.h"
#include "engine/view/wording.h"

enum { TEXT_MAX = 4 * 1024 * 1024, WATCH_MS = 2000, WATCH_SHARE = 9, WATCH_MAX_MS = 30 * 1000 };

struct watching {
	struct session *s;
	struct action_front front;
	struct steprun *run;
	const char *name; /* of the VM, node or LUN whose page is wanted; or NULL */
	struct status *last;
	struct str shown; /* the last status, as text */
	int64_t asked_ms;
	uint64_t timer;
	int code;
};

static void
text_print(const struct watching *w, const struct status *st)
{
	CLEAN_STR title = STR_INIT(1024);

	cluster_title(&title, st->model, st->world);
	if (w->s->o->watch) {
		str_add(&title, "  ");
		moment_add(&title, st->at);
	}
	puts(str_text(&title));
	advice_print(stdout, str_text(&w->shown));
	if (w->s->o->watch)
		putchar('\n');
}

static void
monitors_feed(const struct options *o, const struct status *st, struct err *err)
{
	if (o->prometheus && status_prometheus_write(o->prometheus, st, err))
		err_print(err);
	if (o->save && status_save(o->save, st, err))
		err_print(err);
	if (o->notify && status_notify(o->notify, o->words.at[0], st, err))
		err_print(err);
}

static bool
metrics_are_printed(const struct options *o)
{
	return o->prometheus && !strcmp(o->prometheus, "-");
}

/* A VM, a node and a LUN may have the same name. Adds nothing if none has it. */
static void
pages_add(struct str *out, struct workspace *ws, const struct status *st, const char *name)
{
	const struct statuspage page = { .out = out, .s = st };
	const struct status_lun *l;
	const struct status_vm *v;

	if (status_member(st, name))
		statuspage_node_add(&page, status_member(st, name));
	vec_each(v, &st->vms)
		if (!strcmp(v->name, name) || (!v->vm && !strcmp(v->id, name))) {
			str_add(out, out->len ? "\n" : "");
			statuspage_vm_add(&page, v);
			if (v->vm)
				statuspage_events_add(out, ws, name);
		}
	vec_each(l, &st->luns)
		if (!strcmp(l->name, name)) {
			str_add(out, out->len ? "\n" : "");
			statuspage_lun_add(&page, l);
		}
}

/* False if the name is wrong. Without quorum, the lists may be incomplete. */
static bool
page_compose(struct watching *w, const struct status *st)
{
	CLEAN_STR pages = STR_INIT(TEXT_MAX);
	struct err err = { 0 };

	pages_add(&pages, &w->s->ws, st, w->name);
	if (!pages.len && st->quorate && !model_lun(st->model, w->name)) {
		err_set(&err, E_INPUT, _("the cluster has no VM, hypervisor or LUN '%s'"), w->name);
		err_hint(&err, _("'bascule status' lists them."));
		err_print(&err);
		return false;
	}
	if (!pages.len)
		str_addf(&pages, _("No node reports %s.\n"), w->name);
	status_level_add(&w->shown, st->verdict, "");
	status_verdict_add(&w->shown, st);
	str_addf(&w->shown, "\n\n%s", pages.s);
	return true;
}

/* Returns the exit code. With --watch, a status that has not changed is not printed again. */
static int
status_report(struct watching *w, const struct status *st)
{
	const struct options *o = w->s->o;
	CLEANUP(freep) char *before = str_steal(&w->shown);
	struct err err = { 0 };
	int code = o->nagios ? (int)st->verdict : st->code;

	w->shown = STR_INIT(TEXT_MAX);
	if (w->name && !page_compose(w, st))
		return EXIT_INPUT;
	if (!w->name)
		(o->load ? status_load_add : status_text_add)(&w->shown, st);
	monitors_feed(o, st, &err);
	if (err.code && !code)
		return o->nagios ? monitor_nagios_error(err.what) : EXIT_FAILED;
	if ((before && !strcmp(before, str_text(&w->shown))) || metrics_are_printed(o))
		return code;
	if (o->nagios)
		return status_nagios_print(st);
	if (o->json)
		status_json_print(st, w->name);
	else
		text_print(w, st);
	return code;
}

static void ask_again(void *ctx);

static void
status_came(void *ctx, int code)
{
	struct watching *w = ctx;
	struct workspace *ws = &w->s->ws;
	struct status *st = status_of(w->run);
	int64_t pause = (loop_now_ms(ws->loop) - w->asked_ms) * WATCH_SHARE;
	bool awaits_rates = (w->name || w->s->o->load) && !w->last && st->viewer;

	(void)code;
	w->run = steprun_free(w->run);
	status_rates_set(st, w->last);
	status_free(w->last);
	w->last = st;
	if (!awaits_rates)
		w->code = status_report(w, st);
	if (fflush(stdout) || w->code == EXIT_INPUT || !(awaits_rates || w->s->o->watch)) {
		loop_stop(ws->loop);
		return;
	}
	if (ws->world == WORLD_SIMULATED) {
		ws->sv->world_close();
		loop_clock_real(ws->loop);
	}
	pause = pause < WATCH_MS ? WATCH_MS : pause > WATCH_MAX_MS ? WATCH_MAX_MS : pause;
	w->timer = loop_timer_add(ws->loop, awaits_rates ? WATCH_MS : pause, ask_again, w);
}

static void
ask(struct watching *w)
{
	w->asked_ms = loop_now_ms(w->s->ws.loop);
	w->run = status_ask(&w->front, STATUS_FULL, status_came, w);
}

static void
ask_again(void *ctx)
{
	struct watching *w = ctx;
	bool simulated = w->s->ws.world == WORLD_SIMULATED;

	if (simulated)
		loop_clock_virtual(w->s->ws.loop, 0);
	if (simulated && (w->code = actionfront_refresh(w->s)))
		loop_stop(w->s->ws.loop);
	else
		ask(w);
}

static void
interrupted(void *ctx)
{
	struct watching *w = ctx;

	answers_cancel(w->front.given_ctx);
	loop_stop(w->s->ws.loop);
}

static void
unknown_report(const struct options *o, int code)
{
	struct model unread;

	model_init(&unread);
	unread.cluster.name[0] = unread.domain.name[0] = '\0';
	struct status *st = status_from_error(&unread, errors_first());

	st->world = (enum world)o->world;
	st->code = code;
	monitors_feed(o, st, &(struct err){ 0 });
	if (o->json && !o->nagios)
		status_json_print(st, NULL);
	else if (o->understood && !o->nagios && !metrics_are_printed(o))
		printf(_("UNKNOWN: The state of the cluster could not be checked.\n"));
	status_free(st);
	model_done(&unread);
}

static int
status_refused(const struct options *o, int code)
{
	if (o->words.n)
		unknown_report(o, code);
	return o->nagios ? monitor_nagios_error(errors_first()) : code;
}

static int
name_refuse(const struct options *o)
{
	struct err err = { 0 };

	err_set(&err, E_INPUT,
		_("--nagios, --prometheus, --save and --notify cover the whole cluster"));
	err_hint(&err, _("Leave out the name '%s'."), o->words.at[1]);
	err_print(&err);
	return status_refused(o, EXIT_INPUT);
}

static int
status_run(struct session *s, const struct options *o)
{
	struct watching w = { .s = s, .code = o->nagios ? STATUS_UNKNOWN : EXIT_STOPPED };

	w.name = o->words.n > 1 ? o->words.at[1] : NULL;
	if (w.name && (o->nagios || o->prometheus || o->save || o->notify))
		return name_refuse(o);
	int code = actionfront_open(&w.front, s, false);

	if (!code) {
		loop_signal(s->ws.loop, SIGINT, interrupted, &w);
		loop_signal(s->ws.loop, SIGTERM, interrupted, &w);
		ask(&w);
		loop_run(s->ws.loop);
		loop_timer_del(s->ws.loop, w.timer);
		answers_finish(w.front.given_ctx);
	}
	steprun_free(w.run);
	status_free(w.last);
	actionfront_close(&w.front);
	str_done(&w.shown);
	return code ? status_refused(o, code) : w.code;
}

static const struct option_row status_options[] = {
	OPT_WORLD,
	{ "watch", 0, NULL, OPTION_FLAG, OPTION_AT(watch),
	  N_("keep running: the cockpit on a terminal, or else every change"), NULL },
	{ "load", 0, NULL, OPTION_FLAG, OPTION_AT(load),
	  N_("measure processor, memory, disk and network use, and latency"), NULL },
	{ "nagios", 0, NULL, OPTION_FLAG, OPTION_AT(nagios),
	  N_("one line and the exit codes of Nagios and Icinga"), NULL },
	{ "prometheus", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(prometheus),
	  N_("write the state as metrics ('-' prints them)"), NULL },
	{ "save", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(save),
	  N_("write the result for 'bascule health'"), NULL },
	{ "notify", 0, N_("COMMAND"), OPTION_TEXT, OPTION_AT(notify),
	  N_("run this when a problem begins or ends, or a node has failed"), NULL },
	OPT_SECRETS, OPT_SPEED, OPT_RECORD, OPT_FAULTS, OPT_JSON,
	OPT_LINEAR, OPT_COLOR, OPT_ASCII, OPT_MOUSE, OPT_SHOT,
	{ 0 },
};

const struct verb_entry verb_status = {
	.name = "status",
	.args = N_("FILE [VM|NODE|LUN] [OPTIONS]"),
	.help = N_("show quorum, nodes, VMs and LUNs"),
	.max_args = 2,
	.names = { NAMES_VM | NAMES_NODE | NAMES_LUN },
	.options = status_options,
	.opens = OPEN_FILE,
	.refused = status_refused,
	.run = status_run,
};
