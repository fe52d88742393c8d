/* Both markers have a line of text and a base64 body, in which only this file can find a secret. */
#include "engine/run/ranlog.h"

#include <string.h>
#include "base/redact.h"
#include "engine/plan/marker-args.h"
#include "engine/run/progress.h"

void
ranlog_marker(struct request *req, const struct marker *m)
{
	CLEAN_STR name = STR_INIT(MARKER_LINE_MAX), text = STR_INIT(MARKER_LINE_MAX);
	CLEANUP(str_wipe) struct str body = STR_INIT(MARKER_LINE_MAX);
	const char *head = marker_arg(m, ARG_RAN_HEAD), *coded = marker_arg(m, ARG_RAN_BASE64);

	if (!req->current || !*head || str_unbase64(&body, coded, strlen(coded)))
		return;
	redact_add(&name, head, strlen(head));
	redact_add(&text, str_text(&body), strlen(str_text(&body)));
	run_emit(req->link->run,
		 &(struct event){ .type = strcmp(m->kind, "ran") ? EV_DIFF : EV_RAN,
				  .task = req->current, .node = req->link->node,
				  .name = str_text(&name), .text = str_text(&text),
				  .len = text.len });
}
