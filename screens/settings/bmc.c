/* The dialog for a BMC: its type, node, address and user become a fence device. */
#include "screens/settings/priv.h"

#include "base/nls.h"
#include "engine/model/fencepreset.h"
#include "tui/formdialog.h"

struct bmc_dialog {
	struct settings *s;
	struct fence *fence; /* in the model; NULL = a new one */
	struct bmc_settings b;
	const char *types[FENCE_PRESETS + 1], *nodes[NODES_MAX + 1];
};

static void
type_get(const struct form_field *f, struct str *out)
{
	str_add(out, fence_presets[((struct bmc_dialog *)f->object)->b.preset].title);
}

static int
type_set(const struct form_field *f, const char *text, struct err *err)
{
	(void)err;
	for (size_t i = 0; i < FENCE_PRESETS; i++)
		if (!strcmp(fence_presets[i].title, text))
			bmc_settings_choose(&((struct bmc_dialog *)f->object)->b, i);
	return 0;
}

static bool
is_https(const struct form_field *f)
{
	return fence_presets[((const struct bmc_dialog *)f->data)->b.preset].https;
}

static void
password_get(const struct form_field *f, struct str *out)
{
	(void)f;
	str_add(out, _("prompted for when needed"));
}

static int
bmc_accept(void *ctx, struct err *err)
{
	struct bmc_dialog *d = ctx;
	struct settings *s = d->s;

	if (!*d->b.node)
		return err_set(err, E_INPUT, _("choose the machine that this BMC belongs to"));
	if (!*d->b.address)
		return err_set(err, E_INPUT, _("the BMC's address is missing"));
	if (!d->fence) {
		if (!bmc_add(&s->model, &d->b, err))
			return E_INPUT;
		settings_added(s, SECTION_FENCE);
		s->in_form = false;
		return 0;
	}
	if (bmc_address_check(&s->model, d->fence, d->b.address, err) ||
	    bmc_settings_put(d->fence, &d->b, err))
		return E_INPUT;
	model_mended(&s->model, field_find("fence.agent"), d->fence->name);
	s->edited = true;
	settings_form(s, s->shown);
	return 0;
}

void
settings_bmc(struct settings *s, struct fence *fence)
{
	struct bmc_dialog *d = xcalloc(1, sizeof *d);
	const struct node *node;
	size_t n = 0;

	*d = (struct bmc_dialog){ .s = s, .fence = fence };
	bmc_settings_get(&s->model, fence, &d->b);
	for (size_t i = 0; i < FENCE_PRESETS; i++)
		d->types[i] = fence_presets[i].title;
	vec_each(node, &s->model.nodes)
		if ((node->roles & ROLE_HYPERVISOR) && n < NODES_MAX)
			d->nodes[n++] = node->name;

	const struct form_field rows[] = {
		{ "type", _("Type"), _("Enter lists the types. IPMI, iDRAC and iLO need IPMI over "
				       "LAN enabled on the BMC."),
		  FORM_CHOICE, d->types, .get = type_get, .set = type_set, .object = d },
		{ "node", _("Machine"), _("The hypervisor that this BMC powers off and on."),
		  FORM_CHOICE, d->nodes, FORM_CHARS(d->b.node) },
		{ "address", _("Address"), _("The BMC's own address, not that of the machine."),
		  FORM_TEXT, FORM_CHARS(d->b.address) },
		{ "user", _("User"), _("An account of the BMC that may switch the power."),
		  FORM_TEXT, .required = true, FORM_CHARS(d->b.user) },
		{ "password", _("Password"),
		  _("The password is never written to the cluster file."),
		  FORM_TEXT, .read_only = true, .get = password_get },
		{ "self-signed", _("Self-signed"), _("Do not verify the BMC's TLS certificate."),
		  FORM_FLAG(d->b.self_signed), .when = is_https, .data = d },
	};
	bool known = fence ? fence_preset_of(fence) != NULL : s->model.fences.n > 0;

	form_dialog_open(s->w->app, &(struct form_dialog_spec){
		.title = "BMC", .fields = rows, .nfields = sizeof rows / sizeof *rows,
		.focus = known && !*d->b.address ? "address" : NULL,
		.accept = bmc_accept, .take_ctx = d,
	});
}
