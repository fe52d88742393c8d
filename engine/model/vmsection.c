/* A VM's section as keys and values. */
#include "engine/model/vmsection.h"

#include <string.h>
#include "base/nls.h"

enum { TEXT_MAX = 4096 };

static const char *
item_of(const struct field *f, const char *key)
{
	return f->prefix && str_starts(key, f->prefix) ? key + strlen(f->prefix) : NULL;
}

void
vmsection_each(const struct vm *vm, vmsection_fn take, void *ctx)
{
	for (const struct field *f = fields; f < fields + nfields; f++) {
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (f->section != SECTION_VM)
			continue;
		for (size_t i = 0; f->prefix && i < vm->disks.n; i++) {
			const char *name = vm->disks.at[i].name;
			CLEANUP(freep) char *key = xasprintf("%s%s", f->prefix, name);

			take(ctx, key, vm->disks.at[i].text);
		}
		if (!f->prefix)
			field_get(f, vm, &text);
		if (text.len)
			take(ctx, f->key, text.s);
	}
}

void
vmsection_get(const struct vm *vm, const char *key, struct str *out)
{
	const struct field *f = field_in(SECTION_VM, key);

	if (f && item_of(f, key))
		field_item_get(f, vm, item_of(f, key), out);
	else if (f)
		field_get(f, vm, out);
}

int
vmsection_set(const struct model *m, struct vm *vm, const char *key, const char *text,
	      struct err *err)
{
	const struct field *f = field_in(SECTION_VM, key);

	if (!f)
		return err_set(err, E_INPUT, _("it has a key that needs a newer bascule"));
	if (word_in("state resource", key))
		return 0;
	if (item_of(f, key))
		return field_item_set(f, vm, item_of(f, key), text, err);
	return field_set(f, (struct model *)(uintptr_t)m, vm, text, err);
}
