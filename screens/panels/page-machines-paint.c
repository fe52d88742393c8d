/* How panel 1 looks. The table of machines scrolls within the rows that the rest leaves. */
#include "screens/panels/page-machines.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "tui/glyph.h"
#include "tui/select.h"
#include "wizard/surveyed.h"

enum {
	GAP = 2, MACHINES_LEAST = 3, NAME_MOST = 16, LABEL_MOST = 12, WIRE_MOST = 5,
	WARNINGS_BYTES = 1 << 16,
};
enum { COLUMN_NAME, COLUMN_ADDRESS, COLUMN_ROLES, COLUMN_LOGIN, COLUMN__COUNT };

/* One pass over the rows. An area without rows only measures. */
struct sheet {
	struct chapters *s;
	struct machines_page *p;
	const struct model *m;
	const struct area *a;
	int machines; /* rows for them */
	bool airy;    /* with blank rows between the parts */
	int y;
	int focus_y, focus_end;
};

static int
within(int n, int least, int most)
{
	return n > most ? (most > least ? most : least) : n < least ? least : n;
}

static struct area
row_next(struct sheet *sh)
{
	int y = sh->y++;

	return y >= 0 && y < sh->a->h ? area_rows(sh->a, y, 1) : (struct area){ .w = sh->a->w };
}

static bool
has_focus(const struct sheet *sh, size_t field)
{
	return sh->s->focus == ON_FORM && sh->s->form.focus == field;
}

/* In the row that was taken last; its error follows below. Returns its columns. */
static int
value_paint(struct sheet *sh, size_t field, const struct area *row, int x)
{
	struct area place = area_cols(row, x, -1);
	int w = row->h ? form_paint_value(&sh->s->form, field, &place, has_focus(sh, field)) : 0;
	int y = sh->y - 1;

	sh->y += form_paint_mistake(&sh->s->form, field, sh->a, sh->y);
	if (has_focus(sh, field)) {
		sh->focus_y = y;
		sh->focus_end = sh->y;
	}
	return w;
}

static void
heading_paint(const struct area *row, int x, int w, const char *text)
{
	if (x)
		paint_text(row, 0, x - 1, ROLE_TEXT, " ");
	paint_text(row, 0, x + paint_clip(row, 0, x, w, ROLE_TITLE, text, CLIP_MIDDLE), ROLE_TEXT,
		   " ");
}

static void
settings_paint(struct sheet *sh)
{
	const struct form_field *f = sh->s->fields;
	int label = 0;

	for (size_t i = 0; i < sh->p->own; i++)
		label = within(text_width(f[i].label), label, sh->a->w / 2);
	for (size_t i = 0; i < sh->p->own; i++) {
		struct area row = row_next(sh);

		paint_clip(&row, 0, 0, label, has_focus(sh, i) ? ROLE_ACCENT : ROLE_DIM, f[i].label,
			   CLIP_END);
		value_paint(sh, i, &row, label + 1);
	}
}

/* ---- the machines ---- */

static void
cell_add(struct str *out, const struct model *m, const struct node *n, int column)
{
	const char *root = m->cluster.platform == PLATFORM_LINUX ? "root" : "Administrator";
	char address[ADDR_SIZE];

	model_node_address(n, address);
	if (column == COLUMN_NAME)
		str_add(out, n->name);
	else if (column == COLUMN_ADDRESS)
		str_add(out, *address ? address : n->ssh.host);
	else if (column == COLUMN_ROLES && n->state != PRESENT)
		str_add(out, _("leaving"));
	else if (column == COLUMN_ROLES)
		field_get(field_find("node.roles"), n, out);
	else
		str_addf(out, "%s%s", *n->ssh.user ? n->ssh.user : root,
			 n->ssh.sudo ? ", sudo" : "");
}

/* Returns the number of columns. The login is left to Edit unless it fits whole. */
static int
columns_fit(const struct sheet *sh, const char *const titles[], int x[COLUMN__COUNT + 1])
{
	int widths[COLUMN__COUNT], spare = sh->a->w - 1;
	const struct node *n;

	for (int c = 0; c < COLUMN__COUNT; c++) {
		widths[c] = text_width(titles[c]);
		vec_each(n, &sh->m->nodes) {
			CLEAN_STR cell = STR_INIT(PATH_SIZE);

			cell_add(&cell, sh->m, n, c);
			widths[c] = within(text_width(str_text(&cell)), widths[c],
					   c == COLUMN_ADDRESS ? sh->a->w / 2 : sh->a->w / 3);
		}
		spare -= widths[c] + (c > 0);
	}
	int count = spare + !sh->p->scrolls < 0 ? COLUMN_LOGIN : COLUMN__COUNT;

	if (count == COLUMN_LOGIN)
		spare += widths[COLUMN_LOGIN] + 1;
	x[0] = 0;
	for (int c = 0; c < count; c++)
		x[c + 1] = x[c] + widths[c] + 1 + within(spare / (count - 1), 0, GAP);
	x[count] = sh->a->w + !sh->p->scrolls;
	return count;
}

static void
table_hit(void *ctx, int y, int x)
{
	struct chapters *s = ctx;
	struct machines_page *p = page_state(s, &page_machines);

	(void)x;
	if (s->fields[p->own + MACHINES_TABLE].read_only || !form_commit(&s->form))
		return;
	p->selected = p->first + (size_t)y;
	form_focus_on(&s->form, "machine");
	s->form.clicked(s);
}

static void
machine_paint(struct sheet *sh, size_t i, const int x[], int columns)
{
	bool here = has_focus(sh, sh->p->own + MACHINES_TABLE) && i == sh->p->selected;
	struct area row = row_next(sh);

	for (int c = 0; c < columns; c++) {
		CLEAN_STR cell = STR_INIT(PATH_SIZE);
		enum role role = here ? ROLE_FOCUS : ROLE_TEXT;

		cell_add(&cell, sh->m, &sh->m->nodes.at[i], c);
		paint_pad(&row, 0, x[c], x[c + 1] - x[c], role, "", CLIP_CUT);
		paint_clip(&row, 0, x[c], x[c + 1] - x[c] - 1, role, str_text(&cell),
			   c == COLUMN_NAME ? CLIP_MIDDLE : CLIP_END);
	}
	if (!here)
		return;
	if (row.h)
		paint_cursor(&row, 0, 0);
	sh->focus_y = sh->y - 1;
	sh->focus_end = sh->y;
}

static void
table_paint(struct sheet *sh)
{
	const char *const titles[] = { _("MACHINE"), _("ADDRESS"), _("ROLE"), _("LOGIN") };
	struct machines_page *p = sh->p;
	struct area row = row_next(sh), rows = area_rows(sh->a, sh->y, sh->machines);
	int x[COLUMN__COUNT + 1], all = (int)sh->m->nodes.n, first = (int)p->first;

	first = within(first, (int)p->selected - sh->machines + 1, (int)p->selected);
	first = within(first, 0, all - sh->machines);
	if (sh->a->h) {
		p->first = (size_t)first;
		p->scrolls = sh->machines < all;
	}
	int columns = columns_fit(sh, titles, x);

	paint_rule(&row, 0, ROLE_BORDER, NULL);
	for (int c = 0; c < columns; c++)
		heading_paint(&row, x[c], x[c + 1] - x[c] - 1, titles[c]);
	if (sh->y >= 0 && rows.h > 0)
		paint_target(&rows, table_hit, sh->s);
	for (int i = 0; i < sh->machines; i++)
		machine_paint(sh, (size_t)(first + i), x, columns);
	if (sh->machines < all && rows.h > 0)
		paint_scroll(&rows, ROLE_DIM, first, sh->machines, all);
}

static void
buttons_paint(struct sheet *sh)
{
	struct area row = row_next(sh);
	int x = 0;

	for (size_t i = MACHINES_ADD; i < MACHINES__OWN; i++)
		if (*sh->s->fields[sh->p->own + i].label)
			x += value_paint(sh, sh->p->own + i, &row, x) + 1;
	if (sh->machines == (int)sh->m->nodes.n)
		return;
	CLEANUP(freep) char *count = xasprintf(_("%zu machines"), sh->m->nodes.n);

	if (x + text_width(count) <= row.w)
		paint_right(&row, 0, 0, row.w, ROLE_DIM, count);
}

/* ---- the cables ---- */

static const char *
nic_on(const struct node *n, const char *network)
{
	for (size_t i = 0; i < n->nnics; i++)
		if (!strcmp(n->nics[i].network, network))
			return n->nics[i].name;
	return "";
}

/* By the survey's cabling test, or because the check of the networks has passed on that machine. */
static bool
is_tested(const struct sheet *sh, const struct node *n, const char *network)
{
	const struct wizard *w = sh->s->w;
	const struct node *other;
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if ((*t)->node && !strcmp((*t)->node->name, n->name) && task_gives(*t, "network") &&
		    w->known.at[(*t)->index] == TASK_OK && !sh->s->settings.draft)
			return true;
	vec_each(other, &sh->m->nodes)
		if (other != n &&
		    surveyed_wired(w, n, nic_on(n, network), other, nic_on(other, network)))
			return true;
	return false;
}

static const char *
wire_glyph(const struct sheet *sh, const char *network)
{
	const struct node *n;

	vec_each(n, &sh->m->nodes)
		if (*nic_on(n, network) && !is_tested(sh, n, network))
			return glyph(GLYPH_GAUGE_OFF);
	return glyph(GLYPH_H);
}

static int
machine_columns(const struct model *m, const struct node *n)
{
	int w = within(text_width(n->name), 0, NAME_MOST);
	const struct network *net;

	vec_each(net, &m->networks)
		w = within(text_width(nic_on(n, net->name)), w, NAME_SIZE);
	return w;
}

/* The columns between two machines; 0 if they have no room for a column each. */
static int
wire_columns(const struct model *m, int room)
{
	const struct node *n;

	vec_each(n, &m->nodes)
		room -= machine_columns(m, n);
	return m->nodes.n > 1 ? within(room / (int)(m->nodes.n - 1), 0, WIRE_MOST) : 0;
}

static void
wire_paint(const struct area *row, const struct model *m, const char *network, int wire,
	   const char *sign)
{
	const struct node *n;
	int x = 0, end = -1, blank = wire > 2;

	vec_each(n, &m->nodes) {
		if (*nic_on(n, network)) {
			for (int at = end + blank; end >= 0 && at < x - blank; at++)
				paint_text(row, 0, at, ROLE_DIM, sign);
			end = x + paint_text(row, 0, x, ROLE_TEXT, nic_on(n, network));
		}
		x += machine_columns(m, n) + wire;
	}
}

static void
bundle_row_paint(const struct area *row, int from, int w, const struct str *text, const char *sign)
{
	struct area a = area_cols(row, from, w);

	if (!row->h || !text->len)
		return;
	for (int x = paint_clip(&a, 0, 0, a.w, ROLE_TEXT, text->s, CLIP_END) + 1; x < a.w; x++)
		paint_text(&a, 0, x, ROLE_DIM, sign);
}

/* "eth2 ── eth3 (15) ────": each name once, with the number of machines that have it. A name that
 * would be cut begins another row, which becomes `row`. */
static void
bundle_paint(struct sheet *sh, struct area *row, int from, int w, const char *network)
{
	const struct model *m = sh->m;
	const char *sign = sh->a->h ? wire_glyph(sh, network) : "-";
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);
	const struct node *n, *other;

	vec_each(n, &m->nodes) {
		const char *name = nic_on(n, network);
		size_t count = 0;
		bool told = !*name;

		vec_each(other, &m->nodes) {
			bool same = !strcmp(nic_on(other, network), name);

			count += same;
			told |= same && other < n;
		}
		if (told)
			continue;
		CLEANUP(freep) char *one = xasprintf(count > 1 ? "%s (%zu)" : "%s", name, count);

		if (text.len && text_width(text.s) + (int)strlen(" -- ") + text_width(one) > w) {
			bundle_row_paint(row, from, w, &text, sign);
			*row = row_next(sh);
			str_clear(&text);
		}
		if (text.len)
			str_addf(&text, " %s%s ", sign, sign);
		str_add(&text, one);
	}
	bundle_row_paint(row, from, w, &text, sign);
}

static const char *
network_of(const struct form_field *f)
{
	return ((const struct chapter_setting *)f->data)->name;
}

static void
cables_heading_paint(struct sheet *sh, int label, int wire, int subnet_x)
{
	struct area row = row_next(sh);
	const struct node *n;

	paint_rule(&row, 0, ROLE_BORDER, NULL);
	heading_paint(&row, 0, label - 1, _("CABLES"));
	heading_paint(&row, subnet_x + 1, row.w, _("SUBNET"));
	if (!wire)
		heading_paint(&row, label, subnet_x - label, _("NICS"));
	vec_each(n, &sh->m->nodes) {
		if (wire)
			heading_paint(&row, label, machine_columns(sh->m, n), n->name);
		label += machine_columns(sh->m, n) + wire;
	}
}

static void
cables_paint(struct sheet *sh)
{
	const struct form_field *f = sh->s->fields;
	size_t from = sh->p->own + MACHINES__OWN, end = sh->s->form.nfields;
	int label = text_width(_("CABLES")), subnet = 0, used = 0;
	const struct node *n;

	for (size_t i = from; i < end; i++) {
		const struct network *net = model_network(sh->m, network_of(&f[i]));

		label = within(text_width(network_of(&f[i])), label, LABEL_MOST);
		subnet = within(net ? text_width(net->subnet) + 1 : 0, subnet, sh->a->w / 2);
		subnet = within(f[i].columns, subnet, sh->a->w / 2);
	}
	int room = sh->a->w - ++label - subnet - 2, wire = wire_columns(sh->m, room - 1);

	vec_each(n, &sh->m->nodes)
		used += machine_columns(sh->m, n) + wire;
	room = within(wire ? used - wire + GAP : 2 * NAME_MOST, 0, room);
	cables_heading_paint(sh, label, wire, label + room);
	for (size_t i = from; i < end; i++) {
		struct area row = row_next(sh);
		struct area nics = area_cols(&row, label, room > 0 ? room - 1 : 0);
		const char *name = network_of(&f[i]);

		paint_clip(&row, 0, 0, label - 1, has_focus(sh, i) ? ROLE_ACCENT : ROLE_DIM, name,
			   CLIP_END);
		if (wire && row.h)
			wire_paint(&nics, sh->m, name, wire, wire_glyph(sh, name));
		else if (!wire)
			bundle_paint(sh, &row, label, room > 0 ? room - 1 : 0, name);
		value_paint(sh, i, &row, label + room);
	}
}

/* ---- the whole ---- */

/* Returns its rows, without the warnings. */
static int
sheet_paint(struct sheet *sh, const struct area *a, int top)
{
	sh->a = a;
	sh->y = -top;
	settings_paint(sh);
	sh->y += sh->airy;
	table_paint(sh);
	buttons_paint(sh);
	sh->y += sh->airy;
	cables_paint(sh);
	sh->y += form_paint_locks(&sh->s->form, a, sh->y);
	return sh->y + top;
}

/* Those that fit whole; their button has all. Returns the rows that all would take. */
static int
warnings_paint(const struct chapters *s, const struct area *a, int y)
{
	CLEAN_STR all = STR_INIT(WARNINGS_BYTES);
	int rows = 0;

	page_warnings_add(s, &all);
	for (char *rest = all.len ? all.s : NULL, *line; (line = strsep(&rest, "\n")) && *line;) {
		int more = paint_wrap_rows(a->w, line);

		if (y + rows + more <= a->h)
			paint_wrap(a, y + rows, ROLE_WARN, line);
		else if (y + rows < a->h)
			paint_clip(a, y + rows, 0, a->w, ROLE_WARN, line, CLIP_END);
		rows += more;
	}
	return rows;
}

static struct sheet
sheet_of(struct chapters *s)
{
	const struct model *m = chapter_settings_model(&s->settings);

	return (struct sheet){
		.s = s, .p = page_state(s, &page_machines), .m = m, .machines = (int)m->nodes.n,
		.airy = true,
	};
}

int
machines_rows(struct chapters *s, int w)
{
	struct sheet sh = sheet_of(s);
	const struct area none = { .w = w };
	int warnings = warnings_paint(s, &none, 0);

	return sheet_paint(&sh, &none, 0) + (warnings ? warnings + 1 : 0);
}

/* The blank rows give way first, then the warnings, then the rows of the machines. */
void
machines_paint(struct chapters *s, const struct area *a)
{
	struct sheet sh = sheet_of(s);
	const struct area none = { .w = a->w };

	sh.airy = machines_rows(s, a->w) <= a->h;
	int over = sheet_paint(&sh, &none, 0) - a->h;

	if (over > 0 && sh.machines > MACHINES_LEAST)
		sh.machines = within(sh.machines - over, MACHINES_LEAST, sh.machines);
	int rows = sheet_paint(&sh, &none, 0), top = sh.p->top;

	top = s->focus == ON_FORM ? within(top, sh.focus_end - a->h, sh.focus_y) : 0;
	sh.p->top = within(top, 0, rows - a->h);
	sheet_paint(&sh, a, sh.p->top);
	warnings_paint(s, a, sh.y + sh.airy);
	select_offer_form(&s->form);
}
