/* One PowerShell that runs all calls of an upload, one after the other (steps/lib/upload.ps1). */
#ifndef ENGINE_RUN_UPLOADSHELL_H
#define ENGINE_RUN_UPLOADSHELL_H

#include "base/loop.h"
#include "engine/port/transport.h"

struct upload_shell;

/* Like t->ops->exec() for this call with the request's input. The request's script is started only
 * if *shell is NULL, which it is again once that PowerShell has ended. */
void upload_shell_call(struct upload_shell **shell, struct loop *loop, struct transport *t,
		       const struct exec_req *req, const char *call);
void upload_shell_close(struct upload_shell *s); /* no callback follows; s may be NULL */

#endif
