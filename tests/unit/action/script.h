/* Plays one action on etc/three-nodes.ini. The linker puts the functions below in the place of
 * runs and probes (--wrap). */
#ifndef TESTS_ACTION_SCRIPT_H
#define TESTS_ACTION_SCRIPT_H

#include "tests/support/statusrows.h"

#include <stdio.h>
#include "engine/action/update.h"

struct script {
	const char *command;
	/* Rows on top of THREE_NODES: at first, after the first change, and after the user has
	 * taken a minute to answer. NULL = nothing changes then, but seven migrates as ordered. */
	const char *before, *after, *meanwhile;
	const char *whatif;   /* the scheduler's one row; NULL = it agrees with the proposal */
	const char *fails;    /* a step */
	const char *stops;    /* the step during which the user presses Ctrl-C */
	const char *once;     /* ... but only after this step was applied */
	const char *lists;    /* one more row of every node about its updates */
	const char *confirms; /* --confirm */
	const char *updates;  /* --nodes; NULL = hv-1 */
	const char *also;     /* a second VM of the command */
	bool dry;             /* the update */
	bool done;            /* the what-if finds nothing to do */
	bool declines;        /* the user */
	bool refuses;         /* the what-if */
	bool busy;            /* another admin host has the lease */
	bool lost;            /* the step fails because its node no longer answers */
	bool mute;            /* the VMs stop answering when they move */

	int code;
	const char *ran;          /* the steps that were applied */
	const char *says, *omits; /* of the transcript; * stands for any text */
};

static struct {
	const struct script *script;
	const char *rows;
	struct workspace ws;
	struct operation *op;
	struct update *update;
	struct str ran, said;
	int code;
} play;

#define WRAP(name) __typeof__(name) __wrap_##name
WRAP(steprun_start);
WRAP(steprun_free);
WRAP(status_ask);
WRAP(status_of);
WRAP(downtimes_new);
WRAP(downtimes_add);
WRAP(downtimes_free);
WRAP(downtimes_of);

static bool
step_is(const struct steprun *a, const char *name)
{
	return name && !strcmp(a->spec.step + strlen("operate/"), name);
}

static void
run_end(void *ctx)
{
	struct steprun *a = ctx;
	bool stops = step_is(a, play.script->stops) &&
		     (!play.script->once || word_in(str_text(&play.ran), play.script->once));

	if (stops && play.op)
		operation_stop(play.op, false);
	else if (stops)
		update_stop(play.update, false);
	a->spec.done(a->spec.ctx, a->code);
}

static void
whatif_answer(struct steprun *a)
{
	const char *given = play.script->whatif;
	char *rest = arena_strdup(a->arena, given ? given : a->spec.args.moves), *line;

	for (char *tab; (tab = strchr(rest, '\t'));)
		*tab = ' ';
	while ((line = strsep(&rest, "\n")))
		vec_push(&a->rows,
			 statusrows_row(a->arena, NULL, arena_printf(a->arena, "whatif %s", line)));
	a->code = play.script->done ? EXIT_DONE : EXIT_TODO;
	if ((a->refused = play.script->refuses))
		err_set(&a->err, E_STEP, "planted");
}

static void
updates_answer(struct steprun *a)
{
	bool fetched = word_in(str_text(&play.ran), "fetch");
	const struct node *n;

	vec_each(n, &play.ws.model.nodes) {
		if (word_in(a->spec.args.away, n->name))
			continue;
		vec_push(&a->rows,
			 statusrows_row(a->arena, n, fetched ? "update fetched" : "update none"));
		if (fetched || play.script->lists)
			vec_push(&a->rows, statusrows_row(a->arena, n, "package qemu 1 2"));
		if (play.script->lists)
			vec_push(&a->rows, statusrows_row(a->arena, n, play.script->lists));
	}
}

static void
seven_migrates(const char *moves)
{
	static char rows[1024];
	char from[8], to[8];

	if (!moves || sscanf(moves, "vm-seven live %7s %7s", from, to) != 2)
		return;
	CLEANUP(freep) char *text =
		xasprintf("%s; %s drop guest; %s guest seven; * vm vm-seven running %s", play.rows,
			  from, to, to);

	str_put(rows, sizeof rows, text);
	play.rows = rows;
}

static void
change_answer(struct steprun *a, const struct action_front *front)
{
	const struct action_args *g = &a->spec.args;

	str_addf(&play.ran, "%s%s", play.ran.len ? " " : "", a->spec.step + strlen("operate/"));
	str_addf(&play.said, "to=%s option=%s away=%s text=%s%s%s\n%s", g->to ? g->to : "",
		 g->option ? g->option : "", g->away, g->text ? g->text : "",
		 a->spec.seize_lease ? " seizes" : "",
		 front->confirmed(front->given_ctx, "any") ? " covers all" : "",
		 g->moves ? g->moves : "");
	if (g->vms && !g->vm)
		str_addf(&play.said, "vms=%s", g->vms);
	if (play.script->after)
		play.rows = play.script->after;
	else
		seven_migrates(g->moves);
	if (step_is(a, play.script->fails) || play.script->busy) {
		err_set(&a->err, play.script->busy ? E_BUSY : E_STEP, "planted");
		a->code = play.script->lost ? EXIT_UNTOLD : EXIT_FAILED;
		a->lost[model_node(&play.ws.model, "hv-1") - play.ws.model.nodes.at] =
			play.script->lost;
	}
}

struct steprun *
__wrap_steprun_start(const struct action_front *front, const struct steprun_spec *spec)
{
	struct steprun *a = xcalloc(1, sizeof *a);

	*a = (struct steprun){ .spec = *spec, .arena = arena_new() };
	a->lost = arena_alloc(a->arena, play.ws.model.nodes.n * sizeof *a->lost);
	if (spec->mode == MODE_APPLY)
		change_answer(a, front);
	else if (spec->args.whatif)
		whatif_answer(a);
	else if (step_is(a, "updates"))
		updates_answer(a);
	else if (step_is(a, play.script->fails))
		a->code = EXIT_INPUT;
	loop_defer(play.ws.loop, run_end, a);
	return a;
}

struct steprun *
__wrap_steprun_free(struct steprun *a)
{
	if (a) {
		vec_free(&a->rows);
		arena_free(a->arena);
	}
	free(a);
	return NULL;
}

struct steprun *
__wrap_status_ask(const struct action_front *front, enum status_depth depth,
		  void (*done)(void *ctx, int code), void *ctx)
{
	const struct steprun_spec spec = { .step = "operate/status", .done = done, .ctx = ctx };

	(void)depth;
	return __wrap_steprun_start(front, &spec);
}

struct status *
__wrap_status_of(const struct steprun *a)
{
	return statusrows(&play.ws.model, arena_printf(a->arena, THREE_NODES "%s", play.rows));
}

struct downtimes *
__wrap_downtimes_new(const struct downtimes_spec *spec)
{
	(void)spec;
	return xcalloc(1, 1);
}

void
__wrap_downtimes_add(struct downtimes *d, const struct vm *vm)
{
	assert_true(d && vm);
}

struct downtimes *
__wrap_downtimes_free(struct downtimes *d)
{
	free(d);
	return NULL;
}

const struct gaps *
__wrap_downtimes_of(const struct downtimes *d, const struct vm *vm)
{
	static struct gaps gaps;
	const char *ran = str_text(&play.ran);

	assert_true(d && vm);
	gaps.tail = play.script->mute && (word_in(ran, "move") || word_in(ran, "drain")) ? 0 : 9;
	gaps.last_ms = loop_now_ms(play.ws.loop);
	return &gaps;
}

/* ---- the user ---- */

struct reply {
	ask_answer_fn answer;
	void *ctx;
};

static void
user_answers(void *ctx)
{
	const struct reply *r = ctx;

	if (play.script->meanwhile)
		play.rows = play.script->meanwhile;
	r->answer(r->ctx, play.script->declines ? NULL : "yes");
}

static void
user_is_asked(void *ctx, const struct ask *q, ask_answer_fn answer, void *answer_ctx)
{
	*(struct reply *)ctx = (struct reply){ answer, answer_ctx };
	str_addf(&play.said, "%s name %s\n%s", q->title, q->expect ? q->expect : "-", q->text);
	loop_timer_add(play.ws.loop, play.script->meanwhile ? 60 * 1000 : 0, user_answers, ctx);
}

static bool
user_confirms(void *ctx, const char *name)
{
	(void)ctx;
	return play.script->confirms && !strcmp(play.script->confirms, name);
}

static void
user_reads(void *ctx, const char *text)
{
	(void)ctx;
	str_addf(&play.said, "%s\n", text);
}

static void
play_ends(void *ctx, int code)
{
	const struct err *err = play.op ? &play.op->err : &play.update->err;

	user_reads(ctx, err->what);
	user_reads(ctx, err->hint);
	if (play.op && code)
		user_reads(ctx, str_text(&play.op->undone));
	else if (play.op)
		operation_result_add(&play.said, play.op);
	play.code = code;
	loop_stop(play.ws.loop);
}

static bool
transcript_has(const char *pattern)
{
	CLEANUP(freep) char *copy = xstrdup(pattern);
	const char *at = str_text(&play.said);

	for (char *rest = copy, *part; (part = strsep(&rest, "*")); at += strlen(part))
		if (!(at = strstr(at, part)))
			return false;
	return true;
}

static void
script_play(void **state)
{
	const struct script *s = *state;
	struct reply reply;
	const struct action_front front = {
		.ws = &play.ws, .asker = { .fn = user_is_asked, .front = &reply },
		.confirmed = user_confirms,
	};
	const struct update_request update = {
		.nodes = (const char *const[]){ s->updates ? s->updates : "hv-1", NULL },
		.dry = s->dry,
	};
	const struct update_hooks hooks = { .note = user_reads, .done = play_ends };
	const struct operation_hooks op_hooks = { .done = play_ends };
	struct action_request r;

	memset(&play, 0, sizeof play);
	play.script = s;
	play.rows = s->before ? s->before : "";
	play.ran = play.said = STR_INIT(64 * 1024);
	workspace_init(&play.ws, NULL, NULL);
	statusrows_model(&play.ws.model, "three-nodes.ini");
	loop_clock_virtual(play.ws.loop, 0);
	if (request_parse(&r, s->command)) {
		assert_true(!s->also || request_add_object(&r, s->also));
		play.op = operation_start(&front, &r, &op_hooks);
	} else {
		play.update = update_start(&front, &update, &hooks);
	}
	loop_run(play.ws.loop);
	if (play.code != s->code || strcmp(str_text(&play.ran), s->ran ? s->ran : "") ||
	    (s->says && !transcript_has(s->says)) || (s->omits && transcript_has(s->omits)))
		fail_msg("from \"%s\": code %d after \"%s\":\n%s", s->before ? s->before : "",
			 play.code, str_text(&play.ran), str_text(&play.said));
	operation_free(play.op);
	update_free(play.update);
	workspace_done(&play.ws);
	str_done(&play.ran);
	str_done(&play.said);
}

#endif
