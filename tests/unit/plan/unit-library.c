/* A script gets what it needs of the shell library: no less, and little more. */
#include "tests/support/unit.h"

#include <stdio.h>
#include <string.h>
#include "backends/file/catalog.h"
#include "base/paths.h"
#include "base/proc.h"
#include "engine/plan/library.h"

static const char small[] = "# comment\n"
			    ": always\n"
			    "\n"
			    "tab='\t'\n"
			    "list='a\n"
			    "b'\n"
			    "\n"
			    "one() { two; } # of a line\n"
			    "two()\n"
			    "{\n"
			    "\tif :; then { :; }\n"
			    "\n"
			    "\tfi\n"
			    "}\n"
			    "three() {\n"
			    "\techo \"$tab\" three\n"
			    "}\n";

static void
link_small(const char *script, const char *wanted)
{
	CLEAN_STR out = STR_INIT(4096);

	library_link((const char *const[]){ small }, 1, script, &out);
	assert_string_equal(str_text(&out), wanted);
}

static void
test_parts(void **state)
{
	(void)state;
	link_small("", ": always\n");
	link_small("two", ": always\ntwo()\n{\n\tif :; then { :; }\n\n\tfi\n}\n");
	link_small("x=$(one)", ": always\none() { two; } # of a line\ntwo()\n{\n\tif :; then { :; }\n\n\tfi\n}\n");
	link_small("'three'", ": always\ntab='\t'\nlist='a\nb'\nthree() {\n\techo \"$tab\" three\n}\n");
	link_small("ones twos threes $thr", ": always\n");
}

static void
test_two_libraries(void **state)
{
	CLEAN_STR out = STR_INIT(4096);

	(void)state;
	library_link((const char *const[]){ "a() { :; }\nb() { :; }\n", "c() { a; }" }, 2, "c", &out);
	assert_string_equal(str_text(&out), "a() { :; }\nc() { a; }\n");
}

static void
no_mistake(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	fail_msg("%d: %s", line, err->what);
}

/* Does a shell read it, and does it know the function then? */
static bool
shell_takes(const char *script, const char *function)
{
	CLEAN_STR text = STR_INIT(1 << 20);
	CLEAN_STR out = STR_INIT(4096);

	str_addf(&text, "set -e\n%s\ncommand -v %s >/dev/null\n", script, function);
	return proc_run((const char *[]){ "sh", NULL }, str_text(&text), &out, 10000, NULL) == 0;
}

/* Every function of the real library is whole when it comes alone. */
static void
test_real(void **state)
{
	CLEANUP(freep) char *dir = paths_data("steps");
	struct catalog *c = catalog_read_dir(dir, PLATFORM_LINUX, "en", no_mistake, NULL);
	unsigned functions = 0;

	(void)state;
	for (const char *at = c->lib; at; at = strchr(at, '\n')) {
		char name[64];
		CLEAN_STR part = STR_INIT(1 << 20);

		at += *at == '\n';
		if (sscanf(at, "%63[a-z_](", name) != 1 || strncmp(at + strlen(name), "()", 2) != 0)
			continue;
		functions++;
		library_link((const char *const[]){ c->lib, c->job }, 2, name, &part);
		if (!shell_takes(str_text(&part), name))
			fail_msg("%s is not whole:\n%s", name, str_text(&part));
	}
	assert_true(functions >= 50);
	catalog_free(c);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_parts),
		cmocka_unit_test(test_two_libraries),
		cmocka_unit_test(test_real),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
