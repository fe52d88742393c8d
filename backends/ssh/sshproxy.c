/* The ProxyCommand of ~/.ssh/config: a process whose standard input and output lead to the node. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#include "backends/ssh/sshinner.h"
#include "base/alloc.h"
#include "base/nls.h"

/* These names are put into a shell command, and a cluster file may come from somebody else. */
static bool
name_is_plain(const char *name)
{
	return *name != '-' && !strpbrk(name, "'`\"$\\;&<>|(){}*?~#! \t\n");
}

/* In a session of its own: Ctrl-C must not cut the connection while a run is ending. */
static int
proxy_spawn(pid_t *pid, const char *command, int fd)
{
	const char *shell = getenv("SHELL");
	CLEANUP(freep) char *line = xasprintf("exec %s", command);
	const char *argv[] = { shell && *shell ? shell : "/bin/sh", "-c", line, NULL };
	posix_spawn_file_actions_t files;
	posix_spawnattr_t attr;
	sigset_t none, all;
	int code;

	sigemptyset(&none);
	sigfillset(&all);
	posix_spawnattr_init(&attr);
	posix_spawnattr_setsigmask(&attr, &none);
	posix_spawnattr_setsigdefault(&attr, &all);
	posix_spawnattr_setflags(&attr, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF |
						POSIX_SPAWN_SETSID);
	posix_spawn_file_actions_init(&files);
	posix_spawn_file_actions_adddup2(&files, fd, 0);
	posix_spawn_file_actions_adddup2(&files, fd, 1);
	posix_spawn_file_actions_addopen(&files, 2, "/dev/null", O_WRONLY, 0);
	posix_spawn_file_actions_addclosefrom_np(&files, 3);
	code = posix_spawn(pid, argv[0], &files, &attr, (char *const *)argv, environ);
	posix_spawn_file_actions_destroy(&files);
	posix_spawnattr_destroy(&attr);
	return code;
}

int
proxy_start(struct bssh *s, struct err *err)
{
	const struct login *l = &s->login;
	int pair[2], code;

	proxy_end(s);
	if (!name_is_plain(l->host) || !name_is_plain(l->asked) || !name_is_plain(l->user)) {
		err_set(err, E_INPUT,
			_("the host or user name of '%s' is not safe to pass to a ProxyCommand"),
			l->name);
		err_hint(err, _("Remove the special characters from ssh.host and ssh.user."));
		return err->code;
	}
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair))
		return err_sys(err, errno, _("cannot start the ProxyCommand of '%s'"), l->name);
	code = proxy_spawn(&s->proxy, l->proxy_command, pair[1]);
	close(pair[1]);
	if (!code)
		return pair[0];
	s->proxy = 0;
	close(pair[0]);
	return err_sys(err, code, _("cannot start the ProxyCommand of '%s'"), l->name);
}

void
proxy_end(struct bssh *s)
{
	if (!s->proxy)
		return;
	kill(-s->proxy, SIGKILL);
	while (waitpid(s->proxy, NULL, 0) < 0 && errno == EINTR)
		;
	s->proxy = 0;
}
