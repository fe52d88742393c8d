/* "Quorum move" and "Add storage": a list of LUNs, a form for a new one, a question, the review. */
#include "screens/panels/lunguidedialog.h"

#include "base/nls.h"
#include "screens/cockpit/screen.h"
#include "screens/screens.h"
#include "tui/dialog.h"
#include "tui/formdialog.h"
#include "tui/list.h"
#include "wizard/lunguide.h"
#include "wizard/lunlook.h"

enum { COLUMNS = 64, ROWS_BESIDES = 5 };

/* The list stays below the dialogs, which borrow its guide. */
struct guide_screen {
	struct screen screen;
	struct lun_guide guide;
	struct lunlook *look;
	struct list list;
	uint64_t timer;
};

static void
save_answered(void *ctx, const struct dialog_answer *answer)
{
	struct guide_screen *s = ctx;
	struct wizard *w = s->guide.w;
	struct err err = { 0 };

	if (!answer->yes)
		return;
	if (lun_guide_save(&s->guide, &err)) {
		wizard_error(w, &err);
		return;
	}
	CLEANUP(freep) char *path = xstrdup(w->ws.path);

	s->look = lunlook_free(s->look);
	if (screen_cockpit_is_open(w) || wizard_opens_in_cockpit(w)) {
		lun_guide_apply(&s->guide);
		return;
	}
	screen_cluster(w, path, w->ws.world);
	chapters_review_after_check(w);
}

static void
save_ask(void *ctx)
{
	struct guide_screen *s = ctx;
	CLEAN_STR text = STR_INIT(4096);
	struct err err = { 0 };

	s->timer = 0;
	if (lun_guide_describe(&s->guide, &text, &err)) {
		wizard_error(s->guide.w, &err);
		return;
	}
	dialog_open(s->guide.w->app, &(struct dialog_spec){
		.kind = DIALOG_CONFIRM, .title = lun_guide_title(&s->guide), .harmless = true,
		.text = str_text(&text), .go = _("Save and preview"), .back = _("Back"),
		.done = save_answered, .ctx = s,
	});
}

/* The question opens once the form has closed. */
static int
form_accept(void *ctx, struct err *err)
{
	struct guide_screen *s = *(struct guide_screen **)ctx;
	CLEAN_STR unused = STR_INIT(4096);

	if (lun_guide_describe(&s->guide, &unused, err))
		return E_INPUT;
	s->timer = loop_timer_add(s->guide.w->loop, 0, save_ask, s);
	return 0;
}

static void
form_open(struct guide_screen *s)
{
	struct lun_guide *g = &s->guide;
	struct form_field rows[LUN_GUIDE_FIELDS];
	struct guide_screen **ctx = xcalloc(1, sizeof *ctx);

	*ctx = s;
	for (size_t i = 0; i < g->nfields; i++)
		rows[i] = (struct form_field){ g->fields[i]->key, lun_guide_label(g->fields[i]),
					       _(g->fields[i]->help), FORM_TEXT,
					       FORM_CHARS(g->texts[i]) };
	form_dialog_open(g->w->app, &(struct form_dialog_spec){
		.title = lun_guide_title(g), .fields = rows, .nfields = g->nfields,
		.proposes = true,
		.accept = form_accept, .take_ctx = ctx,
	});
}

/* ---- the list ---- */

static size_t
offer_count(void *ctx)
{
	return ((struct guide_screen *)ctx)->guide.noffers;
}

static void
offer_cell(void *ctx, size_t row, int column, struct str *out, enum role *role)
{
	(void)column;
	(void)role;
	str_add(out, ((struct guide_screen *)ctx)->guide.offers[row].label);
}

static void
looked(void *ctx)
{
	struct guide_screen *s = ctx;

	if (!s->look || lunlook_runs(s->look))
		return;
	lun_guide_found(&s->guide, lunlook_rows(s->look));
	app_refresh(s->guide.w->app);
}

static const char *
guide_hint(struct screen *screen)
{
	const struct guide_screen *s = (struct guide_screen *)screen;

	if (s->look && lunlook_runs(s->look))
		return _("Reading the targets; nothing is written to them.");
	if (s->look && lunlook_error(s->look))
		return lunlook_error(s->look)->what;
	return _("Enter selects this LUN; Esc cancels.");
}

static void
guide_paint(struct screen *screen, const struct area *a)
{
	struct guide_screen *s = (struct guide_screen *)screen;
	struct area box = paint_box(a, ROLE_BORDER, lun_guide_title(&s->guide));
	struct area in = area_cols(&box, 1, box.w - 2);
	CLEAN_STR intro = STR_INIT(1024);

	lun_guide_intro(&s->guide, &intro);
	struct area list = area_rows(&in, paint_wrap(&in, 0, ROLE_TEXT, str_text(&intro)) + 1, -1);

	list_paint(&s->list, &list, true);
}

static void
guide_size(struct screen *screen, int *h, int *w)
{
	int rows = (int)offer_count(screen) + ROWS_BESIDES;

	*h = rows < *h ? rows : *h;
	*w = COLUMNS < *w ? COLUMNS : *w;
}

static bool
guide_key(struct screen *screen, const struct key *k)
{
	struct guide_screen *s = (struct guide_screen *)screen;

	if (s->timer || list_key(&s->list, k))
		return true;
	if (k->action == ACTION_CANCEL) {
		app_close(screen->app, screen);
		return true;
	}
	if ((k->action != ACTION_ENTER && k->action != ACTION_NEXT) ||
	    list_focus(&s->list) == LIST_NONE)
		return false;
	lun_guide_choose(&s->guide, (size_t)list_focus(&s->list));
	if (lun_guide_adds(&s->guide))
		form_open(s);
	else
		save_ask(s);
	return true;
}

static void
guide_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_add_as(set, ACTION_ENTER, _("Select"));
}

static bool
guide_editing(struct screen *screen)
{
	return list_editing(&((struct guide_screen *)screen)->list);
}

static void
guide_close(struct screen *screen)
{
	struct guide_screen *s = (struct guide_screen *)screen;

	loop_timer_del(s->guide.w->loop, s->timer);
	if (s->look)
		lunlook_free(s->look);
	list_done(&s->list);
	free(s);
}

void
screen_lun_guide(struct wizard *w, enum lun_use use)
{
	static const struct screen_ops ops = {
		.hint = guide_hint, .paint = guide_paint, .key = guide_key, .size = guide_size,
		.actions = guide_actions, .editing = guide_editing, .close = guide_close,
	};
	static const struct list_ops rows = { .count = offer_count, .cell = offer_cell };
	static const struct list_column column = { .min = 10, .clip = CLIP_END };
	struct err err = { 0 };

	if (chapters_show_extra(w, use))
		return;
	struct guide_screen *s = xcalloc(1, sizeof *s);

	if (lun_guide_init(&s->guide, w, use, &err)) {
		wizard_error(w, &err);
		free(s);
		return;
	}
	s->screen.ops = &ops;
	list_init(&s->list, &rows, s, &column, 1);
	s->look = lunlook_new(w, looked, s);
	looked(s);
	app_push(w->app, &s->screen);
}
