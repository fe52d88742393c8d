/* The warnings about a panel's values, from the survey and from the reader of the cluster file. */
#include "screens/panels/page.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "wizard/surveyed.h"

enum { WARNINGS_BYTES = 1 << 16 };

static const char *
chapter_of(const struct model *m, const struct remark *one)
{
	static const char *const chapters[SECTION__COUNT] = {
		[SECTION_NODE] = "machines", [SECTION_NETWORK] = "machines",
		[SECTION_DOMAIN] = "domain", [SECTION_HYPERVISOR] = "hypervisors",
	};
	const struct mention *at;

	vec_each(at, &m->mentions)
		if (at->line == one->line && chapters[at->section])
			return chapters[at->section];
	return "";
}

static size_t
warnings_add(const struct chapters *s, size_t page, struct str *out)
{
	const struct model *m = &s->w->ws.model;
	const char *id = page_id(s, page), *text;
	const struct remark *one;
	size_t n = 0;

	for (; (text = surveyed_warning(s->w, id, n)); n++) {
		str_addf(out, _("Warning: %s"), text);
		str_addc(out, '\n');
	}
	vec_each(one, &m->remarks) {
		if (strcmp(chapter_of(m, one), id) != 0 || strstr(str_text(out), one->err.what))
			continue;
		str_addf(out, _("Warning: %s"), one->err.what);
		str_addf(out, ". %s\n", one->err.hint);
		n++;
	}
	return n;
}

size_t
page_warnings_add(const struct chapters *s, struct str *out)
{
	return warnings_add(s, s->page, out);
}

size_t
page_warnings_count(const struct chapters *s, size_t page)
{
	CLEAN_STR all = STR_INIT(WARNINGS_BYTES);

	return warnings_add(s, page, &all);
}

static int
warnings_show(const struct form_field *f, const char *text, struct err *err)
{
	struct chapters *s = f->object;
	CLEAN_STR all = STR_INIT(WARNINGS_BYTES);

	(void)text;
	(void)err;
	page_warnings_add(s, &all);
	wizard_message(s->w, _("Warnings"), str_text(&all));
	return 0;
}

static bool
warnings_exist(const struct form_field *f)
{
	return *f->label;
}

struct form_field
page_warnings_button(struct chapters *s)
{
	static char label[64]; /* one panel is open at a time */
	CLEAN_STR all = STR_INIT(WARNINGS_BYTES);
	size_t n = page_warnings_add(s, &all);

	snprintf(label, sizeof label, P_("%zu warning", "%zu warnings", n), n);
	return (struct form_field){
		.id = "warnings", .label = n ? label : "", .type = FORM_BUTTON,
		.help = _("Enter shows the warnings in full."),
		.set = warnings_show, .when = warnings_exist, .object = s,
	};
}

bool
page_warnings_say(struct chapters *s, struct page_lines *out)
{
	CLEAN_STR all = STR_INIT(WARNINGS_BYTES);

	if (!s->settings.draft && panel_word(s, s->page) != VIEW_OK && page_warnings_add(s, &all)) {
		all.s[strcspn(all.s, "\n")] = '\0';
		page_say(out, ROLE_WARN, all.s);
	}
	return false;
}
