/* The user's key, which "Add machines" authorizes: see access.h. */
#include "engine/survey/access.h"

#include <pwd.h>
#include <stdio.h>
#include <unistd.h>

#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"

enum { KEYGEN_MS = 20 * 1000, KEY_MAX = 16 * 1024 };

static char *
key_file(const char *path, const char *suffix)
{
	const char *home = getenv("HOME");
	const struct passwd *me = home && *home ? NULL : getpwuid(getuid());

	return xasprintf("%s%s%s", me ? me->pw_dir : home ? home : "", path + 1, suffix);
}

static bool
is_readable(const char *path, const char *suffix)
{
	CLEANUP(freep) char *file = key_file(path, suffix);

	return !access(file, R_OK);
}

void
access_key_find(struct access_key *ret)
{
	static const char *const usual[] = { "id_ed25519", "id_ecdsa", "id_rsa" };

	for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
		*ret = (struct access_key){ .exists = true, .usual = true };
		snprintf(ret->path, sizeof ret->path, "~/.ssh/%s", usual[i]);
		if (is_readable(ret->path, "") && is_readable(ret->path, ".pub"))
			return;
	}
	*ret = (struct access_key){ .path = "~/.ssh/bascule_ed25519" };
	ret->exists = is_readable(ret->path, "");
}

void
access_key_label(enum platform platform, char *out, size_t size)
{
	struct access_key key;

	access_key_find(&key);
	if (platform == PLATFORM_LINUX)
		snprintf(out, size,
			 key.exists ? _("Let root log in with my key, %s.pub")
				    : _("Create the key %s, and let root log in with it"),
			 key.path);
	else
		snprintf(out, size, key.exists ? _("Authorize my key, %s.pub")
					       : _("Create the key %s, and authorize it"),
			 key.path);
}

static int
key_make(const struct access_key *key, struct err *err)
{
	CLEANUP(freep) char *folder = key_file("~/.ssh", ""), *file = key_file(key->path, "");
	const char *const argv[] = { "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "bascule",
				     "-f", file, NULL };
	CLEAN_STR out = STR_INIT(KEY_MAX);
	int code = dir_make(folder, 0700, err);

	if (code || !(code = proc_run(argv, "", &out, KEYGEN_MS, err)))
		return code;
	err_set(err, E_INPUT, _("ssh-keygen could not create %s"), key->path);
	err_hint(err, _("Install openssh-client, and check that you can write to ~/.ssh."));
	return E_INPUT;
}

int
access_key_read(struct access_key *key, struct str *out, struct err *err)
{
	CLEANUP(freep) char *file = key_file(key->path, ".pub");
	CLEAN_STR text = STR_INIT(KEY_MAX);

	if ((!key->exists && key_make(key, err)) || file_read(file, &text, err))
		return err->code;
	key->exists = true;
	size_t n = strcspn(str_text(&text), "\r\n");

	if (!memmem(str_text(&text), n, " AAAA", 5) || text.len > n + 2) {
		err_set(err, E_INPUT, _("'%s' is not a public key in OpenSSH's format"), file);
		err_hint(err, _("Write it again with: ssh-keygen -y -f %s"), key->path);
		return E_INPUT;
	}
	str_addn(out, text.s, n);
	return 0;
}
