/* A class for a spreadsheet and for a browser. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/engine/classroom.h"

/* ---- CSV ---- */

/* What a spreadsheet would take for a formula is made a text. */
static void
cell_add(struct str *out, const char *text, bool last)
{
	bool french = !strcmp(nls_lang(), "fr");
	str_addc(out, '"');
	if (*text && strchr("=+-@\t", *text))
		str_addc(out, '\'');
	for (; *text; text++) {
		if (*text == '"')
			str_addc(out, '"');
		str_addc(out, *text);
	}
	str_add(out, last ? "\"\r\n" : french ? "\";" : "\",");
}

static void
number_add(struct str *out, int64_t thousandths, bool last)
{
	bool french = !strcmp(nls_lang(), "fr");
	if (thousandths >= 0)
		tenths_add(out, thousandths);
	str_add(out, last ? "\r\n" : french ? ";" : ",");
}

/* A score stands in the first row of its exam only, so that a column can be added up. */
static void
row_add(const struct classroom *c, const struct classwork *w, struct str *out)
{
	bool first = w->exam && (w == c->works.at || w[-1].exam != w->exam);
	char separator = strcmp(nls_lang(), "fr") ? ',' : ';';
	CLEAN_STR wrong = STR_INIT(2048);
	classwork_wrong(w, &wrong);
	cell_add(out, w->who->name, false);
	cell_add(out, w->id, false);
	cell_add(out, w->ex ? said_text(&w->ex->title) : "", false);
	cell_add(out, w->exam ? _("exam") : progress_state(&w->progress), false);
	number_add(out, classwork_minutes(w), false);
	str_addf(out, "%u%c%u%c", w->progress.hints_seen, separator, w->progress.tries, separator);
	for (size_t i = 0; i < c->exams.n; i++)
		number_add(out, first && w->exam->column == i ? w->exam->points : -1, false);
	cell_add(out, str_text(&wrong), true);
}

void
classroom_csv(const struct classroom *c, struct str *out)
{
	const char *const heads[] = { _("trainee"), _("exercise"), _("title"),	 _("state"),
				      _("minutes"), _("hints"),	   _("attempts") };
	const struct classwork *w;
	str_add(out, "\xef\xbb\xbf"); /* by this a spreadsheet knows UTF-8 */
	for (size_t i = 0; i < sizeof heads / sizeof *heads; i++)
		cell_add(out, heads[i], false);
	for (size_t i = 0; i < c->exams.n; i++) {
		CLEANUP(freep) char *head = xasprintf(_("%s, out of 20"), c->exams.at[i]);
		cell_add(out, head, false);
	}
	cell_add(out, _("wrong answers"), true);
	vec_each(w, &c->works)
		row_add(c, w, out);
}

/* ---- HTML ---- */

static const char style[] =
	"body{font:15px/1.45 "
	"sans-serif;color:#1b1f24;margin:2em}h1{font-size:1.5em}h2{font-size:1.2em}"
	"table{border-collapse:collapse}th,td{text-align:left;padding:.2em .6em;border:1px solid "
	"#c5ccd3}"
	"th{background:#f4f6f8}.solved{color:#116329;font-weight:700}.open{color:#7d4e00}";

static void
tag_add(struct str *out, const char *tag, const char *class, const char *text)
{
	CLEAN_STR clean = STR_INIT(64 * 1024);
	text_clean(&clean, text, strlen(text), true);
	str_addf(out, class ? "<%s class=\"%s\">" : "<%s>", tag, class);
	for (const char *c = str_text(&clean); *c; c++)
		if (strchr("&<>\"'", *c))
			str_addf(out, "&#%d;", *c);
		else
			str_addc(out, *c);
	str_addf(out, "</%s>", tag);
}

static bool
is_started(const struct classroom *c, const struct exercise *ex)
{
	const struct classwork *w;
	vec_each(w, &c->works)
		if (w->ex == ex && !w->exam)
			return true;
	return false;
}

static void
exam_row_add(const struct classroom *c, size_t column, struct str *out)
{
	CLEANUP(freep) char *head = xasprintf(_("%s, out of 20"), c->exams.at[column]);
	struct trainee *const *t;
	struct sitting *const *s;
	str_add(out, "<tr>");
	tag_add(out, "th", NULL, head);
	vec_each(t, &c->trainees) {
		CLEAN_STR points = STR_INIT(32);
		vec_each(s, &c->sittings)
			if ((*s)->who == *t && (*s)->column == column && (*s)->points >= 0)
				tenths_add(&points, (*s)->points);
		tag_add(out, "td", NULL, str_text(&points));
	}
	str_add(out, "</tr>\n");
}

static void
wrong_answers_add(const struct classroom *c, struct str *out)
{
	const struct classwork *w;
	bool any = false;
	vec_each(w, &c->works) {
		CLEAN_STR wrong = STR_INIT(2048);
		classwork_wrong(w, &wrong);
		if (!wrong.len)
			continue;
		if (!any) {
			tag_add(out, "h2", NULL, _("Wrong answers"));
			str_add(out, "\n<table>\n");
		}
		any = true;
		str_add(out, "<tr>");
		tag_add(out, "td", NULL, w->who->name);
		tag_add(out, "td", NULL, w->exam ? c->exams.at[w->exam->column] : "");
		tag_add(out, "td", NULL, w->id);
		tag_add(out, "td", NULL, str_text(&wrong));
		str_add(out, "</tr>\n");
	}
	str_add(out, any ? "</table>\n" : "");
}

static void
table_add(const struct classroom *c, const struct course *course, struct str *out)
{
	struct trainee *const *t;
	struct exercise *const *ex;
	str_add(out, "<table>\n<tr>");
	tag_add(out, "th", NULL, _("exercise"));
	vec_each(t, &c->trainees)
		tag_add(out, "th", NULL, (*t)->name);
	str_add(out, "</tr>\n");
	vec_each(ex, &course->all) {
		if (!is_started(c, *ex))
			continue;
		str_add(out, "<tr>");
		CLEAN_STR title = STR_INIT(512);
		exercise_full_name_add(*ex, &title);
		tag_add(out, "th", NULL, str_text(&title));
		vec_each(t, &c->trainees) {
			const struct classwork *w = classroom_work(c, *t, *ex);
			CLEAN_STR words = STR_INIT(256);
			if (w)
				progress_words(&w->progress, &words);
			tag_add(out, "td", w && progress_earned(&w->progress) ? "solved" : "open",
				str_text(&words));
		}
		str_add(out, "</tr>\n");
	}
	for (size_t i = 0; i < c->exams.n; i++)
		exam_row_add(c, i, out);
	str_add(out, "</table>\n");
}

enum { CHART_LEFT = 50, CHART_STEP = 14, CHART_AXIS = 130, CHART_BAR = 90, CHART_TICKS = 8 };

static void
chart_label_add(struct str *out, size_t column, int y, const char *text)
{
	str_addf(out, "<text x=\"%zu\" y=\"%d\">", CHART_LEFT + column * CHART_STEP, y);
	tag_add(out, "tspan", NULL, text);
	str_add(out, "</text>\n");
}

static void
chart_axis_add(struct str *out, const struct wall *w)
{
	CLEAN_STR seconds = STR_INIT(32), text = STR_INIT(256);
	str_addf(out, "<path stroke=\"#1b1f24\" d=\"M%d %dh%d\"/>\n", CHART_LEFT, CHART_AXIS,
		 (WALL_COLUMNS - 1) * CHART_STEP);
	for (int tick = 0; tick <= CHART_TICKS; tick++) {
		str_clear(&text);
		str_add(&text, tick == CHART_TICKS ? "≥ " : "");
		tenths_add(&text, 2 * w->measured_ms * tick / CHART_TICKS);
		str_add(&text, " s");
		chart_label_add(out, (size_t)tick * (WALL_COLUMNS - 1) / CHART_TICKS,
				CHART_AXIS + 20, str_text(&text));
	}
	str_addf(out, "<path stroke=\"#116329\" stroke-width=\"2\" d=\"M%d 20V%d\"/>\n",
		 CHART_LEFT + WALL_HALF * CHART_STEP, CHART_AXIS);
	tenths_add(&seconds, w->measured_ms);
	str_clear(&text);
	str_addf(&text, _("measured: %s s"), str_text(&seconds));
	chart_label_add(out, WALL_HALF, 15, str_text(&text));
}

/* A bar for each predicted value, with the number of trainees above it. */
static void
chart_add(struct str *out, const struct wall *w)
{
	unsigned most = 1;
	for (size_t i = 0; i < WALL_COLUMNS; i++)
		most = w->counts[i] > most ? w->counts[i] : most;
	tag_add(out, "h2", NULL, w->heading);
	str_addf(out, "\n<svg viewBox=\"0 0 %d %d\" text-anchor=\"middle\">\n",
		 2 * CHART_LEFT + (WALL_COLUMNS - 1) * CHART_STEP, CHART_AXIS + 30);
	chart_axis_add(out, w);
	for (size_t i = 0; i < WALL_COLUMNS; i++) {
		int height = (int)(w->counts[i] * CHART_BAR / most);
		if (!w->counts[i])
			continue;
		CLEANUP(freep) char *count = xasprintf("%u", w->counts[i]);
		str_addf(out, "<path stroke=\"#0550ae\" stroke-width=\"10\" d=\"M%zu %dv-%d\"/>\n",
			 CHART_LEFT + i * CHART_STEP, CHART_AXIS, height);
		chart_label_add(out, i, CHART_AXIS - height - 4, count);
	}
	str_add(out, "</svg>\n");
}

void
classroom_html(const struct classroom *c, const struct services *sv, const struct course *course,
	       struct str *out)
{
	const struct classmistake *m;
	str_addf(out, "<!DOCTYPE html>\n<html lang=\"%s\">\n<head>\n<meta charset=\"utf-8\">\n",
		 nls_lang());
	tag_add(out, "title", NULL, _("Class results"));
	str_addf(out, "\n<style>%s</style>\n</head>\n<body>\n", style);
	tag_add(out, "h1", NULL, _("Class results"));
	table_add(c, course, out);
	classroom_walls(c, sv, course, chart_add, out);
	wrong_answers_add(c, out);
	if (c->mistakes.n) {
		tag_add(out, "h2", NULL, _("Most frequent errors"));
		str_add(out, "\n<ul>\n");
	}
	vec_each(m, &c->mistakes) {
		CLEAN_STR text = STR_INIT(4096);
		classmistake_add(m, &text);
		tag_add(out, "li", NULL, str_text(&text));
		str_addc(out, '\n');
	}
	str_add(out, c->mistakes.n ? "</ul>\n</body>\n</html>\n" : "</body>\n</html>\n");
}
