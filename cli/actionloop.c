/* Runs a change of a running cluster from the command line. */
#include "cli/actionloop.h"

#include <signal.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/wording.h"

enum { TEXT_MAX = 1024 * 1024 };

static void
question_put(void *ctx, const struct ask *question, ask_answer_fn answer, void *answer_ctx)
{
	const struct actionloop *l = ctx;
	struct ask brief = *question;

	if (l->printed && !strcmp(brief.id, l->printed))
		brief.text = NULL;
	answers_ask(l->front.given_ctx, &brief, answer, answer_ctx);
}

static const char *
cancel_text(const struct workspace *ws)
{
	if (ws->world == WORLD_SIMULATED)
		return _("\nStopping. The simulation finishes a migration or a wait; Ctrl-C again "
			 "quits now.\n");
	if (ws->model.cluster.platform == PLATFORM_HYPERV)
		return _("\nStopping. A migration is cancelled, and other changes are finished.\n"
			 "Ctrl-C again leaves that to the cluster.\n");
	return _("\nStopping. A migration, a wait, or the copy of a clone or restore is "
		 "cancelled.\nOther changes are finished; Ctrl-C again leaves them to the "
		 "cluster.\n");
}

static void
stop_ask(struct actionloop *l, enum stop_how how)
{
	if (!l->stopping && how == STOP_CANCEL)
		fputs(cancel_text(l->front.ws), stderr);
	else if (!l->stopping)
		fputs(_("\nStopping. A change that has begun is finished; Ctrl-C again leaves it "
			"to the cluster.\n"),
		      stderr);
	l->stop(l->ctx, l->stopping ? STOP_LEAVE : how);
	answers_cancel(l->front.given_ctx);
	l->stopping = true;
}

static void
interrupted(void *ctx)
{
	stop_ask(ctx, STOP_CANCEL);
}

static void
terminated(void *ctx)
{
	stop_ask(ctx, STOP_FINISH);
}

static void
hung_up(void *ctx)
{
	((struct actionloop *)ctx)->stopping = true;
	interrupted(ctx);
}

int
actionloop_open(struct actionloop *l, struct session *s)
{
	CLEAN_STR title = STR_INIT(1024);
	bool reads = s->o->dry || (s->request && request_variant(s->request)->only_reads);
	int code = actionfront_open(&l->front, s, !reads);

	l->out = (struct actionout){ .json = s->o->json, .output = STR_INIT(TEXT_MAX) };
	if (code)
		return code;
	cluster_title(&title, &s->ws.model, s->ws.world);
	if (!s->o->json && !s->o->quiet)
		puts(str_text(&title));
	fflush(stdout);
	l->front.asker = (struct asker){ .fn = question_put, .front = l };
	l->front.sink = (struct sink){ actionout_event, &l->out };
	return EXIT_DONE;
}

void
actionloop_run(struct actionloop *l)
{
	struct loop *loop = l->front.ws->loop;

	loop_signal(loop, SIGINT, interrupted, l);
	loop_signal(loop, SIGTERM, terminated, l);
	loop_signal(loop, SIGHUP, hung_up, l);
	loop_run(loop);
	answers_finish(l->front.given_ctx);
}

void
actionloop_close(struct actionloop *l)
{
	struct loop *loop = l->front.ws->loop;

	actionfront_close(&l->front);
	str_done(&l->out.output);
	loop_signal(loop, SIGINT, NULL, NULL);
	loop_signal(loop, SIGTERM, NULL, NULL);
	loop_signal(loop, SIGHUP, NULL, NULL);
}
