/* The rows of the survey become findings: see findings.h. */
#include "engine/survey/findings.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <strings.h>
#include <sys/socket.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/model/address.h"
#include "engine/model/field.h"

enum { FIELDS_MAX = 8, SEEN_MAX = 8192, LINKS_MAX = 65536, COMPUTER_NAME_MAX = 15 };

/* The fields of the rows, after their kind. */
enum { ROW_KIND, ROW_FIRST };
enum { HOST_KEY = ROW_FIRST, HOST_VALUE };
enum { ROUTE_SUBNET = ROW_FIRST, ROUTE_GATEWAY };
enum { DISK_WWID = ROW_FIRST, DISK_BYTES, DISK_CONTENT };
enum { SEEN_ADDRESS = ROW_FIRST };
/* These rows begin with an interface. A row "address" has the first three fields of "nic". */
enum { NIC_NAME = ROW_FIRST, NIC_ADDRESS, NIC_ORIGIN, NIC_KEEPER, NIC_BRIDGE, NIC_MEMBERS };
enum { LOWER_NIC = NIC_NAME, LOWER_PORTS };
enum { LINK_ROW_NIC = NIC_NAME, LINK_ROW_CARRIER, LINK_ROW_MBPS };
enum { BEACON_NIC = NIC_NAME, BEACON_ADDRESS };
enum { HEARS_NIC = NIC_NAME, HEARS_ADDRESS };

uint32_t
ipv4_parse(const char *text, int *ret_prefix)
{
	struct addr a;

	if (!addr_parse(text, &a) || a.family != AF_INET || !addr_is_unicast(&a))
		return 0;
	if (ret_prefix)
		*ret_prefix = a.prefix;
	return (uint32_t)a.bytes[0] << 24 | (uint32_t)a.bytes[1] << 16 |
	       (uint32_t)a.bytes[2] << 8 | a.bytes[3];
}

void
ipv4_print(uint32_t a, int prefix, char out[ADDR_SIZE])
{
	snprintf(out, ADDR_SIZE, "%u.%u.%u.%u/%d", a >> 24, a >> 16 & 255, a >> 8 & 255, a & 255,
		 prefix);
	if (prefix < 0)
		*strchr(out, '/') = '\0';
}

bool
ipv4_same_subnet(uint32_t a, uint32_t b, int prefix)
{
	return a && b && prefix > 0 && !((a ^ b) >> (32 - prefix));
}

void
findings_done(struct findings *f)
{
	struct found_target *t;

	vec_each(t, &f->targets)
		vec_free(&t->luns);
	vec_free(&f->targets);
	vec_free(&f->disks);
	vec_free(&f->hosts);
	vec_free(&f->links);
	vec_free(&f->seen);
	vec_free(&f->subnets);
}

/* ---- rows ---- */

void
found_text_put(char *to, size_t size, const char *text)
{
	CLEAN_STR clean = STR_INIT(4096);
	size_t n;

	text_clean(&clean, text, strlen(text), false);
	for (n = clean.len; n >= size;)
		n = text_back(clean.s, n);
	snprintf(to, size, "%.*s", (int)n, str_text(&clean));
}

enum value_type { VALUE_TEXT, VALUE_IP, VALUE_ADDRESS, VALUE_DOMAIN, VALUE_NUMBER, VALUE_FLAG };

#define KEY(member, type) { #member, offsetof(struct found_host, member), type }
static const struct {
	const char *key;
	size_t offset;
	enum value_type type;
} host_keys[] = {
	KEY(hostname, VALUE_TEXT), KEY(system, VALUE_TEXT), KEY(vendor, VALUE_TEXT),
	KEY(watchdog, VALUE_TEXT), KEY(cluster, VALUE_TEXT), KEY(dns, VALUE_TEXT),
	KEY(entry, VALUE_IP), KEY(gateway, VALUE_ADDRESS), KEY(bmc_address, VALUE_ADDRESS),
	KEY(domain, VALUE_DOMAIN), KEY(memory, VALUE_NUMBER), KEY(disk_free, VALUE_NUMBER),
	KEY(directory, VALUE_FLAG), KEY(virtualization, VALUE_FLAG), KEY(guest, VALUE_FLAG),
	KEY(bmc, VALUE_FLAG),
};

/* True if the cluster file would take this text for the setting. */
static bool
setting_takes(const char *id, const char *text)
{
	const struct field *field = field_find(id);
	struct err err = { 0 };
	struct model m;

	model_init(&m);
	field_set(field, &m, section_add(&m, field->section, "x"), text, &err);
	model_done(&m);
	return *text && !err.code;
}

static void
domain_put(char *to, const char *value)
{
	if (!str_put(to, FOUND_TEXT_SIZE, value) || !setting_takes("domain.name", value))
		*to = '\0';
	for (; *to; to++)
		*to = (char)tolower((unsigned char)*to);
}

static void
host_row(struct found_host *h, const char *key, const char *value)
{
	struct addr a;

	if (!strcmp(key, "vswitch") && setting_takes("hypervisor.switch", value))
		found_text_put(h->vswitch, sizeof h->vswitch, value);
	for (size_t i = 0; i < sizeof host_keys / sizeof *host_keys; i++) {
		void *member = (char *)h + host_keys[i].offset;
		enum value_type type = host_keys[i].type;

		if (strcmp(host_keys[i].key, key) != 0)
			continue;
		if (type == VALUE_FLAG)
			*(bool *)member = !strcmp(value, "yes");
		else if (type == VALUE_NUMBER && !str_to_u64(value, member))
			*(uint64_t *)member = 0;
		else if (type == VALUE_ADDRESS && ipv4_parse(value, NULL))
			ipv4_print(ipv4_parse(value, NULL), -1, member);
		else if (type == VALUE_IP && addr_parse(value, &a))
			str_put(member, ADDR_SIZE, value);
		else if (type == VALUE_DOMAIN)
			domain_put(member, value);
		else if (type == VALUE_TEXT)
			found_text_put(member, FOUND_TEXT_SIZE, value);
	}
}

static struct found_nic *
nic_find(struct found_host *h, const char *name)
{
	for (size_t i = 0; i < h->nnics; i++)
		if (!strcmp(h->nics[i].name, name))
			return &h->nics[i];
	return NULL;
}

static void
nic_row(struct found_host *h, const char *const *field)
{
	struct found_nic nic = { .dhcp = !strcmp(field[NIC_ORIGIN], "dhcp") };
	struct node trial = { 0 };
	struct err err = { 0 };

	found_text_put(nic.name, sizeof nic.name, field[NIC_NAME]);
	if (h->nnics == FOUND_NICS_MAX || strcmp(nic.name, field[NIC_NAME]) != 0 ||
	    nic_find(h, nic.name) || field_set_nic(&trial, nic.name, "x", &err))
		return;
	found_text_put(nic.keeper, sizeof nic.keeper, field[NIC_KEEPER]);
	if (setting_takes("hypervisor.switch", field[NIC_BRIDGE]))
		found_text_put(nic.bridge, sizeof nic.bridge, field[NIC_BRIDGE]);
	found_text_put(nic.members, sizeof nic.members, field[NIC_MEMBERS]);
	h->nics[h->nnics++] = nic;
}

static void
seen_add(struct findings *f, const char *address)
{
	if (f->seen.n < SEEN_MAX && ipv4_parse(address, NULL))
		vec_push(&f->seen, ipv4_parse(address, NULL));
}

/* A route that is wider than any private range is a default route in disguise. */
static void
subnet_add(struct findings *f, const char *text)
{
	struct found_address subnet = { 0 };

	subnet.address = ipv4_parse(text, &subnet.prefix);
	if (subnet.prefix < 0 || subnet.prefix == 32)
		seen_add(f, text);
	else if (subnet.prefix >= 8 && f->subnets.n < SEEN_MAX)
		vec_push(&f->subnets, subnet);
}

static void
address_use(struct found_nic *nic, const struct found_address *a)
{
	ipv4_print(a->address, a->prefix, nic->address);
	nic->dhcp = a->dhcp;
}

static void
address_row(struct findings *f, struct found_host *h, const char *const *field)
{
	struct found_address a = { .dhcp = !strcmp(field[NIC_ORIGIN], "dhcp") };
	struct found_nic *nic = nic_find(h, field[NIC_NAME]);
	struct addr own, entry;

	seen_add(f, field[NIC_ADDRESS]);
	subnet_add(f, field[NIC_ADDRESS]);
	if (!nic || !addr_parse(field[NIC_ADDRESS], &own))
		return;
	if (addr_parse(*h->entry ? h->entry : h->ssh.host, &entry) && addr_equal(&own, &entry))
		nic->is_entry = true;
	a.address = ipv4_parse(field[NIC_ADDRESS], &a.prefix);
	if (!a.address || a.prefix <= 0 || nic->nall == FOUND_ADDRESSES_MAX)
		return;
	for (size_t i = 0; i < nic->nall; i++)
		if (nic->all[i].address == a.address)
			return;
	nic->all[nic->nall++] = a;
	address_use(nic, &nic->all[0]);
}

static void
hears_row(struct findings *f, size_t host, struct found_nic *nic, const char *address)
{
	int from = (int)host * FOUND_NICS_MAX + (int)(nic - f->hosts.at[host].nics);
	struct addr heard, beacon;

	if (!addr_parse(address, &heard))
		return;
	nic->hears_portal |= !strcmp(address, f->portal);
	for (size_t h = 0; h < f->hosts.n; h++)
		for (size_t i = 0; i < f->hosts.at[h].nnics; i++) {
			struct found_link link = { from, (int)(h * FOUND_NICS_MAX + i) };

			if (addr_parse(f->hosts.at[h].nics[i].beacon, &beacon) &&
			    addr_equal(&beacon, &heard) && f->links.n < LINKS_MAX)
				vec_push(&f->links, link);
		}
}

void
findings_row(struct findings *f, size_t host, char *row)
{
	struct found_host *h = &f->hosts.at[host];
	const char *field[FIELDS_MAX];
	struct addr a;

	for (size_t i = 0; i < FIELDS_MAX; i++)
		field[i] = row ? strsep(&row, "\t") : "";
	struct found_nic *nic = nic_find(h, field[NIC_NAME]);
	if (!strcmp(field[ROW_KIND], "host")) {
		host_row(h, field[HOST_KEY], field[HOST_VALUE]);
	} else if (!strcmp(field[ROW_KIND], "nic")) {
		nic_row(h, field);
		address_row(f, h, field);
	} else if (!strcmp(field[ROW_KIND], "address")) {
		address_row(f, h, field);
	} else if (!strcmp(field[ROW_KIND], "route")) {
		subnet_add(f, field[ROUTE_SUBNET]);
		seen_add(f, field[ROUTE_GATEWAY]);
	} else if (!strcmp(field[ROW_KIND], "disk")) {
		findings_disk(f, host, field[DISK_WWID], field[DISK_BYTES], field[DISK_CONTENT]);
	} else if (!strcmp(field[ROW_KIND], "seen")) {
		seen_add(f, field[SEEN_ADDRESS]);
	} else if (nic && !strcmp(field[ROW_KIND], "lower")) {
		found_text_put(nic->ports, sizeof nic->ports, field[LOWER_PORTS]);
	} else if (nic && !strcmp(field[ROW_KIND], "yields")) {
		nic->yields = true;
	} else if (nic && !strcmp(field[ROW_KIND], "link")) {
		nic->carrier = !strcmp(field[LINK_ROW_CARRIER], "up")	  ? CARRIER_UP
			       : !strcmp(field[LINK_ROW_CARRIER], "none") ? CARRIER_NONE
									  : CARRIER_UNKNOWN;
		if (!str_to_u64(field[LINK_ROW_MBPS], &nic->mbps))
			nic->mbps = 0;
	} else if (nic && !strcmp(field[ROW_KIND], "beacon")) {
		if (addr_parse(field[BEACON_ADDRESS], &a) && addr_is_link_local(&a) && a.prefix < 0)
			str_put(nic->beacon, sizeof nic->beacon, field[BEACON_ADDRESS]);
	} else if (nic && !strcmp(field[ROW_KIND], "hears")) {
		hears_row(f, host, nic, field[HEARS_ADDRESS]);
	}
}

struct found_target *
findings_target(struct findings *f, const char *iqn)
{
	if (strpbrk(iqn, " ,") || !setting_takes("target.iqn", iqn))
		return NULL;
	struct found_target *t = vec_add(&f->targets);
	str_put(t->iqn, sizeof t->iqn, iqn);
	return t;
}

/* ---- interfaces ---- */

static bool
nic_reaches(const struct found_nic *nic, uint32_t address)
{
	for (size_t i = 0; i < nic->nall; i++)
		if (ipv4_same_subnet(nic->all[i].address, address, nic->all[i].prefix))
			return true;
	return false;
}

bool
found_nic_reaches(const struct found_nic *nic, const char *address)
{
	return nic_reaches(nic, ipv4_parse(address, NULL));
}

bool
found_nics_share_port(const struct found_nic *a, const struct found_nic *b)
{
	if (!a || !b || (!*a->ports && !*b->ports))
		return false;
	CLEANUP(freep) char *ports = xstrdup(*a->ports ? a->ports : a->name);

	for (char *rest = ports, *port; (port = strsep(&rest, " "));)
		if (*port && word_in(*b->ports ? b->ports : b->name, port))
			return true;
	return false;
}

/* The address of SSH comes first, then the gateway's subnet, the portal's, and the most common. */
static int
address_rank(const struct findings *f, const struct found_host *h, const struct found_address *a)
{
	const struct found_host *other;
	int rank = 0;

	if (a->address == ipv4_parse(*h->entry ? h->entry : h->ssh.host, NULL))
		return INT_MAX;
	if (ipv4_same_subnet(a->address, ipv4_parse(h->gateway, NULL), a->prefix))
		return INT_MAX - 1;
	if (ipv4_same_subnet(a->address, ipv4_parse(f->portal, NULL), a->prefix))
		return INT_MAX - 2;
	vec_each(other, &f->hosts)
		for (size_t i = 0; i < other->nnics; i++)
			rank += nic_reaches(&other->nics[i], a->address);
	return rank;
}

void
findings_choose_addresses(struct findings *f)
{
	struct found_host *h;

	vec_each(h, &f->hosts)
		for (struct found_nic *nic = h->nics; nic < h->nics + h->nnics; nic++) {
			const struct found_address *best = nic->all;

			for (size_t i = 1; i < nic->nall; i++)
				if (address_rank(f, h, &nic->all[i]) > address_rank(f, h, best))
					best = &nic->all[i];
			if (nic->nall)
				address_use(nic, best);
		}
}

/* ---- names ---- */

static void
short_name(const char *text, char out[NAME_SIZE])
{
	snprintf(out, NAME_SIZE, "%.*s", (int)strcspn(text, "."), text);
	for (; *out; out++)
		*out = (char)tolower((unsigned char)*out);
}

/* A name that several machines have is an installer's default. */
static bool
name_is_usable(const struct findings *f, const struct found_host *h, const char *name)
{
	const struct found_host *other;
	char its[NAME_SIZE];

	if (!isalpha((unsigned char)*name) || strlen(name) > COMPUTER_NAME_MAX ||
	    word_in("localhost console", name) || !setting_takes("node.name", name))
		return false;
	vec_each(other, &f->hosts) {
		short_name(other->hostname, its);
		if (other != h && (!strcmp(its, name) || !strcasecmp(other->name, name)))
			return false;
	}
	return true;
}

void
findings_name(struct findings *f)
{
	struct found_host *h;
	char name[NAME_SIZE];

	vec_each(h, &f->hosts) {
		if (*h->name)
			continue;
		short_name(h->hostname, name);
		if (!name_is_usable(f, h, name))
			short_name(h->ssh.host, name);
		for (unsigned n = 1; !name_is_usable(f, h, name); n++)
			snprintf(name, sizeof name, "node-%u", n);
		str_put(h->name, sizeof h->name, name);
	}
}

/* ---- for a person ---- */

void
size_print_rounded(uint64_t bytes, struct str *out)
{
	uint64_t unit = bytes >= UINT64_C(4) << 30 ? 1 << 30 : 1 << 20;

	size_print((bytes / unit + (bytes % unit >= unit / 2)) * unit, out);
}

static void
value_describe(struct str *out, const char *label, const char *value)
{
	if (!*value)
		return;
	str_add(out, "  ");
	text_pad(out, label, text_width(label) < 18 ? 18 : text_width(label));
	str_addf(out, " %s\n", value);
}

static void
size_describe(struct str *out, const char *label, uint64_t bytes)
{
	CLEAN_STR size = STR_INIT(64);

	if (bytes)
		size_print_rounded(bytes, &size);
	value_describe(out, label, str_text(&size));
}

static void
nic_describe(const struct found_nic *nic, struct str *out)
{
	CLEAN_STR text = STR_INIT(1024);

	str_add(&text, *nic->address ? nic->address : _("no address"));
	if (*nic->address && nic->dhcp)
		str_add(&text, " (DHCP)");
	for (size_t i = 0; i < nic->nall; i++) {
		char other[ADDR_SIZE];

		ipv4_print(nic->all[i].address, nic->all[i].prefix, other);
		if (strcmp(other, nic->address) != 0)
			str_addf(&text, ", %s", other);
	}
	if (nic->carrier != CARRIER_UP)
		str_addf(&text, ", %s",
			 nic->carrier == CARRIER_NONE ? _("no link") : _("disabled"));
	else if (nic->mbps)
		str_addf(&text, ", %llu Mbit/s", (unsigned long long)nic->mbps);
	if (*nic->members)
		str_addf(&text, ", bond (%s)", nic->members);
	value_describe(out, nic->name, str_text(&text));
}

static void
host_describe(const struct found_host *h, struct str *out)
{
	str_addf(out, "%s (%s%s%s)\n", h->name, h->vendor, *h->vendor ? ", " : "", h->system);
	size_describe(out, _("Memory"), h->memory);
	size_describe(out, _("Free disk space"), h->disk_free);
	for (size_t i = 0; i < h->nnics; i++)
		nic_describe(&h->nics[i], out);
	value_describe(out, _("Gateway"), h->gateway);
	value_describe(out, "DNS", h->dns);
	value_describe(out, _("DNS domain"), h->domain);
	value_describe(out, "Watchdog", h->watchdog);
	value_describe(out, "BMC", h->bmc && !*h->bmc_address ? _("no address") : h->bmc_address);
}

void
findings_describe(const struct findings *f, struct str *out)
{
	const struct found_target *t;
	const struct found_host *h;
	const struct found_lun *l;

	vec_each(h, &f->hosts)
		host_describe(h, out);
	vec_each(t, &f->targets) {
		if (*t->iqn)
			str_addf(out, "%s (%s)\n", t->iqn, f->portal);
		else
			str_addf(out, "%s\n", _("Attached disks that all machines see"));
		vec_each(l, &t->luns) {
			CLEANUP(freep) char *label = xasprintf("LUN %u", l->number);
			CLEAN_STR text = STR_INIT(256);

			size_print_rounded(l->size, &text);
			str_addf(&text, ", %s", l->empty ? _("empty") : l->content);
			if (*l->wwid)
				str_addf(&text, ", %s", l->wwid);
			value_describe(out, *l->wwid ? "LUN" : label, str_text(&text));
		}
	}
}
