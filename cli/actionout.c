/* What the commands that change a running cluster print while they work. */
#include "cli/actionout.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/redact.h"
#include "base/text.h"
#include "cli/jsonl.h"
#include "cli/terminal.h"
#include "cli/verb.h"
#include "engine/view/advice.h"
#include "engine/view/wording.h"

enum { OUTPUT_KEPT = 4096, BAR_LINE_MS = 10 * 1000 };

void
actionout_effects(const struct effect *effects, size_t n, bool measured)
{
	for (size_t i = 0; i < n; i++) {
		const struct effect *e = &effects[i];
		json_t *o = json_object();
		int64_t ms = measured ? e->measured_ms : e->predicted_ms;

		jsonl_text(o, "event", measured ? "silence" : "whatif");
		jsonl_text(o, "vm", e->name);
		jsonl_text(o, "how", effect_how_ids[e->how]);
		jsonl_text(o, "from", *e->from ? e->from : NULL);
		jsonl_text(o, "to", *e->to ? e->to : NULL);
		if (e->forced)
			json_object_set_new(o, "forced", json_true());
		if (ms >= 0)
			json_object_set_new(o, measured ? "measured_ms" : "predicted_ms",
					    json_integer(ms));
		jsonl_write(stdout, o);
	}
	fflush(stdout);
}

static void
line_print(void *to, const char *text)
{
	fprintf(to, "%s\n", text);
}

void
actionout_text(FILE *to, const char *text)
{
	while (*text) {
		size_t n = strcspn(text, "\n");
		CLEANUP(freep) char *line = xstrndup(text, n);

		text += n + (text[n] != '\0');
		if (advice_line(line, line_print, to))
			continue;
		if (isatty(fileno(to)) && !strstr(line, "  "))
			text_fold(line, terminal_columns(), line_print, to);
		else
			line_print(to, line);
	}
}

/* Where no line can be overwritten, a copy prints one from time to time. */
static void
bar_print(struct actionout *x, const struct event *e)
{
	const struct lines_out out = terminal_out();
	CLEAN_STR bar = STR_INIT(256);

	task_progress_add(&bar, e->task);
	if (out.status) {
		out.status(out.ctx, str_text(&bar));
		x->bar_drawn = true;
	} else if (e->at_ms - x->bar_ms >= BAR_LINE_MS && e->task->progress_done != x->bar_done) {
		x->bar_done = e->task->progress_done;
		x->bar_ms = e->at_ms;
		puts(str_text(&bar));
		fflush(stdout);
	}
}

void
actionout_bar_clear(struct actionout *x)
{
	if (x->bar_drawn)
		terminal_out().status(NULL, NULL);
	x->bar_drawn = false;
}

void
actionout_event(void *ctx, const struct event *e)
{
	struct actionout *x = ctx;
	CLEAN_STR call = STR_INIT(1024);

	if (e->type == EV_TASK || e->type == EV_WARN)
		actionout_bar_clear(x);
	if (x->json) {
		jsonl_event(stdout, e);
	} else if (e->type == EV_PROGRESS && e->task->progress_in_mib) {
		bar_print(x, e);
	} else if (e->type == EV_INTENT) {
		const struct action_args *args = e->task->action;

		if (task_floats(e->task))
			task_title(&call, e->task);
		else
			task_call(e->task, &call);
		if (task_floats(e->task) && !e->task->vm && args && args->node && *args->node)
			str_addf(&call, " (%s)", args->node);
		printf(e->task->undo ? _("Undoing the step \"%s\"...\n")
				     : _("Running the step \"%s\"...\n"), str_text(&call));
		fflush(stdout);
	} else if (e->type == EV_WARN || (e->type == EV_HINT && e->task->action)) {
		clean_print(_("bascule: "), e->text);
	} else if (e->type == EV_OUTPUT) {
		redact_add(&x->output, e->text, e->len);
		if (x->output.len > OUTPUT_KEPT)
			str_drop(&x->output, x->output.len - OUTPUT_KEPT);
	}
}

void
actionout_failure(const struct actionout *x, const struct err *err)
{
	CLEAN_STR text = STR_INIT(8 * OUTPUT_KEPT);

	text_clean(&text, str_text(&x->output), x->output.len, true);
	if (err->code)
		err_print(err);
	while (text.len && text.s[text.len - 1] == '\n')
		text.s[--text.len] = '\0';
	if (text.len)
		fprintf(stderr, "%s\n", str_text(&text));
}

void
actionout_snapshots(const struct status *s, const char *vm)
{
	const struct status_vm *v;

	vec_each(v, &s->vms) {
		if (!v->snapshot.exists || (*vm && strcmp(vm, v->name) != 0))
			continue;
		json_t *o = json_pack("{s:s, s:b}", "event", "snapshot", "ready",
				      v->snapshot.ready);

		jsonl_text(o, "vm", v->name);
		jsonl_text(o, "label", *v->snapshot.label ? v->snapshot.label : NULL);
		if (v->snapshot.ready)
			json_object_set_new(o, "taken_at", json_integer(v->snapshot.taken_s));
		if (v->snapshot.bytes >= 0)
			json_object_set_new(o, "size", json_integer(v->snapshot.bytes));
		jsonl_write(stdout, o);
	}
}

void
actionout_backups(const struct vm_backup *backups, size_t n)
{
	for (size_t i = 0; i < n; i++) {
		const struct vm_backup *b = &backups[i];
		json_t *o = json_pack("{s:s, s:I, s:I, s:b}", "event", "backup", "taken_at",
				      (json_int_t)b->at_s, "size", (json_int_t)b->bytes, "drilled",
				      b->drilled);

		jsonl_text(o, "vm", b->vm);
		jsonl_text(o, "id", b->id);
		jsonl_text(o, "consistency", b->consistency);
		jsonl_text(o, "label", *b->label ? b->label : NULL);
		jsonl_text(o, "state", b->state);
		jsonl_text(o, "origin", *b->origin ? b->origin : NULL);
		if (*b->file) {
			jsonl_text(o, "file", b->file);
			jsonl_text(o, "node", b->node);
		}
		if (b->boot_ms) {
			json_object_set_new(o, "restore_ms", json_integer(b->restore_ms));
			json_object_set_new(o, "boot_ms", json_integer(b->boot_ms));
		}
		jsonl_write(stdout, o);
	}
}

void
actionout_end(const char *action, int code, bool changed)
{
	json_t *o = json_object();

	jsonl_text(o, "event", "action-end");
	jsonl_text(o, "action", action);
	json_object_set_new(o, "code", json_integer(code));
	json_object_set_new(o, "changed", json_boolean(changed));
	jsonl_write(stdout, o);
}

bool
actionout_can_ask(const struct options *o, const char *action)
{
	if (o->dry || o->yes || o->confirm.n || session_has_tty())
		return true;
	input_refused(_("bascule: '%s' asks before it acts, and there is no terminal to ask on\n  "
			"Preview it with --dry-run, then give --yes.\n"),
		      action);
	return false;
}
