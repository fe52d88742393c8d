/* A change that starts in the cockpit and ends there: the saved cluster file is opened again,
 * checked, reviewed and applied. The front end's reopen(), review() and change_over() show it. */
#ifndef WIZARD_CHANGE_H
#define WIZARD_CHANGE_H

#include "wizard/lunchange.h"

struct change {
	struct wizard *w;
	char vm[NAME_SIZE]; /* "" = it is about the whole cluster */
	char preview_id[2 * JOURNAL_ID_BYTES + 1]; /* of its checks in the journal */
	struct selection sel;
	struct str summary;  /* of the edit */
	struct str warnings; /* of the apply */
	struct str standing; /* those of earlier applies */
	struct str outcome;
	char *path;
	struct str before, after; /* the file around the edit of a VM's panel; else empty */
	bool in_review;
	bool applies;             /* the review was accepted */
	bool began;               /* a job was sent to a machine */
	bool reverts;
	bool outdated;            /* another program has edited the file meanwhile */
	int64_t checked_ms;
	bool reopens; /* at its end */
	int code;
	bool lacks_memory; /* its new VM fits on no node, or leaves no failover reserve */
	bool of_lun, way_back; /* it is `lun`, or cancels that */
	bool was_pinned;       /* that LUN, before the check */
	struct lun_change lun;
};

/* For the panels: 0, or why they may not edit the open file; and a note_fn that fills an err. */
int change_check_file(const struct wizard *w, struct err *err);
void change_first_error(void *ctx, int line, const struct err *err);

/* 0, or why no change can begin now. Ends a check that is in progress. */
int change_prepare(struct wizard *w, struct err *err);
/* Applies the file as it is saved. vm: only what this VM needs. Both texts may be "". */
void change_begin(struct wizard *w, const char *vm, const char *summary);
/* The same for an edit that was just saved. If nothing is applied, the file gets `before` back. */
void change_try(struct wizard *w, const char *summary, const struct str *before);
/* Saves w->vm_guide and begins. If nothing is applied, the file gets its old text back. */
int change_vm(struct wizard *w, struct err *err);
/* Takes the last edit out of the file, and begins likewise. */
int change_revert(struct wizard *w, struct err *err);
/* An action has written the file: opens it again, and keeps the action's outcome. */
void change_reload(struct wizard *w, const char *vm, int code);
/* The review was left without a run. Does nothing if no change waits for it. */
void change_cancel(struct wizard *w);
/* There is a change, and it does not wait at its review. */
bool change_is_at_work(const struct wizard *w);
/* A line for each task that is being applied. */
void change_progress_add(struct str *out, const struct wizard *w);

/* For wizard.c. */
bool change_is_checked(const struct change *c); /* so recently that the apply can rely on it */
void change_event(struct change *c, const struct event *e);
void change_run_over(struct change *c, int code);
/* Before the program ends. */
void change_drop(struct wizard *w);

#endif
