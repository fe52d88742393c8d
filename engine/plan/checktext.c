#include "engine/plan/checktext.h"

#include <stdlib.h>
#include <string.h>
#include "base/alloc.h"
#include "base/str.h"
#include "base/vec.h"

struct piece {
	const char *text;
	size_t len;      /* with its line feed */
	size_t name_len; /* of a function; 0 for an assignment */
	bool kept;
};

struct pieces {
	VEC(struct piece) all;
	bool python, files; /* kept text calls step_python; step_file or step_text */
};

static size_t
word_length(const char *s)
{
	size_t n = 0;

	while (((s[n] | 0x20) >= 'a' && (s[n] | 0x20) <= 'z') || (s[n] >= '0' && s[n] <= '9') ||
	       s[n] == '_')
		n++;
	return n;
}

static const char *
next_line(const char *s)
{
	s += strcspn(s, "\n");
	return *s ? s + 1 : s;
}

/* ---- splitting: each function returns the next line, or NULL in case of doubt ---- */

/* s is behind the "()". */
static const char *
function_end(const char *s)
{
	const char *next = next_line(s), *end;

	if (str_starts(s, " { "))
		return memmem(s, (size_t)(next - s), "; }\n", 4) ? next : NULL;
	if (!str_starts(s, "\n{\n") && !str_starts(s, " {\n"))
		return NULL;
	end = strstr(s, "\n}");
	return end && (!end[2] || end[2] == '\n') ? next_line(end + 1) : NULL;
}

/* s is behind the "=". */
static const char *
assignment_end(const char *s)
{
	for (; *s && *s != '\n'; s++) {
		if (*s == '#' && (s[-1] == ' ' || s[-1] == '\t'))
			break;
		if (*s == '\'')
			s = strchr(s + 1, '\'');
		else if (*s == '"')
			s += 1 + strcspn(s + 1, "\"\\(`");
		if (!s || !*s || strchr("\\(`<;&|", *s))
			return NULL;
	}
	return next_line(s);
}

static bool
pieces_split(struct pieces *p, const char *at)
{
	for (const char *end; *at; at = end) {
		size_t len = word_length(at);
		bool function = str_starts(at + len, "()");

		if (*at == '#' || *at == '\n') {
			end = next_line(at);
			continue;
		}
		if (!len || (!function && at[len] != '='))
			return false;
		end = function ? function_end(at + len + 2) : assignment_end(at + len + 1);
		if (!end)
			return false;
		vec_push(&p->all,
			 ((struct piece){ at, (size_t)(end - at), function ? len : 0, false }));
	}
	return true;
}

/* ---- choosing ---- */

/* A word that ends or begins with "_" may be completed by a variable. */
static bool
piece_fits(const struct piece *f, const char *word, size_t len)
{
	if (f->name_len <= len)
		return f->name_len == len && !memcmp(f->text, word, len);
	return len > 1 && ((word[len - 1] == '_' && !memcmp(f->text, word, len)) ||
			   (word[0] == '_' && !memcmp(f->text + f->name_len - len, word, len)));
}

static bool
word_is(const char *word, size_t len, const char *text)
{
	return *word == *text && strlen(text) == len && !memcmp(word, text, len);
}

static void
piece_keep(struct pieces *p, struct piece *piece)
{
	const char *end = piece->text + piece->len;
	struct piece *f;

	piece->kept = true;
	for (const char *at = piece->text; at < end; at++) {
		size_t len = word_length(at);

		if (!len)
			continue;
		p->python |= word_is(at, len, "step_python") || word_is(at, len, "bascule_python");
		p->files |= word_is(at, len, "step_file") || word_is(at, len, "step_text");
		vec_each(f, &p->all)
			if (!f->kept && piece_fits(f, at, len))
				piece_keep(p, f);
		at += len;
	}
}

static bool
piece_is_root(const struct piece *f, const struct library *library)
{
	for (int v = 0; verb_words[v]; v++)
		if (word_is(f->text, f->name_len, verb_words[v]))
			return v == VERB_CHECK;
	return !f->name_len || library_defines(library, f->text, f->name_len);
}

struct check_text
check_text_make(const struct step *s, const struct library *library)
{
	const char *script = s->script ? s->script : "";
	const char *code = s->script && s->code ? strstr(script, s->code) : NULL;
	CLEAN_STR text = STR_INIT(strlen(script) + 1);
	struct pieces p = { 0 };
	struct piece *f;

	if (!code || !pieces_split(&p, s->code)) {
		vec_free(&p.all);
		return (struct check_text){ xstrdup(""), xstrdup(script), "" };
	}
	vec_each(f, &p.all)
		if (!f->kept && piece_is_root(f, library))
			piece_keep(&p, f);
	vec_each(f, &p.all)
		if (f->kept)
			str_addn(&text, f->text, f->len);
	vec_free(&p.all);
	return (struct check_text){
		.python = xasprintf("%.*s", p.python ? (int)(code - script) : 0, script),
		.code = xstrdup(str_text(&text)),
		.files = p.files ? code + strlen(s->code) : "",
	};
}

void
check_text_done(struct check_text *t)
{
	free(t->python);
	free(t->code);
}
