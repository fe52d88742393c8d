/* The names of time zones, as the admin host's tz database has them. */
#ifndef ENGINE_MODEL_TIMEZONE_H
#define ENGINE_MODEL_TIMEZONE_H

#include "base/err.h"

/* 0, or E_INPUT. Without that database, only the form of the name is checked. */
int timezone_check(const char *text, struct err *err);

#endif
