/* The growing string, and what turns bytes into words of another language. */
#include "base/str.h"

#include <errno.h>
#include <nettle/base64.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#include "base/alloc.h"

void
str_done(struct str *s)
{
	size_t max = s->max;

	free(s->s);
	*s = STR_INIT(max);
}

void
str_wipe(struct str *s)
{
	if (s->s)
		explicit_bzero(s->s, s->cap);
	str_done(s);
}

void
str_clear(struct str *s)
{
	s->len = 0;
	s->cut = false;
	if (s->s)
		s->s[0] = '\0';
}

/* Makes room for n more bytes and the NUL; returns how many of them the ceiling lets in. */
static size_t
str_room(struct str *s, size_t n)
{
	size_t left = s->max > s->len ? s->max - s->len : 0, cap;

	if (n > left) {
		n = left;
		s->cut = true;
	}
	if (!s->s || s->cap < s->len + n + 1) {
		cap = s->cap ? s->cap : 32;
		while (cap < s->len + n + 1)
			cap *= 2;
		s->s = xrealloc(s->s, cap, 1);
		s->cap = cap;
		s->s[s->len] = '\0';
	}
	return n;
}

void
str_addn(struct str *s, const void *bytes, size_t n)
{
	n = str_room(s, n);
	if (n)
		memcpy(s->s + s->len, bytes, n);
	s->len += n;
	s->s[s->len] = '\0';
}

void
str_add(struct str *s, const char *text)
{
	str_addn(s, text, strlen(text));
}

void
str_addc(struct str *s, char c)
{
	if (!s->s || s->len >= s->max || s->len + 2 > s->cap) {
		str_addn(s, &c, 1);
		return;
	}
	s->s[s->len++] = c;
	s->s[s->len] = '\0';
}

void
str_addf(struct str *s, const char *fmt, ...)
{
	va_list ap;
	char small[256], *text = small; /* most texts need no allocation */
	int n;

	va_start(ap, fmt);
	n = vsnprintf(small, sizeof small, fmt, ap);
	va_end(ap);
	if (n < 0 || n >= (int)sizeof small) {
		explicit_bzero(small, sizeof small);
		va_start(ap, fmt);
		n = vasprintf(&text, fmt, ap);
		va_end(ap);
	}
	if (n < 0) {
		s->cut = true;
		return;
	}
	str_addn(s, text, (size_t)n);
	/* it may have held a secret on its way to a str that will be wiped */
	explicit_bzero(text, (size_t)n);
	if (text != small)
		free(text);
}

void
str_drop(struct str *s, size_t n)
{
	if (n > s->len)
		n = s->len;
	if (!n)
		return;
	memmove(s->s, s->s + n, s->len - n + 1);
	s->len -= n;
}

const char *
str_text(const struct str *s)
{
	return s->s ? s->s : "";
}

char *
str_steal(struct str *s)
{
	char *text = s->s ? s->s : xstrdup("");

	*s = STR_INIT(s->max);
	return text;
}

/* True when n more bytes fit: half a quoted word would be another program. */
static bool
str_fits(struct str *s, size_t n)
{
	if (s->max - s->len >= n && s->max >= s->len)
		return true;
	s->cut = true;
	return false;
}

void
str_quote_sh(struct str *out, const char *text)
{
	size_t need = strlen(text) + 2;
	const char *quote;

	for (quote = text; (quote = strchr(quote, '\'')); quote++)
		need += 3;
	if (!str_fits(out, need))
		return;
	str_room(out, need);
	char *to = out->s + out->len;

	*to++ = '\'';
	for (; (quote = strchr(text, '\'')); text = quote + 1)
		to = mempcpy(mempcpy(to, text, (size_t)(quote - text)), "'\\''", 4);
	memcpy(mempcpy(to, text, strlen(text)), "'", 2);
	out->len += need;
}

/* Bytes of the quote at s: 1 for ', 3 for U+2018 to U+201B, 0 for anything else. */
static size_t
ps_quote_len(const char *s)
{
	if (s[0] == '\'')
		return 1;
	return !strncmp(s, "\xe2\x80", 2) && (unsigned char)s[2] >= 0x98 &&
	       (unsigned char)s[2] <= 0x9b ? 3 : 0;
}

void
str_quote_ps(struct str *out, const char *text)
{
	static const char first_bytes[] = "'\xe2";
	size_t need = strlen(text) + 2;

	for (const char *s = text; (s = strpbrk(s, first_bytes)); s++)
		need += ps_quote_len(s);
	if (!str_fits(out, need))
		return;
	str_addc(out, '\'');
	for (size_t n; *text; text += n) {
		n = ps_quote_len(text);
		str_addn(out, text, n);
		n = n ? n : 1 + strcspn(text + 1, first_bytes);
		str_addn(out, text, n);
	}
	str_addc(out, '\'');
}

void
str_base64(struct str *out, const void *bytes, size_t n)
{
	size_t length = BASE64_ENCODE_RAW_LENGTH(n);
	char *coded = xcalloc(1, length + 1);

	base64_encode_raw(coded, n, bytes);
	str_addn(out, coded, length);
	explicit_bzero(coded, length); /* secrets pass through here */
	free(coded);
}

int
str_unbase64(struct str *out, const char *text, size_t n)
{
	size_t room = BASE64_DECODE_LENGTH(n) + 1, length = room;
	uint8_t *bytes = xcalloc(1, room);
	struct base64_decode_ctx state;

	base64_decode_init(&state);
	bool valid = base64_decode_update(&state, &length, bytes, n, text) &&
		     base64_decode_final(&state);

	if (valid)
		str_addn(out, bytes, length);
	explicit_bzero(bytes, room);
	free(bytes);
	return valid ? 0 : -EINVAL;
}

static void
hex_put(char *out, const unsigned char *b, size_t n)
{
	static const char digits[] = "0123456789abcdef";

	for (size_t i = 0; i < n; i++) {
		out[2 * i] = digits[b[i] >> 4];
		out[2 * i + 1] = digits[b[i] & 15];
	}
}

void
str_hex(struct str *out, const void *bytes, size_t n)
{
	const unsigned char *b = bytes;
	char two[2];

	for (size_t i = 0; i < n; i++) {
		hex_put(two, b + i, 1);
		str_addn(out, two, sizeof two);
	}
}

void
random_hex(char *out, size_t n)
{
	unsigned char b[64];

	while (n) {
		size_t part = n < sizeof b ? n : sizeof b;
		ssize_t got = getrandom(b, part, 0);

		if (got < 0 && errno == EINTR)
			continue;
		if (got <= 0)
			abort();
		hex_put(out, b, (size_t)got);
		out += 2 * got;
		n -= (size_t)got;
	}
	*out = '\0';
}

uint64_t
hash64(const void *bytes, size_t n)
{
	const unsigned char *b = bytes;
	uint64_t h = 0xcbf29ce484222325u;

	for (size_t i = 0; i < n; i++)
		h = (h ^ b[i]) * 0x100000001b3u;
	return h;
}

static uint32_t
crc_add(uint32_t crc, unsigned char byte)
{
	crc ^= (uint32_t)byte << 24;
	for (int bit = 0; bit < 8; bit++)
		crc = crc << 1 ^ (crc >> 31 ? 0x04c11db7 : 0);
	return crc;
}

uint32_t
posix_cksum(const char *text)
{
	uint32_t crc = 0;

	for (const char *s = text; *s; s++)
		crc = crc_add(crc, (unsigned char)*s);
	for (size_t n = strlen(text); n; n >>= 8)
		crc = crc_add(crc, (unsigned char)n);
	return ~crc;
}

bool
str_starts(const char *s, const char *prefix)
{
	return !strncmp(s, prefix, strlen(prefix));
}

bool
str_ends(const char *s, const char *suffix)
{
	size_t n = strlen(s), m = strlen(suffix);

	return n >= m && !memcmp(s + n - m, suffix, m);
}

bool
str_put(char *dst, size_t size, const char *src)
{
	size_t n = strlen(src);

	if (!size)
		return false;
	if (n < size) {
		memmove(dst, src, n + 1);
		return true;
	}
	n = size - 1;
	/* back to the start of a UTF-8 character, so that the cut leaves whole ones */
	while (n && n > size - 5 && ((unsigned char)src[n] & 0xc0) == 0x80)
		n--;
	memmove(dst, src, n);
	dst[n] = '\0';
	return false;
}

bool
str_to_u64(const char *s, uint64_t *ret_value)
{
	uint64_t v = 0;

	if (!*s)
		return false;
	for (; *s; s++) {
		if (*s < '0' || *s > '9' || __builtin_mul_overflow(v, 10, &v) ||
		    __builtin_add_overflow(v, (uint64_t)(*s - '0'), &v))
			return false;
	}
	*ret_value = v;
	return true;
}

unsigned
str_distance(const char *a, const char *b, unsigned limit)
{
	enum { LONGEST = 63 };
	unsigned row[3][LONGEST + 1], *now = row[0], *last = row[1], *before = row[2];
	size_t n = strlen(a), m = strlen(b);

	if (n > LONGEST || m > LONGEST || (n > m ? n - m : m - n) > limit)
		return limit + 1;
	for (size_t j = 0; j <= m; j++)
		now[j] = (unsigned)j;
	for (size_t i = 1; i <= n; i++) {
		unsigned *spare = before;

		before = last;
		last = now;
		now = spare;
		now[0] = (unsigned)i;
		for (size_t j = 1; j <= m; j++) {
			unsigned d = last[j - 1] + (a[i - 1] != b[j - 1]);

			d = d < last[j] + 1 ? d : last[j] + 1;
			d = d < now[j - 1] + 1 ? d : now[j - 1] + 1;
			/* two letters exchanged are one slip of the fingers */
			if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] &&
			    before[j - 2] + 1 < d)
				d = before[j - 2] + 1;
			now[j] = d;
		}
	}
	return now[m] <= limit ? now[m] : limit + 1;
}

bool
word_in(const char *list, const char *word)
{
	size_t n = strlen(word);
	if (!*word)
		return false;
	for (const char *at = list; (at = strstr(at, word)); at += n)
		if ((at == list || at[-1] == ' ') && (at[n] == ' ' || !at[n]))
			return true;
	return false;
}

const char *
word_nearest(const char *typed, const char *const *words, size_t n)
{
	const char *best = NULL;
	unsigned best_distance = strlen(typed) > 4 ? 3 : 2;
	for (size_t i = 0; i < n; i++) {
		unsigned distance = str_distance(typed, words[i], best_distance);
		if (distance < best_distance) {
			best = words[i];
			best_distance = distance;
		}
	}
	return best;
}

void
shell_word_add(struct str *out, const char *word)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:@+=";

	str_addc(out, ' ');
	if (word[strspn(word, plain)])
		str_quote_sh(out, word);
	else
		str_add(out, word);
}
