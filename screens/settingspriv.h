/* What the forms of a cluster file (settings.c) share with their saving and leaving (settingswrite.c). */
#ifndef SCREENS_SETTINGSPRIV_H
#define SCREENS_SETTINGSPRIV_H

#include "engine/model/agent.h"
#include "screens/screens.h"
#include "tui/form.h"
#include "tui/list.h"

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
	VEC(struct part) parts;
	VEC(struct mistake) mistakes;
	struct list list;
	long shown; /* the part whose form is there; -1 = none */
	struct form form;
	VEC(struct form_field) fields;
	VEC(struct place) places;
	struct agent *agent; /* whose parameters the form has; NULL */
	size_t at; /* the mistake that is looked at */
	bool in_form, has_form;
	bool edited;   /* something here is not in the file */
	bool quitting; /* the question is asked because the program ends */
};

/* settings.c */
/* The form of that row, -1 = none, and of the one there nothing stays. */
void settings_form(struct settings *s, long row);
void settings_parts(struct settings *s);
void settings_mistake(void *settings, int line, const struct err *err);
/* To the first section with a mistake, those that can be mended here before the others. */
void settings_to_mistake(struct settings *s);

/* Puts a text into the field with the focus. */
void settings_take(struct settings *s, const char *text);

const struct field *settings_focused(const struct settings *s); /* of a form that is there */

/* settingsagent.c */
/* Where this is the list of a fence device's parameters and its agent is known: adds their fields instead. */
bool settings_agent(struct settings *s, struct place *place);

/* settingsmend.c */
void settings_show_mistake(struct settings *s, size_t which); /* with its section */
void settings_next_mistake(struct settings *s); /* the next one has the focus, after the last the first */
/* Whether the program knows which word was meant; and puts that into the file. */
bool settings_knows_word(const struct settings *s);
void settings_mend(struct settings *s);
/* A name or file from a list, for the field with the focus. */
bool settings_can_pick(const struct settings *s);
void settings_pick(struct settings *s);
/* What is added: one like the section that is shown; at the quorum a fence device, of which there may be none. */
enum section settings_addable(const struct settings *s);
/* One more object of the section that is shown: its name unless one is given; a node is made like this one. */
void settings_next_name(const struct settings *s, char ret[NAME_SIZE]);
void settings_make(struct settings *s, const char *name);

/* settingswrite.c */
void settings_read(struct settings *s); /* anew, from the file */
/* Writes the file and reads it again; false after it was told why not, or asked what to do. */
bool settings_write(struct settings *s);
void settings_go_on(struct settings *s); /* writes, and opens the cluster */
/* Whether nothing would be lost; else it asks, and goes on with the answer. */
bool settings_may_leave(struct screen *screen, bool quit);

#endif
