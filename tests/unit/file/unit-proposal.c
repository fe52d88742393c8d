/* From the survey's rows to a cluster file, for many shapes of site. Every proposal must be read
 * back without an error. */
#include "tests/support/unit.h"

#include <stdio.h>

#include "backends/file/inventory.h"
#include "engine/survey/proposal.h"

#define GIB(n) ((uint64_t)(n) << 30)

static struct findings f;
static struct proposal p;
static struct model m;
static struct err err;

static int
teardown(void **state)
{
	(void)state;
	findings_done(&f);
	proposal_done(&p);
	model_done(&m);
	f = (struct findings){ 0 };
	return 0;
}

/* Rows with '|' for the tab, separated by ';'. */
static void __attribute__((format(printf, 2, 3)))
rows(size_t host, const char *fmt, ...)
{
	char text[2048];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	for (char *c = text; (c = strchr(c, '|'));)
		*c = '\t';
	for (char *rest = text, *row; (row = strsep(&rest, ";"));)
		findings_row(&f, host, row);
}

/* A machine that is reached at 192.0.2.(11 + its index) on eno1, with `more` bare interfaces. */
static void
machine(const char *name, int more)
{
	size_t h = f.hosts.n;

	snprintf(vec_add(&f.hosts)->ssh.host, HOST_SIZE, "192.0.2.%zu", 11 + h);
	rows(h, "host|hostname|%s;host|gateway|192.0.2.1;nic|eno1|192.0.2.%zu/24", name, 11 + h);
	for (int i = 0; i < more; i++)
		rows(h, "nic|eno%d", i + 2);
}

static void
cable(size_t a, const char *a_nic, size_t b, const char *b_nic)
{
	static unsigned beacon;

	rows(b, "beacon|%s|fe80::%x", b_nic, ++beacon);
	rows(a, "hears|%s|fe80::%x", a_nic, beacon);
}

static struct found_target *
nas(const char *portal)
{
	struct found_target *t = findings_target(&f, "iqn.2000-01.com.synology:Box.Target-1");

	str_put(f.portal, sizeof f.portal, portal);
	f.port = 3260;
	vec_push(&t->luns, ((struct found_lun){ 1, GIB(500), true, "", "" }));
	vec_push(&t->luns, ((struct found_lun){ 2, GIB(1), true, "", "" }));
	return t;
}

static void
two_and_a_nas(int more)
{
	machine("kvm-a", more);
	machine("kvm-b", more);
	nas("198.51.100.20");
}

static void
error_fails(void *ctx, int line, const struct err *e)
{
	(void)ctx;
	fail_msg("line %d: %s\n%s", line, e->what, p.text.s);
}

static void
propose(void)
{
	findings_name(&f);
	findings_choose_addresses(&f);
	if (proposal_make(&p, &f, &err))
		fail_msg("%s", err.what);
	model_init(&m);
	assert_int_equal(inventory_scan(&m, p.text.s, p.text.len, error_fails, NULL), 0);
}

static void
refused(const char *words)
{
	findings_name(&f);
	assert_int_equal(proposal_make(&p, &f, &err), E_INPUT);
	assert_non_null(strstr(err.what, words));
}

static void
has(const char *text)
{
	if (!strstr(p.text.s, text))
		fail_msg("'%s' is not in:\n%s", text, p.text.s);
}

/* The first warning with this key, or "". */
static const char *
warning(const char *key)
{
	const struct guess *g;

	vec_each(g, &p.guesses)
		if (!g->value && !strcmp(g->key, key))
			return g->reason;
	return "";
}

static void
test_one_interface(void **state)
{
	(void)state;
	machine("kvm-a", 0);
	machine("kvm-b", 0);
	nas("192.0.2.13");
	rows(0, "seen|192.0.2.14");
	propose();
	has("nic.eno1 = enterprise 192.0.2.12/24 switch\n");
	assert_int_equal(m.networks.n, 1);
	assert_string_equal(m.networks.at[0].gateway, "192.0.2.1");
	assert_string_equal(m.cluster.address, "192.0.2.15");
	assert_string_equal(m.cluster.name, "kvm-cluster");
	assert_true(*warning("network.heartbeat") && *warning("network.storage"));
	assert_int_equal(m.vms.n, 0);
	has("token = 3000\n");
}

static void
test_tco_watchdog(void **state)
{
	(void)state;
	two_and_a_nas(0);
	rows(1, "host|watchdog|iTCO_wdt");
	propose();
	assert_int_equal(m.cluster.watchdog_s, 30);
	assert_int_equal(m.cluster.msgwait_s, 120);
	has("kvm-b has Intel's TCO watchdog");
}

static void
test_tco_watchdog_of_a_guest(void **state)
{
	(void)state;
	two_and_a_nas(0);
	rows(0, "host|watchdog|iTCO_wdt;host|guest|yes");
	propose();
	assert_int_equal(m.cluster.watchdog_s, 15);
	assert_int_equal(m.cluster.msgwait_s, 60);
	assert_null(strstr(p.text.s, "token ="));
}

static void
test_straight_cables(void **state)
{
	(void)state;
	two_and_a_nas(2);
	cable(0, "eno2", 1, "eno2");
	cable(0, "eno3", 1, "eno3");
	rows(0, "hears|eno1|198.51.100.20;hears|eno2|198.51.100.20;host|guest|yes");
	rows(1, "host|bmc|yes;host|bmc_address|192.0.2.13");
	propose();
	assert_null(strstr(p.text.s, "token ="));
	has("agent = fence_ipmilan\n");
	assert_null(strstr(p.text.s, "power_wait"));
	has("nic.eno3 = heartbeat 10.10.10.12/24\nnic.eno2 = storage 198.51.100.12/24\n");
	assert_false(*warning("crossed") || *warning("untested"));
}

static void
test_crossed_cables(void **state)
{
	(void)state;
	two_and_a_nas(2);
	cable(0, "eno2", 1, "eno3");
	cable(0, "eno3", 1, "eno2");
	rows(0, "hears|eno3|198.51.100.20");
	propose();
	has("nic.eno2 = heartbeat 10.10.10.11/24\nnic.eno3 = storage 198.51.100.11/24\n");
	has("nic.eno3 = heartbeat 10.10.10.12/24\nnic.eno2 = storage 198.51.100.12/24\n");
	assert_non_null(strstr(warning("crossed"), "eno2 of kvm-a is connected to eno3 of kvm-b"));
}

static void
test_crossed_cables_with_addresses(void **state)
{
	(void)state;
	two_and_a_nas(0);
	for (size_t h = 0; h < 2; h++)
		rows(h, "nic|eno2|10.1.1.%zu/24;nic|eno3|198.51.100.%zu/24", h + 1, h + 1);
	cable(0, "eno2", 1, "eno3");
	cable(0, "eno3", 1, "eno2");
	propose();
	assert_true(*warning("crossed") && *warning("address"));
}

static void
test_bonds_and_a_bridge(void **state)
{
	(void)state;
	two_and_a_nas(0);
	for (size_t h = 0; h < 2; h++) {
		str_put(f.hosts.at[h].nics[0].bridge, NAME_SIZE, "br0");
		rows(h, "nic|bond0|198.51.100.%zu/25|static|ifupdown||ens1 ens2", h + 1);
		rows(h, "nic|bond1||static|ifupdown||ens3 ens4");
	}
	propose();
	has("nic.bond1 = heartbeat 10.10.10.11/24\nnic.bond0 = storage 198.51.100.1/25\n");
	assert_string_equal(m.hypervisor.switch_name, "br0");
	assert_non_null(strstr(warning("managed"), "bond1 of kvm-a is managed by ifupdown"));
	assert_true(*warning("untested"));
}

static void
test_the_installers_interface(void **state)
{
	(void)state;
	two_and_a_nas(2);
	for (size_t h = 0; h < 2; h++) {
		f.hosts.at[h].nics[0].all[0].dhcp = true;
		str_put(f.hosts.at[h].nics[0].keeper, FOUND_TEXT_SIZE, "ifupdown");
	}
	rows(0, "yields|eno1");
	propose();
	has("nic.eno1 = enterprise 192.0.2.11/24 switch\n");
	assert_non_null(strstr(warning("dhcp"), "11/24 by DHCP, and it will become static"));
	assert_non_null(strstr(warning("managed"), "eno1 of kvm-b is managed by ifupdown"));
	assert_null(strstr(p.text.s, "eno1 of kvm-a is managed"));
}

static void
test_no_storage_server(void **state)
{
	(void)state;
	machine("kvm-a", 2);
	machine("kvm-b", 2);
	refused("shared storage");
}

static void
test_largest_disk_serves(void **state)
{
	(void)state;
	machine("a", 1);
	machine("b", 1);
	machine("c", 1);
	for (size_t h = 0; h < 3; h++)
		rows(h, "host|disk_free|%llu", (h == 1 ? 900ULL : 100ULL) << 30);
	propose();
	assert_int_equal(model_node(&m, "b")->roles, ROLE_STORAGE | ROLE_DC);
	assert_string_equal(m.targets.at[0].portal, "10.10.20.12");
	assert_true(model_lun(&m, "vm")->size == GIB(450));
}

/* As in the lab: SSH arrives at the same private address on each, and nothing else has one. */
static void
test_separate_way_in(void **state)
{
	static const char *const names[] = { "hv-1", "srv-clust", "hv-2" };

	(void)state;
	f.world = WORLD_LAB;
	for (size_t h = 0; h < 3; h++) {
		str_put(vec_add(&f.hosts)->name, NAME_SIZE, names[h]);
		rows(h, "host|entry|10.0.2.15;nic|eth0|10.0.2.15/24");
		for (int i = 1; i <= (h == 1 ? 3 : 6); i++)
			rows(h, "nic|eth%d", i);
	}
	for (size_t h = 0; h < 3; h += 2) {
		cable(h, "eth1", 1, "eth1");
		cable(h, "eth2", 1, "eth1");
		cable(h, "eth4", 1, "eth2");
		cable(h, "eth5", 1, "eth3");
		cable(h, "eth6", 0, "eth3");
	}
	cable(2, "eth3", 0, "eth3");
	propose();
	has("nic.eth1 = enterprise 192.168.1.100/24 manage\n"
	    "nic.eth2 = enterprise 192.168.1.103/24 switch\n"
	    "nic.eth3 = heartbeat 10.10.10.100/24\nnic.eth4 = storage 10.10.20.100/24\n");
	assert_string_equal(m.targets.at[0].node, "srv-clust");
	assert_false(*warning("crossed"));
	assert_null(strstr(p.text.s, "ssh.host"));
}

static void
test_used_luns_are_left_out(void **state)
{
	(void)state;
	two_and_a_nas(0);
	f.targets.at[0].luns.at[0] = (struct found_lun){ 1, GIB(500), false, "ext4", "" };
	propose();
	assert_int_equal(model_lun(&m, "quorum")->number, 2);
	assert_int_equal(model_lun(&m, "vm")->number, 3);
	assert_non_null(strstr(warning("used"), "ext4"));
	assert_non_null(strstr(warning("create"), "LUN 3"));
}

static void
test_portal_without_target(void **state)
{
	(void)state;
	machine("kvm-a", 0);
	machine("kvm-b", 0);
	str_put(f.portal, sizeof f.portal, "192.0.2.20");
	f.port = 3260;
	propose();
	assert_non_null(strstr(warning("no-target"), "offers no target yet"));
	assert_string_equal(m.targets.at[0].portal, "192.0.2.20");
	assert_non_null(model_lun(&m, "quorum"));
}

static void
test_domain_bmc_and_initiators(void **state)
{
	char iqn[IQN_SIZE];

	(void)state;
	two_and_a_nas(0);
	rows(0, "host|domain|Corp.Example;host|directory|yes;host|bmc|yes");
	rows(1, "host|vendor|Dell Inc.;host|bmc|yes;host|bmc_address|192.0.2.13");
	propose();
	assert_int_equal(model_count_role(&m, ROLE_DC), 0);
	has("name = corp.example\n");
	assert_int_equal(m.fences.n, 1);
	has("ip = 192.0.2.13\nlanplus = yes\nusername = root\npassword = ask\n");
	has("password = ask\nipmitool_timeout = 1\npower_wait = 1\n");
	assert_true(*warning("fence.bmc-kvm-a"));
	assert_string_equal(m.cluster.address, "192.0.2.14");
	model_node_iqn(&m, &m.nodes.at[0], iqn);
	assert_string_equal(iqn, "iqn.2026-01.example.corp.kvm-cluster:kvm-a");
	*m.cluster.iqn_prefix = '\0';
	model_node_iqn(&m, &m.nodes.at[0], iqn);
	assert_string_equal(iqn, "iqn.2000-01.com.synology:kvm-a");
}

static void
test_hyperv(void **state)
{
	(void)state;
	f.platform = PLATFORM_HYPERV;
	two_and_a_nas(2);
	rows(0, "host|domain|corp.example;host|directory|yes");
	for (size_t h = 0; h < 2; h++)
		*f.hosts.at[h].gateway = '\0';
	str_put(f.hosts.at[0].ssh.user, NAME_SIZE, "Administrateur");
	propose();
	assert_string_equal(m.domain.user, "Administrateur");
	assert_string_equal(m.networks.at[0].gateway, "192.0.2.254");
	assert_true(*warning("gateway") && model_lun(&m, "vm")->csv);
	assert_string_equal(model_lun(&m, "quorum")->letter, "Q");
}

static void
test_member_of_a_cluster(void **state)
{
	(void)state;
	two_and_a_nas(0);
	rows(1, "host|cluster|old");
	refused("already a member");
	assert_non_null(strstr(err.hint, "adopt"));
}

static void
test_default_names_and_malformed_rows(void **state)
{
	(void)state;
	machine("debian", 0);
	machine("debian", 0);
	nas("192.0.2.20");
	rows(0, "nic|a = b;nic|x\n[vm y];nic|;host|domain|a b\n[vm z];host|directory|yes;;link|no");
	rows(1, "host|vendor|\033[2J\n[vm x];host|bmc|yes;host|bmc_address|1 2;host|memory|-1");
	assert_null(findings_target(&f, "iqn.2000-01.x:a\n[vm w]"));
	propose();
	assert_string_equal(m.nodes.at[1].name, "node-2");
	assert_int_equal(f.hosts.at[0].nnics, 1);
	assert_int_equal(m.vms.n + m.fences.n, 0);
	assert_null(strchr(f.hosts.at[1].vendor, '\033'));
}

static void
test_existing_hyperv_switch(void **state)
{
	(void)state;
	f.platform = PLATFORM_HYPERV;
	two_and_a_nas(0);
	f.hosts.at[0].nnics = 0;
	rows(0, "nic|vEthernet (Management)|192.0.2.11/24|static||SET");
	rows(1, "host|vswitch|Guests");
	propose();
	has("nic.vEthernet (Management) = enterprise 192.0.2.11/24 manage\n");
	has("nic.eno1 = enterprise 192.0.2.12/24 manage\n");
	assert_string_equal(m.hypervisor.switch_name, "SET");
	assert_non_null(strstr(warning("hypervisor.switch"), "kvm-b is named Guests"));
}

/* ---- generated sites ---- */

enum { LAN, SAN, BEAT, TRUNK, SPARE, CARDS, SITES = 400 };

struct site {
	size_t hosts;
	char name[CARDS][8];
	int order[CARDS];
	unsigned entry; /* SSH arrives at: 0 the LAN's IPv4, 1 its IPv6, 2 a tunnel */
	bool tested, one_switch, trunk, spare, old_subnet, alias, nat, route;
	bool beat_has_addresses, beat_is_vlan;
};

static unsigned seed;

static unsigned
draw(unsigned n)
{
	seed = seed * 1103515245 + 12345;
	return (seed >> 16) % n;
}

static void
site_draw(struct site *s)
{
	bool *flags[] = { &s->tested, &s->one_switch, &s->trunk, &s->spare, &s->old_subnet,
			  &s->alias, &s->nat, &s->route, &s->beat_has_addresses, &s->beat_is_vlan };

	for (size_t i = 0; i < sizeof flags / sizeof *flags; i++)
		*flags[i] = draw(2);
	s->beat_is_vlan &= s->trunk && s->beat_has_addresses;
	s->hosts = 2 + draw(3);
	s->entry = draw(3);
	for (int i = 0; i < CARDS; i++) {
		unsigned other = draw((unsigned)i + 1);

		s->order[i] = s->order[other];
		s->order[other] = i;
	}
	for (int i = 0; i < CARDS; i++)
		snprintf(s->name[s->order[i]], sizeof *s->name, "eth%c", '0' + i);
}

static void
site_machine(const struct site *s, size_t h)
{
	static const char *const entries[] = { "192.0.2.", "2001:db8::", "100.64.0." };
	const char *lan = s->name[LAN];
	size_t n = 11 + h;

	snprintf(vec_add(&f.hosts)->ssh.host, HOST_SIZE, "kvm%zu.example", h);
	rows(h, "host|entry|%s%zu;host|gateway|192.0.2.1", entries[s->entry], n);
	for (int i = 0; i < CARDS; i++)
		if ((s->order[i] != TRUNK || s->trunk) && (s->order[i] != SPARE || s->spare))
			rows(h, "nic|eth%d;link|eth%d|up|%u", i, i, 1000 << draw(5));
	if (s->old_subnet)
		rows(h, "address|%s|203.0.113.%zu/24", lan, n);
	rows(h, "address|%s|192.0.2.%zu/24;address|%s|2001:db8::%zu/64", lan, n, lan, n);
	rows(h, "address|%s|198.51.100.%zu/25", s->name[SAN], 40 + h);
	if (s->alias)
		rows(h, "address|%s|192.0.2.%zu/24", lan, n + s->hosts);
	if (s->beat_has_addresses)
		rows(h, "address|%s|10.0.0.%zu/29", s->name[BEAT], 1 + h);
	if (s->trunk)
		rows(h, "lower|%s|p1 p2;lower|%s|p2 p1", lan, s->name[TRUNK]);
	if (s->beat_is_vlan)
		rows(h, "lower|%s|p1 p2", s->name[BEAT]);
	if (s->nat && h)
		rows(h, "address||10.10.10.1/24");
	if (s->route && h)
		rows(h, "route|10.10.0.0/16|192.0.2.2");
}

static void
site_build(const struct site *s)
{
	nas("198.51.100.20");
	for (size_t h = 0; h < s->hosts; h++)
		site_machine(s, h);
	for (size_t h = 1; s->tested && h < s->hosts; h++)
		for (int i = 0; i < CARDS; i++)
			cable(0, s->name[i], h, s->name[i]);
	if (s->tested && s->one_switch)
		cable(0, s->name[SAN], 1, s->name[LAN]);
}

static void
site_expects(unsigned number, bool holds, const char *what)
{
	if (!holds)
		fail_msg("site %u: not true: %s\n%s", number, what, p.text.s);
}

static bool
proposes(const char *nic, const char *rest)
{
	CLEANUP(freep) char *line = xasprintf("nic.%s = %s", nic, rest);

	return strstr(p.text.s, line);
}

static void
first_line_note(void *first, enum proposal_line kind, const char *text)
{
	(void)text;
	if (*(int *)first < 0)
		*(int *)first = (int)kind;
}

static void
site_judge(const struct site *s, unsigned n)
{
	size_t taken = 10 + s->hosts * (1 + s->alias);
	bool spare_wins = s->beat_is_vlan && s->spare;
	int first = -1;

	site_expects(n, proposes(s->name[LAN], "enterprise 192.0.2.12/24"), "the LAN is kept");
	site_expects(n, strstr(p.text.s, "gateway = 192.0.2.1\n"), "the gateway is kept");
	site_expects(n, proposes(s->name[SAN], "storage 198.51.100.41/25"), "storage is kept");
	site_expects(n, m.networks.n == 3 && !proposes(s->name[TRUNK], ""), "the trunk is spared");
	if (spare_wins)
		site_expects(n, proposes(s->name[SPARE], "heartbeat"), "a separate cable wins");
	else if (s->beat_has_addresses)
		site_expects(n, proposes(s->name[BEAT], "heartbeat 10.0.0.2/29"), "addresses win");
	site_expects(n, (ipv4_parse(m.cluster.address, NULL) & 255) > taken, "a free address");
	site_expects(n, !s->nat || !strstr(p.text.s, " 10.10.10."), "no subnet of a bridge");
	site_expects(n, !s->route || !strstr(p.text.s, " 10.10."), "no routed subnet");
	site_expects(n, !*warning("shared-cable") != (s->beat_is_vlan && !s->spare), "cables");
	site_expects(n, !*warning("shared-switch") != (s->tested && s->one_switch), "one switch");
	site_expects(n, !*warning("address") && !*warning("crossed"), "no false warning");
	proposal_describe(&p, &f, 80, first_line_note, &first);
	site_expects(n, first == PROPOSAL_WARNING, "warnings come first");
}

static void
test_generated_sites(void **state)
{
	for (unsigned n = 1; n <= SITES; n++) {
		struct site s = { 0 };

		teardown(state);
		seed = n;
		f.platform = draw(2) ? PLATFORM_LINUX : PLATFORM_HYPERV;
		site_draw(&s);
		site_build(&s);
		propose();
		site_judge(&s, n);
	}
}

#define CASE(name) cmocka_unit_test_teardown(test_##name, teardown)

int
main(void)
{
	const struct CMUnitTest tests[] = {
		CASE(one_interface), CASE(straight_cables), CASE(crossed_cables),
		CASE(crossed_cables_with_addresses), CASE(bonds_and_a_bridge),
		CASE(the_installers_interface),
		CASE(no_storage_server), CASE(largest_disk_serves), CASE(separate_way_in),
		CASE(used_luns_are_left_out), CASE(portal_without_target),
		CASE(domain_bmc_and_initiators), CASE(hyperv), CASE(member_of_a_cluster),
		CASE(default_names_and_malformed_rows), CASE(existing_hyperv_switch),
		CASE(tco_watchdog), CASE(tco_watchdog_of_a_guest), CASE(generated_sites),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
