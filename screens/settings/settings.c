/* The forms of a cluster file: its sections on the left, the settings of one of them on the right,
 * with every mistake beside what it is about. All comes from the table of settings. */
#include "screens/settings/priv.h"

#include <limits.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/nassheet.h"
#include "wizard/surveyed.h"

enum { LIST_WIDTH = 24, MISTAKES_SHOWN = 6, WARNINGS_BYTES = 16384 };
enum { FORM_ROWS = 22, GUIDE_ROWS = 8 }; /* on a tall screen; the guide has at least so many */
enum { SHEET_COLUMNS = 76, SHEET_BYTES = 1 << 20 };

/* ---- the sections ---- */

void
settings_parts(struct settings *s)
{
	s->parts.n = 0;
	for (enum section x = 0; x < SECTION__COUNT; x++)
		for (size_t i = 0; i < section_count(&s->model, x); i++)
			if (x != SECTION_BACKUP || s->model.cluster.platform == PLATFORM_LINUX ||
			    model_line(&s->model, x, "", ""))
				vec_push(&s->parts, ((struct part){ x, i }));
}

/* The file's own names of them stand where a line or a new section is told. */
static const char *const section_words[SECTION__COUNT] = {
	[SECTION_CLUSTER] = N_("cluster"),	 [SECTION_DOMAIN] = N_("domain"),
	[SECTION_HYPERVISOR] = N_("hypervisor"), [SECTION_QUORUM] = N_("quorum"),
	[SECTION_NETWORK] = N_("network"),	 [SECTION_NODE] = N_("node"),
	[SECTION_TARGET] = N_("target"),	 [SECTION_LUN] = N_("LUN"),
	[SECTION_VM] = N_("VM"),		 [SECTION_FENCE] = N_("fence"),
	[SECTION_BACKUP] = N_("backup"),
};

static size_t
part_count(void *ctx)
{
	return ((struct settings *)ctx)->parts.n;
}

static bool
part_has_mistake(const struct settings *s, const struct part *p)
{
	const char *name = section_title(p->section, section_at(&s->model, p->section, p->index));
	int from = model_line(&s->model, p->section, name, "");
	int next = INT_MAX;
	const struct mention *m;
	vec_each(m, &s->model.mentions)
		if (!*m->key && m->line > from && m->line < next)
			next = m->line;
	for (size_t i = 0; from && i < s->mistakes.n; i++)
		if (s->mistakes.at[i].line >= from && s->mistakes.at[i].line < next)
			return true;
	return false;
}

static void
part_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct settings *s = ctx;
	const struct part *p = &s->parts.at[row];
	(void)column;
	str_add(out, _(section_words[p->section]));
	if (section_is_named(p->section))
		str_addf(out, " %s", section_title(p->section,
						   section_at(&s->model, p->section, p->index)));
	if (part_has_mistake(s, p)) {
		str_add(out, " !");
		*role = ROLE_FAIL;
	}
}

static void
part_clicked(void *ctx)
{
	struct settings *s = ctx;
	long row = list_focus(&s->list);
	s->in_form = s->has_form && !form_commit_all(&s->form);
	if (s->in_form)
		list_set_focus(&s->list, (size_t)s->shown);
	else if (row != s->shown)
		settings_form(s, row);
}

static void
part_name(void *ctx, size_t row, struct str *out)
{
	const struct settings *s = ctx;
	const struct part *p = &s->parts.at[row];

	section_id_add(out, p->section,
		       section_title(p->section, section_at(&s->model, p->section, p->index)));
}

static const struct list_ops part_rows = {
	.count = part_count, .cell = part_cell, .name = part_name, .clicked = part_clicked,
};
static const struct list_column part_columns[] = { { .min = 8, .clip = CLIP_END } };

/* The section has mistakes, but none that its form could mend. */
static bool
mistake_outside(const struct settings *s, const struct part *part)
{
	const struct mistake *m;
	vec_each(m, &s->mistakes)
		if (settings_mistake_key(s, part, m))
			return false;
	return part_has_mistake(s, part);
}

void
settings_to_mistake(struct settings *s)
{
	list_unfilter(&s->list);
	for (int outside = 0; outside <= 1; outside++)
		for (size_t i = 0; i < s->parts.n; i++) {
			const struct part *part = &s->parts.at[i];
			if (!part_has_mistake(s, part) || mistake_outside(s, part) != outside)
				continue;
			list_set_focus(&s->list, i);
			settings_form(s, (long)i);
			return;
		}
}

void
settings_mistake(void *ctx, int line, const struct err *err)
{
	struct settings *s = ctx;
	vec_push(&s->mistakes, ((struct mistake){ line, *err }));
}

void
settings_select(struct settings *s, enum section section, size_t index)
{
	list_unfilter(&s->list);
	for (size_t i = 0; i < s->parts.n; i++)
		if (s->parts.at[i].section == section && s->parts.at[i].index == index) {
			list_set_focus(&s->list, i);
			settings_form(s, (long)i);
		}
}

static void
warnings_show(struct settings *s)
{
	CLEAN_STR text = STR_INIT(WARNINGS_BYTES);
	const struct remark *one;
	vec_each(one, &s->model.remarks) {
		if (strstr(str_text(&text), one->err.what))
			continue;
		str_add(&text, text.len ? "\n\n" : "");
		if (one->line)
			str_addf(&text, _("line %d: "), one->line);
		str_addf(&text, "%s. %s", one->err.what, one->err.hint);
	}
	wizard_message(s->w, _("Warnings about the saved file"), str_text(&text));
}

static const struct target *
nas_shown(const struct settings *s)
{
	const struct part *p = settings_part(s);
	const struct target *t = p && p->section == SECTION_TARGET ? settings_object(s) : NULL;
	return t && t->kind == TARGET_NAS ? t : NULL;
}

static void
sheet_show(struct settings *s)
{
	CLEAN_STR text = STR_INIT(SHEET_BYTES);
	struct nas_sheet sheet;
	if (!form_commit_all(&s->form) || !nas_shown(s))
		return;
	nas_sheet_init(&sheet, &s->model, nas_shown(s));
	nas_sheet_text(&sheet, SHEET_COLUMNS, &text);
	nas_sheet_done(&sheet);
	struct pager *p = screen_text(s->w, _("NAS sheet"), nas_shown(s)->name);
	pager_addf(p, ROLE_TEXT, false, "%s", str_text(&text));
	pager_home(p);
}

/* ---- the screen ---- */

static const char *
settings_title(struct screen *screen)
{
	return ((struct settings *)screen)->path;
}

static const char *
settings_hint(struct screen *screen)
{
	const struct settings *s = (struct settings *)screen;
	if (settings_can_pick(s))
		return settings_pick_hint(s);
	if (s->in_form)
		return _("Up, Down: select a field. Esc: back to the sections. F12 saves and continues.");
	if (settings_knows_word(s))
		return _("e applies the suggested correction; o goes to the next error.");
	if (s->mistakes.n > 1)
		return _("o: next error. Enter edits this section. F12 saves and continues.");
	if (s->mistakes.n && s->shown >= 0 && mistake_outside(s, &s->parts.at[s->shown]))
		return _("This error has no form field: fix the line in an editor, then reopen the file.");
	if (s->mistakes.n)
		return _("! marks a section with an error. Enter edits it. F12 saves and continues.");
	if (s->shown >= 0 && s->parts.at[s->shown].section == SECTION_NODE)
		return _("Enter edits this machine, a copies it, D deletes it. F12 saves and continues.");
	if (s->shown >= 0 && s->parts.at[s->shown].section == SECTION_VM &&
	    example_vm_is_dropped(s->copy, &s->model, settings_object(s)))
		return _("This is the example's VM. It is saved only if you change it.");
	if (nas_shown(s))
		return _("F4 shows what to set on the NAS. Enter edits. F12 saves and continues.");
	if (s->model.remarks.n)
		return _("o shows the warnings. Enter edits, + adds, D deletes. F12 saves and continues.");
	return _("Enter edits this section, + adds one, D deletes it. F12 saves and continues.");
}

/* From the one that is looked at on; a bar at the edge where there are others. */
static void
mistakes_paint(const struct settings *s, const struct area *all)
{
	const struct area text = area_cols(all, 0, all->w - 1), *a = &text;
	size_t i = s->at;
	for (int y = 0; i < s->mistakes.n && y < a->h; i++) {
		const struct mistake *m = &s->mistakes.at[i];
		CLEAN_STR line = STR_INIT(1024);
		if (m->line)
			str_addf(&line, _("line %d: "), m->line);
		str_add(&line, m->err.what);
		struct area rest = area_rows(a, y, -1);
		y += paint_wrap(&rest, 0, ROLE_FAIL, str_text(&line));
		if (m->err.hint[0] && y < a->h)
			paint_clip(a, y++, 2, a->w - 2, ROLE_HINT, m->err.hint, CLIP_END);
	}
	if (i - s->at < s->mistakes.n)
		paint_scroll(all, ROLE_DIM, (int)s->at, (int)(i - s->at), (int)s->mistakes.n);
}

/* What a section is, while the focus is on its name. */
static const char *const section_meanings[SECTION__COUNT] = {
	[SECTION_CLUSTER] = N_("General settings: the cluster's name, address and timeouts."),
	[SECTION_DOMAIN] = N_("DNS names and accounts: a new domain for the cluster, or an existing one."),
	[SECTION_HYPERVISOR] = N_("Settings for all hypervisors: the virtual switch and the location of VM disks."),
	[SECTION_QUORUM] = N_("Decides which nodes continue when they lose contact: a small LUN, and an optional quorum device."),
	[SECTION_NETWORK] = N_("A network between the machines. Its use defines the traffic that it carries."),
	[SECTION_NODE] = N_("A machine: its roles, its network interfaces (NICs) and its SSH access."),
	[SECTION_TARGET] = N_("An iSCSI target: the server that provides the LUNs, and its portal."),
	[SECTION_LUN] = N_("A disk on the target: a large one for VMs, or a small one for quorum."),
	[SECTION_VM] = N_("A VM that the cluster starts, and restarts on another node after a failure."),
	[SECTION_FENCE] = N_("A BMC or switched power strip that the cluster uses to fence a lost node."),
	[SECTION_BACKUP] = N_("Daily backups of the VMs, on Linux: where, when and how many."),
};

static void
settings_paint(struct screen *screen, const struct area *a)
{
	struct settings *s = (struct settings *)screen;
	int rows = s->mistakes.n ? (int)s->mistakes.n * 2 + 2 : 0;
	rows = rows > MISTAKES_SHOWN + 2 ? MISTAKES_SHOWN + 2 : rows;
	struct area top = area_rows(a, 0, a->h - rows);
	struct area left = area_cols(&top, 0, LIST_WIDTH), right = area_cols(&top, LIST_WIDTH, -1);
	if (s->has_form && right.h >= FORM_ROWS + GUIDE_ROWS) {
		struct area guide = area_rows(&right, FORM_ROWS, -1);
		settings_guide_paint(s, &guide);
		right = area_rows(&right, 0, FORM_ROWS);
	}
	struct area in = paint_box(&left, ROLE_BORDER, _("Sections"));
	list_paint(&s->list, &in, !s->in_form);
	CLEAN_STR title = STR_INIT(256);
	if (s->shown >= 0) {
		enum role role = ROLE_TEXT;
		part_cell(s, (size_t)s->shown, 0, &title, &role);
	}
	in = paint_box(&right, ROLE_BORDER, str_text(&title));
	if (s->has_form) {
		s->form.note = s->in_form ? NULL : _(section_meanings[s->parts.at[s->shown].section]);
		form_paint(&s->form, &in, s->in_form);
	}
	if (rows) {
		struct area below = area_rows(a, a->h - rows, rows);
		str_clear(&title);
		str_addf(&title, _("Error %zu of %zu"), s->at + 1, s->mistakes.n);
		in = paint_box(&below, ROLE_BORDER, str_text(&title));
		mistakes_paint(s, &in);
	}
}

static bool
form_side_key(struct settings *s, const struct key *k)
{
	/* the form itself would drop what was typed: it does so only after refusing it */
	bool keep = k->action == ACTION_CANCEL && form_is_typed(&s->form);
	if (!keep && form_key(&s->form, k))
		return true;
	if (k->action != ACTION_TAB && k->action != ACTION_BACKTAB && k->action != ACTION_CANCEL)
		return false;
	if (form_commit_all(&s->form))
		s->in_form = false;
	return true;
}

static bool
list_side_key(struct settings *s, const struct key *k)
{
	bool mine = list_key(&s->list, k);
	long row = list_focus(&s->list);
	if (row != s->shown)
		settings_form(s, row);
	if (mine)
		return true;
	if (k->action != ACTION_ENTER && k->action != ACTION_TAB && k->action != ACTION_RIGHT)
		return false;
	s->in_form = s->has_form;
	return true;
}

static bool
settings_key(struct screen *screen, const struct key *k)
{
	struct settings *s = (struct settings *)screen;
	if (k->action == ACTION_LUNS && settings_can_pick(s)) {
		settings_pick(s);
		return true;
	}
	if (s->in_form ? form_side_key(s, k) : list_side_key(s, k))
		return true;
	switch (k->action) {
	case ACTION_EXPORT:
		settings_write(s);
		return true;
	case ACTION_ADD:
		settings_add(s);
		return true;
	case ACTION_EXPLAIN:
		if (!nas_shown(s))
			return false;
		sheet_show(s);
		return true;
	case ACTION_ZOOM_IN:
		settings_menu(s);
		return true;
	case ACTION_REMOVE:
	case ACTION_DELETE:
		if (!s->in_form)
			settings_delete(s);
		return true;
	case ACTION_PROBLEMS:
		if (!s->mistakes.n && s->model.remarks.n)
			warnings_show(s);
		else
			settings_next_mistake(s);
		return true;
	case ACTION_EDIT:
		settings_mend(s);
		return true;
	case ACTION_NEXT:
		settings_go_on(s);
		return true;
	default:
		return false;
	}
}

static bool
settings_editing(struct screen *screen)
{
	struct settings *s = (struct settings *)screen;
	return s->in_form ? form_editing(&s->form) : list_editing(&s->list);
}

static void
settings_actions(struct screen *screen, struct action_set *set)
{
	const struct settings *s = (struct settings *)screen;
	bool editing = settings_editing(screen);
	if (settings_can_pick(s))
		action_add_as(set, ACTION_LUNS, _("List"));
	if (!editing && s->mistakes.n > 1)
		action_add_as(set, ACTION_PROBLEMS, _("Next error"));
	else if (!editing && !s->mistakes.n && s->model.remarks.n)
		action_add_as(set, ACTION_PROBLEMS, _("Warnings"));
	if (!editing && settings_knows_word(s))
		action_add_as(set, ACTION_EDIT, _("Fix"));
	if (nas_shown(s))
		action_add_as(set, ACTION_EXPLAIN, _("NAS sheet"));
	action_add_as(set, ACTION_EXPORT, _("Save"));
	action_add(set, ACTION_ADD);
	if (!s->in_form && settings_can_delete(s))
		action_add_as(set, ACTION_REMOVE, _("Delete"));
	if (!s->in_form && !s->mistakes.n)
		action_add(set, ACTION_FIND);
	action_add(set, ACTION_BACK);
	action_add_as(set, ACTION_NEXT, _("Save and open"));
}

void
settings_close(struct screen *screen)
{
	struct settings *s = (struct settings *)screen;
	settings_form(s, -1);
	offers_done(&s->offers);
	if (s->found)
		findings_done(s->found);
	free(s->found);
	list_done(&s->list);
	model_done(&s->model);
	vec_free(&s->parts);
	vec_free(&s->mistakes);
	free(s->path);
	free(s);
}

static const struct screen_ops settings_ops = {
	.title = settings_title,
	.hint = settings_hint,
	.paint = settings_paint,
	.key = settings_key,
	.actions = settings_actions,
	.editing = settings_editing,
	.may_leave = settings_may_leave,
	.close = settings_close,
};

static struct settings *
settings_open(struct wizard *w, const char *path, enum world world, struct findings *take_found)
{
	struct settings *s = xcalloc(1, sizeof *s);
	s->screen.ops = &settings_ops;
	s->w = w;
	s->path = xstrdup(path);
	s->world = world;
	s->copy = example_copy_of(w->example, path);
	s->found = take_found;
	s->surveyed = s->may_connect = take_found != NULL;
	model_init(&s->model);
	w->setup.sv->inventory_read(&s->model, path, settings_mistake, s);
	settings_parts(s);
	list_init(&s->list, &part_rows, s, part_columns, 1);
	settings_form(s, s->parts.n ? 0 : -1);
	if (settings_knows_word(s))
		settings_show_mistake(s, 0);
	else
		settings_to_mistake(s);
	app_push(w->app, &s->screen);
	return s;
}

void
screen_settings(struct wizard *w, const char *path, enum world world)
{
	settings_open(w, path, world, NULL);
}

void
screen_settings_at(struct wizard *w, enum section section, const char *name)
{
	const struct findings *found = surveyed_findings(w);
	struct settings *s = settings_open(w, w->ws.path, w->ws.world,
					   found ? findings_keep(found) : NULL);
	size_t index = 0;
	for (size_t i = 0; name && i < section_count(&s->model, section); i++)
		if (!strcmp(section_title(section, section_at(&s->model, section, i)), name))
			index = i;
	if (!s->mistakes.n)
		settings_select(s, section, index);
}
