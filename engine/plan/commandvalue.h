/* What commands.c and commandvalue.c share while they fill a command text. */
#ifndef ENGINE_COMMANDVALUE_H
#define ENGINE_COMMANDVALUE_H

#include "engine/plan/commands.h"

enum { COMMAND_BYTES = 256 * 1024 };

/* In a filled text: the "$" of a shell variable, and the start of a value that is not known. */
#define MARK_VARIABLE "\001"
#define MARK_UNKNOWN "\002"

struct local {
	const char *name, *text;
	struct local *next;
};

struct row {
	const char *table, *columns;
	const char *line; /* cells between tabs */
};

/* One part of a text, or one lookup, while it is filled. */
struct frame {
	const struct plan *plan;
	const struct values *values;
	const char *reason;
	struct commands *out;
	struct task task; /* a copy, whose objects a row may replace */
	struct local *locals;
	const struct row *row;
	int depth; /* of lookups */
	bool optional, main, once;
};

/* commands.c. content: where content lines go; NULL outside a file or an input. */
void frame_run(struct frame *f, const struct text_line *lines, struct str *content, bool xml);

/* commandvalue.c. term: "name|filter…". */
void frame_value(struct frame *f, const char *term, struct str *out);
/* Replaces the placeholders of a text. */
void frame_fill(struct frame *f, const char *text, bool xml, struct str *out);
/* The same for a command line, with quotes where a value needs them. */
void frame_fill_command(struct frame *f, const char *text, struct str *out);
bool frame_holds(struct frame *f, const char *condition);
void frame_set(struct frame *f, const struct text_line *let);

#endif
