/* Guided exercises on the terminal, as screens or as sentences. Whoever sits here may be a stranger
 * to this computer: no key and nothing that is typed leads to a file, a program or another cluster.
 */
#ifndef TRAINING_SHARED_SESSION_H
#define TRAINING_SHARED_SESSION_H

#include "training/engine/sandbox.h"
#include "training/engine/sheet.h"
#include "tui/app.h"

struct exercise_setup {
	const struct services *sv;
	struct term_setup term;
	struct venue venue;
	const char *from; /* a folder with more exercises; NULL = none */
	bool exam_only;	  /* started as an exam: training stays closed when the time is up */
	bool sandbox;     /* --linear begins there */
	unsigned speed;   /* of simulated machines in the wizard; 0 = at once */
	const char *shot; /* a script of keys instead of a terminal; NULL = none */
};

struct exercise_session {
	struct loop *loop;
	struct app *app;
	struct course course;
	struct tutor tutor;
	struct hosted *hosted; /* training/screens/wizard.h; NULL in --linear */
	bool exam_only;
	struct { /* the dialog that is open */
		const struct exercise_ask *ask;
		void (*answered)(void *ctx, const char *typed);
		loop_fn shown;
		void *ctx;
	} dialog;
};

/* Prints the error and its hint on stderr. */
void exercise_error_print(const struct err *err);
/* The course and the logbook; 0, or after it was told on stderr an exit code. */
int exercise_session_begin(struct exercise_session *t, const struct exercise_setup *setup);
void exercise_session_end(struct exercise_session *t);
/* May this exercise be opened now? */
bool exercise_is_open(const struct exercise_session *t, const struct exercise *ex);
/* The sandbox is closed during an exam. */
bool exercise_has_sandbox(const struct exercise_session *t);
/* On the example cluster. After 0, the caller calls sandbox_done(). */
int exercise_sandbox_open(const struct exercise_session *t, struct sandbox *ret, struct err *err);
/* "Exam: 42 min left", "Exam over: 13.5 of 20"; "" = there was none. */
void exercise_exam_add(const struct exercise_session *t, struct str *out);

#endif
