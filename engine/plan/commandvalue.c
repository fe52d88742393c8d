/* The values of a command text's names, placeholders and conditions. */
#include "engine/plan/commandvalue.h"

#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/fence.h"
#include "engine/plan/commandfilter.h"
#include "engine/plan/compose.h"
#include "engine/plan/param.h"

enum { LOOKUP_DEPTH_MAX = 8, QUANTITY_MAX = 1 << 30 };

static void name_value(struct frame *f, const char *name, struct str *out);

static struct local *
local_find(const struct frame *f, const char *name)
{
	struct local *l = f->locals;

	while (l && strcmp(l->name, name) != 0)
		l = l->next;
	return l;
}

void
frame_set(struct frame *f, const struct text_line *let)
{
	CLEAN_STR text = STR_INIT(COMMAND_BYTES);
	struct arena *a = f->out->arena;
	struct local *l;

	frame_fill(f, let->text, false, &text);
	l = local_find(f, let->name);
	if (!l) {
		l = arena_alloc(a, sizeof *l);
		*l = (struct local){ let->name, "", f->locals };
		f->locals = l;
	}
	if (let->kind == TEXT_LET || !*l->text)
		l->text = arena_strdup(a, str_text(&text));
	else if (text.len)
		l->text = arena_printf(a, "%s %s", l->text, str_text(&text));
}

static void
row_cell(const struct row *row, int column, struct str *out)
{
	const char *s = row->line;

	for (; column > 0 && strchr(s, '\t'); column--)
		s = strchr(s, '\t') + 1;
	if (!column && strncmp(s, "-\t", 2) != 0 && strcmp(s, "-") != 0)
		str_addn(out, s, strcspn(s, "\t"));
}

/* A secret that the cluster file has in clear text is shown like one that is asked for. */
static bool
cell_is_secret(const struct row *row, const char *column)
{
	CLEAN_STR name = STR_INIT(1024);

	if (strcmp(row->table, "fence.params") != 0 || strcmp(column, "value") != 0)
		return false;
	row_cell(row, commandtext_column(row->columns, "name"), &name);
	return fence_param_is_secret(str_text(&name));
}

/* A column, or any other name as it reads for the row's own node, LUN, target or VM. */
static void
row_value(struct frame *f, const char *name, struct str *out)
{
	const struct model *m = f->plan->model;
	const char *table = f->row->table;
	int column = commandtext_column(f->row->columns, name);
	CLEAN_STR first = STR_INIT(1024);
	struct frame inner = *f;

	if (cell_is_secret(f->row, name)) {
		str_add(out, FENCE_ASK);
		return;
	}
	if (column >= 0) {
		row_cell(f->row, column, out);
		return;
	}
	row_cell(f->row, 0, &first);
	if (!strcmp(table, "luns"))
		inner.task.lun = model_lun(m, str_text(&first)), inner.task.target = NULL;
	else if (!strcmp(table, "targets"))
		inner.task.target = model_target(m, str_text(&first));
	else if (!strcmp(table, "vms"))
		inner.task.vm = model_vm(m, str_text(&first)), inner.task.lun = NULL;
	else
		inner.task.node = model_node(m, str_text(&first));
	name_value(&inner, name, out);
}

static void
lookup_value(const struct frame *f, const struct text_line *lookup, struct str *out)
{
	struct frame inner = *f;
	const struct local *result;

	inner.locals = NULL;
	inner.row = NULL;
	inner.optional = inner.main = false;
	if (++inner.depth > LOOKUP_DEPTH_MAX)
		return;
	frame_run(&inner, lookup->body, NULL, false);
	result = local_find(&inner, lookup->name);
	str_add(out, result ? result->text : "");
}

static void
reported_value(const struct frame *f, const char *name, struct str *out)
{
	CLEAN_STR key = STR_INIT(1024);
	const char *giver = compose_giver(&(struct compose){ .plan = f->plan }, name), *text;

	values_key(name, &f->task, &key);
	text = f->values ? values_get(f->values, str_text(&key)) : NULL;
	if (text) {
		for (; *text; text++) /* it comes from a node */
			str_addc(out, iscntrl((unsigned char)*text) ? ' ' : *text);
	} else if (giver) {
		str_add(out, MARK_UNKNOWN);
		str_addf(out, _("<%s, known after %s>"), name, giver);
	}
}

static void
name_value(struct frame *f, const char *name, struct str *out)
{
	const struct local *local = local_find(f, name);
	const struct text_line *lookup = commandtext_part(f->plan->catalog->lookups, name);
	const struct task *t = &f->task;
	struct err err = { 0 };

	if (local)
		str_add(out, local->text);
	else if (str_starts(name, "row.") && f->row)
		row_value(f, name + 4, out);
	else if (!strcmp(name, "reason"))
		str_add(out, f->reason ? f->reason : "");
	else if (!strcmp(name, "offline"))
		str_add(out, f->values ? "no" : "yes");
	else if (lookup)
		lookup_value(f, lookup, out);
	else if (param_text(f->plan->model, t->node, t->lun, t->target, t->vm, name, out, &err) ==
		 -ENOENT)
		reported_value(f, name, out);
}

void
frame_value(struct frame *f, const char *term, struct str *out)
{
	CLEAN_STR value = STR_INIT(COMMAND_BYTES);
	CLEANUP(freep) char *copy = xstrdup(term);
	char *rest = copy, *filter;

	name_value(f, strsep(&rest, "|"), &value);
	while ((filter = strsep(&rest, "|")))
		commandfilter_apply(filter, &value);
	str_add(out, str_text(&value));
}

/* "a * 3 + b max 30", from left to right. */
static void
sum_value(struct frame *f, char *words, struct str *out)
{
	const char *operator = "+", *word;
	int64_t sum = 0;

	while (operator && (word = strsep(&words, " "))) {
		CLEAN_STR text = STR_INIT(64);
		int64_t n;

		if (!isdigit((unsigned char)*word))
			frame_value(f, word, &text);
		n = strtoll(text.len ? text.s : word, NULL, 10);
		if (*operator == '+' || *operator == '-')
			sum += *operator == '+' ? n : -n;
		else if (*operator == '*')
			sum = __builtin_mul_overflow(sum, n, &n) ? QUANTITY_MAX : n;
		else if (*operator == '/')
			sum = n ? sum / n : 0;
		else if ((sum < n) == !strcmp(operator, "max"))
			sum = n;
		operator = strsep(&words, " ");
	}
	str_addf(out, "%lld", (long long)sum);
}

/* Only ever the name: "chap" stands for this task's "chap.nas". */
static void
secret_value(const struct frame *f, const char *start, struct str *out)
{
	CLEAN_STR name = STR_INIT(256);
	bool found = false;

	for (size_t i = 0; !found && task_secret(f->plan->model, &f->task, i, &name); i++)
		found = str_starts(str_text(&name), start);
	str_addf(out, MARK_UNKNOWN "<password %s>", found ? str_text(&name) : start);
}

static void
placeholder_value(struct frame *f, const char *at, size_t n, struct str *out)
{
	CLEANUP(freep) char *inner = xstrndup(at + 1, n - 2);

	if (*inner == '$')
		str_addf(out, MARK_VARIABLE "%s", inner + 1);
	else if (*inner == '{')
		str_addc(out, '{');
	else if (*inner == '=')
		sum_value(f, inner + 2, out);
	else if (str_starts(inner, "secret "))
		secret_value(f, inner + 7, out);
	else
		frame_value(f, inner, out);
}

void
frame_fill(struct frame *f, const char *text, bool xml, struct str *out)
{
	for (size_t i = 0, n; text[i]; i += n) {
		n = commandtext_placeholder(text, i);
		if (!n) {
			n = 1 + strcspn(text + i + 1, "{");
			str_addn(out, text + i, n);
			continue;
		}
		CLEAN_STR value = STR_INIT(COMMAND_BYTES);

		placeholder_value(f, text + i, n, &value);
		if (xml && !strchr(str_text(&value), *MARK_UNKNOWN))
			commandfilter_apply("xml", &value);
		str_add(out, str_text(&value));
	}
}

/* ---- command lines ---- */

static bool
is_plain(const char *s, const char *also)
{
	for (; *s; s++)
		if (!isalnum((unsigned char)*s) && !strchr("_-+=/.,:@%", *s) && !strchr(also, *s))
			return false;
	return true;
}

static void
quote_add(const struct frame *f, const char *text, struct str *out)
{
	(f->plan->catalog->platform == PLATFORM_LINUX ? str_quote_sh : str_quote_ps)(out, text);
}

/* PowerShell reads a,b as an array and @a as a splatted variable. */
static bool
value_is_bare(const struct frame *f, const char *placeholder, size_t n, const char *value)
{
	CLEANUP(freep) char *term = xstrndup(placeholder, n);

	if (f->plan->catalog->platform == PLATFORM_HYPERV &&
	    (*value == '@' || (strchr(value, ',') && !str_ends(term, "|commas}"))))
		return false;
	return is_plain(value, str_ends(term, "|words}") ? " " : "");
}

static bool
needs_backtick(const char *s)
{
	return strchr("$`\"", *s) || str_starts(s, "“") || str_starts(s, "”") || str_starts(s, "„");
}

/* A value between the template's own quotes. */
static void
escaped_add(const struct frame *f, const char *s, char quote, struct str *out)
{
	bool sh = f->plan->catalog->platform == PLATFORM_LINUX;
	CLEAN_STR quoted = STR_INIT(2 * COMMAND_BYTES + 2);

	if (quote == '\'' && !sh) {
		str_quote_ps(&quoted, s);
		str_addn(out, quoted.s + 1, quoted.len - 2);
		return;
	}
	for (; *s; s++) {
		if (quote == '\'' && *s == '\'')
			str_add(out, "'\\'");
		else if (quote == '"' && (sh ? strchr("$`\"\\", *s) != NULL : needs_backtick(s)))
			str_addc(out, sh ? '\\' : '`');
		str_addc(out, *s);
	}
}

/* Fills the word that begins at text[*at] and moves past it. A word that has no shell syntax of
 * its own is quoted whole; in another, each value is. True if a placeholder in it was empty. */
static bool
word_fill(struct frame *f, const char *text, size_t *at, struct str *out)
{
	CLEAN_STR whole = STR_INIT(COMMAND_BYTES), pieces = STR_INIT(COMMAND_BYTES);
	bool syntax = false, unsafe = false, empty = false;
	char quote = 0;

	for (size_t n; text[*at] && (quote || text[*at] != ' '); *at += n ? n : 1) {
		CLEAN_STR value = STR_INIT(COMMAND_BYTES);
		const char *s = text + *at;

		if (!(n = commandtext_placeholder(text, *at))) {
			if ((*s == '\'' || *s == '"') && (!quote || quote == *s))
				quote = quote ? 0 : *s;
			syntax |= !is_plain((char[]){ *s, 0 }, "");
			str_addc(&whole, *s);
			str_addc(&pieces, *s);
			continue;
		}
		placeholder_value(f, s, n, &value);
		bool marked = s[1] == '{' ||
			      strpbrk(str_text(&value), MARK_VARIABLE MARK_UNKNOWN);
		bool bare = marked || value_is_bare(f, s, n, str_text(&value));

		empty |= !value.len;
		syntax |= marked;
		unsafe |= !bare;
		str_add(&whole, str_text(&value));
		if (bare || quote)
			escaped_add(f, str_text(&value), quote, &pieces);
		else
			quote_add(f, str_text(&value), &pieces);
	}
	if (unsafe && !syntax)
		quote_add(f, str_text(&whole), out);
	else
		str_add(out, str_text(&pieces));
	return empty;
}

void
frame_fill_command(struct frame *f, const char *text, struct str *out)
{
	size_t option = SIZE_MAX; /* where the word before begins, if it is an option */

	for (size_t at = 0; text[at]; at += strspn(text + at, " ")) {
		CLEAN_STR word = STR_INIT(COMMAND_BYTES);
		bool empty = word_fill(f, text, &at, &word);
		const char *s = str_text(&word);

		if (empty && !*s && option != SIZE_MAX)
			out->s[out->len = option] = '\0';
		option = SIZE_MAX;
		if (empty && (!*s || (*s == '-' && str_ends(s, "="))))
			continue;
		if (*s == '-' && out->len && !strchr(s, '='))
			option = out->len;
		str_addf(out, "%s%s", out->len ? " " : "", s);
	}
}

/* ---- conditions ---- */

static bool
list_has(const char *list, const char *word)
{
	CLEANUP(freep) char *words = xstrdup(list);

	for (char *c = words; *c; c++)
		*c = *c == ',' ? ' ' : *c;
	return *word && word_in(words, word);
}

/* A placeholder is one word, even if its value has blanks: the LUN "vm 2" is not the LUN "vm". */
static bool
words_have(struct frame *f, const char *words, const char *value)
{
	for (size_t n, step; *words; words += n + strspn(words + n, " ")) {
		CLEAN_STR filled = STR_INIT(COMMAND_BYTES);

		for (n = 0; words[n] && words[n] != ' '; n += step ? step : 1)
			step = commandtext_placeholder(words, n);
		CLEANUP(freep) char *word = xstrndup(words, n);

		frame_fill(f, word, false, &filled);
		if (!strcmp(str_text(&filled), value))
			return true;
	}
	return false;
}

/* "NAME = WORD…": a value that is not known counts as empty. */
static bool
comparison_holds(struct frame *f, char *rest)
{
	CLEAN_STR left = STR_INIT(COMMAND_BYTES), right = STR_INIT(COMMAND_BYTES);
	const char *name = strsep(&rest, " "), *operator = strsep(&rest, " ");
	const char *value, *words;

	frame_value(f, name, &left);
	frame_fill(f, rest ? rest : "", false, &right);
	value = *str_text(&left) == *MARK_UNKNOWN ? "" : str_text(&left);
	words = str_text(&right);
	if (word_in("has lacks", operator))
		return list_has(value, words) == (*operator == 'h');
	return (*value ? words_have(f, rest ? rest : "", value) : !*words) == (*operator == '=');
}

bool
frame_holds(struct frame *f, const char *condition)
{
	while (*condition) {
		const char *and = strstr(condition, " and ");
		size_t n = and ? (size_t)(and - condition) : strlen(condition);
		CLEANUP(freep) char *one = xstrndup(condition, n);

		if (!comparison_holds(f, one))
			return false;
		condition += n + (and ? 5 : 0);
	}
	return true;
}
