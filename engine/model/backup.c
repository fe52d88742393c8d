/* The checks of the [backup] section. */
#include "engine/model/backup.h"

#include <regex.h>
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "engine/model/field.h"

#define SFTP_USER "([A-Za-z0-9_][A-Za-z0-9._-]*@)?"
#define SFTP_HOST "[A-Za-z0-9][A-Za-z0-9._-]*"
#define SFTP_SHORT "sftp:" SFTP_USER SFTP_HOST ":.+"
#define SFTP_URL "sftp://" SFTP_USER "(" SFTP_HOST "|\\[[0-9A-Fa-f:]+])(:[1-9][0-9]{0,4})?/.+"
#define KEEP_RULE "[1-9][0-9]{0,3} +(last|daily|weekly|monthly|yearly)"

static bool
matches(const char *pattern, const char *text)
{
	regex_t compiled;

	if (regcomp(&compiled, pattern, REG_EXTENDED | REG_NOSUB))
		return false;
	bool found = !regexec(&compiled, text, 0, NULL, 0);

	regfree(&compiled);
	return found;
}

/* The text is not repeated in the error, since a URL may contain a password. */
int
backup_check_repository(const struct model *m, const void *object, const char *text,
			struct err *err)
{
	(void)m;
	(void)object;
	if (matches("^(/.+|" SFTP_SHORT "|" SFTP_URL ")$", text) &&
	    !matches("^sftp:[^/@]*:[^/]*@", text))
		return 0;
	err_set(err, E_INPUT, _("the repository is neither an absolute path nor an SFTP location"));
	err_hint(err, _("Write /mnt/backup/vms, sftp:USER@HOST:/PATH or "
			"sftp://USER@HOST:PORT//PATH."));
	return E_INPUT;
}

int
backup_check_at(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	/* The default is set at every start, where compiling a pattern would cost time. */
	if (strlen(text) == 5 && strspn(text, "0123456789") == 2 && text[2] == ':' &&
	    strspn(text + 3, "0123456789") == 2 && strncmp(text, "24", 2) < 0 && text[3] < '6')
		return 0;
	err_set(err, E_INPUT, _("'%s' is not a time of day"), text);
	err_hint(err, _("Write HH:MM, such as 02:00."));
	return E_INPUT;
}

int
backup_check_keep(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (matches("^" KEEP_RULE "( +" KEEP_RULE ")*$", text))
		return 0;
	err_set(err, E_INPUT, _("'%s' is not a retention policy"), text);
	err_hint(err, _("Write numbers, each with last, daily, weekly, monthly or yearly: "
			"7 daily 4 weekly."));
	return E_INPUT;
}

int
backup_check_host_key(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (matches("^SHA256:[A-Za-z0-9+/]{43}$", text))
		return 0;
	err_set(err, E_INPUT, _("'%s' is not the fingerprint of an SSH key"), text);
	err_hint(err, _("Write it as ssh-keygen -l prints it, beginning with SHA256."));
	return E_INPUT;
}

/* The nodes check the other LUNs' mount points, and symbolic links. */
static bool
is_in_vm_folder(const struct model *m, const char *path)
{
	const char *folder = m->hypervisor.path;

	return str_starts(path, folder) && (!path[strlen(folder)] || path[strlen(folder)] == '/');
}

/* A form that clears the repository leaves such a section. */
static bool
has_only_defaults(const struct backup_policy *b)
{
	return !*b->repository && !*b->keep && !*b->host_key &&
	       !strcmp(b->at, field_in(SECTION_BACKUP, "at")->fallback);
}

static void
no_repository_note(int line, struct notes *notes)
{
	notes_add(notes, line, _("Add a line such as repository = sftp:backup@nas2:/vms."),
		  _("[backup] has no repository"));
}

void
backup_check(const struct model *m, struct notes *notes)
{
	const char *repository = m->backup.repository;
	int line = model_line(m, SECTION_BACKUP, "", "repository");

	if (has_only_defaults(&m->backup))
		return;
	if (m->cluster.platform != PLATFORM_LINUX || m->cluster.adopted)
		notes_add(notes, line, _("Remove [backup]. docs/backup.md describes other ways."),
			  _("bascule backs up VMs only on a Linux cluster that it has built"));
	else if (!*repository && !model_refused(m, SECTION_BACKUP, "", "repository"))
		no_repository_note(line, notes);
	else if (is_in_vm_folder(m, repository))
		notes_add(notes, line, _("Use storage that does not fail together with the VMs."),
			  _("the repository '%s' is on a LUN of the cluster"), repository);
}

static bool
target_has_name(const struct model *m, const struct target *t, const char *host)
{
	const struct node *n = model_node(m, t->node);
	char address[ADDR_SIZE] = "";

	if (n)
		model_node_address(n, address);
	return !strcmp(host, t->portal) || !strcmp(host, t->portal2) || !strcmp(host, address) ||
	       !strcasecmp(host, t->node) || !strcasecmp(host, t->name);
}

void
backup_warn(const struct model *m, struct notes *notes)
{
	const char *at = m->backup.repository + strlen("sftp:");
	int line = model_line(m, SECTION_BACKUP, "", "repository");
	const struct target *t;

	if (line && has_only_defaults(&m->backup))
		no_repository_note(line, notes);
	if (!str_starts(m->backup.repository, "sftp:"))
		return;
	at += strspn(at, "/");
	if (at[strcspn(at, "@:/")] == '@')
		at = strchr(at, '@') + 1;
	CLEANUP(freep) char *host = xstrndup(at, strcspn(at, ":/"));

	vec_each(t, &m->targets)
		if (t->state == PRESENT && target_has_name(m, t, host))
			notes_add(notes, line,
				  _("Use storage that does not fail together with the VMs."),
				  _("the backups are on the same server as the target '%s'"),
				  t->name);
}

bool
backup_covers(const struct model *m, const struct vm *vm)
{
	return *m->backup.repository && vm && vm->backup && vm->state == PRESENT;
}
