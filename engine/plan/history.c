/* Cluster files are compared section by section, so that an old copy is recognized even after an
 * edit. Comments, order, defaults and the admin host's own settings do not count. */
#include "engine/plan/history.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include "engine/model/difference.h"
#include "engine/model/fieldguide.h"

enum {
	ENTRIES_MAX = 16,
	HASH_DIGITS = 8,
	SECTION_DIGITS = 2 * HASH_DIGITS, /* its name, then its settings */
	TEXT_MAX = 1024 * 1024,
};

/* ---- the digest of a file ---- */

static uint32_t
pair_hash(const char *name, const char *text)
{
	CLEANUP(freep) char *pair = xasprintf("%s %s", name, text);
	uint64_t hash = hash64(pair, strlen(pair));

	return (uint32_t)(hash ^ hash >> 32);
}

/* The nodes keep digests of files that had their last portal in the key portal2. */
static uint32_t
portals_hash(const struct model *m, const struct target *t, char *list)
{
	char *last = strrchr(list, ' ');

	if (!last || model_line(m, SECTION_TARGET, t->name, "portal2") ==
			     model_line(m, SECTION_TARGET, t->name, ""))
		return pair_hash("portal", list);
	*last++ = '\0';
	return pair_hash("portal", list) + pair_hash("portal2", last);
}

static uint32_t
settings_hash(const struct model *m, enum section s, const void *object, const void *defaults)
{
	uint32_t sum = 0;

	for (const struct field *f = fields; f < fields + nfields; f++) {
		CLEAN_STR text = STR_INIT(TEXT_MAX);

		if (f->section != s || field_is_local(f) || field_equal(f, object, defaults))
			continue;
		field_get(f, object, &text);
		sum += field_among(f, "target.portal") ? portals_hash(m, object, text.s)
						       : pair_hash(f->key, str_text(&text));
	}
	return sum;
}

/* Digests of the sections that stay and of those that are being removed. */
static void
digest_add(struct str *staying, struct str *leaving, const struct model *m)
{
	struct model empty;

	model_init(&empty);
	for (enum section s = 0; s < SECTION__COUNT; s++) {
		const struct field *state = section_is_named(s) ? field_in(s, "state") : NULL;
		void *defaults = section_add(&empty, s, "");

		/* Earlier releases recorded their digests without this section. */
		if (s == SECTION_BACKUP && !*m->backup.repository)
			continue;
		section_defaults(m, s, defaults);
		for (size_t i = 0; i < section_count(m, s); i++) {
			const void *object = section_at(m, s, i);
			bool stays = !state || field_equal(state, object, defaults);

			str_addf(stays ? staying : leaving, "%08" PRIx32 "%08" PRIx32,
				 pair_hash(section_names[s], section_title(s, object)),
				 settings_hash(m, s, object, defaults));
		}
	}
	model_done(&empty);
}

static bool
digest_has(const char *digest, const char *section, size_t digits)
{
	for (; *digest; digest += SECTION_DIGITS)
		if (!memcmp(digest, section, digits))
			return true;
	return false;
}

/* How many sections were added, changed or deleted. */
static size_t
digest_distance(const char *from, const char *to, const char *ignored)
{
	size_t n = 0;

	for (const char *s = to; *s; s += SECTION_DIGITS)
		n += !digest_has(from, s, SECTION_DIGITS) && !digest_has(ignored, s, HASH_DIGITS);
	for (const char *s = from; *s; s += SECTION_DIGITS)
		n += !digest_has(to, s, HASH_DIGITS) && !digest_has(ignored, s, HASH_DIGITS);
	return n;
}

/* ---- the entries ---- */

static int
entry_compare(const void *a, const void *b)
{
	const struct history_entry *x = a, *y = b;

	if (x->serial != y->serial)
		return x->serial < y->serial ? 1 : -1;
	return (x->time_s < y->time_s) - (x->time_s > y->time_s);
}

static void
entry_insert(struct history *h, struct history_entry new, const char *digest)
{
	const struct history_entry *e;

	vec_each(e, &h->entries)
		if (!entry_compare(e, &new))
			return;
	new.digest = xstrdup(digest);
	vec_push(&h->entries, new);
	qsort(h->entries.at, h->entries.n, sizeof new, entry_compare);
	if (h->entries.n > ENTRIES_MAX)
		free(h->entries.at[--h->entries.n].digest);
}

void
history_done(struct history *h)
{
	struct history_entry *e;

	vec_each(e, &h->entries)
		free(e->digest);
	vec_free(&h->entries);
}

uint64_t
history_read(struct history *h, const char *line)
{
	CLEANUP(freep) char *copy = xstrdup(line);
	char *digest = copy;
	const char *serial = strsep(&digest, " "), *time = strsep(&digest, " ");
	struct history_entry e = { 0 };

	if (!digest || !str_to_u64(serial, &e.serial) || !str_to_u64(time, &e.time_s) ||
	    !e.serial || e.serial > UINT32_MAX || strlen(digest) % SECTION_DIGITS ||
	    digest[strspn(digest, "0123456789abcdef")])
		return 0;
	entry_insert(h, e, digest);
	return e.serial;
}

void
history_push(struct history *h, const struct model *m, uint64_t time_s)
{
	CLEAN_STR digest = STR_INIT(TEXT_MAX), leaving = STR_INIT(TEXT_MAX);
	const struct history_entry *newest = h->entries.n ? h->entries.at : NULL;
	struct history_entry e = { .serial = newest ? newest->serial + 1 : 1, .time_s = time_s };

	digest_add(&digest, &leaving, m);
	if (!newest || digest_distance(newest->digest, str_text(&digest), ""))
		entry_insert(h, e, str_text(&digest));
}

void
history_add(struct str *out, const struct history *h)
{
	const struct history_entry *e;

	vec_each(e, &h->entries)
		str_addf(out, "%" PRIu64 " %" PRIu64 " %s\n", e->serial, e->time_s, e->digest);
}

/* A section with "state = leaving" is no sign of age: its author knows of the object. */
const struct history_entry *
history_older(const struct history *h, const struct model *m, const char *node, const char *vm)
{
	CLEAN_STR digest = STR_INIT(TEXT_MAX), leaving = STR_INIT(TEXT_MAX);
	const struct history_entry *e, *nearest = NULL;
	size_t least = SIZE_MAX;

	digest_add(&digest, &leaving, m);
	if (node)
		str_addf(&leaving, "%08" PRIx32 "00000000",
			 pair_hash(section_names[SECTION_NODE], node));
	if (vm)
		str_addf(&leaving, "%08" PRIx32 "00000000",
			 pair_hash(section_names[SECTION_VM], vm));
	vec_each(e, &h->entries) {
		size_t distance = digest_distance(e->digest, str_text(&digest), str_text(&leaving));

		if (distance < least) {
			nearest = e;
			least = distance;
		}
	}
	return nearest == h->entries.at ? NULL : nearest;
}

bool
history_has_vm(const struct history *h, const char *name)
{
	CLEANUP(freep) char *hash =
		xasprintf("%08" PRIx32, pair_hash(section_names[SECTION_VM], name));

	return h->entries.n && digest_has(h->entries.at->digest, hash, HASH_DIGITS);
}

bool
history_is_newest(const struct history *h, const struct model *m)
{
	CLEAN_STR digest = STR_INIT(TEXT_MAX), leaving = STR_INIT(TEXT_MAX);

	digest_add(&digest, &leaving, m);
	return h->entries.n && !digest_distance(h->entries.at->digest, str_text(&digest), "");
}

static const char *
digest_find(const char *digest, const char *name)
{
	while (*digest && memcmp(digest, name, HASH_DIGITS))
		digest += SECTION_DIGITS;
	return *digest ? digest : NULL;
}

size_t
history_differences_add(struct str *out, const struct history *h, const struct model *m,
			bool beyond_vms)
{
	CLEAN_STR digest = STR_INIT(TEXT_MAX), leaving = STR_INIT(TEXT_MAX);
	size_t lacking = h->entries.n ? strlen(h->entries.at->digest) / SECTION_DIGITS : 0;

	digest_add(&digest, &leaving, m);
	for (enum section s = 0; h->entries.n && s < SECTION__COUNT; s++)
		for (size_t i = 0; i < section_count(m, s); i++) {
			const char *title = section_title(s, section_at(m, s, i));
			CLEANUP(freep) char *name =
				xasprintf("%08" PRIx32, pair_hash(section_names[s], title));
			const char *now = digest_find(str_text(&digest), name);
			const char *then = digest_find(h->entries.at->digest, name);
			bool both = now && then;

			lacking -= then != NULL;
			if ((both ? !memcmp(now, then, SECTION_DIGITS) : now == then) ||
			    (beyond_vms && (s == SECTION_VM || (s == SECTION_LUN && both))))
				continue;
			str_addf(out, "%s[%s%s%s]", out->len ? ", " : "", section_names[s],
				 *title ? " " : "", title);
		}
	return lacking;
}

void
history_deletions_add(struct str *out, const struct history *h, const struct model *old,
		      const struct model *m)
{
	CLEAN_STR digest = STR_INIT(TEXT_MAX);

	digest_add(&digest, &digest, m);
	for (enum section s = 0; h->entries.n && s < SECTION__COUNT; s++) {
		if (!section_is_named(s) || s == SECTION_VM || s == SECTION_NODE)
			continue;
		for (size_t i = 0; i < section_count(old, s); i++) {
			const char *title = section_title(s, section_at(old, s, i));
			CLEANUP(freep) char *name =
				xasprintf("%08" PRIx32, pair_hash(section_names[s], title));

			if (digest_find(h->entries.at->digest, name) &&
			    !digest_find(str_text(&digest), name))
				str_addf(out, "%s[%s %s]", out->len ? ", " : "", section_names[s],
					 title);
		}
	}
}
