/* The document of an edit, for the person who approves it. */
#include "engine/view/runbook.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/filediff.h"
#include "engine/view/markdown.h"
#include "engine/view/review-notes.h"

enum { TEXT_BYTES = 16 << 20 };

/* Warnings go into the summary, and the other notes into a section of their own. */
struct filter {
	FILE *to;
	bool warnings;
};

static void
note_print(void *filter, bool warning, const char *text)
{
	const struct filter *f = filter;

	if (warning != f->warnings)
		return;
	fputs("- ", f->to);
	if (warning)
		fprintf(f->to, "**%s** ", _("Warning:"));
	markdown_text(f->to, text);
	fputc('\n', f->to);
}

static void
warning_print(void *filter, bool warning, const char *text)
{
	if (warning)
		note_print(filter, true, text);
}

static void
section_print(FILE *to, const char *title)
{
	fprintf(to, "\n## %s\n\n", title);
}

static void
summary_print(FILE *to, const struct offline *o)
{
	struct filter warnings = { to, true };
	CLEAN_STR title = STR_INIT(TEXT_BYTES);
	CLEAN_SUMMARY summary = { 0 };
	char name[HOST_SIZE];

	model_title(&o->ws->model, name);
	str_addf(&title, _("Change of %s"), name);
	fputs("# ", to);
	markdown_text(to, title.s);
	str_clear(&title);
	offline_title_add(&title, o);
	fputs("\n\n", to);
	markdown_text(to, title.s);
	fputs(".\n", to);
	if (o->ws->world == WORLD_SIMULATED)
		fprintf(to, "\n**%s**\n", _("The machines of this cluster are simulated."));
	if (o->ws->plan->partial)
		fprintf(to, "\n**%s**\n", _("Only the selected tasks are listed."));
	section_print(to, _("Summary"));
	markdown_list(to, str_text(&o->edits));
	offline_summary_make(&summary, o);
	str_clear(&summary.rows[SUMMARY_WAY_BACK]);
	runbook_summary_print(to, &summary);
	offline_notes(o, note_print, &warnings);
	review_notes(o->ws, o->ws->plan, false, warning_print, &warnings);
}

static void
way_back_print(FILE *to, const struct offline *o)
{
	CLEAN_STR before = STR_INIT(TEXT_BYTES), steps = STR_INIT(TEXT_BYTES);
	int number = 0;

	section_print(to, _("Way back"));
	offline_way_back_add(&before, &steps, o);
	markdown_text(to, before.s);
	fputs("\n\n", to);
	for (char *rest = steps.s; rest && *rest;) {
		const char *line = strsep(&rest, "\n");

		if (*line == '\t')
			fputs("   - ", to);
		else
			fprintf(to, "%d. ", ++number);
		markdown_text(to, line + (*line == '\t'));
		fputc('\n', to);
	}
}

static void
diff_print(FILE *to, const struct offline *o)
{
	CLEAN_STR diff = STR_INIT(TEXT_BYTES);

	section_print(to, _("Edit of the cluster file"));
	filediff_add(&diff, o->baseline.model.source, o->ws->model.source);
	markdown_block(to, "diff", str_text(&diff));
	fprintf(to, "\n%s\n", _("Comments are left out."));
}

static void
approval_print(FILE *to, const struct offline *o)
{
	CLEAN_STR digests = STR_INIT(TEXT_BYTES);

	section_print(to, _("Approval"));
	digests_add(&digests, &o->baseline.model, &o->ws->model);
	markdown_block(to, "text", digests.s);
	fprintf(to, "\n%s\n\n%s\n",
		_("Before it changes anything, `bascule apply` shows the digests of the two files "
		  "that it compares."),
		_("Approved by: ...................... Date: ............ Signature: "
		  "......................"));
}

void
runbook_edit_print(FILE *to, const struct offline *o, unsigned flags)
{
	summary_print(to, o);
	if (o->edits.len)
		way_back_print(to, o);
	diff_print(to, o);
	if (forecast_listed(o->forecast)) {
		section_print(to, _("Commands"));
		fprintf(to, "%s\n",
			_("`bascule apply` runs these in this order, with its checks in between. "
			  "Values that only a\nmachine knows are looked up, or stand in angle "
			  "brackets, as do passwords."));
		runbook_commands_print(to, o, flags | RUNBOOK_OWN_STEPS);
	}
	section_print(to, _("Not checked"));
	offline_notes(o, note_print, &(struct filter){ to, false });
	approval_print(to, o);
}
