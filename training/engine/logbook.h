/* What a trainee did, one event a line in a text file that only ever grows:
 *   SECONDS-SINCE-1970 <TAB> EXERCISE <TAB> WHAT [<TAB> ARGUMENT…]
 * begin · look N · hint N · answer QUESTION ANSWER right|near|wrong [MISTAKE] · solved · shown ·
 * reset · do COMMAND (work.h, escaped) [SITE [- TRAP]] · measured QUESTION MILLISECONDS;
 * on lab VMs: machines PLACE · check - - right|wrong [MISTAKE]; in an exam:
 * exam SEED MINUTES ID,ID… [QUESTIONS] and extend MINUTES (both of the exercise "-") ·
 * paper QUESTION ANSWER right|near|wrong [MISTAKE] */
#ifndef TRAINING_ENGINE_LOGBOOK_H
#define TRAINING_ENGINE_LOGBOOK_H

#include <stdbool.h>
#include <stdint.h>
#include "base/err.h"
#include "base/vec.h"
#include "training/engine/course.h"

enum { LOGBOOK_MAX = 2 * 1024 * 1024, LOGBOOK_ARGS = 4 };

/* The arguments of the events. Those of "answer" also serve "paper" and "check". */
enum { LOGGED_QUESTION, LOGGED_ANSWER, LOGGED_MARK, LOGGED_MISTAKE };
enum { LOGGED_EXAM_SEED, LOGGED_EXAM_MINUTES, LOGGED_EXAM_IDS, LOGGED_EXAM_QUESTIONS };
enum { LOGGED_NUMBER }; /* of "look" and "hint" */
enum { LOGGED_DO_COMMAND, LOGGED_DO_SITE };
enum { LOGGED_EXTEND_MINUTES };

struct logbook_event {
	int64_t at;
	const char *exercise, *what;
	const char *args[LOGBOOK_ARGS]; /* "" where there is none */
};

struct logbook {
	char *text; /* the file; events point into it */
	VEC(struct logbook_event) events;
};

/* "…/exercises/results" below a state folder. */
extern const char logbook_name[];

/* The own one. A file that is not there is an empty logbook. */
int logbook_read(struct logbook *b, struct err *err);
/* Takes the text. A line that was cut off by a full disk is passed over. strict: E_INPUT with the
 * number of the first line that holds anything but plain text, and then no events. */
int logbook_parse(struct logbook *b, char *take_text, bool strict, struct err *err);
void logbook_done(struct logbook *b);
/* Appends to the file: arguments up to a NULL. */
int logbook_write(const char *exercise, const char *what, const char *const *args, struct err *err);
/* Any text as one argument, and back: a space is ",", other signs are "_" and two hex digits. */
void logbook_escape(const char *text, struct str *out);
void logbook_unescape(const char *word, struct str *out);

/* How far somebody is with one exercise. */
struct progress {
	int64_t began, last, solved; /* 0 = not yet */
	unsigned hints, tries, checks;
	bool mended;		     /* the last check of the practice machines was green */
	uint64_t looks;		     /* bits: what was read */
	bool shown;		     /* the solution was, before it was found */
	const char *given[ASKS_MAX]; /* the last answers, by question; borrowed from the logbook */
	const char *marks[ASKS_MAX]; /* "right" … */
	/* A reset keeps these, as well as began, tries and checks. */
	unsigned hints_seen;	   /* before it was first solved */
	bool solution_seen;	   /* likewise */
	bool ever_solved;
	unsigned answered, missed; /* bits, by question; missed: the first prediction was off */
	unsigned round;		   /* how often a prediction was started over */
};

void progress_read(const struct logbook *b, const struct exercise *ex, bool exam,
		   struct progress *ret);

/* Solved, without the solution or the measurement having been seen first. */
bool progress_earned(const struct progress *p);
/* "solved", "solution seen", "in progress" …, translated. */
const char *progress_state(const struct progress *p);
/* "solved, 1 hint, 2 answers"; "" = not started. */
void progress_words(const struct progress *p, struct str *out);

#endif
