/* What a form says about a setting besides its value: see fieldguide.h. */
#include "engine/model/fieldguide.h"

#include <stdarg.h>
#include <stdio.h>

#include "base/nls.h"
#include "engine/model/domain.h"
#include "engine/model/notation.h"
#include "engine/model/target.h"

bool
field_among(const struct field *f, const char *ids)
{
	char id[2 * NAME_SIZE];

	snprintf(id, sizeof id, "%s.%s", section_names[f->section], f->key);
	return word_in(ids, id);
}

const char *
field_unit(const struct field *f)
{
	enum duration_unit unit = f->type == FIELD_U32 ? notation_duration(f).unit : DURATION_NONE;

	if (unit == DURATION_MS)
		return "ms";
	return unit == DURATION_SECONDS ? "s" : NULL;
}

bool
field_is_foreign(const struct field *f, const struct model *m)
{
	if (m->cluster.platform == PLATFORM_LINUX)
		return field_among(f, "lun.letter");
	return field_among(f, "cluster.token cluster.watchdog cluster.msgwait cluster.timezone "
			      "quorum.vote node.ssh.sudo");
}

const char *
field_unused(const struct field *f, const struct model *m, const void *object)
{
	bool hyperv = m->cluster.platform == PLATFORM_HYPERV;
	bool nas = f->section == SECTION_TARGET &&
		   ((const struct target *)object)->kind == TARGET_NAS;

	if (f->section == SECTION_TARGET &&
	    ((const struct target *)object)->kind == TARGET_ATTACHED)
		return word_in("name kind state cache", f->key) ? NULL : _("iSCSI only");
	if (field_among(f, "lun.number lun.serial") && lun_is_attached(m, object))
		return _("iSCSI only");
	if (field_among(f, "lun.wwid") && !lun_is_attached(m, object))
		return _("attached only");
	if (field_is_foreign(f, m))
		return hyperv ? _("Linux only") : _("Hyper-V only");
	if (nas && field_among(f, "target.node target.path"))
		return _("not for a NAS");
	if (!nas && field_among(f, "target.cache target.make"))
		return _("NAS only");
	if (domain_mode(m) != DOMAIN_NEW && field_among(f, "domain.forwarder"))
		return _("mode new only");
	if (domain_mode(m) != DOMAIN_EXISTING &&
	    field_among(f, "domain.user domain.ou domain.servers"))
		return _("mode existing only");
	return NULL;
}

/* What the words of the file mean; those that say it themselves are not here. */
static const char *const word_meanings[][2] = {
	{ "dc", N_("dc: domain controller") },
	{ "storage", N_("storage: serves the LUNs") },
	{ "hypervisor", N_("hypervisor: runs VMs") },
	{ "enterprise", N_("enterprise: LAN, clients, SSH") },
	{ "heartbeat", N_("heartbeat: between the nodes") },
	{ "present", N_("present: in the cluster") },
	{ "leaving", N_("leaving: removed, data kept") },
	{ "erased", N_("erased: removed with its data") },
	{ "vm", N_("vm: VM disks") },
	{ "quorum", N_("quorum: against split brain") },
	{ "data", N_("data: served, never formatted") },
	{ "save", N_("save: save memory to disk") },
	{ "shutdown", N_("shutdown: clean shutdown") },
	{ "forced", N_("forced: shut down, else off") },
	{ "off", N_("off: power off") },
	{ "new", N_("new: create the domain") },
	{ "existing", N_("existing: join my domain") },
	{ "none", N_("none: no domain (Linux only)") },
	{ "linux", "Linux" }, { "hyperv", "Hyper-V" },
	{ "nas", "NAS" }, { "windows", "Windows" }, { "starwind", "StarWind" },
	{ "lio", "LIO" }, { "attached", "SAS/FC" },
	{ "synology", "Synology" }, { "qnap", "QNAP" }, { "truenas", "TrueNAS" },
};

const char *
word_label(const char *word)
{
	for (size_t i = 0; i < sizeof word_meanings / sizeof *word_meanings; i++)
		if (!strcmp(word_meanings[i][0], word))
			return _(word_meanings[i][1]);
	return word;
}

void
offers_add(struct offers *all, const char *value, const char *fmt, ...)
{
	char label[2 * PATH_SIZE];
	va_list ap;

	for (size_t i = 0; i < all->n; i++)
		if (!strcmp(all->at[i].value, value))
			return;
	va_start(ap, fmt);
	vsnprintf(label, sizeof label, fmt, ap);
	va_end(ap);
	vec_push(all, ((struct offer){ xstrdup(value), xstrdup(label) }));
}

void
offers_done(struct offers *all)
{
	for (size_t i = 0; i < all->n; i++) {
		free(all->at[i].value);
		free(all->at[i].label);
	}
	vec_free(all);
}

/* The settings by which one tells the objects of a section apart. */
static void
summary_add(struct str *out, enum section s, const void *object)
{
	for (const struct field *f = fields; f < fields + nfields; f++)
		if (f->section == s &&
		    field_among(f, "node.roles target.kind target.portal lun.size lun.use")) {
			str_add(out, out->len ? ", " : "");
			field_get(f, object, out);
		}
}

void
field_offers(const struct field *f, const struct model *m, struct offers *out)
{
	for (size_t i = 0; f->choices && f->choices[i]; i++)
		offers_add(out, f->choices[i], "%s", word_label(f->choices[i]));
	for (size_t i = 0; f->refers && i < section_count(m, f->to); i++) {
		const void *object = section_at(m, f->to, i);
		const char *name = section_title(f->to, object);
		CLEAN_STR summary = STR_INIT(PATH_SIZE);

		summary_add(&summary, f->to, object);
		offers_add(out, name, "%s (%s)", name, str_text(&summary));
	}
	if (f->refers && !field_is_required(f, m, NULL))
		offers_add(out, "", "%s", _("(none)"));
}
