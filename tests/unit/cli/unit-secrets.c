/* Passwords from a file: what is taken, what is refused, and that no value shows anywhere. */
#include "tests/support/unit.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/redact.h"
#include "base/str.h"
#include "cli/secrets.h"

static char path[] = "/tmp/bascule-secrets.XXXXXX";

static struct secrets *
load(const char *text, size_t n, mode_t mode, struct str *warning, struct err *err)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);

	assert_int_equal(write(fd, text, n), n);
	fchmod(fd, mode);
	close(fd);
	memset(err, 0, sizeof *err);
	return secrets_load(path, warning, err);
}

static void
test_taken(void **state)
{
	static const char text[] = "# passwords\n\n"
				   "chap.nas = long secret 1234  \r\n"
				   "; another remark\n"
				   "domain.admin=a=b#c;d\n"
				   "  odd name\t=\" kept \"\n"
				   "quote = \"\n"
				   "last = no newline";
	CLEAN_STR warning = STR_INIT(1000);
	struct err err;
	struct secrets *s = load(text, sizeof text - 1, 0600, &warning, &err);

	(void)state;
	assert_non_null(s);
	assert_int_equal(warning.len, 0);
	assert_string_equal(secrets_get(s, "chap.nas"), "long secret 1234");
	assert_string_equal(secrets_get(s, "domain.admin"), "a=b#c;d");
	assert_string_equal(secrets_get(s, "odd name"), " kept ");
	assert_string_equal(secrets_get(s, "quote"), "\"");
	assert_string_equal(secrets_get(s, "last"), "no newline");
	assert_null(secrets_get(s, "none"));
	assert_true(redact_finds("xlong secret 1234x", 18));
	assert_null(secrets_free(s));
	assert_null(secrets_get(NULL, "chap.nas"));
}

static void
test_mode_is_told(void **state)
{
	CLEAN_STR warning = STR_INIT(1000);
	struct err err;
	struct secrets *s = load("a = b1234\n", 10, 0640, &warning, &err);

	(void)state;
	assert_non_null(s);
	assert_non_null(strstr(str_text(&warning), "chmod 600"));
	secrets_free(s);
}

static void
test_doubtful_lines(void **state)
{
	static const struct {
		const char *line, *value, *told;
	} cases[] = {
		{ "chap.u = \"'s3cret'\"", "'s3cret'", NULL },
		{ "chap.u = \"l\u2019s3cret\u00a0e\u0301\"", "l\u2019s3cret\u00a0e\u0301", NULL },
		{ "chap.u = été l'#s3cret 日本\r", "été l'#s3cret 日本", NULL },
		{ "# \u201cpasted\u201d\u200b\nchap.u = s3cret", "s3cret", NULL },
		{ "chap.u = \"s3cret # 1\"", "s3cret # 1", NULL },
		{ "export chap.u=s3cret", NULL, ":2: unknown secret name: remove" },
		{ "CHAP.U = s3cret", NULL, ":2: unknown secret name: check" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEAN_STR warning = STR_INIT(1000), text = STR_INIT(1000);
		struct err err;
		struct secrets *s;

		str_addf(&text, "# first\n%s\n", cases[i].line);
		s = load(text.s, text.len, 0600, &warning, &err);
		assert_non_null(s);
		if (cases[i].value)
			assert_string_equal(secrets_get(s, "chap.u"), cases[i].value);
		if (cases[i].told)
			assert_non_null(strstr(str_text(&warning), cases[i].told));
		else
			assert_int_equal(warning.len, 0);
		assert_null(strstr(str_text(&warning), "s3cret"));
		secrets_free(s);
	}
}

static void
test_refused(void **state)
{
	static const struct {
		const char *text;
		size_t n;
		const char *told;
	} cases[] = {
		{ "a = x1234\nhunter2hunter2\n", 25, ":2: " },
		{ " = hunter2hunter2\n", 18, ":1: " },
		{ "hunter2hunter2 =\n", 17, ":1: " },
		{ "a = hunter2hunter2\na = hunter2hunter2\n", 38, ":2: " },
		{ "a = hunter2\0hunter2\n", 20, ":1: this line is not UTF-8" },
	};
	struct err err;

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		assert_null(load(cases[i].text, cases[i].n, 0600, NULL, &err));
		assert_int_equal(err.code, E_INPUT);
		assert_non_null(strstr(err.what, cases[i].told));
		assert_null(strstr(err.what, "hunter2"));
	}
}

static void
test_misleading_lines_are_refused(void **state)
{
	static const char *const cases[][2] = {
		{ "a = hunter2\rb = hunter3\r", "does not end with LF" },
		{ "# old\ra = hunter2", "does not end with LF" },
		{ "# old\u2028a = hunter2", "does not end with LF" },
		{ "a = hunter2\xc2\x85" "b = hunter3", "does not end with LF" },
		{ "a = hunter2 \xe9t\xe9", "not UTF-8" },
		{ "a = hunter2\u200b", "invisible" },
		{ "a = \"hunter\u00ad2\"", "invisible" },
		{ "\ufeffa = hunter2", "invisible" },
		{ "a = hunter2\x1a", "invisible" },
		{ "a = \u201chunter2\u201d", "typographic" },
		{ "a = \"hunter2\u201d", "typographic" },
		{ "a = \u00ab hunter2 \u00bb", "typographic" },
		{ "a = l\u2019hunter2", "typographic" },
		{ "a = 'hunter2'", "single quotes" },
		{ "a = hunter2  # old", "comment" },
		{ "a = \"hunter2\" ; old", "comment" },
		{ "a =\u00a0hunter2", "secret contains a no-break" },
		{ "a = hunter2\u202f!", "secret contains a no-break" },
		{ "a\u00a0= hunter2", "name contains a no-break" },
		{ "a = hunter2e\u0301", "accent" },
	};

	(void)state;
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		CLEAN_STR text = STR_INIT(1000);
		struct err err;

		str_addf(&text, "\ufefffirst = x1234\r\n%s\n", cases[i][0]);
		assert_null(load(text.s, text.len, 0600, NULL, &err));
		assert_int_equal(err.code, E_INPUT);
		assert_non_null(strstr(err.what, ":2: "));
		assert_non_null(strstr(err.what, cases[i][1]));
		assert_null(strstr(err.what, "hunter"));
		assert_null(strstr(err.hint, "hunter"));
	}
}

static void
test_too_long(void **state)
{
	char *big = xcalloc(70000, 1);
	struct err err;

	(void)state;
	memset(big, 'a', 70000);
	assert_null(load(big, 70000, 0600, NULL, &err));
	assert_int_equal(err.code, E_INPUT);
	free(big);
}

static void
test_other_sources(void **state)
{
	struct err err = { .code = 0 };
	char spec[16];
	int fds[2];
	struct secrets *s;

	(void)state;
	assert_null(secrets_load("/tmp", NULL, &err));
	assert_null(secrets_load("/nonexistent", NULL, &err));
	assert_int_equal(err.code, -ENOENT);
	assert_null(secrets_load("fd:", NULL, &err));
	assert_int_equal(err.code, E_INPUT);
	assert_null(secrets_load("fd:-1", NULL, &err));
	assert_null(secrets_load("fd:999", NULL, &err));
	assert_int_equal(pipe(fds), 0);
	assert_int_equal(write(fds[1], "name = from a pipe\n", 19), 19);
	close(fds[1]);
	snprintf(spec, sizeof spec, "fd:%d", fds[0]);
	s = secrets_load(spec, NULL, &err);
	assert_non_null(s);
	assert_string_equal(secrets_get(s, "name"), "from a pipe");
	secrets_free(s);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_taken),   cmocka_unit_test(test_mode_is_told),
		cmocka_unit_test(test_refused), cmocka_unit_test(test_too_long),
		cmocka_unit_test(test_other_sources), cmocka_unit_test(test_doubtful_lines),
		cmocka_unit_test(test_misleading_lines_are_refused),
	};
	int fd = mkstemp(path), failed;

	if (fd < 0)
		return 99;
	close(fd);
	failed = cmocka_run_group_tests(tests, NULL, NULL);
	unlink(path);
	return failed;
}
