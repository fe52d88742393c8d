/* What the cockpit offers to do with a row, with several VMs, and about a trouble. */
#include "wizard/cockpit/cockpit.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"

static struct offer *__attribute__((format(printf, 3, 4)))
offer_add(struct offers *out, enum offer_kind kind, const char *fmt, ...)
{
	struct offer *o = vec_add(&out->all);
	va_list ap;

	o->kind = kind;
	va_start(ap, fmt);
	vsnprintf(o->label, sizeof o->label, fmt, ap);
	va_end(ap);
	return o;
}

static void
actions_add(struct offers *out, struct action_menu *menu)
{
	const struct action_offer *o;

	action_menu_fill(menu);
	vec_each(o, &menu->offers)
		offer_add(out, OFFER_OPERATION, "%s", o->label)->request = o->request;
	vec_free(&menu->offers);
}

/* What the cockpit offers besides the table of actions. */
static void
own_add(struct offers *out, const struct cockpit *c, const struct action_menu *menu)
{
	const struct status *s = menu->status;

	if (!menu->node && !menu->vm && s->quorate)
		offer_add(out, OFFER_UPDATE, "%s", _("Update the nodes, one by one"));
	if (menu->node && menu->node->reach == REACH_ANSWERS && s->world != WORLD_SIMULATED)
		offer_add(out, OFFER_SHELL, "%s", _("Open a shell on this node"));
	if (!menu->vm || !menu->vm->vm || menu->vm->state != GUEST_RUNNING ||
	    !status_node(s, menu->vm->node))
		return;
	if (s->model->cluster.platform == PLATFORM_LINUX)
		offer_add(out, OFFER_SERIAL, "%s", _("Open the serial console"));
	offer_add(out, OFFER_SCREEN, "%s",
		  cockpit_forwards(c) ? _("Show its screen")
				      : _("Show the command for its screen"));
}

static void
panel_add(struct offers *out, enum vm_purpose purpose, const char *vm, const char *label)
{
	struct offer *o = offer_add(out, OFFER_VM, "%s", label);

	o->purpose = purpose;
	str_put(o->request.object, sizeof o->request.object, vm);
}

/* Changes of the cluster file. */
static void
edits_add(struct offers *out, const struct cockpit_row *r)
{
	if (r->vm) {
		panel_add(out, VM_EDIT, r->name, _("Edit its settings"));
		panel_add(out, VM_GROW, r->name, _("Grow a disk"));
		panel_add(out, VM_MOVE, r->name, _("Move its disks to another LUN"));
	}
	if (r->kind == COCKPIT_VM)
		return;
	if (r->kind == COCKPIT_CLUSTER)
		panel_add(out, VM_NEW, "", _("New VM"));
	offer_add(out, OFFER_SETTINGS, "%s", _("Edit its settings"));
	if (r->kind != COCKPIT_NODE) {
		offer_add(out, OFFER_STORAGE, "%s", _("Add storage"));
		offer_add(out, OFFER_QUORUM, "%s", _("Quorum move"));
	}
	if (r->kind == COCKPIT_CLUSTER)
		offer_add(out, OFFER_APPLY, "%s", _("Apply the cluster file"));
}

void
cockpit_offers(const struct cockpit *c, const struct cockpit_row *r, struct offers *out)
{
	struct action_menu menu = { .status = c->status };

	out->all.n = 0;
	if (!c->status)
		return;
	if (r->kind == COCKPIT_NODE)
		menu.node = status_node(c->status, r->name);
	else if (r->kind == COCKPIT_VM && c->status->viewer)
		menu.vm = r->guest;
	if (r->kind == COCKPIT_CLUSTER)
		offer_add(out, OFFER_DETAILS, "%s", _("Show the whole status as text"));
	if (r->kind == COCKPIT_CLUSTER || menu.node || menu.vm) {
		actions_add(out, &menu);
		own_add(out, c, &menu);
	}
	if (c->host.edits)
		edits_add(out, r);
	if (menu.node && menu.node->state == MEMBER_ONLINE)
		request_add_object(&offer_add(out, OFFER_UPDATE, "%s",
					      _("Drain, reboot and resume it"))->request, r->name);
	if (c->host.edits && r->kind == COCKPIT_CLUSTER)
		offer_add(out, OFFER_REVERT, "%s", _("Revert the last edit"));
	cockpit_offers_arrange(out);
}

/* ---- several VMs ---- */

static void
offer_merge(struct offers *out, const struct offer *one)
{
	struct offer *o;

	vec_each(o, &out->all)
		if (!strcmp(o->id, one->id) &&
		    request_add_object(&o->request, one->request.object)) {
			o->count++;
			return;
		}
	vec_push(&out->all, *one);
	out->all.at[out->all.n - 1].count = 1;
}

void
cockpit_offers_several(const struct cockpit *c, const size_t *rows, size_t n, struct offers *out)
{
	struct offers own = { 0 };
	struct offer *o;

	out->all.n = 0;
	for (size_t i = 0; i < n; i++) {
		cockpit_offers(c, &c->rows.at[rows[i]], &own);
		vec_each(o, &own.all)
			if (o->kind == OFFER_OPERATION && o->request.type->several)
				offer_merge(out, o);
	}
	vec_each(o, &out->all) {
		size_t length = strlen(o->label);

		snprintf(o->label + length, sizeof o->label - length, _(" (%zu of %zu)"), o->count,
			 n);
	}
	vec_free(&own.all);
	cockpit_offers_arrange(out);
}

/* ---- repairs ---- */

static const struct repair {
	trouble_set troubles;
	enum offer_kind kind;
	const char *action; /* of OFFER_OPERATION */
	const char *label;
} repairs[] = { /* the first that fits */
	{ TROUBLE(NODE_DRAINED), OFFER_OPERATION, "resume", N_("Resume") },
	{ TROUBLE(HALTED) | TROUBLE(NO_CLUSTER) | TROUBLE(NODE_OFFLINE), OFFER_OPERATION, "startup",
	  N_("Start the cluster") },
	{ TROUBLE(VM_DOWN) | TROUBLE(VM_FAILED) | TROUBLE(VM_PAUSED) | TROUBLE(VM_ASLEEP),
	  OFFER_OPERATION, "start", N_("Start the VM") },
	{ TROUBLE(BACKUP), OFFER_OPERATION, "backup", N_("Back up now") },
	{ TROUBLE(UPDATE), OFFER_UPDATE, NULL, N_("Update") },
	{ TROUBLE(VM_MISSING), OFFER_APPLY, NULL, N_("Create the VM") },
	{ TROUBLE(NO_FENCING) | TROUBLE(FENCING_DISABLED) | TROUBLE(NO_VOTE) | TROUBLE(BACKUP) |
		  TROUBLE(BEHIND),
	  OFFER_APPLY, NULL, N_("Apply the cluster file") },
	{ TROUBLE(SPACE), OFFER_STORAGE, NULL, N_("Add storage") },
	{ TROUBLE(NO_QUORUM) | TROUBLE(SPLIT) | TROUBLE(WITNESS_DOWN) | TROUBLE(NODE_UNCLEAN) |
		  TROUBLE(NODE_OFFLINE) | TROUBLE(QUARANTINED) | TROUBLE(LINK) | TROUBLE(CLIENTS) |
		  TROUBLE(LUN) | TROUBLE(REDIRECTED) | TROUBLE(FROZEN) | TROUBLE(PATH) |
		  TROUBLE(SBD) | TROUBLE(VM_TWICE) | TROUBLE(VM_UNKNOWN) | TROUBLE(FAILED_ACTION),
	  OFFER_WHY, NULL, N_("Find the cause") },
};

static bool
is_starting(const struct status *s)
{
	const struct status_node *n;

	vec_each(n, &s->nodes)
		if (n->answers && !n->start)
			return false;
	return true;
}

static bool
repair_fits(const struct cockpit *c, const struct repair *r, const struct status_trouble *t)
{
	const struct status_node *n = status_node(c->status, t->node);
	const struct status_vm *v = status_vm(c->status, t->object);

	if (!(r->troubles >> t->kind & 1) || (r->kind >= OFFER_VM && !c->host.edits))
		return false;
	if (r->kind == OFFER_STORAGE)
		return !*t->node;
	if (t->kind == TROUBLE_BACKUP && (!v || v->backup.installed != (r->action != NULL)))
		return false;
	if (!r->action)
		return true;
	if (!action_find(r->action) || (*t->node && !(n && n->answers && !n->start)))
		return false;
	if (t->kind == TROUBLE_NO_CLUSTER && is_starting(c->status))
		return false;
	/* Until a lost node is fenced, its VMs must stay down. */
	return action_find(r->action)->object != OBJECT_VM ||
	       (v && v->vm && c->status->quorate && !status_has(c->status, TROUBLE_NODE_UNCLEAN));
}

/* False unless the request is exactly that command. request_parse() reads no quotes or lists. */
static bool
repeat_offer(const char *command, struct offer *ret)
{
	const char *file = strstr(command, " FILE");
	CLEAN_STR again = STR_INIT(sizeof ret->request);

	if (!file)
		return false;
	const char *rest = file + strlen(" FILE");
	CLEANUP(freep) char *text = xasprintf("%.*s%s", (int)(file - command), command, rest);

	*ret = (struct offer){ .kind = OFFER_OPERATION };
	str_put(ret->label, sizeof ret->label, _("Continue"));
	if (str_starts(command, "reboot FILE ")) {
		ret->kind = OFFER_UPDATE;
		return !strchr(rest + 1, ' ') && request_add_object(&ret->request, rest + 1);
	}
	if (!request_parse(&ret->request, text))
		return false;
	request_command_add(&again, &ret->request, NULL);
	return !strcmp(again.s + strlen("bascule "), command);
}

bool
cockpit_repair(const struct cockpit *c, const struct status_trouble *t, struct offer *ret)
{
	const struct status_vm *v = status_vm(c->status, t->object);
	const char *command = t->command ? t->command : "";

	if (!strcmp(t->id, "unfinished") || str_starts(command, "reboot FILE "))
		return repeat_offer(command, ret);
	for (const struct repair *r = repairs; r < repairs + sizeof repairs / sizeof *r; r++) {
		if (!repair_fits(c, r, t))
			continue;
		const struct action_type *type = r->action ? action_find(r->action) : NULL;

		*ret = (struct offer){ .kind = r->kind, .request.type = type };
		str_put(ret->label, sizeof ret->label, _(r->label));
		if (r->kind == OFFER_UPDATE)
			return true;
		str_put(ret->request.object, sizeof ret->request.object,
			type && type->object == OBJECT_NODE ? t->node : v ? v->name : "");
		return true;
	}
	return false;
}
