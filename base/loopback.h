/* A port of 127.0.0.1 that only our own user and root can use. */
#ifndef BASE_LOOPBACK_H
#define BASE_LOOPBACK_H

enum { LOOPBACK_UNKNOWN = -1, LOOPBACK_NOBODY = -2 };

/* port 0 takes a free one. Returns the port, or a negative errno. The caller closes *fd unless it
 * is negative. */
int loopback_listen(int port, int *fd);
/* Returns the connection, or -1. *refused is then the user who has tried, or a LOOPBACK_ value. */
int loopback_accept(int fd, long *refused);

#endif
