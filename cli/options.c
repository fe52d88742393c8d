/* Reading the command line of a verb by one table, with a suggestion for what is misspelt. */
#include "cli/options.h"

#include <getopt.h>
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"
#include "cli/current.h"
#include "cli/verb.h"
#include "engine/model/notation.h"

enum { OPTIONS_MAX = 64 }; /* of one command */
enum { NUMBER_MAX = 100000 };

const struct option_row options_none[] = { { 0 } };
const char *const option_worlds[] = { "real", "lab", "simulated", NULL };
const char *const option_colors[] = { "auto", "always", "never", NULL };
const char *const option_platforms[] = { "linux", "hyperv", NULL };

bool
options_have(int argc, char **argv, const char *flag)
{
	for (int i = 1; i < argc && strcmp(argv[i], "--") != 0; i++)
		if (!strcmp(argv[i], flag))
			return true;
	return false;
}

static void
option_unknown(const struct verb_entry *v, const char *typed, size_t n)
{
	const char *verb = v->name;
	const char *names[OPTIONS_MAX] = { 0 };
	size_t count = 0;
	for (const struct option_row *r = v->options; r->name && count < OPTIONS_MAX; r++)
		names[count++] = r->name;
	CLEANUP(freep) char *name = xstrndup(typed, n);
	const char *near = word_nearest(name, names, count);
	if (near)
		input_refused(_("bascule: '%s' has no option '--%s'; did you mean '--%s'?\n"), verb,
			name, near);
	else if (v == &verb_wizard)
		input_refused(_("bascule: there is no option '%s%s' without a command; see 'bascule --help'\n"),
			      "--", name);
	else
		input_refused(_("bascule: '%s' has no option '--%s'; see 'bascule %s --help'\n"),
			verb, name, verb);
}

const struct option_row *
option_find(const struct verb_entry *v, const char *name, size_t n)
{
	for (const struct option_row *r = v->options; r->name; r++)
		if (strlen(r->name) == n && !strncmp(r->name, name, n))
			return r;
	return NULL;
}

static bool
choice_store(const struct option_row *r, const char *text, int *ret)
{
	const char *word = text, *answer = notation_yes_or_no(text);
	size_t n = 0;
	if (r->choices == option_colors && word_in("yes no", answer))
		word = strcmp(answer, "yes") ? "never" : "always";
	for (; r->choices[n]; n++) {
		if (strcasecmp(r->choices[n], word))
			continue;
		*ret = (int)n;
		return true;
	}
	CLEAN_STR list = STR_INIT(256);
	for (size_t i = 0; i < n; i++)
		str_addf(&list, "%s%s", i ? ", " : "", r->choices[i]);
	input_refused(_("bascule: invalid value in '--%s=%s'; use one of: %s\n"), r->name, text,
		      str_text(&list));
	return false;
}

static void
list_store(struct options *o, struct words *list, const char *text)
{
	char *copy = xstrdup(text), *rest = copy, *word;
	vec_push(&o->owned, copy);
	while ((word = strsep(&rest, ",")))
		if (*word)
			vec_push(list, word);
}

static bool
duration_store(const struct option_row *r, const char *text, enum duration_unit unit, int *ret)
{
	struct err err = { 0 };
	uint64_t n;
	if (duration_read(text, (struct duration_range){ unit, 0, NUMBER_MAX }, &n, &err)) {
		input_refused("%s--%s: %s\n  %s\n", _("bascule: "), r->name, err.what, err.hint);
		return false;
	}
	*ret = (int)n;
	return true;
}

static bool
number_store(const struct option_row *r, const char *text, int *ret)
{
	int64_t thousandths;
	if (!decimal_parse(text, &thousandths) || thousandths > 1000 * NUMBER_MAX ||
	    (r->type == OPTION_NUMBER && thousandths % 1000)) {
		input_refused(_("bascule: '--%s=%s' is not a number from 0 to 100000\n"), r->name,
			      text);
		return false;
	}
	*ret = (int)(r->type == OPTION_NUMBER ? thousandths / 1000 : thousandths);
	return true;
}

static bool
option_store(struct options *o, const struct option_row *r, const char *text)
{
	void *member = (char *)o + r->offset;
	switch (r->type) {
	case OPTION_FLAG:
		if (r->arg && strcmp(text, r->arg)) {
			input_refused(_("bascule: '--%s' takes only '%s'\n"), r->name, r->arg);
			return false;
		}
		*(bool *)member = true;
		return true;
	case OPTION_TEXT:
		*(const char **)member = text;
		return true;
	case OPTION_LIST:
		/* A name may contain a comma, so answers.c splits these. */
		if (member != &o->confirm)
			list_store(o, member, text);
		else if (*text)
			vec_push(&o->confirm, text);
		return true;
	case OPTION_NUMBER:
	case OPTION_FACTOR:
		return number_store(r, text, member);
	case OPTION_SECONDS:
		return duration_store(r, text, DURATION_SECONDS, member);
	case OPTION_MINUTES:
		return duration_store(r, text, DURATION_MINUTES, member);
	case OPTION_CHOICE:
		o->world_given |= member == &o->world;
		return choice_store(r, text, member);
	}
	return false;
}

/* getopt_long() has read `arg`, and perhaps the next word as its value. It would also accept an
 * abbreviation, whose meaning a new option could change. */
static bool
option_long(struct options *o, const struct verb_entry *v, const char *arg, int found)
{
	size_t n = strcspn(arg + 2, "=");
	const struct option_row *r = option_find(v, arg + 2, n);
	const char *text = found == ':' ? NULL : optarg;
	if (!r) {
		option_unknown(v, arg + 2, n);
		return false;
	}
	if (found == '?') {
		input_refused(_("bascule: '--%s' takes no value\n"), r->name);
		return false;
	}
	/* In "--confirm --world=simulated", the world must not be lost. */
	if (text && !arg[2 + n] && str_starts(text, "--"))
		text = NULL;
	o->file_swallowed |= text && !arg[2 + n] && str_ends(text, ".ini");
	/* An unset variable in a script: it must not widen what is done to everything. */
	if (r->arg && (!text || !text[strspn(text, r->type == OPTION_LIST ? ", " : " ")])) {
		input_refused(_("bascule: '--%s' needs a value: --%s=%s\n"), r->name, r->name,
			_(r->arg));
		return false;
	}
	return option_store(o, r, text ? text : "");
}

/* One letter of "-v" or "-vy": flags only. */
static bool
option_short(struct options *o, const struct verb_entry *v, const char *arg, int found)
{
	for (const struct option_row *r = v->options; r->name; r++)
		if (r->letter == found)
			return option_store(o, r, "");
	if (v == &verb_wizard)
		input_refused(_("bascule: there is no option '%s%s' without a command; see 'bascule --help'\n"),
			      "-", arg + 1);
	else
		input_refused(_("bascule: '%s' has no option '-%c'; see 'bascule %s --help'\n"),
			      v->name, optopt > ' ' && optopt < 0x7f ? optopt : '?', v->name);
	return false;
}

/* A word that nobody reads may be the one that was meant to narrow down what happens. */
static bool
words_fit(const struct options *o, const struct verb_entry *v)
{
	if (o->words.n < v->min_args) {
		input_refused(_("usage: bascule %s %s\n"), v->name, _(v->args));
		return false;
	}
	if (o->words.n <= v->max_args)
		return true;
	input_refused(_("bascule: %s: unexpected argument '%s'; nothing was done\n"),
		      v->name, o->words.at[v->max_args]);
	if (v->args)
		fprintf(stderr, _("  Usage: bascule %s %s\n"), v->name, _(v->args));
	return false;
}

/* Options that cannot both be obeyed. */
static bool
options_agree(const struct options *o, const struct verb_entry *v)
{
	if (o->json + o->nagios + (o->prometheus && !strcmp(o->prometheus, "-")) > 1) {
		input_refused(_("bascule: --json, --nagios and --prometheus=- are mutually exclusive\n"));
		return false;
	}
	/* Who names faults believes that no machine is touched. The wizard's world is chosen inside it. */
	if (o->faults && o->world != WORLD_SIMULATED && v != &verb_wizard) {
		input_refused(_("bascule: --faults needs --world=simulated; nothing was done\n"));
		return false;
	}
	return true;
}

static bool
arguments_read(struct options *o, const struct verb_entry *v, int argc, char **argv)
{
	struct option table[OPTIONS_MAX + 1] = { 0 }, *next = table;
	char letters[OPTIONS_MAX + 3] = "-:"; /* words come in their order; no messages */
	for (const struct option_row *r = v->options; r->name && next < table + OPTIONS_MAX; r++) {
		next->name = r->name;
		next++->has_arg = r->arg ? required_argument : no_argument;
		letters[strlen(letters)] = r->letter;
	}
	optind = 0;
	for (int at = 1, found; (found = getopt_long(argc, argv, letters, table, NULL)) != -1;
	     at = optind) {
		if (found == 1)
			vec_push(&o->words, optarg);
		else if (!(argv[at][1] == '-' ? option_long : option_short)(o, v, argv[at], found))
			return false;
	}
	while (optind < argc)
		vec_push(&o->words, argv[optind++]);
	struct words *lists[] = { &o->only, &o->nodes, &o->confirm };
	for (size_t i = 0; i < sizeof lists / sizeof *lists; i++) {
		if (lists[i]->n) {
			vec_push(lists[i], NULL);
			lists[i]->n--;
		}
	}
	return true;
}

bool
options_parse(struct options *o, const struct verb_entry *v, const struct services *sv, int argc,
	      char **argv)
{
	*o = (struct options){ .speed = -1, .platform = -1, .verb = 1, .last = -1 };
	if (arguments_read(o, v, argc, argv) && current_apply(o, sv, v) && words_fit(o, v) &&
	    options_agree(o, v)) {
		o->understood = true;
		o->yes |= o->dry; /* a dry run changes nothing, so it needs no permission */
		return true;
	}
	/* A monitoring system needs its own exit codes for a refused command line too. */
	o->nagios |= options_have(argc, argv, "--nagios");
	return false;
}

void
options_done(struct options *o)
{
	char **copy;
	vec_each(copy, &o->owned)
		free(*copy);
	vec_free(&o->owned);
	vec_free(&o->words);
	vec_free(&o->only);
	vec_free(&o->nodes);
	vec_free(&o->confirm);
}

enum { NAME_COLUMNS = 24, HELP_COLUMNS = 80 - NAME_COLUMNS - 3 };

struct help_row {
	FILE *to;
	const char *name; /* "" after the first line */
};

static void
help_line_print(void *ctx, const char *text)
{
	struct help_row *row = ctx;
	CLEAN_STR name = STR_INIT(256);

	text_pad(&name, row->name, NAME_COLUMNS);
	fprintf(row->to, "  %s %s\n", str_text(&name), text);
	row->name = "";
}

void
help_row_print(FILE *to, const char *name, const char *text)
{
	text_fold(text, HELP_COLUMNS, help_line_print, &(struct help_row){ to, name });
}

void
options_print(FILE *to, const struct verb_entry *v)
{
	for (const struct option_row *r = v->options; r->name; r++) {
		CLEAN_STR left = STR_INIT(128);
		if (r->letter)
			str_addf(&left, "-%c, ", r->letter);
		str_addf(&left, "--%s%s%s", r->name, r->arg ? "=" : "", r->arg ? _(r->arg) : "");
		help_row_print(to, str_text(&left), _(r->help));
	}
}
