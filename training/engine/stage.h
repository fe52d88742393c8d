/* The cluster of one exercise: its machines are as the exercise begins, and can be asked; its drills
 * are done and measured. Simulated ones have a clock of their own, so that nothing takes longer than it
 * computes; practice machines are waited for. */
#ifndef TRAINING_ENGINE_STAGE_H
#define TRAINING_ENGINE_STAGE_H

#include "engine/drill/drill.h"
#include "training/engine/practice.h"
#include "engine/journal/workspace.h"
#include "engine/plan/values.h"

/* How the exercise is dealt: neighbours in an exam get other values, and the nodes change places.
 */
struct deal {
	bool swapped;	/* the first two hypervisors, in all texts as well */
	unsigned value; /* which one of each [set.FIELD], counted round */
	unsigned turn;	/* by so many places the choices are moved on */
	unsigned site;	/* other names and addresses, as in site.h */
	enum exercise_place place;
	struct waiting waiting; /* for practice machines */
};

/* What one check said. */
struct finding {
	const struct step *step;
	char *title, *node, *reason; /* "Connect the LUN (LUN vm)", "hv-2"; reason: "" = none */
	char message[64];            /* the id of the reason; "" = it has none */
	bool holds;
};

struct played_phase {
	enum drill_phase_id id;
	char name[DRILL_NAME_SIZE], node[NAME_SIZE], title[128];
	size_t at_s; /* since the drill began */
};

/* A drill as it was measured; times in ms, -1 = not had. */
struct played {
	char *drill, *fault; /* "move:shutdown"; "" = no fault */
	int64_t outage_ms, predicted_ms, redundant_ms;
	char to[NAME_SIZE]; /* who runs the VM now */
	bool fenced;	    /* a node was */
	bool anew;	    /* the guest has started once more */
	enum drill_verdict verdict;
	char reason[ERR_WHAT_SIZE]; /* what a check or an error said last */
	VEC(char *) failed; /* sentences: what was not as it should be */
	/* for its replay */
	char title[192], victim[NAME_SIZE];
	VEC(struct played_phase) phases;
	VEC(int) lost_ms; /* as in struct scene */
};

/* A goal on practice machines, as the last check found it. */
enum outcome_state { OUTCOME_UNCHECKED, OUTCOME_RED, OUTCOME_GREEN };
extern const char *const outcome_words[]; /* N_() */

struct outcome {
	enum outcome_state state;
	char found[1024];
	bool as_at_start;
	bool hidden; /* what was found is the cause that is looked for */
};

struct stage {
	const struct exercise *ex;
	struct deal deal;
	struct workspace ws;
	struct plan *drills; /* NULL = not needed yet */
	char first[NAME_SIZE], second[NAME_SIZE]; /* the names that change places; "" = there is one node */
	VEC(struct finding) findings;
	char silent[NAME_SIZE]; /* a machine that the last check could not reach; "" = none */
	VEC(struct played *) played;
	struct values *before, *now; /* of the first check and of the last; NULL = there was none */
	struct practice practice;
	char *pins;               /* of practice machines: what the last check has proven, for drills */
	struct outcome *outcomes; /* likewise, one for each goal */
	struct work *work;        /* NULL = the exercise has no tool */
	struct err invalid;       /* the first error in the settings that the trainee has changed */
};

/* NULL after every mistake went to note(), with file and line in its sentence. */
struct stage *stage_new(const struct services *sv, const struct exercise *ex,
			const struct deal *deal, note_fn note, void *ctx);
struct stage *stage_free(struct stage *s); /* returns NULL */
/* Asks the machines; simulated ones with the exercise's faults or once they are mended. */
int stage_check(struct stage *s, bool mended, struct err *err);
/* Does the drill, or returns what was measured before. fault: a word of the simulation, "" = none.
 * NULL and err: there is no such drill. */
const struct played *stage_play(struct stage *s, const char *drill, const char *fault,
				struct err *err);
/* Takes the downtime of a drill that was run elsewhere, as if stage_play() had measured it. */
void stage_measured(struct stage *s, const char *drill, int64_t outage_ms);
/* In ms or seconds as struct quantity says; what is a word goes to text. false and err: not to be
 * had. */
bool stage_measure(struct stage *s, const struct quantity *q, int64_t *ret, struct str *text,
		   struct err *err);
/* A text of the exercise, {cluster.token} replaced and the nodes in their places. */
void stage_text(const struct stage *s, const char *text, struct str *out);
/* Is the step one of those that hold when the exercise begins? */
bool stage_begins_with(const struct stage *s, const struct step *step);

/* An account has one set of practice machines. The exercise that they were set up for, and their place;
 * PLACE_SIMULATED = none. */
enum exercise_place stage_noted(struct str *id);
/* Do they run, for this exercise? */
bool stage_is_set(struct stage *s);
/* Puts them into its start, whatever was on them, and checks its goals. */
int stage_set(struct stage *s, struct err *err);
/* The same without goals. */
int stage_set_plain(struct stage *s, struct err *err);
int stage_stop(struct stage *s, struct err *err);

#endif
