/* Walks a command text for one task, and collects its commands. */
#include "engine/plan/commandvalue.h"

#include <string.h>

#define CIB_MERGE "cibadmin --modify --allow-create --scope configuration --xml-pipe"

/* Removes the marks. escape: the text goes into a here-document that expands variables. */
static void
unmarked_add(struct str *out, const char *s, bool escape)
{
	for (; *s; s++) {
		size_t plain = strcspn(s, "$`\\" MARK_UNKNOWN MARK_VARIABLE);

		str_addn(out, s, plain);
		s += plain;
		if (!*s)
			break;
		if (escape && strchr("$`\\", *s))
			str_addc(out, '\\');
		if (*s != *MARK_UNKNOWN)
			str_addc(out, *s == *MARK_VARIABLE ? '$' : *s);
	}
}

static const char *
unmarked(struct frame *f, const struct str *text)
{
	CLEAN_STR out = STR_INIT(COMMAND_BYTES);

	unmarked_add(&out, str_text(text), false);
	return arena_strdup(f->out->arena, str_text(&out));
}

static const char *
here_document(struct frame *f, const char *line, const char *content)
{
	CLEAN_STR out = STR_INIT(2 * COMMAND_BYTES), end = STR_INIT(COMMAND_BYTES);
	bool expands = strchr(content, *MARK_VARIABLE);
	const char *quote = expands ? "" : "'";

	for (str_add(&end, "EOF"); strstr(content, str_text(&end));)
		str_addc(&end, '_');
	str_addf(&out, "%s <<%s%s%s\n", line, quote, str_text(&end), quote);
	unmarked_add(&out, content, expands);
	str_add(&out, str_text(&end));
	return arena_strdup(f->out->arena, str_text(&out));
}

/* A lookup runs at each use of its name, but its commands are needed once. */
static void
command_push(struct frame *f, struct command c)
{
	const struct command *known;

	c.optional = f->optional;
	c.main = f->main;
	c.once = f->once;
	c.lookup = f->depth > 0;
	vec_each(known, &f->out->list)
		if (f->depth && !strcmp(known->typed, c.typed))
			return;
	vec_push(&f->out->list, c);
}

static void
line_run(struct frame *f, const struct text_line *l)
{
	CLEAN_STR text = STR_INIT(COMMAND_BYTES);
	const char *line;

	if (l->kind == TEXT_NOTE)
		frame_fill(f, l->text, false, &text);
	else
		frame_fill_command(f, l->text, &text);
	line = unmarked(f, &text);
	command_push(f, (struct command){ .kind = l->kind, .line = line, .typed = line });
}

/* "PATH [MODE]" of a file, or the path to append to. Returns the path. */
static const char *
file_head(struct frame *f, const struct text_line *l, struct str *line)
{
	CLEAN_STR path = STR_INIT(COMMAND_BYTES);
	CLEANUP(freep) char *head = xstrdup(l->text);
	char *mode = strchr(head, ' ');

	if (mode)
		*mode++ = '\0';
	frame_fill(f, head, false, &path);
	if (l->kind == TEXT_FILE)
		str_addf(line, "install -D -m %s /dev/stdin", mode ? mode : "644");
	else
		str_add(line, "cat >>");
	frame_fill_command(f, head, line);
	return unmarked(f, &path);
}

static void
block_run(struct frame *f, const struct text_line *l)
{
	CLEAN_STR line = STR_INIT(COMMAND_BYTES), content = STR_INIT(COMMAND_BYTES);
	struct command c = { .kind = l->kind };

	if (l->kind == TEXT_FILE || l->kind == TEXT_APPEND)
		c.path = file_head(f, l, &line);
	else
		frame_fill_command(f, l->kind == TEXT_CIB ? CIB_MERGE : l->text, &line);
	str_add(&content, l->kind == TEXT_CIB ? "<configuration>\n" : "");
	frame_run(f, l->body, &content, l->kind == TEXT_CIB);
	str_add(&content, l->kind == TEXT_CIB ? "</configuration>\n" : "");
	c.line = unmarked(f, &line);
	c.content = unmarked(f, &content);
	c.typed = here_document(f, c.line, str_text(&content));
	command_push(f, c);
}

static void
each_run(struct frame *f, const struct text_line *l, struct str *content, bool xml)
{
	CLEAN_STR rows = STR_INIT(COMMAND_BYTES);
	const char *columns = commandtext_columns(l->name);
	struct row row = { l->name, columns ? columns : "word", NULL };
	const struct row *outer = f->row;

	frame_value(f, l->name, &rows);
	f->row = &row;
	for (char *rest = rows.s; (row.line = strsep(&rest, columns ? "\n" : " "));)
		if (*row.line && frame_holds(f, l->text))
			frame_run(f, l->body, content, xml);
	f->row = outer;
}

void
frame_run(struct frame *f, const struct text_line *l, struct str *content, bool xml)
{
	bool held = true, optional = f->optional;

	for (; l; l = l->next) {
		switch (l->kind) {
		case TEXT_NOTE:
		case TEXT_COMMAND:
		case TEXT_ADMIN: line_run(f, l); break;
		case TEXT_CONTENT:
			frame_fill(f, l->text, xml, content);
			str_addc(content, '\n');
			break;
		case TEXT_INCLUDE: str_add(content, l->text); break;
		case TEXT_IF:
		case TEXT_ELSE:
			held = l->kind == TEXT_IF ? frame_holds(f, l->text) : !held;
			if (held)
				frame_run(f, l->body, content, xml);
			break;
		case TEXT_EACH: each_run(f, l, content, xml); break;
		case TEXT_OPTIONAL:
			f->optional = true;
			frame_run(f, l->body, content, xml);
			f->optional = optional;
			break;
		case TEXT_MAIN:
			f->main = true;
			frame_run(f, l->body, content, xml);
			f->main = false;
			break;
		case TEXT_ONCE:
			f->once = true;
			frame_run(f, l->body, content, xml);
			f->once = false;
			break;
		case TEXT_LET:
		case TEXT_ADD: frame_set(f, l); break;
		default: block_run(f, l);
		}
	}
}

void
commands_of_task(const struct plan *p, const struct task *t, const struct values *values,
		 const char *reason, struct commands *out)
{
	const char *verb = t->undo ? "undo" : "apply";
	const struct text_line *part = commandtext_part(t->step->commands, verb);
	struct frame f = { .plan = p, .values = values, .reason = reason, .out = out, .task = *t };

	out->arena = arena_new();
	if (part)
		frame_run(&f, part->body, NULL, false);
}

void
commands_done(struct commands *c)
{
	vec_free(&c->list);
	if (c->arena)
		c->arena = arena_free(c->arena);
}

const struct command *
commands_main(const struct commands *c)
{
	const struct command *one, *first = NULL;

	vec_each(one, &c->list) {
		if (one->kind == TEXT_NOTE || one->optional || one->lookup)
			continue;
		if (one->main)
			return one;
		first = first ? first : one;
	}
	return first;
}

bool
commands_equal(const struct commands *a, const struct commands *b)
{
	for (size_t i = 0; i < a->list.n && a->list.n == b->list.n; i++)
		if (strcmp(a->list.at[i].typed, b->list.at[i].typed) != 0)
			return false;
	return a->list.n == b->list.n;
}
