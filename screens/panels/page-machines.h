/* What the two files of panel 1 share. */
#ifndef SCREENS_PANELS_PAGE_MACHINES_H
#define SCREENS_PANELS_PAGE_MACHINES_H

#include "screens/panels/page.h"

/* The fields of the form. A subnet for each network follows them. */
enum {
	MACHINES_TABLE, MACHINES_ADD, MACHINES_EDIT, MACHINES_WARNINGS, MACHINES__OWN
};

struct machines_page {
	char texts[NODES_MAX][NAME_SIZE]; /* a draft does not last */
	const char *names[NODES_MAX + 1];
	size_t count;
	size_t own;      /* the index of MACHINES_TABLE, after the cluster's settings */
	size_t selected; /* machine */
	size_t first;    /* machine that is seen */
	bool scrolls;    /* the table does not show all machines */
	int top;         /* first row that is seen, where even the rest does not fit */
};

extern const struct page_type page_machines;

int machines_rows(struct chapters *s, int w);
void machines_paint(struct chapters *s, const struct area *a);

#endif
