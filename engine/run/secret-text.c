/* The plain name and the explanation of each password. */
#include "engine/run/secret-text.h"

#include <string.h>
#include "base/nls.h"
#include "engine/run/life.h"

/* The task that gives the fact sets the secret. All others only log in with it. */
static const struct {
	const char *secret, *fact;
} setters[] = {
	{ "domain.admin", "domain.created" },
	{ "chap.", "target.access" },
	{ "backup.password", "backup.ready" },
};

static bool
task_sets_secret(const struct model *m, const struct task *t, const char *secret)
{
	CLEAN_STR name = STR_INIT(256);
	bool sets = false;

	for (size_t i = 0; i < sizeof setters / sizeof *setters; i++)
		sets |= str_starts(secret, setters[i].secret) && task_gives(t, setters[i].fact);
	for (size_t i = 0; sets && !t->undo && task_secret(m, t, i, &name); i++)
		if (!strcmp(str_text(&name), secret))
			return true;
	return false;
}

bool
secret_may_be_new(const struct plan *p, const char *name)
{
	struct task *const *t;
	bool is_new = false;

	vec_each(t, &p->tasks) {
		if (!task_sets_secret(p->model, *t, name))
			continue;
		if (task_state_is_good((*t)->state))
			return false;
		is_new |= (*t)->part != PART_CONTEXT;
	}
	return is_new;
}

/* "fence.DEVICE.PARAMETER" */
static void
fence_label_add(struct str *out, const char *rest)
{
	const char *dot = strrchr(rest, '.');
	CLEANUP(freep) char *device = xstrndup(rest, dot ? (size_t)(dot - rest) : strlen(rest));

	if (!dot || word_in("password passwd", dot + 1))
		str_addf(out, _("Password of %s"), device);
	else
		str_addf(out, _("%s of %s"), dot + 1, device);
}

void
secret_label_add(struct str *out, const struct model *m, const char *name)
{
	const char *rest = strchr(name, '.') ? strchr(name, '.') + 1 : name;

	if (!strcmp(name, "domain.admin") && *m->domain.user)
		str_addf(out, _("Domain password of %s"), m->domain.user);
	else if (!strcmp(name, "domain.admin"))
		str_add(out, _("Domain password"));
	else if (str_starts(name, "chap."))
		str_addf(out, _("CHAP password of %s"), rest);
	else if (str_starts(name, "starwind."))
		str_addf(out, _("StarWind password of %s"), rest);
	else if (str_starts(name, "fence."))
		fence_label_add(out, rest);
	else if (!strcmp(name, "backup.new_password"))
		str_add(out, _("New backup password"));
	else if (str_starts(name, "backup."))
		str_add(out, _("Backup password"));
	else
		str_addf(out, _("Password of %s"), name);
}

static void
domain_help_add(struct str *out, const struct domain *d, bool is_new)
{
	if (*d->user)
		str_addf(out, _("Password of %s, the account that joins the machines to the domain "
				"%s."), d->user, d->name);
	else if (!is_new)
		str_addf(out, _("Password of the Administrator of the domain %s."), d->name);
	else
		str_add(out, _("Password of the domain Administrator. Creating the domain sets "
			       "this password, and machines join the domain with it."));
}

void
secret_help_add(struct str *out, const struct model *m, const char *name, bool is_new)
{
	size_t before = out->len;

	if (!strcmp(name, "domain.admin"))
		domain_help_add(out, &m->domain, is_new);
	else if (str_starts(name, "chap."))
		str_addf(out, _("CHAP password that the nodes use to log in to the iSCSI target "
				"%s. For a new target, this sets the password."),
			 name + strlen("chap."));
	else if (str_starts(name, "backup."))
		str_add(out, _("Password that encrypts the backups. Keep a copy outside the "
			       "cluster: no backup can be read without it."));
	else if (str_starts(name, "fence."))
		str_add(out, _("The nodes log in to this fence device with it."));
	if (out->len > before)
		str_addc(out, ' ');
	if (str_starts(name, "fence."))
		str_add(out, _("It is stored on the nodes for fencing, readable only by root, and "
			       "is never logged."));
	else if (str_starts(name, "backup."))
		str_add(out, _("It is stored on the nodes, readable only by root."));
	else
		str_add(out, _("It is not written to any file or log."));
}
