/* The load of a VM, a node or a LUN. Nodes report measures, and two statuses give the figures. */
#ifndef ENGINE_STATUS_LOAD_H
#define ENGINE_STATUS_LOAD_H

#include "base/str.h"

enum load_owner { LOAD_VM, LOAD_NODE, LOAD_LUN, LOAD_OWNERS };

enum measure {
	MEASURE_CPU_TIME, MEASURE_CPU_PERCENT,
	MEASURE_MEMORY_USED, MEASURE_MEMORY_RESIDENT, MEASURE_MEMORY_TOTAL, MEASURE_SWAPPED,
	MEASURE_READ, MEASURE_WRITTEN, MEASURE_REQUESTS, MEASURE_REQUEST_TIME,
	MEASURE_RECEIVED, MEASURE_SENT,
	LOAD_MEASURES
};

enum figure {
	FIGURE_CPU, FIGURE_MEMORY, FIGURE_DISK, FIGURE_NETWORK, FIGURE_REQUESTS, FIGURE_LATENCY,
	LOAD_FIGURES
};

struct measure_type {
	const char *id;     /* in rows and in JSON */
	const char *metric; /* that of a counter ends in "_total" */
	int decimals;       /* by which the metric's unit is larger */
	const char *help;
};

struct figure_type {
	const char *id;              /* in JSON; it names the unit */
	const char *label, *heading; /* N_() */
	unsigned owners;             /* a bit for each that has this figure */
	int64_t scale;               /* the least top of a chart, so that idle noise stays flat */
};

extern const char *const load_owner_ids[];
extern const struct measure_type measure_types[LOAD_MEASURES];
extern const struct figure_type figure_types[LOAD_FIGURES];

/* All is unknown while it is zeroed. */
struct load {
	int64_t clock_ms; /* of the node, when it read the measures */
	unsigned has_measure, has_figure;
	int64_t measures[LOAD_MEASURES], figures[LOAD_FIGURES];
};

/* Both return -1 if it is unknown. */
int64_t load_measure(const struct load *l, enum measure m);
int64_t load_figure(const struct load *l, enum figure f);
bool figure_applies(enum figure f, enum load_owner owner);
/* "12.3 MiB/s", or "12M/s" if brief; "-" for a negative value. */
void figure_text_add(struct str *out, enum figure f, int64_t value, bool brief);

#endif
