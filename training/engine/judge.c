/* Reads and judges answers. */
#include "training/engine/judge.h"

#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "base/text.h"
#include "training/engine/typed.h"

/* ---- as they are typed ---- */

const struct exercise_choice *
judge_choice(const struct stage *s, const struct exercise_ask *a, size_t place)
{
	return &a->choices.at[(place + s->deal.turn) % a->choices.n];
}

/* The only choice whose text, in either language, begins with these words: "oui". */
static const struct exercise_choice *
choice_worded(const struct stage *s, const struct exercise_ask *a, const char *typed)
{
	const struct exercise_choice *c, *found = NULL;
	vec_each(c, &a->choices) {
		CLEAN_STR plain = STR_INIT(1024);
		CLEAN_STR french = STR_INIT(1024);
		stage_text(s, c->text.plain ? c->text.plain : "", &plain);
		stage_text(s, c->text.french ? c->text.french : "", &french);
		if (!typed_begins(str_text(&plain), typed) &&
		    !typed_begins(str_text(&french), typed))
			continue;
		if (found)
			return NULL;
		found = c;
	}
	return found;
}

static int
choice_read(const struct stage *s, const struct exercise_ask *a, const char *typed, bool numbered,
	    struct str *out, struct err *err)
{
	uint64_t number;
	if (str_to_u64(typed, &number) && number >= 1 && number <= a->choices.n) {
		str_add(out, judge_choice(s, a, (size_t)number - 1)->id);
		return 0;
	}
	const struct exercise_choice *c = numbered ? NULL : exercise_choice(a, typed);
	if (c || (c = choice_worded(s, a, typed))) {
		str_add(out, c->id);
		return 0;
	}
	err_set(err, E_INPUT, _("'%s' does not identify one of the choices"), typed);
	err_hint(err, _("Type the number of a choice, from 1 to %zu."), a->choices.n);
	return E_INPUT;
}

static int
machine_read(const struct stage *s, const char *typed, struct str *out, struct err *err)
{
	CLEAN_STR names = STR_INIT(200);
	const struct node *n;
	vec_each(n, &s->ws.model.nodes) {
		str_addf(&names, "%s%s", names.len ? ", " : "", n->name);
		if (!strcasecmp(n->name, typed)) {
			str_add(out, n->name);
			return 0;
		}
	}
	err_set(err, E_INPUT, _("'%s' is not a machine name"), typed);
	err_hint(err, _("Available: %s."), str_text(&names));
	return E_INPUT;
}

static int
seconds_read(const char *typed, struct str *out, struct err *err)
{
	long seconds = typed_seconds(typed);
	if (seconds >= 0) {
		str_addf(out, "%ld", seconds);
		return 0;
	}
	err_set(err, E_INPUT, _("'%s' is not a duration"), typed);
	err_hint(err, _("Type seconds or minutes, such as 90, 2 min or 1:30."));
	return E_INPUT;
}

int
judge_read(const struct stage *s, const struct exercise_ask *a, const char *typed, bool numbered,
	   struct str *out, struct err *err)
{
	CLEANUP(freep) char *bare = xstrdup(typed + strspn(typed, " \t"));
	for (size_t n = strlen(bare); n && strchr(" \t\r", bare[n - 1]);)
		bare[--n] = '\0';
	if (a->takes == TAKES_CHOICE)
		return choice_read(s, a, bare, numbered, out, err);
	return a->takes == TAKES_MACHINE ? machine_read(s, bare, out, err)
					 : seconds_read(bare, out, err);
}

void
judge_words(const struct stage *s, const struct exercise_ask *a, const char *kept, struct str *out)
{
	const struct exercise_choice *c = a->takes == TAKES_CHOICE ? exercise_choice(a, kept) : NULL;
	if (c)
		stage_text(s, said_text(&c->text), out);
	else if (a->takes == TAKES_SECONDS)
		str_addf(out, _("%s s"), kept);
	else
		str_add(out, kept);
}

/* ---- right and wrong ---- */

static bool
when_holds(struct stage *s, const struct exercise_choice *c, struct err *err)
{
	CLEAN_STR unused = STR_INIT(64);
	int64_t before = -1, ms = 0;
	for (size_t i = 0; i < c->nwhen; i++, before = ms)
		if (!stage_measure(s, &c->when[i], &ms, &unused, err) || ms <= before)
			return false;
	return c->nwhen > 0;
}

static bool
right_by_when(struct stage *s, const struct exercise_ask *a, struct str *out, struct err *err)
{
	const struct exercise_choice *c;
	vec_each(c, &a->choices) {
		if (when_holds(s, c, err)) {
			str_add(out, c->id);
			return true;
		}
		if (err->code)
			return false;
	}
	err_set(err, E_INPUT, _("the measurements match no choice of the question '%s'"), a->id);
	err_hint(err, _("Add this choice."));
	return false;
}

bool
judge_right(struct stage *s, const struct exercise_ask *a, struct str *out, struct err *err)
{
	int64_t ms = 0;
	if (a->by_when)
		return right_by_when(s, a, out, err);
	if (a->measure.of == QUANTITY_NONE) {
		if (a->takes == TAKES_CHOICE)
			str_add(out, a->right);
		else
			stage_text(s, a->right, out);
		return true;
	}
	if (!stage_measure(s, &a->measure, &ms, out, err))
		return false;
	if (a->takes == TAKES_SECONDS)
		str_addf(out, "%lld", (long long)(ms + 500) / 1000);
	return true;
}

static enum answer_mark
seconds_mark(struct stage *s, const struct exercise_ask *a, const char *kept, struct err *err)
{
	CLEAN_STR text = STR_INIT(64);
	uint64_t seconds = 0;
	int64_t ms = 0;
	if (!str_to_u64(kept, &seconds) || !stage_measure(s, &a->measure, &ms, &text, err))
		return ANSWER_NONE;
	int64_t off = (int64_t)seconds * 1000 - ms, most = ms * a->within / 100;
	/* Twice as far off is nearly right, but no answer at all never is. */
	int near = 2 * a->within < (100 + a->within) / 2 ? 2 * a->within : (100 + a->within) / 2;
	off = off < 0 ? -off : off;
	if (!seconds && a->within > 100)
		return ANSWER_WRONG;
	return off <= most ? ANSWER_RIGHT : off <= ms * near / 100 ? ANSWER_NEAR : ANSWER_WRONG;
}

/* "0-5", "cable", "hv-1": is this the answer of a known mistake? */
static bool
answer_is(const struct stage *s, const struct exercise_ask *a, const char *kept, const char *known)
{
	CLEAN_STR text = STR_INIT(256);
	uint64_t from, to, seconds;
	size_t n = strcspn(known, "-");
	if (a->takes == TAKES_CHOICE)
		return !strcmp(kept, known);
	if (a->takes == TAKES_MACHINE) {
		stage_text(s, known, &text);
		return !strcmp(kept, str_text(&text));
	}
	CLEANUP(freep) char *low = xstrndup(known, n);
	return str_to_u64(kept, &seconds) && str_to_u64(low, &from) &&
	       str_to_u64(known[n] ? known + n + 1 : low, &to) && seconds >= from && seconds <= to;
}

/* All that the mistake is made of was answered so, this question among it. */
static bool
is_made(const struct stage *s, const struct exercise_wrong *w, const struct exercise_ask *a,
	const char *const *given)
{
	const struct known_answer *k;
	bool here = false;
	vec_each(k, &w->answers) {
		const struct exercise_ask *asked = exercise_ask(s->ex, k->ask);
		const char *kept = given[asked - s->ex->asks.at];
		if (!kept || !answer_is(s, asked, kept, k->text))
			return false;
		here |= asked == a;
	}
	return here;
}

void
judge_answer(struct stage *s, const struct exercise_ask *a, const char *const *given,
	     struct judgement *ret, struct err *err)
{
	CLEAN_STR right = STR_INIT(256);
	const char *kept = given[a - s->ex->asks.at];
	const struct exercise_wrong *w;
	*ret = (struct judgement){ 0 };
	if (!kept)
		return;
	const struct exercise_choice *c = exercise_choice(a, kept);
	if (c && c->accept.line)
		ret->mark = ANSWER_RIGHT;
	else if (a->takes == TAKES_SECONDS)
		ret->mark = seconds_mark(s, a, kept, err);
	else if (judge_right(s, a, &right, err))
		ret->mark = strcmp(kept, str_text(&right)) ? ANSWER_WRONG : ANSWER_RIGHT;
	/* The known mistakes are written for the exercise's own cause. */
	if (ret->mark < ANSWER_NEAR || s->ex->cause)
		return;
	vec_each(w, &s->ex->wrongs)
		if (!ret->known && is_made(s, w, a, given)) {
			ret->known = w;
			ret->mark = ANSWER_WRONG;
		}
}
