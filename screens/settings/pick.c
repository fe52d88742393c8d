/* What Ctrl-T opens from a field: a list of values or files, the table of NICs, or a BMC. */
#include "screens/settings/priv.h"

#include <limits.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "engine/model/fencepreset.h"
#include "tui/dialog.h"

/* ---- a list of values ---- */

static void
offer_answered(void *ctx, const struct dialog_answer *answer)
{
	struct settings *s = ctx;
	if (answer->yes)
		s->offer_taken(s->offer_ctx, s->offers.at[answer->choice].value);
}

void
settings_offer(struct settings *s, const char *title, struct offers *take_offers,
	       const char *current, void (*taken)(void *ctx, const char *value), void *ctx)
{
	VEC(const char *) labels = { 0 }, ids = { 0 };
	size_t first = 0;

	offers_done(&s->offers);
	s->offers = *take_offers;
	s->offer_taken = taken;
	s->offer_ctx = ctx;
	for (size_t i = 0; i < s->offers.n; i++) {
		vec_push(&labels, s->offers.at[i].label);
		vec_push(&ids, *s->offers.at[i].value ? s->offers.at[i].value : "none");
		if (*current && !strcmp(s->offers.at[i].value, current))
			first = i;
	}
	if (!labels.n) {
		app_say(s->w->app, ROLE_WARN, "%s", _("There is nothing to choose from yet."));
		return;
	}
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = title, .choices = labels.at, .nchoices = labels.n,
		.ids = ids.at, .choice = first, .done = offer_answered, .ctx = s,
	});
	vec_free(&labels);
	vec_free(&ids);
}

/* A LUN that was found brings its size. */
static void
value_taken(void *ctx, const char *value)
{
	struct settings *s = ctx;
	struct lun *l =
		field_among(settings_focused(s), "lun.number lun.wwid") ? settings_object(s) : NULL;

	settings_take(s, value);
	if (!l || !found_lun_of(s->found, &s->model, l))
		return;
	s->edited |= l->size != found_lun_of(s->found, &s->model, l)->size;
	l->size = found_lun_of(s->found, &s->model, l)->size;
}

static void
values_offer(void *settings)
{
	struct settings *s = settings;
	const struct field *f = settings_focused(s);
	CLEAN_STR current = STR_INIT(PATH_SIZE);
	struct offers offers = { 0 };

	field_offers(f, &s->model, &offers);
	found_offers(s->found, f, &s->model, settings_object(s), &offers);
	field_get(f, settings_object(s), &current);
	settings_offer(s, _(f->label), &offers, str_text(&current), value_taken, s);
}

/* The portal is asked each time, since LUNs may have been made meanwhile. But what the survey
 * found is kept: it may have reached the portal by a temporary address. */
static void
portal_offer(struct settings *s, const struct field *f)
{
	bool luns = f->section == SECTION_LUN;
	const struct lun *l = settings_object(s);
	const struct target *t = luns ? model_target(&s->model, l->target) : settings_object(s);
	struct offers known = { 0 };

	found_offers(s->found, f, &s->model, settings_object(s), &known);
	if ((s->surveyed && known.n) || field_unused(f, &s->model, settings_object(s)))
		values_offer(s);
	else if (t && t->kind == TARGET_ATTACHED)
		settings_query_portal(s, t, luns, values_offer, s);
	else if (!t || !*t->portal || (luns && !*t->iqn))
		app_say(s->w->app, ROLE_WARN, "%s",
			luns ? _("First enter the portal and the name of this LUN's target.")
			     : _("First enter the portal; then Ctrl-T lists its targets."));
	else
		settings_query_portal(s, t, luns, values_offer, s);
	offers_done(&known);
}

/* ---- files ---- */

/* Where the list of files begins: the nearest folder that exists above what the field says; for
 * an empty field of SSH that is ~/.ssh. */
static char *
first_folder(struct settings *s, const struct field *f)
{
	const struct form_field *shown = &s->fields.at[s->form.focus];
	const char *home = getenv("HOME");
	CLEAN_STR typed = STR_INIT(PATH_MAX);
	struct stat st;
	char *path;

	form_commit(&s->form);
	shown->get(shown, &typed);
	if (!typed.len && str_starts(f->key, "ssh."))
		str_add(&typed, "~/.ssh");
	if (home && str_starts(str_text(&typed), "~/"))
		path = xasprintf("%s%s/", home, str_text(&typed) + 1);
	else
		path = xasprintf("%s/", str_text(&typed));
	for (char *slash; (slash = strrchr(path, '/')) && slash > path;) {
		*slash = '\0';
		if (slash[-1] != '/' && !stat(path, &st) && S_ISDIR(st.st_mode))
			return path;
	}
	free(path);
	return xstrdup(".");
}

/* ---- which of them ---- */

/* The dialog would replace the settings of another kind of device, unless the agent is chosen. */
static bool
is_bmc(const struct settings *s, const struct field *f)
{
	const struct fence *fence = settings_object(s);

	if (f == field_find("fence.agent"))
		return true;
	return f->section == SECTION_FENCE && f->prefix &&
	       (!*fence->agent || fence_preset_of(fence));
}

static bool
is_of_portal(const struct field *f)
{
	return field_among(f, "target.iqn lun.number lun.wwid");
}

bool
settings_has_list(const struct settings *s, const struct field *f)
{
	return is_of_portal(f) || f->refers || (f->choices && f->type != FIELD_ROLES) ||
	       f->type == FIELD_NICS || (f->type == FIELD_PATH && f->section == SECTION_NODE) ||
	       is_bmc(s, f);
}

bool
settings_can_pick(const struct settings *s)
{
	if (!s->in_form || !s->has_form || s->form.open)
		return false;
	return settings_has_list(s, settings_focused(s)) || settings_focused(s)->type == FIELD_PATH;
}

const char *
settings_pick_hint(const struct settings *s)
{
	const struct field *f = settings_focused(s);

	if (f->type == FIELD_NICS)
		return _("Ctrl-T opens the table of NICs. Esc: back to the sections. F12 saves.");
	if (is_bmc(s, f))
		return _("Ctrl-T sets up a BMC: IPMI, iDRAC, iLO or Redfish. "
			 "Esc: back to the sections.");
	if (is_of_portal(f) && f->type != FIELD_WWID)
		return _("Ctrl-T lists what the portal offers. Esc: back to the sections.");
	if (f->refers && f->to == SECTION_LUN)
		return _("Ctrl-T lists the LUNs. Esc: back to the sections. "
			 "F12 saves and continues.");
	return _("Ctrl-T lists the choices. Esc: back to the sections. F12 saves and continues.");
}

void
settings_pick(struct settings *s)
{
	const struct field *f = settings_focused(s);

	if (f->type == FIELD_PATH) {
		CLEANUP(freep) char *folder = first_folder(s, f);
		screen_files(s->w, folder, "", value_taken, s);
	} else if (f->type == FIELD_NICS) {
		if (form_commit(&s->form))
			settings_nics(s);
	} else if (is_bmc(s, f)) {
		if (form_commit_all(&s->form))
			settings_bmc(s, settings_object(s));
	} else if (is_of_portal(f)) {
		portal_offer(s, f);
	} else {
		values_offer(s);
	}
}
