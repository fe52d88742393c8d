/* How "Add machines" looks: the form with its rules and host keys, the results, and the buttons. */
#include "screens/addmachines.h"

#include <ctype.h>

#include "base/nls.h"
#include "base/text.h"
#include "engine/view/explain.h"
#include "tui/glyph.h"

enum { BOX_COLUMNS = 100, BOX_ROWS = 30, SUFFIX_COLUMNS = 36, FORM_ROWS_MIN = 6, GAP = 2 };

static int
name_columns(const struct access *a, int most)
{
	int widest = 0;

	for (size_t i = 0; i < access_count(a); i++)
		if (text_width(access_at(a, i)->name) > widest)
			widest = text_width(access_at(a, i)->name);
	return widest < most ? widest : most;
}

/* ---- the form ---- */

/* Suffixes of one width give the fields one width. */
static void
suffix_set(struct add_machines *s, enum add_field i, const char *text)
{
	CLEAN_STR padded = STR_INIT(sizeof s->suffixes[i] - 1);

	text_pad(&padded, text, SUFFIX_COLUMNS);
	str_put(s->suffixes[i], sizeof s->suffixes[i], str_text(&padded));
	s->fields[i].suffix = s->suffixes[i];
}

static void
suffixes_set(struct add_machines *s)
{
	const struct newcluster *n = s->flow;
	CLEANUP(freep) char *file = xasprintf(_("saved as ./%s.ini"),
					      *n->name ? n->name : _("NAME"));

	suffix_set(s, ADD_NAME, file);
	suffix_set(s, ADD_PORTAL, _("empty if a machine serves the LUNs"));
	suffix_set(s, ADD_USER, n->platform == PLATFORM_LINUX ? _("the installer's user, or root")
							       : _("empty for Administrator"));
	suffix_set(s, ADD_PASSWORD, _("empty if your key works already"));
	suffix_set(s, ADD_ROOT_PASSWORD, _("for su; empty if the user has sudo"));
}

/* The type as ssh-keygen -l prints it. */
static const char *
key_type(const char *key)
{
	if (str_starts(key, "ssh-ed25519"))
		return "ED25519";
	return str_starts(key, "ecdsa") ? "ECDSA" : "RSA";
}

/* The fingerprint is never cut: the host's name and the word "new" give way. */
static void
key_paint(const struct access *a, size_t i, const struct area *row)
{
	const struct access_host *h = access_at(a, i);
	/* Trust covers a key only once its scan has ended, so it is not shown before. */
	const char *print = h->state == ACCESS_SCANNING ? NULL : strchr(h->new_key, ' ');
	int room = row->w - (int)strlen("ED25519 SHA256:") - 43 - GAP;
	int x = name_columns(a, room > 4 ? room : 4) + GAP;

	paint_clip(row, 0, 0, x - GAP, ROLE_TEXT, h->name, CLIP_START);
	if (print) {
		if (room > 4)
			x += paint_textf(row, 0, x, ROLE_DIM, "%-7s ", key_type(h->new_key));
		x += paint_text(row, 0, x, ROLE_TEXT, print + 1) + 1;
		if (!h->trusted && x + text_width(_("new")) <= row->w)
			paint_text(row, 0, x, ROLE_WARN, _("new"));
	} else if (h->state == ACCESS_SCANNING) {
		paint_text(row, 0, x, ROLE_BUSY, _("connecting"));
	} else if (h->state == ACCESS_UNSEEN) {
		paint_text(row, 0, x, ROLE_FAIL,
			   h->err.code == E_HOSTKEY ? _("REFUSED") : _("not read"));
	} else {
		paint_text(row, 0, x, ROLE_OK, _("known to ssh already"));
	}
}

static void
checkbox_paint(struct add_machines *s, size_t i, const struct area *row, const char *label)
{
	bool here = s->focus == ADD_ON_FORM && s->form.focus == i && s->flow->stage == NEW_IDLE;
	CLEAN_STR value = STR_INIT(8);

	s->fields[i].get(&s->fields[i], &value);
	int x = paint_text(row, 0, 0, here ? ROLE_FOCUS : ROLE_TEXT,
			   glyph(strcmp(str_text(&value), "yes") ? GLYPH_OFF : GLYPH_ON)) + 1;

	paint_clip(row, 0, x, row->w - x, here ? ROLE_ACCENT : ROLE_TEXT, label, CLIP_END);
	if (here)
		paint_cursor(row, 0, 1);
}

static void
row_paint(struct add_machines *s, size_t i, const struct area *box, const struct area *row)
{
	paint_fill(row, ROLE_TEXT);
	if (i == ADD_KEYS_RULE || i == ADD_LOGIN_RULE)
		paint_divider(box, row->y - box->y,
			      i == ADD_KEYS_RULE ? _("Host keys") : _("Login"));
	else if (i == ADD_TRUST)
		checkbox_paint(s, i, row, _("Trust these keys"));
	else if (i == ADD_KEY)
		checkbox_paint(s, i, row, s->key_label);
	else if (i == ADD_CABLING)
		checkbox_paint(s, i, row,
			       _("Test the cabling: unused NICs go up for a moment, and are restored"));
	else
		key_paint(s->flow->access, i - ADD_KEYS, row);
}

/* Only the addresses can have an error of the form's own, so all later rows are counted from the
 * end. */
static void
fields_paint(struct add_machines *s, const struct area *box, const struct area *a)
{
	int y = form_rows(&s->form, a->w);

	form_paint(&s->form, a, s->focus == ADD_ON_FORM && s->flow->stage == NEW_IDLE);
	for (size_t i = ADD__COUNT - 1; i > ADD_PORTAL; i--) {
		const struct form_field *f = &s->fields[i];

		if (!f->when(f))
			continue;
		int at = --y - s->form.top;
		struct area row = area_rows(a, at, 1);

		if (at >= 0 && at < a->h && (f->read_only || f->type == FORM_BOOL))
			row_paint(s, i, box, &row);
	}
}

/* ---- the results. Each function returns the next row; an area without rows only measures ---- */

static int
sentence_paint(const struct area *a, int y, enum role role, const char *text)
{
	CLEANUP(freep) char *sentence = xasprintf("%s.", text);

	*sentence = (char)toupper((unsigned char)*sentence);
	return y + paint_wrap(a, y, role, sentence);
}

static bool
has_failed(const struct access_host *h)
{
	return h->state == ACCESS_FAILED || h->state == ACCESS_UNSEEN;
}

static char *
success_text(const struct newcluster *n, const struct access_host *h)
{
	if (h->by_key)
		return xasprintf(n->platform == PLATFORM_LINUX
					 ? _("%s. Root logs in with your key.")
					 : _("%s. Your key logs in."),
				 h->about);
	return xasprintf(h->ssh.sudo ? _("%s. The login and sudo work.")
				     : _("%s. The login works."),
			 h->about);
}

static int
host_paint(const struct newcluster *n, const struct access_host *h, const struct area *a, int y)
{
	int x = name_columns(n->access, a->w / 3) + GAP;
	struct area right = area_cols(a, x + text_width(_("FAILED")) + GAP, -1);
	CLEANUP(freep) char *text = h->state == ACCESS_OK ? success_text(n, h) : NULL;

	paint_clip(a, y, 0, x - GAP, ROLE_TEXT, h->name, CLIP_START);
	if (h->state == ACCESS_BUSY) {
		paint_text(a, y, x, ROLE_BUSY, _("connecting"));
		return y + 1;
	}
	paint_text(a, y, x, text ? ROLE_OK : ROLE_FAIL, text ? "ok" : _("FAILED"));
	return y + paint_wrap(&right, y, ROLE_TEXT, text ? text : h->err.what);
}

static bool
hint_is_repeated(const struct access *a, size_t i)
{
	for (size_t k = 0; k < i; k++)
		if (has_failed(access_at(a, k)) &&
		    !strcmp(access_at(a, k)->err.hint, access_at(a, i)->err.hint))
			return true;
	return false;
}

/* brief: only the first failure, for lack of room. */
static int
hosts_paint(const struct newcluster *n, const struct area *a, bool brief)
{
	size_t count = n->access ? access_count(n->access) : 0;
	int y = 0;

	for (size_t i = 0; i < count; i++) {
		const struct access_host *h = access_at(n->access, i);

		if (brief ? has_failed(h) && !y : has_failed(h) || h->state >= ACCESS_BUSY)
			y = host_paint(n, h, a, y);
	}
	for (size_t i = 0; i < count && n->stage == NEW_IDLE; i++) {
		const struct access_host *h = access_at(n->access, i);

		if (!has_failed(h) || !*h->err.hint || hint_is_repeated(n->access, i))
			continue;
		y += paint_wrap(a, y, ROLE_WARN, h->err.hint);
		if (brief)
			break;
	}
	return y;
}

static int
results_paint(const struct newcluster *n, const struct area *a, bool brief)
{
	bool own_error = n->err.code && n->blame != BLAME_HOSTS;
	int y = brief && own_error ? 0 : hosts_paint(n, a, brief);

	if (n->stage != NEW_IDLE)
		return y + paint_wrap(a, y, ROLE_BUSY, n->progress);
	if (!own_error)
		return y;
	y = sentence_paint(a, y, ROLE_FAIL, n->err.what);
	return *n->err.hint ? y + paint_wrap(a, y, ROLE_WARN, n->err.hint) : y;
}

/* ---- the whole ---- */

static void
button_hit(struct add_machines *s, enum add_focus which)
{
	form_commit(&s->form);
	s->focus = which;
	app_key(s->screen.app, KEYC_ENTER);
}

static void
cancel_hit(void *add_machines, int y, int x)
{
	(void)y, (void)x;
	button_hit(add_machines, ADD_ON_CANCEL);
}

static void
connect_hit(void *add_machines, int y, int x)
{
	(void)y, (void)x;
	button_hit(add_machines, ADD_ON_CONNECT);
}

static void
button_paint(struct add_machines *s, const struct area *row, enum add_focus which)
{
	bool left = which == ADD_ON_CANCEL, idle = s->flow->stage == NEW_IDLE;
	CLEANUP(freep) char *text = left ? xasprintf("[ < %s ]", _("Cancel"))
					 : xasprintf("[ %s > ]", _("Connect"));
	struct area place = area_cols(row, left ? 0 : row->w - text_width(text), text_width(text));

	paint_text(&place, 0, 0, !idle ? ROLE_DIM : s->focus == which ? ROLE_FOCUS : ROLE_BUTTON,
		   text);
	if (idle)
		paint_target(&place, left ? cancel_hit : connect_hit, s);
	if (idle && s->focus == which)
		paint_cursor(&place, 0, 2);
}

static void
chrome_set(const struct add_machines *s)
{
	static const char *const badges[WORLD__COUNT] = { [WORLD_LAB] = N_("LAB"),
							  [WORLD_SIMULATED] = N_("SIMULATED") };
	struct chrome *c = app_chrome(s->screen.app);

	c->detail = platform_id(s->flow->platform);
	c->badges[0] = badges[s->flow->world] ? _(badges[s->flow->world]) : NULL;
}

void
add_machines_paint(struct screen *screen, const struct area *a)
{
	struct add_machines *s = (struct add_machines *)screen;
	struct area box = area_center(a, BOX_ROWS, BOX_COLUMNS);
	struct area frame = paint_box(&box, ROLE_BORDER, _("Add machines"));
	struct area in = area_cols(&frame, 1, frame.w - GAP), measure = { .w = in.w };

	chrome_set(s);
	suffixes_set(s);
	int room = in.h - 1, wanted = form_rows(&s->form, in.w);
	bool brief = results_paint(s->flow, &measure, false) > room - FORM_ROWS_MIN;
	int results = results_paint(s->flow, &measure, brief);
	int rows = wanted < room - results ? wanted : room - results;
	struct area form = area_rows(&in, 0, rows < FORM_ROWS_MIN ? FORM_ROWS_MIN : rows);
	int gap = form.h + results < room;
	struct area below = area_rows(&in, form.h + gap, room - form.h - gap);
	struct area buttons = area_rows(&in, room, 1);

	if (app_top(screen->app) != screen)
		return;
	fields_paint(s, &box, &form);
	results_paint(s->flow, &below, brief);
	button_paint(s, &buttons, ADD_ON_CANCEL);
	button_paint(s, &buttons, ADD_ON_CONNECT);
}
