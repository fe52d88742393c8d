/* Adds a risky task's commands to its question. */
#include "wizard/asktext.h"

#include "engine/view/viewcommands.h"

enum { LINES_MAX = 4 };

char *
wizard_ask_text(const struct wizard *w, const struct ask *question)
{
	return view_ask_text(w->view, w->run, question, LINES_MAX);
}
