/* A decoder of CLIXML that takes its input in any pieces, and holds only a few bytes. */
#include "backends/ssh/clixml.h"

#include <string.h>

struct token {
	const char *text, *means;
};

static const char document_start[] = "<Objs ";
static const struct token plain_tokens[] = {
	{ "#< CLIXML\r\n", "" }, { "#< CLIXML\n", "" }, { document_start, "" }, { 0 },
};
/* Other escapes are control characters, which are better shown as they are. */
static const struct token message_tokens[] = {
	{ "&lt;", "<" },   { "&gt;", ">" },     { "&amp;", "&" },    { "&quot;", "\"" },
	{ "&apos;", "'" }, { "_x000D_", "" },   { "_x000A_", "\n" }, { "_x0009_", "\t" },
	{ "_x005F_", "_" }, { 0 },
};

static const struct token *
token_begun(const struct clixml *x)
{
	const struct token *t = x->state == CLIXML_MESSAGE ? message_tokens : plain_tokens;

	while (t->text && (strlen(t->text) < x->nheld || memcmp(t->text, x->held, x->nheld) != 0))
		t++;
	return t->text ? t : NULL;
}

static void
text_take(struct clixml *x, char c, struct str *out)
{
	const struct token *t = NULL;

	x->held[x->nheld++] = c;
	while (x->nheld && !(t = token_begun(x))) {
		str_addc(out, *x->held);
		memmove(x->held, x->held + 1, --x->nheld);
	}
	if (!t || t->text[x->nheld])
		return;
	str_add(out, t->means);
	x->nheld = 0;
	if (t->text == document_start) {
		x->state = CLIXML_RECORDS;
		x->in_tag = true;
	}
}

static void
tag_end(struct clixml *x)
{
	x->held[x->nheld] = '\0';
	x->nheld = 0;
	x->in_tag = false;
	x->state = !x->depth && str_starts(x->held, "S ") ? CLIXML_MESSAGE : CLIXML_RECORDS;
	if (!strcmp(x->held, "/Objs"))
		*x = (struct clixml){ 0 };
	else if (str_starts(x->held, "Obj "))
		x->depth++;
	else if (!strcmp(x->held, "/Obj") && x->depth)
		x->depth--;
}

void
clixml_feed(struct clixml *x, const char *data, size_t n, struct str *out)
{
	for (size_t i = 0; i < n; i++) {
		if (x->in_tag && data[i] == '>') {
			tag_end(x);
		} else if (x->in_tag) {
			if (x->nheld < sizeof x->held - 1)
				x->held[x->nheld++] = data[i];
		} else if (x->state != CLIXML_PLAIN && data[i] == '<') {
			str_addn(out, x->held, x->nheld);
			x->nheld = 0;
			x->in_tag = true;
		} else if (!x->depth) {
			text_take(x, data[i], out);
		}
	}
}
