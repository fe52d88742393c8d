/* The rows of the map and their words. What is not known is told as such. */
#include "wizard/maprows.h"

#include <string.h>
#include "base/nls.h"
#include "engine/status/status.h"
#include "engine/model/field.h"
#include "engine/model/typed.h"
#include "wizard/pings.h"
#include "tui/glyph.h"

enum { FRESH_MS = 5000 };

/* ---- which rows there are ---- */

static void
heading_add(struct map_rows *rows, const char *text)
{
	vec_push(&rows->at, ((struct map_row){ .kind = MAP_HEADING, .heading = text }));
}

static void
rows_add(struct map_rows *rows, enum map_kind kind, size_t n, const char *heading)
{
	if (n)
		heading_add(rows, heading);
	for (size_t i = 0; i < n; i++)
		vec_push(&rows->at, ((struct map_row){ .kind = kind, .index = i }));
}

void
map_rows_fill(const struct viewmap *m, struct map_rows *ret)
{
	ret->at.n = 0;
	rows_add(ret, MAP_CLUSTER, 1, _("Cluster"));
	rows_add(ret, MAP_NODE, m->nodes.n, _("Machines"));
	rows_add(ret, MAP_LUN, m->luns.n, _("LUNs"));
	rows_add(ret, MAP_VM, m->vms.n, _("Virtual machines"));
}

void
map_rows_done(struct map_rows *rows)
{
	vec_free(&rows->at);
}

bool
map_row_is_fresh(const struct wizard *w, const struct map_row *r)
{
	const struct viewmap *m = w->map;
	const int64_t changed[] = {
		[MAP_HEADING] = 0,
		[MAP_CLUSTER] = m->changed_ms,
		[MAP_NODE] = r->kind == MAP_NODE ? m->nodes.at[r->index].changed_ms : 0,
		[MAP_LUN] = r->kind == MAP_LUN ? m->luns.at[r->index].changed_ms : 0,
		[MAP_VM] = r->kind == MAP_VM ? m->vms.at[r->index].changed_ms : 0,
	};
	return viewmap_is_fresh(m, changed[r->kind], FRESH_MS);
}

void
map_row_name(const struct wizard *w, const struct map_row *r, struct str *out)
{
	switch (r->kind) {
	case MAP_HEADING: str_add(out, r->heading); break;
	case MAP_CLUSTER: str_add(out, w->ws.model.cluster.name); break;
	case MAP_NODE: str_add(out, w->map->nodes.at[r->index].node->name); break;
	case MAP_LUN: str_add(out, w->map->luns.at[r->index].lun->name); break;
	case MAP_VM: str_add(out, w->map->vms.at[r->index].vm->name); break;
	}
}

/* ---- states ---- */

struct state {
	const char *word;
	enum role role;
};

static struct state
cluster_state(const struct viewmap *m)
{
	if (m->address == TELL_YES)
		return (struct state){ _("reachable"), ROLE_OK };
	if (m->address == TELL_NO)
		return (struct state){ _("not created"), ROLE_TEXT };
	return (struct state){ _("not checked"), ROLE_DIM };
}

static struct state
node_state(const struct wizard *w, const struct map_node *n)
{
	if (n->condition)
		return (struct state){ n->condition,
				       n->member == TELL_YES ? ROLE_WARN : ROLE_FAIL };
	if (n->link == LINK_LOST)
		return (struct state){ _("lost"), ROLE_FAIL };
	if (n->link == LINK_SILENT || (n->reached != TELL_YES && wizard_awaits(w, n->node)))
		return (struct state){ _("no reply"), ROLE_WARN };
	if (n->link == LINK_CONNECTING)
		return (struct state){ _("connecting"), ROLE_BUSY };
	if (n->reached == TELL_NO)
		return (struct state){ _("unreachable"), ROLE_FAIL };
	if (n->member == TELL_YES)
		return (struct state){ _("member"), ROLE_OK };
	if (n->reached == TELL_YES)
		return (struct state){ _("reachable"), ROLE_OK };
	return (struct state){ _("not checked"), ROLE_DIM };
}

static size_t
lun_holders(const struct map_lun *l)
{
	const struct map_hold *h;
	size_t n = 0;
	vec_each(h, &l->holds)
		n += h->logged_in == TELL_YES;
	return n;
}

static struct state
lun_state(const struct viewmap *m, const struct map_lun *l)
{
	size_t held = lun_holders(l);
	bool everywhere = held && held == l->holds.n;
	if (l->shared == TELL_YES || (everywhere && l->quorum && m->fencing == TELL_YES))
		return (struct state){ _("in use"), ROLE_OK };
	if (everywhere)
		return (struct state){ _("connected"), ROLE_OK };
	if (held)
		return (struct state){ _("some nodes"), ROLE_WARN };
	for (size_t i = 0; i < l->holds.n; i++)
		if (l->holds.at[i].logged_in == TELL_NO)
			return (struct state){ _("no session"), ROLE_TEXT };
	return (struct state){ _("not checked"), ROLE_DIM };
}

static struct state
vm_state(const struct map_vm *v)
{
	if (v->pinged && v->rtt_us < 0)
		return (struct state){ _("no reply"), ROLE_FAIL };
	if (v->started == TELL_YES)
		return (struct state){
			v->pinged ? _("reachable") : guest_state_word(GUEST_RUNNING), ROLE_OK
		};
	if (v->started == TELL_NO)
		return (struct state){ _("not running"), ROLE_TEXT };
	return (struct state){ _("not checked"), ROLE_DIM };
}

void
map_row_state(const struct wizard *w, const struct map_row *r, struct str *out, enum role *role)
{
	struct state s = { "", ROLE_TEXT };
	if (r->kind == MAP_CLUSTER)
		s = cluster_state(w->map);
	else if (r->kind == MAP_NODE)
		s = node_state(w, &w->map->nodes.at[r->index]);
	else if (r->kind == MAP_LUN)
		s = lun_state(w->map, &w->map->luns.at[r->index]);
	else if (r->kind == MAP_VM)
		s = vm_state(&w->map->vms.at[r->index]);
	str_add(out, s.word);
	*role = s.role;
}

/* ---- one line ---- */

static void
list_add(struct str *out, const char *text)
{
	str_addf(out, "%s%s", out->len ? ", " : "", text);
}

void
map_roles_add(const struct model *m, const struct node *n, struct str *out)
{
	CLEAN_STR roles = STR_INIT(256);
	if (n->roles & ROLE_DC)
		list_add(&roles, _("domain controller"));
	if (n->roles & ROLE_STORAGE)
		list_add(&roles, _("storage"));
	if (n->roles & ROLE_HYPERVISOR)
		list_add(&roles, _("hypervisor"));
	if (!strcmp(m->quorum.vote, n->name))
		list_add(&roles, _("quorum device"));
	str_add(out, str_text(&roles));
}

/* The networks it is in, each once. */
static void
networks_add(const struct node *n, struct str *out)
{
	for (size_t i = 0; i < n->nnics; i++) {
		bool again = false;
		for (size_t k = 0; k < i; k++)
			again |= !strcmp(n->nics[k].network, n->nics[i].network);
		if (!again)
			str_addf(out, " %s", n->nics[i].network);
	}
}

static void
holders_add(const struct map_lun *l, struct str *out)
{
	const struct map_hold *h;
	bool any = false;
	vec_each(h, &l->holds) {
		if (h->logged_in != TELL_YES)
			continue;
		str_addf(out, any ? " %s" : "%s", h->node->name);
		any = true;
	}
	if (!any)
		str_add(out, _("none"));
}

static void
rtt_add(int32_t rtt_us, struct str *out)
{
	if (rtt_us < 1000)
		str_add(out, _("under 1 ms"));
	else
		str_addf(out, _("%d ms"), (int)(rtt_us / 1000));
}

static void
vm_text(const struct wizard *w, const struct map_vm *v, struct str *out)
{
	if (v->node)
		str_addf(out, _("on %s  "), v->node->name);
	str_addf(out, "%s  ", v->vm->address);
	if (!v->pinged)
		return;
	pings_bars(w, v->vm->name, PINGS_KEPT, out);
	str_add(out, " ");
	if (v->rtt_us >= 0)
		rtt_add(v->rtt_us, out);
}

static void
lun_text(const struct map_lun *l, struct str *out)
{
	typed_size_add(out, l->lun->size);
	if (*l->wwid) {
		size_t n = strlen(l->wwid);
		str_addf(out, "  %s%s", glyph(GLYPH_ELLIPSIS), l->wwid + (n > WWID_TAIL ? n - WWID_TAIL : 0));
	}
	str_add(out, "  ");
	holders_add(l, out);
	if (l->quorum)
		str_addf(out, "  (%s)", _("quorum"));
}

void
map_row_text(const struct wizard *w, const struct map_row *r, struct str *out)
{
	const struct viewmap *m = w->map;
	CLEAN_STR part = STR_INIT(512);
	switch (r->kind) {
	case MAP_HEADING:
		break;
	case MAP_CLUSTER:
		str_addf(out, "%s  ", w->ws.model.cluster.address);
		if (w->ws.model.cluster.platform == PLATFORM_HYPERV)
			break;
		str_add(out, m->fencing == TELL_YES ? _("fencing configured")
			     : m->fencing == TELL_NO ? _("no fencing yet") : "");
		break;
	case MAP_NODE:
		map_roles_add(m->plan->model, m->nodes.at[r->index].node, &part);
		str_addf(out, "%s ", str_text(&part));
		networks_add(m->nodes.at[r->index].node, out);
		break;
	case MAP_LUN:
		lun_text(&m->luns.at[r->index], out);
		break;
	case MAP_VM:
		vm_text(w, &m->vms.at[r->index], out);
		break;
	}
}

/* ---- in sentences ---- */

/* Which chapter makes what is not there yet. */
static void
provider_describe(const struct wizard *w, const char *fact, struct str *out)
{
	struct task *const *t;
	vec_each(t, &w->ws.plan->tasks) {
		const struct fact_ref *f;
		vec_each(f, &(*t)->step->gives) {
			if (strcmp(f->name, fact) != 0)
				continue;
			str_addf(out, _("Chapter %d (%s) configures this.\n"),
				 (*t)->step->chapter->number,
				 (*t)->step->chapter->title);
			return;
		}
	}
}

static void
cluster_describe(const struct wizard *w, struct str *out)
{
	const struct model *m = &w->ws.model;
	char title[HOST_SIZE];
	model_title(m, title);
	str_addf(out, w->map->address == TELL_YES ? _("The cluster %s answers at %s.\n")
						  : _("The cluster %s will answer at %s.\n"),
		 title, m->cluster.address);
	if (w->map->address != TELL_YES)
		provider_describe(w, "cluster.address", out);
	if (m->cluster.platform == PLATFORM_LINUX)
		str_add(out, w->map->fencing == TELL_YES
			? _("A lost node is fenced before its VMs start elsewhere.\n")
			: _("Fencing of a lost node has not been tested.\n"));
	for (size_t i = 0; i < m->networks.n; i++)
		str_addf(out, _("Network %s: %s.\n"), m->networks.at[i].name, m->networks.at[i].subnet);
}

static void
nics_describe(const struct node *n, struct str *out)
{
	for (size_t i = 0; i < n->nnics; i++) {
		const struct nic *nic = &n->nics[i];
		str_addf(out, "%s%s %s %s", i ? "; " : "", nic->name, nic->network, nic->address);
		if (nic->role == NIC_MANAGE)
			str_addf(out, " (%s)", _("management"));
		if (nic->role == NIC_SWITCH)
			str_addf(out, " (%s)", _("virtual switch"));
	}
	str_add(out, "\n");
}

static void
node_describe(const struct wizard *w, const struct map_node *n, struct str *out)
{
	const struct model *m = &w->ws.model;
	CLEAN_STR roles = STR_INIT(256);
	map_roles_add(m, n->node, &roles);
	str_addf(out, _("%s (%s): %s.\n"), n->node->name, str_text(&roles), node_state(w, n).word);
	if (n->fenced == TELL_YES && w->ws.model.cluster.platform == PLATFORM_LINUX)
		str_addf(out, _("Fencing of %s was tested successfully.\n"), n->node->name);
	if (n->node->state == LEAVING)
		str_addf(out, _("%s is being removed from the cluster.\n"), n->node->name);
	nics_describe(n->node, out);
}

static void
sessions_describe(const struct map_lun *l, struct str *out)
{
	const struct map_hold *h;
	vec_each(h, &l->holds) {
		if (h->logged_in == TELL_YES && *h->disk)
			str_addf(out, _("%s is logged in and sees it as %s.\n"), h->node->name, h->disk);
		else if (h->logged_in == TELL_YES)
			str_addf(out, _("%s is logged in.\n"), h->node->name);
		else if (h->logged_in == TELL_NO)
			str_addf(out, _("%s is not logged in.\n"), h->node->name);
	}
}

static bool
any_holds(const struct map_lun *l)
{
	const struct map_hold *h;
	vec_each(h, &l->holds)
		if (h->logged_in == TELL_YES)
			return true;
	return false;
}

static void
lun_describe(const struct wizard *w, size_t index, struct str *out)
{
	const struct map_lun *l = &w->map->luns.at[index];
	struct lun_rows rows = { 0 };
	CLEAN_STR size = STR_INIT(64);
	CLEAN_STR content = STR_INIT(512);
	typed_size_add(&size, l->lun->size);
	if (*l->lun->wwid)
		str_addf(out, _("LUN %s: on the attached target %s, %s.\n"), l->lun->name,
			 l->lun->target, str_text(&size));
	else
		str_addf(out, _("LUN %s: number %u of the target %s (%s), %s.\n"), l->lun->name,
			 (unsigned)l->lun->number, l->lun->target,
			 l->target ? l->target->portal : "?", str_text(&size));
	if (*l->wwid)
		str_addf(out, _("WWID: %s.\n"), l->wwid);
	lun_rows_fill(w->map, NULL, &rows);
	lun_row_content(&rows.rows.at[index], &content);
	str_addf(out, _("Contents: %s.\n"), str_text(&content));
	lun_rows_done(&rows);
	sessions_describe(l, out);
	if (!any_holds(l))
		provider_describe(w, "lun.connected", out);
}

static void
vm_describe(const struct wizard *w, const struct map_vm *v, struct str *out)
{
	CLEAN_STR text = STR_INIT(64);
	if (v->node)
		str_addf(out, _("The VM %s is running on %s.\n"), v->vm->name, v->node->name);
	else if (v->started == TELL_YES)
		str_addf(out, _("The VM %s is running.\n"), v->vm->name);
	else
		str_addf(out, v->started == TELL_NO ? _("The VM %s is not running.\n")
						    : _("The VM %s has not been checked yet.\n"),
			 v->vm->name);
	if (v->started == TELL_NO)
		provider_describe(w, "vm.started", out);
	if (v->pinged && v->rtt_us < 0) {
		str_addf(out, _("Its address %s does not answer.\n"), v->vm->address);
	} else if (v->pinged) {
		rtt_add(v->rtt_us, &text);
		str_addf(out, _("Its address %s answers: %s.\n"), v->vm->address, str_text(&text));
	} else if (*v->vm->address) {
		str_addf(out, _("Its address is %s.\n"), v->vm->address);
	}
	str_clear(&text);
	typed_size_add(&text, v->vm->memory);
	str_addf(out, _("It has %s of memory. Its disk is on LUN %s.\n"), str_text(&text),
		 v->vm->lun);
}

void
map_row_describe(const struct wizard *w, const struct map_row *r, struct str *out)
{
	if (r->kind == MAP_CLUSTER)
		cluster_describe(w, out);
	else if (r->kind == MAP_NODE)
		node_describe(w, &w->map->nodes.at[r->index], out);
	else if (r->kind == MAP_LUN)
		lun_describe(w, r->index, out);
	else if (r->kind == MAP_VM)
		vm_describe(w, &w->map->vms.at[r->index], out);
}
