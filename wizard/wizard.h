/* The wizard: what all screens share. One cluster is open at a time, one run or drill goes on at a
 * time; every screen looks at the same view of it. */
#ifndef WIZARD_WIZARD_H
#define WIZARD_WIZARD_H

#include "engine/journal/workspace.h"
#include "engine/run/run.h"
#include "engine/view/forecast.h"
#include "engine/view/lines.h"
#include "engine/view/review-notes.h"
#include "engine/view/view.h"
#include "engine/view/viewmap.h"
#include "tui/app.h"
#include "tui/pager.h"
#include "wizard/passwords.h"

struct asked; /* dialogs.c */

struct wizard;

/* What differs between screens and sentences. */
struct front {
	void (*message)(struct wizard *w, const char *title, const char *text); /* to be read */
	void (*note)(struct wizard *w, const char *text); /* in passing */
	void (*changed)(struct wizard *w);  /* something that is shown */
	void (*opened)(struct wizard *w);   /* another cluster, or none */
	void (*event)(struct wizard *w, const struct event *e); /* after the view has it */
	struct lines_out (*lines)(struct wizard *w); /* where a run's lines go */
	bool verbose;                       /* with the output of every task */
	void (*run_over)(struct wizard *w, int code);
	void (*bell)(struct wizard *w);     /* an unattended run has ended; may be NULL */
	void (*drill_line)(struct wizard *w, enum role role, const char *text); /* clean */
	void (*drill_over)(struct wizard *w, int code);
	void (*unask)(struct wizard *w);    /* open questions are answered with NULL */
	/* Opens the cluster's file again, checks the machines, and shows this message. */
	void (*reread)(struct wizard *w, const char *title, const char *text);
	/* For change.c. After reopen() the cockpit is in front, or no cluster is open. */
	void (*reopen)(struct wizard *w, const char *path);
	void (*review)(struct wizard *w, const struct selection *sel);
	void (*change_over)(struct wizard *w, const char *vm, int code); /* see cockpit.outcome */
};

/* A use that was chosen on Welcome, and runs after the wizard has ended. */
struct sequel {
	enum sequel_command {
		SEQUEL_NONE, SEQUEL_EXERCISE, SEQUEL_SANDBOX, SEQUEL_ADOPT, SEQUEL_DRY_RUN,
	} command;
	enum platform platform;
	char nodes[1024]; /* to adopt, separated by blanks */
};

struct wizard_setup {
	const struct services *sv;
	struct term_setup term;
	struct sequel *sequel; /* is filled in */
	void (*sandbox)(struct wizard *w); /* opens the demo's sandbox */
	const struct wizard_host *host;    /* host.h; NULL = the wizard is the program */
	const char *file;   /* the cluster file to begin with; NULL = Welcome */
	enum world world;   /* of that file */
	bool world_given;   /* --world is lab or simulated: "New cluster" does not ask */
	const char *faults; /* of a simulated world; NULL = none */
	unsigned speed;     /* of the simulated world's clock; 0 = at once */
	bool simulate;      /* begin with the demo */
	bool cockpit;       /* `status --watch`: only the cockpit, and no lock while it watches */
	bool dry_run;       /* only the offline dry run of `file` */
	const char *since;  /* its baseline, as for baseline_find() */
	const char *shot;   /* a script of keys instead of a terminal; NULL = none */
};

struct wizard {
	const struct front *front;
	struct wizard_setup setup;
	struct loop *loop;
	struct app *app;
	struct asker asker;
	struct passwords passwords;
	struct approval *approval; /* of the last preview; may be NULL */
	struct workspace ws;
	struct view *view;  /* of ws.plan; NULL = no cluster is open */
	struct viewmap *map; /* likewise */
	struct cockpit *cockpit; /* likewise */
	struct change *change;     /* NULL = none is in progress */
	struct vm_guide *vm_guide; /* the last panel of a VM, or NULL */
	struct example_copy *example; /* the last file that was made from one; or NULL */
	struct surveyed_cluster *surveyed; /* see surveyed.h; NULL = there was no survey */
	struct vm_sources *searching; /* whose search is in progress, or NULL */
	bool seeks_cockpit;        /* the first check may still find the cluster built */
	bool doubts_cluster;       /* only the journal says so far that the cluster is built */
	bool offline;              /* the file is open for its dry run, without any machine */
	bool checked;              /* all chapters, since the cluster was opened */
	bool first_run;            /* `run` is the first one since then */
	struct pings *pings; /* pings.c; NULL = nothing is probed */
	struct run *run;    /* under way, or the last one that ended */
	struct plan *run_plan;
	struct link_pool *pool; /* shared by the runs of a change; else NULL */
	struct activity *activity; /* drills.c: the drill under way, or the last one; NULL = none */
	enum run_mode mode; /* of run */
	VEC(enum task_state) known; /* by task of ws.plan: what was found of it last */
	struct str refusal;  /* why an undo was refused; empty = it was not */
	struct err run_error;  /* what ended the run, and is no task's own failure; code 0 = nothing did */
	VEC(const char *) dependents; /* steps that stand on what was to be taken back, and these; borrowed */
	bool running, stopping; /* a run or a drill */
	bool rereads;       /* reread.c is about to open the cluster again */
	bool leaving;       /* the program ends as soon as it has */
	VEC(char *) agreed;  /* what has its yes in this run: keys of tasks, and ids of whole steps */
	VEC(char *) listed;  /* keys of the changes that the review of this run showed */
	VEC(struct asked *) asked; /* the engine's open questions; [0] is on the screen */
	int64_t asked_since_ms, asked_ms; /* how long this run has waited for answers */
	struct recorder recorder; /* writes run to the journal */
	struct lines *lines; /* writes what run tells into the log */
	struct pager log;
	enum role log_role;  /* of what is written there now */
	bool log_problem;
	char *place;         /* of the title bar */
	struct screen *chapters; /* NULL = not there */
	bool anew;           /* the simulated machines begin bare */
	bool unattended;     /* the demo answers the questions of this run or drill */
	enum platform demo_platform;
	int code;            /* the program's exit code */
};

/* "yes" where a question about another machine of the same step was answered for all. */
bool wizard_agreed(const struct wizard *w, const struct ask *question);
void wizard_agree(struct wizard *w, const struct ask *question, bool all);
/* Is there another machine about which this step will ask? */
bool wizard_asks_more(const struct wizard *w, const struct ask *question);
/* Answers it from the preview, with a password that is kept, or as the demo. False if a person has
 * to answer. */
bool wizard_answers(const struct wizard *w, const struct ask *question, ask_answer_fn answer,
		    void *ctx);
/* One yes, which Enter gives, covers all machines: they are simulated, and nothing is erased. */
bool wizard_asks_once(const struct wizard *w, const struct ask *question);
/* What the question is about; NULL = no task. */
const struct task *wizard_asked_task(const struct wizard *w, const struct ask *question);

/* Opens a cluster file and replaces the one that was open; nothing may be running. The steps of a
 * mistake: every one goes to note(), and nothing is open afterwards. 0, or err is filled. */
int wizard_open(struct wizard *w, const char *path, enum world world, note_fn note, void *ctx,
		struct err *err);
void wizard_close(struct wizard *w);
/* The user has left the cluster: unless something runs, closes it and wipes its passwords. */
void wizard_leave(struct wizard *w);
void wizard_forget(struct wizard *w); /* the passwords and approvals */
int wizard_world_enter(struct wizard *w, struct err *err); /* a part of wizard_open() */

/* Frees the last run, and closes the connections that a change has kept. */
void wizard_disconnect(struct wizard *w);

/* Checks everything: nothing is changed by that. */
void wizard_check(struct wizard *w);
bool wizard_checking(const struct wizard *w); /* such a run is under way */
/* Whether the machine owes the answer to a check, and has given none for some seconds. */
bool wizard_awaits(const struct wizard *w, const struct node *n);
/* Begins a run of this selection; false when one is under way or it can't begin, which was told.
 * A change that `reviewed` does not list asks first. It is NULL for a check. */
bool wizard_run(struct wizard *w, enum run_mode mode, const struct selection *sel,
		const struct forecast *reviewed);
/* True if the preview of this run has listed the task as a change. */
bool wizard_has_listed(const struct wizard *w, const struct task *t);
/* Like view_selection(), but SCOPE_THROUGH takes all earlier chapters. */
void wizard_selection(const struct wizard *w, enum view_scope scope, const struct chapter *chapter,
		      const char *only[2], struct selection *ret);
/* A plan of the selection for a preview: the caller frees it. NULL after it was told. */
struct plan *wizard_plan(struct wizard *w, const struct selection *sel);
/* In the run under way; false when that can't be. t: of any plan. */
bool wizard_retry(struct wizard *w, const struct task *t);
bool wizard_skip(struct wizard *w, const struct task *t);
/* First call: what runs is finished and nothing more begun; second: leave at once. */
void wizard_stop(struct wizard *w);
/* Leave at once: what runs on the machines goes on. */
void wizard_abort(struct wizard *w);

/* Tells a failure in a dialog: what, why, what to do. */
void wizard_error(struct wizard *w, const struct err *err);

#endif
