/* Prints the manual page bascule-keys(7) from the list of actions, so that the page cannot lie
 * about a key. `make -C BUILD man-pages` writes it into the source. */
#include <stdio.h>
#include <string.h>

#include "tui/action.h"

static const char head[] =
	".TH BASCULE\\-KEYS 7 \"\" bascule \"Miscellanea\"\n"
	".SH NAME\n"
	"bascule\\-keys \\- the keys of bascule's wizard\n"
	".SH DESCRIPTION\n"
	"These are the keys of\n"
	".BR bascule (8)\n"
	"on a terminal. The last row of the screen shows the main keys of that screen, and\n"
	".B F1\n"
	"lists all of them.\n"
	".PP\n"
	"Every function key has an alternative, for terminals that intercept function keys\n"
	"or have none. In an input field, Alt with a digit acts as the function key of that\n"
	"number (Alt\\-0 is F10). Letter keys work only while no input field has the focus.\n"
	".B Esc\n"
	"never quits the program. No single key destroys data: you must choose a button\n"
	"and type a name.\n"
	".PP\n"
	"\\fB^X\\fR means Ctrl\\-X.\n";

static const struct action_info cockpit_keys[] = {
	{ .keys = "x", .text = "Show the details of the row" },
	{ .keys = "t", .text = "Open a node's shell or a VM's serial console" },
	{ .keys = "w", .text = "List the running jobs, and cancel one" },
	{ .keys = "T", .text = "Show the VM's graphical screen" },
	{ .keys = "o", .text = "List all problems" },
	{ .keys = "1-9", .text = "Repair the problem with that number" },
	{ .keys = "s", .text = "Sort the VMs" },
	{ .keys = "+", .text = "Create a VM" },
	{ .keys = "e", .text = "Edit the settings of the row" },
	{ .keys = "a", .text = "Add storage" },
	{ .keys = "Q", .text = "Move the quorum" },
	{ .keys = "A", .text = "Apply the cluster file" },
	{ .keys = "u", .text = "Revert the last edit of the cluster file" },
	{ .keys = "I", .text = "Install updates" },
	{ 0 },
};

static const struct action_info menu_keys[] = {
	{ .keys = "S", .text = "Start the VM or the cluster, or put the node back in service" },
	{ .keys = "H", .text = "Halt: shut down the VM or the cluster" },
	{ .keys = "r", .text = "Restart the VM or the node" },
	{ .keys = "M", .text = "Move the VM" },
	{ .keys = "D", .text = "Drain the node" },
	{ .keys = "E", .text = "Enlarge a disk" },
	{ .keys = "i", .text = "Insert an ISO image" },
	{ .keys = "O", .text = "Eject the ISO image" },
	{ .keys = "n", .text = "Take a snapshot" },
	{ .keys = "z", .text = "Revert to the snapshot" },
	{ .keys = "N", .text = "Delete the snapshot" },
	{ .keys = "K", .text = "Clone the VM" },
	{ .keys = "b", .text = "Back up the VM" },
	{ .keys = "B", .text = "Restore a VM from a backup" },
	{ .keys = "f", .text = "Restore a file" },
	{ .keys = "P", .text = "Power off the VM" },
	{ .keys = "X", .text = "Remove the VM" },
	{ 0 },
};

static const char tail[] =
	".SH ENVIRONMENT\n"
	".TP\n"
	".B ESCDELAY\n"
	"Milliseconds to wait after Esc for the rest of a key sequence. Default: 100. A slow link\n"
	"may need more.\n"
	".TP\n"
	".B NO_COLOR\n"
	"If set and not empty, disables colours.\n"
	".SH SEE ALSO\n"
	".BR bascule (8)\n";

static void
print_text(const char *text)
{
	for (; *text; text++) {
		if (*text == '\\')
			fputs("\\e", stdout);
		else if (*text == '-')
			fputs("\\-", stdout);
		else if (*text == '^')
			fputs("\\(ha", stdout);
		else
			putchar(*text);
	}
}

static void
print_action(const struct action_info *a)
{
	fputs(".TP\n\\fB", stdout);
	print_text(a->keys);
	fputs("\\fR\n", stdout);
	print_text(a->text);
	puts(".");
}

static void
print_section(const char *title, const char *text, const struct action_info *keys)
{
	printf(".SH %s\n%s\n", title, text);
	for (; keys->keys; keys++)
		print_action(keys);
}

int
main(void)
{
	fputs(head, stdout);
	for (int where = 0; where < WHERE__COUNT; where++) {
		printf(".SH %s\n", action_groups[where]);
		for (int a = 1; a < ACTION__COUNT; a++)
			if ((int)actions[a].where == where)
				print_action(&actions[a]);
	}
	print_section("Cockpit", "A letter has one meaning in the cockpit and in all its menus.",
		      cockpit_keys);
	print_section("Menus of the cockpit", "These letters work after Enter on a row.",
		      menu_keys);
	fputs(tail, stdout);
	return ferror(stdout) != 0;
}
