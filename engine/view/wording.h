/* Words that all front ends use alike: titles of clusters, risks, verdicts. */
#ifndef ENGINE_WORDING_H
#define ENGINE_WORDING_H

#include "base/str.h"
#include "engine/drill/drill.h"
#include "engine/plan/label.h"
#include "engine/run/run.h"

/* "cluster-1.cluster.lan  linux  SIMULATED: no real machine is touched". */
void cluster_title(struct str *out, const struct model *m, enum world w);
/* The risk of what this task would do: of its undo where that is what runs. */
enum risk task_risk(const struct task *t);
/* "read-only", "reversible" …: translated. */
const char *risk_sentence(enum risk r);
/* Columns that the longest place of a plan's tasks needs, at most 20. */
int plan_where_width(const struct plan *p);
/* "2 failed, 3 changed, 14 ok"; "no task". */
void run_counts_add(struct str *list, enum run_mode mode, const struct run_stats *st);
/* The chapter after `last` (NULL: the first) that the run did as a whole and that holds only since
 * then; NULL = none. */
const struct chapter *plan_news(const struct plan *p, const struct chapter *last);
/* The run has found the cluster formed already. */
bool plan_found_cluster(const struct plan *p);
/* "Changed: VM web; Host names; DNS records." Adds nothing if no task has changed anything. */
void plan_changes_add(struct str *out, const struct plan *p);
/* What the end of a run means and what to do next: a translated sentence or two. */
const char *run_verdict(enum run_mode mode, int code, const struct run_stats *st);
/* "Power cut of a node (agent)  node hv-1, VM seven". */
void drill_heading_add(struct str *out, const struct drill_view *v);
/* "Predicted silence: 1 min 47 s (noticed 21 s, fenced 38 s)". */
void drill_prediction_add(struct str *out, const struct drill_view *v);
/* The end of a phase as an event, such as "VM running on hv-2". `node` may be empty. */
void drill_event_add(struct str *out, const struct step *step, const char *name, const char *node);

/* A line of a task's output, cleaned, and without Samba's time and source path in front. */
void output_line_add(struct str *out, const char *line, size_t n);

const char *action_result_word(int code); /* for action_code of struct journal_run */

#endif
