/* Reads the logbooks of a class. */
#include "training/engine/classroom.h"

#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"

/* Per trainee: a logbook cannot be trusted to keep the report small. */
enum { EXAMS_MAX = 100 };

/* ---- a file in somebody else's home ---- */

/* Why this is not read; NULL = it may be. */
static const char *
objection(int fd, uid_t owner, bool folder)
{
	struct stat st;
	if (fd < 0 || fstat(fd, &st))
		return errno == ELOOP || errno == ENOTDIR
			       ? _("a symbolic link, or not a folder")
			       : _("cannot be opened");
	if (folder ? !S_ISDIR(st.st_mode) : !S_ISREG(st.st_mode))
		return _("not a regular file");
	if (st.st_uid != owner)
		return _("owned by another user");
	if (!folder && st.st_nlink != 1)
		return _("has more than one hard link");
	return !folder && st.st_size > LOGBOOK_MAX ? _("too large") : NULL;
}

/* Opens the next part of the path, without following links or waiting for a pipe. */
static int
step_into(int dir, const char *name, bool folder)
{
	int fd = openat(dir, name,
			O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC |
				(folder ? O_DIRECTORY : 0));
	int code = errno;
	close(dir);
	errno = code;
	return fd;
}

/* The open file; -1 with *why NULL: there is none. */
static int
results_open(const char *home, const char **why)
{
	CLEANUP(freep) char *path = xasprintf(".local/state/bascule/%s", logbook_name);
	char *rest = path, *part;
	struct stat st;
	int fd = open(home, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	*why = fd < 0 || fstat(fd, &st) ? objection(-1, 0, true) : NULL;
	while (!*why && (part = strsep(&rest, "/"))) {
		fd = step_into(fd, part, rest != NULL);
		if (fd < 0 && errno == ENOENT)
			return -1;
		*why = objection(fd, st.st_uid, rest != NULL);
	}
	if (*why && fd >= 0)
		close(fd);
	return *why ? -1 : fd;
}

static const char *
results_read(int fd, struct str *text)
{
	char part[65536];
	ssize_t n;
	while ((n = read(fd, part, sizeof part)) > 0)
		str_addn(text, part, (size_t)n);
	close(fd);
	if (n < 0)
		return _("cannot be read");
	return text->cut				       ? _("too large")
	       : text->len && memchr(text->s, '\0', text->len) ? _("not a text file")
							       : NULL;
}

/* ---- the class ---- */

static void
refuse(struct classroom *c, const char *home, const char *why, note_fn note, void *ctx)
{
	struct err err = { 0 };
	err_set(&err, E_INPUT, _("%s/.local/state/bascule/%s was not read: %s"), home, logbook_name,
		why);
	err_hint(&err, _("Inspect it with care: that account controls its contents."));
	c->refused++;
	note(ctx, 0, &err);
}

static void
trainee_read(struct classroom *c, const char *home, note_fn note, void *ctx)
{
	CLEANUP(freep) char *path = xstrdup(home);
	for (size_t n = strlen(path); n > 1 && path[n - 1] == '/';)
		path[--n] = '\0';
	const char *why, *name = strrchr(path, '/');
	home = path;
	struct err err = { 0 };
	CLEAN_STR text = STR_INIT(LOGBOOK_MAX);
	CLEAN_STR clean = STR_INIT(256);
	int fd = results_open(home, &why);
	if (fd >= 0)
		why = results_read(fd, &text);
	struct trainee *t = xcalloc(1, sizeof *t);
	if (!why && text.len && logbook_parse(&t->book, str_steal(&text), true, &err))
		why = err.what;
	name = name && name[1] ? name + 1 : home;
	text_clean(&clean, name, strlen(name), false);
	t->name = xstrdup(str_text(&clean));
	vec_push(&c->trainees, t);
	if (why)
		refuse(c, home, why, note, ctx);
}

static void
mistakes_count(struct classroom *c, const struct exercise *ex, const struct logbook *b)
{
	const struct logbook_event *e;
	struct classmistake *m;
	const struct exercise_wrong *w;
	const struct exercise_trap *trap;
	vec_each(e, &b->events) {
		if (strcmp(e->exercise, ex->id) != 0 || !*e->args[LOGGED_MISTAKE])
			continue;
		vec_each(m, &c->mistakes)
			if (m->ex == ex && !strcmp(m->id, e->args[LOGGED_MISTAKE]))
				break;
		if (c->mistakes.n && m < c->mistakes.at + c->mistakes.n) {
			m->times++;
			continue;
		}
		vec_each(w, &ex->wrongs)
			if (!strcmp(w->id, e->args[LOGGED_MISTAKE]))
				vec_push(&c->mistakes,
					 ((struct classmistake){ ex, w->id, &w->say, 1 }));
		vec_each(trap, &ex->traps)
			if (!strcmp(trap->id, e->args[LOGGED_MISTAKE]))
				vec_push(&c->mistakes,
					 ((struct classmistake){ ex, trap->id, &trap->say, 1 }));
	}
}

static int
more_often(const void *a, const void *b)
{
	const struct classmistake *x = a, *y = b;
	return x->times == y->times  ? strcmp(x->id, y->id)
	       : x->times < y->times ? 1
				     : -1;
}

/* An exam that a trainee takes again gets another column. */
static size_t
exam_column(struct classroom *c, const struct sitting *new)
{
	struct sitting *const *s;
	unsigned attempt = 1;
	CLEAN_STR title = STR_INIT(512);
	vec_each(s, &c->sittings)
		attempt += (*s)->who == new->who && (*s)->exam.seed == new->exam.seed &&
			   !strcmp((*s)->exam.ids, new->exam.ids);
	str_addf(&title, _("exam %s (seed %u)"), new->exam.ids, new->exam.seed);
	if (attempt > 1)
		str_addf(&title, _(", attempt %u"), attempt);
	for (size_t i = 0; i < c->exams.n; i++)
		if (!strcmp(c->exams.at[i], str_text(&title)))
			return i;
	vec_push(&c->exams, str_steal(&title));
	return c->exams.n - 1;
}

/* One for each exercise that has an answer, whether or not the course knows it. */
static void
exam_works(struct classroom *c, const struct sitting *s, const struct course *course)
{
	size_t first = c->works.n;
	for (size_t i = s->exam.first; i < s->exam.end; i++) {
		const struct logbook_event *e = &s->who->book.events.at[i];
		size_t at = first;
		if (strcmp(e->what, "paper") != 0 || !exam_has(&s->exam, e->exercise))
			continue;
		while (at < c->works.n && strcmp(c->works.at[at].id, e->exercise) != 0)
			at++;
		if (at == c->works.n)
			vec_push(&c->works, ((struct classwork){ s->who, e->exercise,
								 course_find(course, e->exercise),
								 { .began = e->at }, s }));
		c->works.at[at].progress.tries++;
		c->works.at[at].progress.last = e->at;
	}
	if (c->works.n == first) /* a blank paper has a score too */
		vec_push(&c->works, ((struct classwork){ s->who, s->exam.ids, NULL,
							 { .began = s->exam.began,
							   .last = s->exam.began }, s }));
}

static void
trainee_exams(struct classroom *c, const struct trainee *t, const struct course *course,
	      note_fn note, void *ctx)
{
	struct exam exam = { 0 };
	for (unsigned n = 0; n < EXAMS_MAX && exam_next(&t->book, &exam); n++) {
		struct err err = { 0 };
		struct sitting *s = xcalloc(1, sizeof *s);
		*s = (struct sitting){ t, exam, 0, exam_points(&t->book, &exam, course, &err) };
		s->column = exam_column(c, s);
		vec_push(&c->sittings, s);
		exam_works(c, s, course);
		if (err.code) {
			err_prefix(&err, "%s", t->name);
			c->refused++;
			note(ctx, 0, &err);
		}
	}
	if (exam_next(&t->book, &exam)) {
		struct err err = { 0 };
		err_set(&err, E_INPUT, _("%s: only the first %d exams are reported"), t->name,
			EXAMS_MAX);
		c->refused++;
		note(ctx, 0, &err);
	}
}

static void
trainee_works(struct classroom *c, const struct trainee *t, const struct course *course)
{
	struct exercise *const *ex;
	vec_each(ex, &course->all) {
		struct classwork w = { t, (*ex)->id, *ex, { 0 }, NULL };
		progress_read(&t->book, *ex, false, &w.progress);
		if (w.progress.began)
			vec_push(&c->works, w);
	}
}

void
classroom_read(struct classroom *c, const struct course *course, const char *const *homes, size_t n,
	       note_fn note, void *ctx)
{
	struct exercise *const *ex;
	struct trainee **t;
	*c = (struct classroom){ 0 };
	for (size_t i = 0; i < n; i++)
		trainee_read(c, homes[i], note, ctx);
	vec_each(t, &c->trainees) {
		trainee_works(c, *t, course);
		trainee_exams(c, *t, course, note, ctx);
		vec_each(ex, &course->all)
			mistakes_count(c, *ex, &(*t)->book);
	}
	if (c->mistakes.n)
		qsort(c->mistakes.at, c->mistakes.n, sizeof *c->mistakes.at, more_often);
}

void
classroom_done(struct classroom *c)
{
	struct trainee **t;
	vec_each(t, &c->trainees) {
		logbook_done(&(*t)->book);
		free((*t)->name);
		free(*t);
	}
	for (size_t i = 0; i < c->exams.n; i++)
		free(c->exams.at[i]);
	for (size_t i = 0; i < c->sittings.n; i++)
		free(c->sittings.at[i]);
	vec_free(&c->exams);
	vec_free(&c->sittings);
	vec_free(&c->trainees);
	vec_free(&c->works);
	vec_free(&c->mistakes);
}

const struct classwork *
classroom_work(const struct classroom *c, const struct trainee *t, const struct exercise *ex)
{
	const struct classwork *w;
	vec_each(w, &c->works)
		if (w->who == t && w->ex == ex && !w->exam)
			return w;
	return NULL;
}

void
classwork_wrong(const struct classwork *w, struct str *out)
{
	const struct exam *exam = w->exam ? &w->exam->exam : NULL;
	const struct logbook_event *e;
	for (size_t at = 0, n = 0; (e = wrong_answer_next(&w->who->book, exam, w->id, &at)); n++) {
		str_addf(out, "%s%s=%s%s", n ? ", " : "", e->args[LOGGED_QUESTION],
			 e->args[LOGGED_ANSWER],
			 strcmp(e->args[LOGGED_MARK], "near") ? "" : _(" (close)"));
		if (str_starts(e->args[LOGGED_MISTAKE], EXAM_CAUSE))
			str_addf(out, " [cause %s]", e->args[LOGGED_MISTAKE] + strlen(EXAM_CAUSE));
	}
}

void
classmistake_add(const struct classmistake *m, struct str *out)
{
	CLEAN_STR name = STR_INIT(512);

	exercise_full_name_add(m->ex, &name);
	str_addf(out, P_("%u time, %s: %s", "%u times, %s: %s", m->times), m->times,
		 str_text(&name), said_text(m->say));
}

int64_t
classwork_minutes(const struct classwork *w)
{
	int64_t end = w->progress.solved ? w->progress.solved : w->progress.last;
	return (end - w->progress.began) * 1000 / 60;
}
