/* The edits of the cluster file since it was last applied. */
#include "engine/journal/edits.h"

#include <stdio.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/wall.h"
#include "engine/journal/applied.h"
#include "engine/journal/baseline.h"
#include "engine/journal/workspace.h"
#include "engine/model/edit.h"

enum { TEXT_MAX = 64 * 1024 };

static void
error_ignore(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	(void)err;
}

/* The open model may have the lab's settings laid over it, so files are compared as they are. */
static bool
model_read(const struct workspace *ws, const char *path, struct model *m)
{
	model_done(m);
	model_init(m);
	return path && !access(path, R_OK) && !ws->sv->inventory_read(m, path, error_ignore, NULL);
}

static bool
is_same_file(const struct workspace *ws, const char *path, const struct model *m)
{
	CLEANUP(model_done) struct model other = { 0 };
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	return model_read(ws, path, &other) && !difference_add(&text, &other, m).any;
}

void
edits_done(struct edits *e)
{
	model_done(&e->from);
	model_done(&e->tried);
	str_done(&e->text);
	*e = (struct edits){ .text = STR_INIT(TEXT_MAX) };
}

/* Until an apply has covered the whole file, there is only the copy that belongs to its path. */
static bool
last_read(const struct workspace *ws, const struct model *now, struct model *ret)
{
	CLEANUP(freep) char *last = baseline_path(ws, "applied.ini");
	CLEANUP(freep) char *own = applied_path(ws->path, ws->world);

	return model_read(ws, last, ret) ||
	       (model_read(ws, own, ret) && !strcmp(ret->cluster.name, now->cluster.name) &&
		ret->cluster.platform == now->cluster.platform);
}

/* The file is `from` with more VMs. */
static bool
only_adds_vms(const struct model *from, const struct model *now)
{
	CLEANUP(model_done) struct model rest;
	CLEAN_STR ignored = STR_INIT(TEXT_MAX);

	model_copy(&rest, now);
	for (size_t i = rest.vms.n; i-- > 0;)
		if (!model_vm(from, rest.vms.at[i].name))
			edit_remove(&rest, SECTION_VM, i, &ignored);
	return !difference_add(&ignored, from, &rest).any;
}

void
edits_read(struct workspace *ws)
{
	CLEANUP(freep) char *own = applied_path(ws->path, ws->world);
	CLEANUP(freep) char *away = baseline_path(ws, "away");
	CLEANUP(freep) char *tried = applied_tried_path(ws->path, ws->world);
	CLEANUP(model_done) struct model now = { 0 };
	CLEAN_STR ignored = STR_INIT(TEXT_MAX);
	struct edits *e = &ws->edits;

	edits_done(e);
	e->known = last_read(ws, &ws->model, &e->from) && model_read(ws, ws->path, &now);
	if (e->known)
		e->difference = difference_add(&e->text, &e->from, &now);
	/* Both lift the guard against old copies, so they must be true of the planned text. */
	bool is_planned = e->known && now.source_len == ws->model.source_len &&
			  !memcmp(now.source, ws->model.source, now.source_len);

	e->may_return = is_planned && e->difference.any &&
			(!e->difference.weighty || only_adds_vms(&e->from, &now)) &&
			is_same_file(ws, own, &e->from);
	e->gives_up = is_planned && !e->difference.any && model_read(ws, tried, &e->tried) &&
		      !difference_add(&ignored, &e->tried, &now).beyond_vms;
	e->was_away = !access(away, F_OK);
}

const struct model *
edits_origin(const struct edits *e)
{
	return e->may_return ? &e->from : e->gives_up ? &e->tried : NULL;
}

static bool
gives_up_move(const struct edits *e)
{
	const struct vm *vm;

	vec_each(vm, &e->tried.vms) {
		const struct vm *now = model_vm(&e->from, vm->name);

		if (now && strcmp(now->lun, vm->lun) != 0)
			return e->gives_up;
	}
	return false;
}

/* Without an edit, an apply is meant to check or repair the whole cluster. */
bool
edits_allow_absence(const struct workspace *ws)
{
	const struct edits *e = &ws->edits;

	if (ws->model.cluster.adopted)
		return false;
	if (!e->known)
		return !access(ws->home.pins, F_OK);
	return e->difference.any ? !e->difference.beyond_vms : e->was_away || gives_up_move(e);
}

static void
last_write(const struct workspace *ws, const char *text, size_t length, bool away, int64_t date)
{
	CLEANUP(freep) char *last = baseline_path(ws, "applied.ini");
	CLEANUP(freep) char *mark = baseline_path(ws, "away");
	CLEANUP(freep) char *previous = baseline_path(ws, "previous.ini");
	CLEANUP(model_done) struct model before = { 0 }, saved = { 0 };
	bool known = last_read(ws, &ws->model, &before);

	/* The file may have been edited during the run, and a shutdown relies on its copy. */
	if ((!text && !model_read(ws, ws->path, &saved)) ||
	    baseline_write(last, text ? text : saved.source, text ? length : saved.source_len,
			   date))
		return;
	if (known && !is_same_file(ws, last, &before))
		file_write(previous, before.source, before.source_len, 0600, NULL);
	if (!text)
		applied_write(ws->path, ws->world, saved.source, saved.source_len);
	if (away)
		file_write(mark, "", 0, 0600, NULL);
	else
		unlink(mark);
}

void
edits_settle(const struct workspace *ws, const char *text, size_t length, bool away)
{
	CLEANUP(freep) char *unfinished = baseline_path(ws, "unfinished.ini");

	last_write(ws, text, length, away, wall_now());
	unlink(unfinished);
}

void
edits_settle_vm(const struct workspace *ws, const struct vm *vm, bool away)
{
	CLEANUP(freep) char *part = baseline_path(ws, "applied.part");
	CLEANUP(model_done) struct model applied = { 0 }, saved = { 0 };
	CLEAN_STR ignored = STR_INIT(TEXT_MAX);
	struct err err = { 0 };

	if (!last_read(ws, &ws->model, &applied) || !model_read(ws, ws->path, &saved)) {
		edits_settle(ws, NULL, 0, away);
		return;
	}
	struct vm *own = model_vm(&applied, vm->name);

	if (vm->state == PRESENT)
		*(own ? own : vec_add(&applied.vms)) = *vm;
	else if (own)
		edit_remove(&applied, SECTION_VM, (size_t)(own - applied.vms.at), &ignored);
	unlink(part);
	if (!difference_add(&ignored, &applied, &saved).any)
		edits_settle(ws, NULL, 0, away);
	else if (!ws->sv->inventory_write(&applied, part, &err))
		last_write(ws, applied.source, applied.source_len, away, wall_now());
	unlink(part);
}

void
edits_forget(const struct workspace *ws)
{
	char *paths[] = { baseline_path(ws, "applied.ini"), baseline_path(ws, "previous.ini"),
			  baseline_path(ws, "unfinished.ini"), applied_path(ws->path, ws->world),
			  NULL };

	for (char **path = paths; *path; free(*path++))
		unlink(*path);
}

void
edits_assume(const struct workspace *ws, const struct str *text)
{
	CLEANUP(model_done) struct model applied = { 0 };

	if (!last_read(ws, &ws->model, &applied))
		last_write(ws, str_text(text), text->len, false, 0);
}

static void
error_keep(void *first, int line, const struct err *err)
{
	(void)line;
	err_set(first, E_STEP, _("the reverted file would be invalid: %s"), err->what);
	err_hint(first, _("Edit the cluster file by hand."));
}

int
edits_revert(struct workspace *ws, struct model *open, struct model *file, struct str *left,
	     struct err *err)
{
	CLEANUP(freep) char *path = baseline_path(ws, "previous.ini");
	CLEANUP(model_done) struct model previous = { 0 };
	CLEAN_STR again = STR_INIT(TEXT_MAX);
	struct edits *e = &ws->edits;

	edits_read(ws);
	if (e->difference.any) {
		err_set(err, E_STEP, _("the file differs from the one that was applied last: %.*s"),
			(int)strcspn(e->text.s, "\n"), e->text.s);
		err_hint(err, _("Apply that edit, or take it out of the file."));
		return E_STEP;
	}
	if (!e->known || !model_read(ws, path, &previous) || !model_read(ws, ws->path, file)) {
		err_set(err, E_STEP, _("this admin host has applied no edit of the cluster file"));
		err_hint(err, _("Edit the cluster file by hand."));
		return E_STEP;
	}
	if (!difference_revert(file, &previous, &e->from, left)) {
		err_set(err, E_STEP, _("the last edit cannot be reverted: %.*s"),
			(int)strcspn(str_text(left), "\n"), str_text(left));
		err_hint(err, _("Use 'bascule remove' for a new VM, 'bascule restore' for a "
				"removed one, and 'bascule add --existing' for a deleted section. "
				"Give a new key its earlier value. Nothing shrinks."));
		return E_STEP;
	}
	if (model_validate(file, error_keep, err))
		return E_STEP;
	if (open)
		difference_revert(open, &previous, &e->from, &again);
	e->difference = difference_add(&e->text, &e->from, file);
	e->may_return = true;
	return 0;
}
