/* The search for ISO images, disk images and exported VMs. */
#include "wizard/vmsources.h"

#include <fnmatch.h>
#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "engine/action/flow.h"
#include "engine/model/upload.h"
#include "wizard/wizardcockpit.h"

enum { TEXT_MAX = 4096, SOURCES_MAX = 200, SILENT_MS = 5000, SEARCH_MS = 30 * 1000 };

enum { SOURCE_ROW_KIND, SOURCE_ROW_PATH, SOURCE_ROW_MIB };

#define PACKED "?(.xz|.gz|.zst|.bz2|.zip)"

static const struct kind {
	const char *key, *found, *typed;
	const char *names[2]; /* by platform */
} kinds[] = {
	{ "install", N_("ISO image"), N_("Another ISO image"), { "*.iso" PACKED, "*.iso" } },
	{ "image", N_("Disk image"), N_("Another disk image"),
	  { "*.@(img|raw|qcow2|vdi|vhd|vhdx)" PACKED, "*.vhd?(x)" } },
	{ "export", N_("Exported VM"), N_("Another exported VM"), { "*.@(ova|ovf|vmx)", "" } },
};

#define kinds_each(k) for (const struct kind *k = kinds; k < kinds + sizeof kinds / sizeof *k; k++)

static bool
is_hyperv(const struct vm_sources *s)
{
	return s->w->ws.model.cluster.platform == PLATFORM_HYPERV;
}

const char *
vm_source_id(const struct vm_source *one)
{
	return *one->path ? one->path : *one->key ? one->key : "none";
}

/* nodes: those that have the file, or "" if they need not be named. They come first in the label,
 * whose end a narrow field cuts. */
static void
file_add(struct vm_sources *s, const struct kind *kind, const char *path, uint64_t bytes,
	 const char *nodes)
{
	struct vm_source one = { .key = kind->key };
	CLEAN_STR size = STR_INIT(64), what = STR_INIT(TEXT_MAX);
	const struct vm_source *known;

	if (s->all.n >= SOURCES_MAX || !str_put(one.path, sizeof one.path, path))
		return;
	vec_each(known, &s->all)
		if (!strcmp(known->path, one.path))
			return;
	status_amount_add(&size, bytes);
	if (*nodes)
		str_addf(&what, _("%s on %s"), _(kind->found), nodes);
	else
		str_add(&what, _(kind->found));
	if (bytes)
		snprintf(one.label, sizeof one.label, _("%s: %s (%s)"), str_text(&what), path,
			 str_text(&size));
	else
		snprintf(one.label, sizeof one.label, _("%s: %s"), str_text(&what), path);
	vec_push(&s->all, one);
}

/* Files before typed paths; in each group installations, then images, then exports. */
static int
source_compare(const void *a, const void *b)
{
	const struct vm_source *x = a, *y = b;

	if (!*x->path != !*y->path)
		return *x->path ? -1 : 1;
	return strcmp(x->key, y->key) ? strcmp(y->key, x->key) : strverscmp(x->path, y->path);
}

static void
folder_read(struct vm_sources *s, const char *folder)
{
	CLEANUP(freep) char *source = xasprintf(UPLOAD_PREFIX "%s*", folder);
	CLEANUP(freep) char *pattern = upload_local_path(source, s->w->ws.path);
	glob_t found = { 0 };
	struct stat st;

	glob(pattern, 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *path = found.gl_pathv[i], *slash = strrchr(path, '/');
		CLEANUP(freep) char *named =
			xasprintf(UPLOAD_PREFIX "%s%s", folder, slash ? slash + 1 : path);

		kinds_each(k)
			if (!fnmatch(k->names[is_hyperv(s)], path, FNM_EXTMATCH | FNM_CASEFOLD) &&
			    !stat(path, &st) && S_ISREG(st.st_mode))
				file_add(s, k, named, (uint64_t)st.st_size, "");
	}
	globfree(&found);
}

static void
typed_add(struct vm_sources *s, const char *key, const char *label)
{
	struct vm_source *one = vec_add(&s->all);

	one->key = key;
	str_put(one->label, sizeof one->label, label);
}

void
vm_sources_init(struct vm_sources *s, struct wizard *w)
{
	static const char *const folders[] = { "", "images/", "~/Downloads/" };

	*s = (struct vm_sources){ .w = w, .note = STR_INIT(TEXT_MAX) };
	for (size_t i = 0; i < sizeof folders / sizeof *folders; i++)
		if (w->ws.world != WORLD_SIMULATED)
			folder_read(s, folders[i]);
	kinds_each(k)
		typed_add(s, k->key, _(k->typed));
	typed_add(s, "", is_hyperv(s) ? _("An empty disk") : _("The demo guest, for drills"));
	qsort(s->all.at, s->all.n, sizeof *s->all.at, source_compare);
}

void
vm_sources_stop(struct wizard *w)
{
	if (w->searching)
		w->searching->search = steprun_free(w->searching->search);
	w->searching = NULL;
}

void
vm_sources_done(struct vm_sources *s)
{
	if (s->search)
		vm_sources_stop(s->w);
	vec_free(&s->all);
	str_done(&s->note);
}

/* The first row for this path; of that node, unless it is NULL. */
static const struct step_row *
row_find(const struct vm_sources *s, const char *path, const struct node *node)
{
	const struct step_row *row;

	vec_each(row, &s->search->rows)
		if (!strcmp(row->kind, "source") && !strcmp(row->field[SOURCE_ROW_PATH], path) &&
		    (!node || (row->node && !strcmp(row->node->name, node->name))))
			return row;
	return NULL;
}

/* Adds nothing if every hypervisor has the file, as on the shared storage. */
static void
holders_add(struct str *out, const struct vm_sources *s, const char *path)
{
	CLEAN_STR names = STR_INIT(TEXT_MAX);
	const struct node *n;
	bool lacking = false;

	vec_each(n, &s->w->ws.model.nodes) {
		if (row_find(s, path, n))
			str_addf(&names, "%s%s", names.len ? ", " : "", n->name);
		else
			lacking |= (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT;
	}
	if (lacking)
		str_add(out, str_text(&names));
}

/* vm/disk runs on a node that has the source. Only a LUN with a drive letter leaves it no choice,
 * and no one knows before the build which node will own that LUN. */
static bool
needs_every_node(const struct vm_sources *s)
{
	const struct lun *l;

	vec_each(l, &s->w->ws.model.luns)
		if (l->csv && l->state == PRESENT)
			return false;
	return is_hyperv(s) && !s->w->vm_guide && !wizard_verdict(s->w);
}

static void
search_ended(void *ctx, int code)
{
	struct vm_sources *s = ctx;
	CLEAN_STR left_out = STR_INIT(TEXT_MAX / 2);
	bool strict = !code && needs_every_node(s);
	const struct step_row *row;

	vec_each(row, &s->search->rows) {
		const char *path = row->field[SOURCE_ROW_PATH];
		CLEAN_STR nodes = STR_INIT(TEXT_MAX);
		uint64_t mib = 0;

		if (row != row_find(s, path, NULL))
			continue;
		holders_add(&nodes, s, path);
		if (strict && nodes.len) {
			str_addf(&left_out, "%s%s", left_out.len ? ", " : "", path);
			continue;
		}
		str_to_u64(row->field[SOURCE_ROW_MIB], &mib);
		kinds_each(k)
			if (!strcmp(row->field[SOURCE_ROW_KIND], k->key))
				file_add(s, k, path, mib << 20, str_text(&nodes));
	}
	qsort(s->all.at, s->all.n, sizeof *s->all.at, source_compare);
	if (code)
		str_addf(&s->note, _("Not every node could be searched: %s."),
			 s->search->err.code ? s->search->err.what : _("no answer in time"));
	else if (left_out.len)
		str_addf(&s->note,
			 _("A LUN with a drive letter needs its image on every node. Left out: %s."),
			 str_text(&left_out));
	else if (!*s->all.at[0].path)
		str_addf(&s->note, _("No image was found in %s on a node, or beside this file."),
			 is_hyperv(s) ? "C:\\images" : "/srv");
	vm_sources_stop(s->w);
	s->found(s->w, s->ctx);
}

void
vm_sources_search(struct vm_sources *s, void (*found)(struct wizard *w, void *ctx), void *ctx)
{
	const struct action_front front = { .ws = &s->w->ws, .asker = s->w->asker };
	const struct steprun_spec spec = {
		.step = "operate/sources", .mode = MODE_CHECK, .silent_ms = SILENT_MS,
		.limit_ms = SEARCH_MS, .done = search_ended, .ctx = s,
	};

	vm_sources_stop(s->w);
	s->w->searching = s;
	s->found = found;
	s->ctx = ctx;
	s->search = steprun_start(&front, &spec);
}
