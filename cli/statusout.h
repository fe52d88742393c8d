/* A status for programs: JSON, a Nagios plugin's line, Prometheus metrics, and the notification. */
#ifndef CLI_STATUSOUT_H
#define CLI_STATUSOUT_H

#include "engine/status/status.h"

/* With a name, the lists of nodes, VMs and LUNs have only what is so named. */
void status_json_print(const struct status *s, const char *name);
/* Prints the line, and returns the plugin's exit code. */
int status_nagios_print(const struct status *s);
/* For `bascule health`: a line "TIME VERDICT FIGURES", and one with the text. */
int status_save(const char *path, const struct status *s, struct err *err);
/* Writes the metrics; "-" is stdout. 0, or negative and err. */
int status_prometheus_write(const char *path, const struct status *s, struct err *err);
/* Runs the shell command if the verdict has changed, a trouble has begun or ended, or a node has
 * failed since the last call for this cluster file. If the command fails, the next call runs it
 * again. 0, or negative and err. */
int status_notify(const char *command, const char *file, const struct status *s, struct err *err);

#endif
