/* Rates between two statuses, and the warning about a silent guest. */
#include "tests/support/statusrows.h"

#define FIRST \
	"hv-1 usage seven 10000 2 500; hv-1 measures vm seven 10000 read_bytes=1000 " \
	"written_bytes=900000000000000 received_bytes=0 sent_bytes=10;"
#define SECOND(node) \
	node " usage seven 14000 2 2500;" node " measures vm seven 14000 read_bytes=5000 " \
	     "written_bytes=900000000008000 received_bytes=400 sent_bytes=410;"
#define IDLE_LUN "* measures lun vm 1000 read_bytes=0 written_bytes=0 requests=0 request_us=0;"

static struct model m;
static struct status *s;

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
	s = status_free(s);
	model_done(&m);
	return 0;
}

static void
refresh(const char *rows)
{
	CLEANUP(freep) char *all = xasprintf("%s%s", THREE_NODES, rows);
	struct status *before = s;

	s = statusrows(&m, all);
	status_rates_set(s, before);
	status_free(before);
}

static int64_t
seven(enum figure f)
{
	return load_figure(&status_vm(s, "vm-seven")->load, f);
}

static void
rates(void **state)
{
	(void)state;
	refresh(FIRST);
	assert_int_equal(seven(FIGURE_DISK), -1);
	/* The second round is a refresh within the same instant. */
	for (int i = 0; i < 2; i++) {
		refresh(SECOND("hv-1"));
		assert_int_equal(seven(FIGURE_CPU), 25);
		assert_int_equal(seven(FIGURE_DISK), 3000);
		assert_int_equal(seven(FIGURE_NETWORK), 200);
	}
}

static void
no_spike(void **state)
{
	static const char *const breaks[] = {
		SECOND("hv-3") "hv-1 drop guest; hv-3 guest seven; * vm vm-seven running hv-3",
		SECOND("hv-1") "* vm vm-seven migrating hv-1",
		SECOND("hv-1") "hv-1 usage seven 9000 2",
		SECOND("hv-1") "hv-1 measures vm seven 14000 read_bytes=999",
		("hv-1 usage seven 14000 2 2500; hv-1 measures vm seven 14000 read_bytes=x "
		 "written_bytes=18446744073709551615"),
	};

	(void)state;
	for (size_t i = 0; i < sizeof breaks / sizeof *breaks; i++) {
		refresh(FIRST);
		refresh(breaks[i]);
		assert_int_equal(seven(FIGURE_DISK), -1);
	}
}

static void
memory(void **state)
{
	(void)state;
	refresh("hv-1 guest seven running 64; hv-1 measures vm seven 1 memory_resident=99000000");
	assert_int_equal(seven(FIGURE_MEMORY), 64 << 20);
	refresh("hv-1 measures vm seven 1 memory_resident=9000 memory_used=7000");
	assert_int_equal(seven(FIGURE_MEMORY), 7000);
}

static void
latency(void **state)
{
	(void)state;
	refresh(IDLE_LUN);
	refresh(IDLE_LUN "* measures lun vm 2000; hv-1 measures lun vm 2000 requests=90 "
		"request_us=90000; hv-2 measures lun vm 2000 requests=10 request_us=210000");
	assert_int_equal(load_figure(&s->luns.at[0].load, FIGURE_REQUESTS), 100);
	assert_int_equal(load_figure(&s->luns.at[0].load, FIGURE_LATENCY), 3000);
	refresh(IDLE_LUN);
	refresh(IDLE_LUN "* measures lun vm 2000; hv-1 lun vm hv-3 ok; hv-3 unreached silent x");
	assert_int_equal(load_figure(&s->luns.at[0].load, FIGURE_DISK), -1);
	assert_int_equal(load_figure(&s->luns.at[0].load, FIGURE_LATENCY), -1);
}

static void
silence(void **state)
{
	(void)state;
	refresh("hv-1 agent seven silent 299; hv-2 agent eight ok 900");
	assert_int_equal(s->verdict, STATUS_OK);
	refresh("hv-1 agent seven silent 300");
	assert_int_equal(s->verdict, STATUS_WARNING);
	assert_string_equal(status_trouble(s, "guest-silent")->object, "vm-seven");
	refresh("hv-1 agent seven silent 300; hv-1 stopping seven");
	assert_null(status_trouble(s, "guest-silent"));
	refresh("hv-1 agent seven silent 300; hv-1 guest seven paused");
	assert_null(status_trouble(s, "guest-silent"));
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, model_open, model_close)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(rates), CASE(no_spike), CASE(memory), CASE(latency), CASE(silence),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
