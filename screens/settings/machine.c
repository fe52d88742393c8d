/* The dialog for one machine: a part of its section's form, below the table of its NICs. */
#include "screens/settings/machine.h"

#include "base/nls.h"
#include "engine/model/edit.h"
#include "screens/settings/priv.h"
#include "tui/dialog.h"
#include "wizard/change.h"
#include "wizard/surveyed.h"

enum { COLUMNS = 70, ROWS_BESIDES = 7, NICS_SHOWN = 5, TEXT_BYTES = 16384 };

struct machine_dialog {
	struct settings s;
	struct machine_dialog_spec spec;
};

static struct node *
node_of(const struct machine_dialog *d)
{
	return settings_object(&d->s);
}

/* ---- its end ---- */

static void
finish(struct machine_dialog *d, const struct model *edited)
{
	const struct machine_dialog_spec spec = d->spec;
	struct model *m = xcalloc(1, sizeof *m);
	char name[NAME_SIZE];

	model_copy(m, edited);
	str_put(name, sizeof name, node_of(d)->name);
	app_close(d->s.w->app, &d->s.screen);
	spec.done(spec.ctx, m, name);
}

static void
machine_accept(struct machine_dialog *d)
{
	struct err err = { 0 };

	if (!form_commit_all(&d->s.form))
		return;
	if (!d->s.edited) {
		app_close(d->s.w->app, &d->s.screen);
	} else if (model_validate(&d->s.model, change_first_error, &err)) {
		form_set_mistake(&d->s.form, "ok", err.what, err.hint);
		form_focus_on(&d->s.form, "ok");
	} else {
		finish(d, &d->s.model);
	}
}

/* The file as it would be without the machine. */
static void
removal_make(const struct machine_dialog *d, struct model *ret, struct str *told)
{
	size_t index = settings_part(&d->s)->index;

	model_copy(ret, &d->s.model);
	if (d->spec.is_member)
		ret->nodes.at[index].state = LEAVING;
	else
		edit_remove(ret, SECTION_NODE, index, told);
}

static void
remove_answered(void *ctx, const struct dialog_answer *answer)
{
	CLEANUP(model_done) struct model m = { 0 };
	CLEAN_STR told = STR_INIT(TEXT_BYTES);

	if (!answer->yes)
		return;
	removal_make(ctx, &m, &told);
	finish(ctx, &m);
}

static void
remove_ask(struct machine_dialog *d)
{
	CLEANUP(freep) char *title = xasprintf(_("Remove %s?"), node_of(d)->name);
	CLEANUP(model_done) struct model m = { 0 };
	CLEAN_STR text = STR_INIT(TEXT_BYTES);
	struct err err = { 0 };

	removal_make(d, &m, &text);
	if (model_validate(&m, change_first_error, &err)) {
		form_set_mistake(&d->s.form, "remove", err.what, err.hint);
		return;
	}
	str_clear(&text);
	if (d->spec.is_member)
		str_add(&text,
			_("It leaves the running cluster. A preview lists the changes first."));
	else
		edit_remove_preview(&d->s.model, SECTION_NODE, settings_part(&d->s)->index, &text);
	dialog_open(d->s.w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM, .title = title, .text = str_text(&text), .go = _("Remove"),
		.done = remove_answered, .ctx = d,
	});
}

/* ---- the screen ---- */

static bool
focus_is(const struct machine_dialog *d, const char *id)
{
	return !strcmp(d->s.fields.at[d->s.form.focus].id, id);
}

static bool
machine_key(struct screen *screen, const struct key *k)
{
	struct machine_dialog *d = (struct machine_dialog *)screen;
	bool pressed = k->action == ACTION_ENTER || k->action == ACTION_MARK;

	form_set_mistake(&d->s.form, "ok", NULL, NULL);
	form_set_mistake(&d->s.form, "remove", NULL, NULL);
	if (k->action == ACTION_NEXT || (pressed && focus_is(d, "ok")))
		machine_accept(d);
	else if (k->action == ACTION_LUNS || (pressed && focus_is(d, "nics")))
		settings_nics(&d->s);
	else if (pressed && focus_is(d, "remove"))
		remove_ask(d);
	else if (pressed && focus_is(d, "cancel"))
		app_close(screen->app, screen);
	else if (form_key(&d->s.form, k))
		return true;
	else if (k->action == ACTION_CANCEL)
		app_close(screen->app, screen);
	else
		return false;
	return true;
}

static int
nic_rows(const struct machine_dialog *d)
{
	return node_of(d)->nnics < NICS_SHOWN ? (int)node_of(d)->nnics : NICS_SHOWN;
}

static void
machine_paint(struct screen *screen, const struct area *a)
{
	struct machine_dialog *d = (struct machine_dialog *)screen;
	const struct node *n = node_of(d);
	struct area box = paint_box(a, ROLE_BORDER, d->spec.node ? n->name : _("New machine"));
	struct area in = area_cols(&box, 1, -1), form = area_rows(&in, nic_rows(d) + 1, -1);

	for (int y = 0; y < nic_rows(d); y++) {
		const struct nic *nic = &n->nics[y];
		bool ssh = nic_is_managing(n, nic), vms = nic->role == NIC_SWITCH;
		int w = in.w / 4;

		if (y == NICS_SHOWN - 1 && n->nnics > NICS_SHOWN) {
			paint_textf(&in, y, 0, ROLE_DIM, P_("%zu more", "%zu more", n->nnics - y),
				    n->nnics - y);
			break;
		}
		paint_clip(&in, y, 0, w - 1, ROLE_TEXT, nic->name, CLIP_MIDDLE);
		paint_clip(&in, y, w, w - 1, ROLE_TEXT, nic->network, CLIP_END);
		paint_clip(&in, y, 2 * w, w + 5, ROLE_TEXT, nic->address, CLIP_MIDDLE);
		paint_textf(&in, y, 3 * w + 6, ROLE_DIM, "%s%s%s", ssh ? "SSH" : "",
			    ssh && vms ? ", " : "", vms ? _("VMs") : "");
	}
	paint_divider(a, nic_rows(d) + 1, NULL);
	form_paint(&d->s.form, &form, true);
}

static void
machine_size(struct screen *screen, int *h, int *w)
{
	struct machine_dialog *d = (struct machine_dialog *)screen;

	*w = COLUMNS < *w ? COLUMNS : *w;
	int rows = nic_rows(d) + form_rows(&d->s.form, *w - 3) + ROWS_BESIDES;

	*h = rows < *h ? rows : *h;
}

static const char *
machine_hint(struct screen *screen)
{
	(void)screen;
	return _("Up, Down: select a field. F12 confirms, Esc cancels.");
}

static void
machine_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add_as(set, ACTION_NEXT, _("OK"));
	action_add_as(set, ACTION_LUNS, _("NICs"));
}

static bool
machine_editing(struct screen *screen)
{
	return form_editing(&((struct settings *)screen)->form);
}

static void
button_add(struct settings *s, const char *id, const char *label, const char *help)
{
	vec_push(&s->fields, ((struct form_field){ id, label, help, .type = FORM_BUTTON }));
}

/* The fields of the section's form keep their places when most of them are left out. */
static void
form_make(struct machine_dialog *d)
{
	struct settings *s = &d->s;

	form_done(&s->form);
	for (size_t i = s->fields.n; i-- > 0;)
		if (!word_in("name roles ssh.host ssh.port ssh.user ssh.sudo", s->fields.at[i].id))
			vec_remove(&s->fields, i);
	if (d->spec.is_member) {
		s->fields.at[0].read_only = true;
		s->fields.at[0].suffix = _("locked: in the cluster");
	}
	button_add(s, "nics", _("NICs"), _("Enter edits the NICs and their addresses."));
	if (d->spec.node)
		button_add(s, "remove", _("Remove"),
			   _("Enter removes this machine, after a question."));
	button_add(s, "cancel", _("Cancel"), NULL);
	button_add(s, "ok", _("OK"), NULL);
	form_init(&s->form, s->fields.at, s->fields.n);
	form_propose(&s->form, 0);
}

void
machine_dialog_open(struct wizard *w, const struct machine_dialog_spec *spec)
{
	static const struct screen_ops ops = {
		.paint = machine_paint, .key = machine_key, .actions = machine_actions,
		.hint = machine_hint, .editing = machine_editing, .size = machine_size,
		.close = settings_close,
	};
	struct machine_dialog *d = xcalloc(1, sizeof *d);
	struct settings *s = &d->s;
	const struct node *n = spec->node;
	char name[NAME_SIZE];

	d->spec = *spec;
	*s = (struct settings){
		.screen.ops = &ops, .w = w, .model = *spec->take_model, .world = w->ws.world,
		.may_connect = n != NULL, .in_form = true, .edited = !n,
	};
	free(spec->take_model);
	if (surveyed_findings(w))
		s->found = findings_keep(surveyed_findings(w));
	edit_next_name(&s->model, SECTION_NODE, -1, name);
	if (!n)
		n = edit_add(&s->model, SECTION_NODE, -1, name);
	vec_push(&s->parts, ((struct part){ SECTION_NODE, (size_t)(n - s->model.nodes.at) }));
	settings_form(s, 0);
	form_make(d);
	app_push(w->app, &s->screen);
}
