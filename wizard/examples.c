/* The example cluster files, and their copies. */
#include "wizard/examples.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "engine/view/exampletext.h"

enum { EXAMPLE_MAX = 1024 * 1024 };

static const struct {
	const char *id, *title;
} examples[] = {
	{ "tutorial", N_("Linux, two nodes (the tutorial)") },
	{ "three-nodes", N_("Linux, three nodes") },
	{ "one-nic", N_("Linux, virtual switch on a shared NIC") },
	{ "two-domains", N_("A domain for the cluster and one for production") },
	{ "hyperv", N_("Windows Server with Hyper-V, two nodes") },
	{ "servers", N_("Linux servers: BMCs, bonds, two storage paths") },
	{ "small-site", N_("Two servers, a Synology NAS, an existing domain") },
	{ "hyperv-csv", N_("Hyper-V, shared volume, file share witness") },
	{ "hyperv-servers", N_("Hyper-V servers: team, VLANs, two storage paths") },
};

const char *
example_title(size_t i)
{
	return i < sizeof examples / sizeof *examples ? _(examples[i].title) : NULL;
}

const char *
example_id(size_t i)
{
	return examples[i].id;
}

int
example_path_check(const char *path, struct err *err)
{
	if (!*path)
		return err_set(err, E_INPUT, _("a path is required"));
	const char *end = strrchr(path, '/');
	CLEANUP(freep) char *folder = end ? xstrndup(path, (size_t)(end - path) + 1) : xstrdup(".");
	if (access(folder, W_OK))
		return err_sys(err, errno, _("cannot write '%s'"), path);
	if (access(path, F_OK))
		return 0;
	err_set(err, -EEXIST, _("'%s' already exists"), path);
	err_hint(err, _("Choose another name, or open that file."));
	return -EEXIST;
}

/* Leaves out what is true of the example only: its opening comment, the comments on its VMs, and
 * their offline action. */
static void
example_strip(const char *text, struct str *out)
{
	size_t comments = 0; /* where the comment lines at the end of `out` begin */

	str_addf(out, "# %s\n", _("A cluster file: see bascule-cluster-file(5)."));
	while (*text == '#')
		text += strcspn(text, "\n") + (strchr(text, '\n') != NULL);
	for (size_t n; *text; text += n) {
		n = strcspn(text, "\n") + (strchr(text, '\n') != NULL);
		bool action = str_starts(text, "offline_action");

		if ((action || str_starts(text, "[vm ")) && comments)
			out->s[out->len = comments] = '\0';
		if (!action)
			str_addn(out, text, n);
		if (*text != '#')
			comments = out->len;
	}
}

static int
example_write(size_t i, const char *path, struct err *err)
{
	CLEAN_STR text = STR_INIT(EXAMPLE_MAX), own = STR_INIT(EXAMPLE_MAX);
	int code = example_text_read(examples[i].id, &text, err);
	if (code)
		return code;
	example_strip(str_text(&text), &own);
	return file_write(path, own.s, own.len, 0644, err);
}

struct example_copy *
example_copy(const struct services *sv, size_t i, const char *path, struct err *err)
{
	struct model m;

	if (example_write(i, path, err))
		return NULL;
	model_init(&m);
	sv->inventory_read(&m, path, NULL, NULL);
	struct example_copy *copy = example_copy_new(&m, path);

	if (example_save(sv, copy, &m, path, err)) {
		example_copy_free(copy);
		copy = NULL;
	}
	model_done(&m);
	return copy;
}
