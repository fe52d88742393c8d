/* A check for monitoring systems: Nagios' plugin line and exit codes, Prometheus' text format. */
#include "cli/monitor.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/text.h"
#include "base/wall.h"
#include "engine/plan/label.h"

enum { NAGIOS_OK, NAGIOS_WARNING, NAGIOS_CRITICAL, NAGIOS_UNKNOWN };
enum { NAMED_MAX = 3, LINE_BYTES = 4096, METRICS_BYTES = 4 * 1024 * 1024 };

static const char *const nagios_words[] = { "OK", "WARNING", "CRITICAL", "UNKNOWN" };

static int
nagios_code(int code)
{
	switch (code) {
	case EXIT_DONE:
		return NAGIOS_OK;
	case EXIT_TODO:
		return NAGIOS_WARNING;
	case EXIT_FAILED:
		return NAGIOS_CRITICAL;
	default:
		return NAGIOS_UNKNOWN;
	}
}

/* ": Fencing on hv-1, Watchdog on hv-2, …": the first tasks that ended in this state. */
static void
tasks_named(struct str *out, const struct plan *p, enum task_state state)
{
	size_t n = 0;

	for (size_t i = 0; i < p->tasks.n; i++) {
		const struct task *t = p->tasks.at[i];

		if (t->state != state)
			continue;
		if (n++ == NAMED_MAX) {
			str_add(out, ", …");
			return;
		}
		str_add(out, n == 1 ? _(": ") : ", ");
		task_call(t, out);
	}
}

static void
found_add(struct str *out, const struct run *run, int nagios, const struct run_stats *st)
{
	const struct plan *p = run_plan((struct run *)(uintptr_t)run);

	if (nagios == NAGIOS_OK) {
		str_addf(out, _("all %zu tasks are OK"), st->ok);
	} else if (nagios == NAGIOS_WARNING) {
		str_addf(out, P_("%zu task to do", "%zu tasks to do", st->todo), st->todo);
		tasks_named(out, p, TASK_TODO);
	} else if (nagios == NAGIOS_CRITICAL) {
		str_addf(out, P_("%zu task failed", "%zu tasks failed", st->failed), st->failed);
		tasks_named(out, p, TASK_FAILED);
	} else {
		str_addf(out, P_("%zu task could not be checked", "%zu tasks could not be checked",
				 st->unknown), st->unknown);
		tasks_named(out, p, TASK_UNKNOWN);
	}
}

int
monitor_nagios_line(int nagios, const char *text, const char *figures)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	text_clean(&line, text, strlen(text), false);
	/* behind a bar come figures */
	for (size_t i = 0; i < line.len; i++)
		if (line.s[i] == '|' || line.s[i] == '\n')
			line.s[i] = ' ';
	printf("BASCULE %s - %s%s\n", nagios_words[nagios], str_text(&line), figures);
	return fflush(stdout) || ferror(stdout) ? NAGIOS_UNKNOWN : nagios;
}

int
monitor_nagios_error(const char *why)
{
	return monitor_nagios_line(NAGIOS_UNKNOWN, why, "");
}

int
monitor_nagios(const struct run *run, int code)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES), figures = STR_INIT(LINE_BYTES);
	struct run_stats st;

	run_stats(run, &st);
	found_add(&line, run, nagios_code(code), &st);
	str_addf(&figures, " | ok=%zu todo=%zu failed=%zu unknown=%zu time=%lld.%03llds", st.ok, st.todo, st.failed,
		 st.unknown, (long long)(st.wall_ms / 1000), (long long)(st.wall_ms % 1000));
	return monitor_nagios_line(nagios_code(code), str_text(&line), str_text(&figures));
}

/* ---- Prometheus ---- */

void
monitor_label_add(struct str *out, const char *text)
{
	for (; *text; text++)
		if (*text == '\\' || *text == '"')
			str_addf(out, "\\%c", *text);
		else
			str_addn(out, text, 1);
}

void
monitor_metric_add(struct str *out, const char *name, const char *help)
{
	str_addf(out, "# HELP bascule_%s %s\n# TYPE bascule_%s %s\n", name, help, name,
		 str_ends(name, "_total") ? "counter" : "gauge");
}

static void
tasks_add(struct str *out, const char *cluster, const struct run_stats *st)
{
	const struct {
		const char *state;
		size_t n;
	} rows[] = { { "ok", st->ok }, { "todo", st->todo }, { "failed", st->failed }, { "unknown", st->unknown } };

	monitor_metric_add(out, "tasks", "Number of tasks by state in the last check.");
	for (size_t i = 0; i < sizeof rows / sizeof *rows; i++)
		str_addf(out, "bascule_tasks{cluster=\"%s\",state=\"%s\"} %zu\n", cluster, rows[i].state,
			 rows[i].n);
}

/* Also sets the label of the cluster. */
static void
run_metrics_add(struct str *out, struct str *cluster, const struct run *run)
{
	char title[HOST_SIZE];
	struct run_stats st;

	run_stats(run, &st);
	model_title(run_plan((struct run *)(uintptr_t)run)->model, title);
	monitor_label_add(cluster, title);
	tasks_add(out, str_text(cluster), &st);
	monitor_metric_add(out, "check_duration_seconds", "How long the last check took.");
	str_addf(out, "bascule_check_duration_seconds{cluster=\"%s\"} %lld.%03lld\n",
		 str_text(cluster), (long long)(st.wall_ms / 1000), (long long)(st.wall_ms % 1000));
}

void
monitor_label_keep(struct str *cluster, const char *path)
{
	static const char before[] = "{cluster=\"";
	CLEAN_STR old = STR_INIT(METRICS_BYTES);
	struct err err = { 0 };
	const char *at = file_read(path, &old, &err) ? NULL : strstr(str_text(&old), before);

	if (at)
		str_addn(cluster, at + strlen(before), strcspn(at + strlen(before), "\"\\\n"));
}

int
monitor_prometheus(const char *path, const struct run *run, int code, struct err *err)
{
	CLEAN_STR out = STR_INIT(METRICS_BYTES), cluster = STR_INIT(2 * HOST_SIZE);

	if (run)
		run_metrics_add(&out, &cluster, run);
	else
		monitor_label_keep(&cluster, path);
	monitor_metric_add(&out, "check_code",
			   "Exit code of the last check: 0 all OK, 7 tasks to do.");
	str_addf(&out, "bascule_check_code{cluster=\"%s\"} %d\n", str_text(&cluster), code);
	monitor_metric_add(&out, "check_timestamp_seconds", "When the last check ended.");
	str_addf(&out, "bascule_check_timestamp_seconds{cluster=\"%s\"} %lld\n", str_text(&cluster),
		 (long long)wall_now());
	if (strcmp(path, "-"))
		return file_write(path, str_text(&out), out.len, 0644, err);
	fputs(str_text(&out), stdout);
	return 0;
}
