/* What a form says about a setting besides its value: unit, relevance and choices. */
#ifndef ENGINE_FIELDGUIDE_H
#define ENGINE_FIELDGUIDE_H

#include "engine/model/field.h"

/* Whether the setting is one of these: "vm.image vm.install". */
bool field_among(const struct field *f, const char *ids);
/* "ms", "s", or NULL. */
const char *field_unit(const struct field *f);
/* The setting is for the other platform. */
bool field_is_foreign(const struct field *f, const struct model *m);
/* Why the setting has no effect here, such as "Linux only" (translated); NULL if it has one. */
const char *field_unused(const struct field *f, const struct model *m, const void *object);
/* A word of the cluster file with its meaning, translated. */
const char *word_label(const char *word);

struct offer {
	char *value, *label;
};

struct offers {
	struct offer *at;
	size_t n, cap;
};

/* Ignores a value that is there already. */
void offers_add(struct offers *all, const char *value, const char *fmt, ...)
	__attribute__((format(printf, 3, 4)));
void offers_done(struct offers *all);
/* The values to choose from: the setting's words, or the objects that it can refer to. */
void field_offers(const struct field *f, const struct model *m, struct offers *out);

#endif
