/* Checks of single settings that go beyond their type: used by the field table. */
#include "engine/model/fieldcheck.h"

#include <stdbool.h>
#include <string.h>

#include "base/nls.h"
#include "base/str.h"
#include "engine/model/address.h"
#include "engine/model/field.h"
#include "engine/model/hyperv.h"
#include "engine/model/setting.h"
#include "engine/model/upload.h"

#define DIGITS "0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

static bool
text_is_made_of(const char *text, const char *allowed)
{
	return text[0] && !text[strspn(text, allowed)];
}

/* Its names are as another tool gave them: with their domain, with '_', of any length. */
static bool
is_adopted_name(const struct model *m, const char *text)
{
	return m && m->cluster.adopted && setting_is_word(text);
}

int
check_label(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)object;
	if (is_adopted_name(m, text))
		return 0;
	if (strlen(text) <= 63 && text_is_made_of(text, LETTERS DIGITS "-") &&
	    text[strspn(text, DIGITS)] && text[0] != '-' && !str_ends(text, "-"))
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not a short host name"), text);
	err_hint(err, _("Use letters, digits and '-' only, at most 63, without the domain."));
	return E_INPUT;
}

int
check_netbios(const struct model *m, const void *object, const char *text, struct err *err)
{
	if (check_label(m, object, text, err))
		return E_INPUT;
	if (strlen(text) <= 15 || is_adopted_name(m, text))
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is longer than the 15 characters of a NetBIOS name"),
		text);
	err_hint(err, _("Choose a shorter name."));
	return E_INPUT;
}

int
check_domain(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (strchr(text, '.') && !strchr(text, ':') && strlen(text) < 190)
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not the DNS name of a domain"), text);
	err_hint(err,
		 _("Use a name with a dot, such as cluster.lan, of fewer than 190 characters."));
	return E_INPUT;
}

int
check_hosts(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (text_is_made_of(text, LETTERS DIGITS "-.: ") && text[0] != '-' && !strstr(text, " -"))
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not a list of host names or addresses"), text);
	err_hint(err, _("Separate them with spaces, as in: ntp1.example.org 192.0.2.1"));
	return E_INPUT;
}

int
check_word(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (text_is_made_of(text, LETTERS DIGITS "-_.+/") && text[0] != '-' && text[0] != '/')
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not a single word"), text);
	err_hint(err, _("Use letters, digits, '-', '_' and '.' only."));
	return E_INPUT;
}

int
check_letter(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (strlen(text) == 1 && text_is_made_of(text, "DEFGHIJKLMNOPQRSTUVWXYZ"))
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not a drive letter"), text);
	err_hint(err, _("Use a letter from D to Z."));
	return E_INPUT;
}

int
check_serial(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (strlen(text) <= 36 && text_is_made_of(text, LETTERS DIGITS "-"))
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not a serial number"), text);
	err_hint(err, _("Use at most 36 letters, digits and '-', or leave it out."));
	return E_INPUT;
}

int
check_subnet(const struct model *m, const void *object, const char *text, struct err *err)
{
	struct addr a;

	(void)m;
	(void)object;
	if (!addr_parse(text, &a) || a.prefix < 0)
		return 0; /* the type says so */
	if (a.prefix > 0 && addr_host_bits(&a, a.prefix, 0))
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is an address, not a subnet"), text);
	err_hint(err, _("Write the network address, such as 192.168.1.0/24."));
	return E_INPUT;
}

int
check_sectors(const struct model *m, const void *object, const char *text, struct err *err)
{
	uint64_t bytes;

	(void)m;
	(void)object;
	if (!size_parse(text, &bytes) || bytes % 4096 == 0)
		return 0;
	err_set(err, E_INPUT, _("'%.80s' is not a multiple of 4096 bytes"), text);
	err_hint(err, _("Write it in MiB or GiB."));
	return E_INPUT;
}

int
check_id(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (setting_is_word(text))
		return 0;
	return setting_reject(err, _("Use letters, digits, '-', '_' and '.' only."), _("'%.80s' is not a single word"),
			      text);
}

int
check_agent(const struct model *m, const void *object, const char *text, struct err *err)
{
	if (str_starts(text, "fence_"))
		return check_id(m, object, text, err);
	return setting_reject(err, _("Agent names begin with fence_, such as fence_ipmilan."),
			      _("'%.80s' is not a fence agent"), text);
}

int
check_processors(const struct model *m, const void *object, const char *text, struct err *err)
{
	uint64_t n;

	(void)m;
	(void)object;
	if (*text != '0' && str_to_u64(text, &n) && n <= 255)
		return 0;
	return setting_reject(err, _("Write a number from 1 to 255."), _("'%.80s' is not a number of processors"), text);
}

int
check_shutdown(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)object;
	(void)text; /* notation_add() has checked it */
	if (m && m->cluster.adopted && m->cluster.platform == PLATFORM_LINUX)
		return setting_reject(err, _("Set the time-out of the resource's stop operation."),
				      _("shutdown_timeout has no effect in an adopted cluster"));
	return 0;
}

int
check_disk_limit(const struct model *m, const void *object, const char *text, struct err *err)
{
	uint64_t bytes;

	(void)object;
	if (m && m->cluster.adopted)
		return setting_reject(err, _("Use the tools that built the cluster."),
				      _("disk_limit has no effect in an adopted cluster"));
	if (size_parse(text, &bytes) && (!bytes || (bytes >= 256 << 10 && bytes <= 1ULL << 40)))
		return 0;
	return setting_reject(err, _("Write a size from 256 KiB to 1 TiB, such as 50 MiB."),
			      _("'%.80s' is not a disk limit"), text);
}

/* What libvirt calls modes would be written as a model that no node has. */
int
check_cpu(const struct model *m, const void *object, const char *text, struct err *err)
{
	if (!word_in("host host-model host-passthrough maximum", text))
		return check_id(m, object, text, err);
	return setting_reject(err,
			      _("Remove the line: a new VM gets the best model that all nodes support."),
			      _("'%s' is not a CPU model: it depends on the CPU of one node"),
			      text);
}

int
check_disk_item(const char *name, const char *text, struct err *err)
{
	uint64_t bytes;

	(void)name;
	if (*text == '/' || hyperv_is_path(text) || upload_is_named(text))
		return 0;
	if (size_parse(text, &bytes) && bytes >= 1 << 20 && bytes <= UINT64_C(1) << 50)
		return check_sectors(NULL, NULL, text, err);
	return setting_reject(err,
			      _("Write a size such as 20 GiB, or a path such as /srv/data.vmdk."),
			      _("'%.80s' is neither a size nor the path of an image"), text);
}

/* There must be room for a colon and the longest name of a node. */
int
check_iqn_prefix(const struct model *m, const void *object, const char *text, struct err *err)
{
	(void)m;
	(void)object;
	if (str_starts(text, "iqn.") && !strchr(text, ':') && strlen(text) < IQN_SIZE - NAME_SIZE)
		return 0;
	return setting_reject(err,
			      _("Write the part before the colon, such as iqn.2026-01.lan.cluster."),
			      _("'%.80s' is not an IQN prefix"), text);
}
