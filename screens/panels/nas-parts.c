/* Discover's box and questions, and the table of what to allow on a NAS. */
#include "screens/panels/nas-parts.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "wizard/nas-luns.h"

enum { BOX_COLUMNS = 64, BOX_ROWS = 4, GAP = 2 };

/* ---- the draft ---- */

const struct model *
draft_shown(const struct chapters *s)
{
	return chapter_settings_model(&s->settings);
}

int
draft_set(struct chapters *s, const char *id, const char *name, const char *text, struct err *err)
{
	struct chapter_setting one = { .field = field_find(id) };
	CLEAN_STR told = STR_INIT(PANEL_TEXT_BYTES);

	str_put(one.name, sizeof one.name, name);
	return chapter_setting_set(&s->settings, &one, text, &told, err);
}

/* ---- the secret ---- */

const char *
chap_secret(const struct chapters *s, const char *target)
{
	CLEANUP(freep) char *name = xasprintf("chap.%s", target);

	return passwords_get(&s->w->passwords, name);
}

void
chap_secret_put(struct chapters *s, const char *target, const char *secret)
{
	CLEANUP(freep) char *name = xasprintf("chap.%s", target);

	passwords_set(&s->w->passwords, name, *secret ? secret : NULL);
}

struct form_field
chap_secret_field(struct chapters *s, const char *id,
		  void (*get)(const struct form_field *f, struct str *out),
		  int (*set)(const struct form_field *f, const char *text, struct err *err))
{
	return (struct form_field){
		.id = id, .label = _("CHAP secret"), .type = FORM_SECRET, .get = get, .set = set,
		.help = _("As set on the NAS. It is not written to the cluster file."),
		.object = s,
	};
}

/* ---- the box ---- */

struct discover_box {
	struct screen screen;
	struct chapters *s;
	struct nas_look *look; /* NULL = it is over */
	char portal[ADDR_SIZE];
	void (*found)(struct chapters *s, struct nas_look *take_look);
};

static void
box_paint(struct screen *screen, const struct area *a)
{
	struct area box = paint_box(a, ROLE_BORDER, ((struct discover_box *)screen)->portal);
	struct area in = area_cols(&box, 1, box.w - 2);

	paint_wrap(&in, 0, ROLE_BUSY,
		   _("Reading the portal; nothing is written to it. Esc cancels."));
	paint_cursor(&in, 0, 0);
}

static void
box_size(struct screen *screen, int *h, int *w)
{
	(void)screen;
	*h = BOX_ROWS < *h ? BOX_ROWS : *h;
	*w = BOX_COLUMNS < *w ? BOX_COLUMNS : *w;
}

static bool
box_key(struct screen *screen, const struct key *k)
{
	struct discover_box *b = (struct discover_box *)screen;

	if (k->action != ACTION_CANCEL && k->action != ACTION_BACK)
		return false;
	b->look = nas_look_free(b->look);
	app_close(screen->app, screen);
	return true;
}

static void
box_close(struct screen *screen)
{
	nas_look_free(((struct discover_box *)screen)->look);
	free(screen);
}

static void
box_done(void *box)
{
	struct discover_box *b = box;
	struct nas_look *look = b->look;

	if (!app_has(b->screen.app, &b->screen))
		return;
	b->look = NULL;
	app_close(b->screen.app, &b->screen);
	b->found(b->s, look);
	app_refresh(b->screen.app);
}

void
discover_open(struct chapters *s, const struct model *m, const char *target,
	      void (*found)(struct chapters *s, struct nas_look *take_look))
{
	static const struct screen_ops ops = {
		.paint = box_paint, .size = box_size, .key = box_key, .close = box_close,
	};
	struct discover_box *b = xcalloc(1, sizeof *b);
	struct wizard *w = s->w;
	CLEANUP(model_done) struct model ours = { 0 };
	struct node *n;

	/* A draft is read from the file, and lacks the lab's way to its machines. */
	model_copy(&ours, m);
	vec_each(n, &ours.nodes)
		if (model_node(&w->ws.model, n->name))
			n->ssh = model_node(&w->ws.model, n->name)->ssh;
	if (!*ours.cluster.iqn_prefix)
		str_put(ours.cluster.iqn_prefix, IQN_SIZE, w->ws.model.cluster.iqn_prefix);
	*b = (struct discover_box){ .screen.ops = &ops, .s = s, .found = found };
	str_put(b->portal, sizeof b->portal, model_target(m, target)->portal);
	b->look = nas_look_new(&(struct nas_look_request){
		.loop = w->loop, .sv = w->setup.sv, .world = w->ws.world, .asker = &w->asker,
		.model = &ours, .target = target, .secret = chap_secret(s, target),
		.explores = true, .done = box_done, .ctx = b,
	});
	app_push(w->app, &b->screen);
}

bool
discover_is_open(const struct wizard *w)
{
	return app_top(w->app) && app_top(w->app)->ops->paint == box_paint;
}

/* ---- the questions after it ---- */

struct target_question {
	struct chapters *s;
	const struct nas_look *look;
	void (*chosen)(struct chapters *s, const char *iqn);
};

static void
target_answered(void *question, const struct dialog_answer *answer)
{
	CLEANUP(freep) struct target_question *q = question;

	/* A question that was closed with its cluster may have outlived the look. */
	if (!answer->yes)
		return;
	CLEANUP(freep) char *iqn = xstrdup(q->look->listed->targets.at[answer->choice].iqn);

	q->chosen(q->s, iqn);
}

void
discover_targets_list(struct chapters *s, const struct nas_look *k, const char *why,
		      void (*chosen)(struct chapters *s, const char *iqn))
{
	size_t n = k->listed->targets.n;
	CLEANUP(freep) const char **iqns = xcalloc(n, sizeof *iqns);
	CLEANUP(freep) char *title = xasprintf(_("Targets of %s"), k->target->portal);
	struct target_question *q = xcalloc(1, sizeof *q);

	*q = (struct target_question){ s, k, chosen };
	for (size_t i = 0; i < n; i++)
		iqns[i] = k->listed->targets.at[i].iqn;
	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_CHOICE, .title = title, .choices = iqns, .ids = iqns, .nchoices = n,
		.text = why, .choice = n > 1 && !strcmp(iqns[0], k->target->iqn),
		.done = target_answered, .ctx = q,
	});
}

bool
discover_target_ask(struct chapters *s, const struct nas_look *k,
		    void (*chosen)(struct chapters *s, const char *iqn))
{
	const struct nas_item *obstacle = nas_look_obstacle(k);

	if (!obstacle || obstacle->kind != NAS_TARGET || !k->listed->targets.n)
		return false;
	discover_targets_list(s, k, NULL, chosen);
	return true;
}

void
discover_data_ask(struct chapters *s, const struct probe_lun *l, const char *name, dialog_fn done)
{
	CLEAN_STR content = STR_INIT(PANEL_TEXT_BYTES);
	CLEANUP(freep) char *title = xasprintf(_("LUN %u is not empty"), l->number);

	nas_lun_describe(l, &content);
	CLEANUP(freep) char *text =
		xasprintf(_("LUN %u (%s) would become the LUN %s of this cluster. Applying that "
			    "ERASES its data."), l->number, str_text(&content), name);

	dialog_open(s->w->app, &(struct dialog_spec){
		.kind = DIALOG_NAME, .title = title, .text = text, .name = name, .go = _("Use it"),
		.done = done, .ctx = s,
	});
}

bool
discover_obstacle_say(const struct nas_look *k, struct page_lines *out)
{
	const struct nas_item *obstacle = k ? nas_look_obstacle(k) : NULL;
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES);

	if (!obstacle)
		return false;
	nas_look_advice(k, obstacle, &text);
	page_say(out, ROLE_FAIL, str_text(&text));
	return true;
}

/* ---- who has logged in ---- */

static bool
node_answers(const struct wizard *w, const struct node *n)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if ((*t)->node == n && task_gives(*t, "reach"))
			return w->known.at[(*t)->index] == TASK_OK;
	return false;
}

struct logins
logins_count(const struct wizard *w, const char *target, const struct node *node, const char *lun)
{
	struct logins n = { 0 };
	struct task *const *each;

	vec_each(each, &w->ws.plan->tasks) {
		const struct task *t = *each;

		if (!task_gives(t, "lun.connected") || t->undo || (node && t->node != node) ||
		    (target && strcmp(t->lun->target, target) != 0) ||
		    (lun && strcmp(t->lun->name, lun) != 0))
			continue;
		n.all++;
		if (t->index >= w->known.n || !node_answers(w, t->node) ||
		    w->known.at[t->index] == TASK_PENDING)
			n.unasked++;
		else
			n.done += w->known.at[t->index] == TASK_OK;
	}
	return n;
}

/* ---- what to allow on the NAS ---- */

struct access_table {
	const struct area *a;
	int y;
};

/* An IQN is never cut: it wraps, and its state then takes the end of its last line or a new one. */
static void
row_paint(struct access_table *t, const char *text, const char *state, enum role role)
{
	int rows = paint_wrap(t->a, t->y, ROLE_TEXT, text);
	int last = text_width(text) - (rows - 1) * t->a->w;

	t->y += rows - (last >= 0 && last + GAP + text_width(state) <= t->a->w);
	paint_right(t->a, t->y++, 0, t->a->w, role, state);
}

static void
item_paint(struct access_table *t, const char *text, enum nas_state state, const char *ok,
	   const char *wrong)
{
	if (state == NAS_OK)
		row_paint(t, text, ok, ROLE_OK);
	else if (state == NAS_WRONG)
		row_paint(t, text, wrong, ROLE_FAIL);
	else
		row_paint(t, text, state == NAS_OPEN ? _("not checked") : _("check yourself"),
			  ROLE_DIM);
}

static enum nas_state
state_of(const struct nas_look *k, enum nas_kind kind, const char *node)
{
	const struct nas_item *item;

	if (k)
		vec_each(item, &k->sheet.items)
			if (item->kind == kind && (!node || !strcmp(item->node->name, node)))
				return item->state;
	return NAS_OPEN;
}

bool
console_has_logged_in(const struct wizard *w, const char *target)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if (task_gives(*t, "lun.probed") && !strcmp((*t)->lun->target, target) &&
		    (*t)->index < w->known.n && w->known.at[(*t)->index] == TASK_OK)
			return true;
	return false;
}

/* The checks are about the saved file, and say nothing of an edited target. */
static bool
is_saved(const struct wizard *w, const struct target *t)
{
	const struct target *saved = model_target(&w->ws.model, t->name);

	return saved && !strcmp(saved->portal, t->portal) && !strcmp(saved->iqn, t->iqn) &&
	       !strcmp(saved->chap_user, t->chap_user);
}

int
access_paint(const struct chapters *s, const struct model *m, const struct target *t,
	     const struct nas_look *k, const struct area *a)
{
	const struct wizard *w = s->w;
	struct access_table table = { a, 1 };
	struct logins all = logins_count(w, t->name, NULL, NULL);
	bool saved = is_saved(w, t), probed = saved && !k && console_has_logged_in(w, t->name);
	CLEANUP(freep) char *chap = xasprintf(_("One-way CHAP, user %s"), t->chap_user);
	char iqn[IQN_SIZE];
	const struct node *n;

	page_section_paint(a, _("Allow these on the NAS"));
	if (!*m->cluster.iqn_prefix && *w->ws.model.cluster.iqn_prefix)
		m = &w->ws.model;
	vec_each(n, &m->nodes) {
		const struct node *open = model_node(&w->ws.model, n->name);

		if (!(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT)
			continue;
		model_node_iqn(m, n, iqn);
		if (saved && open && logins_count(w, t->name, open, NULL).done)
			row_paint(&table, iqn, _("logged in"), ROLE_OK);
		else
			item_paint(&table, iqn, state_of(k, NAS_NODE, n->name), _("offered"),
				   _("NOT OFFERED"));
	}
	model_console_iqn(t, iqn);
	item_paint(&table, iqn, probed ? NAS_OK : state_of(k, NAS_CONSOLE, NULL), _("logged in"),
		   _("REFUSED"));
	if (*t->chap_user)
		item_paint(&table, chap, probed ? NAS_OK : state_of(k, NAS_CHAP, NULL),
			   _("accepted"), k && nas_look_luns(k) ? _("NOT REQUIRED") : _("REFUSED"));
	item_paint(&table, _("Several initiators at once"),
		   saved && all.all && all.done == all.all ? NAS_OK : NAS_MANUAL, _("works"), NULL);
	if (table.y > a->h) {
		CLEANUP(freep) char *more = xasprintf(" %s", _("F4 has more"));

		paint_right(a, 0, 0, a->w, ROLE_DIM, more);
	}
	return table.y;
}
