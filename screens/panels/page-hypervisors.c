/* Panel 3: the VM folder, and the virtual switch with its NIC. */
#include "screens/panels/page.h"

#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/model/edit.h"

enum { ROWS_MAX = PANEL_FIELDS - 8 };

/* Hypervisors whose NICs on the LAN are alike share one row. */
struct nic_row {
	struct chapters *s;
	const struct node *first;
	size_t count;
	char id[2 * NAME_SIZE], label[2 * NAME_SIZE];
	const char *nics[NICS_MAX + 1];
};

struct hypervisors_page {
	struct nic_row rows[ROWS_MAX];
	size_t n;
};

extern const struct page_type page_hypervisors;

static void
lan_nics_list(const struct model *m, const struct node *n, const char *ret[NICS_MAX + 1])
{
	for (const struct nic *nic = n->nics; nic < n->nics + n->nnics; nic++) {
		const struct network *net = model_network(m, nic->network);

		if (nic->role == NIC_SWITCH || (net && net->use == NET_ENTERPRISE))
			*ret++ = nic->name;
	}
	*ret = NULL;
}

static const char *
switch_nic(const struct node *n)
{
	for (size_t i = 0; n && i < n->nnics; i++)
		if (n->nics[i].role == NIC_SWITCH)
			return n->nics[i].name;
	return "";
}

static bool
row_has(const struct nic_row *row, const struct model *m, const struct node *n)
{
	const char *nics[NICS_MAX + 1];
	size_t i = 0;

	lan_nics_list(m, n, nics);
	while (nics[i] && row->nics[i] && !strcmp(nics[i], row->nics[i]))
		i++;
	return (n->roles & ROLE_HYPERVISOR) && !nics[i] && !row->nics[i] &&
	       !strcmp(switch_nic(n), switch_nic(row->first));
}

static void
nic_get(const struct form_field *f, struct str *out)
{
	const struct nic_row *row = f->object;

	str_add(out, switch_nic(model_node(chapter_settings_model(&row->s->settings),
					   row->first->name)));
}

static int
switch_move(struct model *m, const char *node, const char *name, struct err *err)
{
	struct node *n = model_node(m, node);
	const struct nic *nic = n ? node_nic(n, name) : NULL;

	if (!nic)
		return err_set(err, E_INPUT, _("cannot select '%s' on this screen"), name);
	return edit_nic(m, n, (size_t)(nic - n->nics), nic, nic_is_managing(n, nic), true, err);
}

static int
nic_set(const struct form_field *f, const char *text, struct err *err)
{
	const struct nic_row *row = f->object;
	const struct model *open = &row->s->w->ws.model;
	struct model *m = chapter_settings_copy(&row->s->settings, err);
	const struct node *n;

	if (!m)
		return E_INPUT;
	vec_each(n, &open->nodes)
		if (row_has(row, open, n) && switch_move(m, n->name, text, err)) {
			chapter_settings_discard(m);
			return E_INPUT;
		}
	return chapter_settings_offer(&row->s->settings, m, err);
}

static void
rows_make(struct hypervisors_page *p, struct chapters *s)
{
	const struct model *m = &s->w->ws.model;
	const struct node *n;

	p->n = 0;
	vec_each(n, &m->nodes) {
		size_t i = 0;

		while (i < p->n && !row_has(&p->rows[i], m, n))
			i++;
		if (!(n->roles & ROLE_HYPERVISOR) || i == ROWS_MAX)
			continue;
		if (i == p->n) {
			p->rows[p->n++] = (struct nic_row){ .s = s, .first = n };
			lan_nics_list(m, n, p->rows[i].nics);
		}
		p->rows[i].count++;
	}
}

static void
row_name(struct nic_row *row, bool alone)
{
	const char *name = row->first->name;

	snprintf(row->id, sizeof row->id, "nic%s%s", alone ? "" : " ", alone ? "" : name);
	if (alone)
		str_put(row->label, sizeof row->label, _("Its NIC"));
	else if (row->count == 1)
		snprintf(row->label, sizeof row->label, _("NIC of %s"), name);
	else
		snprintf(row->label, sizeof row->label, _("NIC of %s (+%zu)"), name,
			 row->count - 1);
}

static size_t
hypervisors_open(struct chapters *s)
{
	struct hypervisors_page *p = page_state(s, &page_hypervisors);
	size_t n = page_settings_add(s, 0);
	const void *of_switch = s->fields[n - 1].data;

	rows_make(p, s);
	for (struct nic_row *row = p->rows; row < p->rows + p->n; row++) {
		row_name(row, p->n == 1);
		s->fields[n++] = (struct form_field){
			.id = row->id, .label = row->label, .type = FORM_CHOICE,
			.help = _("The VMs reach the LAN through this NIC. Chapter 1 adds further "
				  "NICs."),
			.choices = row->nics, .get = nic_get, .set = nic_set, .object = row,
			.data = of_switch,
		};
	}
	s->fields[n++] = page_warnings_button(s);
	return n;
}

const struct page_type page_hypervisors = {
	.id = "hypervisors",
	.size = sizeof(struct hypervisors_page),
	.open = hypervisors_open,
	.say = page_warnings_say,
};
