/* The measured values of the validation report: what the newest check of each test reported. */
#include "engine/report/report.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"

enum { TEXT_MAX = 1024, MIB = 1024 * 1024 };
enum unit { UNIT_NONE, UNIT_BYTES, UNIT_MS };

/* Only these are shown, in this order. The other values are keys and identifiers. */
static const struct shown {
	const char *name, *title;
	enum unit unit;
} shown[] = {
	{ "node.cpu_model", N_("Processor"), UNIT_NONE },
	{ "node.cpu_vendor", N_("Processor vendor"), UNIT_NONE },
	{ "node.memory", N_("Memory for VMs"), UNIT_BYTES },
	{ "node.distribution", N_("Operating system"), UNIT_NONE },
	{ "node.kernel", N_("Kernel or build"), UNIT_NONE },
	{ "node.hypervisor", N_("Hypervisor"), UNIT_NONE },
	{ "node.acceleration", N_("Acceleration"), UNIT_NONE },
	{ "node.versions", N_("Package versions"), UNIT_NONE },
	{ "node.nics", N_("Network interfaces"), UNIT_NONE },
	{ "node.watchdog", N_("Watchdog"), UNIT_NONE },
	{ "node.watchdog_ms", N_("Watchdog reset after"), UNIT_MS },
	{ "lun.read_ms", N_("Read latency"), UNIT_MS },
	{ "lun.reads", N_("Reads"), UNIT_NONE },
	{ "lun.writes", N_("Durable writes"), UNIT_NONE },
	{ "lun.measured", N_("Speed measured on"), UNIT_NONE },
};

struct found {
	const struct shown *shown;
	const struct report_claim *claim;
	const char *text;
};

struct reading {
	struct report *r;
	int64_t run;
	VEC(struct found) found;
	VEC(int64_t) runs; /* those that were read */
};

static const char *
value_text(struct report *r, enum unit unit, const char *raw)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	uint64_t n;

	if (unit == UNIT_NONE || !str_to_u64(raw, &n))
		text_clean(&text, raw, strlen(raw), false);
	else if (unit == UNIT_BYTES)
		str_addf(&text, _("%llu MiB"), (unsigned long long)(n / MIB));
	else
		str_addf(&text, "%s%llu ms", n ? "" : "< ", (unsigned long long)(n ? n : 1));
	while (text.len && strchr(", ", text.s[text.len - 1]))
		text.s[--text.len] = '\0';
	return arena_strdup(r->arena, str_text(&text));
}

/* A later value of a task replaces its earlier one: a task is checked before and after apply. */
static void
found_set(struct reading *x, const struct shown *s, const struct report_claim *c, const char *raw)
{
	struct found *f, new = { s, c, value_text(x->r, s->unit, raw) };

	vec_each(f, &x->found)
		if (f->shown == s && f->claim == c) {
			*f = new;
			return;
		}
	vec_push(&x->found, new);
}

static int
value_take(void *ctx, const struct journal_event_row *e)
{
	struct reading *x = ctx;
	size_t n = strcspn(e->name, "("); /* "node.memory(hv-1)" */

	for (const struct shown *s = shown; s < shown + sizeof shown / sizeof *shown; s++) {
		if (strlen(s->name) != n || strncmp(s->name, e->name, n) != 0)
			continue;
		const struct report_claim *c = report_claim(x->r, e->task);
		if (c && c->run == x->run)
			found_set(x, s, c, e->text);
	}
	return 0;
}

static int
run_read(struct reading *x, struct journal *j, int64_t run, struct err *err)
{
	for (size_t i = 0; i < x->runs.n; i++)
		if (x->runs.at[i] == run)
			return 0;
	vec_push(&x->runs, run);
	x->run = run;
	return journal_events(j, run, "value", value_take, x, err);
}

static void
values_add(struct report *r, const struct reading *x, const struct shown *s)
{
	const struct found *f;

	vec_each(f, &x->found) {
		const char *title = _(s->title);

		if (f->shown != s || !*f->text)
			continue;
		if (*f->claim->object)
			title = arena_printf(r->arena, "%s (%s)", title, f->claim->object);
		vec_push(&r->values, ((struct report_value){ title, f->claim->node, f->text }));
	}
}

int
report_read_values(struct report *r, struct journal *j, struct err *err)
{
	struct reading x = { .r = r };
	const struct report_test *test;
	const struct report_claim *c;
	int code = 0;

	vec_each(test, &r->tests)
		vec_each(c, &test->claims)
			if (!code && c->run)
				code = run_read(&x, j, c->run, err);
	for (size_t i = 0; i < sizeof shown / sizeof *shown; i++)
		values_add(r, &x, &shown[i]);
	vec_free(&x.found);
	vec_free(&x.runs);
	return code;
}
