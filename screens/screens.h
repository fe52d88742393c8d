/* The screens: each function shows one, on top of what is there. */
#ifndef SCREENS_SCREENS_H
#define SCREENS_SCREENS_H

#include "wizard/wizard.h"

struct shot;
/* The script of setup.shot, which takes the place of the terminal. NULL after it was told. */
struct shot *wizard_script(struct wizard *w);
/* What such a script can wait for. */
extern const char *const wizard_script_conditions[];
bool wizard_script_holds(void *wizard, const char *condition);
/* Plays it on the app; afterwards the exit code is that of the script. */
void wizard_play(struct wizard *w, struct shot *s);

/* The whole wizard, from the terminal taken to the terminal given back. An exit code. */
int wizard_main(const struct wizard_setup *setup);

/* For a host (wizard/host.h), which has the app: it sets w->app, and passes on to the callbacks
 * that are returned. wizard_done() comes after wizard_close() and app_free(). */
struct app_setup wizard_init(struct wizard *w, const struct wizard_setup *setup, struct loop *loop);
void wizard_done(struct wizard *w);
/* Whether the host's user may do this now. */
bool wizard_host_allows(const struct wizard *w, enum action action);

/* A message to be read, in a dialog. */
void wizard_message(struct wizard *w, const char *title, const char *text);

void screen_welcome(struct wizard *w);
/* Opens the cluster file and shows its chapters; with mistakes in it, these. */
void screen_cluster(struct wizard *w, const char *path, enum world world);
/* The open cluster once more, in the cockpit, after its file has changed. */
void screen_reopen(struct wizard *w, const char *path);
void screen_reread(struct wizard *w, const char *title, const char *text);
/* Asks for a path. */
void screen_file_open(struct wizard *w);
void screen_file_new(struct wizard *w);
/* The form "Add machines". It writes a new cluster file, and opens its first panel. */
void screen_new_cluster(struct wizard *w);
/* The same form for the open cluster. It adds to the file, and opens the cluster again. */
void screen_add_machines(struct wizard *w);
/* The folder's files that end so, and its folders; chosen gets the path of the file that is taken. */
void screen_files(struct wizard *w, const char *folder, const char *ending,
		  void (*chosen)(void *ctx, const char *path), void *ctx);
/* Asks for which machines the file is meant, and opens it. */
void screen_world(struct wizard *w, const char *path);
/* The open simulated cluster once more, with bare machines. */
void screen_reset(struct wizard *w);
/* The forms of a cluster file, with its mistakes. */
void screen_settings(struct wizard *w, const char *path, enum world world);
/* Those of the open cluster, at a section. name: NULL = the first one of that kind. */
void screen_settings_at(struct wizard *w, enum section section, const char *name);
void screen_chapters(struct wizard *w);
/* While something runs: what, and how it is stopped. */
const char *working_hint(const struct wizard *w);
/* Takes the focus of the chapters there; NULL = leaves it. */
void chapters_show(struct wizard *w, const struct task *t);
/* The focus stays where a run is, from its beginning on until a key moves it. */
void chapters_follow(struct wizard *w, bool begin);
/* After a look at the machines: to the first chapter with something to do, unless a key has moved the focus. */
void chapters_looked(struct wizard *w);
void chapters_check_if_due(struct wizard *w); /* if they are in front, and still unchecked */
/* The checks have found a machine in the cluster, so that an edit leads to a preview. */
bool chapters_have_members(const struct wizard *w);
/* Previews an edit that was saved after change_prepare(). Back gives the file `before` again. */
void chapters_change_preview(struct wizard *w, const struct str *before);
/* The panels show these by themselves. Each returns false if the caller has to: the end of an
 * apply, and the stages of a change that a panel has begun. */
bool chapters_applied(struct wizard *w, int code);
bool chapters_change_reopen(struct wizard *w);
bool chapters_reread(struct wizard *w);
bool chapters_change_review(struct wizard *w, const struct selection *sel);
bool chapters_change_over(struct wizard *w, int code);
/* The focus on the last chapter, in the list. */
void chapters_show_last(struct wizard *w);
void screen_explain(struct wizard *w, const struct task *t);
void screen_review(struct wizard *w, enum run_mode mode, const struct selection *sel);
void screen_review_change(struct wizard *w, const struct selection *sel); /* see change.h */
/* The offline dry run of a cluster file, above the first screen. It closes the open cluster. */
void screen_dry_run(struct wizard *w, const char *path);
bool screen_cockpit_is_open(const struct wizard *w);
void screen_log(struct wizard *w);
void screen_map(struct wizard *w);
void screen_lab(struct wizard *w);
/* Shows the panel "Quorum move" (use = LUN_QUORUM) or "Add storage". */
void screen_lun_change(struct wizard *w, enum lun_use use);
/* The drills to choose from, or the one under way; vm: the one to be measured, NULL = it is asked. */
void screen_drills(struct wizard *w, const char *vm);
void screen_drill_why(struct wizard *w, const struct step *drill);
void screen_drill(struct wizard *w); /* the one under way, or the last one */
/* What was measured before: the last time, and an earlier one below it. */
void screen_strips(struct wizard *w, const struct step *s, const char *variant);

/* What every test said last. */
void screen_report(struct wizard *w);
/* Runs of the past, the tasks of one, and two side by side. */
void screen_journal(struct wizard *w);
void screen_journal_run(struct wizard *w, int64_t run);
void screen_compare(struct wizard *w, int64_t a, int64_t b);
/* A shell on a machine, beside what this step wants there. node == NULL: the console. */
void screen_console(struct wizard *w, const struct node *node, const struct task *t);
void screen_guide(struct wizard *w);
/* A text to be read: the caller fills the pager. heading: copied, as cleaned text. */
struct pager *screen_text(struct wizard *w, const char *title, const char *heading);
struct pager *text_open(struct app *app, const char *title, const char *heading); /* without a wizard */
/* A text that its owner writes anew for each frame, as long as that screen is open. */
typedef void text_fill_fn(const struct screen *owner, struct str *out);
void text_open_live(const struct screen *owner, const char *title, const char *heading,
		    text_fill_fn *fill);

/* The engine's questions, as dialogs. */
void question_ask(void *wizard, const struct ask *question, ask_answer_fn answer, void *ctx);
/* Every open question is answered with NULL: the run is being stopped. */
void question_cancel(struct wizard *w);

#endif
