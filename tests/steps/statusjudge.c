/* statusjudge FILE: judges the rows on stdin, the lines "NODE<tab>KIND<tab>FIELD…", as the status
 * of that cluster file. Prints the lines "VM<tab>KIND<tab>FINDING", with "-" for the cluster. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include "backends/file/inventory.h"
#include "engine/status/comparison.h"
#include "engine/status/status.h"

enum { TEXT_MAX = 4096 };

static void
error_print(void *ctx, int line, const struct err *err)
{
	fprintf(stderr, "%s:%d: %s\n", (const char *)ctx, line, err->what);
}

static struct step_row
row_parse(struct arena *arena, const struct model *m, const char *line)
{
	char *rest = arena_strdup(arena, line);

	rest[strcspn(rest, "\n")] = '\0';
	struct step_row row = { .node = model_node(m, strsep(&rest, "\t")) };

	if (!row.node || !rest)
		exit(2);
	row.kind = strsep(&rest, "\t");
	for (size_t i = 0; i < MARKER_ARGS_MAX; i++) {
		row.n += rest != NULL;
		row.field[i] = rest ? strsep(&rest, "\t") : arena_strdup(arena, "");
	}
	return row;
}

static void
vm_print(const struct status_vm *v)
{
	CLEAN_STR waiting = STR_INIT(TEXT_MAX);

	if (*v->note)
		printf("%s\tnote\t%s\n", v->id, v->note);
	if (v->saved)
		printf("%s\tsaved\tyes\n", v->id);
	if (v->snapshot.exists)
		printf("%s\tsnapshot\t%s\n", v->id, v->snapshot.ready ? "ready" : "unfinished");
	if (v->snapshot.exists && v->snapshot.bytes >= 0)
		printf("%s\tsnapshot-bytes\t%lld\n", v->id, (long long)v->snapshot.bytes);
	if (v->backup.reported)
		printf("%s\tlast-backup\t%lld\n", v->id, (long long)v->backup.last_s);
	vm_differences_add(&waiting, v->restart_needed, true);
	if (waiting.len)
		printf("%s\trestart\t%s\n", v->id, waiting.s);
}

static void
findings_print(const struct status *s)
{
	const struct status_trouble *t;
	const struct status_lack *lack;
	const struct status_vm *v;

	vec_each(t, &s->troubles)
		printf("%s\t%s\t%s\n", status_vm(s, t->object) ? t->object : "-", t->id, t->text);
	vec_each(lack, &s->lacks)
		if (!lack->unknown)
			printf("%s\tlacks\t%s %s\n", lack->id, lack->node, lack->what);
	vec_each(v, &s->vms)
		vm_print(v);
	for (size_t i = 0; i < s->notes.n; i++)
		printf("-\tremark\t%s\n", s->notes.at[i].text);
	printf("-\tfiles-read\t%s\n", status_files_are_read(s) ? "yes" : "no");
}

int
main(int argc, char **argv)
{
	VEC(struct step_row) rows = { 0 };
	struct arena *arena = arena_new();
	static struct model m;
	char *line = NULL;
	size_t size = 0;

	model_init(&m);
	if (argc != 2 || inventory_read(&m, argv[1], error_print, argv[1]))
		exit(2);
	while (getline(&line, &size, stdin) > 0)
		vec_push(&rows, row_parse(arena, &m, line));
	struct status *s = status_from_rows(&m, NULL, rows.at, rows.n);

	findings_print(s);
	status_free(s);
	free(line);
	vec_free(&rows);
	arena_free(arena);
	model_done(&m);
	return 0;
}
