/* Reads a command text, and checks every name in it. */
#include "engine/plan/commandtext.h"

#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "engine/plan/commandfilter.h"
#include "engine/plan/param.h"
#include "engine/plan/paramtable.h"

enum { INDENT = 4, LINE_BYTES = 8192 };

struct parser {
	const struct text_source *source;
	const char *rest;
	char *line;        /* the current one, with its continuations; NULL at the end */
	int number, read;  /* of that line, and of the last one that was read */
	struct str locals; /* the names that `let` and `add` have defined in this part */
	const char *columns; /* of the innermost `each`; NULL outside */
};

const struct text_line *
commandtext_part(const struct text_line *parts, const char *name)
{
	while (parts && strcmp(parts->name, name) != 0)
		parts = parts->next;
	return parts;
}

size_t
commandtext_placeholder(const char *text, size_t at)
{
	const char *s = text + at;
	size_t n;

	if (*s != '{' || (at && s[-1] == '$'))
		return 0;
	if (str_starts(s, "{{}"))
		return 3;
	if (s[1] == '$')
		n = 2 + strspn(s + 2, "abcdefghijklmnopqrstuvwxyz");
	else if (str_starts(s, "{= ") || str_starts(s, "{secret "))
		n = strcspn(s, "}");
	else if (islower((unsigned char)s[1]))
		n = 1 + strspn(s + 1, "abcdefghijklmnopqrstuvwxyz0123456789_.|");
	else
		return 0;
	return s[n] == '}' ? n + 1 : 0;
}

const char *
commandtext_columns(const char *table)
{
	for (const struct param *p = param_tables; p->id; p++)
		if (!strcmp(p->id, table))
			return p->columns;
	return NULL;
}

int
commandtext_column(const char *columns, const char *name)
{
	for (int i = 0; *columns; i++) {
		size_t n = strcspn(columns, " ");

		if (n == strlen(name) && !strncmp(columns, name, n))
			return i;
		columns += n + (columns[n] == ' ');
	}
	return -1;
}

/* ---- names ---- */

static bool
name_is_known(const struct parser *p, const char *name)
{
	const struct step *step = p->source->step;
	const struct use *u;

	if (str_starts(name, "row."))
		return p->columns && (word_in(p->columns, name + 4) ||
				      (strchr(name + 4, '.') && name_is_known(p, name + 4)));
	if (word_in("reason offline", name) || word_in(str_text(&p->locals), name) ||
	    param_is_known(name) || commandtext_part(p->source->lookups, name))
		return true;
	if (!step) /* lookups name each other, and values of any step */
		return strchr(name, '.');
	vec_each(u, &step->uses)
		if (!strcmp(u->id, name))
			return true;
	return false;
}

/* "name|filter|filter" */
static void
name_check(struct parser *p, char *term)
{
	const char *name = strsep(&term, "|");

	if (!name_is_known(p, name))
		notes_add(p->source->notes, p->number,
			  _("Use a setting, a name of `uses`, a lookup, or a name set by `let`."),
			  _("unknown name '%s'"), name);
	while ((name = strsep(&term, "|")))
		if (!commandfilter_apply(name, &(struct str){ 0 }))
			notes_add(p->source->notes, p->number, NULL, _("unknown filter '%s'"),
				  name);
}

static void
placeholders_check(struct parser *p, const char *text)
{
	for (size_t i = 0; text[i]; i++) {
		size_t n = commandtext_placeholder(text, i);
		CLEANUP(freep) char *inner = n ? xstrndup(text + i + 1, n - 2) : NULL;
		char *rest = inner, *word;

		if (!n || strchr("${", *inner) || str_starts(inner, "secret "))
			continue;
		while ((word = strsep(&rest, " ")))
			if (!isdigit((unsigned char)*word) && !word_in("= + - * / max min", word))
				name_check(p, word);
	}
}

static void
condition_check(struct parser *p, const char *condition)
{
	placeholders_check(p, condition);
	for (const char *at = condition; at; at = strstr(at, " and "), at += at ? 5 : 0) {
		CLEANUP(freep) char *copy = xstrdup(at);
		char *rest = copy, *name = strsep(&rest, " "), *operator = strsep(&rest, " ");

		if (operator && word_in("= != has lacks", operator))
			name_check(p, name);
		else
			notes_add(p->source->notes, p->number,
				  _("Write NAME, then =, !=, has or lacks, then the words."),
				  _("'%s' is not a condition"), at);
	}
}

/* ---- lines ---- */

/* Skips empty lines, and joins a line that ends with " \" to the next. */
static void
parser_advance(struct parser *p)
{
	CLEAN_STR line = STR_INIT(LINE_BYTES);

	while (*p->rest) {
		size_t n = strcspn(p->rest, "\n"), skip = line.len ? strspn(p->rest, " ") : 0;

		p->read++;
		if (!line.len)
			p->number = p->read;
		str_addn(&line, p->rest + skip, n - skip);
		p->rest += n + (p->rest[n] == '\n');
		if (str_ends(str_text(&line), " \\"))
			line.s[--line.len] = '\0';
		else if (line.len)
			break;
	}
	p->line = line.len ? arena_strdup(p->source->arena, line.s) : NULL;
}

static struct text_line *
line_new(struct parser *p, enum text_kind kind, const char *text)
{
	struct text_line *l = arena_alloc(p->source->arena, sizeof *l);

	*l = (struct text_line){ .kind = kind, .number = p->number, .name = "", .text = text };
	placeholders_check(p, kind == TEXT_INCLUDE ? "" : text);
	return l;
}

static struct text_line *parse_block(struct parser *p, size_t indent, bool content);
static struct text_line *parse_line(struct parser *p, char *s, size_t indent, bool content);

/* Cuts "HEAD: REST" or "HEAD:" in two. Returns REST, or NULL if there is no such colon. */
static char *
colon_cut(char *s)
{
	char *colon = strstr(s, ": ");

	if (!colon && !str_ends(s, ":"))
		return NULL;
	colon = colon ? colon : s + strlen(s) - 1;
	*colon = '\0';
	return colon + 1 + (colon[1] == ' ');
}

/* What a line governs: its own rest, or else the lines that are indented under it. */
static struct text_line *
parse_body(struct parser *p, char *rest, size_t indent, bool content)
{
	int number = p->number;
	struct text_line *body;

	if (*rest)
		return parse_line(p, rest, indent, content);
	parser_advance(p);
	body = parse_block(p, indent + INDENT, content);
	if (!body)
		notes_add(p->source->notes, number, NULL,
			  _("lines indented by four blanks must follow"));
	return body;
}

static struct text_line *
parse_each(struct parser *p, char *head, char *rest, size_t indent, bool content)
{
	struct text_line *l = line_new(p, TEXT_EACH, "");
	const char *outer = p->columns, *columns;
	char *condition = strstr(head, " if ");

	if (condition)
		*condition = '\0';
	l->name = head;
	columns = commandtext_columns(head);
	if (!columns)
		name_check(p, arena_strdup(p->source->arena, head));
	p->columns = columns ? columns : "word";
	if (condition)
		condition_check(p, l->text = condition + 4);
	l->body = parse_body(p, rest, indent, content);
	p->columns = outer;
	return l;
}

/* if, else and each. In content, "if" must be followed by a name and an operator, so that a
 * line of shell is not taken for it. NULL if the line is none of these. */
static struct text_line *
parse_control(struct parser *p, const char *s, size_t indent, bool content)
{
	char *head = arena_strdup(p->source->arena, s), *rest = colon_cut(head);
	struct text_line *l;

	if (!rest)
		return NULL;
	if (str_starts(head, "each "))
		return parse_each(p, head + 5, rest, indent, content);
	if (!strcmp(head, "else")) {
		l = line_new(p, TEXT_ELSE, "");
	} else if (!content && !strcmp(head, "optional")) {
		l = line_new(p, TEXT_OPTIONAL, "");
	} else if (!content && !strcmp(head, "main")) {
		l = line_new(p, TEXT_MAIN, "");
	} else if (!content && !strcmp(head, "once")) {
		l = line_new(p, TEXT_ONCE, "");
	} else if (str_starts(head, "if ")) {
		l = line_new(p, TEXT_IF, "");
		condition_check(p, l->text = head + 3);
	} else {
		return NULL;
	}
	l->body = parse_body(p, rest, indent, content);
	return l;
}

static struct text_line *
parse_let(struct parser *p, char *s)
{
	char *equals = strstr(s, " =");
	struct text_line *l;

	if (!equals || !(str_starts(s, "let ") || str_starts(s, "add ")))
		return NULL;
	*equals = '\0';
	l = line_new(p, *s == 'l' ? TEXT_LET : TEXT_ADD, equals + 2 + (equals[2] == ' '));
	l->name = s + 4;
	str_addf(&p->locals, " %s", l->name);
	return l;
}

static struct text_line *
parse_content(struct parser *p, const char *s)
{
	const char *text;

	if (!str_starts(s, "include "))
		return line_new(p, TEXT_CONTENT, s);
	text = p->source->include(p->source->ctx, s + 8);
	if (!text)
		notes_add(p->source->notes, p->number, NULL, _("files/%s is missing"), s + 8);
	return line_new(p, TEXT_INCLUDE, text ? text : "");
}

/* "program FOLDER" stands for a "file" with an "include" for each file of steps/node. */
static struct text_line *
parse_program(struct parser *p, const char *folder)
{
	const char *at = p->source->include(p->source->ctx, "node/");
	struct arena *a = p->source->arena;
	struct text_line *first = NULL, **end = &first;

	for (int n; at && *at; at += n + 1, end = &(*end)->next) {
		n = (int)strcspn(at, "\n");
		*end = line_new(p, TEXT_FILE, arena_printf(a, "%s/%.*s 755", folder, n, at));
		(*end)->body = parse_content(p, arena_printf(a, "include node/%.*s", n, at));
	}
	return first;
}

/* A note and its translations, of which one is kept. */
static struct text_line *
parse_note(struct parser *p, const char *text)
{
	struct text_line *l = line_new(p, TEXT_NOTE, text);

	for (parser_advance(p); p->line; parser_advance(p)) {
		const char *s = p->line + strspn(p->line, " ");

		if (s[0] != '#' || !islower((unsigned char)s[1]) || !s[2] || s[3] != ' ')
			break;
		placeholders_check(p, s + 4);
		if (p->source->lang && !strncmp(s + 1, p->source->lang, 2))
			l->text = s + 4;
	}
	return l;
}

static const struct {
	const char *start;
	enum text_kind kind;
} starts[] = {
	{ "$ ", TEXT_COMMAND },	    { "admin$ ", TEXT_ADMIN }, { "file ", TEXT_FILE },
	{ "append ", TEXT_APPEND }, { "input ", TEXT_INPUT },  { "cib", TEXT_CIB },
};

/* Reads one line, which begins at s, with all that it governs. */
static struct text_line *
parse_line(struct parser *p, char *s, size_t indent, bool content)
{
	struct text_line *l = parse_control(p, s, indent, content);

	if (l)
		return l;
	if (!content && str_starts(s, "# "))
		return parse_note(p, s + 2);
	l = parse_let(p, s);
	if (!l && content)
		l = parse_content(p, s);
	if (!l && str_starts(s, "program "))
		l = parse_program(p, s + 8);
	for (size_t i = 0; !l && i < sizeof starts / sizeof *starts; i++) {
		bool block = starts[i].kind >= TEXT_FILE;

		if (!str_starts(s, starts[i].start) || (block && !str_ends(s, ":")))
			continue;
		s[strlen(s) - block] = '\0';
		l = line_new(p, starts[i].kind, s + strlen(starts[i].start));
		if (block) {
			l->body = parse_body(p, s + strlen(s), indent, true);
			return l;
		}
	}
	if (!l) {
		notes_add(p->source->notes, p->number,
			  _("A command begins with '$ ' and a note with '# '."),
			  _("cannot read the line '%s'"), s);
		l = line_new(p, TEXT_NOTE, "");
	}
	parser_advance(p);
	return l;
}

static struct text_line *
parse_block(struct parser *p, size_t indent, bool content)
{
	struct text_line *first = NULL, **end = &first;

	while (p->line && !str_starts(p->line, "== ") && strspn(p->line, " ") >= indent) {
		*end = parse_line(p, p->line + indent, indent, content);
		while (*end)
			end = &(*end)->next;
	}
	return first;
}

const struct text_line *
commandtext_read(const struct text_source *source, const char *text)
{
	struct parser p = { .source = source, .rest = text, .locals = STR_INIT(LINE_BYTES) };
	struct text_line *first = NULL, **end = &first;

	for (parser_advance(&p); p.line && *p.line == '#';)
		parser_advance(&p);
	while (p.line) {
		if (!str_starts(p.line, "== ") ||
		    (source->step && !word_in("apply undo", p.line + 3))) {
			notes_add(source->notes, p.number, NULL,
				  _("'== apply' or '== undo' must stand here"));
			break;
		}
		*end = line_new(&p, TEXT_PART, "");
		(*end)->name = p.line + 3;
		str_clear(&p.locals);
		parser_advance(&p);
		(*end)->body = parse_block(&p, 0, false);
		end = &(*end)->next;
	}
	str_done(&p.locals);
	return first;
}
