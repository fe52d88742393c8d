/* The troubles as lines for people: those that say the same of several things share one. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/reading.h"

enum { TEXT_MAX = 4096 };

void
status_names_add(struct str *out, const char *const *names, size_t n, size_t most, bool either)
{
	size_t shown = n <= most ? n : most - 1;

	for (size_t i = 0; i < shown; i++)
		str_addf(out, !i ? "%s" : i + 1 < n ? ", %s" : either ? _(" or %s") : _(" and %s"),
			 names[i]);
	if (shown < n)
		str_addf(out, P_(" and %zu more", " and %zu more", n - shown), n - shown);
}

const char *
status_subject(const struct status *s, const struct status_trouble *t)
{
	const struct status_vm *v = *t->object ? status_vm(s, t->object) : NULL;

	if (t->kind == TROUBLE_LUN)
		return t->object;
	return v ? v->name : *t->node ? t->node : t->object;
}

static void
vms_add(struct str *out, const struct status_trouble *t, const struct status_vm *v,
	const char *names)
{
	if (t->kind == TROUBLE_VM_DOWN)
		str_addf(out, _("%s are down."), names);
	else if (t->kind == TROUBLE_VM_FAILED)
		str_addf(out, _("%s have failed."), names);
	else if (t->kind == TROUBLE_VM_UNKNOWN)
		str_addf(out, _("It is unknown whether %s are running."), names);
	else if (t->kind == TROUBLE_VM_PAUSED && !strcmp(v->reason, "ioerror"))
		str_addf(out, _("%s are paused after I/O errors: their storage is full or lost."),
			 names);
}

static void
offline_add(struct str *out, const struct status_node *n, const char *names)
{
	if (n->start == START_AWAITS_SBD)
		str_addf(out, _("%s are up, but wait for SBD devices."), names);
	else if (n->start)
		str_addf(out, _("%s are starting their cluster service."), names);
	else if (n->answers && !n->service)
		str_addf(out, _("%s are up, but their cluster service is not running."), names);
	else
		str_addf(out, _("%s are offline."), names);
}

/* A script's own trouble, such as a team's lost cable, has a copy of the id, and its own words. */
static void
nodes_add(struct str *out, const struct status *s, const struct status_trouble *t,
	  const struct status_node *n, const char *names)
{
	if (t->kind == TROUBLE_NODE_OFFLINE)
		offline_add(out, n, names);
	else if (t->kind == TROUBLE_NODE_UNCLEAN && s->model->cluster.platform == PLATFORM_LINUX)
		str_addf(out, _("%s are lost and have not been fenced yet."), names);
	else if (t->kind == TROUBLE_NODE_UNCLEAN)
		str_addf(out, _("%s are isolated: the cluster has lost contact with them."), names);
	else if (t->kind == TROUBLE_NODE_SILENT && !n->answers && !n->slow)
		str_addf(out, _("%s do not answer: %s."), names, status_node_error(n));
	else if (t->kind == TROUBLE_LINK && t->id == trouble_id(TROUBLE_LINK) && n->links_up)
		str_addf(out, _("Only %u of the %u cluster links are up on %s."), n->links_up,
			 n->links, names);
	else if (t->kind == TROUBLE_CLIENTS)
		str_addf(out, _("%s get no answer to their pings on the LAN. The pinged machines "
				"are off, or clients may not reach the VMs."), names);
	else if (t->kind == TROUBLE_SBD)
		str_addf(out, _("The SBD device %s cannot be read on %s."), t->object, names);
	else if (t->kind == TROUBLE_NO_RESERVE && *n->if_lost_text)
		str_addf(out, _("If %s failed now: %s."), names, n->if_lost_text);
}

static void
luns_add(struct str *out, const struct status *s, const struct status_trouble *t,
	 const char *names)
{
	const struct status_lun *l;

	vec_each(l, &s->luns)
		if (!strcmp(l->name, t->object))
			str_addf(out, _("The LUNs %s are not available on %s."), names,
				 *t->node ? t->node : l->lost_on);
}

bool
status_plural_add(struct str *out, const struct status *s, const struct status_trouble *t,
		  const char *names)
{
	const struct status_node *n = status_member(s, t->node);
	const struct status_vm *v = status_vm(s, t->object);
	size_t before = out->len;

	if (t->kind == TROUBLE_LUN && !strcmp(t->id, trouble_id(TROUBLE_LUN)))
		luns_add(out, s, t, names);
	else if (t->kind >= TROUBLE_GUEST_SILENT && v)
		vms_add(out, t, v, names);
	else if (n)
		nodes_add(out, s, t, n, names);
	return out->len > before;
}

bool
status_are_alike(const struct status *s, const struct status_trouble *a,
		 const struct status_trouble *b)
{
	CLEAN_STR left = STR_INIT(TEXT_MAX), right = STR_INIT(TEXT_MAX);

	return a->kind == b->kind && a->level == b->level && status_plural_add(&left, s, a, "") &&
	       status_plural_add(&right, s, b, "") && !strcmp(left.s, right.s);
}

void
status_line_add(struct str *out, const struct status *s, size_t i)
{
	const struct status_trouble *t = s->shown.at[i];
	CLEAN_STR list = STR_INIT(TEXT_MAX);
	VEC(const char *) names = { 0 };

	for (size_t k = 0; k < i; k++)
		if (status_are_alike(s, s->shown.at[k], t))
			return;
	for (size_t k = i; k < s->shown.n; k++)
		if (k == i || status_are_alike(s, t, s->shown.at[k]))
			vec_push(&names, status_subject(s, s->shown.at[k]));
	/* The table of VMs has the other names. */
	status_names_add(&list, names.at, names.n,
			 t->kind >= TROUBLE_GUEST_SILENT ? STATUS_NAMED : names.n,
			 t->kind == TROUBLE_NO_RESERVE);
	if (names.n == 1)
		str_add(out, t->text);
	else
		status_plural_add(out, s, t, str_text(&list));
	vec_free(&names);
}
