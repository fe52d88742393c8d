/* A drill that was measured, shown again second by second. */
#ifndef TRAINING_ENGINE_REPLAY_H
#define TRAINING_ENGINE_REPLAY_H

#include "training/engine/scene.h"
#include "training/engine/stage.h"

/* Its length in seconds. */
size_t replay_length(const struct played *p);
/* The cluster so many seconds after the drill began. The caller calls scene_done(). */
void replay_scene(const struct stage *s, const struct played *p, size_t at_s, struct scene *ret);

#endif
