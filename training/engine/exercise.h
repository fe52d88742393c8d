/* A guided exercise as data: what its folder says, in every language. Read by
 * training/file/file.c, never changed afterwards. */
#ifndef TRAINING_ENGINE_EXERCISE_H
#define TRAINING_ENGINE_EXERCISE_H

#include <stdbool.h>
#include <stdint.h>
#include "base/alloc.h"
#include "base/str.h"
#include "base/vec.h"
#include "training/engine/quantity.h"

enum exercise_kind { EXERCISE_DO, EXERCISE_PREDICT, EXERCISE_FIND, EXERCISE_DECIDE };
enum exercise_place { PLACE_SIMULATED, PLACE_LAB, PLACE_MODEL, PLACE__COUNT };
/* What the trainee works with in a hands-on exercise on simulated machines. */
enum exercise_tool { TOOL_NONE, TOOL_SETTINGS, TOOL_FAILURES, TOOL_ACTIONS, TOOL_PANEL };
enum { SUBJECT_TUTORIAL = 1 };
#define START_AT_PANEL "panel" /* as `start`: the chapters before the panel are applied */
enum { HINTS_MAX = 3, PAGE_LINES = 8, PAGE_COLUMNS = 76, ASKS_MAX = 8, WHEN_MAX = 4 };

/* A text as its author wrote it; NULL = not in that language. */
struct said {
	const char *plain, *french;
	int line; /* 0 = it was never said */
};
/* In the language of the program where there is one, else in the other; never NULL. */
const char *said_text(const struct said *s);

struct exercise_choice {
	const char *id;
	struct said text;
	const char
		*play; /* "power twice": the drill and the fault that show what comes of it; NULL */
	int play_line;
	struct said accept; /* why it is a right answer too; line 0 = it is not */
	/* It is the right answer if each of these measurements is less than the next. */
	struct quantity when[WHEN_MAX];
	size_t nwhen;
};

/* How an answer is given. */
enum ask_takes { TAKES_CHOICE, TAKES_MACHINE, TAKES_SECONDS };

struct exercise_ask {
	const char *id;
	int line;
	struct said text;
	VEC(struct exercise_choice) choices;
	const char *right; /* a choice, or a machine where measure.of is QUANTITY_NONE */
	int right_line;
	struct quantity measure; /* what the right answer is measured by */
	int within;		 /* per cent */
	enum ask_takes takes;
	bool by_when; /* its choices' `when` decide, and `right` is "" */
};

enum goal_rule {
	GOAL_HOLDS, GOAL_SAME, GOAL_CHANGED, GOAL_LESS,
	GOAL_IS, GOAL_WAS, GOAL_NEVER, GOAL_SURVIVES, GOAL_RECOVERS, /* these need a tool */
};

struct exercise_goal {
	const char *id;
	int line, rule_line;
	enum goal_rule rule;
	struct said text;     /* what is expected; may be left out */
	const char *what;     /* steps, or a value such as node.boot(hv-1) */
	struct quantity a, b; /* of GOAL_LESS */
};

/* An answer that is known to be given, "0-5" for seconds. */
struct known_answer {
	const char *ask, *text;
	int line;
};

struct exercise_wrong {
	const char *id;
	int line;
	VEC(struct known_answer) answers;
	const char *red; /* the goal that stays red on the machines; NULL */
	const char *messages; /* one of which its checks say then; "" = any */
	const char *green;    /* a goal that is reached all the same; NULL */
	int red_line;
	struct said say;
};

/* A setting of the cluster file, and the values that it may have. */
struct exercise_set {
	const char *field; /* "cluster.token" */
	int line;
	VEC(const char *) values;
};

/* "target/access(nas) no-entry iqn…" */
struct exercise_fault {
	const char *text;
	int line;
};

/* A mistake that the settings of a panel can have, and what follows from it. */
struct exercise_trap {
	const char *id;
	int line;
	const char *when; /* conditions, as in build.h */
	VEC(struct exercise_fault) says;
	struct exercise_fault foreign; /* a task that finds data on its LUN; text NULL = none */
	struct said say;
};

/* One command that was typed on a machine, and what it said. */
struct exercise_typed {
	const char *node, *command, *output;
	int line, last_line; /* of the command */
};

struct exercise_block {
	const char *kind, *name; /* "look", ""; "wrong", "open-door" */
	enum exercise_place place; /* PLACE_LAB: of linux.txt; PLACE_MODEL: of hyperv.txt */
	int line;
	VEC(struct exercise_typed) typed;
};

struct exercise {
	struct arena *arena; /* owns every string */
	const char *dir, *id;
	int part, rank; /* its number, as in 2.5, from course_order(); 0 = none */
	int subject; /* 1 + its index in exercise_subject_ids; 0 = none */
	size_t position; /* in the course as it was read */
	struct said title, lesson, hints[HINTS_MAX], page;
	struct said model_hints[HINTS_MAX]; /* optional: replace them on the model of Windows */
	struct said tasks[PLACE__COUNT]; /* what is to be done on these machines */
	enum exercise_kind kind;
	int kind_line, place_line, minutes;
	unsigned places; /* bits 1 << PLACE_… */
	const char *start, *hide;
	int start_line, hide_line;
	VEC(const char *) drills;
	int drill_line;
	enum exercise_tool tool;
	VEC(const char *) edits;        /* the settings that may be changed */
	VEC(const char *) given, solve; /* commands, as in work.h */
	const char *blank;              /* those of the edits that start empty; NULL = none */
	const char *panel;              /* the wizard's panel in which it is done; NULL = none */
	VEC(struct exercise_trap) traps;
	int tool_line, solve_line;
	VEC(struct exercise_set) sets;
	VEC(struct exercise_fault) faults;
	VEC(struct exercise_ask) asks;
	VEC(struct exercise_goal) goals;
	VEC(struct exercise_wrong) wrongs;
	VEC(struct exercise_block) blocks;
	/* The same exercise with each [cause X] applied. Those are for exams only. */
	VEC(struct exercise *) causes;
	const char *cause; /* of such a one: X; else NULL */
	int cause_line;
	bool hyperv;   /* its simulated cluster is a Hyper-V cluster */
	unsigned resiliency_s; /* ResiliencyDefaultPeriod in its drills; 0 = the default */
	bool modelled; /* hyperv.txt was recorded on the model of Windows */
	/* With platforms = linux hyperv: the folder as read for Hyper-V, with the id ID-hyperv. It
	 * is an exercise of its own, which exercise_free() of this one does not free. */
	struct exercise *twin;
	const char *folder_id; /* the id without that suffix */
	const char *example;   /* the cluster file in etc/; NULL = the tutorial's */
	struct said terms[2];  /* what the field calls its subject: on Linux, on Hyper-V */
	const char *runbook;   /* the step whose commands end the lesson; NULL */
	int runbook_line;
};

/* Itself or one of its causes: any number selects one, and the next number another. */
const struct exercise *exercise_drawn(const struct exercise *ex, unsigned number);
/* As the id of an exercise or of a section. */
bool exercise_name_is_good(const char *name);
struct exercise *exercise_free(struct exercise *ex); /* returns NULL */
struct exercise_ask *exercise_ask(const struct exercise *ex, const char *id);
struct exercise_choice *exercise_choice(const struct exercise_ask *a, const char *id);
struct exercise_goal *exercise_goal(const struct exercise *ex, const char *id);
/* Is it of this kind, and for this place? Simulated machines are read as Linux. */
bool block_is(const struct exercise_block *b, enum exercise_place place, const char *kind);
/* The first such one; name NULL = whatever it is called. */
const struct exercise_block *exercise_block(const struct exercise *ex, enum exercise_place place,
					    const char *kind, const char *name);
/* The place whose file has the output of its simulated machines. */
enum exercise_place exercise_recorded(const struct exercise *ex);
/* The recorded commands there are to read, from 0; NULL behind the last one. */
const struct exercise_typed *exercise_look(const struct exercise *ex, size_t i);

/* Is its panel "Add storage" or "Quorum move"? */
bool exercise_adds_lun(const struct exercise *ex);
/* The id of the chapter that its panel applies. */
const char *exercise_chapter(const struct exercise *ex);
/* The step with which its lab VMs begin; NULL = the whole cluster. */
const char *exercise_lab_start(const struct exercise *ex);
/* "2.5"; nothing if it has no number. */
void exercise_number_add(const struct exercise *ex, struct str *out);
/* "2.5 Find the weak spot" */
void exercise_name_add(const struct exercise *ex, struct str *out);
/* The same, with "(Hyper-V)" where that applies. */
void exercise_full_name_add(const struct exercise *ex, struct str *out);
/* The heading of its part in the list, translated. */
const char *exercise_subject_title(const struct exercise *ex);

extern const char *const exercise_subject_ids[];
extern const char *const exercise_kind_ids[];	/* "do", "predict" …: as in the file */
extern const char *const exercise_kind_words[]; /* N_() */
extern const char *const exercise_place_ids[];
extern const char *const exercise_platform_ids[]; /* by place: "linux", "hyperv" */

#endif
