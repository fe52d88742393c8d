/* Floating tasks, whose node is chosen at run time: the check runs on every candidate, and only
 * the answer of the chosen one counts. */
#ifndef ENGINE_PLACE_H
#define ENGINE_PLACE_H

#include "engine/run/runpriv.h"

/* True if the task floats and runs as a script. */
bool place_floats(const struct run *r, const struct task *t);
/* True if the values that the check needs are known for every candidate. */
bool place_ready(const struct run *r, const struct task *t);
/* Queues the check on every reachable candidate. */
void place_begin(struct run *r, struct task *t);
/* This candidate's answer in the current round; NULL outside a round. */
struct answer *place_answer(const struct run *r, const struct task *t, const struct node *node);
/* Records a candidate's exit status. The last answer of the round chooses the node. */
void place_answered(struct run *r, struct task *t, struct answer *a, const char *code);
/* Records that a candidate gave no answer. */
void place_unanswered(struct run *r, struct task *t, struct answer *a);
/* The link of a candidate was given up while the check was still queued for it. */
void place_give_up(struct run *r, struct task *t, const struct node *node);
/* Assigns the task to the node. A task that moves loses its locks. */
void place_on(struct run *r, struct task *t, const struct node *node);
/* Chooses again, since the node is lost or no longer the right one; at most MOVES_MAX times. */
void place_again(struct run *r, struct task *t);
/* Rank of an answer: 2 = it counts, 1 = it counts if no other does, 0 = it never counts. */
int place_rank(const struct step *s, const struct answer *a);
/* The task's best answer among n, or NULL. *other is a second node that claims ownership. */
const struct answer *place_pick(const struct task *t, const struct answer *all, size_t n,
				const struct answer **other);

/* Buffers an event in the answer. Output beyond 64 KiB is dropped. */
void answer_hold(struct answer *a, enum event_type type, const char *const *args, size_t nargs);
/* Records a "member" or "owner" marker in the answer's claims. */
void answer_claim(struct answer *a, const char *kind, const char *word);
/* Emits the buffered events as those of the task. */
void answer_replay(struct run *r, struct task *t, const struct answer *a);

#endif
