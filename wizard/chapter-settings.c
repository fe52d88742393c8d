/* Which settings each chapter shows, and their way into the cluster file. */
#include "wizard/chapter-settings.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/domain.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "wizard/change.h"

enum { VALUE_BYTES = 4096 };

static const struct listed {
	const char *chapter, *id, *fact;
	const char *label; /* NULL = that of the field */
} listed[] = {
	/* The serial numbers of the LUNs are made from the cluster's name. */
	{ "machines", "cluster.name", "target.lun lun.connected", NULL },
	{ "machines", "cluster.timezone", "cluster.member", NULL },
	{ "machines", "cluster.ntp", "cluster.member", NULL },
	{ "domain", "domain.name", "domain.created domain.joined", N_("Domain name") },
	{ "domain", "domain.netbios", "domain.created domain.joined", NULL },
	{ "domain", "domain.forwarder", "domain.joined", NULL },
	{ "domain", "domain.user", "domain.joined", NULL },
	{ "domain", "domain.ou", "domain.joined", NULL },
	{ "domain", "domain.servers", "domain.joined", NULL },
	{ "hypervisors", "hypervisor.path", "hypervisor.ready", NULL },
	{ "hypervisors", "hypervisor.switch", "switch.ready", NULL },
	{ "target", "target.portal", "lun.probed lun.connected", NULL },
	{ "target", "target.iqn", "lun.probed lun.connected", N_("Target IQN") },
	{ "target", "lun.size", "lun.probed lun.connected", NULL },
	{ "initiator", "target.portal", NULL, NULL },
	{ "initiator", "target.iqn", NULL, N_("Target IQN") },
	{ "luns", "lun.letter", "lun.formatted", NULL },
	{ "luns", "lun.label", "lun.formatted", NULL },
	{ "service", "cluster.watchdog", NULL, NULL },
	{ "service", "cluster.msgwait", NULL, NULL },
	{ "cluster", "cluster.name", NULL, NULL },
	{ "cluster", "cluster.address", "cluster.member", NULL },
	{ "cluster", "quorum.lun", NULL, NULL },
	{ "cluster", "quorum.share", NULL, NULL },
	{ "vm", "vm.memory", "vm.defined", NULL },
	{ "vm", "vm.address", "vm.defined", NULL },
	{ "vm", "vm.lun", "vm.disk", NULL },
	{ "ha", "vm.priority", "ha.role", NULL },
	{ "ha", "vm.prefer", "ha.role", NULL },
};

static bool
is_shown(const struct model *m, const struct listed *l, const struct field *f, const void *object)
{
	CLEAN_STR value = STR_INIT(VALUE_BYTES);
	bool hyperv = m->cluster.platform == PLATFORM_HYPERV;

	field_get(f, object, &value);
	if ((f->when && !f->when(m, object)) || field_unused(f, m, object))
		return false;
	if (f->section == SECTION_DOMAIN)
		return domain_mode(m) != DOMAIN_NONE;
	if (field_among(f, "lun.label"))
		return !hyperv && ((const struct lun *)object)->use == LUN_VM;
	return l->fact || value.len;
}

/* A setting of LUNs, targets or VMs is shown for all of them, or for none. */
static void
listed_add(struct chapter_settings *s, const struct listed *l)
{
	const struct model *m = &s->w->ws.model;
	const struct field *f = field_find(l->id);
	const char *label = _(l->label ? l->label : f->label);
	size_t count = section_count(m, f->section), before = s->n;

	for (size_t i = 0; i < count; i++) {
		const void *object = section_at(m, f->section, i);

		if (!is_shown(m, l, f, object))
			continue;
		if (s->n == CHAPTER_SETTINGS_MAX) {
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
chapter_settings_done(struct chapter_settings *s)
{
	if (s->draft)
		model_done(s->draft);
	free(s->draft);
	s->draft = NULL;
}

static bool
task_decides(const struct task *t, const struct chapter_setting *one)
{
	const char *name = t->vm ? t->vm->name : !t->lun ? "" : t->lun->name;
	const struct fact_ref *fact;

	if (one->field->section == SECTION_TARGET && t->lun)
		name = t->lun->target;
	if (*one->name && strcmp(name, one->name) != 0)
		return false;
	vec_each(fact, &t->step->gives)
		if (word_in(one->fact, fact->name))
			return true;
	return false;
}

bool
chapter_setting_is_open(const struct chapter_settings *s, const struct chapter_setting *one)
{
	const struct wizard *w = s->w;
	struct task *const *t;

	if (!one->fact || w->ws.model.cluster.adopted)
		return false;
	vec_each(t, &w->ws.plan->tasks) {
		enum task_state state = w->known.at[(*t)->index];
		bool silent = (*t)->node && task_gives(*t, "reach") && state != TASK_OK;

		if (silent ||
		    (task_decides(*t, one) && (state == TASK_OK || state == TASK_PENDING)))
			return false;
	}
	return true;
}

void
chapter_setting_get(const struct chapter_settings *s, const struct chapter_setting *one,
		    struct str *out)
{
	const struct field *f = one->field;
	const char *object =
		field_object(s->draft ? s->draft : &s->w->ws.model, f->section, one->name);
	uint64_t bytes;

	if (object && f->type == FIELD_SIZE) {
		memcpy(&bytes, object + f->offset, sizeof bytes);
		typed_size_add(out, bytes);
	} else if (object) {
		field_get(f, object, out);
	}
}

/* The file is read anew, since the open model may have the lab's settings laid over it. */
static int
model_edit(const struct chapter_settings *s, const struct chapter_setting *one, const char *text,
	   struct model *m, struct str *told, struct err *err)
{
	if (s->draft) {
		model_copy(m, s->draft);
	} else {
		model_init(m);
		if (s->w->setup.sv->inventory_read(m, s->w->ws.path, change_first_error, err))
			return E_INPUT;
	}
	void *object = field_object(m, one->field->section, one->name);

	if (!object)
		return err_set(err, E_INPUT, _("'%s' is no longer in the cluster file"), one->name);
	/* Doing without a domain is a choice for the full form. */
	if (!text[strspn(text, " ")] &&
	    (field_is_required(one->field, m, object) || field_among(one->field, "domain.name")))
		return err_set(err, E_INPUT, _("a value is missing"));
	if (edit_set(m, one->field, object, text, told, err))
		return E_INPUT;
	return model_validate(m, change_first_error, err) ? E_INPUT : 0;
}

int
chapter_setting_set(struct chapter_settings *s, const struct chapter_setting *one,
		    const char *text, struct str *told, struct err *err)
{
	struct model *m = xcalloc(1, sizeof *m);

	if (model_edit(s, one, text, m, told, err)) {
		model_done(m);
		free(m);
		return E_INPUT;
	}
	chapter_settings_done(s);
	s->draft = m;
	return 0;
}

int
chapter_settings_save(struct chapter_settings *s, struct err *err)
{
	int code = change_check_file(s->w, err);

	if (!code)
		code = s->w->setup.sv->inventory_write(s->draft, s->w->ws.path, err);
	chapter_settings_done(s);
	return code;
}
