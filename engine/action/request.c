/* A request for an action: its options, their validation, and its forms as text. */
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/action/action.h"
#include "engine/model/duration.h"
#include "engine/model/setting.h"

static const struct duration_range seconds_range = { DURATION_SECONDS, 30, 24 * 60 * 60 };

/* -1 if there is none. */
static int
option_index(const struct action_type *type, const char *name)
{
	for (int i = 0; type->options[i].name; i++)
		if (!strcmp(type->options[i].name, name))
			return i;
	return -1;
}

const char *
request_get(const struct action_request *r, const char *option)
{
	int i = option_index(r->type, option);

	return i < 0 ? "" : r->values[i];
}

bool
request_set(struct action_request *r, const char *option, const char *value)
{
	int i = option_index(r->type, option);
	uint64_t seconds;

	if (i < 0)
		return false;
	/* Steps and records get the bare number. request_validate() refuses what is none. */
	if (r->type->options[i].value == VALUE_SECONDS &&
	    !duration_read(value, seconds_range, &seconds, NULL))
		return snprintf(r->values[i], sizeof r->values[i], "%u", (unsigned)seconds) > 0;
	return str_put(r->values[i], sizeof r->values[i], value);
}

/* Copies the object at this index. False after the last one. */
static bool
object_get(const struct action_request *r, size_t index, char name[NAME_SIZE])
{
	const char *at = index ? r->others : r->object;

	for (; index > 1 && *at; index--)
		at = strchr(at, '\n') + 1;
	str_put(name, NAME_SIZE, at);
	name[strcspn(name, "\n")] = '\0';
	return *name;
}

bool
request_has_object(const struct action_request *r, const char *name)
{
	char object[NAME_SIZE];

	for (size_t i = 0; object_get(r, i, object); i++)
		if (!strcmp(object, name))
			return true;
	return false;
}

bool
request_add_object(struct action_request *r, const char *name)
{
	size_t used = strlen(r->others), length = strlen(name);

	if (!length || length >= NAME_SIZE || strchr(name, '\n'))
		return false;
	if (!*r->object)
		return str_put(r->object, sizeof r->object, name);
	if (request_has_object(r, name))
		return true;
	if (!action_takes_several(r->type) || used + length + 1 >= sizeof r->others)
		return false;
	snprintf(r->others + used, sizeof r->others - used, "%s\n", name);
	return true;
}

struct action_request *
request_split(const struct model *m, const struct action_request *r, size_t *n)
{
	VEC(struct action_request) all = { 0 };
	struct action_request one = *r;

	*one.others = '\0';
	while (object_get(r, all.n, one.object)) {
		uint32_t priority = model_vm(m, one.object)->priority;
		size_t at = all.n;

		vec_push(&all, one);
		for (; at && model_vm(m, all.at[at - 1].object)->priority < priority; at--)
			all.at[at] = all.at[at - 1];
		all.at[at] = one;
	}
	*n = all.n;
	return all.at;
}

const char *
request_subject(const struct action_request *r)
{
	const char *name = request_get(r, *request_get(r, "as") ? "as" : "name");

	return *name ? name : r->object;
}

bool
request_name_is_taken(const struct model *m, const struct action_request *r)
{
	const char *name = request_subject(r);

	return m->cluster.platform == PLATFORM_LINUX && !m->cluster.adopted && !*r->others &&
	       model_vm(m, name) && (strcmp(name, r->object) || !strcmp(r->type->name, "add"));
}

void
request_objects_add(struct str *out, const struct action_request *r)
{
	char name[NAME_SIZE];

	for (size_t i = 0; object_get(r, i, name); i++)
		str_addf(out, "%s%s", i ? ", " : "", name);
}

const struct action_option *
request_missing(const struct action_request *r)
{
	for (int i = 0; r->type->options[i].name; i++)
		if (!*r->values[i] && (r->type->options[i].required ||
				       (r->asks && option_index(r->type, r->asks) == i)))
			return &r->type->options[i];
	return NULL;
}

const struct action_option *
request_positional(const struct action_type *type)
{
	for (const struct action_option *o = type->options; o->name; o++)
		if (o->positional)
			return o;
	return NULL;
}

const struct action_type *
request_variant(const struct action_request *r)
{
	for (int i = 0; r->type->options[i].name; i++)
		if (r->type->options[i].variant && *r->values[i])
			return r->type->options[i].variant;
	return r->type;
}

/* ---- validation ---- */

static int
name_check(const struct model *m, bool of_vm, const char *name, struct err *err)
{
	VEC(const char *) names = { 0 };
	const struct node *n;
	const struct vm *vm;
	bool known = false;

	vec_each(vm, &m->vms)
		if (of_vm && vm->state == PRESENT)
			vec_push(&names, vm->name);
	vec_each(n, &m->nodes)
		if (!of_vm && (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT)
			vec_push(&names, n->name);
	for (size_t i = 0; i < names.n; i++)
		known |= !strcmp(names.at[i], name);
	const char *near = word_nearest(name, names.at, names.n);

	vec_free(&names);
	if (known)
		return 0;
	err_set(err, E_INPUT, of_vm ? _("the cluster file has no VM '%s'")
				    : _("the cluster file has no hypervisor '%s'"), name);
	if (near)
		err_hint(err, _("Did you mean '%s'?"), near);
	else if (of_vm && !m->cluster.adopted)
		err_hint(err, _("'bascule status' lists the VMs, and says what to do about any "
				"that the file lacks."));
	else
		err_hint(err, _("'bascule status' lists the nodes and VMs."));
	return E_INPUT;
}

int
request_vm_check(const struct model *m, const char *name, struct err *err)
{
	return name_check(m, true, name, err);
}

static int
value_check(const struct model *m, const struct action_option *o, const char *value,
	    struct err *err)
{
	uint64_t seconds;

	for (const char *c = value; o->value == VALUE_TEXT && *c; c++)
		if ((unsigned char)*c < ' ')
			return err_set(err, E_INPUT, _("--%s has a control character"), o->name);
	if (o->value == VALUE_NODE)
		return name_check(m, false, value, err);
	if (o->value == VALUE_SECONDS && duration_read(value, seconds_range, &seconds, err)) {
		err_prefix(err, "--%s", o->name);
		return E_INPUT;
	}
	return 0;
}

int
request_validate(const struct model *m, const struct action_request *r, struct err *err)
{
	enum action_object object = r->type->object;
	const struct vm *vm = model_vm(m, r->object);
	bool may_lack = r->type->absent || (r->type->borrows_section && !m->cluster.adopted);
	bool absent = !*r->others &&
		      (vm ? vm->state != PRESENT && r->type->takes_unlisted : may_lack);
	char name[NAME_SIZE];

	/* Giving up a command needs only its record, whatever the file has lost since. */
	if (r->abandons && !request_missing(r))
		return 0;
	if (object != OBJECT_CLUSTER && !absent &&
	    name_check(m, object == OBJECT_VM, r->object, err))
		return E_INPUT;
	for (size_t i = 1; object_get(r, i, name); i++)
		if (name_check(m, true, name, err))
			return E_INPUT;
	if (request_missing(r)) {
		err_set(err, E_INPUT, _("'%s' needs the argument %s"), r->type->name,
			_(request_missing(r)->arg));
		err_hint(err, _("See 'bascule help %s'."), r->type->name);
		return E_INPUT;
	}
	for (int i = 0; r->type->options[i].name; i++)
		if (*r->values[i] && value_check(m, &r->type->options[i], r->values[i], err))
			return E_INPUT;
	return r->type->validate ? r->type->validate(m, r, err) : 0;
}

/* ---- text ---- */

/* "--stay", "--deadline=60", or the value of the positional option. */
static bool
option_parse(struct action_request *r, char *word)
{
	const struct action_option *positional = request_positional(r->type);
	const char *name = positional ? positional->name : NULL;

	if (str_starts(word, "--"))
		name = strsep(&word, "=") + 2;
	int i = name ? option_index(r->type, name) : -1;

	if (i < 0 || *r->values[i] || !word != (r->type->options[i].value == VALUE_NONE))
		return false;
	return request_set(r, name, word ? word : "yes");
}

bool
request_parse(struct action_request *ret, const char *text)
{
	char word[PATH_SIZE];

	*ret = (struct action_request){ 0 };
	if (!setting_word(&text, word) || !(ret->type = action_find(word)))
		return false;
	if (ret->type->object != OBJECT_CLUSTER &&
	    !(setting_word(&text, word) && str_put(ret->object, sizeof ret->object, word)))
		return false;
	while (setting_word(&text, word))
		if (!option_parse(ret, word))
			return false;
	return true;
}

static void
options_add(struct str *out, const struct action_request *r, bool brief)
{
	for (int i = 0; r->type->options[i].name; i++) {
		const struct action_option *o = &r->type->options[i];

		if (!*r->values[i])
			continue;
		CLEANUP(freep) char *word = xasprintf("--%s=%s", o->name, r->values[i]);

		if (o->value == VALUE_NONE)
			str_addf(out, " --%s", o->name);
		else if (brief && o->positional)
			str_addf(out, " %s", r->values[i]);
		else
			shell_word_add(out, word);
	}
}

void
request_text_add(struct str *out, const struct action_request *r)
{
	char name[NAME_SIZE];

	str_add(out, r->type->name);
	for (size_t i = 0; object_get(r, i, name); i++)
		str_addf(out, " %s", name);
	options_add(out, r, true);
}

void
request_command_add(struct str *out, const struct action_request *r, const struct workspace *ws)
{
	char name[NAME_SIZE];
	const char *command = r->type->command ? r->type->command : r->type->name;
	int first = (int)strcspn(command, " ");

	str_addf(out, "bascule %.*s", first, command);
	shell_word_add(out, ws ? ws->path : "FILE");
	str_add(out, command + first);
	for (size_t i = 0; object_get(r, i, name); i++) {
		str_add(out, r->type->command && !*r->others ? " --vm" : "");
		shell_word_add(out, name);
	}
	options_add(out, r, false);
	if (ws && ws->world != WORLD_REAL)
		str_addf(out, " --world=%s", world_id(ws->world));
}
