/* A cluster whose nodes have different releases of their system (docs/update.md). */
#include "base/nls.h"
#include "engine/status/reading.h"

/* The fields of the rows. */
enum { RELEASE_NUMBER, RELEASE_SYSTEM, RELEASE_OLDEST_VM, RELEASE_NEWEST_VM };
enum { VERSION_ROW_VM, VERSION_ROW_NUMBER };
enum { LEVEL_NUMBER };

/* Hyper-V runs only a range of VM configuration versions. */
static void
versions_read(const struct reading *r, const struct step_row *release)
{
	const char *node = release->node->name;
	const struct step_row *row;

	rows_each(row, r, "version") {
		unsigned version = row_number(row, VERSION_ROW_NUMBER);

		if ((status_is_older(r->s, node, row->node->name) &&
		     version > row_number(release, RELEASE_NEWEST_VM)) ||
		    (status_is_older(r->s, row->node->name, node) && version &&
		     version < row_number(release, RELEASE_OLDEST_VM)))
			*vec_add(&r->s->lacks) = (struct status_lack){
				.id = row_text(r, row, VERSION_ROW_VM), .node = node,
				.what = arena_printf(r->s->arena, _("VM version %u"), version),
			};
	}
}

void
status_releases_read(const struct reading *r)
{
	const struct step_row *row;
	struct status_node *n;

	rows_each(row, r, "release")
		if ((n = status_node(r->s, row->node->name))) {
			n->release = row_number(row, RELEASE_NUMBER);
			n->system = row_text(r, row, RELEASE_SYSTEM);
		}
	rows_each(row, r, "release")
		versions_read(r, row);
	view_each(row, r, "level")
		r->s->level = row_number(row, LEVEL_NUMBER);
}

bool
status_is_older(const struct status *s, const char *node, const char *than)
{
	const struct status_node *a = status_node(s, node), *b = status_node(s, than);

	return a && b && a->release && a->release < b->release;
}

void
status_releases_judge(struct status *s)
{
	const struct status_node *n, *oldest = NULL, *newest = NULL;
	bool all_known = true;

	vec_each(n, &s->nodes) {
		all_known &= n->release != 0;
		if (!n->release || !n->joined)
			continue;
		if (!oldest || n->release < oldest->release)
			oldest = n;
		if (!newest || n->release > newest->release)
			newest = n;
		if (n->release < s->level)
			status_trouble_add(s, TROUBLE_MIXED, n->node->name, "",
					   _("%s cannot rejoin until it is upgraded. Reinstall it, "
					     "and run 'bascule apply FILE --replace=%s'."),
					   n->node->name, n->node->name);
	}
	if (oldest != newest)
		status_trouble_add(s, TROUBLE_MIXED, "", "",
				   s->model->cluster.platform == PLATFORM_LINUX
				   ? _("The releases are mixed: %s has %s, and %s has %s. An older "
				       "node that reboots may be unable to rejoin. Finish the "
				       "upgrade, as in docs/update.md.")
				   : _("The releases are mixed: %s has %s, and %s has %s. Finish "
				       "the upgrade, as in docs/update.md."),
				   oldest->node->name, oldest->system, newest->node->name,
				   newest->system);
	else if (oldest && all_known && s->level && s->level < oldest->release)
		status_remark(s, _("All nodes are upgraded, but the cluster's functional level is "
				   "not. Update-ClusterFunctionalLevel raises it for good."));
}

int
status_releases_admit(const struct status *s, struct err *err)
{
	if (!status_has(s, TROUBLE_MIXED))
		return 0;
	err_set(err, E_STEP, _("the nodes have different releases, so drills and changes have to "
			       "wait"));
	err_hint(err, _("Finish the upgrade first. Nodes can still be added, replaced and "
			"removed."));
	return E_STEP;
}

int
status_newcomer_admit(const struct status *s, const struct status_node *n, struct err *err)
{
	if (!n->release || !s->level || n->release == s->level || n->release == s->level + 1)
		return 0;
	err_set(err, E_STEP, _("%s has %s, which cannot join this cluster"), n->node->name,
		n->system);
	err_hint(err, _("Install the release that the other nodes have, or the next one."));
	return E_STEP;
}
