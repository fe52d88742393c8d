/* Settings with many values, each under a name of its own: nic.eth1, link.bond0, disk.data. */
#include <string.h>

#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/notation.h"
#include "engine/model/setting.h"

static struct items *
items_of(const struct field *f, const void *object)
{
	return (struct items *)((uintptr_t)object + f->offset);
}

static size_t
items_index(const struct items *all, const char *name)
{
	size_t i = 0;

	while (i < all->n && strcmp(all->at[i].name, name) != 0)
		i++;
	return i;
}

const char *
items_text(const struct items *all, const char *name)
{
	size_t i = items_index(all, name);

	return i < all->n ? all->at[i].text : NULL;
}

const char *
field_item_name(const struct field *f, const void *object, size_t i)
{
	const struct node *n = object;

	if (f->type == FIELD_NICS)
		return i < n->nnics ? n->nics[i].name : NULL;
	return i < items_of(f, object)->n ? items_of(f, object)->at[i].name : NULL;
}

void
field_item_get(const struct field *f, const void *object, const char *name, struct str *out)
{
	if (object && f->type == FIELD_NICS && node_nic(object, name))
		field_get_nic(node_nic(object, name), out);
	if (object && f->type == FIELD_ITEMS && items_text(items_of(f, object), name))
		str_add(out, items_text(items_of(f, object), name));
}

bool
field_item_equal(const struct field *f, const void *a, const void *b, const char *name)
{
	CLEAN_STR one = STR_INIT(PATH_SIZE), other = STR_INIT(PATH_SIZE);

	field_item_get(f, a, name, &one);
	field_item_get(f, b, name, &other);
	return !strcmp(str_text(&one), str_text(&other));
}

static void
trimmed_add(struct str *out, const char *text, size_t n)
{
	for (; n && *text == ' '; n--)
		text++;
	while (n && text[n - 1] == ' ')
		n--;
	str_addn(out, text, n);
}

static int
item_check(const struct field *f, const char *name, const char *text, struct err *err)
{
	if (strlen(name) > NIC_NAME_MAX)
		return setting_too_long(err, name, NIC_NAME_MAX);
	if (!setting_is_word(name) || (!*f->prefix && field_in(f->section, name) != f))
		return setting_reject(err, _("Use letters, digits, '-', '_' and '.' only."),
				      _("'%.80s' is not a valid name"), name);
	if (setting_check_text(text, false, err) || (*text && f->check_item(name, text, err)))
		return E_INPUT;
	return strlen(text) < PATH_SIZE ? 0 : setting_too_long(err, text, PATH_SIZE - 1);
}

int
field_item_set(const struct field *f, void *object, const char *name, const char *text, struct err *err)
{
	CLEAN_STR given = STR_INIT(4096), bare = STR_INIT(4096);
	struct items *all = items_of(f, object);
	size_t i;

	if (f->type == FIELD_NICS)
		return field_set_nic(object, name, text, err);
	trimmed_add(&given, text, strlen(text));
	CLEANUP(freep) char *inner = *f->prefix ? notation_unquote(str_text(&given)) : NULL;

	if (notation_add(&bare, f, inner ? inner : str_text(&given), err) ||
	    item_check(f, name, str_text(&bare), err))
		return E_INPUT;
	i = items_index(all, name);
	if (!bare.len) {
		if (i < all->n)
			vec_remove(all, i);
		return 0;
	}
	if (i == ITEMS_MAX)
		return setting_reject(err, _("Remove those that the cluster does not use."),
				      _("more than %d such lines in one section"), ITEMS_MAX);
	str_put(all->at[i].name, sizeof all->at[i].name, name);
	str_put(all->at[i].text, sizeof all->at[i].text, str_text(&bare));
	all->n += i == all->n;
	return 0;
}

int
field_item_set_line(const struct field *f, void *object, const char *line, struct err *err)
{
	size_t len = strcspn(line, "\n"), key = strcspn(line, "=\n");
	CLEAN_STR name = STR_INIT(4096), value = STR_INIT(4096);

	trimmed_add(&name, line, key);
	if (key < len)
		trimmed_add(&value, line + key + 1, len - key - 1);
	return len ? field_item_set(f, object, str_text(&name), str_text(&value), err) : 0;
}

int
items_set(const struct field *f, void *object, const char *text, struct err *err)
{
	union named_object fresh;

	memset(&fresh, 0, sizeof fresh);
	for (; *text; text += strcspn(text, "\n"), text += *text == '\n')
		if (field_item_set_line(f, &fresh, text, err))
			return E_INPUT;
	memcpy((char *)object + f->offset, (char *)&fresh + f->offset, f->size);
	if (f->type == FIELD_NICS)
		((struct node *)object)->nnics = fresh.node.nnics;
	return 0;
}

void
items_get(const struct field *f, const void *object, struct str *out)
{
	const char *name;

	for (size_t i = 0; (name = field_item_name(f, object, i)); i++) {
		str_addf(out, "%s = ", name);
		field_item_get(f, object, name, out);
		str_addc(out, '\n');
	}
}

bool
items_equal(const struct field *f, const void *a, const void *b)
{
	const char *name;
	size_t i;

	for (i = 0; (name = field_item_name(f, a, i)); i++)
		if (!field_item_equal(f, a, b, name))
			return false;
	return !field_item_name(f, b, i);
}
