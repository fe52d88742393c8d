/* The sandbox against the failover rules, and against the lab's runs in docs/measurements.md. */
#include "tests/support/statusrows.h"

#include "training/engine/sandbox.h"

enum { SERVER = SCENE_SERVER, SETTLED_S = 900 };

static struct model model;
static struct sandbox box;

static void
example(const char *name, bool qdevice)
{
	model_done(&model);
	statusrows_model(&model, name);
	if (qdevice)
		str_put(model.quorum.vote, NAME_SIZE, "srv-clust");
}

static void
begin(void)
{
	sandbox_done(&box);
	sandbox_init(&box, &model);
}

/* ---- every failure and every pair ---- */

static bool
has_crashed(int i)
{
	const bool *failed = box.failed[i];

	return failed[FAILURE_POWER] || failed[FAILURE_SERVICE] || failed[FAILURE_FREEZE];
}

static bool
is_cut(int i, int k, enum failure cable)
{
	return box.failed[i][cable] || box.failed[k][cable];
}

/* Whether the rules let the VM, which begins on the first node, end on node i with its disk. */
static bool
rules_allow(int i)
{
	bool apart = has_crashed(!i) ||
		(is_cut(0, 1, FAILURE_LAN) && is_cut(0, 1, FAILURE_HEARTBEAT));
	bool must_fence = !box.hyperv && (i == 1 || box.failed[!i][FAILURE_STORAGE]);
	struct failover_loss lost = {
		.hosts = apart || must_fence ? 1u << !i : 0,
		.disks = box.failed[SERVER][FAILURE_LUN] ? ~0u : 0,
		.qdevice = box.failed[SERVER][FAILURE_POWER] || is_cut(i, SERVER, FAILURE_LAN),
	};
	CLEANUP(failover_done) struct failover f = { 0 };

	if (has_crashed(i) || has_crashed(SERVER) || is_cut(i, SERVER, FAILURE_STORAGE))
		return false;
	failover_init(&f, &model, false);
	f.hosts[!i].fence_device &= !box.failed[!i][FAILURE_POWER] && !box.failed[i][FAILURE_LAN];
	/* A diskless node that nobody can fence remains a member. */
	if (i == 0 && !apart && lost.disks && !f.hosts[!i].fence_device)
		lost.hosts = 0;
	enum failover_verdict verdict = failover_after(&f, &lost);

	return verdict == FAILOVER_HOLDS || (verdict == FAILOVER_NO_FENCING && i == 0);
}

/* The rules describe the cluster before a lost node returns, so no node finishes its boot. */
static bool
vm_survives(void)
{
	for (int s = 0; s < SETTLED_S; s++) {
		for (int i = 0; i < SERVER; i++)
			box.nodes[i].boot_s += box.nodes[i].boot_s > 0;
		sandbox_tick(&box);
	}
	int host = box.scene.host;

	return host != SCENE_NOWHERE && !box.stalled_s && !has_crashed(host);
}

static int
pairs_differ(const char *name, bool qdevice)
{
	int differing = 0;

	example(name, qdevice);
	for (int a = 0; a < SANDBOX_PARTS; a++)
		for (int b = a; b < SANDBOX_PARTS; b++) {
			begin();
			sandbox_set(&box, a, true);
			sandbox_set(&box, b, true);
			bool expected = rules_allow(0) || rules_allow(1);

			if (vm_survives() == expected)
				continue;
			print_message("# %s, quorum device %d, parts %d and %d: expected %d\n",
				      name, qdevice, a + 1, b + 1, expected);
			differing++;
		}
	return differing;
}

static void
test_pairs(void **state)
{
	int differing = pairs_differ("hyperv.ini", false);

	(void)state;
	for (int qdevice = 0; qdevice < 2; qdevice++)
		differing += pairs_differ("tutorial.ini", qdevice) +
			pairs_differ("servers.ini", qdevice);
	assert_int_equal(differing, 0);
}

/* ---- the lab ---- */

enum { NOBODY = 0, HV_1 = 1, HV_2 = 2 };

static const struct lab_run {
	const char *name, *file;
	bool fast;         /* the fast timers and a quorum device */
	const char *parts; /* they fail together */
	int repaired_s;    /* 0 = never */
	unsigned fenced;   /* the VM restarts on hv-2 if this is hv-1, and otherwise continues */
	int fenced_s;      /* the median; 0 = not measured */
} lab_runs[] = {
	{ "power-sbd", "tutorial.ini", false, "hv-1:power", 0, HV_1, 77 },
	{ "power-bmc", "servers.ini", false, "hv-1:freeze", 0, HV_1, 40 },
	{ "pulled-plug", "servers.ini", false, "hv-1:power", 0, HV_1, 118 },
	{ "fast hang", "servers.ini", true, "hv-1:freeze", 0, HV_1, 18 },
	{ "fast pulled-plug", "servers.ini", true, "hv-1:power", 0, HV_1, 47 },
	{ "storage-away", "tutorial.ini", false, "srv-clust:power", 300, NOBODY, 0 },
	{ "storage-restart", "tutorial.ini", false, "srv-clust:power", 1, NOBODY, 0 },
	{ "node-alone", "tutorial.ini", false, "hv-1:storage", 0, HV_1, 102 },
	{ "fast storage-away", "servers.ini", true, "srv-clust:power", 200, NOBODY, 0 },
	{ "fast split", "servers.ini", true, "hv-2:lan hv-2:heartbeat", 0, HV_2, 0 },
	{ "fast partition", "servers.ini", true, "hv-1:storage", 0, HV_1, 0 },
	{ "no heartbeat", "servers.ini", false, "hv-2:heartbeat", 0, NOBODY, 0 },
};

static void
parts_set(const char *parts, bool failed)
{
	CLEANUP(freep) char *copy = xstrdup(parts);

	for (char *rest = copy, *id; (id = strsep(&rest, " "));)
		sandbox_set(&box, sandbox_part(&box, id, NULL), failed);
}

static void
lab_run_replay(const struct lab_run *r)
{
	int fenced_s = 0;
	unsigned fenced = 0;

	example(r->file, r->fast);
	/* As in those runs. */
	model.cluster.tunnel = model.cluster.reservation = false;
	model.cluster.token_ms = r->fast ? 3000 : 10000;
	if (r->fast) {
		model.cluster.watchdog_s = 5;
		model.cluster.msgwait_s = 10;
	}
	begin();
	parts_set(r->parts, true);
	for (int s = 1; s < SETTLED_S; s++) {
		sandbox_tick(&box);
		if (s == r->repaired_s)
			parts_set(r->parts, false);
		fenced |= (box.nodes[0].fenced ? HV_1 : 0) | (box.nodes[1].fenced ? HV_2 : 0);
		if (fenced && !fenced_s)
			fenced_s = s;
	}
	print_message("# %s: fenced after %d s, in the lab %d s\n", r->name, fenced_s, r->fenced_s);
	assert_true(scene_answers(&box.scene));
	assert_int_equal(fenced, r->fenced);
	assert_int_equal(box.restarts, r->fenced == HV_1);
	assert_int_equal(box.scene.host, r->fenced == HV_1);
	assert_int_equal(box.locks_hang, !strcmp(r->parts, "hv-2:heartbeat"));
	if (r->fenced_s)
		assert_in_range(fenced_s, r->fenced_s * 3 / 4, r->fenced_s * 5 / 4);
}

static void
test_lab_runs(void **state)
{
	(void)state;
	for (size_t i = 0; i < sizeof lab_runs / sizeof *lab_runs; i++)
		lab_run_replay(&lab_runs[i]);
}

/* ---- one of two nodes alone ---- */

/* Fails or repairs the parts, and lets that much time pass. */
static void
after(const char *parts, bool failed, int seconds)
{
	parts_set(parts, failed);
	while (seconds--)
		sandbox_tick(&box);
}

static void
test_last_node(void **state)
{
	(void)state;
	example("tutorial.ini", false);
	begin();
	after("hv-2:power", true, 200);
	after("hv-1:storage hv-1:lan hv-1:heartbeat", true, 100);
	after("hv-2:power", false, SETTLED_S);
	assert_true(box.nodes[0].member);
	assert_false(box.nodes[1].member);
	after("hv-1:storage hv-1:lan hv-1:heartbeat", false, SETTLED_S);
	assert_true(scene_answers(&box.scene));
	assert_int_equal(box.restarts, 0);
	after("hv-1:power", true, SETTLED_S);
	assert_int_equal(box.scene.host, 1);
}

static void
test_boot_alone(void **state)
{
	(void)state;
	example("tutorial.ini", false);
	begin();
	after("hv-1:power hv-2:power", true, 100);
	after("hv-2:power", false, 300);
	assert_int_equal(box.scene.host, SCENE_NOWHERE);
	after("hv-2:power", false, 300);
	assert_int_equal(box.scene.host, 1);
	begin();
	after("hv-1:power hv-2:power hv-2:lan hv-2:heartbeat", true, 100);
	after("hv-1:power hv-2:power", false, SETTLED_S);
	assert_false(box.nodes[0].member || box.nodes[1].member);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_pairs),
		cmocka_unit_test(test_lab_runs),
		cmocka_unit_test(test_last_node),
		cmocka_unit_test(test_boot_alone),
	};
	int failed = cmocka_run_group_tests(tests, NULL, NULL);

	sandbox_done(&box);
	model_done(&model);
	return failed;
}
