/* Translates why a backup job has failed. The nodes also run jobs alone, and write English. */
#include <string.h>
#include "base/nls.h"
#include "engine/status/status.h"

/* As in steps/node/python. A translation keeps the order of the values. */
static const char *const causes[] = {
	N_("only Windows can read %s of these files, such as %s"),
	N_("the backup has no known drive %s:. Its Windows volumes are: %s"),
	N_("the cluster's backup settings are not known here: run bascule apply"),
	N_("the VM has another job, or is starting, stopping or moving"),
	N_("the VM still runs under the resource agent VirtualDomain"),
	N_("the job was cancelled or killed"),
	N_("libvirt or the guest agent does not end the previous backup"),
	N_("the VM's move to another LUN is unfinished: run bascule apply"),
	N_("no SSH server answers on %s, port %s"),
	N_("the backup %s no longer exists"),
	N_("%s is not empty"),
	N_("the VM is running"),
	N_("%s did not end within %s s"),
	N_("%s needs up to %s MiB more free space"),
	N_("%s needs %s MiB more free space"),
	N_("the node needs %s MiB more free memory"),
	N_("the repository %s has vanished"),
	N_("%s is not the repository that it was"),
	N_("these backups lack data: %s"),
	N_("the backup %s has lost its disk %s"),
	N_("the restore of the VM is unfinished"),
	N_("the VM has no replaced disks"),
	N_("the snapshot lacks %s: detach that disk, or delete the snapshot"),
	N_("the backup has no %s. %s has: %s"),
	N_("several file systems have that path. Give one of %s"),
	N_("libguestfs is not installed: run bascule apply"),
	N_("%s exists already"),
	N_("the VM was started meanwhile"),
	N_("the disk %s is not a raw file in %s"),
	N_("libvirt is running another job on the VM"),
	N_("the guest agent did not thaw the file systems"),
	N_("no data could be stored for %s s"),
	N_("the VM was paused by an I/O error"),
	N_("a copy of the VM cannot be isolated, because its definition has %s"),
	N_("the guest has powered off or crashed"),
	N_("the guest did not answer within %s s"),
	N_("the piece %s of %s is missing or has a wrong size"),
	N_("reading the disks of %s would crash its QEMU: run bascule restart FILE %s first"),
	N_("cannot read the version of QEMU"),
	N_("the VM has stopped or crashed during the copy"),
	/* Why a whole disk was read. */
	N_("the VM is not running"),
	N_("this node has not recorded its changes yet"),
	N_("a migration, restart, snapshot or move has ended the record of its changes"),
	N_("its size has changed"),
	N_("the record of its changes could not be read: %s"),
	N_("the repository is damaged"),
	N_("FUSE does not work on this node: %s"),
	N_("the repository lacks the previous backup"),
	N_("the previous attempt did not finish"),
	N_("every piece has changed, or was due to be read again"),
};

/* Adds the translation with the values that the text has in place of each %s of the pattern. */
static bool
cause_translate(struct str *out, const char *text, const char *pattern, const char *translation)
{
	for (;;) {
		size_t n = strcspn(pattern, "%"), translated = strcspn(translation, "%");

		if (strncmp(text, pattern, n) != 0)
			return false;
		str_addn(out, translation, translated);
		text += n;
		if (!pattern[n] || !translation[translated])
			return !*text;
		pattern += n + strlen("%s");
		translation += translated + strlen("%s");
		CLEANUP(freep) char *next = xstrndup(pattern, strcspn(pattern, "%"));
		const char *end = *next ? strstr(text, next) : text + strlen(text);

		if (!end)
			return false;
		str_addn(out, text, (size_t)(end - text));
		text = end;
	}
}

const char *
status_backup_cause(struct str *buffer, const char *text)
{
	for (size_t i = 0; i < sizeof causes / sizeof *causes; i++) {
		str_clear(buffer);
		if (cause_translate(buffer, text, causes[i], _(causes[i])))
			return str_text(buffer);
	}
	return text;
}
