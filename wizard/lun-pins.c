/* The pins of a LUN: see lun-pins.h. */
#include "wizard/lun-pins.h"

#include "engine/plan/values.h"

bool
lun_pin_get(const struct workspace *ws, const char *name, const char *lun, struct str *out)
{
	CLEANUP(freep) char *key = xasprintf("%s(%s)", name, lun);
	struct values *v = values_new();
	struct err ignored = { 0 };

	if (ws->pins)
		values_load_pins(v, ws->pins, &ignored);
	bool pinned = values_is_pinned(v, key);

	if (pinned && out)
		str_add(out, values_get(v, key));
	values_free(v);
	return pinned;
}

int
lun_pins_drop(const struct workspace *ws, const char *lun, struct err *err)
{
	CLEANUP(freep) char *wwid = xasprintf("lun.wwid(%s)", lun);
	CLEANUP(freep) char *fsuuid = xasprintf("lun.fsuuid(%s)", lun);
	struct values *v = values_new();
	int code = ws->pins ? values_load_pins(v, ws->pins, err) : 0;

	if (!code && (values_is_pinned(v, wwid) || values_is_pinned(v, fsuuid))) {
		values_unpin(v, wwid);
		values_unpin(v, fsuuid);
		code = values_save_pins(v, ws->pins, err);
		home_keep_pins(&ws->home);
	}
	values_free(v);
	return code;
}
