/* Process descriptors. glibc wraps these system calls only from version 2.36 on. */
#ifndef BASE_PIDFD_H
#define BASE_PIDFD_H

#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

/* A descriptor that becomes readable when the process ends, or -1 with errno. */
static inline int
pidfd_of(pid_t pid)
{
	return (int)syscall(SYS_pidfd_open, pid, 0);
}

/* 0, or -1 with errno. */
static inline int
pidfd_kill(int fd, int signo)
{
	return (int)syscall(SYS_pidfd_send_signal, fd, signo, NULL, 0);
}

#endif
