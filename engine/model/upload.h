/* Sources of a VM that are on the admin host: "admin:PATH". Scripts see only the path that such a
 * file gets on a node. */
#ifndef ENGINE_MODEL_UPLOAD_H
#define ENGINE_MODEL_UPLOAD_H

#include "base/str.h"
#include "engine/model/model.h"

#define UPLOAD_PREFIX "admin:"
/* The keys of [vm] that take one, besides disk.NAME. */
#define UPLOAD_KEYS "image export install cloud_init ssh_key"

bool upload_is_named(const char *source);
/* Its path on the admin host, without a final slash. A relative one starts beside the file
 * `named_in`, or in the working folder if that is "". The caller frees it. */
char *upload_local_path(const char *source, const char *named_in);
/* The folder on a node that receives it. */
void upload_folder_add(struct str *out, const struct model *m, const struct vm *vm,
		       const char *source);
/* Its path in that folder. Any other source is added as it is. */
void upload_path_add(struct str *out, const struct model *m, const struct vm *vm,
		     const char *source);
/* The VM's sources in turn, wherever they are; "" for an unused key, NULL after the last. */
const char *upload_source(const struct vm *vm, size_t index);

enum upload_kind { UPLOAD_TEXT, UPLOAD_EXPORT, UPLOAD_DISK, UPLOAD_ISO };

/* For a pointer from upload_source(). */
enum upload_kind upload_kind(const struct vm *vm, const char *source);

#endif
