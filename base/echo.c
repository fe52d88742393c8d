/* Hides what is typed at a password prompt, and keeps it from the next program. */
#include "base/echo.h"

#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <termios.h>
#include <unistd.h>
#include "base/alloc.h"

static struct termios saved;
static volatile sig_atomic_t hidden;

void
echo_show(void)
{
	if (hidden)
		tcsetattr(STDIN_FILENO, TCSAFLUSH, &saved);
	hidden = 0;
}

bool
echo_is_hidden(void)
{
	return hidden;
}

/* In the background, the input belongs to another program. */
static void
terminal_restore(void)
{
	pid_t foreground = tcgetpgrp(STDIN_FILENO);

	echo_show();
	if (foreground < 0 || foreground == getpgrp())
		tcflush(STDIN_FILENO, TCIFLUSH);
}

static void
on_fatal(int signo)
{
	terminal_restore();
	signal(signo, SIG_DFL);
	raise(signo);
}

/* A signal that is handled or ignored does not end the program by itself. */
static void
exits_catch(void)
{
	static const int fatal[] = { SIGINT,  SIGTERM, SIGHUP, SIGQUIT, SIGABRT,
				     SIGSEGV, SIGBUS,  SIGILL, SIGFPE };
	static bool registered;
	struct sigaction before;

	for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++)
		if (!sigaction(fatal[i], NULL, &before) && before.sa_handler == SIG_DFL)
			signal(fatal[i], on_fatal);
	if (registered)
		return;
	atexit(terminal_restore);
	alloc_on_fail(terminal_restore);
	registered = true;
}

void
echo_hide(void)
{
	if (hidden || tcgetattr(STDIN_FILENO, &saved))
		return;
	struct termios quiet = saved;

	exits_catch();
	quiet.c_lflag &= ~(tcflag_t)(ECHO | ECHOE | ECHOK | ECHONL);
	hidden = 1;
	tcsetattr(STDIN_FILENO, TCSAFLUSH, &quiet);
}

/* A terminal becomes readable at the end of a line. The loop blocks the signals that it handles. */
void
echo_skip_line(void)
{
	struct pollfd input = { .fd = STDIN_FILENO, .events = POLLIN };
	sigset_t mask;

	sigfillset(&mask);
	sigdelset(&mask, SIGINT);
	sigdelset(&mask, SIGTERM);
	sigdelset(&mask, SIGHUP);
	sigdelset(&mask, SIGQUIT);
	ppoll(&input, 1, NULL, &mask);
	tcflush(STDIN_FILENO, TCIFLUSH);
}
