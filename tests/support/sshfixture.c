/* What the tests of SSH begin with. */
#include "tests/support/sshfixture.h"
#include "tests/support/unit.h"
#include <string.h>
#include "base/alloc.h"

struct loop *l;
struct front front;
const struct asker asker = { .fn = front_ask, .front = &front };
struct sshd *server;

void
fixture_start(const char *extra)
{
	l = loop_new();
	sshd_home();
	server = sshd_start(extra);
}

int
fixture_setup(void **state)
{
	(void)state;
	fixture_start(NULL);
	return 0;
}

int
fixture_teardown(void **state)
{
	(void)state;
	sshd_stop_all();
	bssh_forget_answers();
	l = loop_free(l);
	return 0;
}

struct transport *
node_connection(const struct sshd *d)
{
	struct bssh_params p = sshd_params(d);

	return bssh_new(l, &p, &asker);
}

int
run(struct transport *t, struct replies *r, const char *script)
{
	replies_exec(t, r, script);
	if (!replies_wait(l, r)) {
		/* what comes later would be written where the next test has its variables */
		t->ops->close(t);
		fail_msg("no end after %d ms: %s", PATIENCE_MS, script);
	}
	assert_int_equal(r->calls_after_done, 0);
	return r->status;
}

int
try_script(const struct bssh_params *p, const char *script, struct replies *r)
{
	struct transport *t = bssh_new(l, p, &asker);

	run(t, r, script);
	t->ops->close(t);
	return r->err.code;
}

int
try_login(const struct bssh_params *p)
{
	struct replies r;
	int code = try_script(p, "exit 0", &r);

	if (code)
		print_message("# %s (%s)\n", r.err.what, r.err.hint);
	replies_free(&r);
	return code;
}

char *
in_home(const char *name)
{
	return xasprintf("%s/%s", sshd_home(), name);
}

void
fresh_front(const char *const *answers)
{
	bssh_forget_answers();
	memset(&front, 0, sizeof front);
	front.answers = answers;
}

struct notices notices;

static void
on_notice(void *ctx, enum link_notice notice, const char *text)
{
	(void)ctx;
	if (notice == NOTICE_ACCEPTED)
		return;
	notices.count++;
	notices.last = notice;
	str_put(notices.text, sizeof notices.text, text);
}

void
notices_listen(struct transport *t)
{
	notices = (struct notices){ 0 };
	t->on_notice = on_notice;
}
