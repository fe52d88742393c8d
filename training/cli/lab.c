/* bascule exercise shell and stop: the practice machines of whichever exercise is on them. */
#include "training/cli/exercises.h"

#include "base/nls.h"
#include "cli/session.h"
#include "cli/verb.h"

static void
progress_print(void *ctx, const char *text, bool stopped)
{
	(void)ctx;
	(void)stopped;
	fprintf(stderr, "%s\n", text);
}

struct venue
exercise_venue(const struct options *o)
{
	return (struct venue){
		.world = (enum world)o->world,
		.machines = o->platform < 0 ? PLACE_SIMULATED : o->platform == PLATFORM_HYPERV ? PLACE_MODEL : PLACE_LAB,
		.site = (unsigned)o->seed,
		.waiting = { .say = progress_print, .verbose = o->verbose },
	};
}

int
exercise_failed(const struct err *err)
{
	err_print(err);
	return err->code == E_CANCELLED ? EXIT_STOPPED : err_exit(err);
}

/* machine NULL: all are switched off. */
static int
machines_use(const struct teaching *t, const char *machine)
{
	static const struct exercise any = { .dir = "", .id = "" };
	struct err err = { 0 };
	struct stage *s = stage_new(t->sv, &any, &(struct deal){ .place = PLACE_LAB }, note_keep_first, &err);
	if (!s)
		return exercise_failed(&err);
	int code = machine ? practice_shell(&s->practice, machine, &err) : stage_stop(s, &err);
	stage_free(s);
	return code < 0 ? exercise_failed(&err) : code;
}

int
exercise_shell(struct teaching *t)
{
	CLEAN_STR id = STR_INIT(64);
	if (t->o->words.n < 2)
		input_refused(_("bascule: name a machine, for example: bascule exercise shell hv-1\n"));
	else if (!stage_noted(&id))
		input_refused(_("bascule: the lab VMs are not running; "
				"open an exercise and press t\n"));
	else
		return machines_use(t, t->o->words.at[1]);
	return EXIT_INPUT;
}

int
exercise_stop(struct teaching *t)
{
	return machines_use(t, NULL);
}
