/* The edits of the cluster file since it was last applied. The cluster's state folder keeps that
 * file as applied.ini, and the one before it as previous.ini. */
#ifndef ENGINE_JOURNAL_EDITS_H
#define ENGINE_JOURNAL_EDITS_H

#include "engine/model/difference.h"

struct workspace;

struct edits {
	bool known; /* this admin host has the file that was applied last: `from` */
	struct model from;
	struct model tried; /* a later edit of that very file, whose apply has only begun */
	struct str text; /* a line for each change */
	struct difference difference;
	bool may_return; /* to earlier settings: a harmless edit of that very file, or a revert */
	bool gives_up;   /* the file is `from` again, after `tried` */
	bool was_away;   /* a node was away at the last apply */
};

/* Fills ws->edits for the file as it is saved. The workspace needs its home. */
void edits_read(struct workspace *ws);
void edits_done(struct edits *e);
/* For run_opts.edited_from. */
const struct model *edits_origin(const struct edits *e);
/* True if an apply of the whole file could do without a node that is away. */
bool edits_allow_absence(const struct workspace *ws);
/* This text of the cluster file has been applied. NULL stands for the file as it is saved. */
void edits_settle(const struct workspace *ws, const char *text, size_t length, bool away);
/* Only this VM has been applied, or removed. The file's other edits stay pending. */
void edits_settle_vm(const struct workspace *ws, const struct vm *vm, bool away);
/* For machines that begin bare again. */
void edits_forget(const struct workspace *ws);
/* Takes this text for the applied file, unless the admin host has that. */
void edits_assume(const struct workspace *ws, const struct str *text);
/* Takes the last applied edit back in `file`, an empty model that is to be written, and in `open`
 * unless that is NULL. ws->edits describes that, and `left` gets what stays. 0, or an error if
 * nothing can be taken back. */
int edits_revert(struct workspace *ws, struct model *open, struct model *file, struct str *left,
		 struct err *err);

#endif
