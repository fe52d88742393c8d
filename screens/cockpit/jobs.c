/* The cockpit's list of jobs: cancels a running one, and shows the result of one that has ended. */
#include "screens/cockpit/screenpriv.h"

#include "base/nls.h"
#include "tui/dialog.h"
#include "wizard/change.h"
#include "wizard/reread.h"

static void
cancel_answered(void *ctx, const struct dialog_answer *answer)
{
	struct operation *op = ((struct cockpit_job *)ctx)->op;

	if (!answer->yes || !op)
		return;
	op->cancels_job = true;
	operation_stop(op, STOP_CANCEL);
}

static void
job_chosen(void *ctx, const struct dialog_answer *answer)
{
	struct cockpitscreen *s = ctx;

	if (!answer->yes)
		return;
	const struct job_line *line = &s->jobs.all.at[answer->choice];

	if (line->own && !line->own->op) {
		cockpit_message(s, str_text(&line->own->command), str_text(&line->own->outcome));
		cockpit_job_free(line->own);
	} else if (line->own) {
		dialog_open(s->screen.app, &(struct dialog_spec){
			.kind = DIALOG_CONFIRM, .title = _("Cancel this job?"), .text = line->text,
			.go = _("End the job"), .done = cancel_answered, .ctx = line->own,
		});
	} else if (*line->vm) {
		s->taken = (struct offer){ .request.type = action_find("cancel") };
		request_add_object(&s->taken.request, line->vm);
		cockpit_offer_begin(s);
	} else {
		cockpit_say(s, _("Wait for it to finish, or stop it with Ctrl-C in its terminal."));
	}
}

void
cockpit_jobs_show(struct cockpitscreen *s)
{
	VEC(const char *) labels = { 0 }, ids = { 0 };
	const struct job_line *line;

	cockpit_set_aside(s->c);
	cockpit_job_lines(s->c, &s->jobs);
	vec_each(line, &s->jobs.all) {
		vec_push(&labels, line->text);
		vec_push(&ids, line->own ? str_text(&line->own->command) : line->vm);
	}
	if (labels.n)
		dialog_open(s->screen.app, &(struct dialog_spec){
			.kind = DIALOG_CHOICE, .title = _("Jobs"),
			.text = _("Choose a job to cancel it, or to see its result."),
			.choices = labels.at, .ids = ids.at, .nchoices = labels.n,
			.done = job_chosen, .ctx = s,
		});
	else
		cockpit_say(s, _("No job is running."));
	vec_free(&labels);
	vec_free(&ids);
}

void
cockpit_job_ended(void *screen, const struct cockpit_job *job)
{
	struct cockpitscreen *s = screen;

	if (s->leaving && !cockpit_acts(s->c) && !cockpit_owes_steps(s->c))
		app_stop(s->screen.app);
	else
		app_say(s->screen.app, ROLE_HINT,
			job->code ? _("'%s' has NOT FINISHED. w shows why.")
				  : _("'%s' is done. w shows its result."),
			str_text(&job->command));
}

/* That closes all dialogs and frees the jobs, so it waits for a quiet moment. */
void
cockpit_reload_if_due(struct cockpitscreen *s)
{
	struct cockpit_job **job;
	int code = EXIT_DONE;

	if (!s->c || !s->c->file_changed || cockpit_is_busy(s) || cockpit_owes_steps(s->c) ||
	    s->w->running || app_top(s->screen.app) != &s->screen)
		return;
	if (!s->c->jobs.n) {
		s->c->file_changed = false;
		if (reread_suits_cockpit(s->w))
			reread_cockpit(s->w);
		return;
	}
	str_clear(&s->c->outcome);
	vec_each(job, &s->c->jobs) {
		str_add(&s->c->outcome, str_text(&(*job)->outcome));
		code = (*job)->code ? EXIT_FAILED : code;
	}
	cockpit_say(s, "");
	change_reload(s->w, "", code);
}
