/* The tables of measures and figures, and the rates between two statuses. */
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/status/reading.h"

enum { INTERVAL_MIN_MS = 500, KIB = 1024, MIB = KIB * KIB, BUSY_BYTES_PER_S = 64 * KIB };
enum { MACHINES = 1 << LOAD_VM | 1 << LOAD_NODE, LUNS = 1 << LOAD_LUN };

/* The fields of the row "measures". */
enum { MEASURES_OWNER, MEASURES_NAME, MEASURES_CLOCK_MS, MEASURES_PAIRS };

#define VALUE_MAX ((int64_t)1 << 56) /* leaves room for sums over all nodes */

const char *const load_owner_ids[] = { "vm", "node", "lun", NULL };

const struct measure_type measure_types[LOAD_MEASURES] = {
	[MEASURE_CPU_TIME] = { "cpu_ms", "cpu_seconds_total", 3, "Processor time." },
	[MEASURE_CPU_PERCENT] = { "cpu_percent", "cpu_ratio", 2,
				  "The busy share of its processors." },
	[MEASURE_MEMORY_USED] = { "memory_used", "memory_used_bytes", 0,
				  "Memory in use, as its own system reports it." },
	[MEASURE_MEMORY_RESIDENT] = { "memory_resident", "memory_resident_bytes", 0,
				      "Memory that the guest occupies on its node." },
	[MEASURE_MEMORY_TOTAL] = { "memory_total", "memory_size_bytes", 0, "Physical memory." },
	[MEASURE_SWAPPED] = { "swapped_bytes", "swapped_in_bytes_total", 0,
			      "Bytes read back from swap." },
	[MEASURE_READ] = { "read_bytes", "disk_read_bytes_total", 0, "Bytes read." },
	[MEASURE_WRITTEN] = { "written_bytes", "disk_written_bytes_total", 0, "Bytes written." },
	[MEASURE_REQUESTS] = { "requests", "requests_total", 0, "Completed reads and writes." },
	[MEASURE_REQUEST_TIME] = { "request_us", "request_seconds_total", 6,
				   "The time that those requests took." },
	[MEASURE_RECEIVED] = { "received_bytes", "network_received_bytes_total", 0,
			       "Bytes received." },
	[MEASURE_SENT] = { "sent_bytes", "network_sent_bytes_total", 0, "Bytes sent." },
};

const struct figure_type figure_types[LOAD_FIGURES] = {
	[FIGURE_CPU] = { "cpu_percent", N_("CPU"), N_("CPU"), MACHINES, 100 },
	[FIGURE_MEMORY] = { "memory_bytes", N_("Memory"), N_("MEMORY"), MACHINES, MIB },
	[FIGURE_DISK] = { "disk_bytes_per_s", N_("Disk"), N_("DISK"), MACHINES | LUNS, MIB },
	[FIGURE_NETWORK] = { "network_bytes_per_s", N_("Network"), N_("NET"), MACHINES, 128 * KIB },
	[FIGURE_REQUESTS] = { "requests_per_s", N_("Requests"), N_("IOPS"), LUNS, 100 },
	[FIGURE_LATENCY] = { "latency_us", N_("Latency"), N_("LATENCY"), LUNS, 5000 },
};

int64_t
load_measure(const struct load *l, enum measure m)
{
	return l->has_measure >> m & 1 ? l->measures[m] : -1;
}

int64_t
load_figure(const struct load *l, enum figure f)
{
	return l->has_figure >> f & 1 ? l->figures[f] : -1;
}

bool
figure_applies(enum figure f, enum load_owner owner)
{
	return figure_types[f].owners >> owner & 1;
}

static void
measure_set(struct load *l, enum measure m, int64_t value)
{
	if (value < 0 || value >= VALUE_MAX)
		return;
	l->measures[m] = value;
	l->has_measure |= 1U << m;
}

static void
figure_set(struct load *l, enum figure f, double value)
{
	if (value < 0 || value >= (double)VALUE_MAX)
		return;
	/* A guest's process also works for its devices. */
	l->figures[f] = f == FIGURE_CPU && value > 100 ? 100 : (int64_t)(value + 0.5);
	l->has_figure |= 1U << f;
}

/* ---- one status ---- */

static void
measures_read(struct load *l, const struct step_row *row)
{
	l->clock_ms = row_count(row, MEASURES_CLOCK_MS);
	for (size_t i = MEASURES_PAIRS; i < row->n; i++)
		for (enum measure m = 0; m < LOAD_MEASURES; m++) {
			size_t length = strlen(measure_types[m].id);
			const char *pair = row->field[i];
			uint64_t value;

			if (str_starts(pair, measure_types[m].id) && pair[length] == '=' &&
			    str_to_u64(pair + length + 1, &value))
				measure_set(l, m, (int64_t)value);
		}
}

/* The figures that need no earlier status. size is the most memory that can be in use, or 0. */
static void
gauges_set(struct load *l, uint64_t size)
{
	int64_t used = load_measure(l, MEASURE_MEMORY_USED);

	if (used < 0)
		used = load_measure(l, MEASURE_MEMORY_RESIDENT);
	figure_set(l, FIGURE_MEMORY, size && used > (int64_t)size ? (double)size : (double)used);
	figure_set(l, FIGURE_CPU, (double)load_measure(l, MEASURE_CPU_PERCENT));
}

void
status_load_read(const struct reading *r)
{
	const struct step_row *row;
	struct status_node *n;
	struct status_disk *d;
	struct status_vm *v;

	rows_each(row, r, "measures") {
		if (!(n = status_node(r->s, row->node->name)))
			continue;
		if (row_is(row, MEASURES_OWNER, "node"))
			measures_read(&n->load, row);
		else if (row_is(row, MEASURES_OWNER, "lun") &&
			 (d = status_node_lun(n, row->field[MEASURES_NAME])))
			measures_read(&d->load, row);
		else if (row_is(row, MEASURES_OWNER, "vm") &&
			 (v = row_guest(r, row, MEASURES_NAME)))
			measures_read(&v->load, row);
	}
	vec_each(n, &r->s->nodes)
		gauges_set(&n->load, 0);
	vec_each(v, &r->s->vms) {
		if (v->usage.cpu_ms >= 0)
			v->load.clock_ms = v->usage.uptime_ms;
		measure_set(&v->load, MEASURE_CPU_TIME, v->usage.cpu_ms);
		measure_set(&v->load, MEASURE_CPU_PERCENT, v->usage.percent);
		gauges_set(&v->load, v->memory);
	}
}

/* ---- two statuses ---- */

/* For each second; negative if the counter is unknown, or has fallen. */
static double
rate(const struct load *now, const struct load *before, enum measure m)
{
	int64_t from = load_measure(before, m), to = load_measure(now, m);

	if (from < 0 || to < from)
		return -1;
	return (double)(to - from) * 1000 / (double)(now->clock_ms - before->clock_ms);
}

static double
sum(double a, double b)
{
	return a < 0 || b < 0 ? -1 : a + b;
}

static void
rates_set(struct load *l, const struct load *before, int64_t processors)
{
	if (before->clock_ms < 0 || l->clock_ms < before->clock_ms || !l->has_measure)
		return;
	/* The kernel's ticks are too coarse for such an interval, so the last figures stay. */
	if (l->clock_ms - before->clock_ms < INTERVAL_MIN_MS) {
		for (enum figure f = 0; f < LOAD_FIGURES; f++)
			if (load_figure(l, f) < 0)
				figure_set(l, f, (double)load_figure(before, f));
		return;
	}
	double requests = rate(l, before, MEASURE_REQUESTS);

	if (processors > 0)
		figure_set(l, FIGURE_CPU, rate(l, before, MEASURE_CPU_TIME) / 10 / processors);
	figure_set(l, FIGURE_DISK,
		   sum(rate(l, before, MEASURE_READ), rate(l, before, MEASURE_WRITTEN)));
	figure_set(l, FIGURE_NETWORK,
		   sum(rate(l, before, MEASURE_RECEIVED), rate(l, before, MEASURE_SENT)));
	figure_set(l, FIGURE_REQUESTS, requests);
	if (requests > 0)
		figure_set(l, FIGURE_LATENCY, rate(l, before, MEASURE_REQUEST_TIME) / requests);
}

/* A sum that lacks a node would look like less load, so it stays unknown. */
static void
lun_sum(const struct status *s, struct status_lun *l)
{
	double bytes = 0, requests = 0, weights = 0, time_us = 0;
	const struct status_node *n;
	bool measured = false;

	vec_each(n, &s->nodes) {
		const struct status_disk *d = status_node_lun(n, l->name);

		if (!d || (n->answers && !d->load.has_measure))
			continue;
		double count = (double)load_figure(&d->load, FIGURE_REQUESTS);
		double latency_us = (double)load_figure(&d->load, FIGURE_LATENCY);
		double weight = latency_us < 0 ? 0 : count < 1 ? 1 : count;

		measured = true;
		bytes = sum(bytes, (double)load_figure(&d->load, FIGURE_DISK));
		requests = sum(requests, count);
		weights += weight;
		time_us += weight * latency_us;
	}
	figure_set(&l->load, FIGURE_DISK, measured ? bytes : -1);
	figure_set(&l->load, FIGURE_REQUESTS, measured ? requests : -1);
	figure_set(&l->load, FIGURE_LATENCY, weights > 0 ? time_us / weights : -1);
}

/* During a migration, the process also works for the copy. */
static bool
is_same_process(const struct status_vm *v, const struct status_vm *before)
{
	return before && !strcmp(v->node, before->node) &&
	       v->usage.uptime_ms >= before->usage.uptime_ms && v->state != GUEST_MIGRATING &&
	       before->state != GUEST_MIGRATING;
}

void
status_rates_set(struct status *s, const struct status *before)
{
	struct status_node *n, *old;
	struct status_disk *d;
	struct status_lun *l;
	struct status_vm *v;

	if (!before)
		return;
	vec_each(v, &s->vms) {
		const struct status_vm *earlier = status_vm(before, v->id);

		if (is_same_process(v, earlier))
			rates_set(&v->load, &earlier->load, v->usage.processors);
	}
	vec_each(n, &s->nodes) {
		if (!(old = status_node(before, n->node->name)))
			continue;
		rates_set(&n->load, &old->load, n->processors);
		vec_each(d, &n->luns)
			if (status_node_lun(old, d->name))
				rates_set(&d->load, &status_node_lun(old, d->name)->load, 0);
	}
	vec_each(l, &s->luns)
		lun_sum(s, l);
}

const struct status_vm *
status_busiest(const struct status *s, const char *lun)
{
	const struct status_vm *v, *found = NULL;
	int64_t most = BUSY_BYTES_PER_S;

	vec_each(v, &s->vms) {
		int64_t bytes = load_figure(&v->load, FIGURE_DISK);

		if (bytes > most && v->luns.n && status_needs_lun(v, lun)) {
			most = bytes;
			found = v;
		}
	}
	return found;
}

/* ---- in words ---- */

/* With a decimal only below 10. */
static void
number_add(struct str *out, double value)
{
	if (value < 9.95)
		tenths_add(out, (int64_t)(value * 1000));
	else
		str_addf(out, "%.0f", value);
}

static void
throughput_add(struct str *out, int64_t bytes, bool brief)
{
	static const char *const units[] = { N_("KiB/s"), N_("MiB/s"), N_("GiB/s") };
	double value = (double)bytes / KIB;
	size_t unit = 0;

	for (; value >= 999.5 && unit < 2; unit++)
		value /= KIB;
	number_add(out, value);
	str_addf(out, brief ? "%.1s/s" : " %s", _(units[unit]));
}

void
figure_text_add(struct str *out, enum figure f, int64_t value, bool brief)
{
	if (value < 0) {
		str_addc(out, '-');
	} else if (f == FIGURE_CPU || f == FIGURE_REQUESTS) {
		str_addf(out, "%lld%s", (long long)value, f == FIGURE_CPU ? "%" : "/s");
	} else if (f == FIGURE_MEMORY) {
		status_amount_add(out, (uint64_t)value);
	} else if (f == FIGURE_LATENCY) {
		number_add(out, (double)value / 1000);
		str_add(out, " ms");
	} else {
		throughput_add(out, value, brief);
	}
}
