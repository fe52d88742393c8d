/* The panels under a host. Its user gets only what is listed here, so that a new key, button or
 * field of the wizard leads such a user to no file, no shell and no other machine. */
#include "screens/panels/panel-host.h"

#include <string.h>
#include "base/nls.h"
#include "tui/glyph.h"

static const bool allowed_actions[ACTION__COUNT] = {
	[ACTION_HELP] = true, [ACTION_GUIDE] = true, [ACTION_EXPLAIN] = true, [ACTION_MAP] = true,
	[ACTION_RECHECK] = true, [ACTION_BACK] = true, [ACTION_QUIT] = true, [ACTION_CANCEL] = true,
	[ACTION_STOP] = true, [ACTION_REDRAW] = true, [ACTION_UP] = true, [ACTION_DOWN] = true,
	[ACTION_LEFT] = true, [ACTION_RIGHT] = true, [ACTION_PAGE_UP] = true,
	[ACTION_PAGE_DOWN] = true, [ACTION_HOME] = true, [ACTION_END] = true, [ACTION_TAB] = true,
	[ACTION_BACKTAB] = true, [ACTION_ENTER] = true, [ACTION_MARK] = true, [ACTION_NODE] = true,
	[ACTION_WRAP] = true, [ACTION_BACKSPACE] = true, [ACTION_DELETE] = true,
	[ACTION_ERASE_WORD] = true, [ACTION_ERASE_REST] = true, [ACTION_ERASE_LINE] = true,
};

/* These mean something else on other screens. The host takes them on the panel. */
static const bool host_actions[ACTION__COUNT] = {
	[ACTION_HINT] = true, [ACTION_SOLUTION] = true, [ACTION_UNDO] = true,
};

static const bool allowed_presses[PRESS__COUNT] = {
	[PRESS_TASKS] = true, [PRESS_APPLY] = true, [PRESS_RETRY] = true, [PRESS_CHECK] = true,
	[PRESS_OWN_MIDDLE] = true, [PRESS_OWN_RIGHT] = true,
};

/* The pages whose own right button is offered. A field is open only if the host names it. */
static const char allowed_buttons[] = "add-storage quorum";

bool
wizard_host_allows(const struct wizard *w, enum action action)
{
	return allowed_actions[action] || (host_actions[action] && app_top(w->app) == w->chapters);
}

size_t
host_page(const struct chapters *s, size_t wanted)
{
	for (size_t page = 0; s->w->setup.host && page < panel_pages(s); page++)
		if (!strcmp(page_id(s, page), s->w->setup.host->page))
			return page;
	return wanted;
}

/* ---- buttons ---- */

static void
button_press(struct chapters *s, bool right)
{
	const struct wizard_host *host = s->w->setup.host;
	struct host_button b;

	if (host->button(host->ctx, right, &b))
		b.press(host->ctx);
}

static void
right_press(struct chapters *s)
{
	button_press(s, true);
}

static void
middle_press(struct chapters *s)
{
	button_press(s, false);
}

bool
host_button(struct chapters *s, enum panel_focus which, struct page_button *ret, bool *closed)
{
	const struct wizard_host *host = s->w->setup.host;
	struct host_button b;

	*closed = host && (which != ON_NEXT || !word_in(allowed_buttons, host->page));
	if (!host || which < ON_MIDDLE || panel_is_busy(s) || s->settings.draft ||
	    !host->button(host->ctx, which == ON_NEXT, &b))
		return false;
	*ret = (struct page_button){
		.label = b.label, .hint = b.hint,
		.press = which == ON_NEXT ? right_press : middle_press,
	};
	return true;
}

enum press
host_press(struct chapters *s, enum press wanted)
{
	return !s->w->setup.host || allowed_presses[wanted] ? wanted : PRESS_NOTHING;
}

/* ---- fields ---- */

void
host_fields_update(struct chapters *s)
{
	const struct wizard_host *host = s->w->setup.host;

	for (size_t i = 0; host && i < s->form.nfields; i++) {
		struct form_field *f = &s->fields[i];
		enum host_field how = f->id ? host->field(host->ctx, f->id) : HOST_LOCKED;

		if (how == HOST_WRONG && !panel_is_extra(s))
			f->read_only = panel_is_busy(s);
		f->read_only |= how == HOST_LOCKED || f->type == FORM_BUTTON;
		f->blank = how == HOST_BLANK && (!f->read_only || s->w->running);
		f->empty = f->blank ? "" : f->empty;
		f->locked = NULL; /* its advice is about keys and chapters that are closed */
	}
}

void
host_field_stored(void *chapters, const struct form_field *f, const char *text)
{
	struct chapters *s = chapters;
	const struct wizard_host *host = s->w->setup.host;

	if (!host || !f->id || f->type == FORM_SECRET)
		return;
	host->stored(host->ctx, f->id, text);
	host_fields_update(s);
}

bool
host_blank_focus(struct chapters *s)
{
	panel_form_update(s);
	for (size_t i = 0; i < s->form.nfields; i++) {
		const struct form_field *f = &s->fields[i];

		if (f->blank && !f->read_only && (!f->when || f->when(f))) {
			s->focus = ON_FORM;
			return form_focus_on(&s->form, f->id);
		}
	}
	return false;
}

/* ---- the strip ---- */

void
host_paint(struct chapters *s, const struct area *a)
{
	const struct wizard_host *host = s->w->setup.host;

	if (!host) {
		panel_paint(s, a);
		return;
	}
	paint_box(a, ROLE_BORDER, NULL);
	int y = host->paint(host->ctx, a, s->focus == ON_FORM) + 1;
	struct area rest = area_rows(a, y, -1);

	panel_paint(s, &rest);
	paint_text(a, y, 0, ROLE_BORDER, glyph(GLYPH_TEE_LEFT));
	paint_text(a, y, a->w - 1, ROLE_BORDER, glyph(GLYPH_TEE_RIGHT));
}
