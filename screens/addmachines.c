/* The form "Add machines": its fields and keys. wizard/newcluster.c does the work. */
#include "screens/addmachines.h"

#include <stdio.h>

#include "base/nls.h"
#include "screens/screens.h"
#include "tui/formdialog.h"

/* ---- the fields ---- */

static struct newcluster *
flow_of(const struct form_field *f)
{
	return ((const struct add_machines *)f->data)->flow;
}

static bool
has_new_keys(const struct newcluster *n)
{
	for (size_t i = 0; n->access && i < access_count(n->access); i++)
		if (*access_at(n->access, i)->new_key)
			return true;
	return false;
}

static bool
field_is_there(const struct form_field *f)
{
	const struct add_machines *s = f->data;
	const struct newcluster *n = s->flow;
	size_t i = (size_t)(f - s->fields), hosts = n->access ? access_count(n->access) : 0;

	switch (i) {
	case ADD_NAME:
	case ADD_PORTAL:
		return !n->adds;
	case ADD_ADDRESSES:
		return true;
	case ADD_KEYS_RULE:
		return hosts;
	case ADD_TRUST:
		return has_new_keys(n) || (hosts && access_count_in(n->access, ACCESS_SCANNING));
	case ADD_ROOT_PASSWORD:
		return n->access && n->platform == PLATFORM_LINUX && n->login.install_key;
	case ADD_CABLING:
		return n->platform == PLATFORM_LINUX;
	default:
		return i < ADD_TRUST ? i - ADD_KEYS < hosts : n->access != NULL;
	}
}

static int
addresses_set(const struct form_field *f, const char *text, struct err *err)
{
	form_chars_set(f, text, err);
	newcluster_scan(flow_of(f));
	return 0;
}

static int
password_set(const struct form_field *f, const char *text, struct err *err)
{
	(void)err;
	explicit_bzero(f->object, f->max_bytes + 1);
	str_put(f->object, f->max_bytes + 1, text);
	return 0;
}

static void
password_get(const struct form_field *f, struct str *out)
{
	str_add(out, *(const char *)f->object ? "*" : "");
}

static void
trust_get(const struct form_field *f, struct str *out)
{
	const struct newcluster *n = flow_of(f);

	str_add(out, has_new_keys(n) && !access_lacks_trust(n->access) ? "yes" : "no");
}

static int
trust_set(const struct form_field *f, const char *text, struct err *err)
{
	struct newcluster *n = flow_of(f);

	(void)err;
	access_trust(n->access, !strcmp(text, "yes"));
	if (n->blame == BLAME_TRUST)
		n->err.code = 0;
	return 0;
}

#define FORM_PASSWORD(array) \
	.type = FORM_SECRET, .get = password_get, .set = password_set, .object = (array), \
	.max_bytes = sizeof(array) - 1

static void
login_fields_make(struct add_machines *s)
{
	struct newcluster *n = s->flow;
	struct form_field *f = s->fields;

	f[ADD_TRUST] = (struct form_field){ "trust", "",
		_("Space trusts the keys. No password is sent before that."),
		FORM_BOOL, .get = trust_get, .set = trust_set };
	f[ADD_USER] = (struct form_field){ "user", _("User"), n->platform == PLATFORM_LINUX
		? _("The user that Debian's installer created. Empty: root.")
		: _("An administrator of the machines. Empty: Administrator."),
		FORM_TEXT, FORM_CHARS(n->login.user),
		.empty = n->platform == PLATFORM_LINUX ? "root" : "Administrator" };
	f[ADD_PASSWORD] = (struct form_field){ "password", _("Password"),
		n->platform == PLATFORM_LINUX
		? _("That user's password, for SSH and sudo. It is not stored.")
		: _("That user's Windows password. It is not stored."),
		FORM_PASSWORD(n->login.password) };
	f[ADD_ROOT_PASSWORD] = (struct form_field){ "root-password", _("Root password"),
		_("It is given to su once, to install your key. It is not stored."),
		FORM_PASSWORD(n->login.root_password) };
	f[ADD_KEY] = (struct form_field){ "key", "", n->platform == PLATFORM_LINUX
		? _("Space changes it. Without the key, the user needs sudo.")
		: _("Space changes it. Without the key, each session asks for the password."),
		FORM_FLAG(n->login.install_key) };
	access_key_label(n->platform, s->key_label, sizeof s->key_label);
}

static void
fields_make(struct add_machines *s)
{
	struct newcluster *n = s->flow;
	struct form_field *f = s->fields;

	for (size_t i = 0; i < ADD__COUNT; i++)
		f[i] = (struct form_field){ .label = "", .type = FORM_TEXT, .read_only = true };
	f[ADD_NAME] = (struct form_field){ "name", _("Cluster name"),
		_("It also names the new file. Empty: made from the machines' names."),
		FORM_TEXT, FORM_CHARS(n->name) };
	f[ADD_ADDRESSES] = (struct form_field){ "addresses", _("SSH addresses"),
		n->world == WORLD_LAB
		? _("The names of the lab's machines, such as: srv-clust hv-1 hv-2")
		: _("The address of each machine, separated by spaces: 172.20.5.11 172.20.5.12"),
		FORM_TEXT, FORM_CHARS(n->addresses), .required = true };
	f[ADD_ADDRESSES].set = addresses_set;
	f[ADD_PORTAL] = (struct form_field){ "portal", _("NAS portal"),
		_("The iSCSI address of your NAS, such as 172.20.7.20. It needs no target yet."),
		FORM_TEXT, FORM_CHARS(n->portal) };
	f[ADD_CABLING] = (struct form_field){ "cabling", "",
		_("Space changes it. Without the test, the cabling is guessed from NIC names."),
		FORM_FLAG(n->test_cabling) };
	login_fields_make(s);
	for (size_t i = 0; i < ADD__COUNT; i++) {
		f[i].when = field_is_there;
		f[i].data = s;
	}
}

/* ---- what the flow reports ---- */

static void
flow_changed(void *add_machines)
{
	struct add_machines *s = add_machines;

	if (s->form.focus == ADD_TRUST && !field_is_there(&s->fields[ADD_TRUST]))
		form_focus_on(&s->form, "user");
	app_refresh(s->screen.app);
}

static const char *
blamed_field(const struct newcluster *n)
{
	static const char *const ids[] = { [BLAME_NAME] = "name", [BLAME_ADDRESSES] = "addresses",
					   [BLAME_PORTAL] = "portal", [BLAME_TRUST] = "trust",
					   [BLAME_LOGIN] = "user" };

	if (n->blame != BLAME_HOSTS)
		return ids[n->blame];
	for (size_t i = 0; i < access_count(n->access); i++)
		if (access_at(n->access, i)->wants_root_password)
			return "root-password";
	return access_count_in(n->access, ACCESS_FAILED) ? "user" : NULL;
}

static void
connect_over(void *add_machines)
{
	struct add_machines *s = add_machines;
	const struct newcluster *n = s->flow;
	struct wizard *w = n->w;

	if (n->err.code) {
		access_key_label(n->platform, s->key_label, sizeof s->key_label);
		if (blamed_field(n) && form_focus_on(&s->form, blamed_field(n)))
			s->focus = ADD_ON_FORM;
		return app_refresh(w->app);
	}
	CLEANUP(freep) char *path = xstrdup(n->path);
	enum world world = n->world;
	bool previews = n->adds && chapters_have_members(w);

	if (previews)
		chapters_change_preview(w, &n->before);
	app_close(w->app, &s->screen);
	if (!previews)
		screen_cluster(w, path, world);
}

/* ---- keys ---- */

static void
connect_press(struct add_machines *s)
{
	if (!form_commit_all(&s->form)) {
		s->focus = ADD_ON_FORM;
		return;
	}
	s->focus = ADD_ON_CONNECT;
	newcluster_connect(s->flow);
}

static bool
button_key(struct add_machines *s, enum action a)
{
	bool pressed = a == ACTION_ENTER || a == ACTION_MARK;

	if (pressed && s->focus == ADD_ON_CONNECT) {
		connect_press(s);
	} else if (pressed) {
		app_back(s->screen.app);
	} else if (a == ACTION_LEFT || a == ACTION_RIGHT) {
		s->focus = a == ACTION_LEFT ? ADD_ON_CANCEL : ADD_ON_CONNECT;
	} else if (a == ACTION_UP || a == ACTION_BACKTAB || a == ACTION_TAB) {
		s->focus = ADD_ON_FORM;
		form_focus_end(&s->form, a != ACTION_TAB);
	} else {
		return false;
	}
	return true;
}

/* Enter goes to the next field, also from a checkbox: only Space trusts a key. */
static bool
field_key(struct add_machines *s, const struct key *k)
{
	const struct form_field *f = &s->fields[s->form.focus];
	const struct key tab = key_make(KEYC_TAB, false, false);
	bool erases = k->code == KEYC_BACKSPACE || k->code == KEYC_DELETE;

	if (erases && f->type == FORM_SECRET && !form_is_typed(&s->form))
		password_set(f, "", NULL);
	if (form_key(&s->form, k->action == ACTION_ENTER ? &tab : k))
		return true;
	if (k->action != ACTION_ENTER && k->action != ACTION_TAB && k->action != ACTION_DOWN)
		return false;
	s->focus = ADD_ON_CONNECT;
	return true;
}

static bool
add_key(struct screen *screen, const struct key *k)
{
	struct add_machines *s = (struct add_machines *)screen;

	if (s->flow->stage != NEW_IDLE)
		return k->action == ACTION_STOP && newcluster_stop(s->flow);
	if (k->action == ACTION_NEXT) {
		connect_press(s);
		return true;
	}
	return s->focus == ADD_ON_FORM ? field_key(s, k) : button_key(s, k->action);
}

static void
form_clicked(void *add_machines)
{
	((struct add_machines *)add_machines)->focus = ADD_ON_FORM;
}

/* ---- the screen ---- */

static const char *
add_title(struct screen *screen)
{
	return ((struct add_machines *)screen)->flow->adds ? _("Add machines") : _("New cluster");
}

static const char *
retry_hint(struct add_machines *s)
{
	const struct access *a = s->flow->access;
	CLEAN_STR names = STR_INIT(sizeof s->hint / 2);

	for (size_t i = 0; i < access_count(a); i++)
		if (access_at(a, i)->state != ACCESS_OK)
			str_addf(&names, "%s%s", names.len ? ", " : "", access_at(a, i)->name);
	snprintf(s->hint, sizeof s->hint, _("Connect tries only %s again."), str_text(&names));
	return s->hint;
}

static const char *
add_hint(struct screen *screen)
{
	struct add_machines *s = (struct add_machines *)screen;
	const struct newcluster *n = s->flow;

	if (n->stage != NEW_IDLE)
		return _("Esc stops, and keeps what you have typed.");
	if (s->focus == ADD_ON_CANCEL)
		return _("Go back. No cluster file is written.");
	if (n->err.code && n->blame == BLAME_HOSTS && access_count_in(n->access, ACCESS_OK))
		return retry_hint(s);
	if (s->focus == ADD_ON_FORM)
		return form_help(&s->form);
	return _("Enter logs in, reads the machines and writes the file. Nothing is built yet.");
}

static void
add_actions(struct screen *screen, struct action_set *set)
{
	const struct add_machines *s = (struct add_machines *)screen;
	const char *const enter[] = { _("Next field"), _("Cancel"), _("Connect") };

	action_add(set, ACTION_BACK);
	if (s->flow->stage != NEW_IDLE)
		return;
	action_lead(set, ACTION_ENTER, enter[s->focus]);
	action_add_as(set, ACTION_NEXT, _("Connect"));
	set->help_only[ACTION_NEXT] = s->focus == ADD_ON_CONNECT;
}

static bool
add_editing(struct screen *screen)
{
	struct add_machines *s = (struct add_machines *)screen;

	return s->flow->stage != NEW_IDLE || (s->focus == ADD_ON_FORM && form_editing(&s->form));
}

/* Going back waits until the interfaces are restored. After a quit the machines' timers do that. */
static bool
add_may_leave(struct screen *screen, bool quit)
{
	return quit || !newcluster_stop(((struct add_machines *)screen)->flow);
}

static void
add_close(struct screen *screen)
{
	struct add_machines *s = (struct add_machines *)screen;

	form_done(&s->form);
	newcluster_free(s->flow);
	free(s);
}

static const struct screen_ops add_ops = {
	.title = add_title,
	.hint = add_hint,
	.paint = add_machines_paint,
	.key = add_key,
	.actions = add_actions,
	.editing = add_editing,
	.may_leave = add_may_leave,
	.close = add_close,
};

static void
form_open(struct wizard *w, bool adds)
{
	if (wizard_checking(w))
		wizard_abort(w);
	if (w->running) {
		app_say(w->app, ROLE_WARN, "%s", working_hint(w));
		return;
	}
	struct add_machines *s = xcalloc(1, sizeof *s);
	const struct newcluster_front front = { flow_changed, connect_over, s, false };
	enum world world = w->setup.world_given ? w->setup.world : WORLD_REAL;

	s->screen.ops = &add_ops;
	s->flow = adds ? newcluster_add(w, &front)
		       : newcluster_new(w, w->demo_platform, world, &front);
	fields_make(s);
	form_init(&s->form, s->fields, ADD__COUNT);
	s->form.compact = true;
	s->form.clicked = form_clicked;
	s->form.ctx = s;
	app_push(w->app, &s->screen);
}

void
screen_new_cluster(struct wizard *w)
{
	form_open(w, false);
}

void
screen_add_machines(struct wizard *w)
{
	form_open(w, true);
}
