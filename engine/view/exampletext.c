/* Chooses the language of an example's comments. */
#include "engine/view/exampletext.h"

#include <unistd.h>
#include "base/alloc.h"
#include "base/nls.h"
#include "base/paths.h"

int
example_text_read(const char *name, struct str *out, struct err *err)
{
	CLEANUP(freep) char *folder = paths_data("etc");
	CLEANUP(freep) char *plain = xasprintf("%s/%s.ini", folder, name);
	CLEANUP(freep) char *translated = xasprintf("%s/%s/%s.ini", folder, nls_lang(), name);

	return file_read(access(translated, F_OK) ? plain : translated, out, err);
}
