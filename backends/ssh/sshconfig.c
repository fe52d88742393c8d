/* What ~/.ssh/config and the system's own say of a host. ssh itself is asked (`ssh -G`): it alone knows patterns,
 * Match and Include, and which word counts. What the cluster file says comes before all of it. */
#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "backends/ssh/sshinner.h"
#include "base/alloc.h"
#include "base/nls.h"
#include "base/proc.h"

enum { ASK_LIMIT_MS = 10000, SETTINGS_MAX = 256 << 10, JUMPS_MAX = 8 };

/* ---- files ------------------------------------------------------------------------------- */

char *
home_folder(void)
{
	const char *home = getenv("HOME");
	struct passwd entry, *found = NULL;
	char *memory, *copy;

	if (home && *home)
		return xstrdup(home);
	memory = xcalloc(1, 16384);
	if (getpwuid_r(getuid(), &entry, memory, 16384, &found) == 0 && found)
		home = entry.pw_dir;
	copy = xstrdup(home ? home : "");
	free(memory);
	return copy;
}

char *
home_expand(const char *path)
{
	CLEANUP(freep) char *home = path[0] == '~' && (path[1] == '/' || !path[1]) ? home_folder() : NULL;

	return home ? xasprintf("%s%s", home, path + 1) : xstrdup(path);
}

static const char *
token_find(const struct config_token *t, char letter)
{
	while (t && t->letter && t->letter != letter)
		t++;
	return t ? t->text : NULL;
}

/* Replaces %h and the like, and ${VARIABLE}. false: one of them is unknown, and was left as it is. */
static bool
tokens_expand(const struct login *l, const char *text, const struct config_token *more, struct str *out)
{
	CLEANUP(freep) char *home = home_folder();
	CLEANUP(freep) char *port = xasprintf("%d", l->port);
	CLEANUP(freep) char *uid = xasprintf("%u", (unsigned)getuid());
	struct passwd entry, *me = NULL;
	char memory[4096];
	const struct config_token usual[] = {
		{ '%', "%" }, { 'd', home }, { 'h', l->host }, { 'i', uid }, { 'k', l->alias ? l->alias : l->asked },
		{ 'n', l->asked }, { 'p', port }, { 'r', l->user },
		{ 'u', !getpwuid_r(getuid(), &entry, memory, sizeof memory, &me) && me ? me->pw_name : NULL },
		{ 0, NULL },
	};
	bool whole = true;

	for (const char *at = text; *at; at++) {
		const char *last = str_starts(at, "${") ? strchr(at, '}') : NULL, *value = NULL;

		if (last) {
			CLEANUP(freep) char *name = xstrndup(at + 2, (size_t)(last - at - 2));
			value = getenv(name);
		} else if (*at == '%') {
			last = at + 1;
			value = token_find(token_find(more, *last) ? more : usual, *last);
		}
		whole &= !last || value;
		if (value) {
			str_add(out, value);
			at = last;
		} else {
			str_addc(out, *at);
		}
	}
	return whole;
}

static char *
text_expand(const struct login *l, const char *text)
{
	CLEAN_STR out = STR_INIT(SETTINGS_MAX);

	tokens_expand(l, text, NULL, &out);
	return xstrdup(str_text(&out));
}

/* "~/keys/%h" of ssh's configuration. */
static char *
path_expand(const struct login *l, const char *path)
{
	CLEANUP(freep) char *from = home_expand(path);

	return text_expand(l, from);
}

/* One word of a command, without its quotes; returns where the next one begins. */
static const char *
word_take(const char *at, struct str *word)
{
	char quote = 0;

	for (; *at && (quote || !strchr(" \t", *at)); at++) {
		if (*at == '\\' && at[1] && strchr("\\'\" ", at[1]))
			str_addc(word, *++at);
		else if (quote ? *at == quote : *at == '"' || *at == '\'')
			quote = quote ? 0 : *at;
		else
			str_addc(word, *at);
	}
	return at + strspn(at, " \t");
}

bool
config_command_run(const struct login *l, const char *command, const struct config_token *more, struct str *out)
{
	VEC(char *) argv = { 0 };
	struct err err = { 0 };
	bool good = *command == '/'; /* ssh searches no PATH for it */

	while (*command) {
		CLEAN_STR word = STR_INIT(SETTINGS_MAX), expanded = STR_INIT(SETTINGS_MAX);

		command = word_take(command, &word);
		good &= tokens_expand(l, str_text(&word), more, &expanded);
		vec_push(&argv, xstrdup(str_text(&expanded)));
	}
	vec_push(&argv, NULL);
	good = good && proc_run((const char *const *)argv.at, NULL, out, ASK_LIMIT_MS, &err) == 0 && !out->cut;
	for (size_t i = 0; i < argv.n; i++)
		free(argv.at[i]);
	vec_free(&argv);
	return good;
}

/* "/a /b", as ssh prints a list of files, to lines. Only before a new path may a blank be between two. */
static void
files_set(const struct login *l, char **list, const char *text)
{
	CLEAN_STR out = STR_INIT(16384);
	CLEANUP(freep) char *copy = xstrdup(text);

	for (char *at = copy, *end; *at; at = end) {
		for (end = at + 1; *end && !(end[-1] == ' ' && (*end == '/' || *end == '~')); end++)
			;
		CLEANUP(freep) char *one = xstrndup(at, (size_t)(end - at - (end[-1] == ' ')));
		CLEANUP(freep) char *path = path_expand(l, one);
		if (strcmp(path, "none") != 0)
			str_addf(&out, "%s\n", path);
	}
	free(*list);
	*list = xstrdup(str_text(&out));
}

/* ---- jump hosts -------------------------------------------------------------------------- */

/* "[ssh://][user@]host[:port]"; its own words in the configuration are asked for when it is called. */
static struct login *
hop_new(const struct login *l, const char *text)
{
	struct login *hop = xcalloc(1, sizeof *hop);
	CLEANUP(freep) char *copy = xstrdup(str_starts(text, "ssh://") ? text + 6 : text);
	char *at = strrchr(copy, '@'), *host = at ? at + 1 : copy, *colon = strrchr(host, ':');
	char *bracket = strchr(host, ']');
	uint64_t port = 0;

	if (at)
		*at = '\0';
	if (colon && (bracket ? colon == bracket + 1 : colon == strchr(host, ':')) && str_to_u64(colon + 1, &port))
		*colon = '\0';
	if (*host == '[' && bracket) {
		host++;
		*bracket = '\0';
	}
	*hop = (struct login){
		.name = xstrdup(host), .host = xstrdup(host), .asked = xstrdup(host),
		.user = xstrdup(at ? copy : ""), .user_said = at, .port = port ? (int)port : 22, .port_said = port,
		.config = true, .depth = l->depth + 1, .family = l->family, .connect_ms = l->connect_ms,
		.login_ms = l->login_ms, .silent_ms = l->silent_ms, .lost_ms = l->lost_ms,
		.shell_ms = l->shell_ms,
	};
	return hop;
}

/* "first,second": the last one is next to the host. */
static struct login *
hops_new(const struct login *l, const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);
	char *rest = copy, *word;
	struct login *last = NULL;

	while ((word = strsep(&rest, ","))) {
		struct login *hop = hop_new(l, word);

		hop->jump = last;
		last = hop;
	}
	return last;
}

/* `Host *` with a ProxyJump is meant for all but the jump host itself. */
static bool
hop_is_host(const struct login *hop, const struct login *l)
{
	return !strcasecmp(hop->host, l->asked) || !strcasecmp(hop->host, l->host);
}

/* ---- asking ------------------------------------------------------------------------------ */

/* Shows in ssh's answer when it has read its configuration twice. */
#define SECOND_PASS "BASCULE_SECOND_PASS"

/* The usual order of files, and below them our defaults. The first value counts, so the defaults
 * must wait for ssh's last pass. "Match canonical" is true in a second pass; unlike "Match final",
 * it does not cause one. "IdentityFile none" keeps ssh from listing its own default keys. */
static void
settings_write(const struct login *l, bool two_passes, struct str *out)
{
	CLEANUP(freep) char *home = home_folder();

	str_addf(out, "Include \"%s/.ssh/config\"\nMatch all\n", home);
	str_add(out, "Include /etc/ssh/ssh_config\nMatch canonical\nSendEnv " SECOND_PASS "\n");
	str_addf(out, "Match %s\nIdentityFile none\n", two_passes ? "canonical" : "all");
	str_addf(out, "UserKnownHostsFile \"%s/.ssh/known_hosts\" \"%s/.ssh/known_hosts2\"\n", home, home);
	if (*l->user)
		str_addf(out, "User %s\n", l->user);
}

/* A file, since a pipe is empty the second time that ssh reads it. It is in memory where possible,
 * so that a full disk prevents no login. The caller removes it; NULL and err. */
static char *
settings_store(const struct str *settings, struct err *err)
{
	const char *const folders[] = { "/dev/shm", getenv("TMPDIR"), "/tmp" };
	int errnum = 0;

	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++) {
		if (!folders[i])
			continue;
		char *path = xasprintf("%s/bascule-ssh.XXXXXX", folders[i]);
		int fd = mkostemp(path, O_CLOEXEC);
		ssize_t n = fd < 0 ? -1 : write(fd, settings->s, settings->len);

		errnum = n < 0 ? errno : ENOSPC;
		if (fd >= 0)
			close(fd);
		if (n == (ssize_t)settings->len)
			return path;
		if (fd >= 0)
			unlink(path);
		free(path);
	}
	err_sys(err, errnum, _("cannot write a temporary file for ssh in /tmp"));
	err_hint(err, _("Set TMPDIR to a folder that you can write to."));
	return NULL;
}

/* The exit code of `ssh -G`, or negative and err. */
static int
settings_ask(const struct login *l, bool two_passes, struct str *out, struct err *err)
{
	CLEAN_STR settings = STR_INIT(16384);
	CLEANUP(freep) char *port = xasprintf("-oPort=%d", l->port);
	CLEANUP(freep) char *user = xasprintf("-oUser=%s", l->user);
	CLEANUP(freep) char *file = NULL;
	const char *argv[10] = { "ssh", "-G", "-T", "-F" };
	size_t n = 4;
	int rc;

	settings_write(l, two_passes, &settings);
	argv[n++] = file = settings_store(&settings, err);
	if (!file)
		return err->code;
	if (l->port_said)
		argv[n++] = port;
	if (l->user_said)
		argv[n++] = user;
	argv[n++] = "--";
	argv[n++] = l->host;
	str_clear(out);
	rc = proc_run(argv, NULL, out, ASK_LIMIT_MS, err);
	unlink(file);
	if (rc < 0)
		err_hint(err, _("Install openssh-client."));
	return rc;
}

static void
text_set(char **text, const char *value)
{
	free(*text);
	*text = xstrdup(value);
}

static void
file_add(const struct login *l, char **list, const char *value)
{
	CLEANUP(freep) char *path = path_expand(l, value);
	char *before = *list;

	if (!strcmp(path, "none"))
		return;
	*list = xasprintf("%s%s\n", before ? before : "", path);
	free(before);
}

/* Host, user and port come first in ssh's answer as well: files may be named after them. */
static void
setting_take(struct login *l, const char *name, const char *value)
{
	uint64_t number;

	if (!strcmp(name, "hostname"))
		text_set(&l->host, value);
	else if (!strcmp(name, "user"))
		text_set(&l->user, value);
	else if (!strcmp(name, "port") && str_to_u64(value, &number))
		l->port = (int)number;
	else if (!strcmp(name, "addressfamily") && !l->family)
		l->family = !strcmp(value, "inet") ? AF_INET : !strcmp(value, "inet6") ? AF_INET6 : 0;
	else if (!strcmp(name, "identityfile") && !l->key)
		file_add(l, &l->keys, value);
	else if (!strcmp(name, "certificatefile"))
		file_add(l, &l->certificates, value);
	else if (!strcmp(name, "identitiesonly"))
		l->only_keys = !strcmp(value, "yes");
	else if (!strcmp(name, "identityagent") && strcmp(value, "SSH_AUTH_SOCK") != 0)
		l->agent = value[0] == '$' ? getenv(value + 1) ? xstrdup(getenv(value + 1)) : NULL
					   : path_expand(l, value);
	else if (!strcmp(name, "userknownhostsfile"))
		files_set(l, &l->user_hosts, value);
	else if (!strcmp(name, "globalknownhostsfile"))
		files_set(l, &l->global_hosts, value);
	else if (!strcmp(name, "hostkeyalias"))
		text_set(&l->alias, value);
	else if (!strcmp(name, "revokedhostkeys") && strcmp(value, "none") != 0)
		l->revoked = path_expand(l, value);
	else if (!strcmp(name, "knownhostscommand") && strcmp(value, "none") != 0)
		text_set(&l->hosts_command, value);
	else if (!strcmp(name, "hostkeyalgorithms"))
		text_set(&l->algorithms, value);
	else if (!strcmp(name, "requiredrsasize") && str_to_u64(value, &number))
		l->rsa_bits = (int)number;
	else if (!strcmp(name, "checkhostip"))
		l->check_address = !strcmp(value, "yes");
	else if (!strcmp(name, "stricthostkeychecking"))
		l->strict = !strcmp(value, "true") || !strcmp(value, "yes");
	else if (!strcmp(name, "proxycommand") && !l->jump && strcmp(value, "none") != 0)
		l->proxy_command = text_expand(l, value);
	else if (!strcmp(name, "proxyjump") && !l->jump && strcmp(value, "none") != 0)
		l->jump = hops_new(l, value);
}

static void
settings_take(struct login *l, char *text)
{
	char *line, *value;

	while ((line = strsep(&text, "\n"))) {
		value = strchr(line, ' ');
		if (!value)
			continue;
		*value++ = '\0';
		setting_take(l, line, value);
	}
	if (l->jump && l->jump->depth && hop_is_host(l->jump, l))
		l->jump = login_free(l->jump);
}

/* What the configuration has added to the cluster file's words, for a person. */
static void
route_describe(struct login *l, const struct login *before)
{
	CLEAN_STR route = STR_INIT(1024);

	bool jumps = l->jump && !before->jump;

	if (jumps)
		str_addf(&route, _("%s@%s port %d via %s, from ~/.ssh/config"), l->user, l->host,
			 l->port, l->jump->name);
	else if (l->proxy_command)
		str_addf(&route, _("%s@%s port %d via %s, from ~/.ssh/config"), l->user, l->host,
			 l->port, "ProxyCommand");
	else if (strcmp(l->host, before->host) || strcmp(l->user, before->user) || l->port != before->port || l->keys)
		str_addf(&route, _("%s@%s port %d, from ~/.ssh/config"), l->user, l->host, l->port);
	free(l->route);
	l->route = route.len ? xstrdup(str_text(&route)) : NULL;
}

int
login_configure(struct login *l, struct err *err)
{
	CLEAN_STR out = STR_INIT(SETTINGS_MAX);
	struct login *before = login_dup(l);
	int rc = l->depth > JUMPS_MAX ? 255 : settings_ask(l, false, &out, err);

	if (rc == 0 && strstr(str_text(&out), "\nsendenv " SECOND_PASS "\n"))
		rc = settings_ask(l, true, &out, err);
	l->config = false;
	if (rc == 0)
		settings_take(l, out.s);
	route_describe(l, before);
	login_free(before);
	if (rc <= 0)
		return rc;
	rc = err_set(err, E_INPUT, _("the ssh configuration for '%s' is invalid"), l->host);
	err_hint(err, _("Run 'ssh -G %s' to see the error in ~/.ssh/config."), l->host);
	return rc;
}
