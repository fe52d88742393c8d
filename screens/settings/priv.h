/* What the files of the settings screen share. */
#ifndef SCREENS_SETTINGS_PRIV_H
#define SCREENS_SETTINGS_PRIV_H

#include "engine/model/agent.h"
#include "engine/survey/foundoffers.h"
#include "screens/screens.h"
#include "tui/form.h"
#include "tui/list.h"
#include "wizard/examples.h"

struct part {
	enum section section;
	size_t index;
};

struct mistake {
	int line;
	struct err err;
};

/* What a form's field needs to find its value: objects move when others are added. */
struct place {
	struct settings *s;
	const struct field *field;
};

struct settings {
	struct screen screen;
	struct wizard *w;
	struct model model;
	char *path;
	enum world world; /* WORLD__COUNT: it is asked */
	struct findings *found; /* by the survey that proposed this file, and since; NULL = none */
	bool surveyed;          /* the targets of `found` are that survey's */
	bool may_connect;       /* the user has agreed to connections to this file's addresses */
	struct example_copy *copy; /* the wizard's, if the file is made from an example */
	VEC(struct part) parts;
	VEC(struct mistake) mistakes;
	struct list list;
	long shown; /* the part whose form is there; -1 = none */
	struct form form;
	VEC(struct form_field) fields;
	VEC(struct place) places;
	struct agent *agent; /* whose parameters the form has; NULL */
	size_t at; /* the mistake that is looked at */
	enum section adding;  /* while the name of a new section is asked */
	struct offers offers; /* of the list that is open, and who gets the chosen value */
	void (*offer_taken)(void *ctx, const char *value);
	void *offer_ctx;
	bool in_form, has_form;
	bool edited;   /* something here is not in the file */
	bool quitting; /* the question is asked because the program ends */
};

/* settings.c */
void settings_close(struct screen *screen);
void settings_parts(struct settings *s);
void settings_select(struct settings *s, enum section section, size_t index);
void settings_mistake(void *settings, int line, const struct err *err);
/* To the first section with a mistake, those that can be mended here before the others. */
void settings_to_mistake(struct settings *s);

/* settingsform.c */
/* The form of that row, -1 = none, and of the one there nothing stays. */
void settings_form(struct settings *s, long row);
const struct part *settings_part(const struct settings *s); /* the one shown; NULL = none */
void *settings_object(const struct settings *s);                /* of a form that is there */
const struct field *settings_focused(const struct settings *s); /* likewise */
/* A box that explains the settings of the form, those around the focus if not all fit. */
void settings_guide_paint(const struct settings *s, const struct area *a);
/* Puts a text into the field with the focus. */
void settings_take(struct settings *s, const char *text);
/* The key of this section that a mistake is about; NULL = none. */
const char *settings_mistake_key(const struct settings *s, const struct part *part,
				 const struct mistake *m);

/* settingsparts.c */
void settings_menu(struct settings *s); /* add any kind of section, or delete this one */
/* One more like the section that is shown; at the quorum a fence device; else the menu. */
void settings_add(struct settings *s);
void settings_added(struct settings *s, enum section section); /* shows its last object */
bool settings_can_delete(const struct settings *s);
void settings_delete(struct settings *s); /* asks first */

/* settingspick.c */
bool settings_has_list(const struct settings *s, const struct field *f); /* of the shown section */
bool settings_can_pick(const struct settings *s); /* for the field with the focus */
const char *settings_pick_hint(const struct settings *s);
void settings_pick(struct settings *s);
/* A list to choose from, which begins at the current value. */
void settings_offer(struct settings *s, const char *title, struct offers *take_offers,
		    const char *current, void (*taken)(void *ctx, const char *value), void *ctx);

/* settingsquery.c: these add to s->found, then call then(ctx); after an error they do not. */
void settings_query_node(struct settings *s, const struct node *n, loop_fn then, void *ctx);
void settings_query_portal(struct settings *s, const struct target *t, bool luns, loop_fn then,
			   void *ctx);

/* settingsnics.c: the table of the node that is shown. */
void settings_nics(struct settings *s);
/* settingsbmc.c: the dialog for this device; NULL adds one. */
void settings_bmc(struct settings *s, struct fence *fence);

/* settingsagent.c */
/* Where this is the list of a fence device's parameters and its agent is known: adds their fields instead. */
bool settings_agent(struct settings *s, struct place *place);

/* settingsmend.c */
void settings_show_mistake(struct settings *s, size_t which); /* with its section */
void settings_next_mistake(struct settings *s); /* the next one has the focus, after the last the first */
void settings_drop_mistakes(struct settings *s); /* those of the section that is shown */
/* Whether the program knows which word was meant; and puts that into the file. */
bool settings_knows_word(const struct settings *s);
void settings_mend(struct settings *s);

/* settingswrite.c */
void settings_read(struct settings *s); /* anew, from the file */
/* Writes the file and reads it again; false after it was told why not, or asked what to do. */
bool settings_write(struct settings *s);
void settings_go_on(struct settings *s); /* writes, and opens the cluster */
/* Whether nothing would be lost; else it asks, and goes on with the answer. */
bool settings_may_leave(struct screen *screen, bool quit);

#endif
