/* Panel 5: the name under which each node logs in to the targets, and how far each node has
 * come. */
#include "screens/panels/nas-parts.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>
#include "base/nls.h"
#include "engine/model/target.h"
#include "engine/view/panel-facts.h"

/* Of a node's IQN, or of a target's secret. */
struct named_field {
	char name[NAME_SIZE], id[NAME_SIZE + 8], label[NAME_SIZE + 32];
};

struct initiator_page {
	struct named_field at[PANEL_FIELDS];
};

extern const struct page_type page_initiator;

static const char *
name_of(const struct form_field *f)
{
	return ((const struct named_field *)f->data)->name;
}

/* ---- the fields ---- */

/* The open model may have the prefix from its pins. */
static void
node_iqn(struct chapters *s, const char *name, char out[IQN_SIZE])
{
	const struct node *n = model_node(draft_shown(s), name);

	*out = '\0';
	if (n)
		model_node_iqn(&s->w->ws.model, n, out);
}

static void
iqn_get(const struct form_field *f, struct str *out)
{
	char iqn[IQN_SIZE];

	node_iqn(f->object, name_of(f), iqn);
	str_add(out, iqn);
}

/* Two nodes with one name would end each other's sessions. */
static int
iqn_set(const struct form_field *f, const char *text, struct err *err)
{
	struct chapters *s = f->object;
	CLEANUP(freep) char *typed = xstrdup(text + strspn(text, " "));
	char iqn[IQN_SIZE];
	const struct node *n;

	typed[strcspn(typed, " ")] = '\0';
	vec_each(n, &s->w->ws.model.nodes) {
		node_iqn(s, n->name, iqn);
		if (!(n->roles & ROLE_HYPERVISOR) || !strcmp(n->name, name_of(f)) ||
		    strcasecmp(iqn, typed) != 0)
			continue;
		err_set(err, E_INPUT, _("%s has this IQN already"), n->name);
		err_hint(err, _("Give each node its own IQN."));
		return E_INPUT;
	}
	return draft_set(s, "node.iqn", name_of(f), text, err);
}

static void
secret_get(const struct form_field *f, struct str *out)
{
	str_add(out, chap_secret(f->object, name_of(f)) ? "*" : "");
}

static int
secret_set(const struct form_field *f, const char *text, struct err *err)
{
	(void)err;
	chap_secret_put(f->object, name_of(f), text);
	return 0;
}

static bool
secret_when(const struct form_field *f)
{
	struct logins n = logins_count(((struct chapters *)f->object)->w, name_of(f), NULL, NULL);

	return n.done < n.all;
}

static struct named_field *
named_add(struct chapters *s, size_t i, const char *key, const char *name)
{
	struct named_field *one = &((struct initiator_page *)page_state(s, &page_initiator))->at[i];

	str_put(one->name, sizeof one->name, name);
	snprintf(one->id, sizeof one->id, "%s %s", key, name);
	return one;
}

static size_t
initiator_open(struct chapters *s)
{
	const struct model *m = &s->w->ws.model;
	const struct target *t;
	const struct node *n;
	size_t count = 0;

	chapter_settings_init(&s->settings, s->w, chapters_chapter(s)->chapter);
	vec_each(n, &m->nodes) {
		if (!(n->roles & ROLE_HYPERVISOR) || n->state != PRESENT ||
		    !*targets_first_iqn(m) || count == PANEL_FIELDS)
			continue;
		struct named_field *one = named_add(s, count, "iqn", n->name);

		snprintf(one->label, sizeof one->label, "IQN %s", n->name);
		s->fields[count++] = (struct form_field){
			.id = one->id, .label = one->label, .type = FORM_TEXT, .object = s,
			.help = _("The name by which the target knows this node. Empty: "
				  "generated."),
			.get = iqn_get, .set = iqn_set, .data = one,
		};
	}
	vec_each(t, &m->targets) {
		if (t->kind != TARGET_NAS || !*t->chap_user || count == PANEL_FIELDS)
			continue;
		struct named_field *one = named_add(s, count, "secret", t->name);
		struct form_field *f = &s->fields[count++];

		*f = chap_secret_field(s, one->id, secret_get, secret_set);
		snprintf(one->label, sizeof one->label, "%s (%s)", f->label, t->name);
		f->label = m->targets.n > 1 ? one->label : f->label;
		f->when = secret_when;
		f->data = one;
	}
	return count;
}

static void
initiator_update(struct chapters *s, bool locked)
{
	const struct model *m = &s->w->ws.model;

	for (struct form_field *f = s->fields; f < s->fields + s->form.nfields; f++) {
		struct logins n = logins_count(s->w, NULL, model_node(m, name_of(f)), NULL);

		if (f->type == FORM_SECRET)
			f->read_only = panel_is_busy(s);
		else
			f->read_only = locked || n.done || n.unasked || m->cluster.adopted;
		if (f->type == FORM_SECRET || locked || s->w->running || !(n.done || n.unasked))
			continue;
		f->locked = n.done ? _("An IQN is locked once its node has logged in.")
				   : _("Locked until every machine has answered.");
	}
}

/* ---- the state of each node ---- */

/* Its failed login, or NULL. */
static const struct task *
refusal_of(const struct wizard *w, const struct node *n)
{
	struct task *const *t;

	vec_each(t, &w->ws.plan->tasks)
		if ((*t)->node == n && task_gives(*t, "lun.connected") &&
		    (*t)->state == TASK_FAILED &&
		    word_in("refused not-offered", view_reason_id(w->view, *t)))
			return *t;
	return NULL;
}

static struct fact_cell
login_cell(const struct wizard *w, const struct node *n)
{
	struct logins logins = logins_count(w, NULL, n, NULL);

	if (refusal_of(w, n))
		return (struct fact_cell){ _("REFUSED"), VIEW_FAILED };
	if (logins.done)
		return (struct fact_cell){ _("accepted"), VIEW_OK };
	if (logins.unasked)
		return (struct fact_cell){ _("not checked"), VIEW_UNASKED };
	return (struct fact_cell){ _("none yet"), VIEW_TODO };
}

static struct fact_cell
address_cell(const struct model *m, const struct node *n, struct arena *arena)
{
	struct node_paths paths = { 0 };
	const struct target *t;

	vec_each(t, &m->targets)
		if (!paths.n && t->kind != TARGET_ATTACHED)
			target_paths(m, t, n, &paths);
	if (!paths.n || !paths.at[0].nic)
		return (struct fact_cell){ _("routed"), VIEW_TODO };
	const char *address = paths.at[0].nic->address;

	return (struct fact_cell){ arena_printf(arena, paths.n > 1 ? "%.*s +%zu" : "%.*s",
						(int)strcspn(address, "/"), address, paths.n - 1),
				   VIEW_TODO };
}

static void
row_prepend(struct chapters *s, struct facts *f, const char *label, bool login)
{
	const struct view *v = s->w->view;
	struct fact_row row = { .label = label, .addresses = !login,
				.cells = xcalloc(v->columns.n + 1, sizeof *row.cells) };

	for (size_t c = 0; c < v->columns.n; c++) {
		const struct node *n = v->columns.at[c].node;

		if (n && (n->roles & ROLE_HYPERVISOR))
			row.cells[c] = login ? login_cell(s->w, n)
					     : address_cell(&s->w->ws.model, n, f->arena);
	}
	vec_push(&f->rows, row);
	memmove(f->rows.at + 1, f->rows.at, (f->rows.n - 1) * sizeof row);
	f->rows.at[0] = row;
}

static void
initiator_facts(struct chapters *s, struct facts *f)
{
	if (!*targets_first_iqn(&s->w->ws.model))
		return;
	row_prepend(s, f, _("Login"), true);
	row_prepend(s, f, _("From address"), false);
}

/* If another node got in, the portal and the secret are right. */
static bool
initiator_say(struct chapters *s, struct page_lines *out)
{
	const struct task *t = panel_trouble(s);
	const struct model *m = &s->w->ws.model;
	const struct node *n;

	if (!t || s->settings.draft || !t->node || t != refusal_of(s->w, t->node))
		return false;
	const struct target *target = model_target(m, t->lun->target);

	vec_each(n, &m->nodes) {
		if (target->kind != TARGET_NAS || !logins_count(s->w, target->name, n, NULL).done ||
		    n == t->node)
			continue;
		CLEANUP(freep) char *text = xasprintf(
			_("%s refused %s, and accepted %s. Allow the IQN of %s on the NAS, or type "
			  "the name that the NAS expects."),
			target->portal, t->node->name, n->name, t->node->name);

		page_say(out, ROLE_FAIL, text);
		return true;
	}
	return false;
}

const struct page_type page_initiator = {
	.id = "initiator",
	.size = sizeof(struct initiator_page),
	.open = initiator_open,
	.update = initiator_update,
	.facts = initiator_facts,
	.say = initiator_say,
};
