/* Orders and commands for the practice machines of exercises. */
#include "training/engine/practice.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"
#include "base/text.h"

enum { COMMAND_MS = 600000, AGAIN_MS = 2000, OUTPUT_MAX = 16384, SSH_FAILED = 255, CTRL_C = 3 };

/* ---- waiting ---- */

struct stopper {
	struct practice *p;
	loop_fn stop;
	void *ctx;
};

static void
stop_asked(void *ctx)
{
	struct stopper *s = ctx;
	if (s->p->stopped)
		return;
	s->p->stopped = true;
	practice_say(s->p, _("Stopping…"));
	if (s->stop)
		s->stop(s->ctx);
}

static void
keys_read(void *ctx, int fd, short revents)
{
	struct stopper *s = ctx;
	char keys[64];
	ssize_t n = read(fd, keys, sizeof keys);
	bool lost = !n || (n < 0 && errno != EAGAIN);
	(void)revents;
	if (lost)
		loop_fd_del(s->p->loop, fd);
	if (lost || (n > 0 && memchr(keys, CTRL_C, (size_t)n)))
		stop_asked(s);
}

int
practice_wait(struct practice *p, loop_fn stop, void *ctx, struct err *err)
{
	struct stopper s = { p, stop, ctx };
	p->stopped = false;
	if (p->waiting.raw) {
		loop_fd_set(p->loop, STDIN_FILENO, POLLIN, keys_read, &s);
		loop_run(p->loop);
		loop_fd_del(p->loop, STDIN_FILENO);
	} else {
		loop_signal(p->loop, SIGINT, stop_asked, &s);
		loop_run(p->loop);
		loop_signal(p->loop, SIGINT, NULL, NULL);
	}
	if (!p->stopped)
		return 0;
	err_set(err, E_CANCELLED, _("stopped before the machines had finished"));
	err_hint(err, _("You can try again at any time."));
	return E_CANCELLED;
}

void
practice_say(const struct practice *p, const char *text)
{
	if (p->waiting.say)
		p->waiting.say(p->waiting.ctx, text, p->stopped);
}

/* ---- the lab ---- */

static void
order_says(void *ctx, const char *machine, const char *text)
{
	const struct practice *p = ctx;
	CLEANUP(freep) char *line = xasprintf("%s%s%s", machine, *machine ? " " : "", text);
	if (p->waiting.verbose)
		practice_say(p, line);
}

static void
order_done(void *ctx, const struct err *err)
{
	struct practice *p = ctx;
	p->order_err = *err;
	loop_stop(p->loop);
}

int
practice_open(struct practice *p, const struct services *sv, struct loop *loop,
	      enum exercise_place place, const struct waiting *waiting, struct err *err)
{
	*p = (struct practice){ .sv = sv, .loop = loop, .place = place, .waiting = *waiting };
	paths_lab_use("exercises/lab");
	p->lab = sv->lab->open(loop, order_says, order_done, p, err);
	return p->lab ? 0 : err->code;
}

void
practice_close(struct practice *p)
{
	if (p->lab)
		p->lab = p->sv->lab->close(p->lab);
}

char *
practice_file(enum exercise_place place)
{
	return paths_data(place == PLACE_MODEL ? "etc/hyperv.ini" : "etc/tutorial.ini");
}

int
practice_order(struct practice *p, enum lab_action action, const char *name, struct err *err)
{
	/* without a file it is about those machines that run, of either kind */
	CLEANUP(freep) char *file =
		p->place == PLACE_MODEL && action != LAB_DOWN ? practice_file(p->place) : NULL;
	const struct lab_order order = { .action = action, .name = name, .file = file, .now = true };
	if (!p->sv->lab->order(p->lab, &order, err) && !practice_wait(p, NULL, NULL, err))
		*err = p->order_err;
	return err->code;
}

bool
practice_is_on(const struct practice *p, const char *machine)
{
	CLEANUP(freep) const char **argv = p->sv->lab->ssh(p->lab, machine, NULL, &(struct err){ 0 });
	return argv != NULL;
}

int
practice_shell(struct practice *p, const char *machine, struct err *err)
{
	static char no_escapes[] = "-enone";
	CLEANUP(freep) const char **argv =
		p->sv->lab->ssh(p->lab, machine, (char *[]){ no_escapes, NULL }, err);
	if (err->code == -ENOTCONN)
		err_hint(err, _("Start the exercise over to restart its machines."));
	return argv ? proc_foreground(argv, err) : err->code;
}

/* ---- commands ---- */

struct command {
	struct loop *loop;
	struct proc *proc;
	struct str output;
	int status;
};

static void
command_says(void *ctx, int stream, const char *data, size_t n)
{
	(void)stream;
	str_addn(&((struct command *)ctx)->output, data, n);
}

static void
command_done(void *ctx, int status)
{
	struct command *c = ctx;
	c->status = status < 0 ? SSH_FAILED : status;
	c->proc = NULL;
	loop_stop(c->loop);
}

static void
command_stop(void *ctx)
{
	const struct command *c = ctx;
	if (c->proc)
		proc_kill(c->proc, SIGTERM);
}

/* Its exit code; negative and err. take_argv NULL: err is set already. */
static int
command_run(struct practice *p, const char **take_argv, const char *input, struct str *out,
	    struct err *err)
{
	static const struct proc_ops ops = { command_says, command_done };
	const struct proc_spec spec = {
		.argv = take_argv, .input = input, .input_len = strlen(input), .limit_ms = COMMAND_MS
	};
	struct command c = { .loop = p->loop, .output = STR_INIT(OUTPUT_MAX) };
	c.proc = take_argv ? proc_start(p->loop, &spec, &ops, &c, err) : NULL;
	if (c.proc)
		practice_wait(p, command_stop, &c, err);
	str_clear(out);
	text_clean(out, str_text(&c.output), c.output.len, true);
	while (out->len && strchr(" \n", out->s[out->len - 1]))
		out->s[--out->len] = '\0';
	str_done(&c.output);
	free(take_argv);
	return err->code ? err->code : c.status;
}

static int
command_send(struct practice *p, const char *machine, const char *text, struct str *out,
	     struct err *err)
{
	/* one stream keeps the order that a terminal shows */
	CLEANUP(freep) char *line = xasprintf("%s %s", p->place == PLACE_LAB ? "exec 2>&1;" : "", text);
	return command_run(p, p->sv->lab->ssh(p->lab, machine, (char *[]){ line, NULL }, err), "", out, err);
}

static void
pause_over(void *loop)
{
	loop_stop(loop);
}

/* What tells one boot from the next, as soon as it is not `before`. */
static int
boot_ask(struct practice *p, const char *machine, const char *before, struct str *out, struct err *err)
{
	const char *question = p->place == PLACE_LAB
				       ? "cat /proc/sys/kernel/random/boot_id"
				       : "(Get-CimInstance Win32_OperatingSystem).LastBootUpTime.Ticks";
	int64_t end_ms = loop_now_ms(p->loop) + COMMAND_MS;
	while (command_send(p, machine, question, out, err) || !strcmp(before, str_text(out))) {
		if (err->code)
			return err->code;
		if (loop_now_ms(p->loop) > end_ms)
			return err_set(err, E_TIMEOUT, _("%s did not come back in time"), machine);
		loop_timer_add(p->loop, AGAIN_MS, pause_over, p->loop);
		if (practice_wait(p, NULL, NULL, err))
			return err->code;
	}
	return 0;
}

int
practice_type(struct practice *p, const struct exercise_typed *typed, struct str *out, struct err *err)
{
	const char *text = typed->command;
	bool restarts = !strcmp(text, "reboot") || !strcmp(text, "systemctl reboot") ||
			str_starts(text, "Restart-Computer");
	CLEANUP(freep) char *prompt = xasprintf("%s$ %s", typed->node, text);
	CLEAN_STR before = STR_INIT(256);
	CLEAN_STR after = STR_INIT(256);
	if (p->waiting.verbose)
		practice_say(p, prompt);
	if ((restarts && boot_ask(p, typed->node, "", &before, err)) ||
	    command_send(p, typed->node, text, out, err) < 0)
		return err->code;
	if (p->waiting.verbose && out->len)
		practice_say(p, str_text(out));
	return restarts ? boot_ask(p, typed->node, str_text(&before), &after, err) : 0;
}

/* ---- the client ---- */

static int
client_run(struct practice *p, const char *verb, const char *address, struct str *out, struct err *err)
{
	CLEANUP(freep) char *path = paths_data("lab/client.sh");
	CLEAN_STR text = STR_INIT(OUTPUT_MAX);
	if (file_read(path, &text, err))
		return err->code;
	CLEANUP(freep) char *script = xasprintf("set -- %s client %s\n%s", verb, address, str_text(&text));
	if (command_run(p, p->sv->lab->client(p->lab, err), script, out, err) > 0)
		err_set(err, E_REMOTE, _("the client's ping is not running: start the exercise "
					 "over"));
	return err->code;
}

int
practice_client(struct practice *p, const char *address, struct err *err)
{
	CLEAN_STR out = STR_INIT(OUTPUT_MAX);
	return client_run(p, "start", address, &out, err);
}

int
practice_silence(struct practice *p, int64_t *ret_ms, struct err *err)
{
	CLEAN_STR out = STR_INIT(OUTPUT_MAX);
	uint64_t ms = 0;
	if (!client_run(p, "silence", "", &out, err) && (!str_to_u64(str_text(&out), &ms) || ms > INT32_MAX))
		err_set(err, E_REMOTE, _("the client's ping is not running: start the exercise "
					 "over"));
	*ret_ms = (int64_t)ms;
	return err->code;
}
