/* Which settings each chapter shows, and their way into the cluster file. */
#include "wizard/chapter-settings.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/domain.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "wizard/change.h"
#include "wizard/examples.h"
#include "wizard/surveyed.h"

enum { VALUE_BYTES = 4096, ERRORS_BYTES = 1 << 16, OBJECT_ROWS_MAX = 6 };

/* The serial numbers of the LUNs and the names of their locks are made from the cluster's name. */
#define NAME_FACTS "target.lun lun.formatted cluster.member"
#define DOMAIN_FACTS "domain.created domain.joined cluster.member"

static const struct listed {
	const char *chapter, *id, *fact;
	const char *label; /* NULL = that of the field */
} listed[] = {
	{ "machines", "cluster.name", NAME_FACTS, NULL },
	{ "machines", "cluster.timezone", "cluster.member", NULL },
	{ "machines", "network.subnet", "lun.connected cluster.member", NULL },
	{ "domain", "domain.mode", DOMAIN_FACTS, N_("Domain") },
	{ "domain", "domain.name", DOMAIN_FACTS, N_("Domain name") },
	{ "domain", "domain.netbios", DOMAIN_FACTS, NULL },
	{ "domain", "domain.forwarder", "domain.joined", NULL },
	{ "domain", "domain.user", "domain.joined", NULL },
	{ "domain", "domain.ou", "domain.joined", NULL },
	{ "domain", "domain.servers", "domain.joined", NULL },
	{ "hypervisors", "hypervisor.path", "hypervisor.ready", NULL },
	{ "hypervisors", "hypervisor.switch", "switch.ready", NULL },
	{ "luns", "lun.letter", "lun.formatted", NULL },
	{ "luns", "lun.label", "lun.formatted", NULL },
	{ "cluster", "cluster.name", NAME_FACTS, NULL },
	{ "cluster", "cluster.address", "cluster.member", NULL },
	{ "cluster", "quorum.lun", NULL, NULL },
	{ "cluster", "quorum.share", NULL, NULL },
	{ "ha", "vm.priority", "ha.role", NULL },
	{ "ha", "vm.prefer", "ha.role", NULL },
};

static bool
has_effect(const struct model *m, const struct field *f, const void *object)
{
	bool hyperv = m->cluster.platform == PLATFORM_HYPERV;

	if ((f->when && !f->when(m, object)) || field_unused(f, m, object))
		return false;
	if (field_among(f, "domain.netbios"))
		return domain_mode(m) != DOMAIN_NONE;
	if (field_among(f, "lun.label"))
		return !hyperv && ((const struct lun *)object)->use == LUN_VM;
	return true;
}

/* The domain's settings come and go with its mode, while their panel is open. */
static bool
is_shown(const struct model *m, const struct listed *l, const struct field *f, const void *object)
{
	CLEAN_STR value = STR_INIT(VALUE_BYTES);

	field_get(f, object, &value);
	return f->section == SECTION_DOMAIN || (has_effect(m, f, object) && (l->fact || value.len));
}

/* A setting of LUNs, targets or VMs is shown for all of them, or for none. */
static void
listed_add(struct chapter_settings *s, const struct listed *l)
{
	const struct model *m = &s->w->ws.model;
	const struct field *f = field_find(l->id);
	const char *label = _(l->label ? l->label : f->label);
	size_t count = section_count(m, f->section), before = s->n;
	size_t most = f->section == SECTION_VM ? OBJECT_ROWS_MAX : CHAPTER_SETTINGS_MAX;

	for (size_t i = 0; i < count; i++) {
		const void *object = section_at(m, f->section, i);

		if (!is_shown(m, l, f, object))
			continue;
		if (s->n >= most) {
			s->n = before;
			return;
		}
		struct chapter_setting *one = &s->at[s->n++];
		const char *name = section_title(f->section, object);

		*one = (struct chapter_setting){ .field = f, .fact = l->fact };
		str_put(one->name, sizeof one->name, name);
		snprintf(one->id, sizeof one->id, "%s%s%s", f->key, *name ? " " : "", name);
		if (count > 1)
			snprintf(one->label, sizeof one->label, "%s (%s)", label, name);
		else
			str_put(one->label, sizeof one->label, label);
	}
}

void
chapter_settings_init(struct chapter_settings *s, struct wizard *w, const struct chapter *c)
{
	*s = (struct chapter_settings){ .w = w };
	for (size_t i = 0; i < sizeof listed / sizeof *listed; i++)
		if (!strcmp(listed[i].chapter, c->id))
			listed_add(s, &listed[i]);
}

void
chapter_settings_discard(struct model *take_model)
{
	if (take_model)
		model_done(take_model);
	free(take_model);
}

void
chapter_settings_keep(struct chapter_settings *s, struct model *take_model)
{
	chapter_settings_discard(s->draft);
	s->draft = take_model;
}

void
chapter_settings_done(struct chapter_settings *s)
{
	chapter_settings_keep(s, NULL);
}

const struct model *
chapter_settings_model(const struct chapter_settings *s)
{
	return s->draft ? s->draft : &s->w->ws.model;
}

static void *
object_of(const struct chapter_settings *s, const struct chapter_setting *one)
{
	return field_object(s->draft ? s->draft : &s->w->ws.model, one->field->section, one->name);
}

bool
chapter_setting_applies(const struct chapter_settings *s, const struct chapter_setting *one)
{
	const void *object = object_of(s, one);

	return object && has_effect(chapter_settings_model(s), one->field, object);
}

bool
chapter_setting_is_required(const struct chapter_settings *s, const struct chapter_setting *one)
{
	const struct model *m = chapter_settings_model(s);

	if (field_among(one->field, "domain.name domain.user"))
		return domain_mode(m) != DOMAIN_NONE;
	return field_is_required(one->field, m, object_of(s, one));
}

const char *
chapter_setting_help(const struct chapter_settings *s, const struct chapter_setting *one)
{
	const void *object = object_of(s, one);
	const char *reason = object ? surveyed_reason(s->w, one->field, object) : NULL;

	return reason ? reason : _(one->field->help);
}

/* ---- locks ---- */

static bool
task_decides(const struct model *m, const struct task *t, const struct chapter_setting *one)
{
	const char *name = t->vm ? t->vm->name : !t->lun ? "" : t->lun->name;
	const struct target *target = t->lun ? model_target(m, t->lun->target) : NULL;
	const struct fact_ref *fact;

	if (one->field->section == SECTION_TARGET && t->lun)
		name = t->lun->target;
	if (*one->name && one->field->section != SECTION_NETWORK && strcmp(name, one->name) != 0)
		return false;
	/* A NAS makes its serial numbers by itself. */
	if (target && !*target->node && task_gives(t, "target.lun") &&
	    one->field->section == SECTION_CLUSTER)
		return false;
	vec_each(fact, &t->step->gives)
		if (word_in(one->fact, fact->name))
			return true;
	return false;
}

/* New addresses there would be those of other machines, or of none. */
static bool
carries_ssh(const struct wizard *w, const struct chapter_setting *one)
{
	const struct node *n;

	if (one->field->section != SECTION_NETWORK || w->ws.world == WORLD_SIMULATED)
		return false;
	vec_each(n, &w->ws.model.nodes)
		for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++)
			if (nic_is_managing(n, nic) && !strcmp(nic->network, one->name))
				return true;
	return false;
}

const char *
chapter_setting_lock(const struct chapter_settings *s, const struct chapter_setting *one)
{
	const struct wizard *w = s->w;
	const char *why = NULL;
	struct task *const *t;

	if (w->ws.model.cluster.adopted)
		return _("Locked: another tool has built this cluster.");
	if (!one->fact)
		return one->field->section == SECTION_QUORUM
			       ? _("Chapter 14 moves the quorum.")
			       : _("Locked: an earlier chapter sets this.");
	vec_each(t, &w->ws.plan->tasks) {
		enum task_state state = w->known.at[(*t)->index];

		/* Nothing is built yet, so typing need not wait for the check. */
		if (state == TASK_PENDING && surveyed_is_new(w))
			continue;
		if ((state == TASK_OK || state == TASK_PENDING) &&
		    task_decides(&w->ws.model, *t, one))
			return _("Values in use are locked. e edits the file.");
		if ((*t)->node && task_gives(*t, "reach") && state != TASK_OK)
			why = _("Locked until every machine has answered.");
	}
	if (!why && carries_ssh(w, one))
		why = _("The subnet that SSH uses is locked.");
	return why;
}

bool
chapter_setting_is_open(const struct chapter_settings *s, const struct chapter_setting *one)
{
	return !chapter_setting_lock(s, one);
}

/* ---- edits ---- */

void
chapter_setting_get(const struct chapter_settings *s, const struct chapter_setting *one,
		    struct str *out)
{
	const struct field *f = one->field;
	const char *object = object_of(s, one);
	uint64_t bytes;

	if (object && f->type == FIELD_SIZE) {
		memcpy(&bytes, object + f->offset, sizeof bytes);
		typed_size_add(out, bytes);
	} else if (object) {
		field_get(f, object, out);
	}
}

/* The file is read anew, since the open model may have the lab's settings laid over it. */
struct model *
chapter_settings_copy(const struct chapter_settings *s, struct err *err)
{
	struct model *m = xcalloc(1, sizeof *m);

	if (s->draft) {
		model_copy(m, s->draft);
		return m;
	}
	model_init(m);
	if (!s->w->setup.sv->inventory_read(m, s->w->ws.path, change_first_error, err))
		return m;
	chapter_settings_discard(m);
	return NULL;
}

struct errors {
	struct str known;
	struct err *first_new;
};

static void
error_know(void *ctx, int line, const struct err *err)
{
	(void)line;
	str_addf(&((struct errors *)ctx)->known, "%s\n", err->what);
}

static void
error_compare(void *ctx, int line, const struct err *err)
{
	struct errors *e = ctx;

	if (!strstr(str_text(&e->known), err->what))
		change_first_error(e->first_new, line, err);
}

/* A choice may leave the draft without a value that it needs, so its own errors do not count. */
int
chapter_settings_offer(struct chapter_settings *s, struct model *take_model, struct err *err)
{
	struct errors e = { STR_INIT(ERRORS_BYTES), err };

	*err = (struct err){ 0 };
	if (s->draft)
		model_validate(s->draft, error_know, &e);
	model_validate(take_model, error_compare, &e);
	str_done(&e.known);
	if (err->code)
		chapter_settings_discard(take_model);
	else
		chapter_settings_keep(s, take_model);
	return err->code;
}

int
chapter_setting_set(struct chapter_settings *s, const struct chapter_setting *one,
		    const char *text, struct str *told, struct err *err)
{
	struct model *m = chapter_settings_copy(s, err);
	void *object = m ? field_object(m, one->field->section, one->name) : NULL;

	if (m && !object)
		err_set(err, E_INPUT, _("'%s' is no longer in the cluster file"), one->name);
	else if (m && !text[strspn(text, " ")] && chapter_setting_is_required(s, one))
		err_set(err, E_INPUT, _("a value is missing"));
	else if (m && !edit_set(m, one->field, object, text, told, err))
		return chapter_settings_offer(s, m, err);
	chapter_settings_discard(m);
	return E_INPUT;
}

int
chapter_settings_merge(struct chapter_settings *s, struct err *err)
{
	CLEAN_STR conflicts = STR_INIT(VALUE_BYTES);
	int code = s->w->setup.sv->inventory_merge(s->draft, s->w->ws.path, change_first_error,
						   &(struct err){ 0 }, &conflicts, err);

	if (code || !conflicts.len)
		return code;
	err_set(err, E_INPUT, "%.*s", (int)strcspn(conflicts.s, "\n"), conflicts.s);
	err_hint(err, _("The panel keeps your value. Correct it, or go on to save it."));
	return E_INPUT;
}

int
chapter_settings_save(struct chapter_settings *s, struct err *err)
{
	const struct services *sv = s->w->setup.sv;
	int code = change_check_file(s->w, err);

	if (!code)
		code = sv->inventory_write(s->draft, s->w->ws.path, err);
	if (code == -ESTALE && !(code = chapter_settings_merge(s, err)))
		code = sv->inventory_write(s->draft, s->w->ws.path, err);
	if (!code)
		code = example_settle(sv, example_copy_of(s->w->example, s->w->ws.path), err);
	if (!code)
		chapter_settings_done(s);
	return code;
}
