/* Write, read, compare: every key with its boundary values, alone and in seeded combinations.
 * A valid model loads again with the same values. An invalid one leaves the file as it was. */
#include "tests/support/clusterfile.h"

#include <inttypes.h>
#include "engine/journal/workspace.h"
#include "engine/model/typed.h"

enum { WALK_STEPS = 80, TEXT_MAX = 1 << 16 };

/* Each key gets those that it accepts. */
static const char *const samples[] = {
	"", "0", "1", "2", "600", "yes", "no", "Z", "a", "a b", "a #b", "a ;b", "#a", ";a", "a=b",
	"a:b", "[a]", "\"a\"", "a'b", "a\\", "é", "e\xcc\x81", "a\xc2\xa0z", "other.lan",
	"192.168.1.250", "fd00::1", "10.99.0.0/24", "/srv/a", "/srv/a #b ;c", "D:\\a b.vhdx",
	"\\\\srv\\share", "iqn.2026-01.lan.a", "iqn.2026-01.lan.a:b", "Europe/Paris", "23:59",
	"naa.5000C50000000001", "10.0.0.1 10.0.0.2",
	"OU=a,DC=cluster,DC=lan", "7 daily", "fence_ipmilan", "1 MiB", "64 MiB", "1 GiB",
	"SHA256:AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "admin:~/a.pub", "a = 1 MiB",
	"a = /srv/a #b\nb = 1 PiB", "A = 1 MiB", "a = b = c", "a = vlan 4094 eth1",
	"Ethernet 9 = storage 10.10.20.250/24", "wed sat",
};

enum { SAMPLES = sizeof samples / sizeof *samples };

struct values {
	char **at;
	size_t n, cap;
};

static void
values_done(struct values *v)
{
	for (size_t i = 0; i < v->n; i++)
		free(v->at[i]);
	vec_free(v);
}

static void
values_fill(struct values *v, const struct field *f, const struct model *m)
{
	for (size_t i = 0; i < SAMPLES; i++)
		vec_push(v, xstrdup(samples[i]));
	for (size_t i = 0; f->choices && f->choices[i]; i++)
		vec_push(v, xstrdup(f->choices[i]));
	for (size_t i = 0; f->refers && i < section_count(m, f->to); i++)
		vec_push(v, xstrdup(section_title(f->to, section_at(m, f->to, i))));
	vec_push(v, xstrdup(field_fallback(f, m)));
	vec_push(v, xasprintf("%" PRIu64, f->min));
	vec_push(v, xasprintf("%" PRIu64, f->max));
	/* the longest word, path and item */
	vec_push(v, xasprintf("a%0*d", (int)f->size - 2, 0));
	vec_push(v, xasprintf("/%0*d", (int)f->size - 2, 0));
	vec_push(v, xasprintf("a = /%0*d", PATH_SIZE - 2, 0));
}

static void
models_compare(const struct model *m, struct model *back)
{
	for (const struct field *f = fields; f < fields + nfields; f++) {
		assert_int_equal(section_count(m, f->section), section_count(back, f->section));
		for (size_t i = 0; i < section_count(m, f->section); i++) {
			const void *a = section_at(m, f->section, i);
			const void *b =
				field_object(back, f->section, section_title(f->section, a));

			if (!b || !field_equal(f, a, b))
				fail_msg("%s.%s differs", section_names[f->section], f->key);
		}
	}
}

/* False if the key refuses the text. With `keep`, *base becomes the result if that is valid. */
static bool
change_check(struct model *base, const struct field *f, const char *text, bool keep)
{
	CLEANUP(model_done) struct model m = { 0 }, back = { 0 };
	CLEANUP(freep) char *path = xasprintf("%s/cluster.ini", folder);
	size_t count = section_count(base, f->section);
	struct err err = { 0 };

	model_copy(&m, base);
	if (!count || typed_set(f, &m, section_at(&m, f->section, count - 1), text, &err))
		return false;
	if (field_equal(f, section_at(&m, f->section, count - 1),
			section_at(base, f->section, count - 1)))
		return true;
	if (model_validate(&m, NULL, NULL)) {
		assert_int_not_equal(inventory_write(&m, path, &err), 0);
		assert_int_equal(access(path, F_OK), -1);
		return true;
	}
	if (inventory_write(&m, path, &err))
		fail_msg("%s.%s = %s: %s", section_names[f->section], f->key, text, err.what);
	model_init(&back);
	assert_int_equal(inventory_read(&back, path, NULL, NULL), 0);
	assert_int_equal(unlink(path), 0);
	models_compare(&m, &back);
	if (keep) {
		model_done(base);
		model_copy(base, &back);
	}
	return true;
}

/* Its last VM is no demo guest, so that all its keys count. */
static void
site_read(struct model *m, enum platform platform)
{
	bool hyperv = platform == PLATFORM_HYPERV;
	CLEANUP(freep) char *path = example(hyperv ? "hyperv-csv.ini" : "servers.ini");
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	assert_int_equal(file_read(path, &text, NULL), 0);
	str_add(&text, "[vm last]\nlun = vm\nmemory = 128 MiB\ndisk = 16 MiB\n");
	str_add(&text, hyperv ? "install = D:\\a.iso\n"
			      : "export = /srv/a.ova\n[backup]\nrepository = /mnt/safe\n");
	if (scan(m, str_text(&text)))
		fail_msg("%s", str_text(&said));
}

static void
test_each_key(void **state)
{
	(void)state;
	for (const struct field *f = fields; f < fields + nfields; f++) {
		size_t accepted = 0;

		for (enum platform p = 0; p < PLATFORM__COUNT; p++) {
			CLEANUP(model_done) struct model m = { 0 };
			CLEANUP(values_done) struct values v = { 0 };

			site_read(&m, p);
			values_fill(&v, f, &m);
			/* All boundary values, and enough of the samples. */
			for (size_t i = 0; i < v.n; i++)
				if (i >= SAMPLES || !accepted || unit_random() % 8 == 0)
					accepted += change_check(&m, f, v.at[i], false) && *v.at[i];
		}
		if (!accepted)
			fail_msg("add a sample for %s.%s", section_names[f->section], f->key);
	}
}

static void
test_combinations(void **state)
{
	(void)state;
	for (enum platform p = 0; p < PLATFORM__COUNT; p++) {
		CLEANUP(model_done) struct model m = { 0 };

		site_read(&m, p);
		for (int steps = 0; steps < WALK_STEPS;) {
			const struct field *f = &fields[unit_random() % nfields];
			CLEANUP(values_done) struct values v = { 0 };

			values_fill(&v, f, &m);
			steps += change_check(&m, f, v.at[unit_random() % v.n], true);
		}
	}
}

static void
test_damaged_file_is_not_kept_as_applied(void **state)
{
	static const struct services sv = { .inventory_read = inventory_read };
	CLEANUP(freep) char *path = file_with("damaged.ini", "nonsense\n");
	CLEANUP(freep) char *kept = xasprintf("%s/applied.ini", folder);
	const struct workspace ws = {
		.sv = &sv, .path = path, .home = { .folder = folder, .machines = folder },
	};
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	(void)state;
	edits_settle(&ws, good, strlen(good), false);
	edits_settle(&ws, NULL, 0, false);
	assert_int_equal(file_read(kept, &text, NULL), 0);
	assert_string_equal(str_text(&text), good);
	assert_int_equal(unlink(kept), 0);
	assert_int_equal(unlink(path), 0);
}

static void
test_portal2_is_folded(void **state)
{
	CLEANUP(freep) char *text = xasprintf("%s[target two]\nkind = nas\nPortal2 = 192.0.2.2\n"
					      "iqn = iqn.2026-01.org.example:two\n"
					      "portal = 192.0.2.1\n", good);
	CLEANUP(freep) char *path = file_with("portals.ini", text);
	CLEANUP(model_done) struct model m = { 0 };
	CLEAN_STR saved = STR_INIT(TEXT_MAX);
	struct err err = { 0 };

	(void)state;
	model_init(&m);
	inventory_read(&m, path, note_keep_first, &err);
	struct target *t = model_target(&m, "two");

	assert_string_equal(t->portals[1], "192.0.2.2");
	assert_int_equal(inventory_write_draft(&m, path, &err), 0);
	assert_string_equal(m.source, text);
	str_put(t->portals[0], sizeof t->portals[0], "192.0.2.7");
	assert_int_equal(inventory_write_draft(&m, path, &err), 0);
	assert_int_equal(file_read(path, &saved, NULL), 0);
	assert_non_null(strstr(saved.s, "portal = 192.0.2.7 192.0.2.2\n"));
	assert_null(strstr(saved.s, "ortal2"));
	assert_int_equal(unlink(path), 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_each_key),
		cmocka_unit_test(test_combinations),
		cmocka_unit_test(test_portal2_is_folded),
		cmocka_unit_test(test_damaged_file_is_not_kept_as_applied),
	};

	return cmocka_run_group_tests(tests, folder_make, folder_drop);
}
