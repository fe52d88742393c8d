/* The result sentences and the warnings of a chapter. */
#include "engine/view/panel-result.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/plan/chapter-tasks.h"

enum { NAMED_MOST = 4, TEXT_BYTES = 1024 };

enum subject { OF_NODES, OF_LUNS, OF_VMS };

/* A sentence is said if all tasks that give its fact are OK. %s stands for their subjects. */
static const struct sentence {
	const char *chapter, *fact;
	enum subject subject;
	const char *one, *many; /* one == NULL: it needs several subjects */
	bool is_test;           /* a warning takes its worth away */
} sentences[] = {
	{ "machines", "address", OF_NODES, N_("%s has its IP addresses."),
	  N_("%s have their IP addresses."), false },
	{ "machines", "packages", OF_NODES, N_("The software of %s is installed."),
	  N_("Their software is installed."), false },
	{ "domain", "domain.joined", OF_NODES, N_("%s is a domain member."),
	  N_("%s are domain members."), false },
	{ "hypervisors", "switch.ready", OF_NODES, N_("%s is ready for VMs."),
	  N_("%s are ready for VMs."), false },
	{ "hypervisors", "trust.ready", OF_NODES, NULL, N_("SSH between them works."), true },
	{ "target", "target.access", OF_NODES, N_("%s exports its LUNs to the nodes only."),
	  N_("%s export their LUNs to the nodes only."), true },
	{ "target", "lun.probed", OF_LUNS, N_("The admin host has found the LUN %s."),
	  N_("The admin host has found the LUNs %s."), false },
	{ "initiator", "lun.connected", OF_LUNS, N_("Every node sees the LUN %s."),
	  N_("Every node sees the LUNs %s."), false },
	{ "initiator", "initiator.proven", OF_NODES, N_("%s has passed the restart test."),
	  N_("%s have passed the restart test."), true },
	{ "luns", "lun.formatted", OF_LUNS, N_("The LUN %s is formatted."),
	  N_("The LUNs %s are formatted."), false },
	{ "luns", "lun.readable", OF_NODES, N_("%s has read the test file."),
	  N_("%s have read the test file."), true },
	{ "service", "service.installed", OF_NODES, N_("%s has the cluster service."),
	  N_("%s have the cluster service."), false },
	{ "service", "service.watchdog", OF_NODES, N_("The watchdog of %s is tested."),
	  N_("Their watchdogs are tested."), true },
	{ "cluster", "cluster.member", OF_NODES, N_("%s is the cluster's only member."),
	  N_("%s form the cluster."), false },
	{ "cluster", "fencing.proven", OF_NODES, NULL, N_("Fencing is tested on each of them."),
	  true },
	{ "vm", "vm.disk", OF_VMS, N_("%s has its disk on shared storage."),
	  N_("%s have their disks on shared storage."), false },
	{ "ha", "ha.role", OF_VMS, N_("The cluster manages %s."),
	  N_("The cluster manages the VMs %s."), false },
};

struct names {
	const char **at;
	size_t n, cap;
};

static void
names_push(struct names *all, const char *name)
{
	for (size_t i = 0; i < all->n; i++)
		if (!strcmp(all->at[i], name))
			return;
	vec_push(all, name);
}

/* "a, b and c", or "a, b, c and 5 more" */
static void
names_add(struct str *out, const struct names *all)
{
	size_t shown = all->n > NAMED_MOST ? NAMED_MOST - 1 : all->n;

	for (size_t i = 0; i < shown; i++) {
		str_add(out, !i ? "" : i + 1 < all->n ? ", " : _(" and "));
		text_clean(out, all->at[i], strlen(all->at[i]), false);
	}
	if (shown < all->n)
		str_addf(out, P_(" and %zu more", " and %zu more", all->n - shown), all->n - shown);
}

static void
sentence_add(struct str *out, const char *one, const char *many, const struct names *all)
{
	const char *format = all->n == 1 ? one : many;
	CLEAN_STR names = STR_INIT(TEXT_BYTES);

	if (!all->n || !format)
		return;
	const char *text = _(format), *place = strstr(text, "%s");

	names_add(&names, all);
	if (out->len && out->s[out->len - 1] != ' ')
		str_addc(out, ' ');
	if (place)
		str_addf(out, "%.*s%s%s", (int)(place - text), text, str_text(&names), place + 2);
	else
		str_add(out, text);
}

static bool
is_of(const struct task *t, const struct chapter *chapter)
{
	return t->step->chapter == chapter && !t->undo;
}

static const char *
subject_of(const struct task *t, enum subject subject)
{
	if (subject == OF_VMS)
		return t->vm ? t->vm->name : NULL;
	if (subject == OF_LUNS)
		return t->lun ? t->lun->name : NULL;
	return t->node ? t->node->name : NULL;
}

/* What a person has to do is no checked fact, even where the simulation has done it. */
static void
fact_add(struct str *out, const struct view *v, const struct chapter *chapter,
	 const struct sentence *s)
{
	struct names subjects = { 0 };
	struct task *const *t;
	bool holds = true;

	vec_each(t, &v->plan->tasks) {
		if (!is_of(*t, chapter) || !task_gives(*t, s->fact) ||
		    (*t)->step->run == RUN_MANUAL)
			continue;
		holds &= view_task_word(*t) == VIEW_OK && !(s->is_test && view_warns(v, *t));
		if (subject_of(*t, s->subject))
			names_push(&subjects, subject_of(*t, s->subject));
	}
	if (holds)
		sentence_add(out, s->one, s->many, &subjects);
	vec_free(&subjects);
}

static void
running_add(struct str *out, const struct status *status)
{
	struct names running = { 0 };
	const struct status_vm *vm;

	vec_each(vm, &status->vms)
		if (vm->vm && status_is_running(vm))
			names_push(&running, vm->vm->name);
	sentence_add(out, N_("%s is running."), N_("%s are running."), &running);
	vec_free(&running);
}

bool
facts_lacks_vm(const struct model *m, const struct chapter *chapter)
{
	return !m->vms.n && word_in("vm ha", chapter->id);
}

void
facts_result_add(struct str *out, const struct view *v, const struct status *status,
		 const struct chapter *chapter)
{
	size_t before = out->len, ok = 0, all = 0;
	struct task *const *t;
	bool manual = false;

	if (facts_lacks_vm(v->plan->model, chapter)) {
		str_add(out, _("No VM yet."));
		return;
	}
	for (size_t i = 0; i < sizeof sentences / sizeof *sentences; i++)
		if (!strcmp(sentences[i].chapter, chapter->id))
			fact_add(out, v, chapter, &sentences[i]);
	if (status && !strcmp(chapter->id, "ha"))
		running_add(out, status);
	vec_each(t, &v->plan->tasks) {
		if ((*t)->step->chapter != chapter)
			continue;
		manual |= (*t)->step->run == RUN_MANUAL;
		all += (*t)->step->run != RUN_MANUAL;
		ok += (*t)->step->run != RUN_MANUAL && view_task_word(*t) == VIEW_OK;
	}
	if (out->len == before && all)
		str_addf(out, P_("%zu of %zu task is OK.", "%zu of %zu tasks are OK.", all), ok,
			 all);
	if (manual)
		str_addf(out, "%s%s", out->len > before ? " " : "",
			 _("Check the NAS's access list yourself."));
}

void
facts_warnings(struct facts_warnings *ret, const struct view *v, const struct chapter *chapter)
{
	struct task_range tasks = plan_chapter_tasks(v->plan, chapter);
	struct task *const *t;

	vec_each(t, &tasks)
		for (size_t i = 0; i < view_warns(v, *t); i++) {
			size_t k = 0;

			while (k < ret->n && strcmp(ret->at[k].text, view_warn(v, *t, i)) != 0)
				k++;
			if (k == ret->n)
				vec_push(ret, ((struct facts_warning){ *t, view_warn(v, *t, i) }));
		}
}
