/* What is known while steps/ is read, and the readers of its ini files. */
#ifndef BACKENDS_STEPFILE_H
#define BACKENDS_STEPFILE_H

#include "backends/file/catalog.h"
#include "backends/file/ini.h"
#include "base/notes.h"

struct reader {
	struct catalog *catalog;
	const char *lang;
	struct notes notes; /* about the file being read */
	struct step *step;
	struct step library; /* messages of the library, which all steps have */
	struct step shared; /* messages that all steps of the chapter have */
	char *shared_script; /* and the text before their scripts; NULL = none */
	const char *steps; /* the folder of all steps */
	const char *chapter_dir;
	struct chapter *chapter;
	bool skip; /* the section is the other platform's */
	bool simulated; /* the step has a section [sim] */
	const char *said_in; /* the section that has the title in the wanted language */
	int chapter_ranks[3]; /* how well the chapter's title, summary and "now" fit so far */
};

/* For ini_read() with a struct reader. */
extern const struct ini_sink step_sink, chapter_sink, messages_sink;

enum key_type { KEY_TEXT, KEY_WORD, KEY_LIST, KEY_SECONDS, KEY_BOOL, KEY_CALL };

/* A key of step.ini or chapter.ini. The reader and bascule-step(5) both use these tables. */
struct stepfile_key {
	const char *name; /* one that ends with a dot is a prefix: "msg." */
	enum key_type type;
	size_t offset;            /* in struct step, or in struct chapter */
	const char *const *words; /* the allowed values, if they are limited */
	void (*one)(struct reader *r, const struct ini_entry *e, const char *word); /* KEY_LIST */
	void (*call)(struct reader *r, const struct ini_entry *e);                  /* KEY_CALL */
	const char *help;
};

/* Each ends with a row that has no name. */
extern const struct stepfile_key step_keys[], sim_keys[], chapter_keys[];
/* NULL if the table has no such key. */
const struct stepfile_key *stepfile_key_find(const struct stepfile_key *keys, const char *name);

/* Is this file of steps/lib/ part of the library of that ending (".sh")? Every script is, except
 * job.*, which is the engine's own, and ping.*, which is a program. */
bool catalog_in_library(const char *file, const char *ending);
struct arena *reader_arena(const struct reader *r);
/* Calls one() for each word of the value. Blanks inside parentheses do not end a word. */
void stepfile_words(struct reader *r, const struct ini_entry *e,
		    void (*one)(struct reader *r, const struct ini_entry *e, const char *word));
void stepfile_seconds(struct reader *r, const struct ini_entry *e, int *at);
/* Copies "title" out of "title[fr]". False if the key is in another language than the wanted. */
bool stepfile_language(const struct reader *r, const char *key, char *name, size_t size);
/* Reads one line of [sim]. */
void stepsim_entry(struct reader *r, const struct ini_entry *e);

#endif
