/* Keeps a survey's reasons and warnings for the panels: see surveyed.h. */
#include "wizard/surveyed.h"

#include <stdio.h>

#include "engine/survey/foundoffers.h"
#include "engine/survey/layout.h"

struct surveyed_cluster {
	char *path;
	/* the file as the first survey wrote it, with the nodes of later ones */
	struct model proposed;
	struct findings *found;
	struct layout *layout; /* of `found`; NULL unless the cabling was tested */
	struct proposal said;  /* only its guesses */
	bool is_new;
};

/* The settings that a guess explains, if its key is not the setting's id. A key that ends with a
 * dot goes on with the object's name. */
static const struct {
	const char *key, *ids;
} explained[] = {
	{ "cluster.timers", "cluster.token cluster.watchdog" },
	{ "domain", "domain.mode domain.name" },
	{ "network.", "network.subnet" },
	{ "node.", "node.roles" },
	{ "target.", "target.iqn" },
	{ "lun.", "lun.number lun.size lun.wwid" },
	{ "fence.", "fence.agent" },
};

/* All other warnings are for the chapter "machines", and stay. */
static const struct {
	const char *key, *chapter, *id;
} warnings[] = {
	{ "cluster.address", "machines", "cluster.address" },
	{ "gateway", "machines", "network.gateway" },
	{ "address", "machines", "node.nic" },
	{ "untested", "machines", "node.nic" },
	{ "crossed", "machines", "node.nic" },
	{ "domain", "domain", "domain.mode" },
	{ "hypervisor.switch", "hypervisors", "hypervisor.switch" },
	{ "bridge", "hypervisors", "node.nic" },
	{ "virtualization", "hypervisors", NULL },
	{ "no-target", "target", "target.iqn" },
	{ "chap", "target", "target.chap_user" },
	{ "chap-off", "target", "target.chap_user" },
	{ "create", "target", "lun.number" },
	{ "used", "target", "lun.number" },
	{ "disk", "target", NULL },
};

static const struct surveyed_cluster *
surveyed_of(const struct wizard *w)
{
	const struct surveyed_cluster *s = w->surveyed;

	return s && w->ws.path && !strcmp(s->path, w->ws.path) ? s : NULL;
}

const struct findings *
surveyed_findings(const struct wizard *w)
{
	return surveyed_of(w) ? w->surveyed->found : NULL;
}

bool
surveyed_is_new(const struct wizard *w)
{
	return surveyed_of(w) && w->surveyed->is_new;
}

void
surveyed_change_begins(struct wizard *w)
{
	if (surveyed_of(w))
		w->surveyed->is_new = false;
}

/* A renamed or added object counts as edited. */
static bool
is_as_proposed(const struct surveyed_cluster *s, const struct field *f, const void *object)
{
	const char *name = section_title(f->section, object);

	for (size_t i = 0; i < section_count(&s->proposed, f->section); i++) {
		const void *before = section_at(&s->proposed, f->section, i);

		if (!strcmp(section_title(f->section, before), name))
			return field_equal(f, before, object);
	}
	return false;
}

static bool
guess_explains(const struct guess *g, const char *id, const char *name)
{
	for (size_t i = 0; i < sizeof explained / sizeof *explained; i++) {
		const char *key = explained[i].key;

		if (word_in(explained[i].ids, id) && str_starts(g->key, key) &&
		    !strcmp(g->key + strlen(key), str_ends(key, ".") ? name : ""))
			return true;
	}
	return !strcmp(g->key, id);
}

const char *
surveyed_reason(const struct wizard *w, const struct field *f, const void *object)
{
	const struct surveyed_cluster *s = surveyed_of(w);
	const struct guess *g;
	char id[2 * NAME_SIZE];

	if (!s || !is_as_proposed(s, f, object))
		return NULL;
	snprintf(id, sizeof id, "%s.%s", section_names[f->section], f->key);
	vec_each(g, &s->said.guesses)
		if (g->value && guess_explains(g, id, section_title(f->section, object)))
			return g->reason;
	return NULL;
}

static bool
is_edited(const struct wizard *w, const struct field *f)
{
	for (size_t i = 0; f && i < section_count(&w->ws.model, f->section); i++)
		if (!is_as_proposed(w->surveyed, f, section_at(&w->ws.model, f->section, i)))
			return true;
	return false;
}

static bool
warning_is_for(const struct wizard *w, const struct guess *g, const char *chapter)
{
	for (size_t i = 0; i < sizeof warnings / sizeof *warnings; i++)
		if (!strcmp(warnings[i].key, g->key))
			return !strcmp(warnings[i].chapter, chapter) &&
			       !(warnings[i].id && is_edited(w, field_find(warnings[i].id)));
	return !strcmp(chapter, "machines");
}

const char *
surveyed_warning(const struct wizard *w, const char *chapter, size_t i)
{
	const struct guess *g;

	if (surveyed_of(w))
		vec_each(g, &w->surveyed->said.guesses)
			if (!g->value && warning_is_for(w, g, chapter) && !i--)
				return g->reason;
	return NULL;
}

static int
segment_of(const struct surveyed_cluster *s, const struct node *n, const char *nic)
{
	for (size_t h = 0; h < s->found->hosts.n; h++) {
		const struct found_host *host = &s->found->hosts.at[h];

		for (size_t i = 0; !strcmp(host->name, n->name) && i < host->nnics; i++)
			if (!strcmp(host->nics[i].name, nic))
				return s->layout->segments[layout_wire(s->layout, h,
								       &host->nics[i])];
	}
	return NO_WIRE;
}

bool
surveyed_wired(const struct wizard *w, const struct node *a, const char *nic_a,
	       const struct node *b, const char *nic_b)
{
	const struct surveyed_cluster *s = surveyed_of(w);
	int segment = s && s->layout ? segment_of(s, a, nic_a) : NO_WIRE;

	return segment != NO_WIRE && segment == segment_of(s, b, nic_b);
}

/* ---- keeping ---- */

static void
findings_drop(struct surveyed_cluster *s)
{
	if (s->found)
		findings_done(s->found);
	free(s->found);
	free(s->layout);
}

void
surveyed_drop(struct wizard *w)
{
	struct surveyed_cluster *s = w->surveyed;

	if (!s)
		return;
	findings_drop(s);
	proposal_done(&s->said);
	model_done(&s->proposed);
	free(s->path);
	free(s);
	w->surveyed = NULL;
}

/* A later survey reads no portal, so the first one's targets stay. */
static void
findings_take(struct surveyed_cluster *s, const struct findings *found)
{
	struct findings *kept = findings_keep(found);
	struct layout *l = layout_make(found, &(struct err){ 0 });

	if (s->found) {
		s->found->hosts.n = 0;
		findings_merge(kept, s->found);
	}
	findings_drop(s);
	s->found = kept;
	s->layout = l && l->tested && kept->hosts.n == found->hosts.n ? l : NULL;
	if (s->layout)
		l->f = kept;
	else
		free(l);
}

/* What a later survey proposes for the networks is not taken, so it explains nothing. */
static void
guesses_take(struct surveyed_cluster *s, const struct proposal *p, bool later)
{
	const struct guess *g, *old;

	vec_each(g, &p->guesses) {
		bool known = later && (g->value || !strcmp(g->key, "gateway"));

		vec_each(old, &s->said.guesses)
			known |= later && !strcmp(old->reason, g->reason);
		if (known)
			continue;
		struct guess *copy = vec_add(&s->said.guesses);

		*copy = *g;
		copy->value = g->value ? xstrdup(g->value) : NULL;
		copy->reason = xstrdup(g->reason);
	}
}

void
surveyed_keep(struct wizard *w, const char *path, const struct discovery *d)
{
	const struct findings *found = discovery_findings(d);
	struct model file;
	const struct node *n;

	model_init(&file);
	w->setup.sv->inventory_read(&file, path, note_keep_first, &(struct err){ 0 });
	if (!found->members || !surveyed_of(w)) {
		surveyed_drop(w);
		w->surveyed = xcalloc(1, sizeof *w->surveyed);
		w->surveyed->path = xstrdup(path);
		w->surveyed->is_new = !found->members;
		model_copy(&w->surveyed->proposed, &file);
	}
	vec_each(n, &file.nodes)
		if (!model_node(&w->surveyed->proposed, n->name))
			vec_push(&w->surveyed->proposed.nodes, *n);
	model_done(&file);
	findings_take(w->surveyed, found);
	guesses_take(w->surveyed, discovery_proposal(d), found->members);
}
