/* A discovery's look at the portal: through the first machine, or else from the admin host. */
#include "engine/survey/discoverypriv.h"

#include "base/nls.h"
#include "engine/port/probe.h"

enum { PROBE_MS = 60 * 1000 };

static void probe_begin(struct discovery *d, int via_port);

static void
targets_take(struct findings *f, const struct probe_result *result)
{
	const struct probe_target *t;
	const struct probe_lun *lun;

	vec_each(t, &result->targets) {
		struct found_target *to = findings_target(f, t->iqn);

		if (!to)
			continue;
		to->needs_chap = t->auth_needed;
		vec_each(lun, &t->luns) {
			struct found_lun *found = vec_add(&to->luns);
			CLEAN_STR content = STR_INIT(1024);

			*found = (struct found_lun){ lun->number, lun->size_bytes,
						     lun->verdict == LUN_EMPTY, "", "" };
			if (lun->verdict == LUN_RESERVED)
				str_add(&content, _("reserved by another initiator"));
			else
				lun_content(&content, lun);
			found_text_put(found->content, sizeof found->content, str_text(&content));
		}
	}
}

static void
probe_failed(struct discovery *d, const struct err *err)
{
	if (d->query && !d->err.code)
		d->err = *err;
	if (!d->findings.portal_direct && !d->err.code) {
		d->findings.portal_direct = true;
		probe_begin(d, 0);
		return;
	}
	d->findings.portal_unread = true;
	if (!d->err.code && d->req.portal_may_fail) {
		d->findings.portal_direct = false;
	} else if (!d->err.code) {
		err_set(&d->err, E_REMOTE, _("the portal cannot be read from %s or from here: %s"),
			d->findings.hosts.at[0].name, err->what);
		err_hint(&d->err, _("Check its address and cables, or give %s an address in its "
				    "network."), d->findings.hosts.at[0].name);
	}
	discovery_then(d, d->next);
}

static void
probe_done(void *discovery, struct probe_result *take_result, const struct err *err)
{
	struct discovery *d = discovery;

	d->probe = NULL;
	targets_take(&d->findings, take_result);
	probe_result_free(take_result);
	if (err->code && !d->findings.targets.n && (d->query || err->code != -ENODEV))
		probe_failed(d, err);
	else
		discovery_then(d, d->next);
}

static struct transport *
probe_via(void *discovery)
{
	return ((struct discovery *)discovery)->hosts[0].transport;
}

static void
probe_begin(struct discovery *d, int via_port)
{
	struct err err = { 0 };
	char initiator[IQN_SIZE];

	if (d->target)
		model_console_iqn(d->target, initiator);
	else
		proposal_console_iqn(&d->findings, initiator);
	d->probe = d->sv->probe->start(d->loop, &(struct probe_request){
		.host = d->findings.portal, .port = d->findings.port,
		.via_host = via_port ? "127.0.0.1" : NULL, .via_port = via_port,
		.via = via_port ? probe_via : NULL, .initiator = initiator, .timeout_ms = PROBE_MS,
		.target = d->target && !d->names_only ? d->target->iqn : NULL,
		.names_only = d->names_only, .on_done = probe_done, .ctx = d }, &err);
	if (!d->probe)
		probe_failed(d, &err);
}

static void
forwarded(void *discovery, int local_port, const struct err *err)
{
	struct discovery *d = discovery;

	if (d->closing)
		return;
	if (err && err->code)
		probe_failed(d, err);
	else
		probe_begin(d, local_port);
}

void
discovery_portal(struct discovery *d, loop_fn next)
{
	struct transport *t = d->hosts[0].transport;

	d->next = next;
	if (t)
		t->ops->forward(t, d->findings.portal, d->findings.port, forwarded, d);
	else
		probe_begin(d, 0);
}
