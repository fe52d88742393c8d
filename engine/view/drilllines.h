/* A drill as lines of text, for the command line, the screens and the linear wizard. */
#ifndef ENGINE_DRILLLINES_H
#define ENGINE_DRILLLINES_H

#include "engine/drill/drill.h"

struct journal;

/* What a line is about. A front end may choose a colour by it. */
enum drill_tone {
	TONE_TEXT,
	TONE_TITLE,
	TONE_DIM,
	TONE_FAULT,   /* the fault is injected */
	TONE_RESTORE, /* the fault is removed */
	TONE_OK,
	TONE_WARN,
	TONE_FAIL,
	TONE_HINT,
};

/* How a line may be fitted to the width. */
enum drill_shape {
	SHAPE_SENTENCE, /* fold it */
	SHAPE_ROW,      /* it has columns: leave it as it is */
	SHAPE_DETAIL,   /* margin, prefix, and the text wrapped beside them */
	SHAPE_OUTPUT,   /* like a detail, but clip it: output of a script */
};

/* The texts are clean, never NULL, and borrowed for the call. */
struct drill_line {
	enum drill_tone tone;
	enum drill_shape shape;
	const char *margin, *prefix, *text;
};

/* A front end fills the first members and zeroes the rest. */
struct drill_lines {
	void (*line)(void *ctx, const struct drill_line *line);
	void *ctx;
	struct journal *journal; /* to compare with earlier drills; may be NULL */
	int margin_width;        /* columns for the time or the mark of a condition */
	int percent_step;        /* progress is shown in steps of this size, at least 1 */
	bool reasons, output;    /* also show all reasons, and the output of the scripts */
	bool unpredicted;        /* the user predicts the downtime, and sees no other prediction */
	bool stopping;           /* set when the user asks to stop */

	int percent;             /* the progress shown last */
	int64_t percent_ms;      /* when it was shown */
};

/* The sink. */
void drill_lines_event(void *drill_lines, const struct drill_event *e);
/* The whole line with its margin and prefix, neither wrapped nor clipped. */
void drill_line_add(struct str *out, const struct drill_lines *n, const struct drill_line *line);
/* True if the drill ended because its question was answered with no. */
bool drill_was_declined(const struct drill_lines *n, const struct drill_view *v);

#endif
