/* Every action against every trouble. */
#include "tests/support/statusrows.h"

#include "engine/action/update.h"

/* seven runs on hv-1 and can go only to hv-2. eight is a bystander. */
#define HEALTHY THREE_NODES "hv-3 lacks vm-seven br0; hv-3 host 4096 2 2;"
#define SEVEN_OFF "hv-1 drop guest; * vm vm-seven stopped;"

static const struct {
	const char *command, *rows;
} columns[] = {
	{ "move seven hv-2", HEALTHY },
	{ "start seven", HEALTHY SEVEN_OFF "hv-1 lacks vm-seven br0; hv-1 host 4096 2 2" },
	{ "stop seven", HEALTHY },
	{ "restart seven", HEALTHY },
	{ "drain hv-1", HEALTHY },
	{ "resume hv-1", HEALTHY },
	{ "resume hv-1 --alone", HEALTHY },
	{ "shutdown", HEALTHY },
	{ "startup", HEALTHY },
	{ "replace", HEALTHY "* node hv-3 offline; hv-3 drop cluster; hv-3 cluster down" },
	{ "backup seven", HEALTHY "* backup vm-seven" },
	{ "restore seven", HEALTHY },
	{ "restore-drill seven", HEALTHY },
	{ "insert seven /cd.iso", HEALTHY },
	{ "eject seven", HEALTHY },
	{ "remove seven", HEALTHY },
	{ "add nine --address=192.168.1.9 --lun=vm", HEALTHY },
	{ "repository", HEALTHY },
	{ "snapshot seven", HEALTHY },
	{ "clone seven nine", HEALTHY },
	{ "cancel seven", HEALTHY },
	{ "update", HEALTHY },
};

enum { COLUMNS = sizeof columns / sizeof *columns };

/* A letter for each column above. The action is refused:
 *   X  wherever the trouble is        s  if it concerns seven, or hv-1 where seven runs
 *   .  never                          d  if it concerns the destination hv-2
 *   w  update waits for its end       b  in both of these cases */
static const char *const expected[TROUBLE__COUNT] = {
	/*                           move start stop restart drain resume alone ... */
	[TROUBLE_ERROR]            = "X X X X X X X X X X X X X X X X X X X X X X",
	[TROUBLE_NO_ANSWER]        = "X X X X X X X X X X X X X X X X X X X X X X",
	[TROUBLE_NO_CLUSTER]       = "X X X X X X . . . X X X X X X X X X X X . X",
	[TROUBLE_NO_QUORUM]        = "X X X X X X . . . X X X X X X X X X X X . X",
	[TROUBLE_ELECTION]         = "X X X X X X . . . X X X X X X X X . X X . w",
	[TROUBLE_SPLIT]            = "X X X X X X X . X X X X X X X X X . X X . X",
	[TROUBLE_HALTED]           = "X X X X X X . . . X X X X X X X X . X X . X",
	[TROUBLE_MAINTENANCE]      = "X X X X X X . X . X X X X X X X X . X X . X",
	[TROUBLE_NO_FENCING]       = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_FENCING_DISABLED] = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_NO_VOTE]          = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_WITNESS_DOWN]     = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_NODE_UNCLEAN]     = "X X X X X X . . . X X X X X X X X . X X . X",
	[TROUBLE_NODE_OFFLINE]     = "d . . s d . . . . . . . . . . . . . . . . w",
	[TROUBLE_NODE_SILENT]      = "b . s s b s . . . . s s s s s X X . s X X w",
	[TROUBLE_NODE_DRAINED]     = "d . . s d . . . . . . . . . . . . . . . . X",
	[TROUBLE_NODE_STATE]       = "b d s s b . . . . . s s s s s X X . s X . w",
	[TROUBLE_UNLISTED]         = "d . . s d . . . . X . . . . . X X . . X . X",
	[TROUBLE_QUARANTINED]      = "d . . s d . . . . . . . . . . X X . . X . X",
	[TROUBLE_UPDATE]           = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_UNPATCHED]        = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_MIXED]            = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_NETWORK]          = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_DAEMON]           = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_SWAPPING]         = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_GUEST_SILENT]     = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_HYPERVISOR]       = "b d s s b . . . . . s s s s s X X . s X . w",
	[TROUBLE_LINK]             = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_CLIENTS]          = "d . . . d . . . . . . . . . . X X . . X . w",
	[TROUBLE_OVERCOMMIT]       = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_NO_RESERVE]       = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_LUN]              = "b d s s b . . . . . s s s s s X X . s X . w",
	[TROUBLE_REDIRECTED]       = "d . . . d . . . . . . . . . . X X . . X . w",
	[TROUBLE_FROZEN]           = "X X X X X X . . X X X X X X X X X . X X . w",
	[TROUBLE_PATH]             = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_SBD]              = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_SPACE]            = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_LUN_FILE]         = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_SLOW_LUN]         = ". . . . . . . . . . . . . . . . . . . . . w",
	[TROUBLE_VM_BLOCKED]       = "X X X X X X X . X X X X X X X X X . X X . X",
	[TROUBLE_VM_TWICE]         = "X X s X X . X . X X s s s X X X X . s X . X",
	[TROUBLE_VM_FAILED]        = "s . . s s . . . . . . . . . . . . . . . . X",
	[TROUBLE_VM_DOWN]          = "s . . s s . . . . . . . . . . . . . . . . X",
	[TROUBLE_VM_PAUSED]        = "s . . s s . . . . . . . . . . . . . . . . X",
	[TROUBLE_VM_ASLEEP]        = "s . . s s . . . . . . . . . . . . . . . . X",
	[TROUBLE_VM_UNKNOWN]       = "s s s s s . . . . . s s s s s s . . s s . X",
	[TROUBLE_VM_MISSING]       = "s s s s s . . . . . s . s s s . . . s . . .",
	[TROUBLE_UNMANAGED]        = "s s s s s . . . . . s s s s s s . . s s . X",
	[TROUBLE_UNMANAGED_GUEST]  = "s s s s s . . . . . s s s s s s . . s s . X",
	[TROUBLE_CONSTRAINT]       = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_FAILED_ACTION]    = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_BACKUP]           = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_WRONG_DISK]       = "s s s s s . . . . . s s s s s s . . s s . X",
	[TROUBLE_OUTDATED_DISK]    = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_RESTORE]          = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_REPOSITORY]       = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_BEHIND]           = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_SNAPSHOT]         = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_REPLICA]          = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_NO_START]         = ". . . . . . . . . . . . . . . . . . . . . .",
	[TROUBLE_POOL]             = ". . . . X . . . . . . . . . . . . . . . . w",
	[TROUBLE_OTHER]            = "X X . X X . . . . X . . . X X X X . . X . X",
};

static struct model model;

/* A status whose only trouble is this one, on the node hv-PLACE. */
static struct status *
status_with(const char *rows, enum trouble_kind kind, int place)
{
	static const char *const nodes[] = { "hv-1", "hv-2", "hv-3" };
	struct status *s = statusrows(&model, rows);
	struct status_trouble t = { .kind = kind, .text = "Planted.", .node = nodes[place] };

	if (kind == TROUBLE_LUN || kind == TROUBLE_REDIRECTED)
		t.object = "vm";
	else
		t.object = place ? "vm-eight" : "vm-seven";
	s->troubles.n = 0;
	vec_push(&s->troubles, t);
	return s;
}

static bool
is_refused(size_t column, enum trouble_kind kind, int place)
{
	struct action_request r = { .type = &action_replace, .object = "hv-3" };

	if (strcmp(columns[column].command, "replace") != 0)
		assert_true(request_parse(&r, columns[column].command));
	struct operation *op = operation_new(&r);

	op->status = status_with(columns[column].rows, kind, place);
	bool refused = operation_propose(op) != 0;

	if (refused && kind != TROUBLE_MAINTENANCE)
		assert_true(str_starts(op->err.what, "Planted"));
	assert_true(!refused || *op->err.hint);
	operation_free(op);
	return refused;
}

static char
letter_of(size_t column, enum trouble_kind kind)
{
	int places = 0;

	if (!strcmp(columns[column].command, "update")) {
		struct update u = { .status = status_with(columns[column].rows, kind, 2) };

		vec_push(&u.nodes, ((struct update_node){ .node = model_node(&model, "hv-1"),
							  .selected = true,
							  .state = UPDATE_NONE }));
		enum update_verdict verdict = update_judge(&u);

		vec_free(&u.nodes);
		status_free(u.status);
		return ".wX"[verdict];
	}
	for (int place = 0; place < 3; place++)
		places |= is_refused(column, kind, place) << place;
	return ".sdb###X"[places];
}

static void
test_table(void **state)
{
	(void)state;
	for (enum trouble_kind kind = 0; kind < TROUBLE__COUNT; kind++) {
		CLEAN_STR found = STR_INIT(256);

		for (size_t column = 0; column < COLUMNS; column++)
			str_addf(&found, "%s%c", column ? " " : "", letter_of(column, kind));
		if (!expected[kind] || strcmp(str_text(&found), expected[kind]) != 0)
			fail_msg("trouble %d (%s) gives \"%s\"", kind, trouble_id(kind), found.s);
	}
}

static void
test_every_action_has_a_column(void **state)
{
	(void)state;
	for (const struct action_type *const *type = action_types; *type; type++) {
		bool found = false;

		for (size_t column = 0; column < COLUMNS; column++)
			found |= word_in(columns[column].command, (*type)->name);
		if (!found)
			fail_msg("%s has no column", (*type)->name);
	}
}

static void
test_malformed_requests(void **state)
{
	static const char *const texts[] = {
		"", "reboot seven", "restart", "restart seven hv-2", "drain hv-1 --stay",
		"move seven hv-2 hv-3", "shutdown --deadline", "shutdown --poweroff=no",
	};
	struct action_request r;

	(void)state;
	for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
		if (request_parse(&r, texts[i]))
			fail_msg("\"%s\" is accepted", texts[i]);
}

static void
test_menu_without_quorum(void **state)
{
	struct status *s = statusrows(&model, HEALTHY "* drop cluster; * cluster inquorate 1 2 3");
	struct action_menu menu = { .status = s };

	(void)state;
	action_menu_fill(&menu);
	assert_int_equal(menu.offers.n, 1);
	assert_string_equal(menu.offers.at[0].request.type->name, "startup");
	vec_free(&menu.offers);
	status_free(s);
}

static int
setup(void **state)
{
	(void)state;
	statusrows_model(&model, "three-nodes.ini");
	return 0;
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_table),
		cmocka_unit_test(test_every_action_has_a_column),
		cmocka_unit_test(test_malformed_requests),
		cmocka_unit_test(test_menu_without_quorum),
	};

	return cmocka_run_group_tests(tests, setup, NULL);
}
