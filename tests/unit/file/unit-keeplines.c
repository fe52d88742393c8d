/* Writing a cluster file loses no line that nobody changed: tried on files as people leave them, with
 * refused names, lines indented, doubled or cut, other line ends and other encodings. */
#include "tests/support/clusterfile.h"

enum { ROUNDS = 600, FILE_BYTES = 1 << 16, CHANGES_MAX = 4 };

struct lines {
	const char *at[1024]; /* each ends with '\n' or with the text */
	size_t len[1024];
	size_t n;
};

static size_t
any(size_t n)
{
	return unit_random() % n;
}

/* ---- what people and programs do to a file ---- */

static void
split(const struct str *text, struct lines *l)
{
	const char *s = str_text(text), *end = s + text->len;

	for (l->n = 0; s < end && l->n < 1024; l->n++) {
		const char *newline = memchr(s, '\n', (size_t)(end - s));

		l->at[l->n] = s;
		l->len[l->n] = (size_t)((newline ? newline : end) - s);
		s += l->len[l->n] + 1;
	}
}

/* Puts `with` in front of a line, or in its place unless `keep`. */
static void
line_change(struct str *text, size_t which, const char *with, bool keep)
{
	CLEAN_STR out = STR_INIT(FILE_BYTES);
	struct lines l;

	split(text, &l);
	for (size_t i = 0; i < l.n; i++) {
		if (i == which)
			str_add(&out, with);
		if (i != which || keep) {
			str_addn(&out, l.at[i], l.len[i]);
			str_addc(&out, '\n');
		}
	}
	str_clear(text);
	str_addn(text, str_text(&out), out.len);
}

static void
word_change(struct str *text, const char *word, const char *with)
{
	CLEAN_STR out = STR_INIT(FILE_BYTES);
	const char *at = strstr(str_text(text), word);

	if (!at)
		return;
	str_addn(&out, text->s, (size_t)(at - text->s));
	str_add(&out, with);
	str_add(&out, at + strlen(word));
	str_clear(text);
	str_addn(text, str_text(&out), out.len);
}

static void
line_ends_change(struct str *text)
{
	CLEAN_STR out = STR_INIT(FILE_BYTES);

	for (size_t i = 0; i < text->len; i++) {
		if (text->s[i] == '\n')
			str_addc(&out, '\r');
		str_addc(&out, text->s[i]);
	}
	str_clear(text);
	str_addn(text, str_text(&out), out.len);
}

static void
mutilate(struct str *text)
{
	static const char *const names[][2] = {
		{ "[node hv-2]", "[node hv_2]" }, { "[node hv-1]", "[node kvm1.corp.lan]" },
		{ "[vm seven]", "[vm web/db]" },  { "[lun quorum]", "[lun quorum" },
		{ "[target ", "[traget " },	  { "[node", "[node]\n[node" },
	};
	static const char *const lines[] = {
		"colour = red\n",  "roles hypervisor\n", "  size = 4 GiB\n", "\n",  "# \xe9t\xe9\n",
		"[vm]\n",	   "  and more\n",	 "size = lots\n",    "[\n", "label = x\n",
		"number = \x01\n", "[lun vm]\n",
	};
	struct lines l;

	split(text, &l);
	switch (any(6)) {
	case 0:
		line_change(text, any(l.n), any(2) ? "  " : "\t", true);
		break;
	case 1:
		line_change(text, any(l.n), lines[any(sizeof lines / sizeof *lines)], any(4));
		break;
	case 2:
		line_ends_change(text);
		break;
	case 3:
		if (text->len)
			text->s[any(text->len)] = (char)unit_random();
		break;
	case 4:
		text->len -= any(text->len + 1) / 8;
		if (text->s)
			text->s[text->len] = '\0';
		break;
	default: {
		size_t i = any(sizeof names / sizeof *names);
		word_change(text, names[i][0], names[i][1]);
	}
	}
}

static void
make_file(struct str *text)
{
	static const char *const seeds[] = { good, commented };

	if (any(4) == 0)
		str_add(text, "\xef\xbb\xbf");
	str_add(text, seeds[any(2)]);
	for (size_t n = any(CHANGES_MAX + 1); n; n--)
		mutilate(text);
}

/* ---- what must be true ---- */

/* The lines that a changed setting may take with it. */
static bool
is_of_setting(const struct lines *l, size_t i, int line)
{
	size_t from = (size_t)line;

	if (!line || i + 1 < from)
		return false;
	for (size_t k = from; k <= i; k++)
		if (!l->len[k] || !strchr(" \t", *l->at[k]))
			return false;
	return true;
}

static bool
line_same(const struct lines *a, size_t i, const struct lines *b, size_t k)
{
	size_t n = a->len[i], m = b->len[k];

	n -= n && a->at[i][n - 1] == '\r';
	m -= m && b->at[k][m - 1] == '\r';
	return n == m && !memcmp(a->at[i], b->at[k], n);
}

static void
check_kept(const struct str *before, const struct str *after, int line)
{
	struct lines old, new;
	size_t k = 0;

	split(before, &old);
	split(after, &new);
	for (size_t i = 0; i < old.n; i++) {
		size_t from = k;

		if (is_of_setting(&old, i, line))
			continue;
		while (k < new.n && !line_same(&old, i, &new, k))
			k++;
		if (k++ == new.n)
			fail_msg("line %zu is lost: '%.*s'\n---\n%s\n--- became, from line %zu\n%s", i + 1,
				 (int)old.len[i], old.at[i], str_text(before), from + 1, str_text(after));
	}
}

/* Another value for any setting of any object; the line where the file has it, 0 = it has not. */
static int
change_any(struct model *m)
{
	static const char *const values[] = { "7",	     "leaving", "10.1.1.1", "x",  "4 GiB",
					      "10.3.0.0/16", "quorum",	"yes",	    "/x", "" };

	for (;;) {
		const struct field *f = &fields[any(nfields)];
		size_t n = section_count(m, f->section);
		void *object = n ? section_at(m, f->section, any(n)) : NULL;
		const char *name = object ? section_title(f->section, object) : "";

		if (!object || f->title || f->prefix ||
		    field_set(f, m, object, values[any(sizeof values / sizeof *values)], NULL))
			continue;
		model_mended(m, f, name);
		for (size_t i = 0; i < m->mentions.n; i++)
			if (m->mentions.at[i].section == (int)f->section &&
			    !strcmp(m->mentions.at[i].name, name) &&
			    !strcmp(m->mentions.at[i].key, f->key))
				return m->mentions.at[i].line;
		return 0;
	}
}

static void
check_file(const char *path, const struct str *text, bool change, size_t *refused)
{
	CLEAN_STR after = STR_INIT(FILE_BYTES);
	struct err err = { 0 };
	struct model m;
	int line = 0, code;

	assert_int_equal(file_write(path, str_text(text), text->len, 0600, NULL), 0);
	said_clear();
	model_init(&m);
	inventory_read(&m, path, on_note, NULL);
	if (change)
		line = change_any(&m);
	code = inventory_write_draft(&m, path, &err);
	assert_int_equal(file_read(path, &after, NULL), 0);
	if (code) {
		++*refused;
		assert_true(err.what[0] && err.hint[0]);
		assert_int_equal(after.len, text->len);
		assert_memory_equal(str_text(&after), str_text(text), text->len);
	} else {
		check_kept(text, &after, line);
	}
	model_done(&m);
}

static void
test_no_line_is_lost(void **state)
{
	CLEANUP(freep) char *path = xasprintf("%s/any.ini", folder);
	size_t refused = 0;

	(void)state;
	for (int i = 0; i < ROUNDS; i++) {
		CLEAN_STR text = STR_INIT(FILE_BYTES);

		make_file(&text);
		if (ini_refuse(str_text(&text), text.len, &(struct notes){ 0 })) {
			size_t not_utf8 = 0;

			check_file(path, &text, i % 4, &not_utf8);
			assert_int_equal(not_utf8, 1);
		} else {
			check_file(path, &text, i % 4, &refused);
		}
	}
	/* refusing everything would lose nothing either */
	print_message("# %zu of %d refused\n", refused, ROUNDS);
	assert_in_range(refused, 0, ROUNDS / 50);
	assert_int_equal(unlink(path), 0);
}

/* What no line of can be read is not written at all, and one sentence says why. */
static void
test_utf16_is_refused(void **state)
{
	CLEANUP(freep) char *path = xasprintf("%s/wide.ini", folder);

	(void)state;
	for (int variant = 0; variant < 4; variant++) {
		CLEAN_STR text = STR_INIT(FILE_BYTES);
		size_t refused = 0;
		bool big = variant & 1;

		if (variant & 2)
			str_add(&text, big ? "\xfe\xff" : "\xff\xfe");
		for (const char *s = good; *s; s++) {
			if (big)
				str_addc(&text, '\0');
			str_addc(&text, *s);
			if (!big)
				str_addc(&text, '\0');
		}
		check_file(path, &text, true, &refused);
		assert_int_equal(refused, 1);
		assert_string_equal(str_text(&said), "1: this line is not UTF-8\n");
	}
	assert_int_equal(unlink(path), 0);
}

/* ---- another program writes meanwhile ---- */

static void
set(struct model *m, const char *id, const char *name, const char *text)
{
	const struct field *f = field_find(id);
	struct err err = { 0 };

	if (field_set(f, m, field_object(m, f->section, name), text, &err))
		fail_msg("%s: %s", id, err.what);
}

static void
replace(const char *path, const char *line, const char *with)
{
	CLEAN_STR text = STR_INIT(FILE_BYTES);

	assert_int_equal(file_read(path, &text, NULL), 0);
	assert_non_null(strstr(str_text(&text), line));
	word_change(&text, line, with);
	assert_int_equal(file_write(path, str_text(&text), text.len, 0600, NULL), 0);
}

static void
test_others_changes_are_seen(void **state)
{
	CLEANUP(freep) char *path = file_with("both.ini", good);
	CLEAN_STR told = STR_INIT(FILE_BYTES), after = STR_INIT(FILE_BYTES), wanted = STR_INIT(FILE_BYTES);
	struct err err = { 0 };
	struct model m;

	(void)state;
	said_clear();
	model_init(&m);
	assert_int_equal(inventory_read(&m, path, on_note, NULL), 0);
	set(&m, "lun.size", "vm", "8 GiB");
	set(&m, "vm.memory", "seven", "1 GiB");
	assert_int_equal(field_set_nic(model_node(&m, "hv-1"), "eth3", "storage", NULL), 0);
	replace(path, "size = 4 GiB", "# larger\nsize = 6 GiB");
	replace(path, "[node hv-2]\n", "[node hv-2]\nssh.port = 2222\n");
	replace(path, "nic.eth2 = storage 10.10.20.101/24", "nic.eth2 = storage 10.10.20.111/24");

	assert_int_equal(inventory_write_draft(&m, path, &err), -ESTALE);
	assert_true(err.what[0] && err.hint[0]);
	assert_int_equal(inventory_merge(&m, path, on_note, NULL, &told, &err), 0);
	assert_string_equal(str_text(&told), "[lun vm] size: the file now has '6 GiB'; your value is kept\n");
	assert_int_equal(model_node(&m, "hv-2")->ssh.port, 2222);
	assert_int_equal(inventory_write_draft(&m, path, &err), 0);

	str_add(&wanted, good);
	word_change(&wanted, "size = 4 GiB", "# larger\nsize = 8 GiB");
	word_change(&wanted, "[node hv-2]\n", "[node hv-2]\nssh.port = 2222\n");
	word_change(&wanted, "nic.eth2 = storage 10.10.20.101/24",
		    "nic.eth2 = storage 10.10.20.111/24\nnic.eth3 = storage");
	str_add(&wanted, "memory = 1 GiB\n");
	assert_int_equal(file_read(path, &after, NULL), 0);
	assert_string_equal(str_text(&after), str_text(&wanted));
	model_done(&m);
	assert_int_equal(unlink(path), 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_no_line_is_lost),
		cmocka_unit_test(test_utf16_is_refused),
		cmocka_unit_test(test_others_changes_are_seen),
	};

	return cmocka_run_group_tests(tests, folder_make, folder_drop);
}
