/* bascule exercise new: a working exercise for a teacher to edit. It is a copy of a bundled one of
 * that kind, in the teacher's language only. */
#include "training/cli/exercises.h"

#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "cli/session.h"
#include "cli/verb.h"

enum { FILE_MAX = 64 * 1024 };

static const struct {
	const char *kind, *id;
} models[] = {
	{ "do", "initiator" },    { "predict", "plug" },      { "find", "cable" },
	{ "decide", "unclean" },  { "settings", "faster" },   { "failures", "failover" },
	{ "actions", "maintenance" },
};

static bool
in_french(void)
{
	return !strcmp(nls_lang(), "fr");
}

/* In the bundled exercises, "key[fr] = …" directly follows "key = …". */
static void
ini_copy(char *text, const char *title, struct str *out)
{
	const char *line;
	size_t before = 0;
	bool hyperv = false;
	str_addf(out, "# %s\n",
		 _("Replace the texts with your own. docs/write-exercises.md explains every key."));
	while (text && *text && (line = strsep(&text, "\n"))) {
		int key = (int)strcspn(line, "[ ");
		bool french = key && str_starts(line + key, "[fr]");
		if (*line == '[')
			hyperv = strstr(line, " hyperv]") != NULL;
		if (hyperv || str_starts(line, "platforms") || str_starts(line, "recorded"))
			continue; /* the template is for one platform */
		if (french && (!in_french() || str_starts(line, "title")))
			continue;
		if (french) {
			out->s[out->len = before] = '\0';
			str_addf(out, "%.*s%s\n", key, line, line + key + strlen("[fr]"));
			continue;
		}
		before = out->len;
		if (str_starts(line, "title ="))
			str_addf(out, "title = %s\n", title);
		else
			str_addf(out, "%s\n", line);
	}
}

static int
file_copy(const struct exercise *model, const char *name, const char *folder, const char *title,
	  struct err *err)
{
	bool page = !strcmp(name, "page.txt");
	CLEANUP(freep) char *from =
		xasprintf("%s/%s", model->dir, page && in_french() ? "page.fr.txt" : name);
	CLEANUP(freep) char *to = xasprintf("%s/%s", folder, name);
	CLEAN_STR text = STR_INIT(FILE_MAX);
	CLEAN_STR ini = STR_INIT(FILE_MAX);
	const struct str *out = strcmp(name, "exercise.ini") ? &text : &ini;
	if (!strcmp(name, "hyperv.txt") && !(model->places & 1u << PLACE_MODEL))
		return 0;
	if (access(from, F_OK) || file_read(from, &text, err))
		return err->code;
	if (out == &ini)
		ini_copy(text.s, title, &ini);
	return file_write(to, str_text(out), out->len, 0644, err);
}

static int
folder_make(const char *folder, const char *name, struct err *err)
{
	char **names = dir_list(folder, &(struct err){ 0 });
	bool used = names && *names;
	if (names)
		dir_list_free(names);
	if (!exercise_name_is_good(name)) {
		err_set(err, E_INPUT, _("'%s' cannot be the name of an exercise"), name);
		err_hint(err, _("Rename the folder, using lowercase letters, digits and hyphens."));
	} else if (used) {
		err_set(err, E_INPUT, _("the folder '%s' is not empty"), folder);
		err_hint(err, _("Choose a new folder for the exercise."));
	} else {
		dir_make(folder, 0755, err);
	}
	return err->code;
}

static const struct exercise *
model_of(const struct teaching *t, const char *kind, struct err *err)
{
	for (size_t i = 0; i < sizeof models / sizeof *models; i++)
		if (!strcmp(models[i].kind, kind) && course_find(&t->course, models[i].id))
			return course_find(&t->course, models[i].id);
	err_set(err, E_INPUT, _("there is no template for the kind '%s'"), kind);
	err_hint(err, _("Available: %s."),
		 "predict, find, decide, do, settings, failures, actions");
	return NULL;
}

int
exercise_new(struct teaching *t)
{
	static const char *const files[] = { "exercise.ini", "page.txt", "linux.txt",
					     "hyperv.txt" };
	struct err err = { 0 };
	if (t->o->words.n != 3) {
		input_refused(_("bascule: use 'exercise new KIND FOLDER'; "
				"KIND is predict, find, decide, do, settings, failures or actions\n"));
		return EXIT_INPUT;
	}
	const struct exercise *model = model_of(t, t->o->words.at[1], &err);
	CLEANUP(freep) char *folder = xstrdup(t->o->words.at[2]);
	for (size_t n = strlen(folder); n > 1 && folder[n - 1] == '/';)
		folder[--n] = '\0';
	const char *slash = strrchr(folder, '/'), *name = slash ? slash + 1 : folder;
	if (!model || folder_make(folder, name, &err))
		return exercise_failed(&err);
	for (size_t i = 0; i < sizeof files / sizeof *files; i++)
		if (file_copy(model, files[i], folder, name, &err))
			return exercise_failed(&err);
	if (!t->o->json)
		printf(_("Edit the files in %s, then test the exercise with:\n"
			 "  bascule exercise prove %s%s\n"),
		       folder, slash ? "" : "./", folder);
	return EXIT_DONE;
}
