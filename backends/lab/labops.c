/* The practice lab as the loop sees it: each order runs on a worker thread that may wait. */
#include "backends/lab/labops.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "backends/lab/access.h"
#include "backends/lab/image.h"
#include "backends/lab/labpriv.h"
#include "backends/lab/power.h"
#include "backends/lab/winlab.h"
#include "base/alloc.h"
#include "base/nls.h"

/* ---- the worker thread ---- */

static void
lab_free(struct lab *lab)
{
	const struct lab_order *o = &lab->order;

	free((char *)o->machine);
	free((char *)o->peer);
	free((char *)o->network);
	free((char *)o->name);
	free((char *)o->file);
	site_done(&lab->site);
	pthread_mutex_destroy(&lab->mutex);
	free(lab);
}

static void
lab_unref(struct lab *lab)
{
	unsigned refs;

	pthread_mutex_lock(&lab->mutex);
	refs = --lab->refs;
	pthread_mutex_unlock(&lab->mutex);
	if (!refs)
		lab_free(lab);
}

/* A line of progress on its way to the loop. */
struct line {
	struct lab *lab;
	char machine[32];
	char text[512];
};

static void
line_arrive(void *ctx)
{
	struct line *line = ctx;

	if (!line->lab->closed)
		line->lab->say(line->lab->ctx, line->machine, line->text);
	lab_unref(line->lab);
	free(line);
}

/* Hands fn(ctx) to the loop with a reference to the lab; false when the lab was closed. */
static bool
lab_post(struct lab *lab, loop_fn fn, void *ctx)
{
	bool open;

	pthread_mutex_lock(&lab->mutex);
	open = !lab->closed;
	if (open) {
		lab->refs++;
		loop_post(lab->loop, fn, ctx);
	}
	pthread_mutex_unlock(&lab->mutex);
	return open;
}

static void
on_say(void *ctx, const char *machine, const char *text)
{
	struct lab *lab = ctx;
	struct line *line = xcalloc(1, sizeof *line);

	line->lab = lab;
	str_put(line->machine, sizeof line->machine, machine);
	str_put(line->text, sizeof line->text, text);
	if (!lab_post(lab, line_arrive, line))
		free(line);
}

static void
on_done(void *ctx)
{
	struct lab *lab = ctx;

	lab->busy = false;
	if (!lab->closed) {
		loop_release(lab->loop);
		lab->done(lab->ctx, &lab->err);
	}
	lab_unref(lab);
}

static void *
lab_work(void *ctx)
{
	struct lab *lab = ctx;
	int lock = -1;

	if (lab_action_is_alone(lab->order.action))
		lock = site_lock(lab->site.state, _("another bascule process is using the lab"),
				 _("Wait for it to finish, or check with: bascule lab status."),
				 &lab->err);
	if (!lab->err.code)
		lab_obey(lab, &lab->err);
	if (lock >= 0)
		close(lock);
	lab_post(lab, on_done, lab);
	lab_unref(lab);
	return NULL;
}

/* ---- the ops ---- */

static struct lab *
lab_open(struct loop *l, lab_say_fn say, lab_done_fn done, void *ctx, struct err *err)
{
	struct lab *lab = xcalloc(1, sizeof *lab);

	*lab = (struct lab){ .loop = l, .say = say, .done = done, .ctx = ctx, .refs = 1 };
	pthread_mutex_init(&lab->mutex, NULL);
	lab->site.say = on_say;
	lab->site.ctx = lab;
	if (site_open(&lab->site, err)) {
		lab_free(lab);
		return NULL;
	}
	site_ports_read(&lab->site);
	return lab;
}

static struct lab *
lab_close(struct lab *lab)
{
	if (!lab)
		return NULL;
	pthread_mutex_lock(&lab->mutex);
	lab->closed = true;
	pthread_mutex_unlock(&lab->mutex);
	if (lab->busy)
		loop_release(lab->loop);
	lab_unref(lab);
	return NULL;
}

static const char *
copy(const char *text)
{
	return text ? xstrdup(text) : NULL;
}

static int
lab_order(struct lab *lab, const struct lab_order *order, struct err *err)
{
	struct lab_order *o = &lab->order;
	pthread_t thread;

	if (lab->busy)
		return err_set(err, -EBUSY, _("the lab is still busy"));
	free((char *)o->machine);
	free((char *)o->peer);
	free((char *)o->network);
	free((char *)o->name);
	free((char *)o->file);
	*o = *order;
	o->machine = copy(order->machine);
	o->peer = copy(order->peer);
	o->network = copy(order->network);
	o->name = copy(order->name);
	o->file = copy(order->file);
	lab->err = (struct err){ 0 };
	lab->busy = true;
	lab->refs++;
	loop_hold(lab->loop);
	if (!pthread_create(&thread, NULL, lab_work, lab)) {
		pthread_detach(thread);
		return 0;
	}
	lab->busy = false;
	lab->refs--;
	loop_release(lab->loop);
	return err_set(err, -EAGAIN, _("cannot start a thread"));
}

static const struct lab_status *
lab_status(const struct lab *lab)
{
	return &lab->status;
}

static const char **
lab_ssh(struct lab *lab, const char *machine, char *const *command, struct err *err)
{
	struct lab_machine *m;

	if (winlab_runs(&lab->site))
		return winlab_ssh(&lab->site, machine, command, err);
	m = site_machine(&lab->site, machine, err);
	return m ? access_ssh(&lab->site, m, command, err) : NULL;
}

/* The first machine is no hypervisor. */
static const char **
lab_client(struct lab *lab, struct err *err)
{
	static char command[] = "cd /run && exec sh";

	if (winlab_runs(&lab->site))
		return winlab_client(&lab->site);
	return access_ssh(&lab->site, lab->site.machines, (char *[]){ command, NULL }, err);
}

const struct lab_ops lab_qemu = {
	.open = lab_open,
	.close = lab_close,
	.order = lab_order,
	.off_unplugs = power_off_unplugs,
	.kvm_known = image_kvm_known,
	.status = lab_status,
	.ssh = lab_ssh,
	.client = lab_client,
};
