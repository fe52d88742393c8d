/* Reads and matches scripted faults. */
#include <stdlib.h>
#include <string.h>
#include "backends/sim/simfault.h"
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"

static const char *const fault_words[] = {
	"fail", "unknown", "silent", "refuse", "lost", "die", "forge", "flood", "foreign", "crash",
	"apart", "move", "twice", "unready", "unfenced", "forget", "gone", "says", "stops",
	"reboot", "pause", "hold", "reinstalled", NULL,
};

enum { FAULTS_MAX = 64 * 1024 };

static int
find_word(const char *const *words, const char *text)
{
	for (int i = 0; words[i]; i++)
		if (!strcmp(words[i], text))
			return i;
	return -1;
}

/* The next blank-separated word; a '(' keeps its blanks up to ')'. NULL at the end. */
static char *
next_word(char **rest)
{
	char *start = *rest + strspn(*rest, " \t"), *end = start;
	int depth = 0;

	if (!*start)
		return NULL;
	while (*end && (depth > 0 || !strchr(" \t", *end))) {
		depth += (*end == '(') - (*end == ')');
		end++;
	}
	*rest = *end ? end + 1 : end;
	*end = '\0';
	return start;
}

/* "initiator/connect(hv-2,vm) refused nas": only a check says anything. */
static int
fault_says(struct faults *f, const char *where, const char *message)
{
	struct fault fault = { .kind = FAULT_SAYS, .verb = VERB_CHECK };

	message += strspn(message, " \t");
	if (!where || !*message || !str_put(fault.where, sizeof fault.where, where) ||
	    !str_put(fault.says, sizeof fault.says, message))
		return -1;
	vec_push(&f->all, fault);
	return 0;
}

static int
fault_resiliency(struct faults *f, const char *seconds)
{
	return seconds && str_to_u64(seconds, &f->resiliency_s) && f->resiliency_s <= 600 ? 0 : -1;
}

static int
fault_line(struct faults *f, char *line)
{
	char *what = next_word(&line), *where, *verb, *nth;
	struct fault fault = { .verb = -1 };
	uint64_t n = 0;
	int kind;

	if (!what || *what == '#')
		return 0;
	where = next_word(&line);
	if (!strcmp(what, fault_words[FAULT_SAYS]))
		return fault_says(f, where, line);
	if (!strcmp(what, "resiliency"))
		return fault_resiliency(f, where);
	verb = where ? next_word(&line) : NULL;
	nth = verb ? next_word(&line) : NULL;
	kind = find_word(fault_words, what);
	if (kind < 0 || !where || next_word(&line) ||
	    (verb && (fault.verb = find_word(verb_words, verb)) < 0) ||
	    (nth && (!str_to_u64(nth, &n) || n > 1000)) ||
	    !str_put(fault.where, sizeof fault.where, where))
		return -1;
	fault.kind = (enum fault_kind)kind;
	fault.nth = (unsigned)n;
	vec_push(&f->all, fault);
	return 0;
}

int
faults_read(struct faults *f, const char *path, struct err *err)
{
	CLEAN_STR text = STR_INIT(FAULTS_MAX);
	int code = file_read_text(path, &text, err);

	if (code == E_INPUT)
		return code;
	if (code == -EFBIG)
		return err_set(err, E_INPUT, _("'%s' is longer than %d KiB"), path,
			       FAULTS_MAX >> 10);
	if (code)
		return err_set(err, E_INPUT, _("cannot read the faults file '%s'"), path);
	return faults_scan(f, path, text.s, err);
}

int
faults_scan(struct faults *f, const char *name, char *text, struct err *err)
{
	char *line;
	int number = 0;

	while (text && (line = strsep(&text, "\n"))) {
		size_t before = f->all.n;

		number++;
		if (fault_line(f, line)) {
			err_set(err, E_INPUT, _("%s:%d: invalid fault line"), name, number);
			err_hint(err, _("Expected: FAULT NODE-OR-TASK [ACTION [NTH]], as in 'fail "
					"luns/format(vm) apply 1'."));
			return E_INPUT;
		}
		if (f->all.n > before)
			f->all.at[before].line = number;
	}
	return 0;
}

/* "vm-2" may be the LUN that the wizard is going to add. */
static bool
is_named(const struct model *m, const char *name)
{
	const char *dash = strrchr(name, '-');
	CLEANUP(freep) char *stem = xstrndup(name, dash ? (size_t)(dash - name) : 0);
	uint64_t number;

	if (dash && str_to_u64(dash + 1, &number) && model_lun(m, stem))
		return true;
	for (enum section s = SECTION_NETWORK; s < SECTION__COUNT; s++)
		if (section_is_named(s) && field_object((struct model *)m, s, name))
			return true;
	return false;
}

/* A machine, a step, or a task as "luns/format(vm)". */
static bool
where_is_known(const char *where, const struct model *m, const struct catalog *c)
{
	CLEANUP(freep) char *step = xstrndup(where, strcspn(where, "("));
	CLEANUP(freep) char *names = xstrdup(where + strlen(step));
	char *rest = names + (*names == '('), *name;
	bool known = !*names || str_ends(names, ")");

	if (model_node(m, where))
		return true;
	names[strlen(names) - (known && *names)] = '\0';
	while (known && *names && (name = strsep(&rest, ",")))
		known = is_named(m, name);
	return known && catalog_step(c, step) != NULL;
}

int
faults_check(const char *path, const struct model *m, const struct catalog *c, struct err *err)
{
	struct faults f = { 0 };
	const struct fault *fault;
	int code = faults_read(&f, path, err);

	vec_each(fault, &f.all) {
		if (code || where_is_known(fault->where, m, c))
			continue;
		code = E_INPUT;
		err_set(err, code, _("%s:%d: there is no machine, step or task '%s'"), path, fault->line,
			fault->where);
		err_hint(err, _("Write a machine's name, or a step as 'luns/format' or 'luns/format(vm)'."));
	}
	faults_done(&f);
	return code;
}

void
faults_done(struct faults *f)
{
	vec_free(&f->all);
}

const struct fault *
faults_strike(struct faults *f, const struct task *t, const char *node, enum verb verb)
{
	struct fault *fault;

	vec_each(fault, &f->all) {
		bool hit = !strcmp(fault->where, node) ||
			   (t && (!strcmp(fault->where, t->key) || !strcmp(fault->where, t->step->id)));

		if (!hit || fault->kind == FAULT_REINSTALLED ||
		    (fault->verb >= 0 && fault->verb != (int)verb))
			continue;
		fault->seen++;
		if (!fault->nth || fault->nth == fault->seen)
			return fault;
	}
	return NULL;
}

bool
faults_fill_lun(const struct faults *f, const struct lun *l)
{
	const char *step = l->use == LUN_QUORUM ? "luns/quorum" : "luns/format";
	CLEANUP(freep) char *key = xasprintf("%s(%s)", step, l->name);
	const struct fault *fault;

	vec_each(fault, &f->all)
		if (fault->kind == FAULT_FOREIGN &&
		    (!strcmp(fault->where, step) || !strcmp(fault->where, key)))
			return true;
	return false;
}

bool
faults_silence(const struct faults *f, const char *node)
{
	const struct fault *fault;

	vec_each(fault, &f->all)
		if ((fault->kind == FAULT_REFUSE || fault->kind == FAULT_SILENT) &&
		    !strcmp(fault->where, node) &&
		    (fault->verb < 0 || fault->verb == VERB_CHECK) &&
		    (!fault->nth || fault->nth == fault->seen + 1))
			return true;
	return false;
}
