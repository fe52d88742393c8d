/* Connections to a machine that is slow to greet. */
#include "tests/support/unit.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#include "base/dial.h"
#include "base/loopback.h"

static void
on_dialled(void *ret_errnum, int take_fd, int errnum)
{
	assert_int_equal(take_fd, -1);
	*(int *)ret_errnum = errnum;
}

/* Each connection costs it a process. At a steady pace it would get five. */
static void
test_silent_machine_is_not_flooded(void **state)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_STREAM };
	const struct dial_how how = { .limit_ms = 1000, .they_begin = true, .slow_ms = 5200 };
	struct pollfd listener = { .events = POLLIN };
	struct loop *loop = loop_new();
	struct addrinfo *to;
	int errnum = 0, connections = 0;
	char port[16];

	(void)state;
	snprintf(port, sizeof port, "%d", loopback_listen(0, &listener.fd));
	assert_int_equal(getaddrinfo("127.0.0.1", port, &hints, &to), 0);
	dial_new(loop, to, &how, on_dialled, &errnum);
	loop_run(loop);
	assert_int_equal(errnum, ENOMSG);
	for (; poll(&listener, 1, 0) == 1; connections++)
		close(accept(listener.fd, NULL, NULL));
	assert_in_range(connections, 2, 3);
	close(listener.fd);
	freeaddrinfo(to);
	loop_free(loop);
}

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(test_silent_machine_is_not_flooded) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
