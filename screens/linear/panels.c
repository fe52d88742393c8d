/* Wanted and found values in sentences, and the questions of "Quorum move" and "Add storage". */
#include "screens/linear/panels.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/panel.h"
#include "screens/linear/cockpit.h"

void
linear_panel_say(const struct linear *l, const struct chapter *chapter)
{
	struct panel panel = { 0 };
	const struct panel_row *row;

	panel_fill(&panel, l->w.view, wizard_verdict(&l->w), chapter);
	vec_each(row, &panel.rows) {
		CLEAN_STR line = STR_INIT(4096);

		panel_row_add(&line, row);
		linear_say(str_text(&line));
	}
	panel_done(&panel);
}

/* ---- the guides: their pages take each other's place ---- */

static void
page_swap(struct linear *l, const struct page *p)
{
	l->depth--;
	page_push(l, p);
}

static void
save_show(struct linear *l)
{
	(void)l;
	linear_prompt(_("Save and preview? yes or no [no]:"));
}

static void
save_answer(struct linear *l, const char *text)
{
	struct err err = { 0 };

	if (!notation_agrees(text)) {
		page_back(l);
		return;
	}
	if (lun_guide_save(&l->guide, &err)) {
		wizard_error(&l->w, &err);
		page_back(l);
		return;
	}
	if (linear_cockpit_return(l)) {
		lun_guide_apply(&l->guide);
		return;
	}
	CLEANUP(freep) char *path = xstrdup(l->w.ws.path);

	l->depth = 1; /* the first page */
	linear_open(l, path, l->w.ws.world);
	l->review_next = wizard_checking(&l->w);
}

static void
save_ask(struct linear *l)
{
	static const struct page page = { save_show, save_answer };
	CLEAN_STR text = STR_INIT(4096);
	struct err err = { 0 };

	if (!lun_guide_describe(&l->guide, &text, &err)) {
		linear_say(str_text(&text));
		page_swap(l, &page);
		return;
	}
	wizard_error(&l->w, &err);
	l->guide_field = 0;
	page_show(l);
}

static void
field_ask(struct linear *l)
{
	const struct lun_guide *g = &l->guide;
	CLEANUP(freep) char *prompt = xasprintf(_("%s [%s]:"), _(g->fields[l->guide_field]->label),
						g->texts[l->guide_field]);

	linear_prompt(prompt);
}

static void
field_answer(struct linear *l, const char *text)
{
	if (*text)
		str_put(l->guide.texts[l->guide_field], sizeof *l->guide.texts, text);
	if (++l->guide_field < l->guide.nfields)
		page_show(l);
	else
		save_ask(l);
}

static void
offers_show(struct linear *l)
{
	CLEAN_STR intro = STR_INIT(1024);

	lun_guide_intro(&l->guide, &intro);
	linear_say(str_text(&intro));
	for (size_t i = 0; i < l->guide.noffers; i++)
		printf("  %zu  %s\n", i + 1, l->guide.offers[i].label);
	linear_prompt("[1]:");
}

static void
offers_answer(struct linear *l, const char *text)
{
	static const struct page field_page = { field_ask, field_answer };
	size_t n = linear_number(*text ? text : "1", l->guide.noffers);

	if (!n) {
		linear_refuse(l);
		return;
	}
	lun_guide_choose(&l->guide, n - 1);
	l->guide_field = 0;
	if (lun_guide_adds(&l->guide))
		page_swap(l, &field_page);
	else
		save_ask(l);
}

static void
looked(void *ctx)
{
	static const struct page page = { offers_show, offers_answer };
	struct linear *l = ctx;

	if (lunlook_runs(l->look))
		return;
	if (lunlook_error(l->look))
		linear_say(lunlook_error(l->look)->what);
	lun_guide_found(&l->guide, lunlook_rows(l->look));
	l->look = lunlook_free(l->look);
	l->waiting = false;
	page_push(l, &page);
	linear_resume(l);
}

static void
pending_show(struct linear *l)
{
	const struct lun_change *c = &l->guide.pending;
	CLEAN_STR text = STR_INIT(4096);

	str_addf(&text, "%s%s%s. ", lun_guide_title(&l->guide), _(": "), lun_guide_name(&l->guide));
	lun_change_describe(c, &text);
	str_addc(&text, ' ');
	lun_change_witness_add(&l->w, c, &text);
	linear_say(str_text(&text));
	printf("  1  %s\n", c->use == LUN_QUORUM ? _("Resume move") : _("Resume change"));
	if (c->state == LUN_CHANGE_BEGUN && !lun_change_has_released(&l->w, c))
		printf("  2  %s\n", c->use == LUN_QUORUM ? _("Cancel move") : _("Cancel change"));
	linear_prompt("[1]:");
}

/* A change ends in the cockpit. */
static void
pending_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(*text ? text : "1", 2);
	struct err err = { 0 };

	if (!n) {
		linear_refuse(l);
	} else if (n == 1 ? lun_change_resume(&l->w, &l->guide.pending, &err)
			  : lun_change_cancel(&l->w, &l->guide.pending, &err)) {
		wizard_error(&l->w, &err);
		page_back(l);
	} else if (!linear_cockpit_return(l)) {
		linear_cockpit_enter(l);
	}
}

static void
guide_begin(struct linear *l, enum lun_use use)
{
	static const struct page pending_page = { pending_show, pending_answer };
	struct lun_change pending;
	struct err err = { 0 };

	lun_change_find(&l->w, &pending);
	if (lun_change_is_pending(&l->w, &pending) && !l->w.running) {
		lun_guide_load(&l->guide, &l->w, &pending);
		page_push(l, &pending_page);
		return;
	}
	if (lun_guide_init(&l->guide, &l->w, use, &err)) {
		wizard_error(&l->w, &err);
		page_show(l);
		return;
	}
	l->waiting = true;
	l->look = lunlook_new(&l->w, looked, l);
	if (lunlook_runs(l->look))
		linear_say(_("Reading the targets; nothing is written to them."));
	else
		looked(l);
}

bool
linear_panel_command(struct linear *l, const char *text)
{
	if (!strcmp(text, "values")) {
		linear_panel_say(l, NULL);
		linear_prompt("[q]:");
	} else if (!strcmp(text, "quorum")) {
		guide_begin(l, LUN_QUORUM);
	} else if (!strcmp(text, "storage")) {
		guide_begin(l, LUN_VM);
	} else {
		return false;
	}
	return true;
}
