/* The picture of the map. Networks that people use run above the machines, those of the cluster
 * below; where a line ends at another one it is joined to it, and where it passes it is not. */
#include "screens/mapdraw.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/view/view.h"
#include "wizard/pings.h"
#include "tui/glyph.h"

enum { WIDTH_WIDE = 98, WIDTH_MIN = 78, BOX_MIN = 26, BOX_NARROW = 24, BOX_MAX = 38, GAP = 2, STEM_STEP = 3,
       BOX_ROWS = 2, LABEL = 28, NICS_SHOWN = 3, LUNS_STEM = 12, BARS = 6 };

/* Where things are, of one frame. */
struct frame {
	const struct wizard *w;
	const struct model *m;
	const struct area *a;
	const struct map_row *focused;
	struct mapdraw *draw;
	size_t first, shown;   /* machines */
	bool narrow;           /* networks say their names alone, LUNs stand without a frame */
	int box_w, box_y, box_h;
};

static bool
net_is_above(const struct network *n)
{
	return n->use == NET_ENTERPRISE;
}

static int
nets_count(const struct model *m, bool above)
{
	int n = 0;
	for (size_t i = 0; i < m->networks.n; i++)
		n += net_is_above(&m->networks.at[i]) == above;
	return n;
}

static int
vms_on(const struct viewmap *map, const struct node *node)
{
	int n = 0;
	for (size_t i = 0; i < map->vms.n; i++)
		n += map->vms.at[i].node == node;
	return n;
}

/* State, roles, NICs; and room for the VMs of the fullest node, one at least. Where it is narrow, state and
 * roles share a row. */
static int
box_rows(const struct viewmap *map, bool narrow)
{
	int nics = 0, vms = 1;
	const struct map_node *n;
	vec_each(n, &map->nodes) {
		int here = vms_on(map, n->node);
		nics = (int)n->node->nnics > nics ? (int)n->node->nnics : nics;
		vms = here > vms ? here : vms;
	}
	return BOX_ROWS + (narrow ? 1 : 2) + nics + vms;
}

/* From the picture's top to the first row below the networks. */
static int
nets_end(const struct model *m, const struct viewmap *map, bool narrow)
{
	int top = nets_count(m, true) + (narrow ? 1 : 2);
	return top + box_rows(map, narrow) + (narrow ? 1 : 2) * nets_count(m, false);
}

static int
luns_rows(const struct viewmap *map, bool narrow)
{
	return !map->luns.n ? 0 : (int)map->luns.n + (narrow ? 0 : 1 + BOX_ROWS);
}

static bool
is_narrow(const struct wizard *w, const struct area *a)
{
	const struct model *m = &w->ws.model;
	return a->w < WIDTH_WIDE || a->h < nets_end(m, w->map, false) + luns_rows(w->map, false);
}

bool
mapdraw_fits(const struct wizard *w, const struct area *a)
{
	struct area in = area_in(a);
	return in.w >= WIDTH_MIN &&
	       in.h >= nets_end(&w->ws.model, w->map, is_narrow(w, &in)) + luns_rows(w->map, is_narrow(w, &in));
}

static int
box_x(const struct frame *f, size_t node)
{
	return (int)(node - f->first) * (f->box_w + GAP) + 1;
}

static void
spot_add(const struct frame *f, const struct area *a, int y, int x, int w, enum map_kind kind, size_t index)
{
	struct area row = area_rows(a, y, 1);
	if (w > 0)
		vec_push(&f->draw->spots, ((struct map_spot){ area_cols(&row, x, w), kind, index }));
}

static bool
is_focused(const struct frame *f, enum map_kind kind, size_t index)
{
	return f->focused && f->focused->kind == kind && f->focused->index == index;
}

/* ---- networks ---- */

static const struct nic *
nic_in(const struct node *n, const char *network, size_t *at)
{
	for (; *at < n->nnics; ++*at)
		if (!strcmp(n->nics[*at].network, network))
			return &n->nics[(*at)++];
	return NULL;
}

/* From the box to the line; what it passes on the way stays whole. */
static void
stem_paint(const struct frame *f, int x, int bus_y)
{
	bool above = bus_y < f->box_y;
	int from = above ? bus_y + 1 : f->box_y + f->box_h, to = above ? f->box_y : bus_y;
	int edge = above ? f->box_y : f->box_y + f->box_h - 1;
	paint_text(f->a, bus_y, x, ROLE_BORDER, glyph(above ? GLYPH_TEE_TOP : GLYPH_TEE_BOTTOM));
	paint_text(f->a, edge, x, ROLE_BORDER, glyph(above ? GLYPH_TEE_BOTTOM : GLYPH_TEE_TOP));
	for (int y = from; y < to; y++)
		paint_text(f->a, y, x, ROLE_BORDER, glyph(GLYPH_V));
}

static void
bus_paint(const struct frame *f, const struct network *net, int y)
{
	CLEAN_STR label = STR_INIT(256);
	if (f->narrow) {
		for (int x = 0; x < f->a->w; x++)
			paint_text(f->a, y, x, ROLE_BORDER, glyph(GLYPH_H));
		str_addf(&label, " %s ", net->name);
		paint_clip(f->a, y, 2, f->box_w - 2 - STEM_STEP * NICS_SHOWN, ROLE_TITLE, str_text(&label), CLIP_END);
		return;
	}
	str_addf(&label, " %s %s ", net->name, net->subnet);
	for (int x = 0; x < f->a->w - LABEL; x++)
		paint_text(f->a, y, x, ROLE_BORDER, glyph(GLYPH_H));
	paint_clip(f->a, y, f->a->w - LABEL, LABEL, ROLE_TITLE, str_text(&label), CLIP_END);
}

/* The LUNs hang on the network of the storage. */
static void
luns_stem(const struct frame *f, int bus_y)
{
	int top = f->box_y + f->box_h + 2 * nets_count(f->m, false) + 1;
	if (!f->w->map->luns.n || bus_y < f->box_y || f->narrow)
		return;
	paint_text(f->a, bus_y, LUNS_STEM, ROLE_BORDER, glyph(GLYPH_TEE_TOP));
	for (int y = bus_y + 1; y < top; y++)
		paint_text(f->a, y, LUNS_STEM, ROLE_BORDER, glyph(GLYPH_V));
	paint_text(f->a, top, LUNS_STEM, ROLE_BORDER, glyph(GLYPH_TEE_BOTTOM));
}

/* Lines first, stems after them: the last one painted is joined where it ends. */
static void
nets_paint(const struct frame *f)
{
	int above = 1, below = f->box_y + f->box_h + !f->narrow;
	const struct viewmap *map = f->w->map;
	for (size_t i = 0; i < f->m->networks.n; i++) {
		const struct network *net = &f->m->networks.at[i];
		int y = net_is_above(net) ? above++ : below;
		below += net_is_above(net) ? 0 : f->narrow ? 1 : 2;
		bus_paint(f, net, y);
		for (size_t n = f->first; n < f->first + f->shown; n++) {
			const struct node *node = map->nodes.at[n].node;
			for (size_t at = 0; nic_in(node, net->name, &at);) {
				int x = box_x(f, n) + f->box_w - 2 - STEM_STEP * (int)(node->nnics - at);
				if (x > box_x(f, n))
					stem_paint(f, x, y);
			}
		}
		if (net->use == NET_STORAGE)
			luns_stem(f, y);
	}
}

/* ---- machines ---- */

static void
vms_paint(const struct frame *f, const struct area *in, int y, const struct node *node)
{
	const struct viewmap *map = f->w->map;
	for (size_t i = 0; i < map->vms.n && y < in->h; i++) {
		const struct map_row r = { .kind = MAP_VM, .index = i };
		CLEAN_STR text = STR_INIT(256);
		CLEAN_STR state = STR_INIT(64);
		enum role role = ROLE_TEXT;
		if (map->vms.at[i].node != node)
			continue;
		map_row_state(f->w, &r, &state, &role);
		str_addf(&text, "[%s] %s%s ", map->vms.at[i].vm->name, str_text(&state),
			 map_row_is_fresh(f->w, &r) ? glyph(GLYPH_MARK) : "");
		int room = in->w - text_width(str_text(&text));
		if (room > 0)
			pings_bars(f->w, map->vms.at[i].vm->name, room < BARS ? room : BARS, &text);
		if (is_focused(f, MAP_VM, i)) {
			role = ROLE_FOCUS;
			paint_cursor(in, y, 0);
		}
		spot_add(f, in, y, 0, in->w, MAP_VM, i);
		paint_clip(in, y++, 0, in->w, role, str_text(&text), CLIP_END);
	}
}

/* Behind the state, from column x on, or in the rows that the box has to spare. Returns the row
 * below them. */
static int
roles_paint(const struct frame *f, const struct area *in, int x, const struct node *n,
	    const char *roles)
{
	int spare = in->h - 1 - (int)n->nnics - vms_on(f->w->map, n);
	if (f->narrow && (spare < 1 || text_width(roles) <= in->w - x)) {
		paint_clip(in, 0, x, in->w - x, ROLE_DIM, roles, CLIP_END);
		return 1;
	}
	struct area rows = area_rows(in, 1, spare);
	int used = paint_wrap(&rows, 0, ROLE_DIM, roles);
	return 1 + (used < spare ? used : spare);
}

/* Machines beside the picture are named on the line below it. */
static void
hidden_paint(const struct frame *f)
{
	const struct viewmap *map = f->w->map;
	const struct area line = { .y = f->a->y + f->a->h, .x = f->a->x, .h = 1, .w = f->a->w };
	CLEAN_STR names = STR_INIT(1024), text = STR_INIT(1024);
	for (size_t n = 0; n < map->nodes.n; n++)
		if (n < f->first || n >= f->first + f->shown)
			str_addf(&names, "%s%s", names.len ? ", " : "", map->nodes.at[n].node->name);
	if (!names.len)
		return;
	str_addf(&text, _(" Left and Right scroll to: %s "), str_text(&names));
	paint_right(&line, 0, 0, line.w, ROLE_ACCENT, str_text(&text));
}

/* The length of the prefix gives way first, then the middle of the card's name. */
static void
nic_paint(const struct area *in, int y, const struct nic *nic)
{
	CLEANUP(freep) char *address = xstrdup(*nic->address ? nic->address : nic->network);
	if (text_width(nic->name) + 1 + text_width(address) > in->w)
		address[strcspn(address, "/")] = '\0';
	int room = in->w - 1 - text_width(address);
	room = room > in->w / 4 ? room : in->w / 4;
	int x = paint_clip(in, y, 0, room, ROLE_TEXT, nic->name, CLIP_MIDDLE) + 1;
	paint_clip(in, y, x, in->w - x, ROLE_TEXT, address, CLIP_MIDDLE);
}

static void
box_paint(const struct frame *f, size_t index)
{
	const struct map_node *n = &f->w->map->nodes.at[index];
	const struct map_row r = { .kind = MAP_NODE, .index = index };
	const struct area box = {
		.y = f->a->y + f->box_y, .x = f->a->x + box_x(f, index), .h = f->box_h, .w = f->box_w,
	};
	bool focused = is_focused(f, MAP_NODE, index);
	CLEAN_STR title = STR_INIT(256);
	CLEAN_STR state = STR_INIT(64);
	CLEAN_STR roles = STR_INIT(256);
	enum role role = ROLE_TEXT;
	str_addf(&title, "%s%s", n->node->name, map_row_is_fresh(f->w, &r) ? glyph(GLYPH_MARK) : "");
	struct area in = paint_box(&box, focused ? ROLE_ACCENT : ROLE_BORDER, str_text(&title));
	vec_push(&f->draw->spots, ((struct map_spot){ box, MAP_NODE, index }));
	if (focused)
		paint_cursor(&box, 0, 2);
	map_row_state(f->w, &r, &state, &role);
	int x = paint_clip(&in, 0, 0, in.w, role, str_text(&state), CLIP_END) + 1;
	map_roles_add(f->w->map->plan->model, n->node, &roles);
	int y = roles_paint(f, &in, x, n->node, str_text(&roles));
	for (size_t i = 0; i < n->node->nnics; i++)
		nic_paint(&in, y++, &n->node->nics[i]);
	vms_paint(f, &in, y, n->node);
}

/* ---- LUNs ---- */

/* Names are whole up to half of the width; one column is for the sign of a change. */
static void
luns_measure(const struct frame *f, int *ret_name, int *ret_state)
{
	*ret_name = *ret_state = 0;
	for (size_t i = 0; i < f->w->map->luns.n; i++) {
		CLEAN_STR state = STR_INIT(64);
		enum role role;
		int w = text_width(f->w->map->luns.at[i].lun->name) + 1 +
			(f->narrow ? text_width(_("LUN ")) : 0);
		w = w < f->a->w / 2 ? w : f->a->w / 2;
		*ret_name = w > *ret_name ? w : *ret_name;
		map_row_state(f->w, &(struct map_row){ .kind = MAP_LUN, .index = i }, &state, &role);
		w = text_width(str_text(&state));
		*ret_state = w > *ret_state ? w : *ret_state;
	}
}

static void
luns_paint(const struct frame *f)
{
	const struct viewmap *map = f->w->map;
	int y = nets_end(f->m, map, f->narrow);
	struct area in = area_rows(f->a, y, (int)map->luns.n);
	if (!map->luns.n)
		return;
	if (!f->narrow) {
		struct area box = area_rows(f->a, y + 1, BOX_ROWS + (int)map->luns.n);
		in = paint_box(&box, ROLE_BORDER, _("LUNs"));
	}
	int name_w, state_w;
	luns_measure(f, &name_w, &state_w);
	int x = name_w + state_w + 2 * GAP;
	for (size_t i = 0; i < map->luns.n; i++) {
		const struct map_row r = { .kind = MAP_LUN, .index = i };
		CLEAN_STR name = STR_INIT(128);
		CLEAN_STR state = STR_INIT(64);
		CLEAN_STR text = STR_INIT(512);
		enum role role = ROLE_TEXT;
		spot_add(f, &in, (int)i, 0, in.w, MAP_LUN, i);
		map_row_state(f->w, &r, &state, &role);
		map_row_text(f->w, &r, &text);
		str_addf(&name, "%s%s%s", f->narrow ? _("LUN ") : "", map->luns.at[i].lun->name,
			 map_row_is_fresh(f->w, &r) ? glyph(GLYPH_MARK) : "");
		paint_pad(&in, (int)i, 0, name_w, is_focused(f, MAP_LUN, i) ? ROLE_FOCUS : ROLE_TEXT,
			  str_text(&name), CLIP_MIDDLE);
		paint_pad(&in, (int)i, name_w + GAP, state_w, role, str_text(&state), CLIP_END);
		paint_clip(&in, (int)i, x, in.w - x, ROLE_TEXT, str_text(&text), CLIP_END);
		if (is_focused(f, MAP_LUN, i))
			paint_cursor(&in, (int)i, 0);
	}
}

/* The cluster's own address, and the VMs of which nobody knows where they run. */
static void
cluster_paint(const struct frame *f)
{
	const struct map_row r = { .kind = MAP_CLUSTER };
	const struct viewmap *map = f->w->map;
	CLEAN_STR state = STR_INIT(64);
	CLEAN_STR text = STR_INIT(512);
	CLEAN_STR rest = STR_INIT(512);
	enum role role = ROLE_TEXT;
	map_row_state(f->w, &r, &state, &role);
	map_row_text(f->w, &r, &rest);
	str_addf(&text, "%s%s  %s  %s", f->m->cluster.name,
		 map_row_is_fresh(f->w, &r) ? glyph(GLYPH_MARK) : "", str_text(&state), str_text(&rest));
	if (is_focused(f, MAP_CLUSTER, 0)) {
		role = ROLE_FOCUS;
		paint_cursor(f->a, 0, 1);
	}
	int x = 1 + paint_clip(f->a, 0, 1, f->a->w - 1, role, str_text(&text), CLIP_END);
	spot_add(f, f->a, 0, 1, x - 1, MAP_CLUSTER, 0);
	for (size_t i = 0; i < map->vms.n; i++) {
		CLEAN_STR name = STR_INIT(NAME_SIZE + 8);
		if (map->vms.at[i].node)
			continue;
		str_addf(&name, "[%s]", map->vms.at[i].vm->name);
		x += 2;
		if (is_focused(f, MAP_VM, i))
			paint_cursor(f->a, 0, x);
		int used = paint_clip(f->a, 0, x, f->a->w - x, is_focused(f, MAP_VM, i) ? ROLE_FOCUS : ROLE_DIM,
				      str_text(&name), CLIP_END);
		spot_add(f, f->a, 0, x, used, MAP_VM, i);
		x += used;
	}
}

void
mapdraw_done(struct mapdraw *d)
{
	vec_free(&d->spots);
}

/* A VM stands in its node's box. */
const struct map_spot *
mapdraw_at(const struct mapdraw *d, int y, int x)
{
	for (size_t i = d->spots.n; i-- > 0;) {
		const struct area *a = &d->spots.at[i].a;
		if (y >= a->y && y < a->y + a->h && x >= a->x && x < a->x + a->w)
			return &d->spots.at[i];
	}
	return NULL;
}

void
mapdraw_paint(struct mapdraw *d, const struct wizard *w, const struct area *a,
	      const struct map_row *focused)
{
	const struct viewmap *map = w->map;
	struct frame f = { .w = w, .m = &w->ws.model, .a = a, .focused = focused, .draw = d };
	d->spots.n = 0;
	f.narrow = is_narrow(w, a);
	int room = f.narrow ? a->w + GAP - 1 : a->w - LABEL;
	size_t fit = (size_t)(room / ((f.narrow ? BOX_NARROW : BOX_MIN) + GAP));
	fit = fit > map->nodes.n ? map->nodes.n : fit;
	if (focused && focused->kind == MAP_NODE)
		d->first = view_window(map->nodes.n, focused->index, fit, d->first);
	/* the terminal may have grown since it was scrolled */
	if (d->first + fit > map->nodes.n)
		d->first = map->nodes.n - fit;
	f.first = d->first;
	f.shown = fit;
	f.box_w = fit ? room / (int)fit - GAP : BOX_MIN;
	f.box_w = f.box_w > BOX_MAX ? BOX_MAX : f.box_w;
	f.box_y = nets_count(f.m, true) + (f.narrow ? 1 : 2);
	f.box_h = box_rows(map, f.narrow);
	for (size_t n = f.first; n < f.first + f.shown; n++)
		box_paint(&f, n);
	luns_paint(&f);
	nets_paint(&f);
	cluster_paint(&f);
	hidden_paint(&f);
}
