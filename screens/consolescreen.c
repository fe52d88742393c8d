/* A shell on one machine. Once it speaks it gets the terminal itself, until it ends or is left by Ctrl-]; the program
 * goes on meanwhile. Before that a screen says what the step wants there. */
#include "screens/screens.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/view/wording.h"
#include "screens/cockpit/screen.h"

enum { RELEASE = 0x1d }; /* Ctrl-] */

struct console {
	struct screen screen;
	struct wizard *w;
	struct transport *transport;
	struct shell *shell; /* NULL = it has ended, or never began */
	struct pager help; /* what the step wants */
	char *heading, *machine;
	bool has_command, lent, left;
};

static void
console_leave(struct console *s)
{
	if (s->lent)
		app_unlend(s->w->app);
	s->lent = false;
	s->left = true;
	app_close(s->w->app, &s->screen);
}

static void
typed(void *ctx, const char *bytes, size_t n)
{
	struct console *s = ctx;
	const char *end = memchr(bytes, RELEASE, n);
	size_t before = end ? (size_t)(end - bytes) : n;
	if (s->shell && before)
		s->transport->ops->shell_write(s->shell, bytes, before);
	if (end)
		console_leave(s);
}

static void
size_follow(struct screen *screen)
{
	struct console *s = (struct console *)screen;
	int rows, columns;
	term_size(&rows, &columns);
	if (s->shell)
		s->transport->ops->shell_resize(s->shell, columns, rows);
}

/* Where one is, what for, and the way back: above what the machine says. */
static void
terminal_begin(struct console *s)
{
	CLEAN_STR line = STR_INIT(4096);
	s->lent = app_lend(s->w->app, typed, s);
	str_addf(&line, "\r\n%s%s%s\r\n", s->machine, *s->heading ? ": " : "", s->heading);
	str_addf(&line, "%s\r\n\r\n", _("Ctrl-] closes the shell and returns to bascule."));
	app_lent_put(s->w->app, str_text(&line), line.len);
}

static void
shell_out(void *ctx, const char *data, size_t n)
{
	struct console *s = ctx;
	if (s->left)
		return;
	if (!s->lent)
		terminal_begin(s);
	app_lent_put(s->w->app, data, n);
}

static void
shell_done(void *ctx, const struct err *err)
{
	struct console *s = ctx;
	s->shell = NULL;
	console_leave(s);
	if (err->code)
		wizard_error(s->w, err);
	else if (!s->has_command)
		app_say(s->w->app, ROLE_HINT, "%s",
			_("The shell has ended. F5 checks your manual changes."));
}

static const struct shell_ops shell_ops = { shell_out, shell_done };

/* ---- the screen, until the machine speaks ---- */

static const char *
console_title(struct screen *screen)
{
	(void)screen;
	return _("console");
}

static const char *
console_hint(struct screen *screen)
{
	(void)screen;
	return _("Connecting. Ctrl-] cancels.");
}

static void
console_paint(struct screen *screen, const struct area *a)
{
	struct console *s = (struct console *)screen;
	struct area in = paint_box(a, ROLE_BORDER, *s->heading ? s->heading : s->machine);
	pager_paint(&s->help, &in, false);
}

static bool
console_key(struct screen *screen, const struct key *k)
{
	if (k->action == ACTION_RELEASE)
		console_leave((struct console *)screen);
	return true;
}

static bool
console_grabs(struct screen *screen)
{
	(void)screen;
	return true;
}

static void
console_actions(struct screen *screen, struct action_set *set)
{
	(void)screen;
	action_remove(set, ACTION_HELP);
	action_remove(set, ACTION_QUIT);
	action_add(set, ACTION_RELEASE);
}

static void
console_close(struct screen *screen)
{
	struct console *s = (struct console *)screen;
	if (s->lent)
		app_unlend(s->w->app);
	if (s->shell)
		s->transport->ops->shell_close(s->shell);
	s->transport->ops->close(s->transport);
	pager_done(&s->help);
	free(s->heading);
	free(s->machine);
	free(s);
}

static const struct screen_ops console_ops = {
	.title = console_title,
	.hint = console_hint,
	.paint = console_paint,
	.key = console_key,
	.grabs = console_grabs,
	.actions = console_actions,
	.resize = size_follow,
	.close = console_close,
};

static void
help_add(struct console *s, enum role role, const char *text)
{
	if (text && *text)
		pager_add(&s->help, text, strlen(text), role, false);
}

static void
help_fill(struct console *s, const struct task *t)
{
	CLEAN_STR heading = STR_INIT(1024);
	pager_init(&s->help);
	s->help.wrap = true;
	if (t) {
		task_title(&heading, t);
		help_add(s, ROLE_TEXT, view_reason(t));
		help_add(s, ROLE_HINT, view_hint(s->w->view, t));
		help_add(s, ROLE_TEXT, t->step->why);
	}
	pager_home(&s->help);
	s->heading = xstrdup(str_text(&heading));
}

static void
console_open(struct wizard *w, const struct node *node, const struct task *t, const char *command)
{
	struct err err = { 0 };
	int rows, columns;
	if (w->ws.world == WORLD_SIMULATED || !node) {
		app_say(w->app, ROLE_HINT, "%s",
			node ? _("Simulated machines have no shell. Use the lab or real machines.")
			     : _("This is the admin host: Ctrl-Z goes to its shell, 'fg' returns."));
		return;
	}
	if (term_fd() < 0) {
		app_say(w->app, ROLE_HINT, "%s",
			_("A shell needs a terminal, so a key script cannot open one."));
		return;
	}
	struct transport *transport = w->setup.sv->connect(w->loop, &w->ws.model, w->ws.world, node,
							    &w->asker, &err);
	if (!transport || !transport->ops->shell) {
		if (transport)
			transport->ops->close(transport);
		err.code = err.code ? err.code
				    : err_set(&err, -ENOTSUP, _("cannot open a terminal on '%s'"),
					      node->name);
		wizard_error(w, &err);
		return;
	}
	struct console *s = xcalloc(1, sizeof *s);
	s->screen.ops = &console_ops;
	s->w = w;
	s->transport = transport;
	s->machine = xstrdup(node->name);
	help_fill(s, t);
	app_push(w->app, &s->screen);
	term_size(&rows, &columns);
	s->has_command = command;
	s->shell = transport->ops->shell(transport, command, columns, rows, &shell_ops, s);
}

void
screen_console(struct wizard *w, const struct node *node, const struct task *t)
{
	console_open(w, node, t, NULL);
}

void
screen_console_run(struct wizard *w, const struct node *node, const char *heading,
		   const char *command)
{
	console_open(w, node, NULL, command);
	if (app_top(w->app)->ops != &console_ops)
		return;
	struct console *s = (struct console *)app_top(w->app);
	free(s->heading);
	s->heading = xstrdup(heading);
}
