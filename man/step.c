/* Prints the manual page bascule-step(5) from the tables of keys and parameters, the steps and the
 * headers in steps/lib/. `make man-pages` writes it into the source. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backends/file/stepfile.h"
#include "base/paths.h"
#include "base/str.h"
#include "engine/plan/param.h"
#include "engine/plan/paramtable.h"

static const char head[] =
	".TH BASCULE\\-STEP 5 \"\" bascule \"File formats\"\n"
	".SH NAME\n"
	"bascule\\-step \\- the files, parameters and library of a step\n"
	".SH DESCRIPTION\n"
	"A step is a folder \\fINN\\-chapter\\fB/\\fINN\\-step\\fR in\n"
	".IR PREFIX/share/bascule/steps .\n"
	"Its id is \\fIchapter\\fB/\\fIstep\\fR. A task is a step on one node and object.\n";

static const char *const files[][2] = {
	{ "step.ini", "Its sections are [step], [linux], [hyperv] and [sim]." },
	{ "why.txt, why.fr.txt",
	  "What `bascule explain` shows. A line that begins with `[linux]` or `[hyperv]` and a "
	  "space is shown only on that platform. `[both]` marks a line that names the other "
	  "platform on purpose." },
	{ "linux.txt, hyperv.txt",
	  "The commands and files of apply and undo, which `bascule plan --commands` and the "
	  "previews show. docs/dev/commands.md describes the format." },
	{ "linux.sh, hyperv.ps1",
	  "The script. It only defines functions: check (status 0: OK; 7: not configured yet; any "
	  "other: unknown), apply and undo, and confirm, watch or audit where needed. A script "
	  "beside chapter.ini is put before that of each step in the chapter." },
	{ "linux.py", "The program that `step_python` runs. It may also be beside chapter.ini." },
	{ "files/NAME", "A text file that `step_file` prints, such as an agent to install." },
	{ NULL },
};

/* What compose.c and engine/drill supply. */
static const char *const run_params[][2] = {
	{ "task.nonce", "A random word, the same on all nodes of one run." },
	{ "task.now", "The admin host's clock, in seconds since 1970." },
	{ "task.guard", "yes if this check runs as the guard of another task, else empty." },
	{ "task.away", "The hypervisors that are drained, off or fenced, for a step with away = "
		       "yes." },
	{ "task.undo", "yes if the task is being undone, else empty. Its check then returns 0 as "
		       "long as anything of the step is left." },
	{ "task.by_hand", "yes if a trainee's work is being checked, else empty." },
	{ "run.confirmed", "yes if the user has typed the object's name to allow destroying its "
			   "data, else no." },
	{ "action.vm", "The VM that an action is for." },
	{ "action.vms", "A table of the action's VMs: resource, name. One task handles them all." },
	{ "action.resource", "That VM's Pacemaker resource; on Hyper-V its name." },
	{ "action.node", "The node that an action is for." },
	{ "action.to", "The destination of a move." },
	{ "action.moves", "A table of the VMs that an action touches: VM, how, from, to." },
	{ "action.whatif", "yes if the check is to print what would happen." },
	{ "action.option", "A word for the step's own use." },
	{ "action.text", "Any text for the step's own use." },
	{ "drill.variant", "The drill's variant." },
	{ "drill.vm", "The VM that the drill watches." },
	{ "drill.node", "The node that the drill makes fail." },
	{ "drill.to", "The node that the VM is moved to." },
	{ "drill.owner", "The node that ran the VM when the drill began." },
	{ "drill.world", "The world that the drill runs in." },
	{ "drill.unplugs", "yes if the lab cuts the power of a BMC with that of its node." },
	{ "drill.NAME", "Any other such value that the drill's own check has reported." },
	{ NULL },
};

/* Text for roff, on the current line; `code` becomes bold. */
static void
text_print(const char *text, size_t n)
{
	bool bold = false;

	if (n && (*text == '.' || *text == '\''))
		fputs("\\&", stdout);
	for (const char *end = text + n; text < end; text++)
		if (*text == '`') {
			bold = !bold;
			fputs(bold ? "\\fB" : "\\fR", stdout);
		} else if (*text == '\\' || *text == '-') {
			fputs(*text == '-' ? "\\-" : "\\e", stdout);
		} else if (str_starts(text, "…")) {
			fputs("...", stdout);
			text += strlen("…") - 1;
		} else {
			putchar(*text);
		}
}

static void
line_print(const char *text)
{
	text_print(text, strcspn(text, "\n"));
	putchar('\n');
}

static void
heading_print(const char *macro, const char *title, const char *text)
{
	printf("%s %s\n", macro, title);
	line_print(text);
}

static void
term_print(const char *term)
{
	fputs(".TP\n\\fB", stdout);
	text_print(term, strcspn(term, "\n"));
	puts("\\fR");
}

static void
pairs_print(const char *const pairs[][2])
{
	for (size_t i = 0; pairs[i][0]; i++) {
		term_print(pairs[i][0]);
		line_print(pairs[i][1]);
	}
}

static void
keys_print(const struct stepfile_key *k)
{
	static const char *const forms[] = {
		[KEY_TEXT] = "TEXT", [KEY_WORD] = "WORD", [KEY_LIST] = "WORD…",
		[KEY_SECONDS] = "SECONDS", [KEY_BOOL] = "yes|no", [KEY_CALL] = "TEXT",
	};

	for (; k->name; k++) {
		CLEAN_STR term = STR_INIT(1024);

		str_addf(&term, "%s%s = %s", k->name, str_ends(k->name, ".") ? "ID" : "",
			 forms[k->type]);
		term_print(str_text(&term));
		line_print(k->help);
		if (!k->words)
			continue;
		fputs("Values:", stdout);
		for (const char *const *w = k->words; *w; w++) {
			putchar(' ');
			text_print(*w, strlen(*w));
			putchar(w[1] ? ',' : '.');
		}
		putchar('\n');
	}
}

static void
params_print(const struct param *p)
{
	for (; p->id; p++) {
		term_print(p->id);
		line_print(p->help);
		if (p->columns)
			printf(".br\nColumns: \\fI%s\\fR\n", p->columns);
	}
}

static void
settings_print(void)
{
	for (size_t i = 0; i < nfields; i++) {
		const struct field *f = &fields[i];
		CLEANUP(freep) char *id = xasprintf("%s.%s", section_names[f->section], f->key);

		if (param_is_setting(id)) {
			term_print(id);
			line_print(f->help);
		}
	}
}

/* Adds the ids of the steps that report the value. */
static void
givers_add(const struct catalog *c, const char *value, struct str *out)
{
	struct step **s;

	vec_each(s, &c->steps) {
		CLEANUP(freep) char *id = xasprintf(" %s,", (*s)->id);

		if (step_proves(*s, value) && !strstr(str_text(out), id))
			str_add(out, id);
	}
}

static int
compare_names(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

static void
values_print(struct catalog *const catalogs[PLATFORM__COUNT])
{
	VEC(char *) names = { 0 };
	const struct sim_value *v;
	struct step **s;

	for (int p = 0; p < PLATFORM__COUNT; p++)
		vec_each(s, &catalogs[p]->steps)
			vec_each(v, &(*s)->sim_values)
				if ((*s)->kind != KIND_DRILL && v->text)
					vec_push(&names, v->name);
	if (names.n)
		qsort(names.at, names.n, sizeof *names.at, compare_names);
	for (size_t i = 0; i < names.n; i++) {
		CLEAN_STR givers = STR_INIT(4096);

		if (i && !strcmp(names.at[i - 1], names.at[i]))
			continue;
		str_add(&givers, "Reported by");
		for (int p = 0; p < PLATFORM__COUNT; p++)
			givers_add(catalogs[p], names.at[i], &givers);
		givers.s[givers.len - 1] = '.';
		term_print(names.at[i]);
		line_print(str_text(&givers));
	}
	vec_free(&names);
}

/* Each line of lib/public.txt has a file's name, and then names that the file defines. */
static bool
is_public(const char *list, const char *file, const char *synopsis)
{
	const char *from = synopsis + (*synopsis == '$');
	CLEANUP(freep) char *name = xstrndup(from, strcspn(from, " \n"));

	for (; *list; list += strcspn(list, "\n"), list += *list == '\n') {
		CLEANUP(freep) char *line = xstrndup(list, strcspn(list, "\n"));

		if (str_starts(line, file) && word_in(line, name))
			return true;
	}
	return false;
}

/* A file of the library: its first comment says its subject, and every later comment in the first
 * column is a header, whose first line is the synopsis. */
static void
headers_print(const char *text, const char *file, const char *public)
{
	bool synopsis = false, shown = true;

	for (; *text; text += strcspn(text, "\n"), text += *text == '\n') {
		bool comment = str_starts(text, "# ");

		if (comment && synopsis)
			shown = is_public(public, file, text + 2);
		if (comment && shown && synopsis)
			term_print(text + 2);
		else if (comment && shown && !str_starts(text, "# shellcheck"))
			line_print(text + 2);
		synopsis = *text == '\n';
	}
}

static bool
library_print(const char *ending)
{
	CLEANUP(freep) char *dir = paths_data("steps/lib");
	CLEANUP(freep) char *list = xasprintf("%s/public.txt", dir);
	CLEAN_STR public = STR_INIT(1 << 20);
	char **names = dir_list(dir, NULL);
	bool good = names && !file_read(list, &public, NULL);

	for (char **n = names; good && *n; n++) {
		CLEANUP(freep) char *path = xasprintf("%s/%s", dir, *n);
		CLEANUP(freep) char *entry = xasprintf("\n%s ", *n);
		CLEAN_STR text = STR_INIT(1 << 20);

		if (!catalog_in_library(*n, ending) || !strstr(str_text(&public), entry))
			continue;
		good = !file_read(path, &text, NULL);
		printf(".SS lib/%s\n", *n);
		headers_print(str_text(&text), *n, str_text(&public));
	}
	dir_list_free(names);
	return good;
}

static void
mistake_print(void *ctx, int line, const struct err *err)
{
	(void)ctx;
	(void)line;
	fprintf(stderr, "%s\n", err->what);
}

static void
parameters_print(struct catalog *const catalogs[PLATFORM__COUNT])
{
	heading_print(".SH", "PARAMETERS",
		      "Each name in `uses` becomes a variable of the script, with _ in place of "
		      "each dot and hyphen. NAME@all becomes $NAME_all. A name that begins with "
		      "node, lun, target or vm refers to the task's own object.");
	heading_print(".SS", "Settings", "These come from the cluster file.");
	settings_print();
	heading_print(".SS", "Derived parameters", "These are computed from the settings.");
	params_print(param_derived);
	heading_print(".SS", "Tables",
		      "A table has one line for each object and tabs between its columns. An empty "
		      "column is -, and sizes are in bytes.");
	params_print(param_tables);
	heading_print(".SS", "Parameters of the run", "Only drills have the drill.* ones.");
	pairs_print(run_params);
	heading_print(".SS", "Values", "Another step's script reports these with `value`.");
	values_print(catalogs);
}

int
main(void)
{
	CLEANUP(freep) char *steps = paths_data("steps");
	struct catalog *catalogs[PLATFORM__COUNT];
	bool good;

	for (enum platform p = 0; p < PLATFORM__COUNT; p++)
		if (!(catalogs[p] = catalog_read_dir(steps, p, "en", mistake_print, NULL)))
			exit(1);
	fputs(head, stdout);
	pairs_print(files);
	heading_print(".SH", "STEP.INI",
		      "These keys belong in [step]. In [linux] or [hyperv] they override it on that "
		      "platform. A title, message or output is translated by a line KEY[fr].");
	keys_print(step_keys);
	heading_print(".SS", "[sim]", "What the step does in the simulated world.");
	keys_print(sim_keys);
	heading_print(".SH", "CHAPTER.INI",
		      "Its sections are [chapter], [linux] and [hyperv]. A platform's section "
		      "overrides [chapter].");
	keys_print(chapter_keys);
	parameters_print(catalogs);
	heading_print(".SH", "SHELL LIBRARY",
		      "A script is sent with the definitions that it names. Any function may "
		      "change $line, $text and $REPLY. Definitions that are not listed here are "
		      "private, and may change in any release.");
	good = library_print(".sh");
	heading_print(".SH", "POWERSHELL LIBRARY", "Every script is sent with all of it.");
	good &= library_print(".ps1");
	puts(".SH SEE ALSO\n.BR bascule (8),\n.BR bascule\\-cluster\\-file (5)");
	for (int p = 0; p < PLATFORM__COUNT; p++)
		catalog_free(catalogs[p]);
	return !good || ferror(stdout);
}
