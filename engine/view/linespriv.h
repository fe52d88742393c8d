/* What lines.c shares with linesnews.c and linesprogress.c. */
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
	uint64_t timer;
	VEC(struct note) notes; /* by task index */
	VEC(uint64_t) reported;     /* hashes of causes */
	VEC(uint64_t) known;        /* hashes of the last apply's warnings */
};

/* Does nothing where lines cannot be replaced. */
void lines_progress_start(struct lines *w);
void lines_progress_clear(struct lines *w);
bool lines_task_ended(const struct lines *w, const struct task *t);
/* The task is OK, and had the same warning at the last apply. */
bool lines_warning_is_known(const struct lines *w, const struct task *t, const char *text);
/* After an apply: what it has changed, or during the first build, a sentence for each chapter. */
void lines_news(struct lines *w);
/* The end of a failed apply: the news, the first failure again, and the verdict. */
void lines_failure(struct lines *w, const struct run_stats *st);

/* lines.c */
void lines_under(struct lines *w, const char *first, const char *text, size_t n);

#endif
