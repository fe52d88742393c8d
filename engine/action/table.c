/* The list of actions, in the order of the help. */
#include <string.h>
#include "base/nls.h"
#include "engine/action/action.h"
#include "engine/action/unlisted.h"

#define ACTIONS(X) \
	X(move) \
	X(start) \
	X(stop) \
	X(restart) \
	X(cancel) \
	X(backup) \
	X(restore) \
	X(restore_drill) \
	X(snapshot) \
	X(clone) \
	X(insert) \
	X(eject) \
	X(add_vm) \
	X(remove_vm) \
	X(drain) \
	X(resume) \
	X(shutdown) \
	X(startup) \
	X(repository)

#define DECLARE(name) extern const struct action_type action_##name;
#define LIST(name) &action_##name,
ACTIONS(DECLARE)
const struct action_type *const action_types[] = { ACTIONS(LIST) NULL };

const struct action_type *
action_find(const char *name)
{
	for (const struct action_type *const *t = action_types; *t; t++)
		if (!strcmp((*t)->name, name))
			return *t;
	return NULL;
}

void
action_menu_fill(struct action_menu *menu)
{
	enum action_object row = menu->vm ? OBJECT_VM : menu->node ? OBJECT_NODE : OBJECT_CLUSTER;

	if (menu->vm && !menu->vm->vm) {
		unlisted_offer(menu);
		return;
	}
	for (const struct action_type *const *t = action_types; *t; t++) {
		menu->type = *t;
		if ((*t)->object == row && (*t)->offer)
			(*t)->offer(menu);
	}
}

struct action_request *
action_offer(struct action_menu *menu, const char *label)
{
	const char *object = menu->vm ? menu->vm->name : menu->node ? menu->node->node->name : "";
	struct action_offer *o = vec_add(&menu->offers);

	*o = (struct action_offer){ .request.type = menu->type };
	str_put(o->label, sizeof o->label, label);
	str_put(o->request.object, sizeof o->request.object, object);
	return &o->request;
}

struct action_request *
action_offer_with(struct action_menu *menu, const char *option, const char *label)
{
	struct action_request *r = action_offer(menu, label);

	for (const struct action_option *o = r->type->options; o->name; o++)
		if (!strcmp(o->name, option) && o->value == VALUE_NONE)
			request_set(r, option, "yes");
	r->asks = option;
	return r;
}

void
action_usage_add(struct str *out)
{
	for (const struct action_type *const *t = action_types; *t; t++) {
		const struct action_option *o = request_positional(*t);

		if ((*t)->command)
			continue;
		str_addf(out, "%s%s", t == action_types ? "" : ", ", (*t)->name);
		if ((*t)->object != OBJECT_CLUSTER)
			str_addf(out, " %s", (*t)->object == OBJECT_VM ? "VM" : _("NODE"));
		if (o)
			str_addf(out, o->required ? " %s" : " [%s]", _(o->arg));
	}
}
