/* Letters with an accent have two spellings in Unicode: as one character, and as a letter followed
 * by its mark, which is how some systems save file names and texts. A person sees no difference. */
#include "base/text.h"

#include <string.h>
#include <utf8proc.h>

/* The list must not grow: a VM or LUN in an existing cluster file would get another name. */
static const char joined[] =
	"ÀÁÂÃÄÅÇÈÉÊËÌÍÎÏÑÒÓÔÕÖÙÚÛÜÝàáâãäåçèéêëìíîïñòóôõöùúûüýÿĀāĂ"
	"ăĄąĆćĈĉĊċČčĎďĒēĖėĘęĚěĜĝĞğĠġĤĥĨĩĪīĮįİĴĵĹĺŃńŇňŌōŐőŔŕŘřŚśŜŝ"
	"ŞşŠšŢţŤťŨũŪūŬŭŮůŰűŲųŴŵŶŷŸŹźŻżŽžǸǹ";

static bool
is_hard_blank(unsigned c)
{
	return c == 0xa0 || c == 0x2007 || c == 0x202f;
}

/* Writes letter and mark as one character. False if there is none in the list. */
static bool
compose(unsigned char letter, unsigned mark, char out[5])
{
	utf8proc_int32_t pair[2] = { letter, (utf8proc_int32_t)mark };

	if (letter >= 0x80 || utf8proc_normalize_utf32(pair, 2, UTF8PROC_COMPOSE) != 1)
		return false;
	out[utf8proc_encode_char(*pair, (uint8_t *)out)] = '\0';
	return strstr(joined, out);
}

void
text_compose(struct str *out, const char *in, size_t n)
{
	for (size_t i = 0, len; i < n; i += len) {
		char whole[5];
		unsigned c;

		len = text_decode(in + i, n - i, &c);
		if (len > 1 && out->len && compose((unsigned char)out->s[out->len - 1], c, whole)) {
			out->s[--out->len] = '\0';
			str_add(out, whole);
		} else if (is_hard_blank(c)) {
			str_addc(out, ' ');
		} else {
			len = len ? len : 1;
			str_addn(out, in + i, len);
		}
	}
}
