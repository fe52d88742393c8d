/* Chapters and steps in sentences. */
#include "screens/linear/cockpit.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/journal/recent.h"
#include "engine/view/explain.h"
#include "engine/view/viewcommands.h"
#include "engine/view/nassheet.h"
#include "engine/view/panel.h"
#include "engine/view/wording.h"
#include "screens/linear/panels.h"

enum { SCRIPT_MAX = 1024 * 1024, SHEET_COLUMNS = 78 };

/* ---- what one task is about ---- */

static const struct view_row *
row_of(const struct linear *l)
{
	const struct view_chapter *c = &l->w.view->chapters.at[l->chapter];
	return &l->w.view->rows.at[c->first + l->row];
}

static const struct task *
row_task(const struct linear *l)
{
	const struct view_row *r = row_of(l);
	for (size_t i = 0; i < l->w.view->columns.n; i++)
		if (r->cells[i])
			return r->cells[i];
	return NULL;
}

static void
row_say(const struct view *v, const struct view_row *r, size_t number)
{
	CLEAN_STR line = STR_INIT(4096);
	str_addf(&line, "  %zu  %s", number, r->step->title);
	if (*r->object)
		str_addf(&line, " (%s)", r->object);
	const char *between = ": ";
	for (size_t i = 0; i < v->columns.n; i++) {
		struct view_cell c;
		if (!r->cells[i])
			continue;
		view_cell(v, r->cells[i], &c);
		str_addf(&line, "%s%s %s", between,
			 v->columns.at[i].node ? v->columns.at[i].node->name : _("admin host"),
			 c.word);
		between = ", ";
	}
	linear_say(str_text(&line));
}

static void
reasons_say(const struct view *v, const struct view_row *r)
{
	for (size_t i = 0; i < v->columns.n; i++) {
		const struct task *t = r->cells[i];
		if (!t || !*view_reason(t))
			continue;
		CLEAN_STR line = STR_INIT(4096);
		str_addf(&line, _("%s: %s"),
			 v->columns.at[i].node ? v->columns.at[i].node->name : _("admin host"),
			 view_reason(t));
		linear_advise(str_text(&line));
		if (*view_hint(v, t))
			linear_advise(view_hint(v, t));
	}
}

static void
sheet_say(const struct linear *l)
{
	CLEAN_STR sheet = STR_INIT(SCRIPT_MAX);

	if (row_task(l))
		nas_sheet_of_task(l->w.ws.plan, row_task(l), SHEET_COLUMNS, &sheet);
	if (sheet.len)
		puts(str_text(&sheet));
}

static void
step_show(struct linear *l)
{
	const struct view_row *r = row_of(l);
	linear_say("");
	row_say(l->w.view, r, l->row + 1);
	sheet_say(l);
	if (r->step->why)
		linear_say(r->step->why);
	reasons_say(l->w.view, r);
	linear_say(_("s shows the script, a applies this step, t shows how to open a shell, < goes back."));
	linear_say(_("u undoes this step; r retries the failed tasks."));
	linear_prompt("[<]:");
}

static void
command_say(void *ctx, const char *text)
{
	(void)ctx;
	puts(text);
}

/* The commands first, then the script that runs them. */
static void
script_say(struct linear *l)
{
	CLEAN_STR script = STR_INIT(SCRIPT_MAX);
	struct err err = { 0 };
	const struct values *values = l->w.run ? run_values(l->w.run) : NULL;
	view_commands(l->w.view, values, row_task(l), COMMANDS_FULL, command_say, NULL);
	if (explain_script(l->w.ws.plan, values, row_task(l), VERB_APPLY, &script, &err))
		linear_say(err.what);
	else
		fputs(str_text(&script), stdout);
}

/* What another terminal takes to a machine: two dialogues on one line would be none. */
void
linear_shell_add(struct str *out, const struct linear *l, const struct node *n)
{
	char address[ADDR_SIZE];
	model_node_address(n, address);
	if (l->w.ws.world == WORLD_LAB) {
		str_addf(out, "bascule lab ssh %s", n->name);
	} else {
		str_add(out, "ssh");
		if (n->ssh.port)
			str_addf(out, " -p %d", n->ssh.port);
		if (*n->ssh.key)
			str_addf(out, " -i %s", n->ssh.key);
		if (*n->ssh.jump)
			str_addf(out, " -J %s", n->ssh.jump);
		str_addf(out, " %s@%s", *n->ssh.user ? n->ssh.user : "root",
			 *n->ssh.host ? n->ssh.host : address);
	}
}

static void
shell_say(const struct linear *l, const struct node *n)
{
	CLEAN_STR line = STR_INIT(4096);
	str_addf(&line, "  %s: ", n->name);
	linear_shell_add(&line, l, n);
	linear_line(NULL, str_text(&line));
}

static void
shells_say(const struct linear *l)
{
	const struct view_row *r = row_of(l);
	if (l->w.ws.world == WORLD_SIMULATED) {
		linear_say(_("Simulated machines have no shell. Use the lab or real machines."));
		return;
	}
	linear_say(_("Run this in another terminal to open a shell on the machine. Afterwards, l checks your manual changes."));
	for (size_t i = 0; i < l->w.view->columns.n; i++)
		if (r->cells[i] && l->w.view->columns.at[i].node)
			shell_say(l, l->w.view->columns.at[i].node);
}

/* id: a step or a chapter. */
static void
review_one(struct linear *l, const char *id, bool undo)
{
	const char *only[2] = { id, NULL };
	linear_review(l, &(struct selection){ .only = only, .undo = undo });
}

static void
step_answer(struct linear *l, const char *text)
{
	if (!strcmp(text, "s")) {
		script_say(l);
		page_show(l);
	} else if (!strcmp(text, "t")) {
		shells_say(l);
		linear_prompt("[<]:");
	} else if (!strcmp(text, "a")) {
		review_one(l, row_of(l)->step->id, false);
	} else if (!strcmp(text, "u")) {
		review_one(l, row_of(l)->step->id, true);
	} else if (!strcmp(text, "r")) {
		linear_retry(l);
	} else if (!*text) {
		page_back(l);
	} else {
		linear_refuse(l);
	}
}

static void
review_scope(struct linear *l, enum view_scope scope)
{
	const char *only[2];
	struct selection sel;
	wizard_selection(&l->w, scope, l->w.view->chapters.at[l->chapter].chapter, only, &sel);
	linear_review(l, &sel);
}

/* ---- one chapter ---- */

static void
chapter_show(struct linear *l)
{
	const struct view_chapter *c = &l->w.view->chapters.at[l->chapter];
	printf("\n%d  %s\n", c->chapter->number, c->chapter->title);
	linear_say(c->chapter->summary);
	for (size_t i = 0; i < c->n; i++)
		row_say(l->w.view, &l->w.view->rows.at[c->first + i], i + 1);
	linear_panel_say(l, c->chapter);
	linear_say(_("A number explains that step; a applies all chapters up to this one, "
		     "l checks the machines, < goes back."));
	linear_say(_("u undoes this chapter; r retries the failed tasks."));
	linear_say(_("e edits this chapter's settings."));
	linear_prompt("[<]:");
}

static void
chapter_answer(struct linear *l, const char *text)
{
	static const struct page step_page = { step_show, step_answer };
	size_t n = linear_number(text, l->w.view->chapters.at[l->chapter].n);
	if (n) {
		l->row = n - 1;
		page_push(l, &step_page);
	} else if (!strcmp(text, "a")) {
		review_scope(l, SCOPE_THROUGH);
	} else if (!strcmp(text, "u")) {
		review_one(l, l->w.view->chapters.at[l->chapter].chapter->id, true);
	} else if (!strcmp(text, "e")) {
		const struct chapter *c = l->w.view->chapters.at[l->chapter].chapter;
		const char *name;
		linear_settings_at(l, panel_section(c, NULL, &name), NULL);
	} else if (!strcmp(text, "l")) {
		wizard_check(&l->w);
	} else if (!strcmp(text, "r")) {
		linear_retry(l);
	} else if (!*text) {
		page_back(l);
	} else {
		linear_refuse(l);
	}
}

/* ---- the chapters ---- */

static void
chapters_show(struct linear *l)
{
	CLEAN_STR title = STR_INIT(1024);
	if (!l->w.checked) {
		wizard_check(&l->w);
		return;
	}
	cluster_title(&title, &l->w.ws.model, l->w.ws.world);
	linear_say("");
	linear_say(str_text(&title));
	linear_verdict_say(l);
	for (size_t i = 0; i < l->w.view->chapters.n; i++) {
		const struct chapter *c = l->w.view->chapters.at[i].chapter;
		struct view_counts n;
		view_count(l->w.view, c, &n);
		printf(_("  %d  %s: %s\n"), c->number, c->title,
		       l->w.view->chapters.at[i].n ? _(view_words[n.word])
		       : strcmp(c->id, "drill")    ? _("nothing to do")
						   : _("run on demand"));
	}
	linear_say(_("A number opens that chapter; a applies all chapters, l checks the machines, m describes the map, d lists the drills, < goes back, q quits."));
	linear_say(_("v shows the validation report, j the journal, p the LUNs, h the glossary."));
	linear_say(_("s opens the cockpit: the running cluster, and the actions on it."));
	linear_say(_("Type 'values' for the desired and actual state, 'quorum' to move the quorum, "
		     "or 'storage' to add a LUN."));
	linear_say(_("r retries the failed tasks. During a run, r retries and k skips an "
		     "optional step."));
	linear_prompt("[q]:");
}

/* By the number that the chapter has everywhere: some are left out. 1 + its place, 0 = there is none. */
static size_t
chapter_number(const struct linear *l, const char *text)
{
	uint64_t number;
	if (!str_to_u64(text, &number))
		return 0;
	for (size_t i = 0; i < l->w.view->chapters.n; i++)
		if ((uint64_t)l->w.view->chapters.at[i].chapter->number == number)
			return i + 1;
	return 0;
}

static void
chapters_answer(struct linear *l, const char *text)
{
	static const struct page chapter_page = { chapter_show, chapter_answer };
	size_t n = chapter_number(l, text);
	if (n && !strcmp(l->w.view->chapters.at[n - 1].chapter->id, "drill")) {
		page_push(l, &linear_drills);
	} else if (n) {
		l->chapter = n - 1;
		page_push(l, &chapter_page);
	} else if (!strcmp(text, "a")) {
		review_scope(l, SCOPE_ALL);
	} else if (!strcmp(text, "l")) {
		wizard_check(&l->w);
	} else if (!strcmp(text, "m")) {
		linear_map(l);
	} else if (!strcmp(text, "s")) {
		linear_cockpit(l);
	} else if (!strcmp(text, "p")) {
		linear_luns(l);
	} else if (!strcmp(text, "d")) {
		page_push(l, &linear_drills);
	} else if (!strcmp(text, "j")) {
		page_push(l, &linear_journal);
	} else if (!strcmp(text, "v") || !strcmp(text, "h")) {
		if (*text == 'v')
			linear_report(l);
		else
			linear_guide();
		page_show(l);
	} else if (!strcmp(text, "r")) {
		linear_retry(l);
	} else if (!*text) {
		linear_end(l);
	} else if (!linear_panel_command(l, text)) {
		linear_refuse(l);
	}
}

const struct page linear_chapters = { chapters_show, chapters_answer };

void
linear_open(struct linear *l, const char *path, enum world world)
{
	struct err err = { 0 };
	bool again = l->w.view && !strcmp(l->w.ws.path, path);
	l->file.wrong = false;
	if (wizard_open(&l->w, path, world, linear_mistake, l, &err)) {
		wizard_error(&l->w, &err);
		l->w.code = EXIT_INPUT;
		if (l->w.setup.cockpit)
			linear_end(l);
		else if (l->file.wrong)
			linear_settings(l, path);
		else
			page_show(l);
		return;
	}
	if (l->w.setup.cockpit) {
		linear_cockpit(l);
		return;
	}
	recents_add(path, world);
	l->stack[l->depth++] = linear_chapters;
	/* Piped answers cannot look at the page, so they always begin at the chapters. */
	if (!again && l->person && wizard_opens_in_cockpit(&l->w))
		linear_cockpit(l);
	else
		wizard_check(&l->w);
}
