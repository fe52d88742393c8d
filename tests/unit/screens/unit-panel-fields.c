/* Finds the fields of every panel by itself, and types long, short, accented and wrong values into
 * each, after every order of up to two choices. It then compares the panel, the file and the
 * preview. It also fails each step of a build in turn, opens the wizard again, and goes on.
 * It takes a sample by SEED; with SWEEP=1 it takes all. */
#include "tests/support/unit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/paths.h"
#include "base/proc.h"
#include "screens/panels/page.h"
#include "screens/settings/priv.h"
#include "tests/unit/screens/panel-bed.h"
#include "tests/unit/screens/panel-driver.h"
#include "tui/formpriv.h"

enum { PATH_STEPS = 2, PAGES_MAX = 32, PAGES_SHARE = 3, HUGE_BYTES = 5000, FILE_BYTES = 1 << 20 };

#define TWENTY "abcdefghijklmnopqrst"
#define HUNDRED TWENTY TWENTY TWENTY TWENTY TWENTY

static const char *const values[] = {
	"e", "7", "E:", "ops", "2 Go", "Asia/Tokyo", "192.168.1.77", "172.20.5.77", "10.10.20.177",
	"172.20.9.0/24", "\\\\files\\witness", "admin:~/.ssh/id_ed25519.pub",
	"iqn.2004-04.com.qnap:ts-873a.iscsi.the-virtual-machines-of-the-second-floor.5e1a7e",
	"a-rather-long-name.of-a-department.in-a-large.example.org",
	"/srv/the-images-of-all-virtual-machines/that-were-ever-made-here/debian-13.qcow2",
	"D:\\The images of all virtual machines\\that were ever made here\\server.vhdx",
	HUNDRED HUNDRED HUNDRED,
	"Été-2026", "/srv/données/été.iso", "no way!", "1.2.3", "-5", "1,024 MiB", "$(id) # x",
};
enum { VALUES = sizeof values / sizeof *values, VALUES_SAMPLED = 4, VALUES_STRIDE = 5 };
_Static_assert(VALUES % VALUES_STRIDE, "the stride must reach every value");

struct path {
	struct shown steps[PATH_STEPS];
	size_t n;
};

struct trial {
	size_t page;
	struct path path;
	struct all_shown choices; /* that are offered after the path */
	struct all_shown typed;   /* and accepted */
};

static size_t accepted, refused, compared, previewed;

/* ---- one value ---- */

static bool
means_the_same(const char *typed, const char *shown)
{
	uint64_t a, b;

	if (size_parse(typed, &a) && size_parse(shown, &b))
		return a == b;
	if (!strcmp(typed, "E:") || !strcmp(typed, "e"))
		return strcasestr(shown, "e");
	return strstr(shown, typed); /* an OU is completed */
}

static void
refusal_judge(const char *id, const char *text, const char *before)
{
	struct chapters *s = driver_panels();
	const struct form_field *f = driver_field(id);
	const struct form_state *state = &driver_form()->state[f - driver_form()->fields];
	bool by_limit = f->max_bytes && strlen(text) > f->max_bytes;

	refused++;
	if (strlen(text) <= FORM_TEXT_MAX && strcmp(editor_text(&state->editors.at[0]), text) != 0)
		driver_fault("%s: the refused '%.40s' is no longer in its field", id, text);
	if (strcmp(driver_value(f), before) != 0)
		driver_fault("%s: the refused '%.40s' has changed the value", id, text);
	if (!driver_shows_words(state->mistake.what))
		driver_fault("%s: '%s' is not on the screen", id, state->mistake.what);
	if (by_limit && f->type != FORM_SECRET && !f->set(f, text, &(struct err){ 0 }))
		driver_fault("%s: only its limit of %zu bytes refuses '%.40s'", id, f->max_bytes,
			     text);
	if (driver_form() == &s->form)
		app_key(s->w->app, KEYC_ESC);
	else /* Esc would close the dialog */
		driver_type(id, before);
}

/* Returns whether it was accepted. */
static bool
value_type(const char *id, const char *text)
{
	const struct form_field *f = driver_field(id);
	CLEANUP(freep) char *before = xstrdup(driver_value(f));
	bool secret = f->type == FORM_SECRET;
	size_t index = (size_t)(f - driver_form()->fields);

	driver_type(id, text);
	if (driver_form()->state[index].mistake.code) {
		refusal_judge(id, text, before);
		return false;
	}
	accepted++;
	f = driver_field(id);
	if (f && !secret && !means_the_same(text, driver_value(f)))
		driver_fault("%s: '%.40s' has become '%.60s'", id, text, driver_value(f));
	return true;
}

/* Its present value with one number raised, or else with one more letter. */
static bool
neighbour_type(const char *id)
{
	CLEANUP(freep) char *now = xstrdup(driver_value(driver_field(id)));
	CLEANUP(freep) char *longer = xasprintf("%sx", now);

	for (char *digit = now + strlen(now); digit-- > now;) {
		if (*digit < '0' || *digit > '8')
			continue;
		++*digit;
		if (value_type(id, now))
			return true;
		--*digit;
	}
	return value_type(id, longer);
}

static const char *
hypervisor_name(void)
{
	const struct model *m = &driver_panels()->w->ws.model;

	return m->nodes.at[m->nodes.n - 1].name;
}

static void
field_try(struct trial *t, const char *id)
{
	static char huge[HUGE_BYTES + 1];
	CLEANUP(freep) char *first_value = xstrdup(driver_value(driver_field(id)));
	size_t first = driver_random(VALUES), good = neighbour_type(id);

	memset(huge, 'x', HUGE_BYTES);
	if (value_type(id, huge))
		driver_fault("%s takes %d bytes", id, HUGE_BYTES);
	for (size_t i = 0; i < VALUES && driver_field_is_open(id); i++)
		if (!good || i < VALUES_SAMPLED || driver_sweeps())
			good += value_type(id, values[(first + i * VALUES_STRIDE) % VALUES]);
	if (!good)
		good = value_type(id, hypervisor_name()) ||
		       (*first_value && value_type(id, first_value));
	if (!good)
		driver_fault("%s takes none of the values", id);
	driver_expect_shown(&t->typed, false, "after typing into another field");
	if (good && driver_field(id) && driver_field(id)->type != FORM_SECRET)
		shown_add(&t->typed, id, driver_value(driver_field(id)));
}

/* ---- the panel, the file and the preview ---- */

static bool
model_has(const struct model *m, const char *value)
{
	uint64_t a, b;

	for (const struct field *f = fields; f < fields + nfields; f++)
		for (size_t i = 0; i < section_count(m, f->section); i++) {
			CLEAN_STR text = STR_INIT(FORM_VALUE_MAX);

			field_get(f, section_at(m, f->section, i), &text);
			if (!strcmp(str_text(&text), value) ||
			    (!strcmp(str_text(&text), "E") && word_in("e E:", value)) ||
			    (size_parse(value, &a) && size_parse(str_text(&text), &b) && a == b))
				return true;
		}
	return false;
}

static void
models_compare(const struct model *file, const struct model *previewed_model)
{
	for (const struct field *f = fields; f < fields + nfields; f++) {
		size_t n = section_count(file, f->section);
		bool same = n == section_count(previewed_model, f->section);

		for (size_t i = 0; same && i < n; i++)
			same = field_equal(f, section_at(file, f->section, i),
					   section_at(previewed_model, f->section, i));
		if (!same && f != field_find("cluster.iqn_prefix")) /* the pins may have that */
			driver_fault("the preview's %s.%s is not the file's",
				     section_names[f->section], f->key);
	}
}

static void
file_compare(const struct trial *t, const struct model *preview)
{
	CLEANUP(model_done) struct model m = { 0 };
	struct err err = { 0 };
	const struct shown *one;

	model_init(&m);
	if (panel_services.inventory_read(&m, bed_file(), note_keep_first, &err))
		return driver_fault("the file does not load: %s", err.what);
	compared++;
	vec_each(one, &t->typed)
		if (!model_has(&m, one->value))
			driver_fault("%s: the file lacks '%s'", one->id, one->value);
	if (preview)
		models_compare(&m, preview);
	previewed += preview != NULL;
}

/* Values that do not fit together may keep the panel from going on, but not silently. */
static void
panel_finish(struct trial *t)
{
	struct chapters *s = driver_panels();
	struct all_shown before = { 0 };

	driver_shown(&before);
	driver_press(ON_MIDDLE);
	if (driver_previews()) {
		file_compare(t, bed_previewed(app_top(s->w->app)));
	} else if (!panel_is_extra(s) && !driver_complains()) {
		file_compare(t, NULL);
	} else if (!driver_complains()) {
		driver_fault("there is neither a preview nor a reason");
	}
	driver_return();
	driver_expect_shown(&before, true, "after the preview");
	shown_free(&before);
}

/* ---- every order of choices ---- */

static void
locks_judge(void)
{
	const struct chapters *s = driver_panels();
	bool locked = false, said = false;

	for (size_t i = 0; i < s->form.nfields; i++)
		if (s->fields[i].read_only && form_is_there(&s->form, i)) {
			locked = true;
			said |= s->fields[i].locked != NULL;
		}
	if (locked && !said && !panel_is_extra(driver_panels()))
		driver_fault("fields are locked without a reason");
}

/* Returns whether the panel has a text to type. */
static bool
choices_find(struct all_shown *out)
{
	const struct chapters *s = driver_panels();
	bool types = false;

	locks_judge();
	for (const struct form_field *f = s->fields; f < s->fields + s->form.nfields; f++) {
		if (driver_field(f->id) != f || f->read_only)
			continue;
		types |= form_has_editor(f);
		for (int i = 0; f->type == FORM_CHOICE && !f->enter && i < form_choices(f); i++)
			shown_add(out, f->id, f->choices[i]);
	}
	return types;
}

static void
trial_play(void *trial)
{
	struct trial *t = trial;
	struct chapters *s = driver_panels();

	driver_go(t->page);
	for (size_t i = 0; i < t->path.n; i++)
		driver_choose(t->path.steps[i].id, t->path.steps[i].value);
	choices_find(&t->choices);
	for (size_t i = 0; i < s->form.nfields; i++) {
		CLEANUP(freep) char *id = s->fields[i].id ? xstrdup(s->fields[i].id) : NULL;

		if (form_is_there(&s->form, i) && driver_field_is_open(id) &&
		    form_has_editor(&s->fields[i]))
			field_try(t, id);
	}
	if (t->typed.n)
		panel_finish(t);
}

/* A sweep goes on with every choice that this path leads to. */
static void
path_try(const struct scene *scene, size_t page, const struct path *path)
{
	struct trial t = { .page = page, .path = *path };
	CLEAN_STR where = STR_INIT(FORM_VALUE_MAX);

	str_addf(&where, "panel %zu", page + 1);
	for (size_t i = 0; i < path->n; i++)
		str_addf(&where, ", %s = %s", path->steps[i].id, path->steps[i].value);
	driver_restore();
	driver_run(scene, NULL, where.s, trial_play, &t);
	for (size_t i = 0; driver_sweeps() && path->n < PATH_STEPS && i < t.choices.n; i++) {
		struct path longer = *path;

		longer.steps[longer.n++] = t.choices.at[i];
		path_try(scene, page, &longer);
	}
	shown_free(&t.choices);
	shown_free(&t.typed);
}

/* What each panel offers on arrival. */
struct arrival {
	size_t pages;
	bool types[PAGES_MAX];
	struct all_shown choices[PAGES_MAX];
};

static void
arrival_find(void *arrival)
{
	struct arrival *a = arrival;

	for (a->pages = 0; a->pages < panel_pages(driver_panels()); a->pages++) {
		driver_go(a->pages);
		a->types[a->pages] = choices_find(&a->choices[a->pages]);
	}
}

/* A sample has one path for each panel, and most scenes take only a share of the panels. */
static void
panels_try(const struct scene *scene)
{
	struct arrival a = { 0 };
	size_t turn = driver_random(PAGES_SHARE);

	driver_run(scene, NULL, "on arrival", arrival_find, &a);
	for (size_t page = 0; page < a.pages; page++) {
		const struct all_shown *choices = &a.choices[page];
		struct path path = { .n = 0 };

		while (!driver_sweeps() && choices->n && path.n < PATH_STEPS)
			path.steps[path.n++] = choices->at[driver_random(choices->n)];
		if ((a.types[page] || choices->n) &&
		    (driver_sweeps() || scene->sample != SAMPLE_SOME || turn++ % PAGES_SHARE == 0))
			path_try(scene, page, &path);
		shown_free(&a.choices[page]);
	}
}

static void
every_field(void **state)
{
	const struct scene *scene = *state;

	accepted = refused = compared = previewed = 0;
	driver_prepare(scene);
	panels_try(scene);
	print_message("# %zu values accepted, %zu refused; %zu files and %zu previews compared\n",
		      accepted, refused, compared, previewed);
	assert_int_equal(driver_faults(), 0);
	assert_true(accepted && refused && compared);
}

/* ---- the machines ---- */

static void
machine_edit(void *trial)
{
	struct trial *t = trial;
	struct app *app = driver_panels()->w->app;
	const char *id = t->path.steps[0].id;

	driver_go(0);
	driver_keys("field machine = %s\nkey Enter", hypervisor_name());
	struct form *f = &((struct settings *)app_top(app))->form;

	driver_form_use(f);
	for (size_t i = 0; !id && i < f->nfields; i++)
		if (form_has_editor(&f->fields[i]))
			shown_add(&t->choices, f->fields[i].id, "");
	if (id)
		field_try(t, id);
	driver_form_use(NULL);
	driver_keys("key F12\nwait settled");
	if (app_top(app) == &driver_panels()->screen)
		file_compare(t, NULL);
	else
		driver_fault("the dialog does not end");
	driver_return();
}

/* The first run only finds the fields. */
static void
every_machine_field(void **state)
{
	struct trial all = { 0 };
	const struct shown *one;

	driver_prepare(*state);
	driver_run(*state, NULL, "the machine dialog", machine_edit, &all);
	assert_true(all.choices.n > 1);
	vec_each(one, &all.choices) {
		struct trial t = { .path.steps = { *one } };

		driver_restore();
		driver_run(*state, NULL, one->id, machine_edit, &t);
		shown_free(&t.typed);
	}
	shown_free(&all.choices);
	assert_int_equal(driver_faults(), 0);
}

/* The simulated world's button copies a node, so the survey's form is opened directly. */
static void
machine_survey(void *unused)
{
	CLEAN_STR before = STR_INIT(FILE_BYTES), after = STR_INIT(FILE_BYTES);

	(void)unused;
	driver_build();
	file_read(bed_file(), &before, NULL);
	driver_go(0);
	screen_add_machines(driver_panels()->w);
	driver_keys("field addresses = kvm-z=192.168.1.77\nkey F12\nwait 5 s\nwait idle");
	if (!driver_previews() || !model_node(&driver_panels()->w->ws.model, "kvm-z"))
		driver_fault("the new machine is not previewed");
	driver_return();
	file_read(bed_file(), &after, NULL);
	if (strcmp(before.s, after.s) != 0)
		driver_fault("Back has not restored the file");
}

static void
back_takes_a_new_machine_out(void **state)
{
	const char *const surveyed_nics[] = { "sed", "-i", "s/ens1f0/eno3/", bed_file(), NULL };
	CLEAN_STR out = STR_INIT(FILE_BYTES);

	driver_prepare(*state);
	assert_int_equal(proc_run(surveyed_nics, NULL, &out, 10000, NULL), 0);
	driver_run(*state, NULL, "Add", machine_survey, NULL);
	assert_int_equal(driver_faults(), 0);
}

/* ---- every step fails ---- */

struct attempt {
	struct all_shown changed; /* the steps of a run without faults */
	struct all_shown values;  /* of the panel at which the build stopped */
	size_t stopped_at;
};

static void
steps_find(void *attempt)
{
	struct attempt *a = attempt;
	struct task *const *t;

	driver_build();
	vec_each(t, &driver_panels()->w->ws.plan->tasks)
		if ((*t)->state == TASK_CHANGED && !shown_find(&a->changed, (*t)->step->id))
			shown_add(&a->changed, (*t)->step->id, "");
}

static void
attempt_fail(void *attempt)
{
	struct attempt *a = attempt;
	struct chapters *s = driver_panels();

	driver_build();
	if (panel_word(s, s->page) != VIEW_FAILED)
		driver_fault("the run ends on panel %zu, which has not failed", s->page + 1);
	a->stopped_at = s->page;
	driver_shown(&a->values);
}

static void
attempt_resume(void *attempt)
{
	struct attempt *a = attempt;

	driver_go(a->stopped_at);
	driver_expect_shown(&a->values, false, "after opening the wizard again");
	driver_build();
	driver_keys("key F5\nwait idle");
	if (panel_first_unfinished(driver_panels()) < driver_panels()->w->view->chapters.n)
		driver_fault("chapter %zu is unfinished",
			     panel_first_unfinished(driver_panels()) + 1);
}

static void
every_step_fails(void **state)
{
	const struct scene *scene = *state;
	struct attempt a = { 0 };

	driver_prepare(scene);
	driver_run(scene, NULL, "without faults", steps_find, &a);
	assert_true(a.changed.n > 0);
	for (size_t i = 0; i < (driver_sweeps() ? a.changed.n : 1); i++) {
		size_t at = driver_sweeps() ? i : driver_random(a.changed.n);
		const char *step = a.changed.at[at].id;
		CLEANUP(freep) char *fault = xasprintf("fail %s apply", step);

		driver_restore();
		driver_run(scene, fault, fault, attempt_fail, &a);
		driver_run(scene, NULL, fault, attempt_resume, &a);
		shown_free(&a.values);
	}
	shown_free(&a.changed);
	assert_int_equal(driver_faults(), 0);
}

/* ---- a save fails ---- */

static void
save_fail(void *unused)
{
	CLEAN_STR text = STR_INIT(FILE_BYTES);
	struct all_shown typed = { 0 };

	(void)unused;
	driver_keys("field name = atlas\nfield timezone = UTC");
	driver_shown(&typed);
	file_read(bed_file(), &text, NULL);
	remove(bed_file());
	driver_keys("key PgDn\nwait text cannot write\nkey Esc F10\n"
		    "wait text unsaved changes\nkey Esc");
	driver_expect_shown(&typed, true, "after a failed save");
	str_add(&text, "# by another program\n");
	file_write(bed_file(), text.s, text.len, 0644, NULL);
	chapters_reread(driver_panels()->w);
	driver_keys("wait idle");
	driver_expect_shown(&typed, true, "after the file was read again");
	str_add(&text, "# and once more\n");
	file_write(bed_file(), text.s, text.len, 0644, NULL);
	driver_keys("key PgDn\nwait idle");
	shown_free(&typed);
}

static void
the_draft_is_kept(void **state)
{
	CLEAN_STR text = STR_INIT(FILE_BYTES);

	driver_prepare(*state);
	driver_run(*state, NULL, "saving", save_fail, NULL);
	assert_int_equal(driver_faults(), 0);
	assert_int_equal(file_read(bed_file(), &text, NULL), 0);
	assert_non_null(strstr(text.s, "name = atlas\n"));
	assert_non_null(strstr(text.s, "timezone = UTC\n"));
	assert_non_null(strstr(text.s, "# by another program\n# and once more\n"));
}

#define SCENE(test, name, file, ...) \
	{ #test ": " name, test, NULL, driver_teardown, \
	  &(struct scene){ .example = file, __VA_ARGS__ } }

int
main(void)
{
	const struct CMUnitTest all[] = {
		SCENE(every_field, "simulated", "tutorial", WORLD_SIMULATED, .sample = SAMPLE_ALL),
		SCENE(every_field, "real, with a NAS", "small-site", WORLD_REAL),
		SCENE(every_field, "real, Hyper-V", "hyperv", WORLD_REAL),
		SCENE(every_field, "real, Hyper-V, French", "hyperv", WORLD_REAL,
		      .sample = SAMPLE_NONE, .lang = "fr"),
		SCENE(every_field, "real, built", "tutorial", WORLD_REAL, true, SAMPLE_ALL),
		SCENE(every_field, "Hyper-V, built", "hyperv", WORLD_SIMULATED, true, SAMPLE_NONE),
		SCENE(every_field, "French, built", "small-site", WORLD_SIMULATED, true,
		      SAMPLE_NONE, "fr"),
		SCENE(every_machine_field, "Linux", "tutorial", WORLD_SIMULATED,
		      .sample = SAMPLE_NONE),
		SCENE(every_machine_field, "Hyper-V, French", "hyperv", WORLD_REAL,
		      .sample = SAMPLE_NONE, .lang = "fr"),
		SCENE(every_step_fails, "a build", "tutorial", WORLD_SIMULATED,
		      .sample = SAMPLE_NONE),
		SCENE(every_step_fails, "a build on Hyper-V", "hyperv", WORLD_SIMULATED),
		SCENE(back_takes_a_new_machine_out, "built", "small-site", WORLD_SIMULATED),
		SCENE(the_draft_is_kept, "real", "tutorial", WORLD_REAL),
	};
	struct CMUnitTest tests[sizeof all / sizeof *all];
	size_t n = 0;

	for (size_t i = 0; i < sizeof all / sizeof *all; i++)
		if (driver_sweeps() || getenv("CASE") ||
		    ((const struct scene *)all[i].initial_state)->sample != SAMPLE_NONE)
			tests[n++] = all[i];
	setvbuf(stdout, NULL, _IOLBF, 0);
	if (getenv("CASE"))
		cmocka_set_test_filter(getenv("CASE"));
	return _cmocka_run_group_tests("panels", tests, n, NULL, NULL);
}
