/* The practice lab's orders: up, down, checkpoints, power, cables. They block. */
#include "backends/lab/labpriv.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backends/lab/access.h"
#include "backends/lab/checkpoint.h"
#include "backends/lab/image.h"
#include "backends/lab/machine.h"
#include "backends/lab/power.h"
#include "backends/lab/site.h"
#include "backends/lab/start.h"
#include "backends/lab/tool.h"
#include "backends/lab/winlab.h"
#include "backends/lab/wires.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"

enum { UP_MS = 600000, BUTTON_MS = 900000, PATIENCE_MS = 20000, GREETING_MS = 3000, NODES_DEFAULT = 2 };

typedef int (*order_fn)(struct lab *lab, struct err *err);

/* ---- up ---- */

static bool
is_hypervisor(const struct lab_machine *m)
{
	return strstr(m->roles, "hypervisor") != NULL;
}

/* Marks the machines of this order: all that serve, the first N hypervisors, and those that
 * are there already. */
static int
machines_mark(struct lab *lab, bool *wanted, struct err *err)
{
	int nodes = lab->order.nodes ? lab->order.nodes : NODES_DEFAULT, there = 0;
	struct site *s = &lab->site;

	for (size_t i = 0; i < s->n; i++) {
		bool hypervisor = is_hypervisor(&s->machines[i]);

		wanted[i] = !hypervisor || there < nodes ||
			    site_has(s, &s->machines[i], "disk.qcow2");
		there += hypervisor;
	}
	if (nodes <= there)
		return 0;
	err_set(err, E_INPUT, _("the lab has %d hypervisors, not %d"), there, nodes);
	err_hint(err, _("Its machines are described in %s/machines.txt."), s->recipe);
	return err->code;
}

/* A machine that is added to a lab gets the image of the others, and so their Debian release. */
static char *
image_get(struct site *s, struct err *err)
{
	bool stale;
	char *image;

	for (size_t i = 0; i < s->n; i++)
		if (site_has(s, &s->machines[i], "disk.qcow2"))
			return site_note(s, &s->machines[i], "image");
	image = image_newest(s, &stale);
	if (stale)
		site_say(s, "", _("the image is out of date; rebuild it with 'bascule lab "
				  "build'"));
	if (*image)
		return image;
	free(image);
	err_set(err, -ENOENT, _("the lab has no disk image yet"));
	err_hint(err, _("Build it once (this takes a few minutes): bascule lab build."));
	return NULL;
}

static int
machines_start(struct lab *lab, const bool *wanted, struct err *err)
{
	struct site *s = &lab->site;
	CLEANUP(freep) char *image = image_get(s, err);
	const char *accel;

	if (!image)
		return err->code;
	accel = image_accel(s, image);
	for (size_t i = 0; i < s->n; i++) {
		struct lab_machine *m = &s->machines[i];

		if (!wanted[i] || machine_pid(s, m))
			continue;
		if (machine_make(s, m, image, err) || machine_start(s, m, accel, NULL, err))
			return err->code;
		site_say(s, m->name, _("is on (%s), port %d"), accel, m->port);
	}
	return 0;
}

static int
lab_up(struct lab *lab, struct err *err)
{
	bool wanted[LAB_MACHINES_MAX] = { false };

	if (machines_mark(lab, wanted, err) || wires_start(&lab->site, err))
		return err->code;
	wires_read(&lab->site, NULL);
	if (machines_start(lab, wanted, err) || access_write(&lab->site, err))
		return err->code;
	return access_wait(&lab->site, wanted, UP_MS, err);
}

/* ---- down, reset, save ---- */

static bool
all_off(struct site *s)
{
	for (size_t i = 0; i < s->n; i++)
		if (machine_pid(s, &s->machines[i]))
			return false;
	return true;
}

/* Its disks are what the hypervisors' file systems live on: it is the last to go. */
static bool
machine_is_storage(const struct lab_machine *m)
{
	return strstr(m->roles, "storage");
}

static void
buttons_press(struct site *s, bool storage)
{
	for (size_t i = 0; i < s->n; i++) {
		struct lab_machine *m = &s->machines[i];
		struct err ignored = { 0 };

		/* who does not hear the button is cut off below */
		if (machine_is_storage(m) == storage && machine_pid(s, m))
			machine_button(s, m, &ignored);
	}
}

static int64_t
now_ms(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

/* A machine may take minutes: its VMs are shut down, saved or moved first. What it waits for is the last
 * thing that its console says. */
static bool
machine_goes_off(struct site *s, const struct lab_machine *m, int64_t end_ms)
{
	int64_t from_ms = end_ms - BUTTON_MS;

	while (!machine_wait_off(s, m, PATIENCE_MS)) {
		CLEAN_STR words = STR_INIT(256);

		if (now_ms() >= end_ms)
			return false;
		machine_last_words(s, m, &words);
		site_say(s, m->name, _("has been shutting down for %d s: %s"),
			 (int)((now_ms() - from_ms) / 1000), str_text(&words));
	}
	return true;
}

/* They have the same time to shut down; then their power is cut. */
static int
machines_stop_some(struct site *s, bool storage, bool now, struct err *err)
{
	int64_t end_ms = now_ms() + BUTTON_MS;

	if (!now)
		buttons_press(s, storage);
	for (size_t i = 0; i < s->n; i++) {
		struct lab_machine *m = &s->machines[i];

		if (machine_is_storage(m) != storage || !machine_pid(s, m))
			continue;
		if (!now && !machine_goes_off(s, m, end_ms))
			site_say(s, m->name, _("did not shut down: forcing power off"));
		if (machine_cut(s, m, err))
			return err->code;
		site_say(s, m->name, _("is off"));
	}
	return 0;
}

static int
machines_stop(struct site *s, bool now, struct err *err)
{
	if (machines_stop_some(s, false, now, err) || machines_stop_some(s, true, now, err))
		return err->code;
	wires_stop(s);
	return 0;
}

static int
lab_down(struct lab *lab, struct err *err)
{
	if (all_off(&lab->site))
		site_say(&lab->site, "", _("all machines are off"));
	return machines_stop(&lab->site, lab->order.now, err);
}

static int
lab_save(struct lab *lab, struct err *err)
{
	const char *name = lab->order.name;

	if (!checkpoint_name_is_good(name))
		return err_set(err, E_INPUT, _("invalid checkpoint name"));
	if (machines_stop(&lab->site, false, err))
		return err->code;
	return checkpoint_save(&lab->site, name, err);
}

static int
machines_erase(struct site *s, struct err *err)
{
	/* the pins are identities of disks that are gone now */
	CLEANUP(freep) char *pins = site_path(s, NULL, "pins");

	if (machines_stop(s, true, err))
		return err->code;
	for (size_t i = 0; i < s->n; i++)
		if (machine_erase(s, &s->machines[i], err))
			return err->code;
	if (unlink(pins) && errno != ENOENT)
		return err_sys(err, errno, _("cannot remove '%s'"), pins);
	return 0;
}

static int
lab_keep(struct lab *lab, struct err *err)
{
	const char *name = lab->order.name;

	if (!checkpoint_name_is_good(name))
		return err_set(err, E_INPUT, _("invalid checkpoint name"));
	if (all_off(&lab->site)) {
		err_set(err, E_INPUT, _("no machine is running"));
		err_hint(err, _("Use 'bascule lab save NAME' to save stopped machines."));
		return err->code;
	}
	return start_keep(&lab->site, name, err);
}

static int
lab_resume(struct lab *lab, struct err *err)
{
	if (machines_erase(&lab->site, err))
		return err->code;
	site_mark_reset(&lab->site);
	return start_resume(&lab->site, lab->order.name, err);
}

/* A start of the exercises serves as a checkpoint in a lab that has none of its own: their nodes would
 * not know the host keys that it brings. */
static bool
start_serves(const struct site *s, const char *name)
{
	CLEANUP(freep) char *starts = paths_starts();
	CLEANUP(freep) char *login = xasprintf("%s/%s/login", starts, name);

	return checkpoint_name_is_good(name) && !site_has(s, NULL, "checkpoints") && !access(login, R_OK);
}

static int
lab_reset(struct lab *lab, struct err *err)
{
	struct site *s = &lab->site;
	const char *to = lab->order.name;

	if (to && start_serves(s, to))
		return lab_resume(lab, err);
	if (to && !checkpoint_is_there(s, to))
		return err_set(err, E_INPUT, _("there is no checkpoint '%s'"), to);
	if (machines_erase(s, err))
		return err->code;
	if (to)
		return checkpoint_restore(s, to, err);
	site_mark_reset(s);
	site_say(s, "", _("the machines were reset to their initial state"));
	return 0;
}

/* ---- power and cables ---- */

static const char *
power_said(enum lab_power p)
{
	switch (p) {
	case LAB_POWER_OFF: return _("is off");
	case LAB_POWER_RESET: return _("was reset");
	case LAB_POWER_FREEZE: return _("is frozen");
	case LAB_POWER_THAW: return _("has resumed");
	default: return _("is on");
	}
}

static int
lab_power(struct lab *lab, struct err *err)
{
	struct lab_machine *m = site_machine(&lab->site, lab->order.machine, err);
	enum lab_power p = lab->order.power;

	if (!m || power_switch_by_hand(&lab->site, m, p, err))
		return err->code;
	site_say(&lab->site, m->name, "%s", power_said(p));
	return 0;
}

/* eth0 is no cable of the switch; the others lose their carrier too, as with a real cable. */
static int
cable_cut(struct lab *lab, struct lab_machine *m, struct err *err)
{
	const char *what = lab->order.network;
	bool cut = lab->order.cut, live = machine_pid(&lab->site, m) != 0;
	int meant = 0;

	for (size_t i = 0; i < m->cards_n; i++) {
		if (strcmp(m->cards[i].network, what) && strcmp(m->cards[i].name, what))
			continue;
		meant++;
		if (i && wires_cut(&lab->site, m->name, m->cards[i].name, cut, err) < 0)
			return err->code;
		if (live && machine_card_set(&lab->site, m, i, cut, err))
			return err->code;
	}
	if (meant)
		return 0;
	err_set(err, E_INPUT, _("%s has no NIC on '%s'"), m->name, what);
	err_hint(err, _("'bascule lab status' shows the NICs and their networks."));
	return err->code;
}

static int
lab_cut(struct lab *lab, struct err *err)
{
	const struct lab_order *o = &lab->order;
	struct lab_machine *a = site_machine(&lab->site, o->machine, err);
	struct lab_machine *b = a && o->peer ? site_machine(&lab->site, o->peer, err) : NULL;
	int pairs;

	if (!a || (o->peer && !b))
		return err->code;
	if (!b)
		return cable_cut(lab, a, err);
	pairs = wires_part(&lab->site, a->name, b->name, o->network, o->cut, err);
	if (pairs)
		return pairs < 0 ? err->code : 0;
	return err_set(err, E_INPUT, _("%s and %s do not both have a NIC on '%s'"), a->name,
		       b->name, o->network);
}

/* ---- status ---- */

static enum lab_state
machine_state(const struct site *s, const struct lab_machine *m)
{
	if (m->pid)
		return access_greets(m, GREETING_MS) ? LAB_ANSWERS : LAB_STARTING;
	return site_has(s, m, "disk.qcow2") ? LAB_OFF : LAB_ABSENT;
}

static int
lab_look(struct lab *lab, struct err *err)
{
	struct lab_status *st = &lab->status;
	struct site *s = &lab->site;
	CLEANUP(freep) char *image = image_newest(s, &st->stale);

	(void)err;
	st->built = *image != '\0';
	st->parts_n = 0;
	wires_read(s, st);
	for (st->n = 0; st->n < s->n; st->n++) {
		struct lab_machine *m = &st->machines[st->n];
		CLEANUP(freep) char *accel = site_note(s, &s->machines[st->n], "accel");

		*m = s->machines[st->n];
		m->pid = machine_pid(s, m);
		m->state = machine_state(s, m);
		m->up_s = m->pid ? machine_up_s(s, m) : 0;
		if (m->pid)
			str_put(m->accel, sizeof m->accel, accel);
	}
	return 0;
}

static int
lab_build(struct lab *lab, struct err *err)
{
	return image_build(&lab->site, lab->order.force, err);
}

/* ---- which order does what ---- */

static const struct {
	order_fn fn;
	bool alone; /* changes machines: no other console may */
} orders[] = {
	[LAB_BUILD] = { lab_build, false }, [LAB_UP] = { lab_up, true },
	[LAB_DOWN] = { lab_down, true },    [LAB_RESET] = { lab_reset, true },
	[LAB_SAVE] = { lab_save, true },    [LAB_POWER] = { lab_power, true },
	[LAB_CUT] = { lab_cut, true },	    [LAB_STATUS] = { lab_look, false },
	[LAB_KEEP] = { lab_keep, true },    [LAB_RESUME] = { lab_resume, true },
};

bool
lab_action_is_alone(enum lab_action action)
{
	return orders[action].alone;
}

/* The machines of a Windows cluster are others, and one of the two labs is up at a time. */
int
lab_obey(struct lab *lab, struct err *err)
{
	const struct lab_order *o = &lab->order;

	if (o->file && !all_off(&lab->site)) {
		err_set(err, E_BUSY, _("the Linux lab VMs are running"));
		err_hint(err, _("Shut them down first: bascule lab down."));
		return err->code;
	}
	if (o->action != LAB_BUILD && (o->file || winlab_runs(&lab->site)))
		return winlab_order(&lab->site, o, &lab->status, err);
	return orders[o->action].fn(lab, err);
}
