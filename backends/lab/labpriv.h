/* What the lab's orders (lab.c) and the thread that carries them out (labops.c) share. */
#ifndef BACKENDS_LABPRIV_H
#define BACKENDS_LABPRIV_H

#include <pthread.h>
#include "backends/lab/site.h"

struct lab {
	struct site site;
	struct loop *loop;
	lab_say_fn say;
	lab_done_fn done;
	void *ctx;
	pthread_mutex_t mutex;
	bool busy;     /* the loop's thread alone */
	bool closed;   /* under the mutex, */
	unsigned refs; /* as is this: the owner, the thread, each line on its way */
	struct lab_order order;
	struct lab_status status;
	struct err err; /* of the order */
};

/* Does it change machines, so that no other console may meanwhile? */
bool lab_action_is_alone(enum lab_action action);
/* Carries lab->order out. Blocks. */
int lab_obey(struct lab *lab, struct err *err);

#endif
