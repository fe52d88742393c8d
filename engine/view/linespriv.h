/* What lines.c shares with lines-end.c, linesnews.c and linesprogress.c. */
#ifndef ENGINE_LINESPRIV_H
#define ENGINE_LINESPRIV_H

#include "base/str.h"
#include "engine/view/lines.h"

/* What is told of a task only if it fails. */
struct note {
	struct str tail; /* the end of its output */
	struct str hint;
	struct str warnings; /* a line each; brief output prints them at the end */
};

struct lines {
	struct loop *loop;
	const struct plan *plan;
	const struct run *run;
	enum run_mode mode;
	struct lines_out out;
	bool verbose, held, drawn;
	bool in_paragraph; /* the last line was not empty */
	bool fatal; /* an error of the admin host has ended the run */
	bool began_change, defers_warnings;
	bool saw_job; /* its own, or one that an earlier run has left */
	struct str waiting; /* lines said while a question is open */
	int word_width, where_width;
	int64_t drawn_ms; /* real time: the screen has its own clock */
	int64_t copy_told_ms; /* when a copy last printed a line of progress */
	int64_t said_ms, alive_ms; /* when the last line was printed, and the last sign of life */
	size_t omitted; /* warnings that the last apply had too */
	char *journal;  /* the path that a failed run names; NULL = none */
	uint64_t timer;
	VEC(struct note) notes; /* by task index */
	VEC(uint64_t) reported;     /* hashes of causes */
	VEC(uint64_t) known;        /* hashes of the last apply's warnings */
};

/* Does nothing where lines cannot be replaced. */
void lines_progress_start(struct lines *w);
void lines_progress_clear(struct lines *w);
/* Where they cannot, a line is printed each minute while a task runs. Called after each event. */
void lines_alive_schedule(struct lines *w);
bool lines_task_ended(const struct lines *w, const struct task *t);
/* The task is OK, and had the same warning at the last apply. */
bool lines_warning_is_known(const struct lines *w, const struct task *t, const char *text);
/* After an apply: what it has changed, or during the first build, a sentence for each chapter. */
void lines_news(struct lines *w);
/* After a run that did not end well: what it has changed in a cluster that existed before. */
void lines_changes(struct lines *w);
/* All tasks that could not start, as one entry. skip: by task index; may be NULL. */
void lines_blocked(struct lines *w, const bool *skip, bool with_reasons);
/* The errors of the tasks in that state again, each with its next step. Returns their number. */
size_t lines_errors(struct lines *w, enum task_state state, const bool *skip);
/* The end of a failed run: those errors, and the verdict. */
void lines_failure(struct lines *w, const struct run *r, const struct run_stats *st);

/* lines-end.c. Each of these tasks is left out, kept for the end, or only counted there. */
bool lines_task_is_aside(const struct lines *w, const struct task *t);
bool lines_task_waits_for_end(const struct lines *w, const struct task *t);
bool lines_task_is_counted(const struct lines *w, const struct task *t);
const struct err *lines_refusal(const struct lines *w, const struct run *r);
void lines_run_ended(struct lines *w, const struct event *e);

/* lines.c */
struct note *lines_note(struct lines *w, const struct task *t);
bool lines_task_has_forecast(struct lines *w, const struct task *t);
void lines_sentence(struct lines *w, const char *word, const struct task *t, const char *text);
void lines_error(struct lines *w, const struct event *e);
void lines_task_columns(struct lines *w, const struct task *t, const char *word, struct str *line);
void lines_task_print(struct lines *w, const struct task *t);
void lines_cause(struct lines *w, const struct task *t); /* its output, then what to do */
void lines_under(struct lines *w, const char *first, const char *text, size_t n);

#endif
