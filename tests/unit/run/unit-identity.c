/* Each key that names a LUN is edited between two runs, after each step of the first. The edit
 * leads to another disk. No job of the second run may get a disk that the file does not name.
 * The machines are simulated, except that this file decides which disk they find.
 * Without the argument "all", the keys take turns, so that each step gets one of them. */
#include "tests/support/unit.h"

#include "engine/port/transport.h"
#include "engine/plan/values.h"
#include "tests/support/simrun.h"
#include "tests/support/sitefile.h"

#define OLD_DISK "600c0ff0000000000000000000000011"
#define NEW_DISK "600c0ff0000000000000000000000099"

static const struct edit {
	enum site_storage storage;
	const char *from, *to;
} edits[] = {
	{ SITE_ATTACHED, OLD_DISK, NEW_DISK },
	{ SITE_NAS, "number = 1", "number = 7" },
	{ SITE_NAS, "target = san", "target = other" },
	{ SITE_NAS, "example:san", "example:spare" },
	{ SITE_NAS, "portal = 10.0.1.100", "portal = 10.0.1.101" },
	{ SITE_NAS, "port = 3260", "port = 3261" },
	{ SITE_SERVER, "number = 1", "number = 7" },
	{ SITE_SERVER, "number = 1", "number = 1\nserial = 0123abcd" },
	{ SITE_SERVER, "luns\n", "spare\n" },
};

enum { EDITS = sizeof edits / sizeof *edits };

static struct workspace first, second;
static char *pins;
static bool tries_all;

/* ---- the disks ---- */

static const char *named_disk; /* that the current file leads to */
static bool probe_is_blind;    /* as without the CHAP secret */
static bool reconnects;        /* the nodes see the new disk only after a job */
static size_t formats, strays;

struct tap {
	struct exec_req req;
	const struct task *current;
};

static const struct transport_ops *sim_ops;
static struct transport_ops tapped_ops;

static bool
is_of_lun_a(const struct task *t)
{
	return t && t->lun && !strcmp(t->lun->name, "a");
}

/* The simulated machines send one line at a time. */
static void
tap_out(void *ctx, int stream, const char *data, size_t n)
{
	static const char begin[] = " begin\t", value[] = " value\tlun.wwid\t";
	struct tap *tap = ctx;
	CLEANUP(freep) char *line = xstrndup(data, n);
	const char *begun = strstr(line, begin);
	char *wwid = strstr(line, value);

	for (size_t i = 0; begun && i < tap->req.ntasks; i++)
		if (tap->req.tasks[i]->index == strtoul(begun + strlen(begin), NULL, 10))
			tap->current = tap->req.tasks[i];
	if (!wwid || !is_of_lun_a(tap->current)) {
		tap->req.on_out(tap->req.ctx, stream, data, n);
	} else if (!probe_is_blind || !task_gives(tap->current, "lun.probed")) {
		wwid[strlen(value)] = '\0';
		CLEANUP(freep) char *found = xasprintf("%s%s\n", line, named_disk);

		tap->req.on_out(tap->req.ctx, stream, found, strlen(found));
	}
}

static void
tap_done(void *ctx, int status, const struct err *err)
{
	struct tap *tap = ctx;

	tap->req.on_done(tap->req.ctx, status, err);
	free(tap);
}

static void
job_judge(const struct task *t, const char *script)
{
	const char *other = !strcmp(named_disk, OLD_DISK) ? NEW_DISK : OLD_DISK;

	/* A connection writes nothing, and has to be made before a node can report the disk. */
	if (!is_of_lun_a(t) || task_gives(t, "lun.connected"))
		return;
	if (strstr(script, other)) {
		print_error("%s got the disk %s\n", t->key, other);
		strays++;
	}
	formats += task_gives(t, "lun.formatted") && strstr(script, named_disk);
}

static struct exec *
tap_exec(struct transport *t, const struct exec_req *req)
{
	struct tap *tap = xcalloc(1, sizeof *tap);
	struct exec_req tapped = *req;

	tap->req = *req;
	if (req->ntasks && (req->verb == VERB_APPLY || req->verb == VERB_UNDO)) {
		tap->current = req->tasks[0];
		job_judge(req->tasks[0], req->script);
	}
	tapped.on_out = tap_out;
	tapped.on_done = tap_done;
	tapped.ctx = tap;
	/* cppcheck-suppress returnDanglingLifetime ; exec() copies the request */
	return sim_ops->exec(t, &tapped);
}

static struct transport *
tap_connect(struct loop *l, const struct model *m, enum world w, const struct node *node,
	    const struct asker *asker, struct err *err)
{
	struct transport *t = world_connect(l, m, w, node, asker, err);

	sim_ops = t->ops;
	tapped_ops = *t->ops;
	tapped_ops.exec = tap_exec;
	t->ops = &tapped_ops;
	return t;
}

/* ---- the runs ---- */

/* The machines have the first n tasks of the first run. They record the values of the edited file,
 * so that the WWID is the only sign of the edit. */
static int
apply(struct workspace *ws, size_t n, const char *disk)
{
	const struct run_opts opts = { .mode = MODE_APPLY, .world = WORLD_SIMULATED,
				       .pins_path = pins };
	const struct asker asker = { .fn = simrun_yes };
	struct services sv = simrun_services;
	VEC(struct task *) done = { 0 };
	struct err err = { 0 };
	struct task **t;

	for (size_t i = 0; i < n; i++) {
		struct task *same =
			plan_task(ws->plan, first.plan->tasks.at[first.plan->order.at[i]]->key);

		if (same && !(reconnects && is_of_lun_a(same) && task_gives(same, "lun.connected")))
			vec_push(&done, same);
	}
	const struct world_setup setup = { .world = WORLD_SIMULATED, .held = done.at,
					   .nheld = done.n };

	assert_int_equal(world_open(ws->loop, &ws->model, &setup, &err), 0);
	vec_each(t, &ws->plan->tasks) {
		(*t)->state = TASK_PENDING;
		(*t)->err = (struct err){ 0 };
		(*t)->placed = false;
	}
	sv.connect = tap_connect;
	named_disk = disk;
	formats = strays = 0;
	struct run *r = run_new(ws->loop, ws->plan, &sv, &asker, &opts, NULL, 0);

	run_start(r, simrun_done, ws->loop);
	loop_run(ws->loop);
	int code = run_code(r);

	run_free(r);
	world_close();
	vec_free(&done);
	return code;
}

static void
pins_write(const char *text)
{
	assert_int_equal(file_write(pins, text, strlen(text), 0600, NULL), 0);
}

static bool
some_task_advises(const char *text)
{
	struct task **t;

	vec_each(t, &second.plan->tasks)
		if (strstr((*t)->err.hint, text))
			return true;
	return false;
}

/* The first run has ended after n tasks, one of which has pinned the old disk. */
static void
second_run_judge(const struct edit *e, size_t n)
{
	const char *last = first.plan->tasks.at[first.plan->order.at[n - 1]]->key;

	pins_write("lun.wwid(a)\t" OLD_DISK "\n");
	int code = apply(&second, n, NEW_DISK);

	if (strays || formats || code != EXIT_FAILED || !some_task_advises(pins))
		fail_msg("'%s' after %s: %zu jobs on the old disk, %zu formats, exit code %d",
			 e->to, last, strays, formats, code);
}

static void
workspace_open(struct workspace *ws, const char *platform, const struct edit *e, bool edited)
{
	CLEANUP(freep) char *path =
		sitefile_write(platform, e->storage, edited ? e->from : NULL, e->to);

	simrun_open(ws, path);
	*ws->catalog->lib = '\0'; /* no script runs here, and this halves the time */
	unlink(path);
}

static void
edit_try(const char *platform, const struct edit *e)
{
	char first_home[sizeof simrun_home];
	size_t steps = 0, turn = (size_t)(e - edits);
	bool pinned = false;

	workspace_open(&first, platform, e, false);
	memcpy(first_home, simrun_home, sizeof first_home);
	workspace_open(&second, platform, e, true);
	pins = xasprintf("%s/pins", simrun_home);
	const struct plan *p = first.plan;

	for (size_t n = 1; n <= p->order.n; n++) {
		const struct task *t = p->tasks.at[p->order.at[n - 1]];

		pinned |= is_of_lun_a(t) && step_pins(t->step, "lun.wwid");
		if (!pinned || (n < p->order.n && p->tasks.at[p->order.at[n]]->step == t->step))
			continue;
		if (!tries_all && steps++ % EDITS != (size_t)(e - edits))
			continue;
		probe_is_blind = turn % 2;
		reconnects = turn++ / 2 % 2;
		second_run_judge(e, n);
	}
	assert_true(turn > (size_t)(e - edits) + 2);
	/* Without the pin, as the message advises, the disk of the file is formatted. */
	probe_is_blind = reconnects = false;
	pins_write("");
	assert_int_equal(apply(&second, 0, NEW_DISK), EXIT_DONE);
	assert_int_equal(formats, 1);
	assert_int_equal(strays, 0);
	free(pins);
	simrun_close(&second);
	memcpy(simrun_home, first_home, sizeof first_home);
	simrun_close(&first);
}

static void
test_each_key(void **platform)
{
	for (size_t i = 0; i < EDITS; i++)
		edit_try(*platform, &edits[i]);
}

int
main(int argc, char **argv)
{
	static char on_linux[] = "linux", on_hyperv[] = "hyperv";
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_prestate(test_each_key, on_linux),
		cmocka_unit_test_prestate(test_each_key, on_hyperv),
	};

	tries_all = argc > 1 && !strcmp(argv[1], "all");
	return cmocka_run_group_tests(tests, NULL, NULL);
}
