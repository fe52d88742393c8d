/* The drill screen during "Watch a failover": one sentence, a row for each node, and the chart. */
#include "screens/drill-show.h"

#include "base/nls.h"
#include "base/text.h"
#include "engine/view/wording.h"
#include "screens/cockpit/screen.h"
#include "screens/screens.h"
#include "tui/glyph.h"
#include "wizard/demo.h"

enum {
	TEXT_MAX = 1024,
	GAP = 2,
	STATE_COLUMNS = 16,
	SPACED_FROM = 18, /* rows within the frame, from which blank rows part the sections */
	EVENTS_FROM = 18, /* rows of the chart, from which it lists its events */
	AROUND_MS = 12000, /* on the chart, before and after the downtime together */
	SCALE_STEP_MS = 100, /* the time of one column is a multiple of this */
};

/* ---- buttons ---- */

static const struct {
	const char *label, *hint;
} buttons[SHOW_BUTTONS] = {
	{ N_("Again"), N_("Cuts the power of the node that now runs the measured VM.") },
	{ N_("Break it yourself"),
	  N_("Opens the sandbox, where you pull cables and cut the power.") },
	{ N_("Open the cockpit >"),
	  N_("Shows this cluster, where you move, create and stop VMs.") },
};

static void
button_press(struct wizard *w, enum show_button button)
{
	if (button == BUTTON_COCKPIT) {
		screen_cockpit(w);
	} else if (button == BUTTON_AGAIN) {
		demo_play(w, DEMO_FAILOVER);
	} else {
		while (app_depth(w->app) > 1)
			app_close(w->app, app_top(w->app));
		w->setup.sandbox(w);
	}
}

bool
show_key(struct show_buttons *b, const struct key *k)
{
	if (activity_runs(b->w))
		return false;
	switch (k->action) {
	case ACTION_LEFT: case ACTION_BACKTAB:
		b->focus = (b->focus + SHOW_BUTTONS - 1) % SHOW_BUTTONS;
		return true;
	case ACTION_RIGHT: case ACTION_TAB:
		b->focus = (b->focus + 1) % SHOW_BUTTONS;
		return true;
	case ACTION_ENTER: button_press(b->w, b->focus); return true;
	case ACTION_NEXT: button_press(b->w, BUTTON_COCKPIT); return true;
	case ACTION_RETRY: button_press(b->w, BUTTON_AGAIN); return true;
	default: return false;
	}
}

const char *
show_hint(const struct show_buttons *b)
{
	if (activity_runs(b->w))
		return _("The simulated clock runs fast. s skips to the result.");
	return _(buttons[b->focus].hint);
}

static void
button_hit(void *ctx, int y, int x)
{
	struct show_buttons *b = ctx;

	(void)y;
	for (b->focus = 0; b->focus + 1 < SHOW_BUTTONS && x >= b->ends[b->focus];)
		b->focus++;
	button_press(b->w, b->focus);
}

static void
buttons_paint(struct show_buttons *b, const struct area *row)
{
	int x = 0;

	for (enum show_button i = 0; i < SHOW_BUTTONS; i++) {
		CLEANUP(freep) char *text = xasprintf("[ %s ]", _(buttons[i].label));

		if (i == BUTTON_COCKPIT)
			x = row->w - text_width(text);
		if (i == b->focus)
			paint_cursor(row, 0, x + 2);
		x += paint_text(row, 0, x, i == b->focus ? ROLE_FOCUS : ROLE_BUTTON, text) + GAP;
		b->ends[i] = x;
	}
	paint_target(row, button_hit, b);
}

/* ---- nodes ---- */

/* Its own VMs, then those that it has taken over. Returns the columns that they take. */
static int
vms_paint(const struct failover_show *f, const struct node *n, const struct area *row)
{
	const struct show_vm *one;
	int x = 0;

	for (int arrived = 0; arrived < 2; arrived++)
		vec_each(one, &f->vms) {
			if (one->node != n || (one->lost && n != f->victim) != arrived)
				continue;
			enum role role = arrived ? (one->back ? ROLE_CHANGED : ROLE_BUSY)
					 : one->lost && f->stage != SHOW_COUNTDOWN ? ROLE_FAIL
										   : ROLE_TEXT;
			CLEANUP(freep) char *name = xasprintf("%s%s", arrived ? "+" : "",
							      one->vm->name);

			x += paint_clip(row, 0, x, row->w - x, role, name, CLIP_END) + 1;
		}
	return x;
}

/* Returns the rows that they take. */
static int
nodes_paint(const struct failover_show *f, const struct area *a)
{
	const struct model *m = &f->x->w->ws.model;
	const struct node *n;
	int y = 0, names = 0;

	vec_each(n, &m->nodes)
		if ((n->roles & ROLE_HYPERVISOR) && text_width(n->name) > names)
			names = text_width(n->name);
	vec_each(n, &m->nodes) {
		struct area line = area_rows(a, y, 1);
		struct area vms = area_cols(&line, names + GAP + STATE_COLUMNS, -1);
		enum role role;

		if (!(n->roles & ROLE_HYPERVISOR))
			continue;
		const char *word = show_node_word(f, n, &role);

		paint_text(&line, 0, 0, ROLE_TITLE, n->name);
		if (f->victim)
			paint_text(&line, 0, names + GAP, role, word);
		if (f->victim && !vms_paint(f, n, &vms))
			paint_text(&vms, 0, 0, ROLE_DIM, _("no VM"));
		y++;
	}
	return y;
}

/* ---- the whole ---- */

/* The clock while it runs, then the verdict. */
static void
corner_paint(const struct failover_show *f, const struct drill_view *v, const struct area *a)
{
	CLEAN_STR time = STR_INIT(64);

	if (!f->x->runs) {
		paint_label_right(a, 0, v->verdict == DRILL_PASSED ? ROLE_CHANGED : ROLE_WARN,
				  activity_verdict(f->x, v));
	} else if (v->deed_ms && f->stage != SHOW_OVER) {
		duration_add(&time, (loop_now_ms(f->x->w->loop) - v->deed_ms) / 1000 * 1000);
		paint_label_right(a, 0, ROLE_BUSY, str_text(&time));
	}
}

/* The scale is chosen so that the predicted downtime and its margin fit the width of the chart,
 * which then does not scroll during the drill. */
static void
chart_paint(struct strip *chart, const struct drill_view *v, const struct area *a)
{
	if (v->predicted.outage_ms > 0 && a->w > 0)
		chart->per_column_ms =
			(int)((v->predicted.outage_ms + AROUND_MS) / a->w / SCALE_STEP_MS + 1) *
			SCALE_STEP_MS;
	chart->fitting = false;
	chart->follow = chart->tall = true;
	chart->bare = a->h < EVENTS_FROM;
	strip_paint(chart, a, false);
}

void
show_paint(const struct failover_show *f, struct show_buttons *b, const struct area *a)
{
	CLEAN_STR title = STR_INIT(TEXT_MAX), text = STR_INIT(TEXT_MAX);
	struct drill_view v;

	drill_view(f->x->drill, &v);
	str_add(&title, v.task->step->title);
	if (f->victim)
		str_addf(&title, " %s %s", glyph(GLYPH_DOT), f->victim->name);
	struct area box = paint_box(a, ROLE_BORDER, title.s), in = area_cols(&box, 1, -2);
	enum role role = show_headline_add(&text, f);
	int space = in.h >= SPACED_FROM;
	int y = paint_wrap(&in, 0, role, str_text(&text));

	corner_paint(f, &v, a);
	if (f->victim && space)
		paint_clip(&in, y, 0, in.w, ROLE_TEXT, show_explanation(f), CLIP_END);
	y += 2 * space;
	struct area nodes = area_rows(&in, y, -1);

	y += nodes_paint(f, &nodes) + space;
	str_clear(&title);
	str_addf(&title, _("Replies from %s"), v.args->vm);
	paint_divider(a, ++y, title.s);
	struct area chart = area_rows(&in, y, -2 - space), last = area_rows(&in, in.h - 1, 1);

	if (f->x->strip.samples.n)
		chart_paint(&f->x->strip, &v, &chart);
	else
		paint_wrap(&chart, 0, ROLE_DIM,
			   _("A client pings this VM, to measure its downtime."));
	if (!f->x->runs)
		buttons_paint(b, &last);
}
