/* What the panels of the storage share: Discover, the CHAP secret, and what to allow on a NAS. */
#ifndef SCREENS_PANELS_NAS_PARTS_H
#define SCREENS_PANELS_NAS_PARTS_H

#include "engine/view/naslook.h"
#include "screens/panels/page.h"
#include "tui/dialog.h"

/* Shows a box until the portal has answered; Esc cancels. found() gets the look, and frees it. */
void discover_open(struct chapters *s, const struct model *m, const char *target,
		   void (*found)(struct chapters *s, struct nas_look *take_look));
bool discover_is_open(const struct wizard *w); /* that box is in front */
/* Lists the portal's targets, with the focus on another than the look's. why may be NULL. */
void discover_targets_list(struct chapters *s, const struct nas_look *k, const char *why,
			   void (*chosen)(struct chapters *s, const char *iqn));
/* Does so if the look's own is not among them. False if there is no list. */
bool discover_target_ask(struct chapters *s, const struct nas_look *k,
			 void (*chosen)(struct chapters *s, const char *iqn));
/* Asks for the name of a LUN that holds data. Either answer goes to done(), with `s`. */
void discover_data_ask(struct chapters *s, const struct probe_lun *l, const char *name,
		       dialog_fn done);
/* Why a login would fail, as the look has found. False if it has found no reason. k may be NULL. */
bool discover_obstacle_say(const struct nas_look *k, struct page_lines *out);

/* The cluster file with the panel's edits, or else the open one. */
const struct model *draft_shown(const struct chapters *s);
/* id: "target.portal". name: of its section. */
int draft_set(struct chapters *s, const char *id, const char *name, const char *text,
	      struct err *err);

/* The CHAP secret of a target is kept with the cluster's passwords, and never in a file. */
const char *chap_secret(const struct chapters *s, const char *target); /* NULL = none */
void chap_secret_put(struct chapters *s, const char *target, const char *secret);
struct form_field chap_secret_field(struct chapters *s, const char *id,
				    void (*get)(const struct form_field *f, struct str *out),
				    int (*set)(const struct form_field *f, const char *text,
					       struct err *err));

/* The table "Allow these on the NAS". k may be NULL. Returns its rows, also if they do not fit. */
int access_paint(const struct chapters *s, const struct model *m, const struct target *t,
		 const struct nas_look *k, const struct area *a);

/* How many tasks of "Connect the LUN" the checks have found in each state. */
struct logins {
	size_t all, done, unasked;
};
/* Each of target, node and lun may be NULL, for any. A node that does not answer is unasked. */
struct logins logins_count(const struct wizard *w, const char *target, const struct node *node,
			   const char *lun);
bool console_has_logged_in(const struct wizard *w, const char *target);

#endif
