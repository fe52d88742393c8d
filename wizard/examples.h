/* The example cluster files, one of which a new cluster file begins as. */
#ifndef WIZARD_EXAMPLES_H
#define WIZARD_EXAMPLES_H

#include <stdbool.h>
#include <stddef.h>
#include "engine/port/services.h"

/* Translated; NULL behind the last one. */
const char *example_title(size_t i);
const char *example_id(size_t i); /* of one that has a title */
/* Whether a new file can be made there: 0, or why not. */
int example_path_check(const char *path, struct err *err);
/* Makes the file. The result remembers the example's values while the copy is edited. NULL and err
 * on failure. */
struct example_copy *example_copy(const struct services *sv, size_t i, const char *path,
				  struct err *err);
/* The examples serve everybody, so only copies are edited. If the file is one, err says so. */
bool example_is_built_in(const char *path, struct err *err);

/* examplecopy.c. `copy` may be NULL everywhere: the file is then saved as it is. */
struct example_copy *example_copy_new(const struct model *example, const char *path);
/* `copy` if it is of this file, else NULL. */
struct example_copy *example_copy_of(struct example_copy *copy, const char *path);
/* After a panel has saved the file: does to it what example_save() does, but keeps it valid. */
int example_settle(const struct services *sv, struct example_copy *copy, struct err *err);
void example_copy_free(struct example_copy *copy);
/* Like inventory_write_draft(), without the example's values that the user has left unchanged.
 * Read the file again afterwards. */
int example_save(const struct services *sv, struct example_copy *copy, const struct model *m,
		 const char *path, struct err *err);
/* Whether example_save() would leave out this VM. */
bool example_vm_is_dropped(const struct example_copy *copy, const struct model *m,
			   const struct vm *vm);
/* Adds the VMs that the last save has left out, so that the forms keep their rows. */
void example_vms_show(const struct example_copy *copy, struct model *m);

#endif
