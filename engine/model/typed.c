/* Values as people type them: see typed.h. */
#include "engine/model/typed.h"

#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/text.h"
#include "engine/model/fieldguide.h"
#include "engine/model/notation.h"
#include "engine/model/setting.h"

enum { TYPED_MAX = 64 * 1024, BARE_SIZE_MIN_BYTES = 1 << 20, LIKELY_GIB_MAX = 512 };

/* A small number without a unit is refused. Text that is no size is passed on. */
static int
size_complete(const struct field *f, const char *text, struct str *out, struct err *err)
{
	CLEANUP(freep) char *size = xstrdup(text + strspn(text, " "));
	size_t n = strlen(size);
	uint64_t bytes;

	while (n && size[n - 1] == ' ')
		size[--n] = '\0';
	if (str_to_u64(size, &bytes) && bytes && bytes < BARE_SIZE_MIN_BYTES) {
		err_set(err, E_INPUT, _("the size '%.80s' has no unit"), size);
		if (bytes < LIKELY_GIB_MAX)
			err_hint(err, _("Did you mean '%.80s GiB'?"), size);
		else
			err_hint(err, _("Add a unit, such as 64 MiB or 4 GiB."));
		return E_INPUT;
	}
	notation_add(out, f, size, true);
	return 0;
}

/* Lines of "NAME = SIZE" or "NAME = PATH". */
static int
disks_complete(const struct field *f, const char *text, struct str *out, struct err *err)
{
	CLEANUP(freep) char *copy = xstrdup(text);

	for (char *rest = copy, *line; (line = strsep(&rest, "\n"));) {
		size_t name = strcspn(line, "=") + (strchr(line, '=') != NULL);

		str_addn(out, line, name);
		if (size_complete(f, line + name, out, err))
			return E_INPUT;
		str_add(out, rest ? "\n" : "");
	}
	return 0;
}

/* No-break spaces and combining accents become what the reader of the file makes of them. */
static int
text_complete(const struct field *f, const char *typed, struct str *out, struct err *err)
{
	CLEAN_STR plain = STR_INIT(TYPED_MAX);

	text_compose(&plain, typed, strlen(typed));
	const char *text = str_text(&plain);

	if (f->type == FIELD_SIZE || field_among(f, "vm.disk_limit"))
		return size_complete(f, text, out, err);
	if (field_among(f, "vm.disks"))
		return disks_complete(f, text, out, err);
	str_add(out, text);
	return 0;
}

int
typed_set(const struct field *f, struct model *m, void *object, const char *text, struct err *err)
{
	CLEAN_STR whole = STR_INIT(TYPED_MAX);

	if (text_complete(f, text, &whole, err))
		return E_INPUT;
	return field_set(f, m, object, str_text(&whole), err);
}

int
typed_item_set(const struct field *f, void *object, const char *line, struct err *err)
{
	CLEAN_STR whole = STR_INIT(TYPED_MAX);

	if (text_complete(f, line, &whole, err))
		return E_INPUT;
	return field_item_set_line(f, object, str_text(&whole), err);
}

int
typed_size(const char *text, uint64_t *ret_bytes, struct err *err)
{
	static const struct field any = {
		.key = "size", .type = FIELD_SIZE, .size = sizeof *ret_bytes,
	};
	struct model none = { 0 };

	return typed_set(&any, &none, ret_bytes, text, err);
}

void
typed_size_add(struct str *out, uint64_t bytes)
{
	static const char *const units[] = { N_("KiB"), N_("MiB"), N_("GiB"), N_("TiB"), NULL };
	CLEAN_STR size = STR_INIT(64);

	size_print(bytes, &size);
	for (const char *const *unit = units; *unit; unit++)
		if (str_ends(size.s, *unit)) {
			str_addf(out, "%.*s%s", (int)(size.len - strlen(*unit)), size.s, _(*unit));
			return;
		}
	str_add(out, size.s);
}
