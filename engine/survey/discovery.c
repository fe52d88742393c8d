/* The stages of a discovery, from the last to the first. After an error or a stop, the next stage
 * goes straight to restoring the interfaces. */
#include "engine/survey/discoverypriv.h"

#include "base/nls.h"
#include "engine/port/probe.h"
#include "engine/survey/layout.h"

/* Each machine listens for the first few, so that no neighbour table overflows. */
enum { REFERENCE_HOSTS = 4, ADDRESS_TRIES = 4, PROBES_MAX = 16, CALL_MAX = 64 * 1024 };

static void
stage_end(void *discovery)
{
	struct discovery *d = discovery;

	discovery_disconnect(d);
	if (!d->err.code)
		proposal_make(&d->proposal, &d->findings, &d->err);
	d->req.done(d->req.ctx, &d->err);
}

static void
stage_restore(void *discovery)
{
	struct discovery *d = discovery;

	if (d->raised)
		d->req.progress(d->req.ctx, _("Restoring the interfaces."));
	for (size_t h = 0; d->raised && h < d->findings.hosts.n; h++)
		discovery_call(d, h, "survey_restore");
	discovery_then(d, stage_end);
}

static void
stage_portal(void *discovery)
{
	struct discovery *d = discovery;

	if (d->err.code || !*d->findings.portal || d->findings.members)
		return stage_restore(d);
	d->req.progress(d->req.ctx, _("Reading the LUNs of the portal."));
	discovery_portal(d, stage_restore);
}

static void stage_reach(void *discovery);

/* survey_reach reports the address as seen if it was taken. */
static void
stage_reached(void *discovery)
{
	struct discovery *d = discovery;

	if (d->findings.seen.n > d->seen_before && ++d->tries < ADDRESS_TRIES)
		stage_reach(d);
	else
		stage_portal(d);
}

/* To reach the portal, the first machine borrows its future address in that network. */
static void
stage_reach(void *discovery)
{
	struct discovery *d = discovery;
	bool wanted = !d->err.code && d->raised && *d->findings.portal && !d->findings.members;
	CLEANUP(freep) struct layout *l = wanted ? layout_make(&d->findings, &d->err) : NULL;
	const struct seat *seat = l ? &l->nets[NET_STORAGE].seats[0] : NULL;
	CLEAN_STR call = STR_INIT(CALL_MAX);
	char address[ADDR_SIZE];

	if (!seat || !seat->nic || seat->kept)
		return stage_portal(d);
	ipv4_print(seat->address, l->nets[NET_STORAGE].prefix, address);
	str_add(&call, "survey_reach ");
	str_quote_sh(&call, *seat->nic->bridge ? seat->nic->bridge : seat->nic->name);
	str_addf(&call, " %s", address);
	d->seen_before = d->findings.seen.n;
	discovery_call(d, 0, call.s);
	discovery_then(d, stage_reached);
}

/* The first machine asks by ARP for the cluster's address, and for those that would follow it. It
 * goes on for as long as all of them are taken. */
static void
stage_probe(void *discovery)
{
	struct discovery *d = discovery;
	bool wanted = !d->err.code && !d->findings.members && d->probes++ < PROBES_MAX;
	CLEANUP(freep) struct layout *l = wanted ? layout_make(&d->findings, &d->err) : NULL;
	const struct layout_net *net = l ? &l->nets[NET_ENTERPRISE] : NULL;
	CLEAN_STR call = STR_INIT(CALL_MAX);
	char address[ADDR_SIZE];

	if (!net || !net->seats[0].kept || l->cluster_address - d->probed < ADDRESS_TRIES)
		return stage_reach(d);
	const struct found_nic *nic = net->seats[0].nic;

	d->probed = l->cluster_address;
	str_add(&call, "survey_probe ");
	if (d->req.platform == PLATFORM_LINUX)
		str_quote_sh(&call, *nic->bridge ? nic->bridge : nic->name);
	for (uint32_t a = l->cluster_address; a < l->cluster_address + ADDRESS_TRIES; a++) {
		ipv4_print(a, -1, address);
		if (ipv4_same_subnet(a, net->base, net->prefix))
			str_addf(&call, " '%s'", address);
	}
	discovery_call(d, 0, call.s);
	discovery_then(d, stage_probe);
}

static void
stage_listen(void *discovery)
{
	struct discovery *d = discovery;
	const struct findings *f = &d->findings;

	for (size_t h = 0; !d->err.code && h < f->hosts.n; h++) {
		CLEAN_STR call = STR_INIT(CALL_MAX);

		for (size_t peer = 0; peer < f->hosts.n; peer++)
			for (size_t i = 0; i < f->hosts.at[peer].nnics; i++)
				if ((peer < REFERENCE_HOSTS || peer == h) &&
				    *f->hosts.at[peer].nics[i].beacon)
					str_addf(&call, " '%s'", f->hosts.at[peer].nics[i].beacon);
		if (!call.len)
			continue;
		CLEANUP(freep) char *line = xasprintf("survey_listen%s %s", call.s, f->portal);
		discovery_call(d, h, line);
	}
	discovery_then(d, stage_probe);
}

static void
stage_raise(void *discovery)
{
	struct discovery *d = discovery;

	if (d->req.world == WORLD_SIMULATED) {
		d->sv->site_simulate(&d->findings, d->tested ? SITE_CABLING : SITE_PORTAL);
		return stage_end(d);
	}
	if (d->err.code || !d->tested)
		return stage_portal(d);
	d->req.progress(d->req.ctx, _("Testing the cabling. This can take 40 seconds."));
	d->raised = d->req.platform == PLATFORM_LINUX;
	for (size_t h = 0; d->raised && h < d->findings.hosts.n; h++) {
		CLEANUP(freep) char *call = xasprintf("survey_raise %zu", h);

		discovery_call(d, h, call);
	}
	discovery_then(d, stage_listen);
}

static void
consent_given(void *discovery, const char *answer)
{
	struct discovery *d = discovery;

	d->tested = answer != NULL;
	discovery_then(d, stage_raise);
}

/* On Windows the test changes nothing, so it needs no consent. */
static void
stage_consent(void *discovery)
{
	struct discovery *d = discovery;

	findings_name(&d->findings);
	findings_choose_addresses(&d->findings);
	findings_share_disks(&d->findings);
	if (d->err.code || proposal_check_hosts(&d->findings, &d->err))
		return stage_end(d);
	if (d->req.platform == PLATFORM_HYPERV || d->req.cabling == CABLING_TEST)
		return consent_given(d, "yes");
	if (d->req.cabling == CABLING_SKIP)
		return consent_given(d, NULL);
	ask_put(d->req.asker, &(struct ask){
		.type = ASK_CONFIRM, .class = ASK_REVERSIBLE, .id = "new:cabling",
		.title = _("Test the cabling?"),
		.text = _("Unused interfaces are brought up and get temporary addresses for "
			  "about a minute. Then everything is restored. Without this test, the "
			  "cabling is guessed from subnets and interface names.") },
		consent_given, d);
}

static void
stage_facts(void *discovery)
{
	struct discovery *d = discovery;
	bool has_storage = *d->findings.portal || d->findings.members;

	d->req.progress(d->req.ctx, _("Reading the machines."));
	if (d->req.world == WORLD_SIMULATED)
		d->sv->site_simulate(&d->findings, SITE_MACHINES);
	else
		for (size_t h = 0; h < d->findings.hosts.n; h++)
			discovery_call(d, h, has_storage ? "survey_facts"
							 : "survey_disks; survey_facts");
	discovery_then(d, stage_consent);
}

static int
portal_take(struct findings *f, const char *text, struct err *err)
{
	char host[256];
	int prefix = -1;

	if (!text || !*text)
		return 0;
	if (probe_portal_parse(text, host, &f->port, err))
		return E_INPUT;
	if (ipv4_parse(host, &prefix) && prefix < 0)
		return str_put(f->portal, sizeof f->portal, host) ? 0 : E_INPUT;
	err_set(err, E_INPUT, _("'%.80s' is not the IPv4 address of a portal"), text);
	err_hint(err, _("Give the address of the NAS in the storage network."));
	return E_INPUT;
}

int
discovery_portal_check(const char *text, struct err *err)
{
	return portal_take(&(struct findings){ 0 }, text, err);
}

struct discovery *
discovery_start(struct loop *l, const struct services *sv, const struct discovery_request *req,
		struct err *err)
{
	struct discovery *d = xcalloc(1, sizeof *d);

	*d = (struct discovery){ .loop = l, .sv = sv, .req = *req,
				 .findings = { .platform = req->platform, .world = req->world } };
	model_init(&d->model);
	d->model.cluster.platform = req->platform;
	str_put(d->findings.name, sizeof d->findings.name, req->name ? req->name : "");
	if (req->cluster)
		discovery_members_add(d, req->cluster);
	if (portal_take(&d->findings, req->portal, err) ||
	    proposal_check_count(d->findings.members + req->nhosts, err))
		return discovery_free(d);
	for (size_t i = 0; i < req->nhosts; i++)
		if (discovery_host_add(d, req->hosts[i], req->logins ? &req->logins[i] : NULL, err))
			return discovery_free(d);
	if (req->world != WORLD_SIMULATED && discovery_connect(d, err))
		return discovery_free(d);
	loop_defer(l, stage_facts, d);
	return d;
}

void
discovery_stop(struct discovery *d)
{
	if (d->closing || d->err.code)
		return;
	err_set(&d->err, E_CANCELLED, _("the survey was stopped"));
	if (d->probe) {
		d->sv->probe->cancel(d->probe);
		d->probe = NULL;
		discovery_then(d, stage_restore);
	} else if (d->open && !d->raised) {
		discovery_disconnect(d);
		d->open = 0;
		discovery_then(d, stage_end);
	}
}

struct discovery *
discovery_free(struct discovery *d)
{
	if (!d)
		return NULL;
	if (d->probe)
		d->sv->probe->cancel(d->probe);
	discovery_disconnect(d);
	loop_forget(d->loop, d);
	proposal_done(&d->proposal);
	findings_done(&d->findings);
	model_done(&d->model);
	free(d);
	return NULL;
}

const struct findings *
discovery_findings(const struct discovery *d)
{
	return &d->findings;
}

const struct proposal *
discovery_proposal(const struct discovery *d)
{
	return &d->proposal;
}
