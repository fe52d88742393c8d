/* What a drill does to the node that it hits. */
#include "engine/drill/drillvictim.h"

#include "base/nls.h"
#include "engine/drill/drillpriv.h"
#include "engine/failover/parts.h"

bool
drill_fate_is(const struct drill *d, const char *word)
{
	CLEANUP(freep) char *own = xasprintf("%s:%s", d->opts.args.variant, word);
	char *const *fate;

	vec_each(fate, &d->task->step->others)
		if (!strcmp(*fate, word) || !strcmp(*fate, own))
			return true;
	return false;
}

/* Of the drills that empty a node, only two leave it running and connected. */
static uint64_t
hosts_at_risk(const struct drill *d, const struct failover *f, const char *node)
{
	if (drill_fate_is(d, "split") || drill_fate_is(d, "halt"))
		return failover_members(f);
	if (drill_fate_is(d, "crash") ||
	    (drill_fate_is(d, "move") && !word_in("drain service", d->task->step->name)))
		return failover_bit(f, node);
	return 0;
}

int
drill_victim_admit(const struct drill *d, const char *node, struct err *err)
{
	CLEANUP(failover_done) struct failover f;
	CLEAN_STR why = STR_INIT(512);

	failover_init(&f, d->plan->model, false);
	uint64_t hosts = hosts_at_risk(d, &f, node);

	for (int i = 0; i < (int)f.n; i++) {
		struct failover_loss loss = failover_machine_loss(&f, f.hosts[i].name);

		if (!failover_has(hosts, i) || !(loss.storage || loss.disks) ||
		    failover_after(&f, &loss) == FAILOVER_HOLDS)
			continue;
		failover_reason_add(&why, &f, &loss);
		err_set(err, E_STEP, _("this drill may take away %s, which serves the storage: %s"),
			f.hosts[i].name, str_text(&why));
		err_hint(err, _("Choose a drill that hits only another node, or move the storage "
				"to a machine that is not a hypervisor."));
		return E_STEP;
	}
	return 0;
}
