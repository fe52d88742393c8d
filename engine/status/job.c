/* The words for a long job on a VM's disks. */
#include "engine/status/job.h"

#include <string.h>
#include "base/nls.h"

static const char *
kind_word(const char *kind)
{
	static const char *const words[][2] = {
		{ "move", N_("storage migration") },
		{ "grow", N_("growing a disk") },
		{ "backup", N_("backing up") },
		{ "restore", N_("restoring a backup") },
		{ "drill", N_("testing a backup") },
		{ "snapshot", N_("changing its snapshot") },
		{ "checkpoint", N_("changing its snapshot") },
		{ "merge", N_("merging a snapshot") },
		{ "clone", N_("being cloned") },
		{ "export", N_("being exported") },
	};

	for (size_t i = 0; i < sizeof words / sizeof *words; i++)
		if (!strcmp(kind, words[i][0]))
			return _(words[i][1]);
	return kind;
}

bool
status_job_is(const struct status_vm *v, const char *kinds)
{
	return v->job.kind && word_in(kinds, v->job.kind);
}

bool
status_vm_is_observed(const struct status *s, const struct status_vm *v)
{
	const struct status_node *host = NULL;
	struct status_node **n;

	if (!s->viewer)
		return false;
	if (v && status_is_active(v))
		host = status_member(s, v->node);
	vec_each(n, &s->members)
		if (!(*n)->answers && (host ? *n == host : (*n)->joined) &&
		    ((*n)->state != MEMBER_OFFLINE || !s->quorate))
			return false;
	return true;
}

const char *
status_unobserved_text(void)
{
	return _("A node that does not answer may be working on it. Change nothing until it "
		 "answers.");
}

void
status_job_add(struct str *out, const struct status_vm *v)
{
	if (v->job.percent < 0)
		str_add(out, kind_word(v->job.kind));
	else
		str_addf(out, _("%s: %d%%"), kind_word(v->job.kind), v->job.percent);
}

void
status_job_cancel_add(struct str *out, const struct status_vm *v)
{
	CLEAN_STR job = STR_INIT(PATH_SIZE);

	status_job_add(&job, v);
	str_addf(out, v->job.scheduled
		 ? _("The job of %s on %s will be CANCELLED (%s). It runs again by itself.\n")
		 : _("The job of %s on %s will be CANCELLED (%s). Run it again afterwards.\n"),
		 v->name, v->job.node, str_text(&job));
}

const struct status_order *
status_order(const struct status *s, const char *actions, const char *object)
{
	const struct status_order *o;

	vec_each(o, &s->orders)
		if (word_in(actions, o->action) && (!object || !strcmp(o->object, object)))
			return o;
	return NULL;
}

void
status_order_add(struct str *out, const struct status *s, const struct status_order *o)
{
	const struct status_vm *v = status_vm(s, o->object);

	str_addf(out, "%s%s%s", o->action, *o->object ? " " : "", v ? v->name : o->object);
}
