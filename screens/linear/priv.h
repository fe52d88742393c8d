/* What the files of the wizard in sentences share. */
#ifndef SCREENS_LINEAR_PRIV_H
#define SCREENS_LINEAR_PRIV_H

#include "engine/model/notation.h"
#include "base/str.h"
#include "engine/journal/recent.h"
#include "engine/model/fencepreset.h"
#include "wizard/drills.h"
#include "wizard/lunguide.h"
#include "wizard/lunlook.h"
#include "wizard/wizard.h"

enum { LINE_MAX_BYTES = 64 * 1024, LINEAR_COLUMNS = 78, DEPTH_MAX = 8 };

struct linear;

/* One question and what its answer leads to. */
struct page {
	void (*show)(struct linear *l);
	void (*answer)(struct linear *l, const char *text);
};

/* A cluster file whose settings are asked: linearsettings.c. */
struct linear_file {
	struct model model;
	char *path;
	bool open, wrong; /* wrong: it has mistakes */
	bool edited, warned; /* something is not in the file; that was said before leaving */
	enum section section; /* of these the one chosen */
	size_t index;
	const struct field *field;
	struct bmc_settings bmc; /* while one is added */
	size_t example; /* a new one begins as it */
	struct example_copy *copy; /* it has just been made from that; else NULL */
};

struct linear {
	struct wizard w; /* first: the front's functions get it */
	struct page stack[DEPTH_MAX];
	size_t depth;
	struct str typed;
	struct recents recents;
	size_t chapter, row;
	struct selection reviewed; /* what the open review is about */
	struct plan *reviewed_plan;
	struct forecast *forecast; /* of that plan; both NULL while no review is open */
	VEC(const char *) only;    /* its list; the ids belong to the catalogue */
	struct drill_offers offers; /* the drills as they were listed, the one chosen, and for whom */
	size_t offer;
	struct drill_args args;
	int64_t run; /* of the journal, that is told */
	struct lunlook *look; /* while it reads; else NULL */
	struct lun_guide guide; /* while "Quorum move" or "Add storage" asks */
	size_t guide_field;
	bool edits_open;        /* the settings are those of the open cluster */
	bool review_next;       /* when the check under way has ended */
	struct newcluster *newcluster; /* while "New cluster" goes on; else NULL */
	enum world new_world;          /* that was chosen for it */
	/* The engine's question: it comes before any page's. */
	VEC(struct query *) questions;
	bool asking;
	bool answering; /* a question that an answer raises is shown after that answer */
	char *path;
	struct linear_file file;
	bool person; /* types, and no file stands there instead */
	bool waiting; /* for an answer from outside: what is typed waits as well */
	bool over;   /* nothing more is typed */
	bool ended;
};

/* ---- linear.c ---- */

void linear_line(void *ctx, const char *text); /* as it is */
void linear_say(const char *text);             /* cleaned, and broken at words */
void linear_advise(const char *text); /* likewise, with its commands completed */
void linear_prompt(const char *text);
/* Says the topmost page again, unless something runs or is asked. */
void page_show(struct linear *l);
void page_push(struct linear *l, const struct page *p);
void page_back(struct linear *l);
void linear_end(struct linear *l);
/* Takes what was typed meanwhile, soon: after a run, and when something is asked. */
void linear_resume(struct linear *l);
/* The number that was typed, 1..n, else 0. */
size_t linear_number(const char *text, size_t n);
/* What was typed is no choice of this page. */
void linear_refuse(struct linear *l);

/* ---- linearask.c ---- */

void linear_ask(void *linear, const struct ask *q, ask_answer_fn answer, void *ctx);
void linear_unask(struct wizard *w);                     /* all of them, with NULL */
void linear_answer(struct linear *l, const char *text); /* to the one that is open */

/* ---- linear-run.c ---- */

/* Lists what would be done or undone, and asks. The ids in sel must be the catalogue's own. */
void linear_review(struct linear *l, const struct selection *sel);
/* Between runs: reviews the steps that failed, were declined or could not be checked. */
void linear_retry(struct linear *l);
/* Carries out "r", "k" or "k NUMBER" during a run. Returns false for any other text. */
bool linear_run_command(struct linear *l, const char *text);
/* After a refused undo: offers to undo the steps that depend on it as well. */
void linear_run_over(struct linear *l);

/* ---- linearrecords.c: said, then the page goes on ---- */

void linear_report(struct linear *l);
void linear_guide(void);

/* ---- the pages ---- */

extern const struct page linear_welcome, linear_drills, linear_journal, linear_new, linear_chapters;
/* Asks for which machines the file is meant, and opens it. */
void linear_world(struct linear *l, const char *path);
/* The settings of a cluster file, with its mistakes. */
void linear_settings(struct linear *l, const char *path);
/* The same for the open cluster, at one section. name: NULL = the first of that kind. */
void linear_settings_at(struct linear *l, enum section section, const char *name);
/* Of the chosen section: its settings, one more section, and the question before it is deleted. */
extern const struct page linear_section, linear_section_add, linear_section_delete;
void linear_file_edited(struct linear *l);
void linear_file_close(struct linear *l);
/* This answer would leave changes unwritten: true when it was said now, and the answer does nothing. */
bool linear_file_keeps(struct linear *l, const char *text);
void linear_mistake(void *linear, int line, const struct err *err); /* sets file.wrong */
void linear_open(struct linear *l, const char *path, enum world world);
extern const struct page linear_demo;
void linear_new_cluster(struct linear *l);
/* Leaves the pages above the cockpit's. False if that is not open. */
bool linear_cockpit_return(struct linear *l);
void linear_map(struct linear *l);
void linear_luns(struct linear *l);

#endif
