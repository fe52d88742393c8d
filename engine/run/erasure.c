/* What a format would erase. Its own check reports lun.content, once the LUN is connected. Before
 * that, the admin host or a single path may have reported lun.signature. */
#include "engine/run/erasure.h"

#include <string.h>
#include "engine/run/identity.h"
#include "engine/run/progress.h"

static const char *
lun_value(const struct run *r, const struct task *t, const char *name)
{
	CLEAN_STR key = STR_INIT(1024);

	values_key(name, t, &key);
	return values_get(r->values, str_text(&key));
}

/* A signature does not tell whose data they are, so it says nothing of a LUN that we formatted. */
static const char *
lun_signature(const struct run *r, const struct task *t)
{
	return lun_value(r, t, "lun.fsuuid") ? NULL : lun_value(r, t, "lun.signature");
}

bool
erasure_finds_data(const struct run *r, const struct task *t)
{
	const char *content = lun_value(r, t, "lun.content");

	if (!content)
		content = lun_signature(r, t);
	return content && strcmp(content, "empty") != 0;
}

void
erasure_describe(struct run *r, struct task *t)
{
	if (t->undo || !task_gives(t, "lun.formatted"))
		return;
	/* The task's own check has read the pinned disk, which need not be the one of the file. */
	if (t->state == TASK_TODO && lun_value(r, t, "lun.content") && identity_is_seen(r, t->lun))
		return;
	const char *signature = lun_signature(r, t);
	const char *id = !signature ? "unread" : !strcmp(signature, "empty") ? "empty" : "foreign";

	run_reason(r, t, EV_REASON, id, (const char *[]){ t->lun->name, signature },
		   signature ? 2 : 1);
}
