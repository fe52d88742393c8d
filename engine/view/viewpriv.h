/* What view.c (the matrix) and viewtask.c (what tasks say) share. */
#ifndef ENGINE_VIEWPRIV_H
#define ENGINE_VIEWPRIV_H

#include "engine/view/view.h"

struct view_note {
	struct str output; /* its end, raw but without secrets */
	uint64_t received, safe; /* bytes as they came; without the secrets */
	char *hint;
	char reason_id[48];
	struct str diff;
	VEC(char *) warns;
};

void note_done(struct view_note *n);
void note_add_diff(struct view_note *n, const struct event *e);

/* view_task_word(), if the task were in this state. */
enum view_word view_state_word(const struct task *t, enum task_state state);

#endif
