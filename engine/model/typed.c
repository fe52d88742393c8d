/* Values as people type them: see typed.h. */
#include "engine/model/typed.h"

#include <string.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/text.h"
#include "engine/model/notation.h"
#include "engine/model/timezone.h"

enum { TYPED_MAX = 64 * 1024 };

int
typed_set(const struct field *f, struct model *m, void *object, const char *text, struct err *err)
{
	CLEAN_STR plain = STR_INIT(TYPED_MAX);

	text_compose(&plain, text, strlen(text));
	/* A file only gets a warning, since its cluster must still open. */
	if (plain.len && f->section == SECTION_CLUSTER && !strcmp(f->key, "timezone")) {
		CLEANUP(freep) char *zone = notation_unquote(plain.s);

		if (timezone_check(zone ? zone : plain.s, err))
			return E_INPUT;
	}
	return field_set(f, m, object, str_text(&plain), err);
}

int
typed_item_set(const struct field *f, void *object, const char *line, struct err *err)
{
	CLEAN_STR plain = STR_INIT(TYPED_MAX);

	text_compose(&plain, line, strlen(line));
	return field_item_set_line(f, object, str_text(&plain), err);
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
