/* Drives the wizard key by key: see panel-driver.h. */
#include "tests/unit/screens/panel-driver.h"

#include "tests/support/unit.h"

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/proc.h"
#include "base/scriptversion.h"
#include "tests/unit/screens/panel-bed.h"
#include "tui/formpriv.h"
#include "tui/select.h"
#include "tui/shot.h"

enum { SCRIPT_BYTES = 1 << 16, WORDS_BYTES = 20 };
enum { WAIT_MS = 180 * 1000, DIALOGS_MAX = 8, SCREENS_MAX = 3, CATALOGUE_BYTES = 8 << 20 };

static struct {
	struct wizard *w;
	struct form *form;
	const char *where;
	void (*play)(void *ctx);
	void *ctx;
	size_t faults;
	unsigned seed;
} driver;

void
shown_add(struct all_shown *all, const char *id, const char *value)
{
	vec_push(all, ((struct shown){ xstrdup(id), xstrdup(value) }));
}

const struct shown *
shown_find(const struct all_shown *all, const char *id)
{
	const struct shown *one;

	vec_each(one, all)
		if (!strcmp(one->id, id))
			return one;
	return NULL;
}

void
shown_free(struct all_shown *all)
{
	for (size_t i = 0; i < all->n; i++) {
		free(all->at[i].id);
		free(all->at[i].value);
	}
	vec_free(all);
}

/* ---- the screen ---- */

static void
screen_add(struct str *out)
{
	app_refresh(driver.w->app);
	app_frame(driver.w->app);
	for (int y = 0; y < paint_screen().h; y++) {
		str_add(out, "# ");
		paint_row_text(y, out);
		str_addc(out, '\n');
	}
}

static bool
driver_shows_text(const char *text)
{
	CLEAN_STR screen = STR_INIT(SCRIPT_BYTES);

	screen_add(&screen);
	return strstr(screen.s, text);
}

bool
driver_shows_words(const char *text)
{
	size_t n = strcspn(text, " ");
	CLEANUP(freep) char *words = xstrndup(text, n < WORDS_BYTES ? n : WORDS_BYTES);

	return driver_shows_text(words);
}

void
driver_fault(const char *fmt, ...)
{
	CLEAN_STR screen = STR_INIT(SCRIPT_BYTES);
	va_list ap;

	printf("# %s: ", driver.where);
	va_start(ap, fmt);
	vprintf(fmt, ap);
	va_end(ap);
	if (driver.faults++ < SCREENS_MAX)
		screen_add(&screen);
	printf("\n%s", str_text(&screen));
}

size_t
driver_faults(void)
{
	return driver.faults;
}

/* ---- keys ---- */

static bool
holds(void *w, const char *condition)
{
	return wizard_script_holds(w, "idle") ||
	       (!strcmp(condition, "settled") && wizard_script_holds(w, "asking"));
}

void
driver_keys(const char *fmt, ...)
{
	static const char *const conditions[] = { "idle", "settled", NULL };
	const struct shot_setup setup = {
		.conditions = conditions, .holds = holds, .ctx = driver.w, .out = stdout,
		.wait_ms = WAIT_MS,
	};
	CLEANUP(freep) char *text = NULL;
	struct err err = { 0 };
	va_list ap;

	va_start(ap, fmt);
	if (vasprintf(&text, fmt, ap) < 0)
		abort();
	va_end(ap);
	CLEANUP(freep) char *script = xasprintf("version %d\n%s\n", SCRIPT_VERSION, text);
	struct shot *s = shot_parse("keys", script, &setup, &err);

	if (!s || shot_play(s, driver.w->app, &err))
		driver_fault("%s", err.what);
	shot_free(s);
}

struct chapters *
driver_panels(void)
{
	return (struct chapters *)driver.w->chapters;
}

void
driver_form_use(struct form *f)
{
	driver.form = f;
}

struct form *
driver_form(void)
{
	return driver.form ? driver.form : &driver_panels()->form;
}

static bool
is_covered(void)
{
	return app_top(driver.w->app) != driver.w->chapters;
}

bool
driver_previews(void)
{
	return is_covered() && driver_shows_text(_("Planned changes"));
}

bool
driver_complains(void)
{
	const struct chapters *s = driver_panels();
	bool any = is_covered() || (s->outcome.known && s->outcome.text.len);

	for (size_t i = 0; i < s->form.nfields; i++)
		any |= s->form.state[i].mistake.code != 0;
	return any;
}

void
driver_return(void)
{
	for (int i = 0; i < DIALOGS_MAX && (is_covered() || !driver_panels()->in_list); i++)
		driver_keys("key %s\nwait idle", is_covered() ? "Esc" : "F8");
}

void
driver_go(size_t page)
{
	driver_keys("select %s\nwait idle", page_id(driver_panels(), page));
}

/* One key marks the field as typed. The text goes to its editor at once, which is much faster. */
void
driver_type(const char *id, const char *text)
{
	struct form *f = driver_form();

	form_focus_on(f, id);
	if (f->clicked)
		f->clicked(f->ctx);
	app_key(driver.w->app, 'U' & 0x1f);
	app_key(driver.w->app, '0');
	app_key(driver.w->app, 'U' & 0x1f);
	editor_paste(&f->state[f->focus].editors.at[0], text, strlen(text));
	app_key(driver.w->app, KEYC_TAB);
}

void
driver_choose(const char *id, const char *choice)
{
	select_field(driver.w->app, id, choice, &(struct err){ 0 });
	driver_keys("wait idle");
	driver_return();
	form_set_mistake(&driver_panels()->form, id, NULL, NULL);
}

/* As a click does. */
void
driver_press(enum panel_focus button)
{
	if (!panel_form_commit(driver_panels(), false))
		return;
	driver_panels()->focus = button;
	driver_keys("key Enter\nwait settled\nwait 1 s\nwait settled");
	if (wizard_script_holds(driver.w, "asking"))
		driver_accept();
}

static bool
is_secret_asked(void)
{
	const struct screen *top = app_top(driver.w->app);

	return top->ops->editing && top->ops->editing(app_top(driver.w->app));
}

void
driver_accept(void)
{
	if (driver_previews())
		driver_keys("key F12 Enter\nwait settled");
	for (int i = 0; i < DIALOGS_MAX && wizard_script_holds(driver.w, "asking"); i++)
		driver_keys("%s\nkey Enter\nwait settled",
			    is_secret_asked() ? "type Secret-42-abcd" : "wait 1 s");
	driver_keys("wait idle");
}

void
driver_build(void)
{
	driver_keys("key F12\nwait settled");
	driver_accept();
}

/* ---- fields ---- */

const struct form_field *
driver_field(const char *id)
{
	const struct form *f = driver_form();

	panel_form_update(driver_panels());
	for (size_t i = 0; id && i < f->nfields; i++)
		if (f->fields[i].id && !strcmp(f->fields[i].id, id) && form_is_there(f, i))
			return &f->fields[i];
	return NULL;
}

bool
driver_field_is_open(const char *id)
{
	return driver_field(id) && !driver_field(id)->read_only;
}

const char *
driver_value(const struct form_field *f)
{
	static char value[FORM_VALUE_MAX];
	CLEAN_STR text = STR_INIT(sizeof value - 1);

	form_value(f, &text);
	str_put(value, sizeof value, str_text(&text));
	return value;
}

void
driver_shown(struct all_shown *out)
{
	const struct chapters *s = driver_panels();

	for (const struct form_field *f = s->fields; f < s->fields + s->form.nfields; f++)
		if (driver_field(f->id) == f && f->type == FORM_TEXT)
			shown_add(out, f->id, driver_value(f));
}

void
driver_expect_shown(const struct all_shown *all, bool all_there, const char *when)
{
	const struct shown *one;

	vec_each(one, all) {
		const struct form_field *f = driver_field(one->id);

		if (f ? strcmp(driver_value(f), one->value) != 0 : all_there)
			driver_fault("%s was '%s', and is '%s' %s", one->id, one->value,
				     f ? driver_value(f) : "gone", when);
	}
}

/* ---- sessions ---- */

void __real_wizard_play(struct wizard *w, struct shot *s);
void __wrap_wizard_play(struct wizard *w, struct shot *s);

void
__wrap_wizard_play(struct wizard *w, struct shot *s)
{
	driver.w = w;
	driver_keys("wait settled");
	driver_accept();
	if (is_covered())
		driver_keys("key F2\nwait idle");
	driver.play(driver.ctx);
	__real_wizard_play(w, s);
}

static void
build_play(void *unused)
{
	(void)unused;
	driver_build();
	if (!panel_has_cluster(driver_panels()))
		driver_fault("the cluster is not built");
}

static char *
note_write(const char *name, const char *line)
{
	char *path = xasprintf("%s.%s", bed_file(), name);
	CLEANUP(freep) char *text = xasprintf("%s\n", line);

	assert_int_equal(file_write(path, text, strlen(text), 0600, NULL), 0);
	return path;
}

void
driver_run(const struct scene *scene, const char *fault, const char *where,
	   void (*play)(void *ctx), void *ctx)
{
	CLEANUP(freep) char *version = xasprintf("version %d", SCRIPT_VERSION);
	CLEANUP(freep) char *script = note_write("keys", version);
	CLEANUP(freep) char *faults = fault ? note_write("faults", fault) : NULL;
	struct sequel sequel = { 0 };
	const struct wizard_setup setup = {
		.sv = &panel_services, .sequel = &sequel, .file = bed_file(), .world = scene->world,
		.shot = script,
	};

	bed_faults = faults;
	driver.where = where;
	driver.play = play;
	driver.ctx = ctx;
	assert_int_equal(wizard_main(&setup), 0);
}

static void
shell_run(const char *script)
{
	const char *const argv[] = { "sh", "-ec", script, "sh", bed_home(), NULL };
	CLEAN_STR out = STR_INIT(1024);

	assert_int_equal(proc_run(argv, NULL, &out, WAIT_MS, NULL), 0);
}

/* nls_init() looks for a catalogue beside the program, where a test has none. */
static void
language_load(const char *lang)
{
	const char *top = getenv("top_builddir");

	assert_int_equal(nls_init("en"), 0);
	if (!lang)
		return;
	CLEANUP(freep) char *path = xasprintf("%s/po/%s.gmo", top ? top : ".", lang);
	CLEAN_STR catalogue = STR_INIT(CATALOGUE_BYTES);

	assert_int_equal(file_read(path, &catalogue, NULL), 0);
	assert_int_equal(nls_load(catalogue.s, catalogue.len), 0);
	assert_string_not_equal(_("Planned changes"), "Planned changes");
}

void
driver_prepare(const struct scene *scene)
{
	driver.faults = 0;
	driver.seed = getenv("SEED") ? (unsigned)strtoul(getenv("SEED"), NULL, 10) : 1;
	language_load(scene->lang);
	setlocale(LC_CTYPE, "C.UTF-8");
	assert_int_equal(bed_make(scene->example), 0);
	if (scene->built)
		driver_run(&(struct scene){ .world = WORLD_SIMULATED }, NULL, "building",
			   build_play, NULL);
	shell_run("cp -a \"$1\" \"$1.kept\"");
}

void
driver_restore(void)
{
	shell_run("rm -rf \"$1\"; cp -a \"$1.kept\" \"$1\"");
}

int
driver_teardown(void **state)
{
	shell_run("rm -rf \"$1.kept\"");
	return bed_remove(state);
}

bool
driver_sweeps(void)
{
	return getenv("SWEEP");
}

size_t
driver_random(size_t below)
{
	return (size_t)rand_r(&driver.seed) % below;
}
