/* The demo, for both wizards: a fresh copy of an example cluster on simulated machines. */
#ifndef WIZARD_DEMO_H
#define WIZARD_DEMO_H

#include "wizard/wizard.h"

enum demo_scene { DEMO_FAILOVER, DEMO_RUN, DEMO_BREAK, DEMO_WATCH_BUILD, DEMO_BUILD, DEMO__COUNT };

/* All three are translated. */
const char *demo_title(enum demo_scene scene);
const char *demo_text(enum demo_scene scene);
const char *demo_platform_title(enum platform platform);
void demo_platform_switch(struct wizard *w);
/* The tutorial's cluster file, for paths_data(). */
const char *demo_tutorial(enum platform platform);
/* The copy of the tutorial that is built in the lab. It is made once, and keeps its edits.
 * Returns its path, which the caller frees; NULL and err on failure. */
char *demo_lab_file(struct err *err);

/* Closes the open cluster, and makes the copy with bare machines, or built ones if the scene needs
 * them. Returns the file's path, which the caller frees; NULL after the error was shown. */
char *demo_prepare(struct wizard *w, enum demo_scene scene, enum platform platform);
/* The file of DEMO_BUILD, if something has been applied to its machines; else NULL. To be freed. */
char *demo_begun(enum platform platform);
/* With that file open: starts the drill or the build of a scene that is watched. False for another
 * scene, or after an error was shown. */
bool demo_play(struct wizard *w, enum demo_scene scene);
/* Answers a question of that drill or build. False for any other question. */
bool demo_answers(const struct wizard *w, const struct ask *question, ask_answer_fn answer,
		  void *ctx);

#endif
