/* Security updates and reboots that wait: a note at first, and later a warning. */
#include "base/nls.h"
#include "engine/status/reading.h"

enum { DAY_S = 24 * 60 * 60, OVERDUE_S = 30 * DAY_S, STALE_S = 14 * DAY_S };
enum { ROW_COUNT, ROW_SINCE, ROW_REBOOT, ROW_LOOKED };

static void
report(struct status *s, const struct node *node, int64_t since_s, const char *what)
{
	const char *only = node->roles & ROLE_HYPERVISOR
				   ? "" : arena_printf(s->arena, " --nodes=%s", node->name);

	if (s->at - since_s < OVERDUE_S) {
		const char *text =
			arena_printf(s->arena, _("%s. Run 'bascule update FILE%s'."), what, only);
		struct status_note *note = status_remark(s, text);

		note->waiting = what;
		note->node = node;
	} else {
		status_trouble_add(s, TROUBLE_UNPATCHED, node->name, "",
				   _("%s, after more than 30 days. Run 'bascule update FILE%s'."),
				   what, only);
	}
}

static void
node_judge(struct status *s, const struct node *node, const struct status_updates *u)
{
	unsigned count = (unsigned)u->count;

	if (u->count > 0)
		report(s, node, u->since_s,
		       arena_printf(s->arena, P_("%u security update is waiting on %s",
						 "%u security updates are waiting on %s", count),
				    count, node->name));
	if (u->reboot_s > 0)
		report(s, node, u->reboot_s,
		       arena_printf(s->arena, _("%s is waiting for a reboot"), node->name));
}

/* Such a storage server has a trouble, or is the cause of others. */
static bool
is_unreached(const struct reading *r, const struct node *node)
{
	const struct step_row *row;

	rows_each(row, r, "unreached")
		if (row->node == node && row_is(row, UNREACHED_REACH, "silent"))
			return true;
	return false;
}

void
status_updates_judge(const struct reading *r)
{
	struct status *s = r->s;
	const struct step_row *row;
	const char *unknown = "";

	rows_each(row, r, "updates") {
		struct status_node *n = status_node(s, row->node->name);
		struct status_updates u = { true, row_count(row, ROW_COUNT),
					    row_count(row, ROW_SINCE), row_count(row, ROW_REBOOT) };

		if (!u.count && s->at - row_count(row, ROW_LOOKED) > STALE_S)
			u.count = -1;
		if (u.count < 0)
			unknown = status_join(s, unknown, ", ", row->node->name);
		if (n)
			n->updates = u;
		node_judge(s, row->node, &u);
	}
	rows_each(row, r, "no-updates-list")
		if (!is_unreached(r, row->node))
			unknown = status_join(s, unknown, ", ", row->node->name);
	if (*unknown)
		status_remark(s, arena_printf(s->arena,
					      _("There is no recent list of security updates on %s."),
					      unknown));
}
