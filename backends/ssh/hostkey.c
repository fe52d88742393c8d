/* Host keys, judged at least as strictly as OpenSSH does it: its own ssh-keygen finds the lines
 * (hashed names, patterns, negation, markers), and this file decides. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#include "backends/ssh/sshauth.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"

enum { KEYGEN_LIMIT_MS = 10000, FILE_MAX = 16 << 20 };

#define GLOBAL_FILES "/etc/ssh/ssh_known_hosts\n/etc/ssh/ssh_known_hosts2"
#define BLANKS " \t\r"

struct host_key {
	const char *type;
	char *blob;        /* base64 */
	char *fingerprint; /* "SHA256:…" */
};

/* ---- what is known ----------------------------------------------------------------------- */

/* One line after its "# Host … found" comment, with the blanks and the line end that it has in the file. */
static void
add_line(struct known_keys *k, const char *file, char *line)
{
	char *rest, *word = strtok_r(line, BLANKS, &rest), *type, *blob;
	bool revoked = word && !strcmp(word, "@revoked");

	/* also an authority: certificates of hosts are beyond libssh */
	if (!word || (*word == '@' && !revoked))
		return;
	if (revoked)
		strtok_r(NULL, BLANKS, &rest);
	type = strtok_r(NULL, BLANKS, &rest);
	blob = strtok_r(NULL, BLANKS, &rest);
	if (blob)
		vec_push(&k->keys, ((struct known_key){ .type = xstrdup(type), .blob = xstrdup(blob),
							.file = xstrdup(file), .revoked = revoked }));
}

/* With `lines`, these are looked through, and `file` only says where they come from. */
static int
read_file(struct known_keys *k, const char *file, const char *lines, struct err *err)
{
	const char *const argv[] = { "ssh-keygen", "-F", k->name, "-f", lines ? "/dev/stdin" : file, NULL };
	CLEAN_STR out = STR_INIT(FILE_MAX);
	char *rest, *line;
	int rc;

	if (lines ? !*lines : access(file, F_OK) < 0)
		return 0;
	rc = proc_run(argv, lines, &out, KEYGEN_LIMIT_MS, err);
	if (rc < 0 || out.cut) {
		err_prefix(err, _("cannot look up host keys"));
		err_hint(err, _("Install openssh-client, and check that '%s' is readable."), file);
		return rc < 0 ? rc : err_set(err, -EFBIG, _("too many keys in '%s'"), file);
	}
	rest = out.s;
	while ((line = rest ? strsep(&rest, "\n") : NULL))
		if (*line && *line != '#')
			add_line(k, file, line);
	return 0;
}

/* Every file of a list, one a line. The first one is where new keys go. */
static int
read_files(struct known_keys *k, const char *files, struct err *err)
{
	CLEANUP(freep) char *copy = xstrdup(files);
	char *rest = copy, *file;
	int rc = 0;

	while (rc == 0 && (file = strsep(&rest, "\n")))
		if (*file)
			rc = read_file(k, file, NULL, err);
	return rc;
}

/* KnownHostsCommand is called as ssh calls it: without a key for the order of algorithms, then with the one
 * that was shown. It may revoke that key, so one that fails lets nobody pass. */
static int
read_command(struct known_keys *k, const struct login *l, const struct host_key *h, struct err *err)
{
	const struct config_token tokens[] = {
		{ 'H', k->name },
		{ 'I', h ? "HOSTNAME" : "ORDER" },
		{ 't', h ? h->type : "NONE" },
		{ 'K', h ? h->blob : "NONE" },
		{ 'f', h ? h->fingerprint : "NONE" },
		{ 0, NULL },
	};
	CLEAN_STR out = STR_INIT(FILE_MAX);

	if (!l->hosts_command)
		return 0;
	if (config_command_run(l, l->hosts_command, tokens, &out))
		return read_file(k, "KnownHostsCommand", str_text(&out), err);
	err_set(err, E_HOSTKEY, _("cannot look up the host key of '%s': '%s' failed"), l->name, l->hosts_command);
	err_hint(err, _("This command is the KnownHostsCommand in ~/.ssh/config."));
	return E_HOSTKEY;
}

/* As ssh calls it: in small letters, with the port where that is not 22, or by the alias alone. */
static char *
known_name(const struct login *l)
{
	char *name = l->alias	      ? xstrdup(l->alias)
		     : l->port == 22 ? xstrdup(l->host)
				     : xasprintf("[%s]:%d", l->host, l->port);

	for (char *at = name; *at; at++)
		if (*at >= 'A' && *at <= 'Z')
			*at += 'a' - 'A';
	return name;
}

int
known_keys_read(struct known_keys *k, const struct login *l, struct err *err)
{
	CLEANUP(freep) char *home = home_folder();
	CLEANUP(freep) char *usual = xasprintf("%s/.ssh/known_hosts\n%s/.ssh/known_hosts2", home, home);
	const char *own = l->known_hosts ? l->known_hosts : l->user_hosts ? l->user_hosts : usual;
	int rc;

	k->name = known_name(l);
	k->store = xstrndup(own, strcspn(own, "\n"));
	rc = read_files(k, own, err);
	return rc < 0 ? rc : read_files(k, l->global_hosts ? l->global_hosts : GLOBAL_FILES, err);
}

void
known_keys_done(struct known_keys *k)
{
	struct known_key *key;

	vec_each(key, &k->keys) {
		free(key->type);
		free(key->blob);
		free(key->file);
	}
	vec_free(&k->keys);
	free(k->name);
	free(k->store);
}

/* Algorithms, best first, with the key type that each is for. */
static const struct {
	const char *name, *type;
} algorithms[] = {
	{ "ssh-ed25519", "ssh-ed25519" },
	{ "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp256" },
	{ "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp384" },
	{ "ecdsa-sha2-nistp521", "ecdsa-sha2-nistp521" },
	{ "rsa-sha2-512", "ssh-rsa" },
	{ "rsa-sha2-256", "ssh-rsa" },
};

static bool
has_type(const struct known_keys *k, const char *type)
{
	const struct known_key *key;

	vec_each(key, &k->keys)
		if (!key->revoked && strcmp(key->type, type) == 0)
			return true;
	return false;
}

static bool
is_allowed(const struct login *l, const char *algorithm)
{
	CLEANUP(freep) char *list = xasprintf(",%s,", l->algorithms ? l->algorithms : algorithm);
	CLEANUP(freep) char *word = xasprintf(",%s,", algorithm);

	return strstr(list, word);
}

int
known_keys_order(const struct known_keys *k, const struct login *l, struct str *out, struct err *err)
{
	struct known_keys more = { .name = xstrdup(k->name) };
	int rc = read_command(&more, l, NULL, err);

	for (size_t pass = 0; pass < 2; pass++) {
		for (size_t i = 0; i < sizeof algorithms / sizeof *algorithms; i++) {
			bool known = has_type(k, algorithms[i].type) || has_type(&more, algorithms[i].type);

			if (known == (pass == 0) && is_allowed(l, algorithms[i].name))
				str_addf(out, "%s%s", out->len ? "," : "", algorithms[i].name);
		}
	}
	known_keys_done(&more);
	if (rc < 0 || out->len)
		return rc;
	err_set(err, E_HOSTKEY, _("none of the host key types allowed for '%s' is supported"),
		l->name);
	err_hint(err, _("Add ssh-ed25519 to HostKeyAlgorithms in ~/.ssh/config."));
	return E_HOSTKEY;
}

/* ---- remembering ------------------------------------------------------------------------- */

/* The file as it would be with the line added; rewritten whole, so that a crash leaves either. */
static int
store_locked(const char *path, const char *line, struct err *err)
{
	CLEAN_STR text = STR_INIT(FILE_MAX);
	struct stat st = { .st_mode = 0600 };
	int rc = stat(path, &st) < 0 && errno == ENOENT ? 0 : file_read(path, &text, err);

	if (rc < 0)
		return rc;
	if (text.len && text.s[text.len - 1] != '\n')
		str_addc(&text, '\n');
	str_add(&text, line);
	if (text.cut)
		return err_set(err, -EFBIG, _("'%s' is too long"), path);
	return file_write(path, text.s, text.len, st.st_mode & 0777, err);
}

/* The lock is on the folder: a lock file would stay behind there. */
static int
store(const char *path, const char *line, struct err *err)
{
	CLEANUP(freep) char *real = realpath(path, NULL);
	CLEANUP(freep) char *folder = xstrdup(real ? real : path);
	char *slash = strrchr(folder, '/');
	int fd, rc;

	if (!strcmp(folder, "/dev/null"))
		return 0; /* the usual way to have ssh remember nothing */
	if (slash)
		*slash = '\0';
	rc = dir_make(slash ? folder : ".", 0700, err);
	if (rc < 0)
		return rc;
	fd = open(slash ? folder : ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (fd < 0 || flock(fd, LOCK_EX) < 0)
		rc = err_sys(err, errno, _("cannot lock '%s'"), folder);
	else
		rc = store_locked(real ? real : path, line, err);
	if (fd >= 0)
		close(fd);
	return rc;
}

/* ---- the verdict -------------------------------------------------------------------------- */

static int
host_key_get(ssh_session session, struct host_key *h)
{
	unsigned char *hash = NULL;
	size_t n = 0;
	ssh_key key = NULL;
	int rc = ssh_get_server_publickey(session, &key);

	if (rc == SSH_OK)
		rc = ssh_pki_export_pubkey_base64(key, &h->blob);
	if (rc == SSH_OK)
		rc = ssh_get_publickey_hash(key, SSH_PUBLICKEY_HASH_SHA256, &hash, &n);
	if (rc == SSH_OK) {
		h->type = ssh_key_type(key) == SSH_KEYTYPE_ECDSA
				  ? ssh_pki_key_ecdsa_name(key)
				  : ssh_key_type_to_char(ssh_key_type(key));
		h->fingerprint = ssh_get_fingerprint_hash(SSH_PUBLICKEY_HASH_SHA256, hash, n);
	}
	ssh_clean_pubkey_hash(&hash);
	ssh_key_free(key);
	return rc == SSH_OK && h->fingerprint ? 0 : -1;
}

static int
refuse_revoked(const struct login *l, const char *file, struct err *err)
{
	err_set(err, E_HOSTKEY, _("the host key of '%s' is revoked"), l->name);
	err_hint(err,
		 _("It is listed as revoked in '%s'. Do not connect until the machine has a new key."),
		 file);
	return E_HOSTKEY;
}

/* Is every line a public key, a comment or empty? The base64 of a key begins with the length of its type. */
static bool
is_key_list(const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);
	char *lines = copy, *line, *rest;

	while ((line = strsep(&lines, "\n"))) {
		const char *type = strtok_r(line, BLANKS, &rest), *blob = strtok_r(NULL, BLANKS, &rest);

		if (type && *type != '#' && !(blob && str_starts(blob, "AAAA")))
			return false;
	}
	return true;
}

/* A list of keys, or the binary one that only ssh-keygen reads. Who names a file that cannot be read trusts
 * nobody. */
static int
check_revoked_file(const struct login *l, const struct host_key *h, struct err *err)
{
	const char *const argv[] = { "ssh-keygen", "-Q", "-f", l->revoked, "/dev/stdin", NULL };
	CLEANUP(freep) char *key = xasprintf("%s %s\n", h->type, h->blob);
	CLEAN_STR text = STR_INIT(FILE_MAX);
	int rc = file_read(l->revoked, &text, err);
	bool binary = str_starts(str_text(&text), "SSHKRL\n");

	if (rc == 0 && !binary && !is_key_list(str_text(&text)))
		rc = err_set(err, E_HOSTKEY, _("'%s' has a line that is not a public key"),
			     l->revoked);
	if (rc < 0) {
		err_prefix(err, _("cannot check whether the host key of '%s' is revoked"), l->name);
		err_hint(err, _("This file is set by RevokedHostKeys in ~/.ssh/config."));
		err->code = E_HOSTKEY;
		return E_HOSTKEY;
	}
	if (!binary)
		return strstr(str_text(&text), h->blob) ? refuse_revoked(l, l->revoked, err) : 0;
	str_clear(&text);
	rc = proc_run(argv, key, &text, KEYGEN_LIMIT_MS, err);
	return rc ? refuse_revoked(l, l->revoked, err) : 0;
}

static int
refuse_changed(const struct login *l, const struct known_keys *k, const struct known_key *key,
	       const struct host_key *h, struct err *err)
{
	CLEAN_STR command = STR_INIT(2 * PATH_MAX);

	str_add(&command, "ssh-keygen -R ");
	str_quote_sh(&command, k->name);
	/* the user's own file is meant without being named */
	if (l->known_hosts || strcmp(key->file, k->store) != 0) {
		str_add(&command, " -f ");
		str_quote_sh(&command, key->file);
	}
	err_set(err, E_HOSTKEY, _("the host key of '%s' has changed: it is now %s %s"),
		l->name, h->type, h->fingerprint);
	err_hint(err,
		 _("This may be a man-in-the-middle attack. If the machine was reinstalled: %s"),
		 str_text(&command));
	return E_HOSTKEY;
}

static int
first_contact(struct attempt *a, const struct login *l, const struct known_keys *k,
	      const struct host_key *h, struct err *err)
{
	CLEANUP(freep) char *id = xasprintf("hostkey:%s", l->name);
	CLEANUP(freep) char *title = xasprintf(_("First connection to %s (%s port %d)"), l->name,
					       l->host, l->port);
	CLEANUP(freep) char *text = xasprintf(_("Its host key is %s %s"), h->type, h->fingerprint);
	CLEANUP(freep) char *line = xasprintf("%s %s %s\n", k->name, h->type, h->blob);
	/* StrictHostKeyChecking, or no file to remember it in */
	bool closed = l->strict || !*k->store;
	char *answer = closed ? NULL : attempt_ask(a, ASK_HOSTKEY, id, title, text, false);
	bool yes = answer && strcmp(answer, "yes") == 0;

	free(answer);
	if (yes)
		return store(k->store, line, err);
	err_set(err, E_HOSTKEY, _("the host key of '%s' is not known: %s %s"), l->name, h->type,
		h->fingerprint);
	err_hint(err, _("Compare it with ssh-keygen -lf on the machine itself, then accept it "
			"or add it to %s."),
		 k->store);
	return E_HOSTKEY;
}

/* Revoked beats everything; then the key itself; then any other key, since one that is known was
 * asked for first. */
static int
judge(struct attempt *a, const struct login *l, const struct known_keys *k,
      const struct host_key *h, struct err *err)
{
	const struct known_key *key, *other = NULL;
	bool known = false;

	vec_each(key, &k->keys) {
		bool same = strcmp(key->blob, h->blob) == 0;

		if (same && key->revoked)
			return refuse_revoked(l, key->file, err);
		if (same && !strcmp(key->type, h->type))
			known = true;
		else if (!key->revoked && !other)
			other = key;
	}
	if (known)
		return 0;
	if (other)
		return refuse_changed(l, k, other, h, err);
	return first_contact(a, l, k, h, err);
}

/* With CheckHostIP, who is called by name must not have another key at its address. */
static int
check_address(const struct login *l, const struct host_key *h, int fd, struct err *err)
{
	struct sockaddr_storage peer;
	socklen_t size = sizeof peer;
	char address[NI_MAXHOST];
	struct login by_address = *l;
	struct known_keys k = { 0 };
	const struct known_key *key, *other = NULL;
	bool known = false;
	int rc;

	if (!l->check_address || l->alias || l->jump || l->proxy_command ||
	    getpeername(fd, (struct sockaddr *)&peer, &size) < 0 ||
	    getnameinfo((struct sockaddr *)&peer, size, address, sizeof address, NULL, 0, NI_NUMERICHOST) ||
	    !strcmp(address, l->host))
		return 0;
	by_address.host = address;
	rc = known_keys_read(&k, &by_address, err);
	vec_each(key, &k.keys) {
		known |= !strcmp(key->blob, h->blob);
		if (!key->revoked && !strcmp(key->type, h->type))
			other = key;
	}
	if (rc == 0 && other && !known)
		rc = refuse_changed(&by_address, &k, other, h, err);
	known_keys_done(&k);
	return rc;
}

int
hostkey_check(struct attempt *a, const struct login *l, struct known_keys *k,
	      ssh_session session, struct err *err)
{
	struct host_key h = { 0 };
	int rc;

	if (host_key_get(session, &h) < 0)
		rc = err_set(err, E_HOSTKEY, _("'%s' sent no host key"), l->name);
	else
		rc = l->revoked ? check_revoked_file(l, &h, err) : 0;
	if (rc == 0)
		rc = read_command(k, l, &h, err);
	if (rc == 0)
		rc = judge(a, l, k, &h, err);
	if (rc == 0)
		rc = check_address(l, &h, ssh_get_fd(session), err);
	ssh_string_free_char(h.blob);
	ssh_string_free_char(h.fingerprint);
	return rc;
}
