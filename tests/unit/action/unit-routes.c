/* What a preview says about the network and the duration of live migrations. */
#include "tests/support/statusrows.h"

#include "engine/action/effect.h"

#define GUESTS                                                                                     \
	"* vm vm-seven running hv-1; hv-1 guest seven running 102400;"                             \
	"* vm vm-eight running hv-1; hv-1 guest eight running 51200;"
#define HEARTBEAT "* route - heartbeat 1000 0;"
#define STORAGE "hv-1 route hv-2 storage 10000 10000; hv-2 route hv-1 storage 10000 10000;"

static struct model m;

static int
model_open(void **state)
{
	(void)state;
	statusrows_model(&m, "three-nodes.ini");
	return 0;
}

static int
model_close(void **state)
{
	(void)state;
	model_done(&m);
	return 0;
}

/* Seven goes to hv-2, and eight to its destination or nowhere. */
static void
preview_is(const char *rows, const char *eight_to, const char *wanted)
{
	CLEANUP(freep) char *all = xasprintf("%s%s%s", THREE_NODES_IDLE, GUESTS, rows);
	struct status *s = statusrows(&m, all);
	struct effect effects[] = {
		effect_of(status_vm(s, "vm-seven"), EFFECT_LIVE, "hv-2"),
		effect_of(status_vm(s, "vm-eight"), EFFECT_LIVE, eight_to ? eight_to : ""),
	};
	CLEAN_STR out = STR_INIT(4096);

	effects_preview_add(&out, effects, eight_to ? 2 : 1, s);
	const char *copy = strstr(str_text(&out), "The memory");

	assert_string_equal(copy ? copy : "", wanted);
	status_free(s);
}

#define LINE(node, network, size, time)                                                            \
	"The memory goes to " node " over the network " network ", where a full copy of " size     \
	" takes at least " time ".\n"

static void
usual_network(void **state)
{
	(void)state;
	preview_is(HEARTBEAT, NULL, LINE("hv-2", "heartbeat", "100.0 GiB", "14 min 19 s"));
	preview_is(HEARTBEAT, "hv-2", LINE("hv-2", "heartbeat", "150.0 GiB", "21 min 28 s"));
}

static void
slower_end(void **state)
{
	(void)state;
	preview_is("hv-1 route - heartbeat 10000 0; hv-2 route - heartbeat 1000 0", NULL,
		   LINE("hv-2", "heartbeat", "100.0 GiB", "14 min 19 s"));
}

/* Each migration gets 500 MiB/s, so the smaller one ends first. */
static void
shared_network(void **state)
{
	(void)state;
	preview_is(HEARTBEAT STORAGE, NULL, LINE("hv-2", "storage", "100.0 GiB", "3 min 25 s"));
	preview_is(HEARTBEAT STORAGE, "hv-2", LINE("hv-2", "storage", "150.0 GiB", "3 min 25 s"));
	preview_is(HEARTBEAT STORAGE, "hv-3",
		   LINE("hv-2", "storage", "100.0 GiB", "3 min 25 s")
			   LINE("hv-3", "heartbeat", "50.0 GiB", "7 min 09 s"));
}

static void
unknowns(void **state)
{
	struct network *net;

	(void)state;
	preview_is("", NULL, "");
	preview_is(HEARTBEAT "hv-2 host 12288 1 2", NULL, "");
	preview_is("* route - heartbeat - 0", NULL, "");
	vec_each(net, &m.networks)
		net->migration = net->use == NET_STORAGE;
	preview_is("* route - heartbeat - 0", NULL,
		   "The memory goes to hv-2 over the network heartbeat.\n");
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, model_open, model_close)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(usual_network), CASE(slower_end), CASE(shared_network), CASE(unknowns),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
