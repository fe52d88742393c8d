/* The attached disks that the machines of a survey report, and those that all of them see. */
#include "engine/survey/findings.h"

#include "base/nls.h"
#include "engine/model/target.h"

enum { DISKS_MAX = 4096 };

static struct found_disk *
disk_find(const struct findings *f, const char *wwid)
{
	struct found_disk *d;

	vec_each(d, &f->disks)
		if (!strcmp(d->lun.wwid, wwid))
			return d;
	return NULL;
}

void
findings_disk(struct findings *f, size_t host, const char *wwid, const char *bytes,
	      const char *content)
{
	struct found_lun lun = { .empty = true };

	if (!wwid_parse(wwid, lun.wwid) || !str_to_u64(bytes, &lun.size) || !lun.size ||
	    f->disks.n == DISKS_MAX)
		return;
	struct found_disk *d = disk_find(f, lun.wwid);

	if (!d) {
		d = vec_add(&f->disks);
		d->lun = lun;
	}
	d->seen_by[host] = true;
	if (!strcmp(content, "empty") || !d->lun.empty)
		return;
	d->lun.empty = false;
	found_text_put(d->lun.content, sizeof d->lun.content, *content ? content : _("unknown"));
}

void
findings_share_disks(struct findings *f)
{
	struct found_target shared = { 0 };
	const struct found_disk *d;

	vec_each(d, &f->disks) {
		size_t hosts = 0;

		while (hosts < f->hosts.n && d->seen_by[hosts])
			hosts++;
		if (hosts == f->hosts.n)
			vec_push(&shared.luns, d->lun);
	}
	if (shared.luns.n)
		vec_push(&f->targets, shared);
}
