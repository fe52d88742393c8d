/* The echo of the terminal on standard input, for password prompts. Once a password has been asked
 * for, the program's end discards all unread input, which the shell would show, run and keep. */
#ifndef BASE_ECHO_H
#define BASE_ECHO_H

#include <stdbool.h>

/* Switches the echo off until echo_show(), an exit or a fatal signal. Does nothing without a
 * terminal. */
void echo_hide(void);
void echo_show(void);
bool echo_is_hidden(void);
/* Waits for Enter, a signal or the end of input, and discards what was typed. */
void echo_skip_line(void);

#endif
