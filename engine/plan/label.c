/* Titles of tasks, durations and moments, as all front ends and messages write them. */
#include "engine/plan/label.h"

#include <time.h>
#include "base/nls.h"
#include "base/text.h"

void
duration_add(struct str *out, int64_t ms)
{
	long long s = (ms + 500) / 1000;
	if (ms < 9950)
		seconds_add(out, ms);
	else if (s < 60)
		str_addf(out, _("%lld s"), s);
	else if (s < 3600)
		str_addf(out, _("%lld min %02lld s"), s / 60, s % 60);
	else
		str_addf(out, _("%lld h %02lld min"), s / 3600, s % 3600 / 60);
}

void
whole_seconds_add(struct str *out, long long s)
{
	if (s < 60)
		str_addf(out, _("%lld s"), s);
	else
		duration_add(out, s * 1000);
}

void
seconds_add(struct str *out, int64_t ms)
{
	CLEAN_STR number = STR_INIT(32);
	tenths_add(&number, ms);
	str_addf(out, _("%s s"), str_text(&number));
}

void
moment_add(struct str *out, int64_t at)
{
	time_t when = (time_t)at;
	struct tm tm;
	char text[64];
	if (!at || !gmtime_r(&when, &tm))
		return;
	strftime(text, sizeof text, "%Y-%m-%d %H:%M:%S UTC", &tm);
	str_add(out, text);
}

void
task_title(struct str *out, const struct task *t)
{
	CLEAN_STR object = STR_INIT(512);
	CLEAN_STR raw = STR_INIT(1024);
	task_object(t, &object);
	str_add(&raw, t->step->title);
	if (object.len)
		str_addf(&raw, " (%s)", str_text(&object));
	text_clean(out, str_text(&raw), raw.len, false);
}

void
task_places(const struct task *t, struct str *out)
{
	if (t->placed || !t->candidates.n) {
		task_where(t, out);
		return;
	}
	for (size_t i = 0; i < t->candidates.n; i++) {
		if (i)
			str_add(out, i + 1 < t->candidates.n ? ", " : _(" or "));
		str_add(out, t->candidates.at[i]->name);
	}
}

void
task_call(const struct task *t, struct str *out)
{
	CLEAN_STR title = STR_INIT(1024);
	CLEAN_STR where = STR_INIT(1024);
	task_title(&title, t);
	task_places(t, &where);
	str_addf(out, _("%s on %s"), str_text(&title), str_text(&where));
}

void
task_progress_add(struct str *out, const struct task *t)
{
	CLEAN_STR size = STR_INIT(64), left = STR_INIT(64);

	if (t->progress_total <= 0)
		return;
	int percent = (int)((int64_t)t->progress_done * 100 / t->progress_total);

	if (!t->progress_in_mib) {
		str_addf(out, "%d %%", percent);
		return;
	}
	if (t->progress_total < 1024) {
		str_addf(&size, "%d %s", t->progress_total, _("MiB"));
	} else {
		tenths_add(&size, (int64_t)t->progress_total * 1000 / 1024);
		str_addf(&size, " %s", _("GiB"));
	}
	str_addf(out, "[%.*s%.*s] ", percent / 10, "##########", 10 - percent / 10, "----------");
	str_addf(out, _("%d %% of %s"), percent, str_text(&size));
	duration_add(&left, t->progress_left_ms);
	if (t->progress_left_ms)
		str_addf(out, _(", %s left"), str_text(&left));
}
