/* One dialog for all passwords that a previewed run needs, and that are not kept yet. */
#ifndef SCREENS_PASSWORD_DIALOG_H
#define SCREENS_PASSWORD_DIALOG_H

#include "wizard/wizard.h"

/* Calls then() once all are kept, at once if none is missing, and never after Cancel. */
void password_dialog_open(struct wizard *w, const struct forecast *f, void (*then)(void *ctx),
			  void *ctx);
bool password_dialog_is_open(const struct wizard *w);

#endif
