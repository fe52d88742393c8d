/* Which chapter has which panel and settings, and how a row gets its found value. */
#include "engine/view/panelpriv.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"

static const struct chapter_panel {
	const char *id;
	enum section section;
	void (*fill)(struct panel_maker *k);
} chapter_panels[] = {
	{ "machines", SECTION_CLUSTER, panel_machines },
	{ "domain", SECTION_DOMAIN, panel_domain },
	{ "hypervisors", SECTION_HYPERVISOR, NULL },
	{ "target", SECTION_TARGET, panel_target },
	{ "initiator", SECTION_TARGET, panel_initiator },
	{ "luns", SECTION_LUN, panel_luns },
	{ "cluster", SECTION_CLUSTER, panel_cluster },
	{ "vm", SECTION_VM, NULL },
	{ "ha", SECTION_VM, NULL },
};

static const struct chapter_panel *
chapter_panel(const struct chapter *chapter)
{
	static const struct chapter_panel other = { "", SECTION_CLUSTER, NULL };

	for (size_t i = 0; i < sizeof chapter_panels / sizeof *chapter_panels; i++)
		if (!strcmp(chapter_panels[i].id, chapter->id))
			return &chapter_panels[i];
	return &other;
}

enum section
panel_section(const struct chapter *chapter, const struct task *t, const char **ret_name)
{
	enum section section = chapter_panel(chapter)->section;

	*ret_name = NULL;
	if (!t)
		return section;
	if (task_gives(t, "quorum.joined") || task_gives(t, "quorum.ready"))
		return SECTION_QUORUM;
	if (!strcmp(chapter->id, "machines") && t->node) {
		*ret_name = t->node->name;
		return SECTION_NODE;
	}
	if (section == SECTION_LUN && t->lun)
		*ret_name = t->lun->name;
	else if (section == SECTION_TARGET && t->lun)
		*ret_name = t->lun->target;
	else if (section == SECTION_VM && t->vm)
		*ret_name = t->vm->name;
	return section;
}

/* ---- making rows ---- */

static bool
task_is_about(const struct task *t, const void *object)
{
	return !object || t->lun == object || t->target == object || t->vm == object;
}

const struct task *
panel_task(const struct panel_maker *k, const char *fact, const struct node *node,
	   const void *object)
{
	const struct view *v = k->view;
	const struct view_row *row;
	const struct task *gravest = NULL;

	vec_each(row, &v->rows)
		for (size_t c = 0; c < v->columns.n; c++) {
			const struct task *t = row->cells[c];

			if (!t || t->undo || (node && v->columns.at[c].node != node))
				continue;
			if (!task_is_about(t, object) || !task_gives(t, fact))
				break;
			if (!gravest || view_task_word(t) > view_task_word(gravest))
				gravest = t;
		}
	return gravest;
}

const char *
panel_value(const struct panel_maker *k, const struct task *t, const char *name,
	    const char *fallback)
{
	const char *text = t ? view_value(k->view, t, name) : NULL;

	return text && *text ? text : fallback;
}

const char *
panel_text(const struct panel_maker *k, const char *fmt, ...)
{
	char text[1024];
	va_list args;

	va_start(args, fmt);
	vsnprintf(text, sizeof text, fmt, args);
	va_end(args);
	return arena_strdup(k->arena, text);
}

void
panel_heading(struct panel_maker *k, const char *title)
{
	vec_push(&k->panel->rows, ((struct panel_row){ .label = xstrdup(title) }));
}

void
panel_add(struct panel_maker *k, const char *label, const char *wanted, const char *found,
	  enum view_word word)
{
	vec_push(&k->panel->rows,
		 ((struct panel_row){ .label = xstrdup(label), .wanted = xstrdup(wanted),
				      .found = xstrdup(found), .word = word }));
}

void
panel_checked(struct panel_maker *k, const struct task *t, const char *label, const char *wanted,
	      const char *found)
{
	if (!t)
		return;
	enum view_word word = view_task_word(t);
	bool has_reason = word == VIEW_TODO || word == VIEW_FAILED || word == VIEW_UNKNOWN;

	if (word != VIEW_OK)
		found = has_reason && *view_reason(t) ? view_reason(t) : _(view_words[word]);
	panel_add(k, label, wanted, found ? found : wanted, word);
}

/* ---- whole panels ---- */

void
panel_done(struct panel *p)
{
	struct panel_row *row;

	vec_each(row, &p->rows) {
		free(row->label);
		free(row->wanted);
		free(row->found);
	}
	vec_free(&p->rows);
}

void
panel_fill(struct panel *p, const struct view *v, const struct status *status,
	   const struct chapter *chapter)
{
	struct panel_maker k = { p, v, v->plan->model, status, arena_new(), NULL };
	const struct view_chapter *c;

	panel_done(p);
	vec_each(c, &v->chapters) {
		const struct chapter_panel *made = chapter_panel(c->chapter);

		if (!made->fill || (chapter && chapter != c->chapter))
			continue;
		if (!chapter) {
			panel_heading(&k, c->chapter->title);
			p->rows.at[p->rows.n - 1].chapter = c->chapter;
		}
		made->fill(&k);
		if (!chapter && !p->rows.at[p->rows.n - 1].wanted)
			free(p->rows.at[--p->rows.n].label);
	}
	arena_free(k.arena);
}

void
panel_row_add(struct str *out, const struct panel_row *row)
{
	if (!row->wanted)
		str_add(out, row->label);
	else if (!strcmp(row->wanted, row->found))
		str_addf(out, _("%s: %s, found as wanted."), row->label, row->wanted);
	else
		str_addf(out, _("%s: wanted %s; found: %s."), row->label, row->wanted, row->found);
}
