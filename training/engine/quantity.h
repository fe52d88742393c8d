/* What can be measured in an exercise, as its author writes it: "power.outage", "whatif.nas", "5".
 */
#ifndef TRAINING_ENGINE_QUANTITY_H
#define TRAINING_ENGINE_QUANTITY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum quantity_of {
	QUANTITY_NONE,
	QUANTITY_NUMBER,    /* seconds */
	QUANTITY_OUTAGE,    /* of a drill, in ms: how long the VM is silent */
	QUANTITY_REDUNDANT, /* likewise: until another failure could be borne */
	QUANTITY_TO,	    /* the machine that runs the VM afterwards */
	QUANTITY_NONCE,	    /* "same" or "new": has the guest started anew? */
	QUANTITY_SILENCE,   /* in ms: the longest that a client has met since the exercise began */
	QUANTITY_WHATIF,    /* "holds" or "falls": without this part of the cluster */
	QUANTITY_SURVIVORS, /* "both" or "one": how many nodes the drill leaves unfenced */
	QUANTITY_OPTIONAL,  /* "stay" or "mend": may this step be skipped? */
};

struct quantity {
	enum quantity_of of;
	char name[64]; /* the drill, "move:shutdown", or the part */
	int64_t number;
};

/* The first n bytes of text; false when they are none. */
bool quantity_parse(const char *text, size_t n, struct quantity *ret);

#endif
