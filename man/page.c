/* Prints the manual page bascule-cluster-file(5): the settings come from the field table, so that
 * the page cannot lie about them. `make -C BUILD man-pages` writes it into the source. */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "engine/model/field.h"

static const char head[] =
	".TH BASCULE\\-CLUSTER\\-FILE 5 \"\" bascule \"File formats\"\n"
	".SH NAME\n"
	"bascule\\-cluster\\-file \\- the description of a cluster\n"
	".SH DESCRIPTION\n"
	"A cluster file describes the cluster you want: its networks, machines, storage and virtual\n"
	"machines. It is read by\n"
	".BR bascule (8),\n"
	"which reports every error with its line number and changes nothing until all are fixed.\n"
	"The file contains no secrets: bascule prompts for passwords.\n"
	".PP\n"
	"It is a text file in UTF\\-8 of at most 1\\ MiB.\n"
	".TP\n"
	"\\fB[\\fIsection name\\fB]\\fR\n"
	"begins a section. The first word is its type. The rest, up to the last bracket, is\n"
	"the name, including any spaces and quotes.\n"
	".TP\n"
	"\\fIkey\\fB = \\fIvalue\\fR\n"
	"is a setting of the section. Each key and each section may appear only once. An omitted\n"
	"key has its default. Section types, keys and fixed choices are not case\\-sensitive.\n"
	"Quotes around a value are dropped, except around free text.\n"
	"Sizes are binary: 40 GB, 40 Go, 40 Giga and 40G all mean 40 GiB.\n"
	"A duration may have units: 10 min, 1.5 h, 2h30, 14 days. It must come to a whole number\n"
	"of the unit that its key names, and a number alone counts in that unit.\n"
	"For yes and no, true and false, on and off, or oui and non do as well.\n"
	".TP\n"
	"\\fB#\\fR or \\fB;\\fR in the first column\n"
	"begins a comment. Anywhere else they belong to the value.\n"
	".TP\n"
	"an indented line\n"
	"continues the value of the line above.\n"
	".PP\n"
	"When bascule writes the file, it keeps comments, order and blank lines. "
	"A removed VM takes its comments along.\n";

static const char tail[] =
	".SH FILES\n"
	".TP\n"
	".I PREFIX/share/bascule/etc/tutorial.ini\n"
	"The tutorial's cluster, with comments for beginners.\n"
	".TP\n"
	".IR three\\-nodes.ini \", \" hyperv.ini \", \" two\\-domains.ini \", \" one\\-nic.ini\n"
	".TQ\n"
	".IR small\\-site.ini \", \" servers.ini \", \" hyperv\\-csv.ini \", \" hyperv\\-servers.ini\n"
	"Other layouts in the same folder, with comments on what differs.\n"
	".SH SEE ALSO\n"
	".BR bascule (8)\n";

static const char *const section_texts[SECTION__COUNT] = {
	[SECTION_CLUSTER] = "The cluster as its clients see it.",
	[SECTION_DOMAIN] = "The domain that the machines join.",
	[SECTION_HYPERVISOR] = "Settings that are the same on every hypervisor.",
	[SECTION_QUORUM] = "How the cluster decides which nodes continue after a split.",
	[SECTION_NETWORK] = "One network.",
	[SECTION_NODE] = "One machine.",
	[SECTION_TARGET] = "One iSCSI target.",
	[SECTION_LUN] = "One LUN of a target.",
	[SECTION_VM] = "One virtual machine.",
	[SECTION_FENCE] = ("One fence device, on Linux: a BMC or a switched power strip.\n"
			   "It is tried before SBD. All devices of a node are switched together."),
	[SECTION_BACKUP] = "Scheduled backups of the VMs, on Linux.",
};

static const char *const type_words[] = {
	[FIELD_TEXT] = "text", [FIELD_NAME] = "name", [FIELD_HOST] = "host",
	[FIELD_ADDR] = "address", [FIELD_CIDR] = "address/prefix", [FIELD_IQN] = "IQN",
	[FIELD_WWID] = "WWID",
	[FIELD_PATH] = "path", [FIELD_SIZE] = "size", [FIELD_U16] = "number",
	[FIELD_U32] = "number", [FIELD_BOOL] = "yes|no", [FIELD_CHOICE] = "word",
	[FIELD_ROLES] = "words", [FIELD_NICS] = "network [address/prefix] [manage|switch]",
	[FIELD_ITEMS] = "text",
};

static void
print_text(const char *text)
{
	if (*text == '.' || *text == '\'')
		fputs("\\&", stdout);
	for (; *text; text++)
		if (*text == '\\')
			fputs("\\e", stdout);
		else if (*text == '-')
			fputs("\\-", stdout);
		else
			putchar(*text);
}

static void
print_choices(const struct field *f)
{
	for (int i = 0; f->choices[i]; i++) {
		fputs(i ? "|" : "", stdout);
		print_text(f->choices[i]);
	}
}

static void
print_size_or_number(const struct field *f, uint64_t n)
{
	CLEAN_STR text = STR_INIT(40);

	if (f->type == FIELD_SIZE)
		size_print(n, &text);
	else
		str_addf(&text, "%llu", (unsigned long long)n);
	print_text(str_text(&text));
}

static bool
applies_on(const struct field *f, enum platform platform)
{
	struct model m = { .cluster.platform = platform, .cluster.adopted = true };

	return !f->when || f->when(&m, NULL);
}

static void
print_limits(const struct field *f)
{
	if (f->unless_attached)
		puts("Required for iSCSI.");
	else if (f->required)
		puts(f->unless_adopted ? "Required, except in an adopted cluster." : "Required.");
	if (!applies_on(f, PLATFORM_HYPERV))
		puts("Linux only.");
	if (!applies_on(f, PLATFORM_LINUX))
		puts("Hyper\\-V only.");
	if (f->fallback) {
		fputs("Default: ", stdout);
		print_text(f->fallback);
		if (f->fallback_hyperv) {
			fputs("; with platform = hyperv: ", stdout);
			print_text(f->fallback_hyperv);
		}
		puts(".");
	}
	if (f->max) {
		fputs("Range: ", stdout);
		print_size_or_number(f, f->min);
		fputs(" to ", stdout);
		print_size_or_number(f, f->max);
		puts(".");
	}
}

static void
print_field(const struct field *f)
{
	printf(".TP\n\\fB");
	print_text(f->prefix ? f->prefix : f->key);
	printf("%s = \\fI", f->prefix ? "\\fINAME\\fB" : "");
	if (f->choices)
		print_choices(f);
	else
		print_text(type_words[f->type]);
	printf("\\fR\n");
	print_text(f->help);
	putchar('\n');
	print_limits(f);
}

static void
print_section(enum section s)
{
	printf(".SS [%s%s]\n%s\n", section_names[s], section_is_named(s) ? " NAME" : "",
	       section_texts[s]);
	for (size_t i = 0; i < nfields; i++) {
		if (fields[i].section != s)
			continue;
		if (fields[i].title)
			printf("NAME: %s\n", fields[i].help);
		else
			print_field(&fields[i]);
	}
}

int
main(void)
{
	fputs(head, stdout);
	puts(".SH SETTINGS");
	for (int s = 0; s < SECTION__COUNT; s++)
		print_section((enum section)s);
	fputs(tail, stdout);
	return ferror(stdout) != 0;
}
