/* The words of an offline preview: its title, the way back, and what it cannot know. */
#include "engine/view/offline.h"

#include <string.h>
#include "base/nls.h"
#include "base/sha256.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/view/wording.h"

enum { TEXT_BYTES = 64 * 1024 };

void
offline_title_add(struct str *out, const struct offline *o)
{
	char date[WALL_STAMP_SIZE];
	CLEAN_STR name = STR_INIT(TEXT_BYTES);

	wall_local(date, o->baseline.date);
	if (o->since)
		text_clean(&name, o->since, strlen(o->since), false);
	if (!o->of_edit)
		str_add(out,
			o->ws->model.cluster.adopted ? _("Planned changes") : _("First build"));
	else if (o->since)
		str_addf(out, _("Planned changes since %s"), name.s);
	else if (o->baseline.date)
		str_addf(out, _("Planned changes since the apply of %s"), date);
	else
		str_add(out, _("Planned changes to the built cluster"));
}

/* ---- the way back ---- */

/* The title of the step with which a quorum move gives up the old witness, or NULL. */
static const char *
witness_release(const struct offline *o)
{
	struct task *const *t;

	vec_each(t, &o->ws->plan->tasks)
		if (forecast_lists(o->forecast, *t) && !(*t)->undo && offline_reason(o, *t) &&
		    !strcmp((*t)->step->id, "cluster/quorum"))
			return (*t)->step->title;
	return NULL;
}

static bool
has_new(const struct offline *o, enum section s)
{
	const struct model *now = &o->ws->model;
	struct model *old = (struct model *)(uintptr_t)&o->baseline.model;

	for (size_t i = 0; i < section_count(now, s); i++)
		if (!field_object(old, s, section_title(s, section_at(now, s, i))))
			return true;
	return false;
}

static bool
erases_for_good(const struct offline *o)
{
	struct task *const *t;

	vec_each(t, &o->ws->plan->tasks)
		if (forecast_lists(o->forecast, *t) && (*t)->undo &&
		    task_risk(*t) == RISK_DESTRUCTIVE)
			return true;
	return false;
}

/* Like difference_revert(), but `left` omits the new VMs, which have their own way back. */
static size_t
revert_try(const struct offline *o, struct str *left)
{
	struct model *old = (struct model *)(uintptr_t)&o->baseline.model;
	CLEANUP(model_done) struct model copy = { 0 };
	struct model edited = o->ws->model; /* shallow, with its own list of VMs */
	CLEANUP(freep) struct vm *vms = xcalloc(edited.vms.n + 1, sizeof *vms);
	size_t n = 0;

	for (size_t i = 0; i < edited.vms.n; i++)
		if (field_object(old, SECTION_VM, edited.vms.at[i].name))
			vms[n++] = edited.vms.at[i];
	edited.vms.at = vms;
	edited.vms.n = n;
	model_copy(&copy, &o->ws->model);
	return difference_revert(&copy, old, &edited, left);
}

/* What matters most, for the summary. */
static void
way_back_gist_add(struct str *out, const struct offline *o)
{
	CLEAN_STR left = STR_INIT(TEXT_BYTES);

	if (erases_for_good(o))
		str_add(out, _("None for the erased data, except a backup"));
	else if (witness_release(o))
		str_addf(out, _("Cancel the move, until \"%s\" begins"), witness_release(o));
	else if (revert_try(o, &left))
		str_add(out, left.len || has_new(o, SECTION_VM)
				     ? _("'bascule revert' takes a part of the edit back")
				     : _("'bascule revert' takes the edit back"));
	else if (has_new(o, SECTION_VM))
		str_add(out, _("'bascule remove' takes a new VM out again"));
	else if (has_new(o, SECTION_LUN) || has_new(o, SECTION_NODE))
		str_add(out, _("Give a new LUN or node 'state = leaving', and apply"));
	else
		str_add(out, _("Edit the file again, and apply. Nothing shrinks"));
}

static void
removals_add(struct str *steps, const struct offline *o, enum section s)
{
	const struct model *now = &o->ws->model;
	struct model *old = (struct model *)(uintptr_t)&o->baseline.model;

	for (size_t i = 0; i < section_count(now, s); i++) {
		const char *name = section_title(s, section_at(now, s, i));

		if (field_object(old, s, name))
			continue;
		if (s == SECTION_VM)
			str_addf(steps, _("Run 'bascule remove %s'."), name);
		else
			str_addf(steps, _("In the cluster file, give the %s %s 'state = leaving'. "
					  "Then run 'bascule apply'."),
				 s == SECTION_LUN ? "LUN" : _("node"), name);
		str_addc(steps, '\n');
	}
}

void
offline_way_back_add(struct str *before, struct str *steps, const struct offline *o)
{
	CLEAN_STR left = STR_INIT(TEXT_BYTES);

	if (erases_for_good(o))
		str_addf(before, "%s. ", _("None for the erased data, except a backup"));
	if (witness_release(o)) {
		str_addf(before, _("Until \"%s\" begins, the button Cancel move of the wizard's "
				   "panel Quorum move takes the move back."), witness_release(o));
		str_addc(before, ' ');
	}
	str_add(before, _("After the apply, in this order:"));
	bool reverts = revert_try(o, &left);

	if (reverts)
		str_addf(steps, "%s\n",
			 _("Run 'bascule revert', which restores the earlier settings."));
	else if (erases_for_good(o))
		str_addf(steps, "%s\n", _("Restore the earlier cluster file, run 'bascule apply', "
					  "and restore the data from a backup."));
	else if (!has_new(o, SECTION_VM) && !has_new(o, SECTION_LUN) && !has_new(o, SECTION_NODE))
		str_addf(steps, "%s.\n", _("Edit the file again, and apply. Nothing shrinks"));
	for (char *rest = reverts ? left.s : NULL; rest && *rest;) {
		str_addc(steps, '\t');
		str_addf(steps, _("Stays after a revert: %s"), strsep(&rest, "\n"));
		str_addc(steps, '\n');
	}
	removals_add(steps, o, SECTION_VM);
	removals_add(steps, o, SECTION_LUN);
	removals_add(steps, o, SECTION_NODE);
}

void
offline_summary_make(struct review_summary *out, const struct offline *o)
{
	review_summary_make(out, o->forecast, o->of_edit ? REVIEW_EDIT : REVIEW_OFFLINE, "");
	if (!o->of_edit)
		return;
	if (!forecast_listed(o->forecast)) {
		str_add(&out->rows[SUMMARY_HEADLINE],
			o->edits.len ? _("No task is known to act on this edit.")
				     : _("The file has no edit. --since=none shows a first "
					 "build."));
		return;
	}
	way_back_gist_add(&out->rows[SUMMARY_WAY_BACK], o);
}

/* ---- notes ---- */

/* The titles of the steps that have a task of this kind, each once. */
static void
steps_add(struct str *out, const struct offline *o, enum delta_kind kind)
{
	const struct step *last = NULL;
	struct task *const *t;

	vec_each(t, &o->ws->plan->tasks) {
		const struct delta *d = &o->deltas[(*t)->index];

		if (d->kind != kind || (*t)->part == PART_CONTEXT || (*t)->step == last)
			continue;
		last = (*t)->step;
		str_addf(out, "%s%s", out->len ? ", " : "", last->title);
		if (kind == DELTA_DOUBTFUL)
			str_addf(out, " (%s)", d->value);
	}
}

static void
steps_note(const struct offline *o, enum delta_kind kind, offline_note_fn note, void *ctx)
{
	CLEAN_STR steps = STR_INIT(TEXT_BYTES), text = STR_INIT(TEXT_BYTES);

	steps_add(&steps, o, kind);
	if (!steps.len)
		return;
	if (kind == DELTA_SHRINKS)
		str_addf(&text, _("A LUN cannot be shrunk, so the apply will fail at: %s."),
			 steps.s);
	else if (kind == DELTA_DOUBTFUL)
		str_addf(&text, _("A built cluster may refuse the new value, or need a stop for "
				  "it: %s."), steps.s);
	else
		str_addf(&text, _("The edit also concerns these steps, which change something only "
				  "if their check finds a need: %s."), steps.s);
	note(ctx, kind != DELTA_RECHECKED, text.s);
}

static void
unfinished_note(const struct offline *o, offline_note_fn note, void *ctx)
{
	char date[WALL_STAMP_SIZE];

	wall_local(date, o->unfinished);
	CLEANUP(freep) char *text = xasprintf(
		_("A run of %s has changed the machines, and no apply has been completed since. "
		  "They may need more or less than is listed here."), date);

	note(ctx, true, text);
}

static bool
formats_lun(const struct offline *o)
{
	struct task *const *t;

	vec_each(t, &o->ws->plan->tasks)
		if (forecast_lists(o->forecast, *t) && !(*t)->undo && (*t)->lun &&
		    task_risk(*t) == RISK_DESTRUCTIVE)
			return true;
	return false;
}

void
offline_notes(const struct offline *o, offline_note_fn note, void *ctx)
{
	if (o->unfinished)
		unfinished_note(o, note, ctx);
	if (!o->of_edit)
		return;
	steps_note(o, DELTA_SHRINKS, note, ctx);
	steps_note(o, DELTA_DOUBTFUL, note, ctx);
	note(ctx, false, _("No machine was contacted. Changes made by hand or from another admin "
			   "host, failed nodes, and free memory and space are unknown."));
	if (formats_lun(o))
		note(ctx, false,
		     _("Whether a new LUN can be reached, and what it holds, is unknown."));
	steps_note(o, DELTA_RECHECKED, note, ctx);
}

void
digests_add(struct str *out, const struct model *old, const struct model *now)
{
	char hex[SHA256_HEX];

	sha256_hex_of(old->source, old->source_len, hex);
	str_addf(out, _("Old SHA-256 %s\n"), hex);
	sha256_hex_of(now->source, now->source_len, hex);
	str_addf(out, _("New SHA-256 %s\n"), hex);
}
