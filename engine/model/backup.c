/* The checks of the [backup] section. */
#include "engine/model/backup.h"

#include <ctype.h>
#include <regex.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/target.h"

#define SFTP_USER "([A-Za-z0-9_][A-Za-z0-9._-]*@)?"
#define SFTP_HOST "[A-Za-z0-9][A-Za-z0-9._-]*"
#define SFTP_SHORT "sftp:" SFTP_USER SFTP_HOST ":.+"
#define SFTP_URL "sftp://" SFTP_USER "(" SFTP_HOST "|\\[[0-9A-Fa-f:]+])(:[1-9][0-9]{0,4})?/.+"
#define DIGITS "0123456789"
#define WEEKDAY "(mon|tue|wed|thu|fri|sat|sun)"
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
	size_t hour = strspn(text, DIGITS);

	if ((hour == 1 || (hour == 2 && strncmp(text, "24", 2) < 0)) && strlen(text) == hour + 3 &&
	    text[hour] == ':' && strspn(text + hour + 1, DIGITS) == 2 && text[hour + 1] < '6')
		return 0;
	err_set(err, E_INPUT, _("'%s' is not a time of day"), text);
	err_hint(err, _("Write HH:MM, such as 02:00."));
	return E_INPUT;
}

int
backup_check_days(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (matches("^" WEEKDAY "(( +| *, *)" WEEKDAY ")*$", text))
		return 0;
	err_set(err, E_INPUT, _("'%s' is not a list of weekdays"), text);
	err_hint(err, _("Write some of mon, tue, wed, thu, fri, sat and sun."));
	return E_INPUT;
}

int
backup_check_keep(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (matches("^" KEEP_RULE "(( +| *, *)" KEEP_RULE ")*$", text))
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

int
backup_check_rate(const struct model *m, const void *object, const char *text, struct err *err)
{
	uint64_t bytes;

	(void)m;
	(void)object;
	if (!size_parse(text, &bytes) || !bytes || bytes >= 1 << 20)
		return 0;
	err_set(err, E_INPUT, _("the rate limit '%s' is below 1 MiB a second"), text);
	err_hint(err, _("Write it with a unit, such as 50 MiB."));
	return E_INPUT;
}

/* ---- an SFTP location, as restic reads it ---- */

struct location {
	char user[PATH_SIZE], host[PATH_SIZE], port[PATH_SIZE], folder[PATH_SIZE];
	bool cut; /* a URL's folder ends at # or ? */
};

/* Copies the text before the first of these characters, and returns the rest. */
static const char *
part_take(const char *text, const char *ends, char ret[PATH_SIZE])
{
	int n = (int)strcspn(text, ends);

	snprintf(ret, PATH_SIZE, "%.*s", n, text);
	return text + n;
}

static void
percent_decode(char *text)
{
	for (char *at = text; (at = strchr(at, '%')); at++) {
		if (!isxdigit((unsigned char)at[1]) || !isxdigit((unsigned char)at[2]))
			continue;
		long byte = strtol((const char[]){ at[1], at[2], '\0' }, NULL, 16);

		if (byte < ' ')
			continue;
		*at = (char)byte;
		memmove(at + 1, at + 3, strlen(at + 3) + 1);
	}
}

/* False for a local folder. */
static bool
location_parse(const char *text, struct location *ret)
{
	bool url = str_starts(text, "sftp://");

	if (!str_starts(text, "sftp:"))
		return false;
	*ret = (struct location){ .user = "root", .port = "22" };
	text += strlen(url ? "sftp://" : "sftp:");
	if (text[strcspn(text, "@:/")] == '@')
		text = part_take(text, "@", ret->user) + 1;
	if (*text == '[')
		text = part_take(text + 1, "]", ret->host) + 1;
	else
		text = part_take(text, ":/", ret->host);
	if (url && *text == ':')
		text = part_take(text + 1, "/", ret->port);
	ret->cut = *part_take(text + 1, url ? "#?" : "", ret->folder);
	if (url)
		percent_decode(ret->folder);
	return true;
}

void
backup_place_add(struct str *out, const struct model *m)
{
	struct location l;

	if (location_parse(m->backup.repository, &l))
		str_addf(out, _("Backup repository: user %s, host %s, port %s, folder %s%s"),
			 l.user, l.host, l.port, *l.folder == '/' ? "" : "~/", l.folder);
	else if (*m->backup.repository)
		str_addf(out, _("Backup repository: folder %s on each node"), m->backup.repository);
}

/* These have always been accepted, and a repository may exist there. */
static void
location_warn(const struct location *l, int line, struct notes *notes)
{
	const char *hint = _("For a new repository, write sftp:USER@HOST:/PATH or "
			     "sftp://USER@HOST:PORT//PATH. Editing this line moves no backups.");

	if (l->cut)
		notes_add(notes, line, hint, _("a URL ends at # or ?, so the backups go to '%s'"),
			  l->folder);
	else if (matches("^[0-9]+[:/]", l->folder))
		notes_add(notes, line, hint,
			  _("the number is not read as a port: the backups go to port %s, into "
			    "'%s' below the home folder of %s"), l->port, l->folder, l->user);
	else if (*l->folder != '/')
		notes_add(notes, line, hint,
			  _("the backups go to '%s' below the home folder of %s"), l->folder,
			  l->user);
}

/* ---- the whole file ---- */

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
	return !*b->repository && !*b->keep && !*b->host_key && !b->rate_limit && !b->drill_days &&
	       strcmp(b->incremental, "yes") && strcmp(b->single_files, "yes") && !b->read_only &&
	       !strcmp(b->at, field_in(SECTION_BACKUP, "at")->fallback);
}

static void
no_repository_note(int line, struct notes *notes)
{
	notes_add(notes, line, _("Add a line such as repository = sftp:backup@nas2:/vms."),
		  _("[backup] has no repository"));
}

/* The disks of an imported VM are not in its section. */
static void
vm_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	const char *at = *vm->domain || *vm->export ? "" : vm->backup_exclude;
	char name[PATH_SIZE];

	while (*(at += strspn(at, " ,"))) {
		at = part_take(at, " ,", name);
		if (!items_text(&vm->disks, name))
			notes_add(notes, model_line(m, SECTION_VM, vm->name, "backup_exclude"),
				  _("Write the NAME of a line disk.NAME. The first disk is always "
				    "backed up."),
				  _("VM '%s' has no disk '%s'"), vm->name, name);
	}
}

void
backup_check(const struct model *m, struct notes *notes)
{
	const char *repository = m->backup.repository;
	int line = model_line(m, SECTION_BACKUP, "", "repository");
	const struct vm *vm;

	vec_each(vm, &m->vms)
		vm_check(m, vm, notes);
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
	return target_iqn_at(t, host) || !strcmp(host, address) ||
	       !strcasecmp(host, t->node) || !strcasecmp(host, t->name);
}

void
backup_warn(const struct model *m, struct notes *notes)
{
	int line = model_line(m, SECTION_BACKUP, "", "repository");
	const struct target *t;
	struct location l;

	if (line && has_only_defaults(&m->backup))
		no_repository_note(line, notes);
	if (!location_parse(m->backup.repository, &l))
		return;
	location_warn(&l, line, notes);
	vec_each(t, &m->targets)
		if (t->state == PRESENT && target_has_name(m, t, l.host))
			notes_add(notes, line,
				  _("Use storage that does not fail together with the VMs."),
				  _("the backups are on the same server as the target '%s'"),
				  t->name);
}

bool
backup_covers(const struct model *m, const struct vm *vm)
{
	return *m->backup.repository && !m->backup.read_only && vm && vm->backup &&
	       vm->state == PRESENT;
}

bool
backup_may_be_incremental(const struct model *m)
{
	return *m->backup.repository && strcmp(m->backup.incremental, "no") != 0;
}

bool
backup_has_single_files(const struct model *m)
{
	return *m->backup.repository && strcmp(m->backup.single_files, "no") != 0;
}

bool
backup_covers_all(const struct model *m)
{
	const struct vm *vm;

	vec_each(vm, &m->vms)
		if (vm->state == PRESENT && !backup_covers(m, vm))
			return false;
	return *m->backup.repository;
}
