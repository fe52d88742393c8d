/* What the readers of an exercise's folder (exercisefile.c, exercisetyped.c) and its checks
 * (exercisecheck.c) share. */
#ifndef BACKENDS_EXERCISEPRIV_H
#define BACKENDS_EXERCISEPRIV_H

#include "base/notes.h"
#include "engine/exercise/exercise.h"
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
};

/* The file that mistakes are about from now on. */
void folder_file(struct folder *f, const char *name);
/* The next part of a list, without blanks around it; NULL at the end. */
char *part_next(char **rest, const char *separator);
/* linux.txt or hyperv.txt, where it is there. */
void typed_read(struct folder *f, enum exercise_place place);
/* Is all there, and does it fit together? */
void folder_check(struct folder *f);

#endif
