/* The cluster file and the lab's overlay: read into the model, and written back. */
#ifndef BACKENDS_INVENTORY_H
#define BACKENDS_INVENTORY_H

#include "backends/file/ini.h"
#include "engine/model/field.h"
#include "engine/model/model.h"

/* Fills an initialised model. Every mistake goes to note(), in the order of lines (0 = the file
 * as a whole). 0 when there was none, else E_INPUT; the model holds what could be read. */
int inventory_read(struct model *m, const char *path, note_fn note, void *ctx);
int inventory_scan(struct model *m, const char *text, size_t n, note_fn note, void *ctx);

/* Lays the ssh.* settings of lab.ini's [node NAME] sections over the model. Nodes that the model
 * does not have are passed over. Nothing changes on error. */
int inventory_overlay(struct model *m, const char *path, struct err *err);

/* Writes the settings that were changed since the model was read: every other line stays, whether it
 * was understood or not. Objects that were read and are no more in the model lose their section. A
 * missing file is made. -ESTALE: the file is no more what was read. The new text is read and compared
 * with the model before it replaces the old one, and is what the next writing begins with.
 * E_INPUT: it would not load, and the file is left as it was. */
int inventory_write(struct model *m, const char *path, struct err *err);
/* The same, but the text may have errors. The caller reads the file again, and handles them. */
int inventory_write_draft(struct model *m, const char *path, struct err *err);
/* What was changed since the model was read, laid over what the file says now, which becomes the model.
 * note(): the mistakes of the file. conflicts: a line for each setting that has another value on both sides.
 * On error the model is as it was. */
int inventory_merge(struct model *m, const char *path, note_fn note, void *ctx, struct str *conflicts,
		    struct err *err);

/* ini_scan() of a cluster file: a hard blank is a blank there, and a letter is the same with its accent in
 * one character or in two. Section kinds and keys may be in any case. */
int cluster_scan(const char *text, size_t n, const struct ini_sink *sink, note_fn note, void *ctx);
/* The value of an entry as one line of text. Returns 0, or the indented line that looks like a setting
 * of its own: what stands above it is the value. */
int entry_join(const struct ini_entry *e, struct str *out);
/* The line of an indented setting within the entry's value, with its error; 0 if there is none. */
int entry_stray(const struct ini_entry *e, struct err *err);
/* Sets the entry's key in this object of the model. 0, or E_INPUT. */
int entry_apply(struct model *m, enum section s, void *object, const struct ini_entry *e,
		struct err *err);

#endif
