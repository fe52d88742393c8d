/* The practice machines of exercises: a lab of their own, beside that of `bascule lab`. Everything here
 * returns when it is done; meanwhile the loop runs, and a person is told and may stop it. */
#ifndef TRAINING_ENGINE_PRACTICE_H
#define TRAINING_ENGINE_PRACTICE_H

#include "training/engine/exercise.h"
#include "engine/port/lab.h"
#include "engine/port/services.h"

/* Who waits for the machines. */
struct waiting {
	/* A clean line of progress; may be NULL. With `stopped`, Ctrl-C has been pressed. */
	void (*say)(void *ctx, const char *text, bool stopped);
	void *ctx;
	bool raw;     /* Ctrl-C comes as a byte on stdin, not as a signal */
	bool verbose; /* what the lab does and what is typed is said too: that gives faults away */
};

struct practice {
	const struct services *sv;
	struct loop *loop;
	struct lab *lab; /* NULL = not open */
	enum exercise_place place;
	struct waiting waiting;
	bool stopped; /* by the person, during the last wait */
	struct err order_err;
};

int practice_open(struct practice *p, const struct services *sv, struct loop *loop,
		  enum exercise_place place, const struct waiting *waiting, struct err *err);
void practice_close(struct practice *p);
/* The cluster file of a place. Caller frees. */
char *practice_file(enum exercise_place place);
void practice_say(const struct practice *p, const char *text);
/* Runs the loop until loop_stop(). Ctrl-C calls stop(ctx), which may be NULL, and makes it E_CANCELLED. */
int practice_wait(struct practice *p, loop_fn stop, void *ctx, struct err *err);
/* name: of a start state, or NULL. LAB_DOWN cuts the power. */
int practice_order(struct practice *p, enum lab_action action, const char *name, struct err *err);
bool practice_is_on(const struct practice *p, const char *machine);
/* Types a command; what it prints goes to out, clean. Its exit code does not count, as at a prompt. After
 * one that restarts the machine, that is back. */
int practice_type(struct practice *p, const struct exercise_typed *typed, struct str *out,
		  struct err *err);
/* A client pings this address from now on; and its longest silence so far. */
int practice_client(struct practice *p, const char *address, struct err *err);
int practice_silence(struct practice *p, int64_t *ret_ms, struct err *err);
/* A shell there on our own terminal, without ssh's escapes: its exit code, or negative and err. */
int practice_shell(struct practice *p, const char *machine, struct err *err);

#endif
