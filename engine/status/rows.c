/* The fields of a row, and the rows about the cluster and its nodes. */
#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "engine/status/reading.h"

enum { TEXT_MAX = 1024 };

/* The fields of the rows. */
enum { CLUSTER_STATE, CLUSTER_VOTES, CLUSTER_NEEDED, CLUSTER_EXPECTED };
enum { HOST_MIB, HOST_LINKS_UP, HOST_LINKS, HOST_SPEED };
enum { LOAD_ROW_HUNDREDTHS, LOAD_ROW_PROCESSORS, LOAD_ROW_UPTIME_S };
enum { HYPERVISOR_ROW_STATE };
enum { STARTING_WAITS_FOR };
enum { FENCING_STATE };
enum { ADDRESS_NODE, ADDRESS_IP };
enum { FENCED_NODE, FENCED_WHEN };

static int
row_order(const void *left, const void *right)
{
	const struct step_row *const *a = left, *const *b = right;
	int order = strcmp((*a)->kind, (*b)->kind);

	return order ? order : (*a > *b) - (*a < *b);
}

void
rows_index(struct reading *r)
{
	r->by_kind = xcalloc(r->n + 1, sizeof *r->by_kind);
	r->places = xcalloc(r->n + 1, sizeof *r->places);
	for (size_t i = 0; i < r->n; i++)
		r->by_kind[i] = &r->rows[i];
	qsort(r->by_kind, r->n, sizeof *r->by_kind, row_order);
	for (size_t i = 0; i < r->n; i++)
		r->places[r->by_kind[i] - r->rows] = i;
}

/* The place in by_kind of the first row of this kind behind `after`, which may be NULL. */
static size_t
kind_place(const struct reading *r, const char *kind, const struct step_row *after)
{
	size_t low = 0, high = r->n;

	if (after && !strcmp(after->kind, kind))
		return r->places[after - r->rows] + 1;
	while (low < high) {
		size_t mid = (low + high) / 2;
		int order = strcmp(r->by_kind[mid]->kind, kind);

		if (order < 0 || (!order && after && r->by_kind[mid] < after))
			low = mid + 1;
		else
			high = mid;
	}
	return low;
}

const struct step_row *
row_next(const struct reading *r, const char *kind, const struct step_row *after, bool viewer_only)
{
	size_t i = kind_place(r, kind, after);

	for (; i < r->n && !strcmp(r->by_kind[i]->kind, kind); i++)
		if (!viewer_only || r->by_kind[i]->node == r->s->viewer)
			return r->by_kind[i];
	return NULL;
}

bool
row_is(const struct step_row *row, size_t i, const char *word)
{
	return !strcmp(row->field[i], word);
}

const char *
row_text(const struct reading *r, const struct step_row *row, size_t i)
{
	return row_is(row, i, "-") ? "" : arena_strdup(r->s->arena, row->field[i]);
}

/* The limit leaves room for a caller's arithmetic. */
int64_t
row_count(const struct step_row *row, size_t i)
{
	uint64_t n;

	return str_to_u64(row->field[i], &n) && n < 1ULL << 48 ? (int64_t)n : -1;
}

unsigned
row_number(const struct step_row *row, size_t i)
{
	uint64_t n;

	return str_to_u64(row->field[i], &n) && n <= UINT32_MAX ? (unsigned)n : 0;
}

uint64_t
row_bytes(const struct step_row *row, size_t i)
{
	return (uint64_t)row_number(row, i) << 20;
}

int
row_choice(const struct step_row *row, size_t i, const char *const *words)
{
	for (int k = 0; words[k]; k++)
		if (row_is(row, i, words[k]))
			return k;
	return 0;
}

const char *
row_message(const struct reading *r, const struct step_row *row, size_t i)
{
	static const struct step without_messages;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	step_message(r->step ? r->step : &without_messages, row->field[i],
		     (const char *const *)row->field + i + 1, row->n > i ? row->n - i - 1 : 0,
		     &text);
	return arena_strdup(r->s->arena, str_text(&text));
}

const char *
status_join(struct status *s, const char *list, const char *separator, const char *item)
{
	return arena_printf(s->arena, "%s%s%s", list, *list ? separator : "", item);
}

const char *
status_size(struct status *s, uint64_t bytes)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	status_amount_add(&text, bytes);
	return arena_strdup(s->arena, str_text(&text));
}

/* ---- nodes ---- */

static void
own_row_read(const struct reading *r, struct status_node *n, const struct step_row *row)
{
	if (!strcmp(row->kind, "host")) {
		n->memory = row_bytes(row, HOST_MIB);
		n->links_up = row_number(row, HOST_LINKS_UP);
		n->links = row_number(row, HOST_LINKS);
		r->s->emulated |= row_is(row, HOST_SPEED, "emulated");
	} else if (!strcmp(row->kind, "load") && row_count(row, LOAD_ROW_HUNDREDTHS) >= 0) {
		n->load_average = row_number(row, LOAD_ROW_HUNDREDTHS);
		n->processors = row_number(row, LOAD_ROW_PROCESSORS);
		n->uptime_s = row_count(row, LOAD_ROW_UPTIME_S);
	} else if (!strcmp(row->kind, "hypervisor")) {
		n->hypervisor = (enum hypervisor_state)row_choice(row, HYPERVISOR_ROW_STATE,
								  hypervisor_state_ids);
	} else if (!strcmp(row->kind, "runs-alone")) {
		n->runs_alone = true;
	} else if (!strcmp(row->kind, "reservable")) {
		r->s->reserves = true;
	} else if (!strcmp(row->kind, "starting")) {
		n->start =
			row_is(row, STARTING_WAITS_FOR, "sbd") ? START_AWAITS_SBD : START_UNDER_WAY;
	} else if (!strcmp(row->kind, "unreached")) {
		n->reach = row_is(row, UNREACHED_REACH, "alive") ? REACH_ALIVE : REACH_SILENT;
		n->error = row_text(r, row, UNREACHED_WHY);
		n->slow = row_is(row, UNREACHED_SLOW, "slow");
	}
}

static void
hypervisor_add(const struct reading *r, const struct node *node)
{
	struct status_node *n = vec_add(&r->s->nodes);

	*n = (struct status_node){ .node = node, .listed = true, .if_lost_text = "",
				   .error = _("no answer in time") };
	for (size_t i = 0; i < r->n; i++)
		if (r->rows[i].node == node)
			own_row_read(r, n, &r->rows[i]);
}

/* The view of the first quorate node counts; else that of a node whose cluster service runs. If
 * such a service does not answer, the nodes without one cannot say that the cluster is down. */
static void
viewer_choose(const struct reading *r)
{
	enum { NONE, DOWN, UNKNOWN, INQUORATE, QUORATE };
	static const char *const ranks[] = { "", "down", "unknown", "inquorate", "quorate", NULL };
	struct status *s = r->s;
	const struct step_row *row;
	int best = NONE;

	rows_each(row, r, "cluster") {
		struct status_node *n = status_node(s, row->node->name);
		int rank = row_choice(row, CLUSTER_STATE, ranks);

		if (!n || rank == NONE)
			continue;
		n->reach = REACH_ANSWERS;
		n->answers = true;
		n->service = rank != DOWN;
		n->quorate = rank == QUORATE;
		if (rank == UNKNOWN)
			status_trouble_add(s, TROUBLE_NODE_SILENT, n->node->name, "",
					   _("Pacemaker runs on %s, but does not answer. See "
					     "'crm_mon -1' and 'journalctl -u pacemaker' there."),
					   n->node->name);
		if (rank < best || (rank == best && row->node >= s->viewer))
			continue;
		best = rank;
		s->viewer = row->node;
		s->quorate = n->quorate;
		s->votes = row_number(row, CLUSTER_VOTES);
		s->needed = row_number(row, CLUSTER_NEEDED);
		s->expected = row_number(row, CLUSTER_EXPECTED);
	}
	/* The VMs are on the node that runs alone, even if it was too slow to say more. */
	rows_each(row, r, "runs-alone")
		if (best < QUORATE && status_node(s, row->node->name) &&
		    !status_node(s, row->node->name)->answers)
			best = UNKNOWN;
	if (best == UNKNOWN)
		s->viewer = NULL;
}

static void
member_read(struct status *s, const struct step_row *row)
{
	struct status_node *n = status_member(s, row->field[NODE_ROW_NAME]);

	if (!n && s->unlisted.n == NODES_MAX)
		return;
	if (!n) {
		struct node *named = arena_alloc(s->arena, sizeof *named);

		str_put(named->name, sizeof named->name, row->field[NODE_ROW_NAME]);
		n = vec_add(&s->unlisted);
		*n = (struct status_node){ .node = named, .if_lost_text = "",
					   .error = _("not in the cluster file") };
	}
	n->joined = true;
	n->state = (enum member_state)row_choice(row, NODE_ROW_STATE, member_state_ids);
	n->drained = n->state == MEMBER_DRAINED;
}

static bool
has_left(const struct status *s, const struct status_node *n)
{
	return n->node->state != PRESENT && !n->state && !n->service && n->node != s->viewer;
}

static void
members_read(const struct reading *r)
{
	struct status *s = r->s;
	const struct step_row *row;
	struct status_node *n;

	view_each(row, r, "node")
		member_read(s, row);
	view_each(row, r, "left")
		if ((n = status_member(s, row->field[LEFT_NODE])))
			n->drained = true;
	for (size_t i = s->nodes.n; i-- > 0;)
		if (has_left(s, &s->nodes.at[i]))
			vec_remove(&s->nodes, i);
	vec_each(n, &s->nodes) {
		/* Pacemaker calls a node "pending" for as long as only Corosync runs there. */
		if ((!n->state || n->state == MEMBER_JOINING) && n->answers && !n->service)
			n->state = MEMBER_OFFLINE;
		vec_push(&s->members, n);
	}
	vec_each(n, &s->unlisted)
		vec_push(&s->members, n);
}

static void
cluster_read(const struct reading *r)
{
	struct status *s = r->s;
	const struct step_row *row;

	view_each(row, r, "fencing") {
		s->fencing = row_is(row, FENCING_STATE, "ready");
		s->fencing_disabled = row_is(row, FENCING_STATE, "disabled");
	}
	view_each(row, r, "address") {
		const struct status_node *n = status_member(s, row->field[ADDRESS_NODE]);

		/* Until such a node is fenced, the cluster still lists what it last had. */
		if (n && n->state == MEMBER_UNCLEAN)
			continue;
		s->address_on = row_text(r, row, ADDRESS_NODE);
		s->address = row_text(r, row, ADDRESS_IP);
	}
	rows_each(row, r, "fenced")
		if (strcmp(row->field[FENCED_WHEN], s->fenced_at) > 0) {
			s->fenced_node = row_text(r, row, FENCED_NODE);
			s->fenced_at = row_text(r, row, FENCED_WHEN);
		}
}

void
status_nodes_read(const struct reading *r)
{
	const struct node *node;

	vec_each(node, &r->s->model->nodes)
		if (node->roles & ROLE_HYPERVISOR)
			hypervisor_add(r, node);
	viewer_choose(r);
	members_read(r);
	cluster_read(r);
}
