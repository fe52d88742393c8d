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

/* A file on the shared storage is reported by every node. */
static void
file_add(struct vm_sources *s, const struct kind *kind, const char *path, uint64_t bytes)
{
	struct vm_source one = { .key = kind->key };
	CLEAN_STR size = STR_INIT(64);
	const struct vm_source *known;

	if (s->all.n >= SOURCES_MAX || !str_put(one.path, sizeof one.path, path))
		return;
	vec_each(known, &s->all)
		if (!strcmp(known->path, one.path))
			return;
	status_amount_add(&size, bytes);
	if (bytes)
		snprintf(one.label, sizeof one.label, _("%s: %s (%s)"), _(kind->found), path,
			 str_text(&size));
	else
		snprintf(one.label, sizeof one.label, _("%s: %s"), _(kind->found), path);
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
				file_add(s, k, named, (uint64_t)st.st_size);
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

static void
search_ended(void *ctx, int code)
{
	struct vm_sources *s = ctx;
	const struct step_row *row;

	vec_each(row, &s->search->rows) {
		uint64_t mib = 0;

		if (strcmp(row->kind, "source") != 0)
			continue;
		str_to_u64(row->field[SOURCE_ROW_MIB], &mib);
		kinds_each(k)
			if (!strcmp(row->field[SOURCE_ROW_KIND], k->key))
				file_add(s, k, row->field[SOURCE_ROW_PATH], mib << 20);
	}
	qsort(s->all.at, s->all.n, sizeof *s->all.at, source_compare);
	if (code)
		str_addf(&s->note, _("Not every node could be searched: %s."),
			 s->search->err.code ? s->search->err.what : _("no answer in time"));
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
