/* What Windows PowerShell prints around a script's output, cut into pieces of every size. */
#include "tests/support/unit.h"
#include <string.h>
#include "backends/ssh/clixml.h"
#include "backends/ssh/powershell.h"

#define NONCE "0123456789abcdef0123456789abcdef"

static struct powershell_output
output_is(const char *raw, const char *expected)
{
	struct powershell_output o = { 0 };

	for (size_t piece = 1; piece <= strlen(raw); piece++) {
		CLEAN_STR out = STR_INIT(4096);

		powershell_output_init(&o, NONCE);
		for (const char *at = raw; *at; at += strnlen(at, piece))
			powershell_output_feed(&o, at, strnlen(at, piece), &out);
		assert_string_equal(str_text(&out), expected);
	}
	return o;
}

static void
errors_are(const char *raw, const char *expected)
{
	for (size_t piece = 1; piece <= strlen(raw); piece++) {
		CLEAN_STR out = STR_INIT(4096);
		struct clixml x = { 0 };

		for (const char *at = raw; *at; at += strnlen(at, piece))
			clixml_feed(&x, at, strnlen(at, piece), &out);
		assert_string_equal(str_text(&out), expected);
	}
}

/* A job is followed by its offset in bytes, so none may be added or lost. */
static void
reports_leave_the_output_unchanged(void **state)
{
	struct powershell_output o = output_is(
		"#" NONCE " received\r\n#\n#01 a\r\nno line end##" NONCE " exit 75\r\n",
		"#\n#01 a\r\nno line end#");

	(void)state;
	assert_true(o.received && o.exited);
	assert_int_equal(o.status, 75);
}

static void
invalid_reports_do_not_count(void **state)
{
	static const char overlong[] = "#" NONCE " exit 000000000000000000000000000\n";

	(void)state;
	assert_false(output_is("#" NONCE " exit 256\n#" NONCE " exit \n", "").exited);
	assert_false(output_is("#" NONCE " exit 7", "").exited);
	assert_false(output_is("#feed exit 0\n", "#feed exit 0\n").exited);
	assert_false(output_is(overlong, overlong).exited);
}

static void
clixml_becomes_text(void **state)
{
	(void)state;
	errors_are("#< CLIXML\r\nplain <O &lt;\r\n<Objs Version=\"1.1.0.1\" xmlns=\"x\">"
		   "<Obj S=\"progress\" RefId=\"0\"><MS><Obj N=\"a\"></Obj><S N=\"b\">no</S>"
		   "<AV>Preparing</AV><Nil /></MS></Obj>"
		   "<S S=\"Error\">a__x005F_x000A_ &lt;&amp;lt;_x000D__x000A_</S>"
		   "<S S=\"warning\">b_</S></Objs>after\n",
		   "plain <O &lt;\r\na__x000A_ <&lt;\nb_after\n");
}

static void
the_fallback_command_is_short(void **state)
{
	CLEAN_STR command = STR_INIT(4 * WIRE_EXEC_MAX);

	(void)state;
	powershell_command(&command, POWERSHELL_PIPELINE, NONCE);
	assert_in_range(command.len, 100, WIRE_EXEC_MAX - 1);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(reports_leave_the_output_unchanged),
		cmocka_unit_test(invalid_reports_do_not_count),
		cmocka_unit_test(clixml_becomes_text),
		cmocka_unit_test(the_fallback_command_is_short),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
