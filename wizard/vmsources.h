/* What a new VM can be made from: the images on the nodes and on the admin host. */
#ifndef WIZARD_VMSOURCES_H
#define WIZARD_VMSOURCES_H

#include "wizard/wizard.h"

struct vm_source {
	const char *key;      /* install, image or export; "" = no source */
	char path[PATH_SIZE]; /* "" = it is typed */
	char label[PATH_SIZE + 256];
};

struct vm_sources {
	VEC(struct vm_source) all; /* the files, then one of each kind to type, then none */
	struct str note;           /* why files are missing; may be empty */
	struct steprun *search;    /* NULL = the nodes are not being searched */

	/* Private. */
	struct wizard *w;
	void (*found)(struct wizard *w, void *ctx);
	void *ctx;
};

/* Lists what needs no node. */
void vm_sources_init(struct vm_sources *s, struct wizard *w);
void vm_sources_done(struct vm_sources *s);
/* Adds the nodes' files. found() is called once, from the loop. */
void vm_sources_search(struct vm_sources *s, void (*found)(struct wizard *w, void *ctx), void *ctx);
void vm_sources_stop(struct wizard *w); /* found() is then never called */
/* For key scripts: its path, its key, or "none". */
const char *vm_source_id(const struct vm_source *one);

#endif
