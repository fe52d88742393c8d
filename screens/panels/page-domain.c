/* Panel 2: a new domain, an existing one or none, with the settings of each. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/edit.h"

enum { FIELD_MODE, CONTROLLER_ROW = 2 };

/* What the other modes had stays here, so that a look at them loses nothing. */
struct domain_page {
	struct domain typed;
	char controller[NAME_SIZE];
	char told[PANEL_TEXT_BYTES]; /* what the mode does to the machines */
	const char *modes[DOMAIN_NONE + 2], *labels[DOMAIN_NONE + 1];
	const char *machines[NODES_MAX + 1];
};

extern const struct page_type page_domain;

static const struct model *
model_of(const struct form_field *f)
{
	return chapter_settings_model(&((struct chapters *)f->object)->settings);
}

static void
typed_remember(struct domain_page *p, const struct model *m)
{
	struct domain now = m->domain;

	if (domain_mode(m) != DOMAIN_NEW)
		memcpy(now.forwarder, p->typed.forwarder, sizeof now.forwarder);
	else if (domain_controller(m))
		str_put(p->controller, sizeof p->controller, domain_controller(m)->name);
	if (domain_mode(m) != DOMAIN_EXISTING) {
		memcpy(now.user, p->typed.user, sizeof now.user);
		memcpy(now.ou, p->typed.ou, sizeof now.ou);
		memcpy(now.servers, p->typed.servers, sizeof now.servers);
	}
	p->typed = now;
}

/* It begins with the file's machines each time, since a mode may remove a controller. */
static int
draft_make(struct chapters *s, enum domain_mode mode, const char *controller, struct err *err)
{
	struct domain_page *p = page_state(s, &page_domain);
	struct model *m = chapter_settings_copy(&(struct chapter_settings){ .w = s->w }, err);
	CLEAN_STR told = STR_INIT(PANEL_TEXT_BYTES);

	if (!m)
		return E_INPUT;
	typed_remember(p, chapter_settings_model(&s->settings));
	memcpy(p->typed.mode, m->domain.mode, sizeof p->typed.mode);
	m->domain = p->typed;
	edit_domain_mode(m, mode, controller ? controller : p->controller, &told);
	str_put(p->told, sizeof p->told, str_text(&told));
	chapter_settings_keep(&s->settings, m);
	for (size_t i = 0; i < s->form.nfields; i++)
		form_set_mistake(&s->form, s->fields[i].id, NULL, NULL);
	return 0;
}

static void
mode_get(const struct form_field *f, struct str *out)
{
	str_add(out, domain_modes[domain_mode(model_of(f))]);
}

static int
choice_refuse(const char *text, struct err *err)
{
	return err_set(err, E_INPUT, _("cannot select '%s' on this screen"), text);
}

static int
mode_set(const struct form_field *f, const char *text, struct err *err)
{
	for (enum domain_mode mode = 0; f->choices[mode]; mode++)
		if (!strcmp(f->choices[mode], text))
			return draft_make(f->object, mode, NULL, err);
	return choice_refuse(text, err);
}

static void
controller_get(const struct form_field *f, struct str *out)
{
	const struct node *n = domain_controller(model_of(f));

	str_add(out, n ? n->name : "");
}

static int
controller_set(const struct form_field *f, const char *text, struct err *err)
{
	struct chapters *s = f->object;

	return model_node(&s->w->ws.model, text) ? draft_make(s, DOMAIN_NEW, text, err)
						 : choice_refuse(text, err);
}

static bool
controller_when(const struct form_field *f)
{
	return domain_mode(model_of(f)) == DOMAIN_NEW;
}

static size_t
domain_open(struct chapters *s)
{
	struct domain_page *p = page_state(s, &page_domain);
	const struct model *m = &s->w->ws.model;
	struct form_field *mode = &s->fields[FIELD_MODE], *controller = &s->fields[CONTROLLER_ROW];
	size_t n = page_settings_add(s, 0);

	*p->told = '\0';
	memcpy(p->modes, domain_modes, sizeof p->modes);
	if (m->cluster.platform == PLATFORM_HYPERV)
		p->modes[DOMAIN_NONE] = NULL;
	p->labels[DOMAIN_NEW] = _("New");
	p->labels[DOMAIN_EXISTING] = _("Join");
	p->labels[DOMAIN_NONE] = _("None");
	memset(p->machines, 0, sizeof p->machines);
	for (size_t i = 0; i < m->nodes.n && i < NODES_MAX; i++)
		p->machines[i] = m->nodes.at[i].name;
	*mode = (struct form_field){
		.id = "mode", .label = _("Domain"), .type = FORM_CHOICE, .radio = true,
		.help = _("Left and Right choose. New creates a domain; Join uses one that "
			  "exists."),
		.choices = p->modes, .choice_labels = p->labels,
		.get = mode_get, .set = mode_set, .object = s, .data = mode->data,
	};
	memmove(controller + 1, controller, (n - CONTROLLER_ROW) * sizeof *controller);
	*controller = (struct form_field){
		.id = "controller", .label = _("Controller"), .type = FORM_CHOICE,
		.help = _("The machine that becomes domain controller. Enter lists the machines."),
		.choices = p->machines, .get = controller_get, .set = controller_set,
		.when = controller_when, .object = s, .data = mode->data,
	};
	s->fields[n + 1] = page_warnings_button(s);
	return n + 2;
}

static void
domain_update(struct chapters *s, bool locked)
{
	bool none = domain_mode(chapter_settings_model(&s->settings)) == DOMAIN_NONE;
	struct form_field *name = &s->fields[FIELD_MODE + 1];

	(void)locked;
	name->label = none ? _("DNS suffix") : _("Domain name");
	if (none)
		name->help = _("Completes the machines' names, such as example.org. Empty: none.");
	else if (name->help == _(field_find("domain.name")->help))
		name->help = _("The DNS name of the domain, such as cluster.lan.");
}

static bool
domain_say(struct chapters *s, struct page_lines *out)
{
	const struct domain_page *p = page_state(s, &page_domain);

	if (s->settings.draft)
		page_say(out, ROLE_WARN, p->told);
	return page_warnings_say(s, out);
}

const struct page_type page_domain = {
	.id = "domain",
	.size = sizeof(struct domain_page),
	.open = domain_open,
	.update = domain_update,
	.say = domain_say,
};
