/* A VM's graphical screen, through our own SSH connections. */
#include "engine/action/display.h"

#include <stdio.h>
#include <unistd.h>
#include "base/loopback.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"
#include "engine/action/vmconsole.h"

enum { TEXT_MAX = 4096, PICTURE_MAX = 64 << 20, SILENT_MS = 5000, LIMIT_MS = 90 * 1000 };

/* The fields of the rows. */
enum { DISPLAY_ROW_PROTOCOL, DISPLAY_ROW_ADDRESS };
enum { ERROR_ROW_TEXT };
enum { PICTURE_HEX };

struct display {
	struct display_spec spec;
	char resource[PATH_SIZE];
	struct steprun *run;
	struct transport *links[NODES_MAX]; /* by the node's index in the model */
	struct proc *viewer;
	int listener, waiting; /* descriptors, or -1 */
};

static void on_accept(void *ctx, int fd, short revents);

static struct loop *
loop_of(const struct display *d)
{
	return d->spec.front.ws->loop;
}

/* Until the VM's node has answered, a slow node may be that one. */
static bool
is_answered(const struct steprun *run, const struct node *node)
{
	const struct step_row *row;

	(void)node;
	vec_each(row, &run->rows)
		if (word_in("done error", row->kind))
			return true;
	return false;
}

static void
nodes_ask(struct display *d, const char *option, void (*done)(void *ctx, int code))
{
	const struct steprun_spec spec = {
		.step = "operate/screen", .mode = MODE_CHECK, .done = done, .ctx = d,
		.args = { .option = option, .text = vmconsole_domain(d->spec.vm, d->resource) },
		.silent_ms = SILENT_MS, .login_ms = LIMIT_MS, .limit_ms = LIMIT_MS,
		.given_up = is_answered,
	};

	if (d->listener >= 0)
		loop_fd_del(loop_of(d), d->listener);
	d->run = steprun_start(&d->spec.front, &spec);
}

static void
answer_drop(struct display *d)
{
	d->run = steprun_free(d->run);
	if (d->listener >= 0)
		loop_fd_set(loop_of(d), d->listener, POLLIN, on_accept, d);
}

static const struct step_row *
answer_find(const struct display *d, const char *kind, struct err *err)
{
	const char *why = d->run->err.code ? d->run->err.what : _("it is not running");
	CLEAN_STR silent = STR_INIT(TEXT_MAX);
	const struct step_row *row;
	struct task *const *t;

	if (d->run->plan)
		vec_each(t, &d->run->plan->tasks)
			if ((*t)->node && (*t)->state != TASK_OK && !silent.len &&
			    !d->run->err.code) {
				str_addf(&silent, _("%s does not answer"), (*t)->node->name);
				why = silent.s;
			}
	vec_each(row, &d->run->rows) {
		if (!strcmp(row->kind, kind))
			return row;
		why = strcmp(row->kind, "error") ? why : row->field[ERROR_ROW_TEXT];
	}
	err_set(err, E_STEP, _("cannot reach the screen of %s: %s"), d->spec.vm->name, why);
	err_hint(err, vm_is_demo(d->spec.vm) && !*d->spec.vm->resource
			      ? _("The demo guest has no screen, only a serial console.")
			      : _("'bascule status' shows its state."));
	return NULL;
}

/* ---- connections ---- */

static void
on_opened(void *ctx, const struct err *err)
{
	const struct display *d = ctx;

	if (!err || err->code == E_CANCELLED)
		return;
	CLEANUP(freep) char *text = xasprintf("%s. %s", err->what, err->hint);

	d->spec.warn(d->spec.ctx, text);
}

static void
connection_carry(struct display *d, const struct step_row *row, struct err *err)
{
	const struct workspace *ws = d->spec.front.ws;
	struct transport **link = &d->links[row->node - ws->model.nodes.at];
	char *colon = strrchr(row->field[DISPLAY_ROW_ADDRESS], ':');
	uint64_t port = 0;

	if (colon && str_to_u64(colon + 1, &port))
		*colon = '\0';
	if (!*link)
		*link = ws->sv->connect(ws->loop, &ws->model, ws->world, row->node,
					&d->spec.front.asker, err);
	if (*link && (*link)->ops->carry)
		(*link)->ops->carry(*link, row->field[DISPLAY_ROW_ADDRESS], (uint16_t)port,
				    d->waiting, on_opened, d);
	else if (*link)
		err_set(err, -ENOTSUP, _("%s is not reached through SSH"), row->node->name);
}

static void
place_known(void *ctx, int code)
{
	struct display *d = ctx;
	struct err err = { 0 };
	const struct step_row *row = answer_find(d, "display", &err);

	(void)code;
	if (row)
		connection_carry(d, row, &err);
	if (err.code) {
		close(d->waiting);
		on_opened(d, &err);
	}
	d->waiting = -1;
	answer_drop(d);
}

static void
on_accept(void *ctx, int fd, short revents)
{
	struct display *d = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	long user;

	(void)revents;
	d->waiting = loopback_accept(fd, &user);
	if (d->waiting >= 0) {
		nodes_ask(d, "connect", place_known);
	} else if (user >= 0) {
		str_addf(&text, _("a connection of user %ld to a forwarded port was refused"),
			 user);
		d->spec.warn(d->spec.ctx, text.s);
	} else if (user == LOOPBACK_UNKNOWN) {
		d->spec.warn(d->spec.ctx, _("a connection to a forwarded port was refused: it was "
					    "closed already, or its user is unknown"));
	}
}

/* ---- the first answer ---- */

static void
viewer_ended(void *ctx, int status)
{
	(void)status;
	((struct display *)ctx)->viewer = NULL;
}

static void
viewer_start(struct display *d, const char *url)
{
	static const struct proc_ops ops = { .done = viewer_ended };
	CLEANUP(freep) char *port = xasprintf("127.0.0.1::%d", d->spec.port);
	const char *const viewers[][4] = {
		{ "remote-viewer", url }, { "vncviewer", port }, { "remmina", "-c", url },
	};

	for (size_t i = 0; !d->viewer && i < sizeof viewers / sizeof *viewers; i++)
		d->viewer = proc_start(loop_of(d), &(struct proc_spec){ .argv = viewers[i] }, &ops,
				       d, &(struct err){ 0 });
}

static void
forward_begin(struct display *d, const struct step_row *row, struct str *text, struct err *err)
{
	int port = d->listener >= 0 ? d->spec.port : loopback_listen(d->spec.port, &d->listener);
	bool desktop = getenv("DISPLAY") || getenv("WAYLAND_DISPLAY");
	char host[HOST_SIZE] = "";

	if (port < 0) {
		err_sys(err, -port, _("cannot listen on 127.0.0.1"));
		close(d->listener);
		d->listener = -1;
		return;
	}
	d->spec.port = port;
	CLEANUP(freep) char *url =
		xasprintf("%s://127.0.0.1:%d",
			  strcmp(row->field[DISPLAY_ROW_PROTOCOL], "spice") ? "vnc" : "spice",
			  port);

	str_addf(text, _("The screen of %s is at %s, for your account only. After a migration, "
			 "connect again.\n"), d->spec.vm->name, url);
	if (desktop && d->spec.viewer)
		viewer_start(d, url);
	gethostname(host, sizeof host - 1);
	if (d->viewer)
		str_add(text, _("A viewer has been started.\n"));
	else if (desktop)
		str_add(text,
			_("Open it with a viewer, such as that of the package virt-viewer.\n"));
	else
		str_addf(text, _("On your own computer, run this, and open the same address in a "
				 "viewer:\n\n  ssh -N -L %d:127.0.0.1:%d %s@%s\n\n"), port, port,
			 getenv("LOGNAME") ? getenv("LOGNAME") : "USER", host);
}

static int
picture_save(const struct display *d, const struct node *node, struct err *err)
{
	CLEAN_STR png = STR_INIT(PICTURE_MAX);
	const struct step_row *row;

	vec_each(row, &d->run->rows)
		for (const char *at = row->field[PICTURE_HEX]; row->node == node && at[0] && at[1];
		     at += 2)
			str_addc(&png, (char)strtoul((char[]){ at[0], at[1], 0 }, NULL, 16));
	return file_write(d->spec.file, str_text(&png), png.len, 0600, err);
}

static void
first_known(void *ctx, int code)
{
	struct display *d = ctx;
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	enum display_use use = d->spec.use;
	struct err err = { 0 };
	const struct step_row *row =
		answer_find(d, use == DISPLAY_FORWARD ? "display" : "done", &err);

	(void)code;
	if (row && use == DISPLAY_FORWARD)
		forward_begin(d, row, &text, &err);
	else if (row && use == DISPLAY_KEYS)
		str_addf(&text, _("Ctrl-Alt-Del was sent to %s.\n"), d->spec.vm->name);
	else if (row && !picture_save(d, row->node, &err))
		str_addf(&text, _("The screen of %s is saved in %s.\n"), d->spec.vm->name,
			 d->spec.file);
	answer_drop(d);
	d->spec.ready(d->spec.ctx, str_text(&text), err.code ? &err : NULL);
}

void
display_show(struct display *d)
{
	static const char *const options[] = { "find", "picture", "keys" };

	if (!d->run)
		nodes_ask(d, options[d->spec.use], first_known);
}

struct display *
display_open(const struct display_spec *spec)
{
	struct display *d = xcalloc(1, sizeof *d);

	*d = (struct display){ .spec = *spec, .listener = -1, .waiting = -1 };
	display_show(d);
	return d;
}

const struct vm *
display_vm(const struct display *d)
{
	return d->spec.vm;
}

void
display_free(struct display *d)
{
	if (!d)
		return;
	steprun_free(d->run);
	for (size_t i = 0; i < NODES_MAX; i++)
		if (d->links[i])
			d->links[i]->ops->close(d->links[i]);
	if (d->viewer)
		proc_abandon(d->viewer);
	if (d->waiting >= 0)
		close(d->waiting);
	if (d->listener >= 0) {
		loop_fd_del(loop_of(d), d->listener);
		close(d->listener);
	}
	free(d);
}
