/* The platforms of an exercise: the key `platforms`, and sections that are for one of them only. */
#include <string.h>
#include "training/file/priv.h"
#include "base/nls.h"
#include "base/str.h"
#include "engine/model/duration.h"

void
set_platforms(struct folder *f, const struct ini_entry *e)
{
	static const char *const values[] = { "linux", "hyperv", "linux hyperv", NULL };
	int value = ini_word(values, e->value);
	f->ex->hyperv |= value == 1;
	f->both = value == 2;
	if (value < 0)
		notes_add(&f->notes, e->line, _("Valid values: linux, hyperv, linux hyperv."),
			  _("'%s' is not a valid value for '%s'"), e->value, e->key);
}

void
set_resiliency(struct folder *f, const struct ini_entry *e)
{
	struct err err = { 0 };
	uint64_t n;
	if (duration_read(e->value, (struct duration_range){ DURATION_SECONDS, 1, 600 }, &n, &err))
		notes_add(&f->notes, e->line, err.hint, "%s", err.what);
	else
		f->ex->resiliency_s = (unsigned)n;
}

void
set_recorded(struct folder *f, const struct ini_entry *e)
{
	f->ex->modelled = !strcmp(e->value, "model");
	if (!f->ex->modelled)
		notes_add(&f->notes, e->line,
			  _("Write recorded = model, or remove it for output of real servers."),
			  _("'%s' is not a valid value for '%s'"), e->value, e->key);
}

bool
section_applies(const struct folder *f, const char *section, char *name)
{
	char *blank = strrchr(name, ' '), *last = blank ? blank + 1 : name;
	bool hyperv = !strcmp(last, "hyperv");
	/* [ask linux] is a question of that name. */
	if ((!hyperv && strcmp(last, "linux") != 0) || (!blank && strcmp(section, "exercise") != 0))
		return true;
	*(blank ? blank : name) = '\0';
	return hyperv == f->ex->hyperv;
}
