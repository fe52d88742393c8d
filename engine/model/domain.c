/* The cluster's domain: whether it is created, joined or absent, and the rules for each case. */
#include "engine/model/domain.h"

#include <stdio.h>
#include <string.h>

#include "base/nls.h"
#include "base/str.h"
#include "engine/model/address.h"
#include "engine/model/field.h"
#include "engine/model/setting.h"

enum { SERVERS_MAX = 3 }; /* the resolver of the C library reads no more */

const char *const domain_modes[] = { "new", "existing", "none", NULL };

enum domain_mode
domain_mode(const struct model *m)
{
	for (int i = 0; domain_modes[i]; i++)
		if (!strcmp(m->domain.mode, domain_modes[i]))
			return (enum domain_mode)i;
	return model_count_role(m, ROLE_DC) ? DOMAIN_NEW : DOMAIN_NONE;
}

void
domain_user_propose(enum platform platform, const char *login, char out[NAME_SIZE])
{
	const char *slash = strrchr(login, '\\'), *name = slash ? slash + 1 : login;
	struct err ignored = { 0 };

	snprintf(out, NAME_SIZE, "%.*s", (int)strcspn(name, "@"), name);
	if (platform != PLATFORM_HYPERV || !*out || domain_check_user(NULL, NULL, out, &ignored))
		str_put(out, NAME_SIZE, "Administrator");
}

int
domain_check_user(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (text[0] != '-' && !strpbrk(text, "\"/\\[]:;|=,+*?<>@"))
		return 0;
	return setting_reject(err, _("Write the logon name without the domain, such as svc-join."),
			      _("'%.80s' is not the name of a domain account"), text);
}

int
domain_check_ou(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if ((!strncasecmp(text, "OU=", 3) || !strncasecmp(text, "CN=", 3)) &&
	    strcasestr(text, ",DC="))
		return 0;
	return setting_reject(err, _("Write it in full, such as OU=Servers,DC=example,DC=org."),
			      _("'%.80s' is not the distinguished name of an OU"), text);
}

int
domain_check_servers(const struct model *m, const void *object, const char *text, struct err *err)
{
	int count = 0;

	(void)m;
	(void)object;
	for (const char *at = text; *(at += strspn(at, " ")); at += strcspn(at, " ")) {
		char word[ADDR_SIZE];
		struct addr a;

		snprintf(word, sizeof word, "%.*s", (int)strcspn(at, " "), at);
		if (++count > SERVERS_MAX || !addr_parse(word, &a) || a.prefix >= 0)
			return setting_reject(err,
					      _("Write up to three IP addresses, separated by spaces."),
					      _("'%.80s' is not a list of DNS servers"), text);
	}
	return 0;
}

static int
line_of(const struct model *m, const char *key)
{
	return model_line(m, SECTION_DOMAIN, "", key);
}

/* The OU's name has to end with the domain's: corp.lan is ",DC=corp,DC=lan". */
static void
validate_ou(const struct model *m, struct notes *notes)
{
	const struct domain *d = &m->domain;
	CLEAN_STR base = STR_INIT(4 * HOST_SIZE);
	size_t len = strlen(d->ou);

	str_add(&base, ",DC=");
	for (const char *c = d->name; *c; c++)
		if (*c == '.')
			str_add(&base, ",DC=");
		else
			str_addc(&base, *c);
	if (len && (len < base.len || strcasecmp(d->ou + len - base.len, str_text(&base))))
		notes_add(notes, line_of(m, "ou"), _("Correct the OU or the domain's name."),
			  _("the OU is not in the domain '%s': its name must end with %s"), d->name,
			  str_text(&base) + 1);
}

static void
validate_existing(const struct model *m, struct notes *notes)
{
	if (!m->domain.user[0])
		notes_add(notes, line_of(m, "user"),
			  _("Set user to an account that may create computer objects in the OU."),
			  _("joining an existing domain needs an account"));
	if (m->domain.name[0])
		validate_ou(m, notes);
}

static void
validate_unused(const struct model *m, struct notes *notes)
{
	const struct domain *d = &m->domain;
	const char *const keys[][2] = {
		{ "user", d->user }, { "ou", d->ou }, { "servers", d->servers },
	};

	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
		if (keys[i][1][0])
			notes_add(notes, line_of(m, keys[i][0]),
				  _("Set mode = existing, or remove the line."),
				  _("'%s' is only for joining an existing domain"), keys[i][0]);
}

static void
validate_controllers(const struct model *m, enum domain_mode mode, struct notes *notes)
{
	const struct node *n;

	if (mode == DOMAIN_NEW && !model_count_role(m, ROLE_DC))
		notes_add(notes, line_of(m, "mode"),
			  _("Add dc to the roles of the machine that will be the domain controller."),
			  _("a new domain needs a machine with the role dc"));
	vec_each(n, &m->nodes)
		if (mode != DOMAIN_NEW && (n->roles & ROLE_DC))
			notes_add(notes, model_line(m, SECTION_NODE, n->name, "roles"),
				  _("Remove the role. Controllers of an existing domain are not listed in the cluster file."),
				  _("'%s' has the role dc, which creates a new domain, but mode is %s"),
				  n->name, domain_modes[mode]);
}

void
domain_validate(const struct model *m, struct notes *notes)
{
	enum domain_mode mode = domain_mode(m);

	if (mode == DOMAIN_EXISTING)
		validate_existing(m, notes);
	else
		validate_unused(m, notes);
	if (!m->domain.mode[0])
		return;
	validate_controllers(m, mode, notes);
	if (mode != DOMAIN_NONE && !m->domain.name[0])
		notes_add(notes, line_of(m, "name"), _("Set name to the domain's DNS name."),
			  _("mode is %s, but the domain has no name"), domain_modes[mode]);
	if (mode == DOMAIN_NONE && m->cluster.platform == PLATFORM_HYPERV)
		notes_add(notes, line_of(m, "mode"), _("Set mode to new or existing."),
			  _("Hyper-V needs a domain: before Windows Server 2025 a workgroup cluster has no live migration, and bascule builds none"));
}

void
domain_warn(const struct model *m, struct notes *notes)
{
	const struct domain *d = &m->domain;

	if (d->name[0] && !d->mode[0] && m->nodes.n && domain_mode(m) == DOMAIN_NONE)
		notes_add(notes, line_of(m, "name"),
			  _("To join it, set mode = existing and user. To use it only as DNS suffix, set mode = none. To create it, give a machine the role dc."),
			  _("no machine joins the domain '%s': none has the role dc"), d->name);
	if (d->mode[0] && d->forwarder[0] && domain_mode(m) != DOMAIN_NEW)
		notes_add(notes, line_of(m, "forwarder"), _("Remove the line."),
			  _("the DNS forwarder is ignored: it is only for a new domain"));
	for (size_t i = 0; m->cluster.platform == PLATFORM_HYPERV && i < m->nodes.n; i++) {
		const struct node *n = &m->nodes.at[i];

		if ((n->roles & ROLE_DC) && (n->roles & ROLE_HYPERVISOR))
			notes_add(notes, model_line(m, SECTION_NODE, n->name, "roles"),
				  _("Give the role dc to another machine, or join an existing domain."),
				  _("Microsoft does not support a domain controller as a cluster node, such as '%s'"),
				  n->name);
	}
}
