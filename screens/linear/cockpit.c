/* The cockpit in sentences: a numbered line for each row, and a page for its actions. The status is
 * asked when the page is opened and on request, since nothing may be printed over a prompt. */
#include "screens/linear/cockpit.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/action/vmconsole.h"
#include "engine/view/advice.h"
#include "engine/view/wording.h"
#include "screens/linear/panels.h"
#include "wizard/reread.h"

enum { PROBES_MS = 1500 }; /* until each VM has had the time to answer */

/* Lives as long as it is the front of the cockpit. */
struct dialogue {
	struct linear *l;
	struct cockpit *c;
	struct offers offers;
	size_t row;
	VEC(size_t) several; /* the rows of the page, if it is about more than one VM */
	struct offer taken;  /* while its missing value is asked for */
	char *filter;
	uint64_t timer;
};

void
linear_lines_say(const struct str *text)
{
	for (const char *at = str_text(text); *at;) {
		size_t n = strcspn(at, "\n");
		CLEANUP(freep) char *line = xstrndup(at, n);

		linear_say(line);
		at += n + (at[n] != '\0');
	}
}

/* ---- waiting for the cluster ---- */

static void
resume(void *ctx)
{
	struct dialogue *d = ctx;

	d->timer = 0;
	d->l->waiting = false;
	page_show(d->l);
	cockpit_watch(d->c, false);
	linear_resume(d->l);
}

static int64_t
probe_wait_ms(const struct cockpit *c)
{
	const struct cockpit_row *r;

	vec_each(r, &c->rows)
		if (c->probes && r->vm && downtimes_of(c->probes, r->vm))
			return PROBES_MS;
	return 0;
}

static void
looked(void *ctx)
{
	struct dialogue *d = ctx;

	if (!d->timer && !cockpit_acts(d->c))
		d->timer = loop_timer_add(d->l->w.loop, probe_wait_ms(d->c), resume, d);
}

static void
refresh(struct dialogue *d)
{
	if (reread_suits_cockpit(&d->l->w)) {
		reread_cockpit(&d->l->w);
		return;
	}
	d->l->waiting = true;
	cockpit_watch(d->c, true);
}

static void
step(void *ctx, const char *text)
{
	(void)ctx;
	linear_say(text);
}

static void
ended(void *ctx, int code)
{
	struct dialogue *d = ctx;

	if (d->l->w.change)
		return;
	d->l->w.code = d->c->declined ? EXIT_DONE : code;
	linear_lines_say(&d->c->outcome);
	refresh(d);
}

static void
explained(void *ctx, const struct why *why)
{
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	why_text_add(&text, why, LINEAR_COLUMNS);
	linear_line(NULL, str_text(&text));
	resume(ctx);
}

static void
displayed(void *ctx, const char *text)
{
	linear_line(NULL, text);
	linear_resume(((struct dialogue *)ctx)->l);
}

static void
gone(void *ctx)
{
	struct dialogue *d = ctx;

	loop_timer_del(d->l->w.loop, d->timer);
	vec_free(&d->offers.all);
	vec_free(&d->several);
	free(d->filter);
	free(d);
}

static struct dialogue *
dialogue_of(struct linear *l)
{
	struct cockpit *c = l->w.cockpit;

	if (c->front.ctx)
		return c->front.ctx;
	struct dialogue *d = xcalloc(1, sizeof *d);

	*d = (struct dialogue){ .l = l, .c = c };
	cockpit_attach(c, &(struct cockpit_front){
		.looked = looked, .step = step, .ended = ended, .explained = explained,
		.displayed = displayed, .gone = gone, .ctx = d,
	});
	return d;
}

void
linear_verdict_await(struct linear *l)
{
	if (!wizard_verdict_look(&l->w))
		return;
	dialogue_of(l);
	l->waiting = true;
}

void
linear_verdict_say(const struct linear *l)
{
	CLEAN_STR text = STR_INIT(LINE_MAX_BYTES);

	if (!wizard_verdict(&l->w))
		return;
	cockpit_verdict_add(&text, wizard_verdict(&l->w));
	linear_say(str_text(&text));
}

/* ---- one row ---- */

static void
row_show(struct linear *l)
{
	struct dialogue *d = dialogue_of(l);
	const struct cockpit_row *r = &d->c->rows.at[d->row];
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);

	if (d->several.n > 1) {
		for (size_t i = 0; i < d->several.n; i++)
			str_addf(&text, "%s%s", i ? ", " : "",
				 d->c->rows.at[d->several.at[i]].name);
		cockpit_offers_several(d->c, d->several.at, d->several.n, &d->offers);
	} else {
		str_addf(&text, _("%s: %s"), r->name, r->state);
		str_addc(&text, '\n');
		cockpit_row_describe(&text, d->c, r, false);
		cockpit_events_add(&text, d->c, r);
		cockpit_offers(d->c, r, &d->offers);
	}
	linear_say("");
	linear_lines_say(&text);
	for (size_t i = 0; i < d->offers.all.n; i++) {
		const struct offer *o = &d->offers.all.at[i];

		if (o->group)
			linear_say(o->group);
		printf("  %zu  %s", i + 1, o->label);
		printf(o->key ? " [%c]\n" : "\n", o->key);
	}
	linear_say(d->offers.all.n ? _("Choose an action. Its effects are shown before anything "
				       "changes.")
				   : _("There is no action for this row now."));
	linear_prompt("[<]:");
}

/* Two dialogues on one line would be none: the console is for another terminal. */
static void
console_say(const struct dialogue *d, const struct cockpit_row *r)
{
	CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);

	if (d->l->w.ws.world == WORLD_SIMULATED || !r->node) {
		linear_say(_("Simulated machines have no shell. Use the lab or real machines."));
		return;
	}
	linear_say(_("Run this in another terminal:"));
	if (r->vm) {
		str_add(&line, "bascule console FILE");
		shell_word_add(&line, r->name);
		advice_complete(&line);
	} else {
		linear_shell_add(&line, d->l, r->node);
	}
	linear_line(NULL, str_text(&line));
}

static void action_begin(struct dialogue *d);

static void
value_show(struct linear *l)
{
	linear_say(_(request_missing(&dialogue_of(l)->taken.request)->help));
	linear_prompt("[<]:");
}

static void
value_answer(struct linear *l, const char *text)
{
	struct dialogue *d = dialogue_of(l);

	l->depth--;
	if (*text && request_set(&d->taken.request, request_missing(&d->taken.request)->name, text))
		action_begin(d);
	else
		page_show(l);
}

static void
action_begin(struct dialogue *d)
{
	static const struct page value_page = { value_show, value_answer };
	const struct offer *o = &d->taken;
	CLEAN_STR command = STR_INIT(LINE_MAX_BYTES);
	struct err err = { 0 };

	if (o->kind == OFFER_OPERATION && request_missing(&o->request)) {
		page_push(d->l, &value_page);
	} else if (o->kind == OFFER_UPDATE ? cockpit_update(d->c, o->request.object, &err)
					   : cockpit_act(d->c, &o->request, &err)) {
		wizard_error(&d->l->w, &err);
		page_show(d->l);
	} else {
		cockpit_command_add(&command, d->c);
		if (!o->request.asks_backup) /* its --from is not known yet */
			linear_say(str_text(&command));
		d->l->waiting = true;
		linear_cockpit_return(d->l);
	}
}

static void
edit_begin(struct linear *l, const struct offer *o, const struct cockpit_row *r)
{
	struct err err = { 0 };

	linear_cockpit_return(l);
	if (wizard_offer_begin(&l->w, o, &err)) {
		wizard_error(&l->w, &err);
		page_show(l);
	} else if (o->kind == OFFER_VM) {
		linear_vm_guide(l);
	} else if (o->kind == OFFER_SETTINGS) {
		linear_settings_at(l, cockpit_section(r), r->name);
	} else if (o->kind != OFFER_APPLY && o->kind != OFFER_REVERT) {
		linear_panel_command(l, o->kind == OFFER_QUORUM ? "quorum" : "storage");
	}
}

static void
offer_say(struct dialogue *d, const struct offer *o, const struct cockpit_row *r)
{
	CLEAN_STR said = STR_INIT(COCKPIT_TEXT_MAX);

	if (o->kind == OFFER_DETAILS)
		cockpit_status_add(&said, d->c->status);
	else if (o->kind == OFFER_SCREEN && cockpit_forwards(d->c))
		cockpit_display(d->c, r->vm);
	else if (o->kind == OFFER_SCREEN && r->node)
		vmconsole_screen_add(&said, &d->l->w.ws, r->node, r->vm);
	else
		console_say(d, r);
	if (said.len)
		linear_line(NULL, str_text(&said));
	page_show(d->l);
}

static void
offer_take(struct dialogue *d, const struct offer *o, size_t row)
{
	if (o->kind == OFFER_OPERATION || o->kind == OFFER_UPDATE) {
		d->taken = *o;
		action_begin(d);
	} else if (o->kind >= OFFER_VM) {
		edit_begin(d->l, o, &d->c->rows.at[row]);
	} else if (o->kind == OFFER_WHY) {
		d->l->waiting = true;
		cockpit_why(d->c, NULL);
	} else {
		offer_say(d, o, &d->c->rows.at[row]);
	}
}

static void
row_answer(struct linear *l, const char *text)
{
	struct dialogue *d = dialogue_of(l);
	size_t n = linear_number(text, d->offers.all.n);

	for (size_t i = 0; i < d->offers.all.n; i++) {
		const struct offer *o = &d->offers.all.at[i];

		if (!strcmp(o->id, text) || (strlen(text) == 1 && o->key == *text))
			n = i + 1;
	}
	if (n)
		offer_take(d, &d->offers.all.at[n - 1], d->row);
	else
		(*text ? linear_refuse : page_back)(l);
}

/* ---- order ---- */

static void
orders_show(struct linear *l)
{
	(void)l;
	for (int i = 0; i < COCKPIT_ORDERS; i++)
		printf("  %d  %s\n", i + 1, _(cockpit_order_words[i]));
	linear_prompt("[<]:");
}

static void
orders_answer(struct linear *l, const char *text)
{
	size_t n = linear_number(text, COCKPIT_ORDERS);

	if (n)
		cockpit_sort(l->w.cockpit, (enum cockpit_order)(n - 1));
	(n || !*text ? page_back : linear_refuse)(l);
}

/* ---- all rows ---- */

static void
figures_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r)
{
	const char *const before[COCKPIT_COLUMNS] = {
		[COLUMN_CPU] = _(", CPU "),
		[COLUMN_USED] = _(", RAM "),
		[COLUMN_SIZE] = r->kind == COCKPIT_LUN ? ". " : ", ",
		[COLUMN_DISK] = _(", disk "),
		[COLUMN_NETWORK] = _(", network "),
		[COLUMN_LATENCY] = _(", latency "),
		[COLUMN_BUSIEST] = _(", busiest VM "),
		[COLUMN_ADDRESS] = ", ",
		[COLUMN_UPTIME] = _(", up "),
	};

	for (enum cockpit_column i = COLUMN_CPU; i <= COLUMN_UPTIME; i++) {
		CLEAN_STR cell = STR_INIT(LINE_MAX_BYTES);

		cockpit_cell_add(&cell, c, r, i);
		const char *text = str_text(&cell) + strspn(str_text(&cell), " ");

		if (*text && strcmp(text, "-") != 0)
			str_addf(out, "%s%.*s", before[i], (int)strlen(text) - str_ends(text, "."),
				 text);
	}
}

static void
row_add(struct str *out, const struct cockpit *c, const struct cockpit_row *r)
{
	static const char *const kinds[] = {
		[COCKPIT_NODE] = N_("Node"), [COCKPIT_VM] = N_("VM"), [COCKPIT_LUN] = N_("LUN"),
	};
	CLEAN_STR age = STR_INIT(64);

	if (kinds[r->kind])
		str_addf(out, "%s ", _(kinds[r->kind]));
	str_addf(out, _("%s: %s"), r->name, r->state);
	if (r->kind == COCKPIT_VM && *r->place)
		str_addf(out, _(" on %s"), r->place);
	if (r->nsamples)
		str_addf(out, ", %s",
			 r->samples[r->nsamples - 1] == PING_LOST ? _("no reply") : _("reachable"));
	figures_add(out, c, r);
	cockpit_age_add(&age, c, r);
	if (age.len)
		str_addf(out, " (%s)", str_text(&age));
	if (!*r->note)
		return;
	const struct status_node *n = r->kind == COCKPIT_NODE ? status_node(c->status, r->name)
							      : NULL;

	str_add(out, _("; "));
	str_addf(out, n && n->answers ? _("if it failed now: %s") : "%s", r->note);
}

static void
troubles_add(struct str *out, const struct cockpit *c)
{
	struct cockpit_problems problems = { 0 };

	cockpit_problems(c, &problems);
	if (!problems.all.n)
		cockpit_verdict_add(out, c->status);
	for (size_t i = 0; i < problems.all.n; i++) {
		const struct cockpit_problem *p = &problems.all.at[i];

		str_add(out, i ? "\n" : "");
		status_level_add(out, p->trouble->level, "");
		cockpit_problem_add(out, c, p);
		if (cockpit_has_outlook(c, p)) {
			str_addc(out, ' ');
			advice_add(out, c->status->outlook);
		}
		if (p->has_repair)
			str_addf(out, " [r%zu] %s", i + 1, p->repair.label);
	}
	vec_free(&problems.all);
}

static void
rows_show(struct linear *l)
{
	struct dialogue *d = dialogue_of(l);
	CLEAN_STR text = STR_INIT(COCKPIT_TEXT_MAX);
	size_t bytes;

	cluster_title(&text, &l->w.ws.model, l->w.ws.world);
	str_addc(&text, '\n');
	troubles_add(&text, d->c);
	str_addc(&text, '\n');
	for (size_t i = 0; i < d->c->rows.n; i++) {
		CLEAN_STR line = STR_INIT(LINE_MAX_BYTES);

		row_add(&line, d->c, &d->c->rows.at[i]);
		if (!d->filter || text_find(str_text(&line), d->filter, &bytes))
			str_addf(&text, "  %zu  %s\n", i + 1, str_text(&line));
	}
	linear_say("");
	linear_lines_say(&text);
	linear_say(_("A number lists the actions for that row; /TEXT shows only the rows with that "
		     "text, l refreshes, m describes the map, < goes back, q quits."));
	linear_say(_("y explains the incidents of the last 24 hours."));
	linear_say(_("Several numbers select several VMs; s sorts them."));
	if (d->c->host.edits)
		linear_say(_("+ creates a VM, u reverts the last edit, c shows the chapters, "
			     "d lists the drills."));
	linear_prompt("[l]:");
}

/* "5", "5 7 8" or "vm web". False for any other text. */
static bool
rows_choose(struct dialogue *d, const char *text)
{
	CLEANUP(freep) char *copy = xstrdup(text);

	d->several.n = 0;
	for (size_t i = 0; i < d->c->rows.n; i++) {
		CLEAN_STR id = STR_INIT(LINE_MAX_BYTES);

		cockpit_row_id_add(&id, &d->c->rows.at[i]);
		if (!strcmp(str_text(&id), text)) {
			d->row = i;
			vec_push(&d->several, i);
			return true;
		}
	}
	for (char *rest = copy, *word; (word = strsep(&rest, " "));) {
		size_t n = linear_number(word, d->c->rows.n);

		if (!n)
			return false;
		d->row = n - 1;
		vec_push(&d->several, d->row);
	}
	return true;
}

static void
rows_answer(struct linear *l, const char *text)
{
	static const struct page row_page = { row_show, row_answer };
	static const struct page orders_page = { orders_show, orders_answer };
	struct dialogue *d = dialogue_of(l);
	const struct status *s = d->c->status;
	size_t trouble = *text == 'r' ? linear_number(text + 1, s->troubles.n + s->shown.n) : 0;
	struct offer repair;

	if (rows_choose(d, text)) {
		cockpit_focus(d->c, d->row);
		page_push(l, &row_page);
	} else if (*text == '/') {
		free(d->filter);
		d->filter = text[1] ? xstrdup(text + 1) : NULL;
		page_show(l);
	} else if (!strcmp(text, "y")) {
		offer_take(d, &(struct offer){ .kind = OFFER_WHY }, 0);
	} else if (trouble && cockpit_problem_repair(d->c, trouble - 1, &repair)) {
		offer_take(d, &repair, 0);
	} else if (!strcmp(text, "+")) {
		offer_take(d, &(struct offer){ .kind = OFFER_VM, .purpose = VM_NEW }, 0);
	} else if (!strcmp(text, "u")) {
		offer_take(d, &(struct offer){ .kind = OFFER_REVERT }, 0);
	} else if (!strcmp(text, "s")) {
		page_push(l, &orders_page);
	} else if (!strcmp(text, "c")) {
		page_back(l);
	} else if (!strcmp(text, "d") && !l->w.setup.cockpit) {
		page_push(l, &linear_drills);
	} else if (!strcmp(text, "m")) {
		linear_map(l);
	} else if (!*text || !strcmp(text, "l")) {
		refresh(d);
	} else {
		linear_refuse(l);
	}
}

void
linear_cockpit(struct linear *l)
{
	static const struct page page = { rows_show, rows_answer };

	refresh(dialogue_of(l));
	page_push(l, &page);
}

void
linear_cockpit_enter(struct linear *l)
{
	l->stack[l->depth - 1] = (struct page){ rows_show, rows_answer };
}

bool
linear_cockpit_return(struct linear *l)
{
	for (size_t i = 0; i < l->depth; i++)
		if (l->stack[i].show == rows_show) {
			l->depth = i + 1;
			return true;
		}
	return false;
}

/* ---- a change of the cluster file ---- */

void
linear_reopen(struct wizard *w, const char *path)
{
	struct err err = { 0 };

	if (!wizard_open(w, path, w->ws.world, linear_mistake, w, &err))
		return;
	wizard_error(w, &err);
	w->code = EXIT_INPUT;
	linear_end((struct linear *)w);
}

void
linear_change_over(struct wizard *w, const char *vm, int code)
{
	(void)vm;
	w->cockpit->declined = code == EXIT_STOPPED && w->mode == MODE_CHECK;
	ended(dialogue_of((struct linear *)w), code);
}
