/* What a drill measures: gaps in streams of probes, confirmed writes, medians. */
#include "tests/support/unit.h"

#include <stdio.h>
#include "engine/drill/measure.h"

static void
sample_add(struct gaps *g, uint64_t seq, bool lost)
{
	struct ping_sample s = { seq, (int64_t)seq * 100, lost ? PING_LOST : 500 };

	gaps_add(g, &s);
}

/* The longest time between two neighbours among the answered, with one lost in between. */
static int64_t
longest_by_hand(const bool *lost, size_t n)
{
	int64_t longest = 0;

	for (size_t i = 0; i < n; i++) {
		size_t k = i + 1;

		if (lost[i] && i)
			continue;
		while (k < n && lost[k])
			k++;
		if (k == n)
			k = n - 1;
		bool between = lost[i];
		for (size_t j = i + 1; j < k; j++)
			between |= lost[j];
		between |= lost[k];
		if (between && (int64_t)(k - i) * 100 > longest)
			longest = (int64_t)(k - i) * 100;
	}
	return longest;
}

static void
test_gaps_any_stream(void **state)
{
	(void)state;
	for (int round = 0; round < 2000; round++) {
		size_t n = 1 + unit_random() % 60;
		unsigned odds = 1 + unit_random() % 9;
		bool lost[64];
		struct gaps g;

		gaps_init(&g);
		for (size_t i = 0; i < n; i++) {
			lost[i] = unit_random() % 10 < odds;
			sample_add(&g, i, lost[i]);
		}
		assert_int_equal(gaps_longest(&g), longest_by_hand(lost, n));
		assert_int_equal(g.sent, n);
	}
}

static void
test_gaps_known(void **state)
{
	struct gaps g;

	(void)state;
	gaps_init(&g);
	assert_int_equal(gaps_longest(&g), 0);
	for (uint64_t i = 0; i < 100; i++)
		sample_add(&g, i, i >= 30 && i < 50);
	assert_int_equal(gaps_longest(&g), 2100);
	assert_int_equal(g.from_ms, 2900);
	assert_int_equal(g.to_ms, 5000);
	assert_int_equal(g.longest_lost, 20);
	assert_int_equal(g.tail, 50);
	assert_int_equal(gaps_open(&g), 0);
	for (uint64_t i = 100; i < 140; i++)
		sample_add(&g, i, true);
	assert_int_equal(gaps_open(&g), 4000);
	assert_int_equal(gaps_longest(&g), 4000);
}

static void
promise(struct promises *p, const char *nonce, uint64_t number, unsigned connection)
{
	struct ping_number n = { .said.number = number, .connection = connection };

	snprintf(n.said.nonce, sizeof n.said.nonce, "%s", nonce);
	promises_add(p, &n);
}

static void
test_promises(void **state)
{
	struct promises p = { 0 };

	(void)state;
	promise(&p, "aa", 1, 1);
	promise(&p, "aa", 2, 1);
	promise(&p, "bb", 5, 2);
	assert_int_equal(p.lost, 0);
	assert_int_equal(p.nonces, 2);
	assert_false(p.returned);
	promise(&p, "cc", 4, 2);
	assert_int_equal(p.lost, 2); /* 4 and 5 had been acknowledged */
	promise(&p, "bb", 6, 2);
	assert_true(p.returned);
	promises_done(&p);
}

static void
test_guest_lines(void **state)
{
	struct guest_number n;

	(void)state;
	assert_true(guest_parse("N 0123abcd 17", &n));
	assert_string_equal(n.nonce, "0123abcd");
	assert_int_equal(n.number, 17);
	assert_false(guest_parse("N 0123abcd ", &n));
	assert_false(guest_parse("N  17", &n));
	assert_false(guest_parse("N 0123ABCD 17", &n));
	assert_false(guest_parse("N 0123456789abcdef0123456789abcdef0 1", &n));
	assert_false(guest_parse("N ab 99999999999999999999", &n));
	assert_false(guest_parse("", &n));
}

static void
test_median(void **state)
{
	int64_t odd[] = { 9, 1, 5 }, even[] = { 4, 1, 9, 2 };

	(void)state;
	assert_int_equal(median_ms(odd, 3), 5);
	assert_int_equal(median_ms(even, 4), 3);
	assert_int_equal(median_ms(NULL, 0), 0);
}

int
main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_gaps_any_stream),
		cmocka_unit_test(test_gaps_known),
		cmocka_unit_test(test_promises),
		cmocka_unit_test(test_guest_lines),
		cmocka_unit_test(test_median),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
