/* The port that only our own user can use. */
#include "tests/support/unit.h"

#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <unistd.h>

#include "base/loopback.h"

static void
client_is_accepted(const char *address)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST, .ai_socktype = SOCK_STREAM };
	struct pollfd listener = { .events = POLLIN };
	struct addrinfo *to;
	char port[16];
	long user;

	snprintf(port, sizeof port, "%d", loopback_listen(0, &listener.fd));
	assert_int_equal(getaddrinfo(address, port, &hints, &to), 0);
	int client = socket(to->ai_family, SOCK_STREAM, 0);

	assert_int_equal(connect(client, to->ai_addr, to->ai_addrlen), 0);
	assert_int_equal(poll(&listener, 1, -1), 1);
	int accepted = loopback_accept(listener.fd, &user);

	assert_true(accepted >= 0);
	close(accepted);
	close(client);
	close(listener.fd);
	freeaddrinfo(to);
}

static void
test_own_user(void **state)
{
	(void)state;
	client_is_accepted("127.0.0.1");
	if (!access("/proc/net/tcp6", R_OK)) /* the kernel has IPv6 */
		client_is_accepted("::ffff:127.0.0.1");
}

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(test_own_user) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
