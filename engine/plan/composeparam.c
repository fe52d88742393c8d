/* The parameters of a task's script: settings, reported values, and what the engine adds. */
#include "engine/plan/composeparam.h"

#include <string.h>
#include "base/nls.h"
#include "engine/model/names.h"
#include "engine/model/upload.h"
#include "engine/plan/composememo.h"
#include "engine/plan/param.h"

static const struct dialect dialects[PLATFORM__COUNT] = {
	[PLATFORM_LINUX] = { str_quote_sh, "", "=", { "", "", "" }, "# ", NULL },
	/* checks run beside the script, where the library is loaded once more */
	[PLATFORM_HYPERV] = { str_quote_ps, "$", " = ", { "(", " + ", ")" }, "# ",
			      ". ([ScriptBlock]::Create($bascule_lib))\n" },
};

const struct dialect *
compose_dialect(const struct compose *c)
{
	return &dialects[c->plan->catalog->platform];
}

/* The id "lun.chap-user" is the variable lun_chap_user. */
static void
assignment_add(const struct dialect *d, const char *id, const char *suffix, const char *text,
	       struct str *out)
{
	str_add(out, d->sigil);
	size_t from = out->len;

	str_add(out, id);
	for (size_t i = from; i < out->len; i++)
		if (out->s[i] == '.' || out->s[i] == '-')
			out->s[i] = '_';
	str_add(out, suffix);
	str_add(out, d->equals);
	d->quote(out, text);
	str_addc(out, '\n');
}

void
compose_assign(const struct dialect *d, const char *name, const char *text, struct str *out)
{
	assignment_add(d, name, "", text, out);
}

/* "node.root_key@all" is another variable than the node's own. */
void
compose_assign_use(const struct dialect *d, const struct use *u, const char *text, struct str *out)
{
	assignment_add(d, u->id, u->all ? "_all" : "", text, out);
}

/* "vm" of "action.vm". What the action does not have is empty. */
static void
compose_action_param(const struct compose *c, const struct task *t, const char *id, struct str *out)
{
	const struct action_args *a = t->action;
	char resource[PATH_SIZE] = "";
	const struct {
		const char *id, *text;
	} params[] = {
		{ "vm", a->vm },         { "node", a->node },   { "to", a->to },
		{ "option", a->option }, { "moves", a->moves }, { "text", a->text },
		{ "resource", resource }, { "whatif", a->whatif ? "yes" : "" },
		{ "vms", a->vms },
	};

	if (!strcmp(id, "text") && t->vm && a->option && !strcmp(a->option, "file"))
		return upload_path_add(out, c->plan->model, t->vm, a->text);
	if (t->vm && c->plan->catalog->platform == PLATFORM_LINUX)
		names_vm_resource(t->vm, resource);
	else if (t->vm)
		str_put(resource, sizeof resource, t->vm->name);
	for (size_t i = 0; i < sizeof params / sizeof *params; i++)
		if (params[i].text && !strcmp(params[i].id, id))
			str_add(out, params[i].text);
}

static bool
compose_own_param(const struct compose *c, const struct task *t, const char *id,
		  const struct manner *how, struct str *out)
{
	const char *extra = c->extra ? c->extra(c->extra_ctx, id) : NULL;

	if (extra)
		str_add(out, extra);
	else if (t->action && str_starts(id, "action."))
		compose_action_param(c, t, id + strlen("action."), out);
	else if (!strcmp(id, "task.nonce"))
		str_add(out, c->run_nonce);
	else if (!strcmp(id, "task.now"))
		str_addf(out, "%lld", (long long)c->now_s);
	else if (!strcmp(id, "task.guard"))
		str_add(out, how->guard ? "yes" : "");
	else if (!strcmp(id, "task.undo"))
		str_add(out, t->undo ? "yes" : "");
	else if (!strcmp(id, "task.away"))
		str_addf(out, "%s%s", c->plan->absence.gone, c->plan->absence.idle);
	else if (!strcmp(id, "task.by_hand"))
		str_add(out, t->by_hand ? "yes" : "");
	else if (!strcmp(id, "run.confirmed"))
		str_add(out, how->confirmed ? "yes" : "no");
	else
		return false;
	return true;
}

/* The line of one node or LUN in an "@all" value. Whoever is being taken out counts only for the
 * tasks that take things back. */
static int
compose_all_line(const struct compose *c, const struct task *t, const struct task *of,
		 const char *id, struct str *out)
{
	CLEAN_STR key = STR_INIT(1024), line = STR_INIT(1024);
	const char *value, *whose = str_starts(id, "lun.") ? (of->lun ? of->lun->name : NULL)
							   : (of->node ? of->node->name : NULL);

	if (!whose || (of->undo && !t->undo))
		return 0;
	/* The check of the witness does not wait for a new LUN that is not to be the witness. */
	if (of->lun && task_gives(t, "quorum.ready") &&
	    strcmp(of->lun->name, c->plan->model->quorum.lun) != 0)
		return 0;
	values_key(id, of, &key);
	value = values_get(c->values, str_text(&key));
	if (!value && of->node && of->node->state == LEAVING && of->state == TASK_OK)
		return 0; /* an earlier run has removed that node */
	if (!value)
		return -ENOENT;
	str_addf(&line, "%s\t%s\n", whose, value);
	/* several nodes tell the same of one LUN */
	if (!strstr(str_text(out), str_text(&line)))
		str_add(out, str_text(&line));
	return 0;
}

static int
compose_all(const struct compose *c, const struct task *t, const struct use *u, struct str *out)
{
	const struct use_memo *memo = c->memo ? compose_memo_use(c->memo, u) : NULL;
	size_t n = memo ? memo->provers.n : c->plan->tasks.n;
	int code = 0;

	for (size_t i = 0; i < n && !code; i++) {
		const struct task *of = memo ? memo->provers.at[i] : c->plan->tasks.at[i];

		if (memo || step_proves(of->step, u->id))
			code = compose_all_line(c, t, of, u->id, out);
	}
	return code;
}

int
compose_param(const struct compose *c, const struct task *t, const struct use *u,
	      const struct manner *how, struct str *out, struct err *err)
{
	const struct use_memo *memo = c->memo ? compose_memo_use(c->memo, u) : NULL;
	CLEAN_STR key = STR_INIT(1024);
	const char *id = u->id;
	const char *value;
	int code = -ENOENT;

	if (u->all)
		return compose_all(c, t, u, out);
	if (compose_own_param(c, t, id, how, out))
		return 0;
	if (memo && memo->constant) {
		str_add(out, memo->constant);
		return 0;
	}
	if (!memo || memo->is_param)
		code = param_text(c->plan->model, t->node, t->lun, t->target, t->vm, id, out, err);
	if (code != -ENOENT)
		return code;
	values_key(id, t, &key);
	value = values_get(c->values, str_text(&key));
	if (!value)
		return -ENOENT;
	str_add(out, value);
	return 0;
}

/* The first value that is not known yet, of those that may be missing or of those that may not. */
static const char *
compose_missing(const struct compose *c, const struct task *t, bool optional)
{
	const struct use *u;

	vec_each(u, &t->step->uses) {
		CLEAN_STR text = STR_INIT(PARAM_MAX);

		if (u->optional != optional || (c->memo && compose_memo_use(c->memo, u)->is_param))
			continue;
		if (compose_param(c, t, u, &(struct manner){ 0 }, &text, NULL) == -ENOENT)
			return u->id;
	}
	return NULL;
}

bool
compose_ready(const struct compose *c, const struct task *t, const char **missing)
{
	const char *first = compose_missing(c, t, false);

	if (first && missing)
		*missing = first;
	return !first;
}

bool
compose_guesses(const struct compose *c, const struct task *t)
{
	return compose_missing(c, t, true);
}

const char *
compose_giver(const struct compose *c, const char *value)
{
	struct step **s;

	vec_each(s, &c->plan->catalog->steps)
		if (step_proves(*s, value))
			return (*s)->id;
	return NULL;
}

int
compose_param_sent(const struct compose *c, const struct task *t, const struct use *u,
		   const struct manner *how, struct str *out, struct err *err)
{
	bool stale = how->verify && u->optional && step_pins(t->step, u->id);
	int code = stale ? -ENOENT : compose_param(c, t, u, how, out, err);

	if (code != -ENOENT)
		return code;
	if (u->optional)
		return 0;
	return err_set(err, E_STEP, _("%s needs the value '%s', which is not known yet"),
		       t->key, u->id);
}

void
compose_task(const struct compose *c, const struct task *t, struct str *out)
{
	/* A drill has a confirmation of its own, and interrupting the VM is its purpose. */
	const char *may_stop = t->step->kind == KIND_DRILL ? "*" : c->may_stop;

	compose_assign(compose_dialect(c), "bascule_task", t->key, out);
	if (may_stop && *may_stop && c->plan->catalog->platform == PLATFORM_LINUX)
		compose_assign(compose_dialect(c), "bascule_may_stop", may_stop, out);
}

int
compose_params(const struct compose *c, const struct task *t, const struct manner *how,
	       struct str *out, struct err *err)
{
	CLEAN_STR text = STR_INIT(PARAM_MAX);
	const struct use *u;

	compose_task(c, t, out);
	vec_each(u, &t->step->uses) {
		int code = compose_param_sent(c, t, u, how, &text, err);

		if (code)
			return code;
		compose_assign_use(compose_dialect(c), u, str_text(&text), out);
		str_clear(&text);
	}
	return 0;
}

int
compose_fits(const struct str *text, struct err *err)
{
	if (!text->cut)
		return 0;
	return err_set(err, -E2BIG, _("the script for the node is larger than %d MiB"),
		       SCRIPT_MAX / 1024 / 1024);
}
