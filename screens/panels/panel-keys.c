/* The keys of a panel, by where its focus is. */
#include "screens/panels/page.h"

bool
panel_form_enter(struct chapters *s, bool last)
{
	if (!panel_form_update(s))
		return false;
	s->focus = ON_FORM;
	form_focus_end(&s->form, last);
	form_propose(&s->form, 0);
	return true;
}

static bool
form_side_key(struct chapters *s, const struct key *k)
{
	bool up = k->action == ACTION_UP || k->action == ACTION_BACKTAB;
	bool down =
		k->action == ACTION_DOWN || k->action == ACTION_TAB || k->action == ACTION_ENTER;
	bool pages = k->action == ACTION_PAGE_UP || k->action == ACTION_PAGE_DOWN;

	if ((up || down) && !s->form.open && !form_commit(&s->form))
		return true;
	if ((!pages || s->form.open) && form_key(&s->form, k))
		return true;
	if (down || k->action == ACTION_CANCEL)
		s->focus = ON_NEXT;
	else if (k->action == ACTION_BACKTAB)
		s->focus = ON_RAIL;
	return up || down || k->action == ACTION_CANCEL;
}

static bool
rail_side_key(struct chapters *s, const struct key *k)
{
	switch (k->action) {
	case ACTION_UP: panel_go(s, s->page - 1); return true;
	case ACTION_DOWN: panel_go(s, s->page + 1); return true;
	case ACTION_HOME: panel_go(s, 0); return true;
	case ACTION_END: panel_go(s, panel_pages(s) - 1); return true;
	case ACTION_RIGHT: panel_press(s, PRESS_TASKS); return true;
	case ACTION_ENTER: case ACTION_BACKTAB: s->focus = ON_NEXT; return true;
	case ACTION_TAB:
		if (!panel_form_enter(s, false))
			s->focus = ON_NEXT;
		return true;
	default:
		return false;
	}
}

static bool
button_side_key(struct chapters *s, const struct key *k)
{
	switch (k->action) {
	case ACTION_ENTER:
	case ACTION_MARK:
		if (s->focus == ON_BACK)
			panel_back(s);
		else
			panel_press(s, s->focus == ON_NEXT ? panel_right(s) : panel_middle(s));
		return true;
	case ACTION_LEFT:
		s->focus = s->focus == ON_BACK ? ON_RAIL : s->focus - 1;
		return true;
	case ACTION_BACKTAB:
		if (s->focus != ON_BACK || !panel_form_enter(s, true))
			s->focus = s->focus == ON_BACK ? ON_RAIL : s->focus - 1;
		return true;
	case ACTION_RIGHT:
		s->focus += s->focus != ON_NEXT;
		return true;
	case ACTION_TAB:
		s->focus = s->focus == ON_NEXT ? ON_RAIL : s->focus + 1;
		return true;
	case ACTION_UP:
		if (panel_form_enter(s, false))
			return true;
		s->focus = ON_RAIL;
		return rail_side_key(s, k);
	case ACTION_DOWN:
	case ACTION_HOME:
	case ACTION_END:
		s->focus = ON_RAIL;
		return rail_side_key(s, k);
	default:
		return false;
	}
}

/* The other keys belong to chapters.c, and see the file with the edited settings. */
static bool
common_key(struct chapters *s, const struct key *k)
{
	switch (k->action) {
	case ACTION_PAGE_UP: panel_go(s, s->page - 1); return true;
	case ACTION_PAGE_DOWN: panel_go(s, s->page + 1); return true;
	case ACTION_CHAPTERS:
	case ACTION_CANCEL:
		if (s->focus == ON_RAIL && k->action == ACTION_CANCEL)
			return false;
		if (panel_form_commit(s, false))
			s->focus = ON_RAIL;
		return true;
	case ACTION_NEXT:
		if (!panel_form_commit(s, false))
			return true;
		if (!panel_is_extra(s) || !panel_has_cluster(s))
			return false;
		panel_press(s, panel_right(s) == PRESS_APPLY || panel_right(s) == PRESS_RETRY
				       ? PRESS_PREVIEW : panel_right(s));
		return true;
	case ACTION_RETRY:
		if (panel_trouble(s))
			panel_press(s, panel_right(s));
		return panel_trouble(s) || s->w->running;
	case ACTION_APPLY: case ACTION_RECHECK: case ACTION_EDIT: case ACTION_COCKPIT:
	case ACTION_DRILLS: case ACTION_UNDO: case ACTION_FIND:
	case ACTION_PROBLEMS:
		return !panel_save(s) || (k->action == ACTION_RECHECK && wizard_checking(s->w));
	default:
		return false;
	}
}

bool
panel_key(struct chapters *s, const struct key *k)
{
	const struct page_type *type = page_type(s, s->page);

	panel_form_update(s);
	if (type->key && type->key(s, k))
		return true;
	bool taken = s->focus == ON_FORM   ? form_side_key(s, k)
		     : s->focus == ON_RAIL ? rail_side_key(s, k)
					   : button_side_key(s, k);

	if (!app_has(s->w->app, &s->screen))
		return true;
	return taken || common_key(s, k);
}

bool
panel_may_leave(struct screen *screen, bool quit)
{
	struct chapters *s = (struct chapters *)screen;

	return (quit || !s->change) && panel_form_may_leave(s, quit);
}
