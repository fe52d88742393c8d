/* What a check found, for monitoring systems: a plugin's line, and a file of metrics. */
#ifndef CLI_MONITOR_H
#define CLI_MONITOR_H

#include "base/err.h"
#include "engine/run/run.h"

/* Prints the one line of a Nagios plugin for a check that ended with this exit code of ours, and returns the
 * plugin's: 0 ok, 1 warning (work to do), 2 critical (something failed), 3 unknown. */
int monitor_nagios(const struct run *run, int code);
/* The same for a check that went wrong itself. */
int monitor_nagios_error(const char *why);
/* Writes the metrics in Prometheus' text format; "-" is stdout. 0, or negative and err.
 * run is NULL if the check could not start: then only the code and the time are written. */
int monitor_prometheus(const char *path, const struct run *run, int code, struct err *err);

/* For other reports. Prints a plugin's line and returns its code. Figures begin with " | ". */
int monitor_nagios_line(int nagios, const char *text, const char *figures);
/* The head of the metric bascule_NAME, and the escaped value of a label. */
void monitor_metric_add(struct str *out, const char *name, const char *help);
void monitor_label_add(struct str *out, const char *text);
/* For an unreadable cluster file: the label of the previous metrics keeps the time series. */
void monitor_label_keep(struct str *cluster, const char *path);

#endif
