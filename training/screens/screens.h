/* Guided exercises as screens. */
#ifndef TRAINING_SCREENS_SCREENS_H
#define TRAINING_SCREENS_SCREENS_H

#include "training/engine/scene.h"
#include "training/shared/session.h"
#include "wizard/wizard.h"

/* Runs the course, from the list of exercises to the end. Returns an exit code.
 * Unless `went_back` is NULL, Back leaves the list too, and sets it. */
int exercise_main(const struct exercise_setup *setup, bool *went_back);

/* The title bar says on which machines one is. */
void exercise_badge(struct exercise_session *t);
/* The exercise that the tutor has open. */
void screen_exercise(struct exercise_session *t);
/* Closes the screens of the open exercise, and opens the next one; or else stays in the list. */
void exercise_next_open(struct exercise_session *t);
/* dialogs.c. answered() gets a text for tutor_answer(). Neither is called after Cancel. */
void exercise_ask_open(struct exercise_session *t, size_t ask,
		       void (*answered)(void *ctx, const char *typed), void *ctx);
void exercise_solution_ask(struct exercise_session *t, loop_fn shown, void *ctx);
/* The sandbox: that of the open exercise, or a free one if none is open. */
void screen_sandbox(struct exercise_session *t);
/* A free sandbox above the wizard's screens. */
void screen_demo_sandbox(struct wizard *w);
/* The form of the open exercise. */
void screen_exercise_settings(struct exercise_session *t);

/* Takes the keys that open the map, the glossary and the explanations. */
bool reference_key(struct exercise_session *t, const struct key *k);
/* Adds those of them that work now. */
void reference_actions(const struct exercise_session *t, struct action_set *set);

enum { SCENE_MAP_ROWS = 6, SCENE_ROWS = 8 };
/* The machines and their cables, in SCENE_MAP_ROWS rows. */
void scene_map_paint(const struct scene *s, const struct area *a);
/* The map and the client's pings, in SCENE_ROWS rows. span_s: the seconds that the pings' row is to
 * hold; 0 = the latest, one in each column. */
void scene_paint(const struct scene *s, const struct area *a, size_t span_s);
/* The latest events that fit. */
void scene_events_paint(const struct scene *s, const struct area *a);

/* The drills of the open exercise, played above its sheet. */
struct replayer {
	struct exercise_session *t;
	bool on;
	size_t drill, at_s;
	uint64_t timer;
};

/* Does nothing if there is no such drill to show. */
void replayer_start(struct replayer *r, size_t drill);
void replayer_stop(struct replayer *r);
/* Takes the keys that start and skip a replay. Any other one ends it, and keeps its meaning. */
bool replayer_key(struct replayer *r, const struct key *k);
/* Returns the rows that it has used. */
int replayer_paint(struct replayer *r, const struct area *a);

#endif
