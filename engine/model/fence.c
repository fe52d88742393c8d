/* Fence devices of the cluster file: see fence.h. */
#include "engine/model/fence.h"

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "base/nls.h"
#include "engine/model/field.h"
#include "engine/model/setting.h"

bool
fence_plug(const struct fence *f, const struct node *n, char plug[PATH_SIZE])
{
	CLEAN_STR outlets = STR_INIT(PATH_SIZE);
	const char *rest = f->plug;
	char word[PATH_SIZE];
	bool named = false;

	if (f->state != PRESENT || n->state != PRESENT)
		return false;
	if (f->node[0])
		return !strcmp(f->node, n->name) && str_put(plug, PATH_SIZE, f->plug);
	while (setting_word(&rest, word))
		if (str_starts(word, n->name) && word[strlen(n->name)] == ':') {
			str_addf(&outlets, "%s%s", named ? "," : "", word + strlen(n->name) + 1);
			named = true;
		}
	return named && str_put(plug, PATH_SIZE, str_text(&outlets));
}

void
fence_plugs(const struct model *m, const struct fence *f, struct str *out)
{
	const char *separator = "";
	const struct node *n;
	char plug[PATH_SIZE];

	vec_each(n, &m->nodes) {
		if (!fence_plug(f, n, plug))
			continue;
		str_addf(out, "%s%s:", separator, n->name);
		separator = " ";
		for (const char *c = plug; *c; c++)
			if (*c == ' ')
				str_add(out, "\\040");
			else
				str_addc(out, *c);
	}
}

bool
node_has_fence(const struct model *m, const struct node *n)
{
	const struct fence *f;
	char plug[PATH_SIZE];

	vec_each(f, &m->fences)
		if (fence_plug(f, n, plug))
			return true;
	return false;
}

/* ---- one parameter ---- */

static bool
fence_param_is_ours(const char *name)
{
	return word_in("action plug port nodename delay help version pcmk_host_list pcmk_host_map pcmk_host_check "
		       "pcmk_delay_base pcmk_delay_max", name);
}

bool
fence_param_is_offered(const struct agent_param *p)
{
	return !p->deprecated && !fence_param_is_ours(p->name);
}

static bool
name_matches(const char *name, const char *pattern)
{
	regex_t regex;

	if (regcomp(&regex, pattern, REG_EXTENDED | REG_ICASE | REG_NOSUB))
		abort();
	bool matches = !regexec(&regex, name, 0, NULL, 0);

	regfree(&regex);
	return matches;
}

bool
fence_param_is_secret(const char *name)
{
	return name_matches(name, FENCE_SECRET_WORDS) &&
	       !name_matches(name, "(" FENCE_PLAIN_ENDINGS ")$");
}

/* It lets its owner switch outlets, but earlier versions accepted it in the cluster file. */
static bool
param_is_community(const char *name)
{
	return !strcmp(name, "community");
}

void
fence_param_help(const struct agent_param *p, struct str *out)
{
	str_addf(out, "%s%s", p->help, str_ends(p->help, ".") ? "" : ".");
	for (size_t i = 0; p->choices[i]; i++)
		str_addf(out, " %s%s", p->choices[i], p->choices[i + 1] ? "," : ".");
	if (!strcmp(p->type, "boolean"))
		str_addf(out, " %s", _("Write yes or no."));
	if (p->secret || param_is_community(p->name))
		str_addf(out, " %s", _("This is a secret: write ask."));
	if (*p->fallback)
		str_addf(out, _(" Default: %s."), p->fallback);
	else if (p->required)
		str_addf(out, " %s", _("Required."));
}

static int
secret_reject(const char *name, struct err *err)
{
	err_set(err, E_INPUT, _("a secret does not belong in the cluster file"));
	err_hint(err, _("Write %s = ask. bascule then prompts for it, or reads it from --secrets."),
		 name);
	return E_INPUT;
}

/* What is called like a secret must not wait for the agent's word: it would be in a script by then. */
int
fence_check_item(const char *name, const char *text, struct err *err)
{
	bool secret = (strcasestr(name, "pass") || strcasestr(name, "secret") || strcasestr(name, "token")) &&
		      !str_ends(name, "_script") && !str_ends(name, "_file");

	if (fence_param_is_ours(name))
		return setting_reject(err,
				      _("It is derived from node, plug and delay. For a TCP or UDP port, use ipport."),
				      _("the cluster sets this parameter itself"));
	return secret && strcmp(text, FENCE_ASK) != 0 ? secret_reject(name, err) : 0;
}

static int
unknown_reject(const struct fence *f, const struct agent *a, const char *name, struct err *err)
{
	const struct agent_param *p;

	err_set(err, E_INPUT, _("%s has no parameter '%s'"), f->agent, name);
	err_hint(err, _("'bascule explain %s' lists them."), f->agent);
	vec_each(p, &a->params)
		if (fence_param_is_offered(p) && str_distance(name, p->name, 2) <= 2)
			err_suggest(err, name, p->name);
	return E_INPUT;
}

static int
choice_check(const char *const *choices, const char *text, struct err *err)
{
	CLEAN_STR all = STR_INIT(200);

	for (size_t i = 0; choices[i]; i++) {
		if (!strcasecmp(choices[i], text))
			return 0;
		str_addf(&all, "%s%s", i ? ", " : "", choices[i]);
	}
	return all.len ? setting_reject(err, "", _("'%s' is not one of %s"), text, str_text(&all)) : 0;
}

int
fence_check_param(const struct fence *f, const struct agent *a, const char *name, const char *text,
		  struct err *err)
{
	static const char *const booleans[] = { "yes", "no", "1", "0", "true", "false", "on", "off", NULL };
	const struct agent_param *p = agent_param(a, name);
	uint64_t number;

	if (!*text || str_starts(name, "pcmk_")) /* Pacemaker's own, of every device */
		return 0;
	if (!p)
		return unknown_reject(f, a, name, err);
	if (!strcmp(text, FENCE_ASK))
		return 0;
	if (p->secret && !param_is_community(name)) /* see secrets_warn() */
		return secret_reject(name, err);
	if (word_in("integer second", p->type) && !str_to_u64(text, &number))
		return setting_reject(err, _("Write digits only."), _("'%.80s' is not a number"), text);
	return choice_check(strcmp(p->type, "boolean") ? p->choices : booleans, text, err);
}

/* ---- a device ---- */

static int
fence_line(const struct model *m, const struct fence *f, const char *key)
{
	return model_line(m, SECTION_FENCE, f->name, key);
}

static bool
param_is_missing(const struct fence *f, const struct agent_param *p)
{
	if (!p->required || p->deprecated || *p->fallback)
		return false;
	if (!strcmp(p->name, "plug"))
		return !f->plug[0];
	return !fence_param_is_ours(p->name) && !items_text(&f->params, p->name) &&
	       !items_text(&f->params, p->replaces);
}

static void
params_check(const struct model *m, const struct fence *f, struct notes *notes)
{
	struct agent *a = agent_load(f->agent);
	const struct agent_param *p;

	if (!a)
		return;
	for (size_t i = 0; i < f->params.n; i++) {
		const struct item *one = &f->params.at[i];
		struct err err = { 0 };

		if (fence_check_param(f, a, one->name, one->text, &err))
			notes_put(notes, fence_line(m, f, one->name), &err);
	}
	vec_each(p, &a->params) {
		struct err err = { 0 };

		if (!param_is_missing(f, p))
			continue;
		err_missing_key(&err, p->name, p->help);
		notes_put(notes, fence_line(m, f, ""), &err);
	}
	agent_free(a);
}

/* "1 2" or "1, 2", as opposed to a name such as "KVM Node 1". */
static bool
is_outlet_list_with_blanks(const char *plug)
{
	return strchr(plug, ' ') && !plug[strspn(plug, "0123456789, ")];
}

static void
plugs_check(const struct model *m, const struct fence *f, struct notes *notes)
{
	const char *hint = _("Write node = NAME, or for several nodes plug = NODE:PLUG NODE:PLUG.");
	const struct node *n = model_node(m, f->node);
	const char *rest = f->node[0] ? "" : f->plug;
	char word[PATH_SIZE];

	if ((!f->node[0] && !f->plug[0]) || (n && !(n->roles & ROLE_HYPERVISOR)))
		notes_add(notes, fence_line(m, f, "node"), hint,
			  _("fence device '%s' controls no hypervisor"),
			  f->name);
	if (f->node[0] && is_outlet_list_with_blanks(f->plug))
		notes_add(notes, fence_line(m, f, "plug"), _("Write several outlets as 1,2."),
			  _("'%.80s' is not a single word"), f->plug);
	else if (strpbrk(f->plug, ";="))
		notes_add(notes, fence_line(m, f, "plug"), hint, _("'%.80s' is not a single word"), f->plug);
	while (setting_word(&rest, word)) {
		char *plug = word;

		n = model_node(m, strsep(&plug, ":"));
		if (!n || !(n->roles & ROLE_HYPERVISOR) || !plug || !*plug)
			notes_add(notes, fence_line(m, f, "plug"), hint,
				  _("'%.80s' is not of the form HYPERVISOR:PLUG"),
				  word);
	}
}

/* The devices of an adopted cluster are described, not set up: they are as they are. */
void
fences_check(const struct model *m, struct notes *notes)
{
	const struct fence *f;

	vec_each(f, &m->fences) {
		if (f->state != PRESENT || m->cluster.adopted)
			continue;
		plugs_check(m, f, notes);
		params_check(m, f, notes);
	}
}

/* ---- warnings ---- */

static const char *
param_text(const struct fence *f, const char *name, const char *fallback)
{
	const char *text = items_text(&f->params, name);

	return text ? text : fallback;
}

/* "" for the standard port of a protocol that agents use. */
static const char *
device_port(const struct fence *f)
{
	const char *port = param_text(f, "ipport", "");

	return *port && word_in("22 23 80 161 443 623", port) ? "" : port;
}

/* Credentials and protocol options do not make it another device; an IPMI bridge target does. */
static bool
same_device(const struct fence *a, const struct fence *b)
{
	const char *ip = param_text(a, "ip", param_text(a, "ipaddr", ""));

	if (!*ip)
		return !strcmp(a->agent, b->agent) &&
		       field_equal(field_in(SECTION_FENCE, "parameters"), a, b);
	return !strcasecmp(ip, param_text(b, "ip", param_text(b, "ipaddr", ""))) &&
	       !strcmp(device_port(a), device_port(b)) &&
	       !strcmp(param_text(a, "target", ""), param_text(b, "target", ""));
}

/* Of two lists like "1,2". Two empty lists mean the whole device. */
static bool
outlets_overlap(const char *a, const char *b)
{
	CLEANUP(freep) char *list = xasprintf(",%s,", b);

	for (;; a++) {
		int n = (int)strcspn(a, ",");
		CLEANUP(freep) char *outlet = xasprintf(",%.*s,", n, a);

		if (strstr(list, outlet))
			return true;
		a += n;
		if (!*a)
			return false;
	}
}

static void
outlets_compare(const struct model *m, const struct fence *f, const struct fence *other,
		struct notes *notes)
{
	char plug[PATH_SIZE], other_plug[PATH_SIZE];
	const struct node *a, *b;

	vec_each(a, &m->nodes) {
		if (!fence_plug(f, a, plug))
			continue;
		vec_each(b, &m->nodes)
			if ((f == other ? a > b : a != b) && fence_plug(other, b, other_plug) &&
			    outlets_overlap(plug, other_plug))
				notes_add(notes, fence_line(m, f, *plug ? "plug" : "ip"),
					  _("Give each node its own address or plug."),
					  _("fencing '%s' would also power off '%s'"), a->name,
					  b->name);
	}
}

void
fences_check_outlets(const struct model *m, struct notes *notes)
{
	const struct fence *f;

	vec_each(f, &m->fences)
		for (const struct fence *other = m->fences.at; other <= f; other++)
			if (!m->cluster.adopted && same_device(f, other))
				outlets_compare(m, f, other, notes);
}

static void
secrets_warn(const struct model *m, const struct fence *f, struct notes *notes)
{
	for (const struct item *p = f->params.at; p < f->params.at + f->params.n; p++)
		if (strcmp(p->text, FENCE_ASK) != 0 && fence_param_is_secret(p->name))
			notes_add(notes, fence_line(m, f, p->name),
				  _("Write ask as its value. bascule then prompts for it, or reads it from --secrets."),
				  _("%s is a secret, but is in clear text here and in the scripts; "
				    "backups and the runbook leave it out"),
				  p->name);
}

/* A section that was copied and keeps its node: the test would switch off both machines. */
static void
copy_warn(const struct model *m, const struct fence *f, struct notes *notes)
{
	const struct node *n;
	bool second = false;

	for (const struct fence *before = m->fences.at; before < f; before++)
		second |= before->state == PRESENT && f->node[0] && !strcmp(before->node, f->node);
	vec_each(n, &m->nodes)
		if (second && (n->roles & ROLE_HYPERVISOR) && n->state == PRESENT &&
		    !node_has_fence(m, n)) {
			notes_add(notes, fence_line(m, f, "node"),
				  _("Check which node this device belongs to."),
				  _("%s has two fence devices, and %s has none"), f->node, n->name);
			return;
		}
}

static void
unchecked_warn(const struct model *m, const struct fence *f, struct notes *notes)
{
	struct agent *a = agent_load(f->agent);
	struct notes marked = *notes;

	marked.code = FENCE_UNVALIDATED;
	if (!a)
		notes_add(&marked, fence_line(m, f, "agent"),
			  _("They will be validated once the agent is installed on a node."),
			  _("the parameters of %s have not been validated yet"), f->agent);
	agent_free(a);
}

void
fences_warn(const struct model *m, struct notes *notes)
{
	const struct fence *f;

	vec_each(f, &m->fences) {
		secrets_warn(m, f, notes);
		if (f->state != PRESENT || m->cluster.adopted)
			continue;
		copy_warn(m, f, notes);
		unchecked_warn(m, f, notes);
	}
	fences_check_outlets(m, notes);
}
