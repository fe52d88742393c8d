/* The colour and emphasis of each role, on the terminal's own background. Colour means state: cyan
 * is the focus or work in progress, green is ok, yellow warns, and red has failed. Every state is
 * also a word or a sign, so nothing is lost without colour. */
#include "tui/themepriv.h"

#include <stdlib.h>
#include <string.h>

enum hue { PLAIN, CYAN, GREEN, YELLOW, RED, BLACK, CYAN_GROUND, YELLOW_GROUND };

/* The background is unknown, and the basic yellow and cyan are hard to read on white. A terminal
 * with 256 colours therefore gets mid-tones, which bold does not brighten either. */
static const struct {
	short basic, of_256; /* -1: the terminal's own */
} hues[] = {
	[PLAIN] = { -1, -1 },
	[CYAN] = { COLOR_CYAN, 31 },
	[GREEN] = { COLOR_GREEN, 34 },
	[YELLOW] = { COLOR_YELLOW, 172 },
	[RED] = { COLOR_RED, 196 },
	[BLACK] = { COLOR_BLACK, COLOR_BLACK },
	[CYAN_GROUND] = { COLOR_CYAN, 74 },
	[YELLOW_GROUND] = { COLOR_YELLOW, 221 },
};

/* No role is both dim and coloured, which the Linux console cannot show. */
static const struct {
	char letter;
	enum hue fg, bg;
	attr_t color_attr, mono_attr;
} roles[ROLE__COUNT] = {
	[ROLE_TEXT] = { '.', PLAIN, PLAIN, A_NORMAL, A_NORMAL },
	[ROLE_DIM] = { 'd', PLAIN, PLAIN, A_DIM, A_DIM },
	[ROLE_TITLE] = { 't', PLAIN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_ACCENT] = { 'a', CYAN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_BORDER] = { 'b', PLAIN, PLAIN, A_DIM, A_DIM },
	[ROLE_FOCUS] = { 'F', BLACK, CYAN_GROUND, A_NORMAL, A_REVERSE },
	[ROLE_SELECTED] = { 's', CYAN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_OK] = { 'o', GREEN, PLAIN, A_NORMAL, A_NORMAL },
	[ROLE_CHANGED] = { 'c', GREEN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_WARN] = { 'w', YELLOW, PLAIN, A_NORMAL, A_BOLD },
	[ROLE_FAIL] = { 'f', RED, PLAIN, A_BOLD, A_BOLD | A_UNDERLINE },
	[ROLE_BUSY] = { 'u', CYAN, PLAIN, A_NORMAL, A_NORMAL },
	[ROLE_FIELD] = { 'i', PLAIN, PLAIN, A_UNDERLINE, A_UNDERLINE },
	[ROLE_FIELD_BAD] = { 'I', RED, PLAIN, A_UNDERLINE | A_BOLD, A_UNDERLINE | A_BOLD },
	[ROLE_MATCH] = { 'm', BLACK, YELLOW_GROUND, A_NORMAL, A_REVERSE },
	[ROLE_BUTTON] = { 'B', PLAIN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_HINT] = { 'h', PLAIN, PLAIN, A_NORMAL, A_NORMAL },
	[ROLE_KEY] = { 'k', PLAIN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_BAR] = { 'r', PLAIN, PLAIN, A_BOLD, A_BOLD },
	[ROLE_BADGE] = { 'g', YELLOW, PLAIN, A_BOLD, A_BOLD },
};

static bool in_color;

bool
theme_wants_color(enum theme_color choice)
{
	const char *no = getenv("NO_COLOR");

	if (choice != THEME_AUTO)
		return choice == THEME_ALWAYS;
	return !no || !*no;
}

char
theme_letter(enum role r)
{
	return roles[r].letter;
}

static short
hue_color(enum hue h)
{
	return COLORS == 256 ? hues[h].of_256 : hues[h].basic;
}

void
theme_start(bool color)
{
	in_color = color && has_colors() && start_color() == OK;
	if (!in_color)
		return;
	use_default_colors();
	for (short r = 0; r < ROLE__COUNT; r++)
		if (roles[r].fg != PLAIN)
			init_pair((short)(r + 1), hue_color(roles[r].fg), hue_color(roles[r].bg));
}

void
theme_get(enum role r, attr_t *ret_attr, short *ret_pair)
{
	bool paired = in_color && roles[r].fg != PLAIN;

	*ret_attr = in_color ? roles[r].color_attr : roles[r].mono_attr;
	*ret_pair = paired ? (short)(r + 1) : 0;
}
