/* bascule check, apply, revert and teardown. */
#include "cli/verb.h"

#include "base/nls.h"
#include "cli/edited.h"
#include "cli/execution.h"
#include "cli/replace.h"
#include "cli/session.h"

static int
check_run(struct session *s, const struct options *o)
{
	struct task **t;

	vec_each(t, &s->ws.plan->tasks)
		(*t)->by_hand = o->by_hand;
	return execution_run(s, o, MODE_CHECK);
}

static int
apply_once(struct session *s, const struct options *o)
{
	return execution_run(s, o, MODE_APPLY);
}

static int
apply_run(struct session *s, const struct options *o)
{
	return o->node ? replace_run(s, o->node, apply_once) : edited_run(s, apply_once);
}

static int
revert_run(struct session *s, const struct options *o)
{
	(void)o;
	return edited_revert(s, apply_once);
}

static int
undo_run(struct session *s, const struct options *o)
{
	return execution_run(s, o, MODE_UNDO);
}

static const struct option_row check_options[] = {
	OPT_WORLD, OPT_THROUGH, OPT_ONLY, OPT_NODES, OPT_PROOFS, OPT_SECRETS, OPT_SPEED,
	OPT_RECORD, OPT_FAULTS,
	{ "by-hand", 0, NULL, OPTION_FLAG, OPTION_AT(by_hand),
	  N_("accept a cluster that was built by hand"), NULL },
	{ "nagios", 0, NULL, OPTION_FLAG, OPTION_AT(nagios),
	  N_("one-line output and exit codes for Nagios or Icinga"), NULL },
	{ "prometheus", 0, N_("FILE"), OPTION_TEXT, OPTION_AT(prometheus),
	  N_("write the results as metrics ('-' for stdout)"), NULL },
	OPT_JSON, OPT_QUIET, OPT_VERBOSE,
	{ 0 },
};

const struct verb_entry verb_check = {
	.name = "check",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("check what is configured; change nothing"),
	.max_args = 1,
	.options = check_options,
	.opens = OPEN_PLAN,
	.refused = execution_check_refused,
	.run = check_run,
};

static const struct option_row apply_options[] = {
	{ "replace", 0, N_("NODE"), OPTION_TEXT, OPTION_AT(node),
	  N_("let a freshly installed machine take this dead node's place"), NULL },
	OPT_WORLD, OPT_THROUGH, OPT_ONLY, OPT_NODES, OPT_PROOFS, OPT_YES, OPT_CONFIRM,
	OPT_SECRETS, OPT_SPEED, OPT_DRY_RUN, OPT_RECORD, OPT_FAULTS, OPT_JSON, OPT_QUIET,
	OPT_VERBOSE,
	{ 0 },
};

const struct verb_entry verb_apply = {
	.name = "apply",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("configure the machines step by step, and verify"),
	.max_args = 1,
	.options = apply_options,
	.opens = OPEN_PLAN,
	.run = apply_run,
};

static const struct option_row revert_options[] = {
	OPT_WORLD, OPT_YES, OPT_CONFIRM, OPT_SECRETS, OPT_SPEED, OPT_DRY_RUN, OPT_RECORD,
	OPT_FAULTS, OPT_JSON, OPT_QUIET, OPT_VERBOSE,
	{ 0 },
};

const struct verb_entry verb_revert = {
	.name = "revert",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("take back the last edit of the cluster file"),
	.max_args = 1,
	.options = revert_options,
	.opens = OPEN_FILE,
	.run = revert_run,
};

static const struct option_row undo_options[] = {
	OPT_WORLD, OPT_THROUGH, OPT_ONLY, OPT_NODES, OPT_YES, OPT_CONFIRM, OPT_SECRETS, OPT_SPEED,
	OPT_DRY_RUN, OPT_RECORD, OPT_FAULTS, OPT_JSON, OPT_QUIET, OPT_VERBOSE,
	{ 0 },
};

const struct verb_entry verb_teardown = {
	.name = "teardown",
	.args = N_("FILE [OPTIONS]"),
	.help = N_("tear down the cluster, or a part of it"),
	.max_args = 1,
	.options = undo_options,
	.opens = OPEN_UNDO_PLAN,
	.run = undo_run,
};
