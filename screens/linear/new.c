/* "New cluster" in sentences. Its questions come like the engine's, while the pages wait. */
#include "screens/linear/priv.h"

#include "wizard/newcluster.h"

static void
line_print(void *linear, enum proposal_line kind, const char *text)
{
	(void)kind;
	linear_line(linear, text);
}

static void
flow_done(void *linear, const char *path, enum world world)
{
	struct linear *l = linear;
	CLEANUP(freep) char *kept = path ? xstrdup(path) : NULL;

	l->newcluster = newcluster_free(l->newcluster);
	l->waiting = false;
	if (kept) {
		recents_add(kept, world);
		linear_settings(l, kept);
	} else {
		page_show(l);
	}
	linear_resume(l);
}

/* The second call means that the path was declined, which happens at the end of the input. */
static void
proposal_shown(void *linear)
{
	struct linear *l = linear;

	if (l->proposed) {
		flow_done(l, NULL, WORLD_SIMULATED);
		return;
	}
	l->proposed = true;
	newcluster_save(l->newcluster);
}

void
linear_new_cluster(struct linear *l)
{
	l->waiting = true;
	l->proposed = false;
	l->newcluster = newcluster_start(&l->w, &(struct newcluster_front){
		line_print, proposal_shown, flow_done, l, LINEAR_COLUMNS });
}
