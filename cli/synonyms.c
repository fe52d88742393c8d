/* The words of virsh and qm, other words that newcomers try, and bascule's commands for them. */
#include "cli/synonyms.h"

#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "cli/current.h"

static const struct synonym {
	const char *words, *command, *arguments;
} synonyms[] = {
	{ "list ls nodeinfo pool-list jobs tasks", "status", "" },
	{ "top", "status", " --watch" },
	{ "config pending info show dominfo domstate domstats domblklist domiflist domifaddr "
	  "dumpxml domjobinfo domblkstat domifstat dommemstat cpu-stats", "status", " VM" },
	{ "migrate relocate", "move", " VM" },
	{ "create define import importovf", "add", " VM" },
	{ "undefine delete rm", "remove", " VM" },
	{ "destroy poweroff kill", "stop", " VM --force" },
	{ "destroy", "remove", " VM --disks" }, /* as qm means it */
	{ "reset", "restart", " VM" },
	{ "domjobabort abort", "cancel", " VM" },
	{ "terminal", "console", " VM" },
	{ "vncdisplay domdisplay vncproxy screenshot", "console", " VM --screen" },
	{ "change-media", "insert", " VM ISO" },
	{ "snapshot-create snapshot-create-as checkpoint", "snapshot", " VM" },
	{ "snapshot-list listsnapshot", "snapshot", " --list" },
	{ "snapshot-revert rollback", "snapshot", " VM --revert" },
	{ "snapshot-delete delsnapshot", "snapshot", " VM --delete" },
	{ "backup-begin vzdump", "backup", " VM" },
	{ "qmrestore", "restore", " VM" },
	{ "undo", "teardown", "" },
	{ "undo", "revert", "" },
	{ "log logs event", "history", "" },
	{ "set edit setmem setmaxmem setvcpus resize blockresize blkdeviotune move-disk move_disk "
	  "attach-disk attach-interface", "apply", "" },
};

/* The uses of bascule that are no command. Returns the lines that lead to one, or NULL. */
static const char *
use_lines(const char *word)
{
	if (word_in("wizard assistant tui tutorial", word))
		return _("  bascule          opens the wizard\n"
			 "  bascule demo     the same on simulated machines\n");
	if (word_in("dry-run dryrun dry preview whatif simulate", word))
		return _("  bascule FILE --dry-run         each step and its command, offline\n"
			 "  bascule apply FILE --dry-run   what the machines lack now\n");
	if (word_in("quorum witness", word))
		return _("  bascule FILE          the wizard; its last chapter moves the quorum\n"
			 "  bascule status FILE   shows the votes and the witness\n");
	return NULL;
}

bool
synonym_report(const char *word)
{
	CLEAN_STR lines = STR_INIT(4096);

	if (use_lines(word))
		str_add(&lines, use_lines(word));
	for (size_t i = 0; i < sizeof synonyms / sizeof *synonyms; i++) {
		const struct synonym *s = &synonyms[i];

		if (!word_in(s->words, word))
			continue;
		if (!strcmp(s->command, "apply"))
			str_addf(&lines, "  %s\n",
				 _("Press e in the cockpit, or edit the cluster file and run:"));
		str_addf(&lines, "  bascule %s %s%s\n", s->command, _("FILE"), s->arguments);
	}
	if (lines.len)
		input_refused(_("bascule: there is no command '%s'; did you mean this?\n%s"), word,
			      str_text(&lines));
	return lines.len > 0;
}

static bool
file_has(const struct services *sv, const char *path, unsigned kind, const char *name)
{
	struct words names = { 0 };
	struct workspace ws;
	bool found = false;

	workspace_init(&ws, sv, NULL);
	names_read(&names, &ws, path, kind);
	for (size_t i = 0; i < names.n; i++)
		found |= !strcmp(names.at[i], name);
	vec_free(&names);
	workspace_done(&ws);
	return found;
}

static const struct counterpart {
	const char *typed;
	unsigned given; /* NAMES_VM or NAMES_NODE */
	const char *meant;
} counterparts[] = {
	{ "shutdown", NAMES_VM, "stop" },
	{ "reboot", NAMES_VM, "restart" },
	{ "resume startup", NAMES_VM, "start" },
	{ "drain", NAMES_VM, "move" },
	{ "revert", NAMES_VM, "snapshot --revert" },
	{ "teardown", NAMES_VM, "remove" },
	{ "stop shutdown", NAMES_NODE, "drain" },
	{ "restart", NAMES_NODE, "reboot" },
	{ "start startup", NAMES_NODE, "resume" },
};

void
synonym_object_hint(const struct services *sv, const struct verb_entry *v, const struct options *o)
{
	CLEANUP(current_done) struct current current = { 0 };

	if (!o->words.n || (o->words.n == 1 && current_read(&current, &(struct err){ 0 })))
		return;
	const char *path = o->words.n > 1 ? o->words.at[0] : current.path;
	const char *name = o->words.at[o->words.n > 1];

	for (size_t i = 0; path && i < sizeof counterparts / sizeof *counterparts; i++) {
		const struct counterpart *c = &counterparts[i];

		if (word_in(c->typed, v->name) && file_has(sv, path, c->given, name))
			fprintf(stderr,
				c->given == NAMES_VM ? _("  %s is a VM: use the command '%s'.\n")
						     : _("  %s is a node: use the command '%s'.\n"),
				name, c->meant);
	}
}
