/* The kinds of trouble, and those that the scripts report. */
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "engine/status/reading.h"

enum { TEXT_MAX = 2048 };

/* The fields of the troubles that have more than a subject. */
enum { CONSTRAINT_ID = MESSAGE_ROW_SUBJECT, CONSTRAINT_VM, CONSTRAINT_ROLE };
enum {
	FAILED_ACTION_KEY = MESSAGE_ROW_SUBJECT, FAILED_ACTION_NODE, FAILED_ACTION_RESULT,
	FAILED_ACTION_RESOURCE,
};

static const struct {
	const char *id;
	enum status_verdict level;
	size_t node_at, object_at; /* fields of a script's row; 0 = none */
} kinds[TROUBLE__COUNT] = {
	[TROUBLE_ERROR] = { "error", .level = STATUS_UNKNOWN },
	[TROUBLE_NO_ANSWER] = { "no-answer", .level = STATUS_UNKNOWN },
	[TROUBLE_NO_CLUSTER] = { "no-cluster", .level = STATUS_CRITICAL },
	[TROUBLE_NO_QUORUM] = { "no-quorum", .level = STATUS_CRITICAL },
	[TROUBLE_ELECTION] = { "election", .level = STATUS_WARNING },
	[TROUBLE_SPLIT] = { "split", .level = STATUS_CRITICAL },
	[TROUBLE_HALTED] = { "halted", .level = STATUS_CRITICAL },
	[TROUBLE_MAINTENANCE] = { "maintenance", .level = STATUS_WARNING },
	[TROUBLE_NO_FENCING] = { "no-fencing", .level = STATUS_WARNING },
	[TROUBLE_FENCING_DISABLED] = { "no-fencing", .level = STATUS_WARNING },
	[TROUBLE_NO_VOTE] = { "no-vote", .level = STATUS_WARNING },
	[TROUBLE_WITNESS_DOWN] = { "witness-down", .level = STATUS_WARNING },
	[TROUBLE_NODE_UNCLEAN] = { "node-unclean", .level = STATUS_CRITICAL },
	[TROUBLE_NODE_OFFLINE] = { "node-offline", .level = STATUS_CRITICAL },
	[TROUBLE_NODE_SILENT] = { "node-silent", .level = STATUS_WARNING },
	[TROUBLE_NODE_DRAINED] = { "node-drained", .level = STATUS_WARNING },
	[TROUBLE_NODE_STATE] = { "node-state", .level = STATUS_WARNING },
	[TROUBLE_UNLISTED] = { "unlisted", .level = STATUS_WARNING },
	[TROUBLE_QUARANTINED] = { "quarantined", .level = STATUS_WARNING,
				  .node_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_UPDATE] = { "update", .level = STATUS_WARNING },
	[TROUBLE_HYPERVISOR] = { "hypervisor", .level = STATUS_WARNING },
	[TROUBLE_LINK] = { "link", .level = STATUS_WARNING },
	[TROUBLE_CLIENTS] = { "clients", .level = STATUS_WARNING, .node_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_OVERCOMMIT] = { "overcommit", .level = STATUS_WARNING },
	[TROUBLE_NO_RESERVE] = { "no-reserve", .level = STATUS_WARNING },
	[TROUBLE_BEHIND] = { "behind", .level = STATUS_WARNING },
	[TROUBLE_UNPATCHED] = { "unpatched", .level = STATUS_WARNING },
	[TROUBLE_MIXED] = { "mixed", .level = STATUS_WARNING },
	[TROUBLE_SWAPPING] = { "swapping", .level = STATUS_WARNING },
	[TROUBLE_NETWORK] = { "network", .level = STATUS_WARNING },
	[TROUBLE_DAEMON] = { "daemon", .level = STATUS_WARNING },
	[TROUBLE_LUN] = { "lun", .level = STATUS_WARNING },
	[TROUBLE_REDIRECTED] = { "redirected", .level = STATUS_WARNING },
	[TROUBLE_FROZEN] = { "frozen", .level = STATUS_CRITICAL },
	[TROUBLE_PATH] = { "path", .level = STATUS_WARNING },
	[TROUBLE_SBD] = { "sbd", .level = STATUS_WARNING },
	[TROUBLE_SPACE] = { "space", .level = STATUS_WARNING },
	[TROUBLE_LUN_FILE] = { "lun-file", .level = STATUS_WARNING },
	[TROUBLE_SLOW_LUN] = { "slow-lun", .level = STATUS_WARNING,
			       .object_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_GUEST_SILENT] = { "guest-silent", .level = STATUS_WARNING },
	[TROUBLE_VM_TWICE] = { "vm-twice", .level = STATUS_CRITICAL },
	[TROUBLE_VM_FAILED] = { "vm-failed", .level = STATUS_CRITICAL },
	[TROUBLE_VM_DOWN] = { "vm-down", .level = STATUS_CRITICAL },
	[TROUBLE_VM_PAUSED] = { "vm-paused", .level = STATUS_CRITICAL },
	[TROUBLE_VM_ASLEEP] = { "vm-asleep", .level = STATUS_WARNING },
	[TROUBLE_VM_UNKNOWN] = { "vm-unknown", .level = STATUS_CRITICAL },
	[TROUBLE_VM_MISSING] = { "vm-missing", .level = STATUS_WARNING },
	[TROUBLE_UNMANAGED] = { "unmanaged", .level = STATUS_WARNING,
				.object_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_UNMANAGED_GUEST] = { "unmanaged-guest", .level = STATUS_WARNING },
	[TROUBLE_CONSTRAINT] = { "constraint", .level = STATUS_WARNING,
				 .object_at = CONSTRAINT_VM },
	[TROUBLE_FAILED_ACTION] = { "failed-action", .level = STATUS_WARNING,
				    .node_at = FAILED_ACTION_NODE,
				    .object_at = FAILED_ACTION_RESOURCE },
	[TROUBLE_BACKUP] = { "backup", .level = STATUS_WARNING },
	[TROUBLE_WRONG_DISK] = { "wrong-disk", .level = STATUS_CRITICAL },
	[TROUBLE_OUTDATED_DISK] = { "outdated-disk", .level = STATUS_CRITICAL },
	[TROUBLE_VM_BLOCKED] = { "vm-blocked", .level = STATUS_CRITICAL,
				 .object_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_RESTORE] = { "restore", .level = STATUS_WARNING },
	[TROUBLE_REPOSITORY] = { "repository", .level = STATUS_WARNING },
	[TROUBLE_SNAPSHOT] = { "snapshot", .level = STATUS_WARNING,
			       .object_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_REPLICA] = { "replica", .level = STATUS_WARNING,
			      .object_at = MESSAGE_ROW_SUBJECT },
	[TROUBLE_NO_START] = { "no-start", .level = STATUS_CRITICAL },
	[TROUBLE_POOL] = { "pool", .level = STATUS_WARNING },
	[TROUBLE_OTHER] = { "other", .level = STATUS_WARNING, .object_at = MESSAGE_ROW_SUBJECT },
};

const char *
trouble_id(enum trouble_kind kind)
{
	return kinds[kind].id;
}

struct status_trouble *
status_trouble_add(struct status *s, enum trouble_kind kind, const char *node, const char *object,
		   const char *fmt, ...)
{
	struct status_trouble *t;
	char text[TEXT_MAX];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	vec_each(t, &s->troubles)
		if ((t->remedy ? str_starts(t->text, text) : !strcmp(t->text, text)) &&
		    !strcmp(t->node, node))
			return t;
	t = vec_add(&s->troubles);
	*t = (struct status_trouble){ .level = kinds[kind].level, .kind = kind,
				      .id = kinds[kind].id, .node = node, .object = object };
	t->text = arena_strdup(s->arena, text);
	return t;
}

void
status_note_add(struct status *s, struct status_vm *v, const char *fmt, ...)
{
	char text[TEXT_MAX];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	v->note = status_join(s, v->note, "; ", text);
}

static enum trouble_kind
kind_of(const struct step_row *row)
{
	for (enum trouble_kind kind = 0; kind < TROUBLE_OTHER; kind++)
		if (row_is(row, MESSAGE_ROW_ID, kinds[kind].id))
			return kind;
	if (word_in("guests-dropped no-filter migration-network", row->field[MESSAGE_ROW_ID]))
		return TROUBLE_NETWORK;
	if (word_in("no-dlm-guard bare-fencer read-only alone-soon peer-ran peer-lives no-record "
		    "no-devices no-release still-reserved guests-cut", row->field[MESSAGE_ROW_ID]))
		return TROUBLE_DAEMON;
	return row_is(row, MESSAGE_ROW_ID, "team") ? TROUBLE_LINK : TROUBLE_OTHER;
}

/* Removing the constraint of a move that is still going on would restart the VM. Only those of
 * crm_resource have a role. No job needs them, so their warning does not end whenever one runs. */
static bool
constraint_is_in_use(const struct reading *r, const struct step_row *row, const struct status_vm *v)
{
	if (v && status_is_moving(v))
		return true;
	return (!v || !*row_text(r, row, CONSTRAINT_ROLE)) && row_next(r, "busy", NULL, false);
}

static void
trouble_read(const struct reading *r, const struct step_row *row, const char *node)
{
	enum trouble_kind kind = kind_of(row);
	const char *object = kinds[kind].object_at ? row_text(r, row, kinds[kind].object_at) : "";
	struct status_vm *v = status_vm(r->s, object);

	if (kind == TROUBLE_CONSTRAINT && constraint_is_in_use(r, row, v))
		return;
	if (kind == TROUBLE_UNMANAGED && v)
		v->control = CONTROL_UNMANAGED;
	if (kinds[kind].node_at)
		node = row_text(r, row, kinds[kind].node_at);
	else if (v)
		node = v->node;
	else if (kind == TROUBLE_FROZEN)
		node = "";
	status_trouble_add(r->s, kind, node, object, "%s", row_message(r, row, MESSAGE_ROW_ID))
		->id = row_text(r, row, MESSAGE_ROW_ID);
}

/* Several nodes may say the same. */
struct status_note *
status_remark(struct status *s, const char *text)
{
	for (size_t i = 0; i < s->notes.n; i++)
		if (!strcmp(s->notes.at[i].text, text))
			return &s->notes.at[i];
	vec_push(&s->notes, ((struct status_note){ .text = text }));
	return &s->notes.at[s->notes.n - 1];
}

void
status_troubles_read(const struct reading *r)
{
	const struct step_row *row;

	view_each(row, r, "trouble")
		trouble_read(r, row, "");
	rows_each(row, r, "local")
		trouble_read(r, row, row->node->name);
	rows_each(row, r, "remark")
		status_remark(r->s, row_message(r, row, MESSAGE_ROW_ID));
}
