/* bascule console: a VM's serial console in this terminal, or its screen. Both follow the VM. */
#include "cli/verb.h"

#include <signal.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>
#include "base/nls.h"
#include "cli/actionfront.h"
#include "cli/actionout.h"
#include "cli/terminal.h"
#include "engine/action/display.h"
#include "engine/action/vmconsole.h"

enum { LEAVE_KEY = 0x1d /* Ctrl-] */, ROWS = 24, POLL_MS = 1000, TEXT_MAX = 16 * 1024 };

struct console {
	struct session *s;
	struct action_front front;
	const struct vm *vm;
	struct steprun *run;
	struct display_spec screen;
	struct display *display;
	const struct node *node; /* of the last connection */
	struct transport *transport;
	struct shell *shell;
	struct err ending; /* of that connection */
	struct termios cooked;
	bool has_keyboard, raw;
	uint64_t timer;
	int code;
};

static void vm_find(void *ctx);

static void
keyboard_release(struct console *c)
{
	if (c->raw)
		tcsetattr(STDIN_FILENO, TCSAFLUSH, &c->cooked);
	if (c->has_keyboard) {
		loop_fd_del(c->s->ws.loop, STDIN_FILENO);
		fputc('\n', stderr);
	}
	c->raw = c->has_keyboard = false;
}

static void
finish(struct console *c, int code, const struct err *err)
{
	keyboard_release(c);
	if (err && err->code)
		err_print(err);
	c->code = code;
	loop_stop(c->s->ws.loop);
}

static void
interrupted(void *ctx)
{
	struct console *c = ctx;

	answers_cancel(c->front.given_ctx);
	finish(c, EXIT_STOPPED, NULL);
}

/* After the end of a pipe, the guest's output still comes. */
static void
on_keys(void *ctx, int fd, short revents)
{
	struct console *c = ctx;
	char keys[4096];
	ssize_t n = read(fd, keys, sizeof keys);

	(void)revents;
	if (n <= 0)
		loop_fd_del(c->s->ws.loop, fd);
	else if (memchr(keys, LEAVE_KEY, (size_t)n))
		finish(c, EXIT_DONE, NULL);
	else
		c->transport->ops->shell_write(c->shell, keys, (size_t)n);
}

/* Until the node speaks, SSH may need the keyboard for a password. */
static void
keyboard_take(struct console *c)
{
	struct termios raw;

	c->has_keyboard = true;
	loop_fd_set(c->s->ws.loop, STDIN_FILENO, POLLIN, on_keys, c);
	if (tcgetattr(STDIN_FILENO, &c->cooked))
		return;
	raw = c->cooked;
	cfmakeraw(&raw);
	c->raw = !tcsetattr(STDIN_FILENO, TCSADRAIN, &raw);
}

static void
on_output(void *ctx, const char *data, size_t n)
{
	struct console *c = ctx;

	if (!c->has_keyboard)
		keyboard_take(c);
	if (fwrite(data, 1, n, stdout) != n || fflush(stdout))
		interrupted(c);
}

static void
on_closed(void *ctx, const struct err *err)
{
	struct console *c = ctx;

	c->shell = NULL;
	c->ending = *err;
	keyboard_release(c);
	c->timer = loop_timer_add(c->s->ws.loop, POLL_MS, vm_find, c);
}

static void
disconnect(struct console *c)
{
	if (c->shell)
		c->transport->ops->shell_close(c->shell);
	if (c->transport)
		c->transport->ops->close(c->transport);
	c->shell = NULL;
	c->transport = NULL;
}

static void
serial_open(struct console *c, const char *command)
{
	static const struct shell_ops ops = { on_output, on_closed };
	const struct workspace *ws = &c->s->ws;
	struct err err = { 0 };

	c->transport =
		ws->sv->connect(ws->loop, &ws->model, ws->world, c->node, &c->front.asker, &err);
	if (c->transport && !c->transport->ops->shell)
		err_set(&err, -ENOTSUP, _("cannot open a terminal on '%s'"), c->node->name);
	if (err.code)
		return finish(c, EXIT_FAILED, &err);
	fprintf(stderr, _("Serial console of %s on %s. Ctrl-] leaves it.\n"), c->vm->name,
		c->node->name);
	c->shell =
		c->transport->ops->shell(c->transport, command, terminal_columns(), ROWS, &ops, c);
}

static void
console_open(struct console *c)
{
	const struct workspace *ws = &c->s->ws;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (ws->model.cluster.platform == PLATFORM_HYPERV || c->s->o->given[0].flag) {
		vmconsole_screen_add(&text, ws, c->node, c->vm);
		puts(str_text(&text));
	} else if (c->s->o->dry || ws->world == WORLD_SIMULATED) {
		printf(_("This would open the serial console of %s on %s.\n"), c->vm->name,
		       c->node->name);
		if (ws->world == WORLD_SIMULATED)
			puts(_("This cluster is simulated, so the VM does not exist."));
	} else {
		vmconsole_serial_add(&text, c->node, c->vm);
		return serial_open(c, str_text(&text));
	}
	finish(c, EXIT_DONE, NULL);
}

static void
status_judge(struct console *c, const struct status *s)
{
	struct err err = { 0 };
	char id[PATH_SIZE];

	action_vm_id(s->model, c->vm, id);
	const struct status_vm *v = status_vm(s, id);
	const struct node *node = v && status_is_active(v) ? model_node(s->model, v->node) : NULL;

	if (v && (v->state == GUEST_STARTING || v->state == GUEST_MIGRATING)) {
		c->timer = loop_timer_add(c->s->ws.loop, POLL_MS, vm_find, c);
	} else if (node && node != c->node) {
		c->node = node;
		console_open(c);
	} else if (c->node) {
		fprintf(stderr, _("The console of %s has closed.\n"), c->vm->name);
		finish(c, c->ending.code ? EXIT_FAILED : EXIT_DONE, &c->ending);
	} else {
		err_set(&err, E_STEP, _("cannot open the console of %s, whose state is: %s"),
			c->vm->name, v ? status_vm_word(v) : _("unknown"));
		err_hint(&err, _("'bascule status' shows its state."));
		finish(c, s->viewer ? EXIT_TODO : EXIT_UNTOLD, &err);
	}
}

static void
status_came(void *ctx, int code)
{
	struct console *c = ctx;
	struct status *s = status_of(c->run);

	(void)code;
	c->run = steprun_free(c->run);
	status_judge(c, s);
	status_free(s);
}

static void
vm_find(void *ctx)
{
	struct console *c = ctx;

	disconnect(c);
	c->run = status_ask(&c->front, STATUS_BRIEF, status_came, c);
}

static void
screen_ready(void *ctx, const char *text, const struct err *err)
{
	struct console *c = ctx;

	actionout_text(stdout, text);
	if (err || c->screen.use != DISPLAY_FORWARD)
		finish(c, err ? EXIT_FAILED : EXIT_DONE, err);
	else
		puts(_("Ctrl-C closes it."));
	fflush(stdout);
}

static void
screen_warn(void *ctx, const char *text)
{
	(void)ctx;
	fprintf(stderr, _("bascule: %s\n"), text);
}

/* Sets c->screen.vm if the options ask for the screen itself. */
static int
screen_choose(struct console *c, const struct options *o, struct err *err)
{
	const char *listen = o->given[1].text, *file = o->given[2].text;
	int uses = !!listen + !!file + o->given[3].flag;
	bool can = c->s->ws.model.cluster.platform == PLATFORM_LINUX &&
		   c->s->ws.world != WORLD_SIMULATED && !o->dry;
	uint64_t port = 0;

	if (listen && (!str_to_u64(listen, &port) || port > UINT16_MAX))
		return err_set(err, E_INPUT, _("'%.80s' is not a port number"), listen);
	if (uses > (can ? 1 : 0))
		return err_set(err, E_INPUT, _("--listen, --screenshot and --ctrl-alt-del are used "
					       "alone, and only on real Linux nodes"));
	if (uses || (can && o->given[0].flag && isatty(STDOUT_FILENO) && session_has_tty()))
		c->screen = (struct display_spec){
			.vm = c->vm, .port = (int)port, .viewer = o->given[0].flag, .file = file,
			.use = file ? DISPLAY_PICTURE
				    : o->given[3].flag ? DISPLAY_KEYS : DISPLAY_FORWARD,
			.ready = screen_ready, .warn = screen_warn, .ctx = c,
		};
	return 0;
}

static int
console_run(struct session *s, const struct options *o)
{
	static const struct action_type on_vm = { .name = "console", .object = OBJECT_VM };
	struct action_request request = { .type = &on_vm };
	struct console c = { .s = s };
	struct err err = { 0 };

	str_put(request.object, sizeof request.object, o->words.at[1]);
	c.vm = model_vm(&s->ws.model, request.object);
	if (request_validate(&s->ws.model, &request, &err) || screen_choose(&c, o, &err)) {
		err_print(&err);
		return EXIT_INPUT;
	}
	c.code = actionfront_open(&c.front, s, false);
	if (!c.code) {
		loop_signal(s->ws.loop, SIGINT, interrupted, &c);
		loop_signal(s->ws.loop, SIGTERM, interrupted, &c);
		loop_signal(s->ws.loop, SIGHUP, interrupted, &c);
		c.screen.front = c.front;
		if (c.screen.vm)
			c.display = display_open(&c.screen);
		else
			vm_find(&c);
		loop_run(s->ws.loop);
		answers_finish(c.front.given_ctx);
	}
	keyboard_release(&c);
	loop_timer_del(s->ws.loop, c.timer);
	disconnect(&c);
	display_free(c.display);
	steprun_free(c.run);
	actionfront_close(&c.front);
	return c.code;
}

static const struct option_row console_options[] = {
	{ "screen", 0, NULL, OPTION_FLAG, OPTION_AT(given[0].flag),
	  N_("show its screen; in a script, print a command"), NULL },
	{ "listen", 0, N_("PORT"), OPTION_TEXT, OPTION_AT(given[1].text),
	  N_("forward its screen to this local port (0: any)"), NULL },
	{ "screenshot", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(given[2].text),
	  N_("save its screen as a PNG image"), NULL },
	{ "ctrl-alt-del", 0, NULL, OPTION_FLAG, OPTION_AT(given[3].flag),
	  N_("send these keys, which may reboot the guest"), NULL },
	OPT_WORLD, OPT_DRY_RUN, OPT_SECRETS, OPT_SPEED, OPT_FAULTS,
	{ 0 },
};

const struct verb_entry verb_console = {
	.name = "console",
	.args = N_("FILE VM [OPTIONS]"),
	.help = N_("open a VM's console"),
	.min_args = 2,
	.max_args = 2,
	.names = { NAMES_VM },
	.options = console_options,
	.opens = OPEN_FILE,
	.run = console_run,
};
