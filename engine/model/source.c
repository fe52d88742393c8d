/* The keys of a VM that name a file, and the login of a cloud image. */
#include "engine/model/source.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/sha256.h"
#include "engine/model/hyperv.h"
#include "engine/model/notation.h"
#include "engine/model/setting.h"
#include "engine/model/upload.h"

enum { USER_DATA_MAX = 16 << 20, ISO_DESCRIPTOR = 16 * 2048, ISO_PUBLISHER = 318 };

/* cloud-init leaves an existing account as it is, and these have no shell. */
#define SYSTEM_ACCOUNTS                                                                   \
	"@(_apt|backup|bin|daemon|games|halt|irc|list|lp|mail|man|messagebus|news|nobody|" \
	"polkitd|proxy|shutdown|sshd|sync|sys|syslog|systemd-*|uucp|uuidd|www-data)"

static bool
matches(const char *text, const char *pattern)
{
	return !fnmatch(pattern, text, FNM_EXTMATCH | FNM_CASEFOLD);
}

int
source_check_user(const struct model *m, const void *vm, const char *text, struct err *err)
{
	(void)m;
	(void)vm;
	if (!*text || (!text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789_.-")] &&
		       !strchr("0123456789.-", *text) && strlen(text) <= 32))
		return 0;
	return setting_reject(err, _("Use up to 32 small letters, digits and hyphens."),
			      _("'%.80s' is not a user name"), text);
}

/* A private key is neither sent nor quoted. */
int
source_check_key(const struct model *m, const void *vm, const char *text, struct err *err)
{
	(void)m;
	(void)vm;
	if (!*text || matches(text, "@(ssh|ecdsa|sk)-* AAAA*") ||
	    matches(text, "@(/|" UPLOAD_PREFIX ")*@(.pub|keys)"))
		return 0;
	return setting_reject(err, _("Name its file, such as admin:~/.ssh/id_ed25519.pub."), "%s",
			      _("this is not a public SSH key"));
}

void
source_login_check(const struct model *m, const struct vm *vm, struct notes *notes)
{
	const char *key = *vm->user ? "user" : *vm->ssh_key ? "ssh_key" : "cloud_init";
	int line = model_line(m, SECTION_VM, vm->name, key);

	if (!*vm->user != !*vm->ssh_key || (*vm->user && *vm->cloud_init))
		notes_add(notes, line, _("Add the missing key, or take one out."),
			  _("VM '%s' needs either both user and ssh_key, or cloud_init"), vm->name);
	else if ((*vm->user || *vm->cloud_init) && !*vm->image && !*vm->export)
		notes_add(notes, line, _("Name a cloud image in the image line."),
			  _("VM '%s' has %s but no image"), vm->name, key);
}

void
source_warn(const struct model *m, const struct vm *vm, struct notes *notes)
{
	static const char *const keys[] = { "image", "export", "install", "cloud_init" };
	bool on_linux = m->cluster.platform == PLATFORM_LINUX;

	/* On Hyper-V, a wrong export or install is an error, which hyperv.c finds. */
	for (size_t i = 0; i < (on_linux ? 4 : 1); i++) {
		const char *path = upload_source(vm, i);
		int line = model_line(m, SECTION_VM, vm->name, keys[i]);

		if (matches(path, "?(" UPLOAD_PREFIX ")@(http|https|ftp)://*"))
			notes_add(notes, line, _("Download it, and write admin:PATH."),
				  _("%s names a URL, which bascule does not fetch"), keys[i]);
		else if (!*path || upload_is_named(path) ||
			 (vm->line && notation_odd_character(path)))
			continue; /* the reader of the file has named such a character */
		else if (!on_linux && !hyperv_is_path(path))
			notes_add(notes, line, _("Include the drive, as in C:\\vm."),
				  _("'%s' is not an absolute path"), path);
		else if (on_linux && *path != '/' && strcmp(path, "done"))
			notes_add(notes, line, _("Begin with '/' for a file on a node, or with "
						 "'admin:' for one on this computer."),
				  _("'%s' is not an absolute path"), path);
	}
	if (matches(vm->user, SYSTEM_ACCOUNTS))
		notes_add(notes, model_line(m, SECTION_VM, vm->name, "user"),
			  _("Choose another user, such as admin."),
			  _("'%s' is a system account of cloud images, and cannot log in"),
			  vm->user);
}

/* Reads the publisher, as choose.py does. Returns false unless it is an ISO image on this host. */
static bool
iso_inspect(const char *source, bool *windows)
{
	char head[ISO_PUBLISHER + sizeof "MICROSOFT"] = "";
	CLEANUP(freep) char *path = upload_is_named(source) ? upload_local_path(source, "") : NULL;
	int fd = path ? open(path, O_RDONLY | O_NONBLOCK | O_CLOEXEC) : -1;

	if (fd < 0)
		return false;
	ssize_t n = pread(fd, head, sizeof head - 1, ISO_DESCRIPTOR);

	close(fd);
	*windows = matches(head + ISO_PUBLISHER, "MICROSOFT");
	return n > 0 && str_starts(head + 1, "CD001");
}

bool
source_suggests_windows(const struct vm *vm)
{
	bool windows;

	if (*vm->os)
		return !strcmp(vm->os, "windows");
	if (iso_inspect(vm->install, &windows))
		return windows;
	return matches(*vm->install ? vm->install : vm->image,
		       "*@(windows|win1|win2|_win_|winserver|server_eval|x64fre)*");
}

void
source_seed_sum_add(struct str *out, const struct model *m, const struct vm *vm)
{
	const char *source = *vm->cloud_init ? vm->cloud_init : vm->ssh_key;
	struct str data = STR_INIT(USER_DATA_MAX);
	char hex[SHA256_HEX];
	struct stat st;

	if (!upload_is_named(source))
		return;
	CLEANUP(freep) char *path = upload_local_path(source, m->path);

	if (!stat(path, &st) && S_ISREG(st.st_mode) && !file_read(path, &data, NULL)) {
		sha256_hex_of(str_text(&data), data.len, hex);
		str_addn(out, hex, 4);
	}
	str_wipe(&data);
}
