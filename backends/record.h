/* A transport that writes down what passes through it. */
#ifndef BACKENDS_RECORD_H
#define BACKENDS_RECORD_H

#include "backends/ssh/wire.h"
#include "engine/port/transport.h"

/* Writes what is sent and what comes back to DIR/NODE.log (0600, appended), known secrets
 * replaced. Closes take_inner with itself. NULL and err when the file cannot be opened;
 * take_inner is then closed. */
struct transport *record_new(struct transport *take_inner, const char *dir, const char *node,
			     enum wire_shell shell, struct err *err);

#endif
