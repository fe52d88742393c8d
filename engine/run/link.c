/* The run's links: one per node, opened when first needed, tried again when lost, and watched
 * through a restart until the boot id is another one. link_rows is all that can happen to one. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "engine/run/life.h"
#include "engine/run/link.h"
#include "engine/run/linkpool.h"
#include "engine/run/progress.h"

static const char *
link_name(const struct link *l)
{
	return l->node ? l->node->name : _("admin host");
}

/* A change that must be confirmed is being made there. */
static bool
link_is_changed(const struct link *l)
{
	struct task **t;

	vec_each(t, &l->run->plan->tasks)
		if ((*t)->state == TASK_APPLYING && (*t)->node == l->node && task_is_confirmed(*t))
			return true;
	return false;
}

/* ---- the table ---- */

const struct link_row link_rows[] = {
	{ CONTACT_NEW, CONTACT_ANSWERS, CONTACT_READY },
	{ CONTACT_NEW, CONTACT_RENEWED, CONTACT_LOST },
	{ CONTACT_NEW, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_NEW, CONTACT_BREAKS, CONTACT_AWAITED },
	{ CONTACT_AWAITED, CONTACT_TRIED, CONTACT_NEW },
	{ CONTACT_AWAITED, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_READY, CONTACT_BREAKS, CONTACT_LOST },
	{ CONTACT_READY, CONTACT_RENEWED, CONTACT_LOST },
	{ CONTACT_READY, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_READY, CONTACT_RESTARTS, CONTACT_ORDERED },
	{ CONTACT_LOST, CONTACT_TRIED, CONTACT_READY },
	{ CONTACT_LOST, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_ORDERED, CONTACT_ANSWERS, CONTACT_LEAVING },
	{ CONTACT_ORDERED, CONTACT_BREAKS, CONTACT_STARTING },
	{ CONTACT_ORDERED, CONTACT_BOOTED, CONTACT_READY },
	{ CONTACT_ORDERED, CONTACT_STAYS, CONTACT_READY },
	{ CONTACT_ORDERED, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_LEAVING, CONTACT_BREAKS, CONTACT_STARTING },
	{ CONTACT_LEAVING, CONTACT_BOOTED, CONTACT_READY },
	{ CONTACT_LEAVING, CONTACT_STAYS, CONTACT_READY },
	{ CONTACT_LEAVING, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_STARTING, CONTACT_ANSWERS, CONTACT_LEAVING },
	{ CONTACT_STARTING, CONTACT_BOOTED, CONTACT_READY },
	{ CONTACT_STARTING, CONTACT_STAYS, CONTACT_READY },
	{ CONTACT_STARTING, CONTACT_REFUSES, CONTACT_GIVEN_UP },
	{ CONTACT_GIVEN_UP, CONTACT_RETRIED, CONTACT_NEW },
};
const size_t link_rows_n = sizeof link_rows / sizeof *link_rows;

bool
link_turn(struct link *l, enum contact_event e)
{
	for (size_t i = 0; i < link_rows_n; i++)
		if (link_rows[i].from == l->contact && link_rows[i].on == e) {
			l->contact = link_rows[i].to;
			return true;
		}
	return false;
}

bool
link_is_given_up(const struct link *l)
{
	return l->contact == CONTACT_GIVEN_UP;
}

bool
link_is_restarting(const struct link *l)
{
	return l->contact == CONTACT_ORDERED || l->contact == CONTACT_LEAVING || l->contact == CONTACT_STARTING;
}

bool
link_is_ready(const struct link *l)
{
	return l->contact == CONTACT_NEW || l->contact == CONTACT_READY;
}

bool
link_is_lost(const struct link *l)
{
	return l->contact == CONTACT_LOST || l->contact == CONTACT_AWAITED || link_is_restarting(l);
}

/* ---- what runs there ---- */

unsigned
links_restarting(const struct run *r)
{
	struct link *const *l;
	unsigned n = 0;

	vec_each(l, &r->links)
		n += link_is_restarting(*l);
	return n;
}

bool
run_saw_restart(const struct run *r, const char *node)
{
	struct link *const *l;

	vec_each(l, &r->links)
		if ((*l)->node && !strcmp((*l)->node->name, node))
			return (*l)->has_restarted;
	return false;
}

bool
link_is_asked(const struct link *l)
{
	for (const struct request *req = l->run->requests; req; req = req->next)
		if (req->link == l && req->kind == REQUEST_CHECK && req->answered < req->tasks.n)
			return true;
	return false;
}

bool
link_has_job(const struct link *l)
{
	struct task *const *t;

	for (const struct request *request = l->run->requests; request; request = request->next)
		if (request->link == l && (request->kind == REQUEST_JOB || request->kind == REQUEST_ATTACH))
			return true;
	vec_each(t, &l->run->holders)
		if ((*t)->node == l->node && run_progress(l->run, *t)->stage == STAGE_REATTACHING)
			return true;
	return false;
}

bool
link_has_holder(const struct link *l)
{
	struct task *const *t;

	vec_each(t, &l->run->holders)
		if ((*t)->node == l->node)
			return true;
	return false;
}

bool
link_restarts_soon(const struct link *l)
{
	struct task *const *t;

	vec_each(t, &l->run->holders)
		if ((*t)->node == l->node && (task_restarts(*t) || run_progress(l->run, *t)->job.reboots) &&
		    stage_is_change(run_progress(l->run, *t)->stage))
			return true;
	return false;
}

/* ---- a restart outlives its console: a note holds the boot id that is to end ---- */

/* Caller frees; NULL for a run that changes no machine. */
static char *
restart_note_path(const struct link *l)
{
	const struct run *r = l->run;
	char address[ADDR_SIZE];

	if (!l->node || !r->opts.lease || r->opts.world == WORLD_SIMULATED)
		return NULL;
	CLEANUP(freep) char *folder = paths_state("restarts", &(struct err){ 0 });
	model_node_address(l->node, address);
	return folder ? xasprintf("%s/%s-%s-%s", folder, world_id(r->opts.world), l->node->name, address)
		      : NULL;
}

static void
restart_note_drop(struct link *l)
{
	if (l->restart_note)
		unlink(l->restart_note);
	free(l->restart_note);
	l->restart_note = NULL;
	l->reboot_until_ms = 0;
}

/* Where it cannot be written, the next console only has less patience. */
static void
restart_note_write(struct link *l)
{
	if (!l->restart_note)
		l->restart_note = restart_note_path(l);
	if (l->restart_note)
		file_write(l->restart_note, l->old_boot, strlen(l->old_boot), 0600, NULL);
}

static void
restart_note_read(struct link *l)
{
	CLEANUP(freep) char *path = restart_note_path(l);
	CLEAN_STR boot = STR_INIT(sizeof l->old_boot);
	struct stat st;

	if (!path || stat(path, &st) || file_read(path, &boot, NULL))
		return;
	int64_t age_s = llabs((long long)time(NULL) - st.st_mtime);
	str_put(l->old_boot, sizeof l->old_boot, str_text(&boot));
	l->reboot_until_ms = loop_now_ms(l->run->loop) + (REBOOT_PATIENCE_S - age_s) * 1000;
	l->restart_note = xstrdup(path);
}

/* ---- connections ---- */

static void
link_reported(void *ctx, enum link_state state, const struct err *err)
{
	struct link *l = ctx;

	l->silent = state == LINK_SILENT;
	/* A machine that restarts is silent, of course. */
	if (link_is_restarting(l) && state != LINK_UP)
		return;
	/* One that never answered is not lost but given up, and that is told by itself. */
	if (state == LINK_LOST && l->contact == CONTACT_NEW && !l->restart_note)
		state = LINK_DOWN;
	/* The address has moved under the connection: a new one must be there before the node takes
	 * everything back. */
	if (state == LINK_SILENT && link_is_changed(l))
		link_renew(l);
	/* Its job may have it switched off. If it stays away, that is told when it is given up. */
	if (link_restarts_soon(l) && state != LINK_UP)
		return;
	run_emit(l->run,
		 &(struct event){ .type = EV_LINK, .node = l->node, .link = state, .err = err });
}

/* Events have a task: a notice goes with the node's first one, usually its SSH access. */
static void
link_noticed(void *ctx, enum link_notice notice, const char *text)
{
	struct link *l = ctx;
	struct event e = { .type = EV_WARN, .name = "forward-refused", .node = l->node };
	CLEAN_STR line = STR_INIT(1024);
	struct task **t;

	if (notice == NOTICE_ACCEPTED) {
		l->accepted = true;
		return;
	}
	vec_each(t, &l->run->plan->tasks)
		if (!e.task || (e.task->node != l->node && (*t)->node == l->node))
			e.task = *t;
	str_add(&line, text);
	if (notice == NOTICE_INPUT_FALLBACK)
		e.name = "input-fallback";
	if (notice == NOTICE_LOGIN_OUTPUT) {
		e.type = EV_OUTPUT;
		e.name = NULL;
		e.stream = 2;
		str_addc(&line, '\n');
	}
	e.text = str_text(&line);
	e.len = line.len;
	if (e.task)
		run_emit(l->run, &e);
}

static bool
link_connect(struct link *l, struct err *err)
{
	struct run *r = l->run;

	if (r->opts.pool)
		l->transport = link_pool_connect(r, l->node, err);
	else
		l->transport = r->sv->connect(r->loop, r->plan->model, r->opts.world, l->node,
					      &r->asker, err);
	if (!l->transport)
		return false;
	l->transport->on_link = link_reported;
	l->transport->on_notice = link_noticed;
	l->transport->link_ctx = l;
	return true;
}

struct link *
link_for(struct run *r, const struct node *node)
{
	struct link **p, *l;

	vec_each(p, &r->links)
		if ((*p)->node == node)
			return *p;
	l = xcalloc(1, sizeof *l);
	l->run = r;
	l->node = node;
	vec_push(&r->links, l);
	restart_note_read(l);
	if (!link_connect(l, &l->err)) {
		link_turn(l, CONTACT_REFUSES);
		run_error(r, node, &l->err);
	}
	return l;
}

static void
link_close(struct link *l)
{
	struct transport *t = l->transport;

	loop_timer_del(l->run->loop, l->timer);
	if (t && l->run->opts.pool && link_is_ready(l))
		link_pool_release(t);
	else if (t)
		t->ops->close(t);
	l->transport = NULL;
}

static void
link_free(struct link *l)
{
	joblist_free(&l->ended);
	vec_free(&l->guards);
	free(l->restart_note);
	free(l);
}

/* What is given up as a transport is closed may be about any link, even one that is only made then. */
void
links_free(struct run *r)
{
	struct link **l;

	for (size_t i = 0; i < r->links.n; i++)
		link_close(r->links.at[i]);
	vec_each(l, &r->links)
		link_free(*l);
	vec_free(&r->links);
}

/* Gives the node up: whatever was to run there cannot be told. */
static void
link_fail(struct link *l, const struct err *err)
{
	struct task *t = l->rebooting;

	link_turn(l, CONTACT_REFUSES);
	loop_timer_del(l->run->loop, l->timer);
	l->timer = 0;
	restart_note_drop(l);
	l->err = *err;
	l->rebooting = NULL;
	if (t)
		task_fail(l->run, t, TASK_FAILED, err);
	run_error(l->run, l->node, err);
	schedule_later(l->run);
}

void
link_hint_rollback(const struct link *l, const struct task *t, struct err *err)
{
	if (link_is_given_up(l) && task_is_confirmed(t) &&
	    run_progress(l->run, t)->stage != STAGE_VERIFYING)
		err_hint(err, _("%s takes this change back by itself within minutes. Check the "
				"firewall and the switch port, then run again."), link_name(l));
}

/* What ends with the old connection is lost, not given up. */
static bool
link_connect_anew(struct link *l)
{
	struct err err = { 0 };

	l->renewed = false;
	if (l->run->closing)
		return true; /* the old one does for the last word */
	l->transport->ops->close(l->transport);
	if (link_connect(l, &err))
		return true;
	link_fail(l, &err);
	return false;
}

/* ---- what happens ---- */

/* The time to try it again has come; for one that restarts, to look at its boot id. */
static void
link_try(void *ctx)
{
	struct link *l = ctx;

	l->timer = 0;
	if (l->renewed && !link_connect_anew(l))
		return;
	link_turn(l, CONTACT_TRIED);
	l->reboot_due = link_is_restarting(l);
	schedule_later(l->run);
}

static void
link_try_later(struct link *l)
{
	if (!l->timer)
		l->timer = loop_timer_add(l->run->loop,
					  !link_is_restarting(l)	   ? RETRY_MS
					  : l->contact == CONTACT_STARTING ? DOWN_POLL_MS
									   : REBOOT_POLL_MS,
					  link_try, l);
}

/* By a timer, as no transport is closed under its own callback. */
void
link_renew(struct link *l)
{
	if (l->renewed || link_is_given_up(l))
		return;
	l->renewed = true;
	link_turn(l, CONTACT_RENEWED); /* nothing more goes over the old one */
	loop_timer_del(l->run->loop, l->timer);
	l->timer = loop_timer_add(l->run->loop, 0, link_try, l);
}

/* How long the next answer of a machine that restarts is waited for. While it is still there it may go in the
 * middle of it, without a word; once it was gone, whoever answers has only just started, and is slow. */
int64_t
link_look_limit(const struct link *l)
{
	return l->contact == CONTACT_LEAVING ? SHUTDOWN_ANSWER_MS : ANSWER_MS;
}

void
link_stays(struct link *l, const struct err *err)
{
	struct task *t = l->rebooting;

	link_turn(l, CONTACT_STAYS);
	restart_note_drop(l);
	l->rebooting = NULL;
	task_fail(l->run, t, TASK_FAILED, err);
}

void
link_answered(struct link *l, int status)
{
	struct err e = { 0 };

	l->lost_since_ms = 0;
	if (status == 75)
		return;
	l->leased = l->run->opts.lease && l->node;
	if (link_is_restarting(l) && l->timer)
		return; /* it was sent before the last look */
	if (!link_is_restarting(l)) {
		link_turn(l, CONTACT_ANSWERS);
	} else if (loop_now_ms(l->run->loop) < l->reboot_until_ms) {
		link_turn(l, CONTACT_ANSWERS);
		link_try_later(l);
	} else {
		/* It answers still, in the boot that should have ended: only its task fails. */
		err_set(&e, E_TIMEOUT, _("%s did not restart when requested"), link_name(l));
		err_hint(&e, _("Check on the machine's console what blocks the shutdown, restart "
			       "it manually, then run again."));
		link_stays(l, &e);
	}
}

/* Some node has done its work, and only lost ones have any left. */
static bool
others_are_done(const struct link *lost)
{
	struct task *const *t;
	struct link *const *l;
	bool done = false;

	vec_each(l, &lost->run->links) {
		if (*l == lost || (*l)->lost_since_ms)
			continue;
		vec_each(t, &lost->run->plan->tasks) {
			if ((*t)->node != (*l)->node)
				continue;
			if (!task_state_is_good((*t)->state))
				return false;
			done = true;
		}
	}
	return done;
}

static int64_t
link_patience_ms(const struct link *l)
{
	struct task *const *t;

	/* a job that has its own node switched off does not live to say so */
	if (link_restarts_soon(l))
		return 2 * REBOOT_PATIENCE_S * 1000;
	vec_each(t, &l->run->holders)
		if ((*t)->node == l->node && (*t)->step->net &&
		    l->run->plan->model->cluster.platform == PLATFORM_HYPERV)
			return ROLLBACK_PATIENCE_MS;
	if (l->run->opts.spares_lost && others_are_done(l))
		return SPARED_PATIENCE_MS;
	return LOST_PATIENCE_MS;
}

/* What a first contact fails with is final; a link that was there is tried again for a while,
 * and one whose node is being restarted, by this console or an earlier one, until its time is up. */
void
link_broke(struct link *l, const struct err *err)
{
	int64_t now = loop_now_ms(l->run->loop);
	bool restarting = link_is_restarting(l), again;
	bool first = l->contact == CONTACT_NEW || l->contact == CONTACT_AWAITED;
	int64_t patience_ms = link_patience_ms(l);
	struct err e = *err;

	if (link_is_given_up(l) || l->run->closing || err->code == E_CANCELLED)
		return;
	if (!l->lost_since_ms)
		l->lost_since_ms = now;
	again = now < l->reboot_until_ms;
	if (!restarting)
		again = err->code != E_HOSTKEY && err->code != E_AUTH &&
			(again || (!first && now - l->lost_since_ms < patience_ms));
	if (!again) {
		if (restarting)
			err_prefix(&e, _("%s did not come back after its restart"), link_name(l));
		link_fail(l, &e);
		return;
	}
	link_turn(l, CONTACT_BREAKS);
	if (restarting && err->code == E_TIMEOUT)
		link_renew(l);
	else
		link_try_later(l);
}

void
link_set_boot(struct link *l, const char *boot)
{
	struct task *t = l->rebooting;

	if (!*boot)
		return;
	l->has_restarted |= *l->boot && strncmp(l->boot, boot, sizeof l->boot - 1) != 0;
	str_put(l->boot, sizeof l->boot, boot);
	if (strcmp(l->boot, l->old_boot) != 0)
		restart_note_drop(l);
	if (!t || !strcmp(l->boot, l->old_boot) || !link_turn(l, CONTACT_BOOTED))
		return;
	l->rebooting = NULL;
	task_turn(l->run, t, TURN_ENDED);
	schedule_later(l->run);
}

void
link_reboot(struct link *l, struct task *t)
{
	int limit_s = t->step->limit_s > REBOOT_PATIENCE_S ? t->step->limit_s : REBOOT_PATIENCE_S;

	link_turn(l, CONTACT_RESTARTS);
	str_put(l->old_boot, sizeof l->old_boot, l->boot);
	l->rebooting = t;
	l->run->restarts++;
	l->reboot_until_ms = loop_now_ms(l->run->loop) + limit_s * 1000L;
	restart_note_write(l);
	l->reboot_due = true;
}

void
link_retry(struct link *l)
{
	l->lost_since_ms = 0;
	if (l->transport)
		link_turn(l, CONTACT_RETRIED);
}
