/* Drives the wizard key by key, so that a test can look at the panel before its next key.
 * Link it with --wrap=wizard_play. */
#ifndef TESTS_PANEL_DRIVER_H
#define TESTS_PANEL_DRIVER_H

#include "screens/panels/page.h"

struct scene {
	const char *example;
	enum world world;
	bool built;
	enum { SAMPLE_SOME, SAMPLE_ALL, SAMPLE_NONE } sample; /* of its panels, outside a sweep */
	const char *lang;                                     /* NULL = English */
};

/* A field's id with a value. */
struct shown {
	char *id, *value;
};

struct all_shown {
	struct shown *at;
	size_t n, cap;
};

void shown_add(struct all_shown *all, const char *id, const char *value);
const struct shown *shown_find(const struct all_shown *all, const char *id);
void shown_free(struct all_shown *all);

bool driver_sweeps(void);
size_t driver_random(size_t below);
void driver_prepare(const struct scene *scene); /* its file and machines */
void driver_restore(void);                      /* as they were prepared */
int driver_teardown(void **state);
/* Opens the wizard, calls play(), and quits. fault: a line for the simulation, or NULL. */
void driver_run(const struct scene *scene, const char *fault, const char *where,
		void (*play)(void *ctx), void *ctx);
size_t driver_faults(void); /* since driver_prepare() */

/* Within play(). A fault is printed and counted, since an assertion would leave the wizard open. */
void driver_fault(const char *fmt, ...) __attribute__((format(printf, 1, 2)));
void driver_keys(const char *fmt, ...) __attribute__((format(printf, 1, 2))); /* a key script */
struct chapters *driver_panels(void);
void driver_go(size_t page);
/* The form that the functions for fields work on: a dialog's, or after NULL the panel's. */
void driver_form_use(struct form *f);
struct form *driver_form(void);
void driver_type(const char *id, const char *text); /* replaces the value, leaves the field */
void driver_choose(const char *id, const char *choice); /* the panel may refuse it */
void driver_press(enum panel_focus button);
void driver_accept(void); /* the preview, if there is one, and its passwords */
void driver_build(void);
void driver_return(void); /* to the panel, from whatever covers it */
bool driver_previews(void);
bool driver_complains(void); /* by a dialog, at a field, or in the summary */
bool driver_shows_words(const char *text); /* its first ones */

const struct form_field *driver_field(const char *id); /* NULL unless it is shown */
bool driver_field_is_open(const char *id);
const char *driver_value(const struct form_field *f); /* until the next call */
void driver_shown(struct all_shown *out);
/* The panel still has these values. all_there: none of their fields may have gone. */
void driver_expect_shown(const struct all_shown *all, bool all_there, const char *when);

#endif
