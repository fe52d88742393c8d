/* A status in words: the parts that every front end shows, and all of it as plain text. */
#include <ctype.h>
#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/status/reading.h"

enum {
	COLUMNS = 6, CELL_MAX = 4096, TEXT_MAX = 1024 * 1024,
	FEW_VMS = 10,  /* a table with more comes last, and begins with the VMs in trouble */
	FEW_LINES = 3, /* more lines that say the same of different VMs are joined */
};

const char *const status_verdict_ids[] = { "ok", "warning", "critical", "unknown", NULL };
const char *const member_state_ids[] = {
	"unknown", "online", "drained", "maintenance", "joining", "offline", "unclean", NULL,
};
const char *const guest_state_ids[] = {
	"unknown", "running", "starting", "stopping", "migrating", "stopped", "down", "failed",
	"twice", "paused", "asleep", NULL,
};
const char *const hypervisor_state_ids[] = { "unknown", "ok", "silent", "none", NULL };
const char *const space_kind_ids[] = { "lun", "root", "backing", NULL };

const char *
member_state_word(enum member_state state, enum platform platform)
{
	static const char *const words[] = {
		N_("unknown"), N_("online"), N_("drained"), N_("maintenance"), N_("joining"),
		N_("OFFLINE"), N_("UNCLEAN"),
	};

	if (platform == PLATFORM_HYPERV && state == MEMBER_DRAINED)
		return _("paused");
	return platform == PLATFORM_HYPERV && state == MEMBER_UNCLEAN ? _("ISOLATED")
								      : _(words[state]);
}

const char *
guest_state_word(enum guest_state state)
{
	static const char *const words[] = {
		N_("unknown"),
		/* TRANSLATORS: only what follows the | is shown. */
		N_("VM|running"), N_("starting"), N_("stopping"), N_("migrating"),
		N_("shut off"), N_("DOWN"), N_("FAILED"), N_("RUNS TWICE"), N_("PAUSED"),
		N_("ASLEEP"),
	};
	const char *word = _(words[state]), *bar = strchr(word, '|');

	return bar ? bar + 1 : word;
}

const char *
status_vm_word(const struct status_vm *v)
{
	if (v->saved && v->state == GUEST_STOPPED)
		return _("state saved");
	return guest_state_word(v->state);
}

static bool
fencing_is_ready(const struct status *s)
{
	struct status_node **n;

	vec_each(n, &s->members)
		if ((*n)->if_lost == FAILOVER_NO_FENCING || (*n)->if_lost == FAILOVER_NO_PEER)
			return false;
	return s->fencing && s->model->cluster.platform == PLATFORM_LINUX;
}

void
status_summary_add(struct str *out, const struct status *s)
{
	const char *address = *s->address ? s->address : s->model->cluster.address;

	if (!s->expected)
		return;
	str_addf(out, _("Votes: %u of %u, %u needed for quorum."), s->votes, s->expected,
		 s->needed);
	if (fencing_is_ready(s))
		str_addf(out, " %s", _("Fencing is ready."));
	if (*s->address_on && *s->model->cluster.address) {
		str_addc(out, '\n');
		str_addf(out, _("The cluster IP address %s is on %s."), address, s->address_on);
	}
}

static void
gibibytes_add(struct str *out, uint64_t bytes)
{
	tenths_add(out, (int64_t)((bytes >> 20) * 1000 / 1024));
}

void
status_size_add(struct str *out, uint64_t bytes)
{
	gibibytes_add(out, bytes);
	str_addf(out, " %s", _("GiB"));
}

void
status_amount_add(struct str *out, uint64_t bytes)
{
	if (bytes >> 30)
		status_size_add(out, bytes);
	else
		str_addf(out, _("%llu MiB"), (unsigned long long)(bytes + (1 << 19)) >> 20);
}

void
status_memory_add(struct str *out, const struct status_node *n)
{
	if (!n->memory)
		return;
	gibibytes_add(out, n->used);
	str_addc(out, '/');
	status_size_add(out, n->memory);
}

void
status_vm_memory_add(struct str *out, const struct status_vm *v)
{
	int64_t used = load_figure(&v->load, FIGURE_MEMORY);

	if (!v->memory)
		return;
	if (used >= 0 && v->memory >> 30)
		gibibytes_add(out, (uint64_t)used);
	else if (used >= 0)
		str_addf(out, "%lld", (long long)used >> 20);
	str_add(out, used >= 0 ? "/" : "");
	status_amount_add(out, v->memory);
}

const char *
status_node_error(const struct status_node *n)
{
	return err_unprefixed(n->error, n->node->name);
}

void
status_links_add(struct str *out, const struct status_node *n)
{
	if (n->links)
		str_addf(out, "%u/%u", n->links_up, n->links);
}

void
status_lun_add(struct str *out, const struct status_lun *l)
{
	str_addf(out, _("LUN %s: available on %zu of %zu nodes."), l->name, l->reached, l->asked);
}

void
status_free_add(struct str *out, const struct status *s, const struct status_lun *l)
{
	CLEAN_STR left = STR_INIT(CELL_MAX), size = STR_INIT(CELL_MAX);
	const struct status_space *p;

	vec_each(p, &s->spaces) {
		if (p->kind != SPACE_LUN || strcmp(p->name, l->name))
			continue;
		gibibytes_add(&left, p->free);
		status_size_add(&size, p->size);
		str_add(out, out->len ? " " : "");
		str_addf(out, _("Free: %s of %s."), str_text(&left), str_text(&size));
	}
}

void
status_fenced_add(struct str *out, const struct status *s)
{
	if (!*s->fenced_node)
		return;
	/* Pacemaker gives microseconds. */
	int whole = (int)strcspn(s->fenced_at, ".");
	const char *zone = s->fenced_at + whole + strspn(s->fenced_at + whole, ".0123456789");
	CLEANUP(freep) char *at = xasprintf("%.*s%s", whole, s->fenced_at, zone);

	str_addf(out, _("Last node failure: %s, %s."), s->fenced_node, at);
}

/* ---- plain text ---- */

struct table {
	size_t columns;
	VEC(char *) cells;
	int width[COLUMNS];
};

static void
table_row(struct table *t, const char *const *cells)
{
	for (size_t i = 0; i < t->columns; i++) {
		const char *text = *cells[i] || i == t->columns - 1 ? cells[i] : "-";

		vec_push(&t->cells, xstrdup(text));
		if (text_width(text) > t->width[i])
			t->width[i] = text_width(text);
	}
}

/* Also frees the table. */
static void
table_print(struct str *out, struct table *t)
{
	str_addc(out, '\n');
	for (size_t i = 0; i < t->cells.n; i++) {
		size_t column = i % t->columns;

		if (column == t->columns - 1)
			str_addf(out, "%s\n", t->cells.at[i]);
		else if (column == t->columns - 2 && !*t->cells.at[i + 1])
			str_add(out, t->cells.at[i]);
		else
			text_pad(out, t->cells.at[i], t->width[column] + 2);
		free(t->cells.at[i]);
	}
	vec_free(&t->cells);
}

static void
nodes_print(struct str *out, const struct status *s)
{
	struct table t = { .columns = 5 };

	table_row(&t, (const char *[]){ _("NODE"), _("STATE"), _("MEMORY"), _("LINKS"),
					_("IF IT FAILED NOW") });
	for (size_t i = 0; i < s->members.n; i++) {
		const struct status_node *n = s->members.at[i];
		CLEAN_STR memory = STR_INIT(CELL_MAX), links = STR_INIT(CELL_MAX);

		status_memory_add(&memory, n);
		status_links_add(&links, n);
		table_row(&t, (const char *[]){ n->node->name,
						member_state_word(n->state,
								  s->model->cluster.platform),
						str_text(&memory), str_text(&links),
						n->if_lost_text });
	}
	table_print(out, &t);
}

/* 0 for the worst. */
static int
vm_rank(const struct status *s, const struct status_vm *v)
{
	const struct status_trouble *t;
	int rank = 2;

	vec_each(t, &s->troubles)
		if (*v->id && !strcmp(t->object, v->id))
			rank = t->level == STATUS_WARNING && rank ? 1 : 0;
	return rank;
}

static void
vm_row(struct table *t, const struct status *s, const struct status_vm *v)
{
	CLEAN_STR memory = STR_INIT(CELL_MAX), backup = STR_INIT(CELL_MAX);

	if (v->memory)
		status_amount_add(&memory, v->memory);
	status_backup_age_add(&backup, s, v);
	table_row(t, (const char *[]){ v->name, status_vm_word(v), v->node, str_text(&memory),
				       t->columns == COLUMNS ? str_text(&backup) : v->note,
				       v->note });
}

static void
vms_print(struct str *out, const struct status *s)
{
	bool has_backups = *s->model->backup.repository;
	struct table t = { .columns = has_backups ? COLUMNS : COLUMNS - 1 };
	const struct status_vm *v;

	table_row(&t, (const char *[]){ "VM", _("STATE"), _("NODE"), _("MEMORY"),
					has_backups ? _("LAST BACKUP") : _("NOTE"), _("NOTE") });
	for (int rank = 0; rank <= 2; rank++)
		vec_each(v, &s->vms)
			if (rank == (s->vms.n > FEW_VMS ? vm_rank(s, v) : 0))
				vm_row(&t, s, v);
	table_print(out, &t);
}

static void
line_end(struct str *out)
{
	if (out->len && out->s[out->len - 1] != '\n')
		str_addc(out, '\n');
}

void
status_notes_add(struct str *out, const struct status *s)
{
	for (size_t i = 0; i < s->notes.n; i++)
		str_addf(out, _("Note: %s\n"), s->notes.at[i].text);
}

void
status_level_add(struct str *out, enum status_verdict level, const char *text)
{
	static const char *const verdicts[] = {
		"OK", N_("WARNING"), N_("CRITICAL"), N_("UNKNOWN"),
	};

	str_addf(out, _("%s: %s"), _(verdicts[level]), text);
}

void
status_verdict_add(struct str *out, const struct status *s)
{
	str_addf(out, "%s%s%s", s->headline, *s->outlook ? " " : "", s->outlook);
}

/* A line about one VM or node, or with an empty name about anything else. */
struct vm_line {
	const char *name;
	char *text;
	char *pattern; /* the text without that name */
	bool is_printed;
};

struct vm_lines {
	struct vm_line *at;
	size_t n, cap;
};

static bool
is_name_char(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* Takes the text, and leaves it empty. */
static void
lines_push(struct vm_lines *lines, const char *name, struct str *text)
{
	CLEAN_STR pattern = STR_INIT(TEXT_MAX);
	size_t n = strlen(name);

	if (!text->len)
		return;
	for (const char *c = text->s; *c; c++) {
		bool is_name = n && !strncmp(c, name, n) && !is_name_char(c[n]) &&
			       (c == text->s || !is_name_char(c[-1]));

		str_addc(&pattern, is_name ? '\t' : *c);
		c += is_name ? n - 1 : 0;
	}
	vec_push(lines, ((struct vm_line){ name, xstrdup(text->s), xstrdup(pattern.s), false }));
	str_clear(text);
}

/* Also frees the lines. */
static void
lines_print(struct str *out, struct vm_lines *lines)
{
	struct vm_line *line, *other;

	vec_each(line, lines) {
		VEC(const char *) names = { 0 };
		CLEAN_STR list = STR_INIT(TEXT_MAX);
		size_t alike = 0;

		if (line->is_printed)
			continue;
		str_add(out, line->text);
		line_end(out);
		vec_each(other, lines)
			alike += *other->name && !strcmp(other->pattern, line->pattern);
		vec_each(other, lines)
			if (alike > FEW_LINES && other > line &&
			    !strcmp(other->pattern, line->pattern)) {
				vec_push(&names, other->name);
				other->is_printed = true;
			}
		status_names_add(&list, names.at, names.n, names.n, false);
		if (names.n)
			str_addf(out, _("  The same goes for %s.\n"), list.s);
		vec_free(&names);
	}
	vec_each(line, lines) {
		free(line->text);
		free(line->pattern);
	}
	vec_free(lines);
}

static void
troubles_print(struct str *out, const struct status *s)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	struct vm_lines lines = { 0 };

	status_level_add(&text, s->verdict, "");
	status_verdict_add(&text, s);
	lines_push(&lines, s->shown.n ? status_subject(s, s->shown.at[0]) : "", &text);
	for (size_t i = 1; i < s->shown.n; i++) {
		CLEAN_STR line = STR_INIT(TEXT_MAX);

		status_line_add(&line, s, i);
		if (line.len)
			status_level_add(&text, s->shown.at[i]->level, line.s);
		lines_push(&lines, status_subject(s, s->shown.at[i]), &text);
	}
	lines_print(out, &lines);
}

/* With l NULL, the heading. last fills the column that a LUN's figures leave. */
static void
load_row(struct table *t, enum load_owner owner, const char *name, const struct load *l,
	 const char *last)
{
	const char *cells[COLUMNS] = { name, "", "", "", last };
	struct str texts[COLUMNS];
	size_t n = 1;

	for (enum figure f = 0; f < LOAD_FIGURES && n < t->columns; f++) {
		if (!figure_applies(f, owner))
			continue;
		texts[n] = STR_INIT(CELL_MAX);
		if (l)
			figure_text_add(&texts[n], f, load_figure(l, f), false);
		cells[n] = l ? str_text(&texts[n]) : _(figure_types[f].heading);
		n++;
	}
	table_row(t, cells);
	while (--n)
		str_done(&texts[n]);
}

void
status_load_add(struct str *out, const struct status *s)
{
	struct table nodes = { .columns = 5 }, vms = nodes, luns = nodes;
	const struct status_node *n;
	const struct status_lun *l;
	const struct status_vm *v;

	troubles_print(out, s);
	if (!s->viewer)
		return;
	load_row(&nodes, LOAD_NODE, _("NODE"), NULL, "");
	vec_each(n, &s->nodes)
		load_row(&nodes, LOAD_NODE, n->node->name, &n->load, "");
	table_print(out, &nodes);
	load_row(&vms, LOAD_VM, "VM", NULL, "");
	vec_each(v, &s->vms)
		load_row(&vms, LOAD_VM, v->name, &v->load, "");
	table_print(out, &vms);
	load_row(&luns, LOAD_LUN, "LUN", NULL, _("BUSIEST"));
	vec_each(l, &s->luns) {
		v = status_busiest(s, l->name);
		load_row(&luns, LOAD_LUN, l->name, &l->load, v ? v->name : "");
	}
	table_print(out, &luns);
}

/* Failed backups, replaced disks and snapshots. Of many snapshots, only the VMs are named. */
static void
vm_remarks_print(struct str *out, const struct status *s)
{
	CLEAN_STR text = STR_INIT(TEXT_MAX);
	VEC(const char *) snapshots = { 0 };
	struct vm_lines lines = { 0 };
	const struct status_vm *v;

	vec_each(v, &s->vms)
		if (v->snapshot.ready)
			vec_push(&snapshots, v->name);
	vec_each(v, &s->vms) {
		status_backup_failure_add(&text, v);
		lines_push(&lines, v->name, &text);
		status_replaced_add(&text, v);
		lines_push(&lines, v->name, &text);
		if (snapshots.n <= FEW_LINES || !v->snapshot.ready)
			status_snapshot_add(&text, s, v);
		lines_push(&lines, v->name, &text);
	}
	lines_print(out, &lines);
	status_names_add(&text, snapshots.at, snapshots.n, snapshots.n, false);
	if (snapshots.n > FEW_LINES)
		str_addf(out, _("%s have snapshots. 'bascule status FILE VM' shows one.\n"),
			 text.s);
	vec_free(&snapshots);
}

void
status_text_add(struct str *out, const struct status *s)
{
	const struct status_lun *l;

	troubles_print(out, s);
	if (!s->viewer)
		return;
	status_summary_add(out, s);
	line_end(out);
	nodes_print(out, s);
	if (s->vms.n && s->vms.n <= FEW_VMS)
		vms_print(out, s);
	if (s->luns.n || *s->fenced_node)
		str_addc(out, '\n');
	vec_each(l, &s->luns) {
		status_lun_add(out, l);
		status_free_add(out, s, l);
		line_end(out);
	}
	vm_remarks_print(out, s);
	status_repository_add(out, s);
	line_end(out);
	status_fenced_add(out, s);
	line_end(out);
	status_notes_add(out, s);
	if (s->vms.n > FEW_VMS)
		vms_print(out, s);
}
