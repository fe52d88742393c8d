/* Key scripts count the fields of a form, so a setting that a platform gains comes last there. */
#include "wizard/formorder.h"

#include "engine/model/fieldguide.h"

static bool
comes_last(const struct model *m, const struct field *f)
{
	return m->cluster.platform == PLATFORM_LINUX && field_among(f, "vm.secure_boot vm.export");
}

const struct field *
form_order_at(const struct model *m, enum section section, size_t place)
{
	for (int last = 0; last <= 1; last++)
		for (const struct field *f = fields; f < fields + nfields; f++)
			if (f->section == section && comes_last(m, f) == last && !place--)
				return f;
	return NULL;
}
