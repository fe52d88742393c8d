/* The NICs of a machine as a table, and the dialog for one of its rows. */
#include "screens/settings/priv.h"

#include "base/nls.h"
#include "engine/model/edit.h"
#include "tui/dialog.h"
#include "tui/formdialog.h"
#include "tui/glyph.h"

enum { COLUMNS = 74, NETWORKS_LISTED = 64 };
enum { COLUMN_NAME, COLUMN_NETWORK, COLUMN_ADDRESS, COLUMN_MANAGE, COLUMN_SWITCH, COLUMN__COUNT };

/* No section is added or deleted while the table is open, so the node stays where it is. */
struct nic_table {
	struct screen screen;
	struct settings *s;
	struct node *node;
	struct list list;
	struct list_column columns[COLUMN__COUNT];
};

struct nic_dialog {
	struct nic_table *table;
	size_t index;
	struct nic nic;
	bool manage, with_switch;
	const char *networks[NETWORKS_LISTED + 1];
	struct form *form; /* while the list of names is open */
};

static void
table_changed(struct nic_table *t)
{
	t->s->edited = true;
	form_reload(&t->s->form);
}

/* ---- one row ---- */

/* An address of another network is replaced by a free one of this network. */
static int
network_set(const struct form_field *f, const char *text, struct err *err)
{
	struct nic_dialog *d = f->object;
	const struct node *n = d->table->node;

	(void)err;
	if (!strcmp(d->nic.network, text))
		return 0;
	str_put(d->nic.network, sizeof d->nic.network, text);
	if (d->index < n->nnics && !strcmp(n->nics[d->index].network, text))
		str_put(d->nic.address, sizeof d->nic.address, n->nics[d->index].address);
	else
		nic_address_propose(&d->table->s->model, n, &d->nic);
	return 0;
}

static void
network_get(const struct form_field *f, struct str *out)
{
	str_add(out, ((struct nic_dialog *)f->object)->nic.network);
}

static void
name_picked(void *ctx, const char *name)
{
	struct nic_dialog *d = ctx;

	str_put(d->nic.name, sizeof d->nic.name, name);
	form_reload(d->form);
}

static void
names_offer(void *ctx)
{
	struct nic_dialog *d = ctx;
	struct settings *s = d->table->s;
	struct offers names = { 0 };

	found_nic_offers(s->found, d->table->node, d->index, &names);
	if (!names.n)
		nic_offers(&s->model, d->table->node, d->index, &names);
	settings_offer(s, _("Interface"), &names, d->nic.name, name_picked, d);
}

static void
name_pick(void *ctx, struct form *form)
{
	struct nic_dialog *d = ctx;

	d->form = form;
	form_commit(form);
	settings_query_node(d->table->s, d->table->node, names_offer, d);
}

static int
row_accept(void *ctx, struct err *err)
{
	struct nic_dialog *d = ctx;
	struct nic_table *t = d->table;

	if (edit_nic(&t->s->model, t->node, d->index, &d->nic, d->manage, d->with_switch, err))
		return E_INPUT;
	list_set_focus(&t->list, d->index);
	table_changed(t);
	return 0;
}

static void
row_edit(struct nic_table *t, size_t index)
{
	const struct model *m = &t->s->model;
	struct nic_dialog *d = xcalloc(1, sizeof *d);

	*d = (struct nic_dialog){ .table = t, .index = index };
	for (size_t i = 0; i < m->networks.n && i < NETWORKS_LISTED; i++)
		d->networks[i] = m->networks.at[i].name;
	if (index < t->node->nnics) {
		d->nic = t->node->nics[index];
		d->manage = nic_is_managing(t->node, &d->nic);
		d->with_switch = d->nic.role == NIC_SWITCH;
	} else {
		nic_propose(m, t->node, &d->nic);
	}

	const struct form_field rows[] = {
		{ "name", _("Interface"),
		  _("Its name on the machine. Ctrl-T lists the known names."),
		  FORM_TEXT, .required = true, .suffix = _("^T list"),
		  FORM_CHARS(d->nic.name) },
		{ "network", _("Network"), _("The network that it is cabled to. Enter lists them."),
		  FORM_CHOICE, d->networks, .get = network_get, .set = network_set, .object = d },
		{ "address", _("Address"), _("Its address in that network. Empty: none."),
		  FORM_TEXT, FORM_CHARS(d->nic.address) },
		{ "manage", _("Management"), _("bascule connects to this address by SSH."),
		  FORM_FLAG(d->manage) },
		{ "switch", _("Virtual switch"), _("The VMs reach the LAN through this interface."),
		  FORM_FLAG(d->with_switch) },
	};

	form_dialog_open(t->screen.app, &(struct form_dialog_spec){
		.title = t->node->name, .fields = rows, .nfields = sizeof rows / sizeof *rows,
		.proposes = true, .listed = "name", .pick = name_pick, .accept = row_accept,
		.take_ctx = d,
	});
}

static void
remove_answered(void *ctx, const struct dialog_answer *answer)
{
	struct nic_table *t = ctx;

	if (!answer->yes)
		return;
	edit_nic_remove(t->node, (size_t)list_focus(&t->list));
	table_changed(t);
}

static void
row_remove(struct nic_table *t, size_t index)
{
	CLEANUP(freep) char *title = xasprintf(_("Delete the NIC %s?"), t->node->nics[index].name);

	dialog_open(t->screen.app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM, .title = title, .text = _("Only the file changes."),
		.go = _("Delete"), .done = remove_answered, .ctx = t,
	});
}

/* ---- the table ---- */

static size_t
row_count(void *ctx)
{
	return ((struct nic_table *)ctx)->node->nnics;
}

static void
row_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	const struct node *n = ((struct nic_table *)ctx)->node;
	const struct nic *nic = &n->nics[row];
	const char *const cells[COLUMN__COUNT] = {
		nic->name, nic->network, nic->address,
		glyph(nic_is_managing(n, nic) ? GLYPH_ON : GLYPH_OFF),
		glyph(nic->role == NIC_SWITCH ? GLYPH_ON : GLYPH_OFF),
	};

	(void)role;
	str_add(out, cells[column]);
}

static bool
table_key(struct screen *screen, const struct key *k)
{
	struct nic_table *t = (struct nic_table *)screen;
	long row = list_focus(&t->list);

	if (list_key(&t->list, k))
		return true;
	if (k->action == ACTION_ADD || k->action == ACTION_ZOOM_IN)
		row_edit(t, t->node->nnics);
	else if (k->action == ACTION_ENTER || k->action == ACTION_EDIT)
		row_edit(t, row < 0 ? t->node->nnics : (size_t)row);
	else if ((k->action == ACTION_REMOVE || k->action == ACTION_DELETE) && row >= 0)
		row_remove(t, (size_t)row);
	else if (k->action == ACTION_CANCEL || k->action == ACTION_NEXT)
		app_close(screen->app, screen);
	else
		return false;
	return true;
}

static void
table_paint(struct screen *screen, const struct area *a)
{
	struct nic_table *t = (struct nic_table *)screen;
	CLEANUP(freep) char *title = xasprintf(_("NICs of %s"), t->node->name);
	struct area in = paint_box(a, ROLE_BORDER, title), padded = area_cols(&in, 1, -2);

	list_paint(&t->list, &padded, true);
}

static void
table_size(struct screen *screen, int *h, int *w)
{
	int rows = (int)row_count(screen) + 4;

	*h = rows < *h ? rows : *h;
	*w = COLUMNS < *w ? COLUMNS : *w;
}

static const char *
table_hint(struct screen *screen)
{
	(void)screen;
	return _("Enter edits this NIC, a adds one, D deletes it. Esc: back to the form.");
}

static void
table_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add_as(set, ACTION_ENTER, _("Edit"));
	action_add(set, ACTION_ADD);
	action_add_as(set, ACTION_REMOVE, _("Delete"));
	action_add(set, ACTION_BACK);
}

static bool
table_editing(struct screen *screen)
{
	return list_editing(&((struct nic_table *)screen)->list);
}

static void
table_close(struct screen *screen)
{
	list_done(&((struct nic_table *)screen)->list);
	free(screen);
}

static const struct list_ops row_ops = { .count = row_count, .cell = row_cell };
static const struct screen_ops table_ops = {
	.paint = table_paint,
	.key = table_key,
	.actions = table_actions,
	.hint = table_hint,
	.editing = table_editing,
	.size = table_size,
	.close = table_close,
};

void
settings_nics(struct settings *s)
{
	struct nic_table *t = xcalloc(1, sizeof *t);

	*t = (struct nic_table){
		.screen.ops = &table_ops, .s = s, .node = settings_object(s),
		.columns = { { .title = _("Interface"), .min = 9 },
			     { .title = _("Network"), .min = 8 },
			     { .title = _("Address"), .min = 18 },
			     { .title = _("Management"), .min = 3 },
			     { .title = _("Switch"), .min = 3 } },
	};
	list_init(&t->list, &row_ops, t, t->columns, COLUMN__COUNT);
	t->list.empty = _("This machine has no NIC yet.");
	if ((size_t)s->form.item < t->node->nnics)
		list_set_focus(&t->list, (size_t)s->form.item);
	app_push(s->w->app, &t->screen);
}
