/* The LUNs of a NAS and the sections of the cluster file: see nas-luns.h. */
#include "wizard/nas-luns.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/edit.h"
#include "engine/model/typed.h"
#include "engine/survey/findings.h"
#include "wizard/wizard.h"

#define MIB(n) ((uint64_t)(n) << 20)
#define GIB(n) ((uint64_t)(n) << 30)

enum { TEXT_BYTES = 1024 };

static struct lun *
section_at_number(const struct model *m, const char *target, unsigned number)
{
	struct lun *l;

	vec_each(l, &m->luns)
		if (l->number == number && !strcmp(l->target, target))
			return l;
	return NULL;
}

struct lun *
nas_lun_section(const struct model *m, const char *target, const struct probe_lun *l)
{
	struct lun *section = section_at_number(m, target, l->number);

	return section && section->size == l->size_bytes ? section : NULL;
}

const struct probe_lun *
nas_lun_found(const struct probe_target *found, const struct lun *l)
{
	const struct probe_lun *p;

	if (found)
		vec_each(p, &found->luns)
			if (p->number == l->number && p->size_bytes == l->size)
				return p;
	return NULL;
}

static bool
is_needed(const struct model *m, const struct lun *l)
{
	const struct quorum *q = &m->quorum;
	const struct lun *other;
	const struct vm *vm;

	vec_each(vm, &m->vms)
		if (!strcmp(vm->lun, l->name))
			return true;
	if (l->use != LUN_VM)
		return !strcmp(q->lun, l->name) || !strcmp(q->lun2, l->name) ||
		       !strcmp(q->lun3, l->name);
	vec_each(other, &m->luns)
		if (other < l && other->use == LUN_VM)
			return false;
	return true;
}

static void
section_remove(struct model *m, const struct lun *l)
{
	CLEAN_STR told = STR_INIT(TEXT_BYTES);

	edit_remove(m, SECTION_LUN, (size_t)(l - m->luns.at), &told);
}

static bool
number_is_free(const struct model *m, const char *target, const struct probe_target *found,
	       unsigned number)
{
	const struct probe_lun *p;

	vec_each(p, &found->luns)
		if (p->number == number)
			return false;
	return !section_at_number(m, target, number);
}

/* A section that is needed takes the place of one of its kind that is not, or else a free
 * number. */
void
nas_lun_release(struct model *m, const char *target, const struct probe_target *found,
		const struct probe_lun *p)
{
	struct lun *l = section_at_number(m, target, p->number), *other;
	unsigned number = p->number;

	if (!l)
		return;
	if (!is_needed(m, l)) {
		section_remove(m, l);
		return;
	}
	vec_each(other, &m->luns)
		if (other->use == l->use && !strcmp(other->target, target) &&
		    !is_needed(m, other)) {
			l->number = other->number;
			l->size = other->size;
			section_remove(m, other);
			return;
		}
	for (unsigned i = 0; i < PROBE_TRIALS && !number_is_free(m, target, found, number); i++)
		number = (number + 1) % PROBE_TRIALS;
	l->number = (uint16_t)number;
}

/* The quorum has one LUN, which moves. A LUN for VMs moves only if the NAS lacks it. */
static struct lun *
section_for(struct model *m, const char *target, const struct probe_target *found, enum lun_use use)
{
	char name[NAME_SIZE];
	long like = -1;
	struct lun *l;

	if (use == LUN_QUORUM)
		return model_lun(m, m->quorum.lun);
	vec_each(l, &m->luns) {
		if (l->use != use)
			continue;
		if (!strcmp(l->target, target) && !nas_lun_found(found, l))
			return l;
		like = l - m->luns.at;
	}
	edit_next_name(m, SECTION_LUN, like, name);
	l = edit_add(m, SECTION_LUN, like, name);
	l->use = use;
	l->csv = like >= 0 && m->luns.at[like].csv;
	if (l->csv)
		l->letter[0] = '\0';
	return l;
}

const struct lun *
nas_lun_take(struct model *m, const char *target, const struct probe_target *found,
	     const struct probe_lun *p, enum lun_use use, struct err *err)
{
	CLEANUP(freep) char *number = xasprintf("%u", p->number);
	CLEAN_STR size = STR_INIT(64);

	nas_lun_release(m, target, found, p);
	struct lun *l = section_for(m, target, found, use);

	if (!l) {
		err_set(err, E_INPUT, _("the witness of this cluster is a file share"));
		return NULL;
	}
	size_print(p->size_bytes, &size);
	str_put(l->target, sizeof l->target, target);
	if (field_set(field_find("lun.number"), m, l, number, err) ||
	    field_set(field_find("lun.size"), m, l, str_text(&size), err))
		return NULL;
	return l;
}

static bool
is_usable(const struct probe_lun *p, uint64_t least)
{
	return p->verdict == LUN_EMPTY && p->number < PROBE_TRIALS && p->size_bytes >= least &&
	       p->size_bytes % 4096 == 0;
}

/* The file has one LUN for each use there, and the target lacks one of them. */
static bool
uses_are_open(const struct model *m, const char *target, const struct probe_target *found,
	      size_t uses)
{
	const struct lun *l;
	size_t all = 0, missing = 0;

	vec_each(l, &m->luns)
		if (!strcmp(l->target, target)) {
			all++;
			missing += !nas_lun_found(found, l);
		}
	return missing && all <= uses;
}

bool
nas_luns_propose(struct model *m, const char *target, const struct probe_target *found, bool anew)
{
	uint64_t least = m->cluster.platform == PLATFORM_HYPERV ? MIB(512) : MIB(16);
	const struct lun *witness = model_lun(m, m->quorum.lun);
	bool has_witness = witness && !strcmp(witness->target, target);
	const struct probe_lun *p, *vm = NULL, *quorum = NULL;

	anew = anew && uses_are_open(m, target, found, has_witness ? 2 : 1);
	vec_each(p, &found->luns) {
		if (!anew && nas_lun_section(m, target, p))
			return false;
		if (has_witness && is_usable(p, least) && p->size_bytes <= GIB(16) &&
		    (!quorum || p->size_bytes < quorum->size_bytes))
			quorum = p;
	}
	vec_each(p, &found->luns)
		if (p != quorum && is_usable(p, GIB(1)) && (!vm || p->size_bytes > vm->size_bytes))
			vm = p;
	if (!vm && quorum && quorum->size_bytes > GIB(1)) {
		vm = quorum;
		quorum = NULL;
	}
	vec_each(p, &found->luns)
		if ((vm || quorum) && nas_lun_section(m, target, p))
			nas_lun_release(m, target, found, p);
	if (quorum)
		nas_lun_take(m, target, found, quorum, LUN_QUORUM, NULL);
	if (vm)
		nas_lun_take(m, target, found, vm, LUN_VM, NULL);
	return vm || quorum;
}

bool
nas_target_is_missing(const struct wizard *w, const struct model *m, const struct target *t)
{
	CLEANUP(freep) char *suggested = xasprintf("%s:nas", m->cluster.iqn_prefix);
	struct task *const *task;

	vec_each(task, &w->ws.plan->tasks)
		if ((task_gives(*task, "lun.probed") || task_gives(*task, "lun.connected")) &&
		    !strcmp((*task)->lun->target, t->name) &&
		    w->known.at[(*task)->index] == TASK_OK)
			return false;
	return t->kind == TARGET_NAS && !strcmp(t->iqn, suggested);
}

void
nas_lun_describe(const struct probe_lun *l, struct str *out)
{
	if (l->size_bytes % GIB(1) && l->size_bytes > GIB(1))
		size_print_rounded(l->size_bytes, out);
	else
		typed_size_add(out, l->size_bytes);
	str_add(out, ", ");
	if (l->verdict == LUN_EMPTY)
		str_add(out, _("empty"));
	else if (l->verdict == LUN_RESERVED)
		str_add(out, _("reserved by another initiator"));
	else
		lun_content(out, l);
}
