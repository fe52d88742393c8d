/* A port of 127.0.0.1 that only our own user and root can use. */
#include "base/loopback.h"

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include "base/alloc.h"
#include "base/paths.h"
#include "base/str.h"

/* The user id on the other end of a loopback connection, as this table of the kernel has it (the
 * line with the peer's address first); -1 when it is not there. Addresses begin with the prefix. */
static long
peer_uid(const char *path, const char *prefix, const struct sockaddr_in *peer,
	 const struct sockaddr_in *local)
{
	CLEAN_STR table = STR_INIT(16 << 20);
	CLEANUP(freep) char *want = NULL;
	const char *line;
	long uid = -1;

	want = xasprintf(" %s%08X:%04X %s%08X:%04X 01 ", prefix, peer->sin_addr.s_addr,
			 ntohs(peer->sin_port), prefix, local->sin_addr.s_addr,
			 ntohs(local->sin_port));
	if (file_read(path, &table, NULL) < 0)
		return -1;
	line = strstr(str_text(&table), want);
	if (!line || sscanf(line + strlen(want), "%*s %*s %*s %ld", &uid) != 1)
		return -1;
	return uid;
}

/* Who has made this connection; -1 = unknown. */
static long
peer_user(int fd)
{
	struct sockaddr_in peer, local;
	socklen_t n = sizeof peer, m = sizeof local;

	if (getpeername(fd, (struct sockaddr *)&peer, &n) < 0 ||
	    getsockname(fd, (struct sockaddr *)&local, &m) < 0)
		return -1;
	/* An IPv6 socket reaches the port as ::ffff:127.0.0.1. */
	CLEANUP(freep) char *mapped = xasprintf("%024X", htonl(0xffff));
	long uid = peer_uid("/proc/net/tcp", "", &peer, &local);

	return uid >= 0 ? uid : peer_uid("/proc/net/tcp6", mapped, &peer, &local);
}

int
loopback_accept(int fd, long *refused)
{
	int peer = accept4(fd, NULL, NULL, SOCK_CLOEXEC | SOCK_NONBLOCK);

	*refused = peer < 0 ? LOOPBACK_NOBODY : peer_user(peer);
	if (peer < 0 || *refused == 0 || *refused == (long)geteuid())
		return peer;
	close(peer);
	return -1;
}

int
loopback_listen(int port, int *fd)
{
	struct sockaddr_in addr = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
	socklen_t n = sizeof addr;
	int reuse = port != 0;

	addr.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	*fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (*fd < 0 || setsockopt(*fd, SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse) < 0 ||
	    bind(*fd, (struct sockaddr *)&addr, sizeof addr) < 0 || listen(*fd, 16) < 0 ||
	    getsockname(*fd, (struct sockaddr *)&addr, &n) < 0)
		return -errno;
	return ntohs(addr.sin_port);
}
