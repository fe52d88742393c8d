/* Each table has as many columns as bascule-step(5) names. */
#include "tests/support/unit.h"

#include "engine/plan/param.h"
#include "engine/plan/paramtable.h"
#include "tests/support/tiny.h"

static size_t
columns(const char *line, char separator)
{
	size_t n = 1;

	for (; *line && *line != '\n'; line++)
		n += *line == separator;
	return n;
}

static void
test_columns(void **state)
{
	(void)state;
	tiny_model(&model, TINY_HEAD TINY_N2 "link.bond0 = bond d e\n"
		   "nic.bond0 = x 10.3.0.3/24\n"
		   "[network x]\nuse = heartbeat\nsubnet = 10.3.0.0/24\nmtu = 9000\nmigration = yes\n"
		   "[vm m]\nlun = v\nmemory = 64 MiB\ndisk.data = 1 GiB\nresource = r\n"
		   "offline_action = save\nimage = /srv/m.qcow2\nprefer = n1\n"
		   "cloud_init = admin:/srv/user-data\n"
		   "[target san]\nkind = attached\n"
		   "[lun fc]\ntarget = san\nwwid = 5000000000000001\nsize = 1 GiB\n"
		   "[backup]\nrepository = /mnt/backups\n"
		   "[fence f]\nagent = fence_ipmilan\nnode = n1\nip = 127.0.0.1\n");
	for (const struct param *p = param_tables; p->id; p++) {
		CLEAN_STR text = STR_INIT(65536);
		const char *node = strcmp(p->id, "node.portals") ? "n2" : "srv";

		assert_int_equal(param_text(&model, model_node(&model, node), NULL, NULL,
					    model.vms.at, p->id, &text, NULL), 0);
		if (columns(str_text(&text), '\t') != columns(p->columns, ' '))
			fail_msg("%s has not the columns '%s':\n%s", p->id, p->columns,
				 str_text(&text));
	}
	model_done(&model);
}

int
main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(test_columns) };

	return cmocka_run_group_tests(tests, NULL, NULL);
}
