/* The simulated cluster of one exercise: its machines are as the exercise begins, and can be asked;
 * its drills are done and measured. Their clock is their own, so nothing here takes longer than it
 * computes. */
#ifndef ENGINE_STAGE_H
#define ENGINE_STAGE_H

#include "engine/drill/drill.h"
#include "engine/exercise/exercise.h"
#include "engine/journal/workspace.h"

/* How the exercise is dealt: neighbours in an exam get other values, and the nodes change places.
 */
struct deal {
	bool swapped;	/* the first two hypervisors, in all texts as well */
	unsigned value; /* which one of each [set.FIELD], counted round */
	unsigned turn;	/* by so many places the choices are moved on */
};

/* What one check said. */
struct finding {
	const struct step *step;
	char *title, *node, *reason; /* "Connect the LUN (LUN vm)", "hv-2"; reason: "" = none */
	bool holds;
};

/* A drill as it was measured; times in ms, -1 = not had. */
struct played {
	char *drill, *fault; /* "move:shutdown"; "" = no fault */
	int64_t outage_ms, predicted_ms, redundant_ms;
	char to[NAME_SIZE]; /* who runs the VM now */
	bool anew;	    /* the guest has started once more */
	enum drill_verdict verdict;
	VEC(char *) failed; /* sentences: what was not as it should be */
};

struct reading { /* a value, at the beginning and now */
	char *key, *first, *last;
};

struct stage {
	const struct exercise *ex;
	struct deal deal;
	struct workspace ws;
	struct plan *drills; /* NULL = not needed yet */
	const char *first,
		*second; /* the names that change places; NULL = there is no second node */
	VEC(struct finding) findings;
	VEC(struct played *) played;
	VEC(struct reading) readings;
	bool mended; /* the last check was made without the faults */
};

/* NULL after every mistake went to note(), with file and line in its sentence. */
struct stage *stage_new(const struct services *sv, const struct exercise *ex,
			const struct deal *deal, note_fn note, void *ctx);
struct stage *stage_free(struct stage *s); /* returns NULL */
/* Asks the machines, with the exercise's faults or once they are mended. */
int stage_check(struct stage *s, bool mended, struct err *err);
/* Does the drill, or returns what was measured before. fault: a word of the simulation, "" = none.
 * NULL and err: there is no such drill. */
const struct played *stage_play(struct stage *s, const char *drill, const char *fault,
				struct err *err);
/* In ms or seconds as struct quantity says; what is a word goes to text. false and err: not to be
 * had. */
bool stage_measure(struct stage *s, const struct quantity *q, int64_t *ret, struct str *text,
		   struct err *err);
bool stage_goal(struct stage *s, const struct exercise_goal *g, struct str *why);
/* A text of the exercise, {cluster.token} replaced and the nodes in their places. */
void stage_text(const struct stage *s, const char *text, struct str *out);
/* Is the step one of those that hold when the exercise begins? */
bool stage_begins_with(const struct stage *s, const struct step *step);

#endif
