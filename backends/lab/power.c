/* The power switch of a practice machine: see power.h. */
#include "backends/lab/power.h"

#include <stdlib.h>
#include <string.h>
#include "backends/lab/access.h"
#include "backends/lab/machine.h"
#include "backends/lab/wires.h"
#include "base/alloc.h"
#include "base/nls.h"

static int
power_on(struct site *s, struct lab_machine *m, struct err *err)
{
	CLEANUP(freep) char *accel = site_note(s, m, "accel");

	if (machine_pid(s, m))
		return 0;
	if (!site_has(s, m, "disk.qcow2")) {
		err_set(err, -ENOENT, _("%s has not been created yet"), m->name);
		err_hint(err, _("Create the machines: bascule lab up."));
		return err->code;
	}
	if (wires_start(s, err))
		return err->code;
	wires_read(s, NULL);
	if (machine_start(s, m, *accel ? accel : "tcg", NULL, err))
		return err->code;
	return access_write(s, err);
}

int
power_switch(struct site *s, struct lab_machine *m, enum lab_power p, struct err *err)
{
	bool running = p == LAB_POWER_RESET || p == LAB_POWER_FREEZE || p == LAB_POWER_THAW;

	if (running && !machine_pid(s, m)) {
		err_set(err, -ENOTCONN, _("%s is off"), m->name);
		err_hint(err, _("Switch it on: bascule lab power %s on."), m->name);
		return err->code;
	}
	if (p == LAB_POWER_RESET && machine_reset(s, m, err))
		return err->code;
	if ((p == LAB_POWER_FREEZE || p == LAB_POWER_THAW) &&
	    machine_freeze(s, m, p == LAB_POWER_THAW, err))
		return err->code;
	if ((p == LAB_POWER_OFF || p == LAB_POWER_CYCLE) && machine_cut(s, m, err))
		return err->code;
	if ((p == LAB_POWER_ON || p == LAB_POWER_CYCLE) && power_on(s, m, err))
		return err->code;
	return 0;
}

bool
power_off_unplugs(void)
{
	const char *bmc = getenv("BASCULE_LAB_BMC");

	return bmc && !strcmp(bmc, "unplugged");
}

/* The note comes first: the cluster may ask the BMC at any moment. */
int
power_switch_by_hand(struct site *s, struct lab_machine *m, enum lab_power p, struct err *err)
{
	bool unplug = p == LAB_POWER_OFF && power_off_unplugs();

	if (unplug && site_note_set(s, m, "plug", "out", err))
		return err->code;
	if (power_switch(s, m, p, err))
		return err->code;
	if (!unplug && site_has(s, m, "plug"))
		return site_note_set(s, m, "plug", "in", err);
	return 0;
}

bool
power_is_unplugged(struct site *s, struct lab_machine *m)
{
	CLEANUP(freep) char *plug = site_note(s, m, "plug");

	return !strcmp(plug, "out") && !machine_pid(s, m);
}
