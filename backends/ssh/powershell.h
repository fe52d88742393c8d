/* The Windows side of the wire: the commands that start Windows PowerShell, and what its session
 * (steps/session.ps1) reports. docs/dev/windows-ssh.md has the protocol and its reasons. */
#ifndef BACKENDS_POWERSHELL_H
#define BACKENDS_POWERSHELL_H

#include "backends/ssh/wire.h"

/* How a command reads its standard input. */
enum powershell_input {
	POWERSHELL_HANDLE,   /* a FileStream on the handle: the usual way */
	POWERSHELL_PIPELINE, /* $input: the fallback, which needs all input at once, and EOF */
	POWERSHELL_CONSOLE,  /* [Console]::In, which hangs: only doctor tries it */
};

/* Appends the command line that runs this ASCII script under either default shell. */
void powershell_encode(struct str *out, const char *script);
/* Appends statements that print "ready NONCE", and set $i to a reader of the input. */
void powershell_reader_add(struct str *script, enum powershell_input input, const char *nonce);
/* Appends statements that end the process after that time, unless $t is disposed of. */
void powershell_limit_add(struct str *script, int limit_ms);
/* Appends the command line that prints "ready NONCE" and runs its first line of input. */
void powershell_command(struct str *out, enum powershell_input input, const char *nonce);
/* Appends that first line. Returns 0, or a code and err if its file cannot be read. */
int powershell_session_add(struct str *out, struct err *err);

/* Takes the session's own lines out of its standard output. */
struct powershell_output {
	char mark[WIRE_NONCE_SIZE + 2]; /* "#NONCE ", the start of such a line */
	char held[WIRE_NONCE_SIZE + 18]; /* what may be the start of one */
	size_t nheld;
	bool received; /* the last frame has arrived */
	bool exited;
	int status;
};

void powershell_output_init(struct powershell_output *o, const char *nonce);
/* Appends the script's share of these bytes to `out`, unchanged. */
void powershell_output_feed(struct powershell_output *o, const char *data, size_t n,
			    struct str *out);

#endif
