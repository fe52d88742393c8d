/* Turns the standard error of Windows PowerShell into plain text. With -EncodedCommand it is
 * CLIXML, in which errors and warnings are strings, and progress records are objects. */
#ifndef BACKENDS_CLIXML_H
#define BACKENDS_CLIXML_H

#include "base/str.h"

/* All zeros at the start. */
struct clixml {
	enum { CLIXML_PLAIN, CLIXML_RECORDS, CLIXML_MESSAGE } state;
	unsigned depth; /* of objects */
	bool in_tag;
	char held[16];  /* the start of a tag, of an escape or of the header */
	size_t nheld;
};

/* Appends the text of these bytes to `out`. Text that is not CLIXML stays as it is. */
void clixml_feed(struct clixml *x, const char *data, size_t n, struct str *out);

#endif
