/* The wire format: a small command that answers "ready", then frames on its stdin. It never takes
 * anything from the command line but a nonce, so nothing that matters shows in a process list. */
#include <stdlib.h>
#include <string.h>
#define ZLIB_CONST
#include <zlib.h>
#include "backends/ssh/powershell.h"
#include "backends/ssh/wire.h"
#include "base/alloc.h"
#include "base/nls.h"

/* One line without single quotes, backslashes or '!', so that any login shell, csh and fish
 * included, hands it over as it is. `head` reads no further than it was told, and `read` takes
 * single bytes, so every byte of stdin is where the next reader expects it. */
static const char sh_before[] = "echo ready ";
static const char sh_after[] =
	" $SHELL;d=;z(){ rm -rf \"$d\";};while read -r k a b;do case $k in "
	/* a script that was cut has no "end" after it: nothing of it runs */
	"script)s=$(head -c $a);; "
	/* A new shell reads a large script from a pipe. This one holds several copies of it, which
	 * would slow down every fork. */
	"gzip)t=$(head -c $a|gzip -d)||exit 125;s=y;y(){ printf %s \"exec 7<&-;$t\"|"
	"bascule_secrets=${bascule_secrets-} /bin/sh /dev/fd/7 7<&0 </dev/null;};; "
	/* the same by counted lines, without a process; ${IFS#??} is a line feed */
	"lines)s=;while [ $a -gt 0 ];do IFS= read -r l||exit 125;s=$s$l${IFS#??};a=$((a-1));done;; "
	"secret)if [ -z \"$d\" ];then umask 077;mkdir -p /run/bascule 2>/dev/null;"
	"d=$(mktemp -d /run/bascule/s.XXXXXX 2>/dev/null||mktemp -d)||exit 125;"
	"trap z 0;trap \"exit 125\" 1 2 13 15;umask 022;fi;"
	"(umask 077;{ printf \"%s\\t\" $a;head -c $b;echo;} >>\"$d/secrets\");; "
	/* in place of "end": the rest is the script's own input */
	"input)eval \"$s\";exit;; "
	"end)exec </dev/null;"
	"if [ -z \"$d\" ];then eval \"unset d k a b l s;$s\";exit;fi;"
	"bascule_secrets=$d/secrets;"
	/* a subshell: a script that replaces it or sets traps still leaves the cleaning to us */
	"(eval \"unset d k a b l s;$s\");exit;; "
	"*)exit 125;; esac;done;exit 125";

/* A PowerShell session ends itself this long after its request's deadline, or after a day. */
enum { LIFETIME_MARGIN_MS = 60 * 1000, LIFETIME_USUAL_MS = 24 * 3600 * 1000 };

static void
command_body(struct str *out, const char *nonce)
{
	str_add(out, sh_before);
	str_add(out, nonce);
	str_add(out, sh_after);
}

static void
command_sh(struct str *out, const char *nonce)
{
	str_add(out, "/bin/sh -c '");
	command_body(out, nonce);
	str_add(out, "'");
}

void
wire_command_direct(struct str *out, const char *nonce)
{
	command_body(out, nonce);
}

void
wire_command(struct str *out, enum wire_shell shell, const char *nonce)
{
	if (shell == WIRE_POWERSHELL)
		return powershell_command(out, POWERSHELL_HANDLE, nonce);
	/* the login shell, whichever it is, makes way */
	str_add(out, "exec ");
	command_sh(out, nonce);
}

void
wire_command_sudo(struct str *out, const char *nonce, const char *prompt)
{
	str_addf(out, "exec sudo -S -k -p %s -- ", prompt);
	command_sh(out, nonce);
}

static void
add_base64_lines(struct str *out, const char *bytes, size_t n)
{
	const size_t step = WIRE_LINE_MAX / 4 * 3;
	size_t at;

	for (at = 0; at < n; at += step) {
		str_base64(out, bytes + at, n - at < step ? n - at : step);
		str_addc(out, '\n');
	}
}

void
wire_payload(struct str *out, enum wire_shell shell, const char *bytes, size_t n)
{
	if (shell == WIRE_POWERSHELL)
		add_base64_lines(out, bytes, n);
	else
		str_addn(out, bytes, n);
}

static bool
secret_name_is_fine(const char *name)
{
	static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789._-";

	return *name && !name[strspn(name, allowed)] && strlen(name) < 128;
}

static int
check_secret(enum wire_shell shell, const struct secret_value *v, struct err *err)
{
	if (!secret_name_is_fine(v->name))
		return err_set(err, -EINVAL, _("'%s' is not a valid secret name"), v->name);
	if (strlen(v->value) > WIRE_SECRET_MAX)
		return err_set(err, -EINVAL, _("secret '%s' is too long"), v->name);
	if (shell == WIRE_SH && strchr(v->value, '\n'))
		return err_set(err, -EINVAL, _("secret '%s' contains a line break"), v->name);
	return 0;
}

static int
check_request(enum wire_shell shell, const struct exec_req *req, struct err *err)
{
	size_t i;
	int rc = 0;

	if (req->script_len > WIRE_SCRIPT_MAX)
		return err_set(err, -EFBIG, _("the script is too large to send (%zu bytes)"),
			       req->script_len);
	if (shell == WIRE_SH && memchr(req->script, '\0', req->script_len))
		return err_set(err, -EINVAL, _("the script contains a NUL byte"));
	for (i = 0; i < req->nsecrets && rc == 0; i++)
		rc = check_secret(shell, &req->secrets[i], err);
	return rc;
}

/* Room for everything at once: a string that grows leaves copies of secrets behind. */
static void
reserve(struct str *out, const struct exec_req *req)
{
	size_t need = 256 + (req->script_len + (req->input ? req->input_len : 0)) * 3 / 2, i;

	need += WIRE_LINE_MAX; /* the first line for PowerShell */
	for (i = 0; i < req->nsecrets; i++)
		need += 256 + strlen(req->secrets[i].value) * 3 / 2;
	out->s = xcalloc(1, need);
	out->cap = need;
	out->len = 0;
}

/* Whether the shell's own `read` is the cheaper way (it takes bytes one by one: measured, a script
 * of 2 KiB costs what starting `head` does), and is sure to change nothing. */
static bool
fits_lines(const struct exec_req *req)
{
	size_t i;

	for (i = 0; i < req->script_len; i++) {
		char c = req->script[i];

		if ((c < ' ' || c > '~') && c != '\n' && c != '\t')
			return false;
	}
	return req->script_len <= WIRE_LINES_MAX;
}

/* Returns the script in gzip format, or NULL if it is sent as it is. Secrets are never part of it,
 * so its size reveals nothing about them. */
static char *
script_compress(enum wire_shell shell, const struct exec_req *req, size_t *len)
{
	enum { GZIP_WINDOW = MAX_WBITS + 16, MEMORY_LEVEL = 8 };
	z_stream z = { .next_in = (const Bytef *)req->script, .avail_in = (uInt)req->script_len };

	if (shell != WIRE_SH || req->script_len < WIRE_GZIP_MIN ||
	    deflateInit2(&z, Z_BEST_SPEED, Z_DEFLATED, GZIP_WINDOW, MEMORY_LEVEL,
			 Z_DEFAULT_STRATEGY) != Z_OK)
		return NULL;
	char *packed = xcalloc(1, req->script_len);

	z.next_out = (Bytef *)packed;
	z.avail_out = (uInt)req->script_len;
	bool smaller = deflate(&z, Z_FINISH) == Z_STREAM_END;

	*len = z.total_out;
	deflateEnd(&z);
	if (smaller)
		return packed;
	free(packed);
	return NULL;
}

size_t
wire_script_size(enum wire_shell shell, const struct exec_req *req)
{
	size_t len;
	CLEANUP(freep) char *packed = script_compress(shell, req, &len);

	return packed ? len : req->script_len;
}

static void
add_script(struct str *out, enum wire_shell shell, const struct exec_req *req)
{
	size_t i, n = req->script_len, lines = 0, packed_len;
	CLEANUP(freep) char *packed = script_compress(shell, req, &packed_len);

	if (packed) {
		str_addf(out, "gzip %zu\n", packed_len);
		str_addn(out, packed, packed_len);
		return;
	}
	if (shell != WIRE_SH || !fits_lines(req)) {
		str_addf(out, "script %zu\n", n);
		wire_payload(out, shell, req->script, n);
		return;
	}
	for (i = 0; i < n; i++)
		lines += req->script[i] == '\n';
	str_addf(out, "lines %zu\n", lines + 1);
	str_addn(out, req->script, n);
	str_addc(out, '\n');
}

static int
add_session(struct str *out, const struct exec_req *req, struct err *err)
{
	int64_t ms = req->deadline_ms > 0 ? req->deadline_ms + LIFETIME_MARGIN_MS
					  : LIFETIME_USUAL_MS;
	int rc = powershell_session_add(out, err);

	str_addf(out, "lifetime %d\n", ms < INT32_MAX ? (int)ms : INT32_MAX);
	return rc;
}

int
wire_frames(struct str *out, enum wire_shell shell, const struct exec_req *req, struct err *err)
{
	size_t i;
	int rc = check_request(shell, req, err);

	if (rc < 0)
		return rc;
	reserve(out, req);
	if (shell == WIRE_POWERSHELL && (rc = add_session(out, req, err)) < 0)
		return rc;
	add_script(out, shell, req);
	for (i = 0; i < req->nsecrets; i++) {
		const struct secret_value *v = &req->secrets[i];

		str_addf(out, "secret %s %zu\n", v->name, strlen(v->value));
		wire_payload(out, shell, v->value, strlen(v->value));
	}
	str_add(out, req->input || req->fed ? "input\n" : "end\n");
	if (req->input)
		wire_payload(out, shell, req->input, req->input_len);
	return 0;
}

void
wire_gate_init(struct wire_gate *g, const char *nonce)
{
	memset(g, 0, sizeof *g);
	str_put(g->line, sizeof g->line, "ready ");
	str_put(g->line + 6, sizeof g->line - 6, nonce);
	g->tail = STR_INIT(2 * WIRE_NOISE_MAX);
	g->noise = STR_INIT(WIRE_NOISE_MAX);
}

void
wire_gate_done(struct wire_gate *g)
{
	str_done(&g->tail);
	str_done(&g->noise);
}

/* The login shell may follow on the line, which may stand after noise that has no line end of its own. */
static bool
gate_look(struct wire_gate *g)
{
	const char *at = memmem(str_text(&g->tail), g->tail.len, g->line, strlen(g->line));
	const char *end = at ? memchr(at, '\n', (size_t)(g->tail.s + g->tail.len - at)) : NULL;

	if (!end)
		return false;
	str_addn(&g->noise, g->tail.s, (size_t)(at - g->tail.s));
	g->dropped += (size_t)(at - g->tail.s);
	at += strlen(g->line);
	g->login_is_sh = str_starts(at, " /bin/sh\n");
	g->open = true;
	return true;
}

/* Drops what the line can no longer begin in. */
static void
gate_trim(struct wire_gate *g)
{
	const size_t keep = sizeof g->line + 256;

	if (g->tail.len > keep) {
		str_addn(&g->noise, g->tail.s, g->tail.len - keep);
		g->dropped += g->tail.len - keep;
		str_drop(&g->tail, g->tail.len - keep);
	}
}

size_t
wire_gate_feed(struct wire_gate *g, const char *data, size_t n)
{
	size_t used = 0;

	while (used < n && !g->open) {
		const char *end = memchr(data + used, '\n', n - used);
		size_t part = end ? (size_t)(end + 1 - (data + used)) : n - used;

		if (part > WIRE_NOISE_MAX)
			part = WIRE_NOISE_MAX;
		str_addn(&g->tail, data + used, part);
		used += part;
		if (!gate_look(g))
			gate_trim(g);
	}
	return used;
}
