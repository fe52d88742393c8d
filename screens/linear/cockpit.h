/* The cockpit in sentences. */
#ifndef SCREENS_LINEAR_COCKPIT_H
#define SCREENS_LINEAR_COCKPIT_H

#include "screens/linear/priv.h"
#include "wizard/wizardcockpit.h"

/* Opens its page. */
void linear_cockpit(struct linear *l);
/* For struct front. */
void linear_reopen(struct wizard *w, const char *path);
void linear_change_over(struct wizard *w, const char *vm, int code);
/* linear-vm.c: asks for the settings of w->vm_guide. */
void linear_vm_guide(struct linear *l);
/* After a run: the next page waits for the verdict, if there seems to be a cluster. */
void linear_verdict_await(struct linear *l);
/* The verdict in one line, if there is one. */
void linear_verdict_say(const struct linear *l);
/* linear-chapters.c: the command that opens a shell on the node, without an end of line. */
void linear_shell_add(struct str *out, const struct linear *l, const struct node *n);
void linear_lines_say(const struct str *text);
/* In place of the current page, without a word: a change has begun. */
void linear_cockpit_enter(struct linear *l);

#endif
