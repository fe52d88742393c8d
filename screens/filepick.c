/* A file out of a list: one folder at a time, from which one goes on or back. */
#include "screens/screens.h"

#include <string.h>
#include <sys/stat.h>
#include "base/nls.h"
#include "base/paths.h"
#include "tui/dialog.h"

enum { CHOICES_MAX = 500 };

struct filepick {
	struct wizard *w;
	char *folder, *ending;
	VEC(char *) names; /* folders end in '/' */
	void (*chosen)(void *ctx, const char *path);
	void *ctx;
};

static void
filepick_free(struct filepick *p)
{
	char **name;
	vec_each(name, &p->names)
		free(*name);
	vec_free(&p->names);
	free(p->folder);
	free(p->ending);
	free(p);
}

static void
names_read(struct filepick *p, char **names)
{
	for (size_t i = 0; names && names[i] && p->names.n < CHOICES_MAX; i++) {
		CLEANUP(freep) char *path = xasprintf("%s/%s", p->folder, names[i]);
		size_t n = strlen(names[i]), end = strlen(p->ending);
		struct stat st;
		if (stat(path, &st))
			continue;
		if (S_ISDIR(st.st_mode))
			vec_push(&p->names, xasprintf("%s/", names[i]));
		else if (S_ISREG(st.st_mode) && n >= end && !strcmp(names[i] + n - end, p->ending))
			vec_push(&p->names, xstrdup(names[i]));
	}
}

static void
name_chosen(void *ctx, const struct dialog_answer *answer)
{
	struct filepick *p = ctx;
	if (answer->yes) {
		const char *name = p->names.at[answer->choice];
		size_t n = strlen(name);
		bool here = !strcmp(p->folder, ".");
		CLEANUP(freep) char *path = here ? xstrdup(name) : xasprintf("%s/%s", p->folder, name);
		if (name[n - 1] != '/') {
			p->chosen(p->ctx, path);
		} else {
			path[strlen(path) - 1] = '\0';
			screen_files(p->w, path, p->ending, p->chosen, p->ctx);
		}
	}
	filepick_free(p);
}

void
screen_files(struct wizard *w, const char *folder, const char *ending, void (*chosen)(void *ctx, const char *path),
	     void *ctx)
{
	struct filepick *p = xcalloc(1, sizeof *p);
	struct err err = { 0 };
	char **names = dir_list(folder, &err);
	*p = (struct filepick){ .w = w, .folder = xstrdup(folder), .ending = xstrdup(ending), .chosen = chosen,
				.ctx = ctx };
	if (!names) {
		wizard_error(w, &err);
		filepick_free(p);
		return;
	}
	vec_push(&p->names, xstrdup("../"));
	names_read(p, names);
	dir_list_free(names);
	dialog_open(w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE,
		.title = _("Which file?"),
		.text = folder,
		.choices = (const char *const *)p->names.at,
		.nchoices = p->names.n,
		.choice = p->names.n > 1,
		.done = name_chosen,
		.ctx = p,
	});
}
