/* Opens the cluster again when another program has edited its file. */
#include "wizard/reread.h"

#include "base/nls.h"
#include "wizard/change.h"
#include "wizard/cockpit/cockpit.h"

static bool
is_quiet(const struct wizard *w)
{
	return w->view && !w->running && !w->change && !cockpit_acts(w->cockpit) &&
	       !cockpit_owes_steps(w->cockpit);
}

static void
reread(void *wizard)
{
	struct wizard *w = wizard;

	w->rereads = false;
	if (is_quiet(w))
		w->front->reread(w, _("The cluster file has changed"),
				 _("It is read again. Nothing was started from its old text."));
}

bool
reread_is_due(struct wizard *w)
{
	if (!workspace_is_outdated(&w->ws))
		return false;
	if (w->change) {
		w->change->outdated = true;
		change_cancel(w);
	} else if (!w->rereads) {
		w->rereads = true;
		loop_defer(w->loop, reread, w);
	}
	return true;
}

/* A file with errors must not close the cockpit: a shutdown may still be needed. */
bool
reread_suits_cockpit(struct wizard *w)
{
	const struct model *now = is_quiet(w) ? workspace_reread(&w->ws, &(struct err){ 0 }) : NULL;

	return now && now != &w->ws.model;
}

void
reread_cockpit(struct wizard *w)
{
	str_clear(&w->cockpit->outcome);
	str_addf(&w->cockpit->outcome, "%s\n",
		 _("The cluster file has changed, and was read again."));
	change_reload(w, "", EXIT_DONE);
}
