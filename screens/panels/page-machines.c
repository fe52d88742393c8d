/* Panel 1: the cluster's name, its machines with Add and Edit, and the cables between them. */
#include "screens/panels/page-machines.h"

#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "screens/settings/machine.h"
#include "tui/dialog.h"
#include "wizard/change.h"
#include "wizard/surveyed.h"
#include "wizard/wizardcockpit.h"

enum { FILE_BYTES = 4 << 20, SUBNET_COLUMNS = 15 };

static struct machines_page *
page_of(struct chapters *s)
{
	return page_state(s, &page_machines);
}

/* ---- adding and editing ---- */

/* Before a check has ended, the last status and the journal count. */
bool
chapters_have_members(const struct wizard *w)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if (task_gives(*t, "cluster.member") && w->known.at[(*t)->index] == TASK_OK)
			return true;
	return wizard_verdict(w) || wizard_opens_in_cockpit(w);
}

void
chapters_change_preview(struct wizard *w, const struct str *before)
{
	struct chapters *s = (struct chapters *)w->chapters;

	change_try(w, "", before);
	s->change = PRESS_PREVIEW;
	s->outcome.known = false;
	s->outcome.page = s->page;
}

static void
change_preview(struct chapters *s)
{
	CLEAN_STR before = STR_INIT(FILE_BYTES);
	struct err err = { 0 };

	if (change_prepare(s->w, &err) || file_read(s->w->ws.path, &before, &err) ||
	    chapter_settings_save(&s->settings, &err)) {
		wizard_error(s->w, &err);
		return;
	}
	chapters_change_preview(s->w, &before);
}

static void
machine_edited(void *ctx, struct model *take_model, const char *name)
{
	struct chapters *s = ctx;
	const struct node *n = model_node(take_model, name);

	page_of(s)->selected = n ? (size_t)(n - take_model->nodes.at) : 0;
	chapter_settings_keep(&s->settings, take_model);
	if (chapters_have_members(s->w))
		change_preview(s);
	else if (panel_save(s))
		form_focus_on(&s->form, "machine");
}

/* name: NULL = a copy of the last hypervisor */
static void
machine_open(struct chapters *s, const char *name)
{
	struct err err = s->file_refusal;
	struct model *m = err.code ? NULL : chapter_settings_copy(&s->settings, &err);

	if (!m) {
		wizard_error(s->w, &err);
		return;
	}
	const struct node *n = name ? model_node(m, name) : NULL;

	machine_dialog_open(s->w, &(struct machine_dialog_spec){
		.take_model = m, .node = n, .done = machine_edited, .ctx = s,
		.is_member = n && (n->roles & ROLE_HYPERVISOR) && chapters_have_members(s->w),
	});
}

/* Lab and real machines are asked what they have. */
static void
machine_add(struct chapters *s)
{
	struct err err = { 0 };

	if (s->w->ws.world == WORLD_SIMULATED) {
		machine_open(s, NULL);
		return;
	}
	if (!panel_save(s))
		return;
	if (change_prepare(s->w, &err))
		wizard_error(s->w, &err);
	else
		screen_add_machines(s->w);
}

static void
machine_chosen(void *ctx, const struct dialog_answer *answer)
{
	if (answer->yes)
		machine_open(ctx, page_of(ctx)->names[answer->choice]);
}

static int
edit_press(const struct form_field *f, const char *text, struct err *err)
{
	struct chapters *s = f->object;

	(void)text;
	(void)err;
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = _("Which machine?"), .go = _("Edit"),
		.choices = page_of(s)->names, .ids = page_of(s)->names,
		.nchoices = page_of(s)->count, .choice = page_of(s)->selected,
		.done = machine_chosen, .ctx = s,
	});
	return 0;
}

/* ---- the table, as one field ---- */

static void
machine_get(const struct form_field *f, struct str *out)
{
	const struct machines_page *p = page_of(f->object);

	str_add(out, p->names[p->selected] ? p->names[p->selected] : "");
}

static int
machine_select(const struct form_field *f, const char *text, struct err *err)
{
	struct machines_page *p = page_of(f->object);

	for (size_t i = 0; p->names[i]; i++)
		if (!strcmp(p->names[i], text)) {
			p->selected = i;
			return 0;
		}
	return err_set(err, E_INPUT, _("cannot select '%s' on this screen"), text);
}

static bool
machines_key(struct chapters *s, const struct key *k)
{
	struct machines_page *p = page_of(s);
	bool pressed = k->action == ACTION_ENTER || k->action == ACTION_MARK;

	if (s->focus == ON_FORM && s->form.focus == p->own + MACHINES_ADD && pressed)
		machine_add(s); /* not as the button's set(), since saving makes a new form */
	else if (s->focus != ON_FORM || s->form.focus != p->own + MACHINES_TABLE || !p->count)
		return false;
	else if (pressed)
		machine_open(s, p->names[p->selected]);
	else if (k->action == ACTION_UP && p->selected)
		p->selected--;
	else if (k->action == ACTION_DOWN && p->names[p->selected + 1])
		p->selected++;
	else
		return false;
	return true;
}

/* ---- the form ---- */

static void
names_take(struct chapters *s)
{
	struct machines_page *p = page_of(s);
	const struct model *m = chapter_settings_model(&s->settings);

	for (p->count = 0; p->count < m->nodes.n && p->count < NODES_MAX; p->count++) {
		str_put(p->texts[p->count], NAME_SIZE, m->nodes.at[p->count].name);
		p->names[p->count] = p->texts[p->count];
	}
	p->names[p->count] = NULL;
	p->selected = p->selected < p->count ? p->selected : 0;
}

static size_t
machines_open(struct chapters *s)
{
	struct machines_page *p = page_of(s);
	size_t n = page_settings_add(s, 0);
	const struct form_field own[MACHINES__OWN] = {
		{ "machine", _("Machine"), NULL,
		  FORM_CHOICE, p->names, .get = machine_get, .set = machine_select, .object = s,
		  .enter = _("Edit") },
		{ "add", _("Add"), _("Enter adds a machine."), FORM_BUTTON, .object = s },
		{ "edit", _("Edit"),
		  _("Enter edits or removes a machine: name, roles, login, NICs."),
		  FORM_BUTTON, .set = edit_press, .object = s },
		page_warnings_button(s),
	};

	names_take(s);
	for (p->own = 0; p->own < n && s->settings.at[p->own].field->section == SECTION_CLUSTER;)
		p->own++;
	for (size_t i = n; i-- > p->own;) {
		s->fields[i].columns = SUBNET_COLUMNS;
		s->fields[i + MACHINES__OWN] = s->fields[i];
	}
	memcpy(&s->fields[p->own], own, sizeof own);
	return n + MACHINES__OWN;
}

/* A file that cannot be edited can still be read to its end. */
static void
machines_update(struct chapters *s, bool locked)
{
	struct machines_page *p = page_of(s);
	struct form_field *table = &s->fields[p->own + MACHINES_TABLE];

	names_take(s);
	const struct node *n = model_node(chapter_settings_model(&s->settings),
					  p->texts[p->selected]);
	const char *reason = n ? surveyed_reason(s->w, field_find("node.roles"), n) : NULL;

	table->help = reason ? reason : _("Enter edits this machine. Tab leaves the table.");
	table->read_only = locked && !p->scrolls;
}

const struct page_type page_machines = {
	.id = "machines",
	.size = sizeof(struct machines_page),
	.open = machines_open,
	.update = machines_update,
	.key = machines_key,
	.fields_rows = machines_rows,
	.fields_paint = machines_paint,
};
