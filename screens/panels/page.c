/* The panels that have parts of their own. */
#include "screens/panels/page.h"

#include "screens/panels/panel-host.h"

#include <string.h>

#define PAGE(name) extern const struct page_type page_##name;
#include "screens/panels/pages.def"
#undef PAGE

static const struct page_type *const types[] = {
#define PAGE(name) &page_##name,
#include "screens/panels/pages.def"
};
enum { TYPES = sizeof types / sizeof *types };

const char *
page_id(const struct chapters *s, size_t page)
{
	size_t chapters = s->w->view->chapters.n;

	if (page < chapters)
		return s->w->view->chapters.at[page].chapter->id;
	return page - chapters == EXTRA_QUORUM ? "quorum" : "add-storage";
}

const struct page_type *
page_type(const struct chapters *s, size_t page)
{
	static const struct page_type plain;

	for (size_t i = 0; i < TYPES; i++)
		if (!strcmp(types[i]->id, page_id(s, page)))
			return types[i];
	return &plain;
}

void *
page_state(struct chapters *s, const struct page_type *type)
{
	size_t i = 0;

	while (types[i] != type)
		i++;
	if (!s->page_states)
		s->page_states = xcalloc(TYPES, sizeof *s->page_states);
	if (!s->page_states[i])
		s->page_states[i] = xcalloc(1, type->size);
	return s->page_states[i];
}

void
page_states_free(struct chapters *s)
{
	for (size_t i = 0; s->page_states && i < TYPES; i++) {
		if (s->page_states[i] && types[i]->forget)
			types[i]->forget(s->page_states[i]);
		free(s->page_states[i]);
	}
	free(s->page_states);
}

bool
page_button(struct chapters *s, enum panel_focus which, struct page_button *ret)
{
	const struct page_type *type = page_type(s, s->page);
	bool closed;

	*ret = (struct page_button){ 0 };
	if (s->w->offline)
		return offline_panel_button(which, ret);
	return host_button(s, which, ret, &closed) ||
	       (!closed && type->button && type->button(s, which, ret));
}

void
page_say(struct page_lines *out, enum role role, const char *text)
{
	if (*text)
		out->y += paint_wrap(out->a, out->y, role, text);
}

void
page_section_paint(const struct area *a, const char *title)
{
	paint_rule(a, 0, ROLE_BORDER, NULL);
	paint_text(a, 0, paint_clip(a, 0, 0, a->w, ROLE_TITLE, title, CLIP_MIDDLE), ROLE_TEXT, " ");
}
