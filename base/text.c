/* UTF-8 for a terminal. Decoding and widths are utf8proc's and do not depend on the locale
 * the program runs in, so that what is harmless on one terminal is harmless on all. */
#include "base/text.h"

#include <langinfo.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#include "base/alloc.h"
#include "base/nls.h"

enum { TAB_COLUMNS = 8, MARKS_MAX = 2, BYTE_ORDER_MARK = 0xfeff };

size_t
text_decode(const char *s, size_t n, unsigned *ret_char)
{
	utf8proc_int32_t c;
	utf8proc_ssize_t len = utf8proc_iterate((const uint8_t *)s, n < 4 ? (ssize_t)n : 4, &c);

	*ret_char = len > 0 ? (unsigned)c : 0xfffd;
	return len > 0 ? (size_t)len : 0;
}

/* Invalid bytes are kept and the rest is still converted, for files that bascule wrote itself. */
int
text_from_bytes(struct str *text, struct err *err)
{
	size_t kept = 0, len;
	int line = 1, bad_line = 0;
	unsigned c;

	if (!text->len)
		return 0;
	for (size_t i = 0; i < text->len; i += len) {
		len = text_decode(text->s + i, text->len - i, &c);
		if ((!len || !c) && !bad_line) {
			err_set(err, E_INPUT, _("this line is not UTF-8"));
			err_hint(err, _("Save the file as UTF-8."));
			bad_line = line;
		}
		len = len ? len : 1;
		if ((c == BYTE_ORDER_MARK && !i) ||
		    (c == '\r' && (i + 1 == text->len || text->s[i + 1] == '\n')))
			continue;
		line += c == '\n';
		memmove(text->s + kept, text->s + i, len);
		kept += len;
	}
	text->s[kept] = '\0';
	text->len = kept;
	return bad_line;
}

static bool spelled_out;

void
text_spell_out(bool on)
{
	spelled_out = on;
}

int
text_columns(unsigned c)
{
	if (c >= 0x20 && c < 0x7f)
		return 1;
	if (spelled_out && (c == 0x152 || c == 0x153 || c == 0xc6 || c == 0xe6))
		return 2;
	const utf8proc_property_t *p = utf8proc_get_property((utf8proc_int32_t)c);

	switch (p->category) {
	case UTF8PROC_CATEGORY_CC: /* control */
	case UTF8PROC_CATEGORY_CF: /* format */
	case UTF8PROC_CATEGORY_CN: /* unassigned */
	case UTF8PROC_CATEGORY_CO: /* private use */
	case UTF8PROC_CATEGORY_CS: /* surrogate */
	case UTF8PROC_CATEGORY_ZL: /* line separator */
	case UTF8PROC_CATEGORY_ZP: /* paragraph separator */
		return -1;
	case UTF8PROC_CATEGORY_MC: /* a spacing mark: ncurses gives it a cell */
		return 1;
	default:
		return p->ignorable ? -1 : (int)p->charwidth;
	}
}

struct cleaner {
	struct str *out;
	bool keep_newline;
	int column;
	int marks; /* combining marks on the current character; -1 = nothing to stand on */
};

static void
clean_shown(struct cleaner *k, const char *text)
{
	str_add(k->out, text);
	k->column += (int)strlen(text);
	k->marks = 0;
}

static void
clean_control(struct cleaner *k, unsigned c)
{
	if (c == '\t') {
		do
			clean_shown(k, " ");
		while (k->column % TAB_COLUMNS);
		k->marks = -1;
	} else if (c == '\n' && k->keep_newline) {
		str_addc(k->out, '\n');
		k->column = 0;
		k->marks = -1;
	} else if (c < 0x20 || c == 0x7f) {
		clean_shown(k, (char[]){ '^', (char)(c ^ 0x40), '\0' });
	} else {
		char text[16];

		(void)snprintf(text, sizeof text, "<%02X>", c);
		clean_shown(k, text);
	}
}

static void
clean_char(struct cleaner *k, unsigned c, const char *bytes, size_t len)
{
	int width = text_columns(c);
	char text[16];

	if (width == 0 && k->marks >= 0) {
		if (k->marks < MARKS_MAX)
			str_addn(k->out, bytes, len);
		k->marks++;
	} else if (width <= 0) {
		(void)snprintf(text, sizeof text, "<U+%04X>", c);
		clean_shown(k, text);
	} else {
		str_addn(k->out, bytes, len);
		k->column += width;
		k->marks = 0;
	}
}

/* Bytes at the start that need nothing done. */
static size_t
plain_prefix(const char *s, size_t n)
{
	size_t i = 0;

	while (i < n && s[i] >= 0x20 && s[i] < 0x7f)
		i++;
	return i;
}

void
text_clean(struct str *out, const char *in, size_t n, bool keep_newline)
{
	struct cleaner k = { .out = out, .keep_newline = keep_newline, .marks = -1 };
	unsigned c;

	for (size_t i = 0, len; i < n; i += len) {
		len = plain_prefix(in + i, n - i);
		if (len) {
			str_addn(out, in + i, len);
			k.column += (int)len;
			k.marks = 0;
			continue;
		}
		len = text_decode(in + i, n - i, &c);
		if (c == '\r' && (i + 1 == n || in[i + 1] == '\n'))
			continue; /* the end of a Windows line */
		if (!len) {
			len = 1;
			str_add(out, "\xef\xbf\xbd");
			k.column++;
			k.marks = 0;
		} else if (c < 0x20 || (c >= 0x7f && c < 0xa0)) {
			clean_control(&k, c);
		} else {
			clean_char(&k, c, in + i, len);
		}
	}
}

/* The next character of a cleaned string and its columns. */
static size_t
text_next(const char *s, int *ret_width)
{
	unsigned c;
	size_t len = text_decode(s, strnlen(s, 4), &c);
	int width = text_columns(c);

	*ret_width = width < 0 ? 1 : width;
	return len ? len : 1;
}

int
text_width(const char *s)
{
	int total = 0, width;

	while (*s) {
		s += text_next(s, &width);
		total += width;
	}
	return total;
}

size_t
text_step(const char *s, int *ret_columns)
{
	size_t n = *s ? text_next(s, ret_columns) : 0, len;
	int width;

	if (!n)
		*ret_columns = 0;
	while (n && s[n]) {
		len = text_next(s + n, &width);
		if (width)
			break;
		n += len;
	}
	return n;
}

size_t
text_back(const char *s, size_t at)
{
	size_t from, n, len;
	int width;

	/* no character with its marks is longer than this; what lies before need not be read */
	from = at > 64 ? at - 64 : 0;
	while (from && ((unsigned char)s[from] & 0xc0) == 0x80)
		from--;
	for (n = from; n < at; from = n, n += len)
		len = text_step(s + n, &width);
	return from;
}

/* A text letter by letter as it is typed on any keyboard: case and accents are gone. */
struct plain {
	const char *s;
	utf8proc_int32_t letters[4]; /* of the character before s: "ß" has two */
	utf8proc_ssize_t n, at;
};

static void
plain_fold(struct plain *p, unsigned c)
{
	int unused = 0;

	p->at = 0;
	p->n = utf8proc_decompose_char((utf8proc_int32_t)c, p->letters, 4, UTF8PROC_CASEFOLD |
				       UTF8PROC_DECOMPOSE | UTF8PROC_STRIPMARK, &unused);
	if (p->n > 4)
		p->n = 4;
	if (p->n != 1)
		return;
	/* Unicode has no decomposition of œ, æ and ø. */
	if (*p->letters == 0x153 || *p->letters == 0xe6) {
		*p->letters = *p->letters == 0xe6 ? 'a' : 'o';
		p->letters[p->n++] = 'e';
	} else if (*p->letters == 0xf8) {
		*p->letters = 'o';
	}
}

/* 0 at the end. */
static unsigned
plain_next(struct plain *p)
{
	while (p->at >= p->n) {
		unsigned c;
		size_t len = text_decode(p->s, strnlen(p->s, 4), &c);

		if (!*p->s)
			return 0;
		p->s += len ? len : 1;
		plain_fold(p, c);
	}
	return (unsigned)p->letters[p->at++];
}

/* Bytes of s that read like `what`; 0 when it does not start so. */
static size_t
text_match(const char *s, const char *what)
{
	struct plain a = { .s = s }, b = { .s = what };
	unsigned c;

	while ((c = plain_next(&b)))
		if (plain_next(&a) != c)
			return 0;
	return (size_t)(a.s - s);
}

const char *
text_find(const char *s, const char *what, size_t *ret_bytes)
{
	int width;

	for (; *s; s += text_next(s, &width)) {
		*ret_bytes = text_match(s, what);
		if (*ret_bytes)
			return s;
	}
	*ret_bytes = 0;
	return NULL;
}

/* Bytes of s that fit in `columns`, with the marks of the last character. */
static size_t
text_fit(const char *s, int columns, int *ret_used)
{
	size_t n = 0, len;
	int used = 0, width;

	while (s[n]) {
		len = text_next(s + n, &width);
		if (used + width > columns)
			break;
		used += width;
		n += len;
	}
	*ret_used = used;
	return n;
}

int
text_clip(struct str *out, const char *s, int columns)
{
	int used;
	size_t n = text_fit(s, columns, &used);

	str_addn(out, s, n);
	return used;
}

void
text_pad(struct str *out, const char *s, int columns)
{
	for (int used = text_clip(out, s, columns); used < columns; used++)
		str_addc(out, ' ');
}

void
text_clip_middle(struct str *out, const char *s, int columns)
{
	const char *dots = text_locale_is_utf8() ? "\xe2\x80\xa6" : "..";
	int width = text_width(s), gap = text_width(dots), head, skip, step;

	if (width <= columns || columns < gap + 2) {
		text_clip(out, s, columns);
		return;
	}
	head = (columns - gap + 1) / 2;
	str_addn(out, s, text_fit(s, head, &head));
	str_add(out, dots);
	skip = width - (columns - gap - head);
	while (*s && skip > 0) {
		s += text_next(s, &step);
		skip -= step;
	}
	/* marks of a character that was left out stand on nothing */
	for (size_t len = *s ? text_next(s, &step) : 0; *s && step == 0;
	     len = *s ? text_next(s, &step) : 0)
		s += len;
	str_add(out, s);
}

struct wrapper {
	struct str line;
	int columns, used;
	void (*fn)(void *ctx, const char *text);
	void *ctx;
};

static void
wrap_flush(struct wrapper *w)
{
	if (w->line.len)
		w->fn(w->ctx, str_text(&w->line));
	str_clear(&w->line);
	w->used = 0;
}

static void
wrap_word(struct wrapper *w, const char *s, size_t n)
{
	CLEANUP(freep) char *word = xstrndup(s, n);
	const char *rest = word;
	int width = text_width(word), used;

	if (w->used && w->used + 1 + width > w->columns)
		wrap_flush(w);
	if (w->used) {
		str_addc(&w->line, ' ');
		w->used++;
	}
	while (text_width(rest) > w->columns) {
		size_t part = text_fit(rest, w->columns, &used);

		/* a character wider than the line stands alone all the same */
		part = part ? part : text_next(rest, &used);
		str_addn(&w->line, rest, part);
		wrap_flush(w);
		rest += part;
	}
	w->used += text_width(rest);
	str_add(&w->line, rest);
}

/* With the signs that French sets apart by a blank: none of them begins a line, or ends it. */
static size_t
word_bytes(const char *s)
{
	size_t n = strcspn(s, " \n");

	for (;;) {
		const char *next = s + n + 1;
		bool opened = n >= 2 && !memcmp(s + n - 2, "\xc2\xab", 2);

		if (s[n] != ' ' || !*next)
			return n;
		if (!opened && !str_starts(next, "\xc2\xbb") &&
		    !(strchr(":;!?%", *next) && (!next[1] || next[1] == ' ' || next[1] == '\n')))
			return n;
		n += 1 + strcspn(next, " \n");
	}
}

/* A line that starts with a blank or "- " is not joined to the one before. */
static size_t
wrap_line(struct wrapper *w, const char *s)
{
	size_t end = strcspn(s, "\n"), n = strspn(s, " ");

	if (n || str_starts(s, "- "))
		wrap_flush(w);
	if (n && n < end && (int)n < w->columns) {
		str_addf(&w->line, "%*s", (int)n - 1, "");
		w->used = (int)n - 1;
	}
	while (n < end) {
		size_t word = word_bytes(s + n);

		if (word)
			wrap_word(w, s + n, word);
		n += word;
		n += strspn(s + n, " ");
	}
	return end + (s[end] == '\n');
}

void
text_wrap(const char *s, int columns, void (*line)(void *ctx, const char *text), void *ctx)
{
	struct wrapper w = {
		.line = STR_INIT(1 << 16),
		.columns = columns > 0 ? columns : 1,
		.fn = line,
		.ctx = ctx,
	};

	while (*s) {
		s += wrap_line(&w, s);
		if (*s != '\n')
			continue;
		wrap_flush(&w);
		s += strspn(s, "\n");
		if (*s)
			line(ctx, "");
	}
	wrap_flush(&w);
	str_done(&w.line);
}

void
text_fold(const char *s, int columns, void (*line)(void *ctx, const char *text), void *ctx)
{
	if (text_width(s) <= columns)
		line(ctx, s);
	else
		text_wrap(s, columns, line, ctx);
}

void
tenths_add(struct str *out, int64_t thousandths)
{
	int64_t tenths = ((thousandths < 0 ? -thousandths : thousandths) + 50) / 100;

	str_addf(out, "%s%lld%s%lld", thousandths < 0 && tenths ? "-" : "", (long long)tenths / 10,
		 /* TRANSLATORS: the decimal mark */
		 _("."), (long long)tenths % 10);
}

bool
text_locale_is_utf8(void)
{
	return !strcmp(nl_langinfo(CODESET), "UTF-8");
}
