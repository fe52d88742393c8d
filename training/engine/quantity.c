/* Reads the name of something that can be measured. */
#include "training/engine/quantity.h"

#include <string.h>
#include "base/str.h"

static const struct {
	const char *word;
	enum quantity_of of;
} words[] = {
	{ "outage", QUANTITY_OUTAGE },
	{ "redundant", QUANTITY_REDUNDANT },
	{ "to", QUANTITY_TO },
	{ "nonce", QUANTITY_NONCE },
	{ "survivors", QUANTITY_SURVIVORS },
	{ "optional", QUANTITY_OPTIONAL },
};

bool
quantity_parse(const char *text, size_t n, struct quantity *ret)
{
	char copy[96];
	uint64_t number;
	*ret = (struct quantity){ 0 };
	if (n >= sizeof copy)
		return false;
	memcpy(copy, text, n);
	copy[n] = '\0';
	if (str_to_u64(copy, &number) && number < 1000000) {
		ret->of = QUANTITY_NUMBER;
		ret->number = (int64_t)number;
		return true;
	}
	if (!strcmp(copy, "silence")) {
		ret->of = QUANTITY_SILENCE;
		return true;
	}
	if (str_starts(copy, "whatif.") && copy[7]) {
		ret->of = QUANTITY_WHATIF;
		return str_put(ret->name, sizeof ret->name, copy + 7);
	}
	char *dot = strrchr(copy, '.');
	for (size_t i = 0; dot && dot > copy && i < sizeof words / sizeof *words; i++)
		if (!strcmp(dot + 1, words[i].word)) {
			*dot = '\0';
			ret->of = words[i].of;
			return str_put(ret->name, sizeof ret->name, copy);
		}
	return false;
}
