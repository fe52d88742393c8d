/* The simulated site answers with the rows that real machines would print. Any address is one of
 * its servers, and the second hypervisor has two cables crossed. Without a portal, one machine
 * has large disks, unless the names begin with "san": those machines share an attached array. */
#include "backends/sim/simsite.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { LAN, HEARTBEAT, STORAGE, PORTS };

static const char *const ports[PLATFORM__COUNT][PORTS] = {
	[PLATFORM_LINUX] = { "eno1", "eno2", "eno3" },
	[PLATFORM_HYPERV] = { "NIC1", "NIC2", "NIC3" },
};

static void __attribute__((format(printf, 3, 4)))
say(struct findings *f, size_t host, const char *fmt, ...)
{
	char row[512];
	va_list ap;

	va_start(ap, fmt);
	vsnprintf(row, sizeof row, fmt, ap);
	va_end(ap);
	findings_row(f, host, row);
}

static bool
has_array(const struct findings *f)
{
	return !*f->portal && str_starts(f->hosts.at[0].name, "san");
}

static void
shared_disks_simulate(struct findings *f, size_t h)
{
	say(f, h, "disk\t600c0ff0005e1a7ed000000000000001\t%llu\tempty", 2ULL << 40);
	say(f, h, "disk\t600c0ff0005e1a7ed000000000000002\t%llu\tempty", 1ULL << 30);
	say(f, h, "disk\t600c0ff0005e1a7ed000000000000003\t%llu\tempty", 500ULL << 30);
	say(f, h, "disk\t600c0ff0005e1a7ed000000000000004\t%llu\tgpt", 4ULL << 40);
}

bool
site_is_storage_name(const char *name)
{
	static const char *const starts[] = { "stor", "nas", "srv", "file" };

	for (size_t i = 0; i < sizeof starts / sizeof *starts; i++)
		if (str_starts(name, starts[i]))
			return true;
	return false;
}

/* The last machine, unless an earlier one is named like a storage server. */
static size_t
file_server_find(const struct findings *f)
{
	for (size_t h = 0; h < f->hosts.n; h++)
		if (site_is_storage_name(f->hosts.at[h].name) ||
		    site_is_storage_name(f->hosts.at[h].ssh.host))
			return h;
	return f->hosts.n - 1;
}

static bool
is_file_server(const struct findings *f, size_t host)
{
	return !*f->portal && !has_array(f) && host == file_server_find(f);
}

/* The host that is the n-th hypervisor, from 0. */
static size_t
hypervisor_at(const struct findings *f, size_t n)
{
	for (size_t h = 0; h <= n; h++)
		if (is_file_server(f, h))
			return n + 1;
	return n;
}

static const char *
port_on(const struct findings *f, size_t host, int wire)
{
	bool crossed = host == hypervisor_at(f, 1) && wire != LAN;

	return ports[f->platform][crossed ? HEARTBEAT + STORAGE - wire : wire];
}

/* A machine that was typed by name has that name. */
static void
hostname_simulate(struct findings *f, size_t h)
{
	const char *typed = f->hosts.at[h].ssh.host;

	if (isalpha((unsigned char)*typed) && !strchr(typed, ':'))
		say(f, h, "host\thostname\t%s", typed);
	else if (is_file_server(f, h))
		say(f, h, "host\thostname\tstore");
	else
		say(f, h, "host\thostname\t%s-%c%.0zu",
		    f->platform == PLATFORM_HYPERV ? "hv" : "kvm", (int)('a' + h % 26), h / 26);
}

static void
machine_simulate(struct findings *f, size_t h)
{
	uint32_t own = ipv4_parse(f->hosts.at[h].ssh.host, NULL);
	bool hyperv = f->platform == PLATFORM_HYPERV;
	char lan[ADDR_SIZE], address[ADDR_SIZE];

	if (!own)
		own = ipv4_parse("172.20.5.11", NULL) + (uint32_t)h;
	ipv4_print(own, -1, address);
	ipv4_print(own, -1, lan);
	*strrchr(lan, '.') = '\0';
	hostname_simulate(f, h);
	say(f, h, "host\tvendor\tSIMULATED Dell Inc.");
	say(f, h, "host\tsystem\t%s", hyperv ? "Windows Server 2022" : "Debian GNU/Linux 12");
	say(f, h, "host\tmemory\t%llu",
	    (is_file_server(f, h) ? 8192ULL : SITE_VM_MEMORY_MIB + SITE_OWN_MEMORY_MIB) << 20);
	say(f, h, "host\tdisk_free\t%llu", (is_file_server(f, h) ? 3600ULL : 410ULL) << 30);
	say(f, h, "host\tvirtualization\tyes");
	say(f, h, "host\tentry\t%s", address);
	say(f, h, "host\tgateway\t%s.254", lan);
	say(f, h, "host\tdns\t%s.252 %s.253", lan, lan);
	say(f, h, "host\tdomain\tcorp.example");
	say(f, h, "host\tdirectory\tyes");
	if (has_array(f))
		shared_disks_simulate(f, h);
	say(f, h, "disk\t5000c5005e1a7e%02zx\t%llu\tempty", h, 8ULL << 40); /* its own */
	if (!hyperv) {
		say(f, h, "host\twatchdog\tiTCO_wdt");
		say(f, h, "host\tbmc\tyes");
		say(f, h, "host\tbmc_address\t%s.%zu", lan, 181 + h);
	}
	for (int i = 0; i < PORTS; i++) {
		const char *port = ports[f->platform][i];

		say(f, h, "nic\t%s\t%s/24\tstatic", port, i == LAN ? address : "");
		say(f, h, "link\t%s\t%s\t10000", port, i == LAN ? "up" : "unknown");
	}
	for (int wire = 0; wire < PORTS; wire++)
		say(f, h, "beacon\t%s\tfe80::%zx:%d", port_on(f, h, wire), h + 1, wire);
}

static void
cabling_simulate(struct findings *f, size_t h)
{
	size_t first = hypervisor_at(f, 0);

	for (int wire = 0; wire < PORTS; wire++)
		say(f, h, "link\t%s\tup\t10000", port_on(f, h, wire));
	for (int wire = 0; h != first && wire < PORTS; wire++)
		if (wire == HEARTBEAT && is_file_server(f, h))
			say(f, h, "link\t%s\tnone", port_on(f, h, wire));
		else
			say(f, h, "hears\t%s\tfe80::%zx:%d", port_on(f, h, wire), first + 1, wire);
	say(f, h, "hears\t%s\t%s", port_on(f, h, STORAGE), f->portal);
}

static void
portal_simulate(struct findings *f)
{
	struct found_target *t;

	t = findings_target(f, "iqn.2000-01.com.synology:NAS.Target-1.5e1a7ed");
	vec_push(&t->luns, ((struct found_lun){ 1, 500ULL << 30, true, "", "" }));
	vec_push(&t->luns, ((struct found_lun){ 2, 1ULL << 30, true, "", "" }));
	t = findings_target(f, "iqn.2000-01.com.synology:NAS.Backup.5e1a7ed");
	vec_push(&t->luns, ((struct found_lun){ 1, 2ULL << 40, false, "ext4 backup", "" }));
}

void
site_simulate(struct findings *f, enum site_part part)
{
	if (part == SITE_ARRAY) {
		(void)vec_add(&f->hosts);
		shared_disks_simulate(f, 0);
		findings_share_disks(f);
	}
	for (size_t h = 0; h < f->hosts.n; h++)
		if (part == SITE_MACHINES)
			machine_simulate(f, h);
		else if (part == SITE_CABLING)
			cabling_simulate(f, h);
	if (part != SITE_MACHINES && *f->portal)
		portal_simulate(f);
}
