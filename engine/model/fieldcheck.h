/* Checks of single settings that go beyond their type: used by the field table. */
#ifndef ENGINE_FIELDCHECK_H
#define ENGINE_FIELDCHECK_H

#include "base/err.h"
#include "engine/model/model.h"

/* All have the shape of struct field's check: 0, or E_INPUT with sentence and hint. */
int check_label(const struct model *m, const void *object, const char *text, struct err *err);
int check_netbios(const struct model *m, const void *object, const char *text, struct err *err);
int check_domain(const struct model *m, const void *object, const char *text, struct err *err);
int check_hosts(const struct model *m, const void *object, const char *text, struct err *err);
int check_iqn_prefix(const struct model *m, const void *object, const char *text, struct err *err);
int check_word(const struct model *m, const void *object, const char *text, struct err *err);
int check_letter(const struct model *m, const void *object, const char *text, struct err *err);
int check_serial(const struct model *m, const void *object, const char *text, struct err *err);
int check_subnet(const struct model *m, const void *object, const char *text, struct err *err);
int check_sectors(const struct model *m, const void *object, const char *text, struct err *err);
int check_id(const struct model *m, const void *object, const char *text, struct err *err);
int check_agent(const struct model *m, const void *object, const char *text, struct err *err);
int check_disk_limit(const struct model *m, const void *object, const char *text, struct err *err);
int check_shutdown(const struct model *m, const void *object, const char *text, struct err *err);
int check_processors(const struct model *m, const void *object, const char *text, struct err *err);
int check_cpu(const struct model *m, const void *object, const char *text, struct err *err);
int check_disk_item(const char *name, const char *text, struct err *err);

#endif
