/* Makes scenes from the phases and pings of a drill. */
#include "training/engine/replay.h"

#include <string.h>
#include "base/nls.h"

/* What a drill does to its node, by the beginning of its name. */
static const struct {
	const char *drill, *state;
	unsigned cut; /* bits, by enum scene_cable */
} faults[] = {
	{ "power", N_("powered off"), 0 },
	{ "drain", N_("drained"), 0 },
	{ "service", N_("service down"), 0 },
	{ "reboot:freeze", N_("frozen"), 0 },
	{ "reboot", N_("booting"), 0 },
	{ "partition:nodes", NULL, 1u << CABLE_LAN | 1u << CABLE_HEARTBEAT },
	{ "partition:clients", NULL, 1u << CABLE_LAN },
	{ "partition:storage", NULL, 1u << CABLE_STORAGE },
	{ "partition", NULL, 1u << CABLE_HEARTBEAT },
};

static void
state_set(struct scene *s, int machine, const char *state)
{
	s->machines[machine].state = state;
	s->machines[machine].well = false;
}

static void
fault_show(struct scene *s, const struct played *p)
{
	int victim = scene_machine(s, p->victim);
	size_t i = 0, n = sizeof faults / sizeof *faults;
	while (i < n && !str_starts(p->drill, faults[i].drill))
		i++;
	if (i == n || victim == SCENE_NOWHERE)
		return;
	if (faults[i].state)
		state_set(s, victim, _(faults[i].state));
	for (int c = 0; c < CABLE__COUNT; c++)
		s->machines[victim].cut[c] = faults[i].cut >> c & 1;
}

static void
phase_show(struct scene *s, const struct played_phase *phase, bool hyperv)
{
	int node = scene_machine(s, phase->node);
	/* Windows does not fence: this phase is the end of the isolation. */
	const char *title = hyperv && phase->id == PHASE_FENCE ? _("node removed from the cluster")
							       : phase->title;
	scene_event_add(s, phase->at_s, *phase->node ? "%s (%s)" : "%s", title, phase->node);
	if (phase->id == PHASE_START && node != SCENE_NOWHERE)
		s->host = node;
	if (phase->id == PHASE_FENCE)
		state_set(s, node == SCENE_NOWHERE ? !s->host : node,
			  hyperv ? _("out of the cluster") : _("fenced"));
	for (int i = 0; !strcmp(phase->name, "off") && i < SCENE_SERVER; i++)
		state_set(s, i, _("powered off"));
	for (int i = 0; i < SCENE_SERVER; i++)
		if (phase->id == PHASE_REDUNDANT || (phase->id == PHASE_START && i == node)) {
			s->machines[i].state = _("online");
			s->machines[i].well = true;
			memset(s->machines[i].cut, 0, sizeof s->machines[i].cut);
		}
}

size_t
replay_length(const struct played *p)
{
	size_t last = p->phases.n ? p->phases.at[p->phases.n - 1].at_s : 0;
	return p->lost_ms.n > last ? p->lost_ms.n : last;
}

void
replay_scene(const struct stage *s, const struct played *p, size_t at_s, struct scene *ret)
{
	const struct played_phase *phase = p->phases.at, *end = phase + p->phases.n;
	scene_init(ret, &s->ws.model);
	fault_show(ret, p);
	scene_event_add(ret, 0, *p->victim ? "%s (%s)" : "%s", p->title, p->victim);
	for (size_t now = 0; now <= at_s; now++) {
		bool answered = scene_answers(ret);
		if (now < p->lost_ms.n)
			vec_push(&ret->lost_ms, p->lost_ms.at[now]);
		if (answered && !scene_answers(ret))
			scene_event_add(ret, now, _("%s is unreachable"), ret->vm);
		for (; phase < end && phase->at_s <= now; phase++)
			phase_show(ret, phase, s->ex->hyperv);
	}
}
