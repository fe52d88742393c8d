/* Draws a scene, and plays a drill as a sequence of scenes. */
#include "training/screens/screens.h"

#include "base/nls.h"
#include "base/text.h"
#include "training/engine/replay.h"
#include "tui/glyph.h"

enum { LAN_ROW = 0, BOX_ROW = 1, BOX_ROWS = 4, STORAGE_ROW = 5, PING_ROW = 6, GAP = 4 };
enum { REPLAY_EVENTS = 6, FRAME_MS = 150, FRAMES = 60 };

/* ---- the map ---- */

static void
cable_paint(const struct area *a, int y, int x, bool cut, enum glyph whole)
{
	paint_text(a, y, x, cut ? ROLE_FAIL : ROLE_BORDER, cut ? "X" : glyph(whole));
}

static void
machine_paint(const struct scene *s, int i, const struct area *a)
{
	const struct scene_machine *m = &s->machines[i];
	int w = (a->w - 2 * GAP) / SCENE_MACHINES, x = i * (w + GAP), plug = x + w - 4;
	struct area rows = area_rows(a, BOX_ROW, BOX_ROWS), box = area_cols(&rows, x, w);
	struct area in = paint_box(&box, ROLE_BORDER, m->name);
	paint_clip(&in, 0, 1, in.w - 1, m->well ? ROLE_OK : ROLE_FAIL, m->state, CLIP_END);
	if (i == SCENE_SERVER)
		paint_text(&in, 1, 1, ROLE_DIM, _("storage server"));
	if (i == s->host)
		paint_textf(&in, 1, 1, scene_answers(s) ? ROLE_ACCENT : ROLE_FAIL, "VM %s", s->vm);
	cable_paint(a, LAN_ROW, plug, m->cut[CABLE_LAN], GLYPH_TEE_TOP);
	cable_paint(a, BOX_ROW, plug, m->cut[CABLE_LAN], GLYPH_TEE_BOTTOM);
	cable_paint(a, STORAGE_ROW - 1, plug, m->cut[CABLE_STORAGE], GLYPH_TEE_TOP);
	cable_paint(a, STORAGE_ROW, plug, m->cut[CABLE_STORAGE], GLYPH_TEE_BOTTOM);
	for (int k = 0; i < SCENE_SERVER && k < GAP / 2; k++)
		cable_paint(a, BOX_ROW + 1, i ? x - 1 - k : x + w + k, m->cut[CABLE_HEARTBEAT],
			    GLYPH_H);
	if (!i)
		paint_text(a, BOX_ROW + 2, w + 1, ROLE_DIM, "HB");
}

static void
pings_paint(const struct scene *s, const struct area *a, size_t span_s)
{
	int x = paint_text(a, PING_ROW, 0, ROLE_TEXT, "ping ");
	size_t w = a->w > x ? (size_t)(a->w - x) : 1, n = s->lost_ms.n, each = span_s / w + 1;
	for (size_t at = !span_s && n > w ? n - w : 0; at < n; at += each, x++) {
		bool lost = false;
		for (size_t i = at; i < n && i < at + each; i++)
			lost |= s->lost_ms.at[i] > 0;
		paint_text(a, PING_ROW, x, lost ? ROLE_FAIL : ROLE_OK,
			   glyph(lost ? GLYPH_PING_LOST : GLYPH_PING_OK));
	}
}

void
scene_map_paint(const struct scene *s, const struct area *a)
{
	paint_rule(a, LAN_ROW, ROLE_BORDER, _("LAN, clients"));
	paint_rule(a, STORAGE_ROW, ROLE_BORDER, _("storage"));
	for (int i = 0; i < SCENE_MACHINES; i++)
		machine_paint(s, i, a);
}

void
scene_paint(const struct scene *s, const struct area *a, size_t span_s)
{
	CLEAN_STR client = STR_INIT(512);
	scene_map_paint(s, a);
	pings_paint(s, a, span_s);
	str_addf(&client, "%2zu:%02zu  ", s->lost_ms.n / 60, s->lost_ms.n % 60);
	scene_client_words(s, &client);
	paint_clip(a, PING_ROW + 1, 0, a->w, scene_answers(s) ? ROLE_OK : ROLE_FAIL,
		   str_text(&client), CLIP_END);
}

void
scene_events_paint(const struct scene *s, const struct area *a)
{
	size_t rows = a->h > 0 ? (size_t)a->h : 0;
	size_t first = s->events.n > rows ? s->events.n - rows : 0;
	for (size_t i = first; i < s->events.n; i++) {
		CLEAN_STR text = STR_INIT(1024);
		scene_event_words(&s->events.at[i], &text);
		paint_clip(a, (int)(i - first), 0, a->w, ROLE_TEXT, str_text(&text), CLIP_END);
	}
}

/* ---- a drill ---- */

static const struct played *
played_now(const struct replayer *r)
{
	return r->on && r->t->tutor.ex ? tutor_replay(&r->t->tutor, r->drill) : NULL;
}

static void
frame_next(void *ctx)
{
	struct replayer *r = ctx;
	const struct played *p = played_now(r);
	r->timer = 0;
	if (!p || r->at_s >= replay_length(p))
		return;
	r->at_s += replay_length(p) / FRAMES + 1;
	r->timer = loop_timer_add(r->t->loop, FRAME_MS, frame_next, r);
	app_refresh(r->t->app);
}

void
replayer_stop(struct replayer *r)
{
	loop_timer_del(r->t->loop, r->timer);
	*r = (struct replayer){ .t = r->t };
}

void
replayer_start(struct replayer *r, size_t drill)
{
	replayer_stop(r);
	r->on = tutor_replay(&r->t->tutor, drill) != NULL;
	r->drill = drill;
	if (r->on)
		r->timer = loop_timer_add(r->t->loop, FRAME_MS, frame_next, r);
}

/* To the end of this drill, then to the next, and then off. */
static void
replayer_skip(struct replayer *r)
{
	const struct played *p = played_now(r);
	if (p && r->at_s < replay_length(p))
		r->at_s = replay_length(p);
	else
		replayer_start(r, r->drill + 1);
}

bool
replayer_key(struct replayer *r, const struct key *k)
{
	if (r->on && k->action == ACTION_MARK) {
		replayer_skip(r);
		return true;
	}
	replayer_stop(r);
	if (k->action != ACTION_MAP)
		return false;
	replayer_start(r, 0);
	return r->on;
}

int
replayer_paint(struct replayer *r, const struct area *a)
{
	const struct played *p = played_now(r);
	struct area events = area_rows(a, SCENE_ROWS + 1, REPLAY_EVENTS);
	struct scene scene;
	if (!p)
		return 0;
	CLEANUP(freep) char *title = xasprintf(_("Drill %zu of %zu: %s"), r->drill + 1,
					       r->t->tutor.ex->drills.n, p->title);
	replay_scene(r->t->tutor.stage, p, r->at_s, &scene);
	scene_paint(&scene, a, replay_length(p));
	paint_rule(a, SCENE_ROWS, ROLE_TITLE, title);
	scene_events_paint(&scene, &events);
	paint_rule(a, SCENE_ROWS + REPLAY_EVENTS + 1, ROLE_BORDER, NULL);
	scene_done(&scene);
	return SCENE_ROWS + REPLAY_EVENTS + 2;
}
