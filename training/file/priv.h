/* What the readers of an exercise's folder (exercisefile.c, exercisetyped.c) and its checks
 * (exercisecheck.c) share. */
#ifndef TRAINING_FILE_PRIV_H
#define TRAINING_FILE_PRIV_H

#include "backends/file/ini.h"
#include "base/notes.h"
#include "training/engine/exercise.h"
#include "engine/model/field.h"

enum { TEXT_MAX = 64 * 1024 };

struct folder {
	struct exercise *ex;
	char *path; /* of the file being read */
	struct notes notes; /* about it */
	/* the section being read; NULL = it is another */
	struct exercise_ask *ask;
	struct exercise_goal *goal;
	struct exercise_wrong *wrong;
	struct exercise_trap *trap;
	bool in_cause;
	unsigned reworded; /* bits: the questions whose text the cause has replaced */
	bool both; /* platforms = linux hyperv */
	VEC(const char *) causes; /* the names of all [cause X] */
};

/* The file that mistakes are about from now on. */
void folder_file(struct folder *f, const char *name);
/* The next part of a list, without blanks around it; NULL at the end. */
char *part_next(char **rest, const char *separator);
void pages_read(struct folder *f);
/* linux.txt or hyperv.txt, where it is there. */
void typed_read(struct folder *f, enum exercise_place place);
/* The keys `right` (of f->ask) and `says`. */
void set_right(struct folder *f, const struct ini_entry *e);
void set_says(struct folder *f, const struct ini_entry *e);
/* "title" and "title[fr]" -> where it belongs. false: another language. */
bool said_set(struct folder *f, struct said *s, const struct ini_entry *e);
/* The keys `platforms`, `resiliency` and `recorded`. */
void set_resiliency(struct folder *f, const struct ini_entry *e);
void set_platforms(struct folder *f, const struct ini_entry *e);
void set_recorded(struct folder *f, const struct ini_entry *e);
/* The keys `tool`, `panel`, `blank` and `subject`, and those of f->trap. */
void set_tool(struct folder *f, const struct ini_entry *e);
void set_panel(struct folder *f, const struct ini_entry *e);
void set_blank(struct folder *f, const struct ini_entry *e);
void set_subject(struct folder *f, const struct ini_entry *e);
void trap_key(struct folder *f, const struct ini_entry *e);
/* Reports a word of the entry that is none of these. */
void word_unknown(struct folder *f, const struct ini_entry *e, const char *word,
		  const char *const *words);
/* Cuts the platform off the name of [ask X hyperv]. false: the section is for the other one. */
bool section_applies(const struct folder *f, const char *section, char *name);
/* For a second pass over exercise.ini, which applies the section of f->ex->cause. */
extern const struct ini_sink cause_sink;
/* Merges the evidence of f->ex->cause, and removes all blocks "== look X". */
void cause_looks(struct folder *f);
/* Is all there, and does it fit together? */
void folder_check(struct folder *f);

#endif
