/* What libiscsi and a target report, as errors for a person. */
#include "backends/iscsi/iscsierror.h"

#include <iscsi/iscsi.h>
#include <iscsi/scsi-lowlevel.h>
#include <string.h>
#include "base/nls.h"
#include "base/str.h"
#include "base/text.h"

/* "... Status: Authentication failure(513)": the login status is told in text alone. */
int
biscsi_login_status(const char *text)
{
	const char *paren = strrchr(text, '(');
	char digits[8];
	uint64_t status;

	if (!paren || !str_put(digits, sizeof digits, paren + 1))
		return 0;
	digits[strcspn(digits, ")")] = '\0';
	return str_to_u64(digits, &status) ? (int)status : 0;
}

/* RFC 7143 11.13.5: class and detail of a login response. */
static const struct login_trouble {
	int status, code;
	const char *what, *hint;
} login_troubles[] = {
	{ 0x0201, E_AUTH, N_("the target refused the CHAP login"),
	  N_("Check the CHAP user and secret; a target does not say which of them is wrong.") },
	{ 0x0202, -EACCES, N_("the target denies access to this initiator"),
	  N_("Add the initiator's IQN to the target's access list (ACL).") },
	{ 0x0203, E_REMOTE, N_("the target is not available through this portal"),
	  N_("Probe one of the portals that the target itself lists.") },
	{ 0x0101, E_REMOTE, N_("the target has moved temporarily"),
	  N_("Probe one of the portals that the target itself lists.") },
	{ 0x0102, E_REMOTE, N_("the target has moved"),
	  N_("Probe one of the portals that the target itself lists.") },
	{ 0x0206, E_REMOTE, N_("the target has too many connections"), N_("Try again later.") },
	{ 0x0301, E_REMOTE, N_("the target's service is not available"), N_("Try again later.") },
	{ 0x0302, E_REMOTE, N_("the target is out of resources"), N_("Try again later.") },
};

void
biscsi_session_error(const char *text, bool logged_in, struct err *err)
{
	int status = biscsi_login_status(text);
	CLEAN_STR clean = STR_INIT(200);

	for (size_t i = 0; i < sizeof login_troubles / sizeof *login_troubles; i++) {
		const struct login_trouble *t = &login_troubles[i];

		if (status == t->status) {
			err_set(err, t->code, "%s", _(t->what));
			err_hint(err, "%s", _(t->hint));
			return;
		}
	}
	/* of a closed connection the library tells only that it will not reconnect */
	if (strstr(text, "econnect") && !logged_in) {
		err_set(err, E_LOST, _("the connection was closed before the login"));
		err_hint(err,
			 _("Check that an iSCSI target is listening on this address and port."));
		return;
	}
	if (!strstr(text, "econnect"))
		text_clean(&clean, text, strcspn(text, "\n"), false);
	err_set(err, E_LOST, _("the iSCSI session was lost: %s"),
		clean.len ? str_text(&clean) : _("the target closed it"));
	err_hint(err, _("Check the log on the storage server."));
}

void
biscsi_sense_error(struct biscsi_answer *a)
{
	const char *key = scsi_sense_key_str(a->sense), *asc = scsi_sense_ascq_str(a->asc);

	err_set(&a->err, E_REMOTE, _("the LUN answered %s (%04x: %s)"), key ? key : "?",
		(unsigned)a->asc, asc ? asc : "?");
	err_hint(&a->err, _("Check the log on the storage server."));
}

void
biscsi_status_error(struct biscsi_answer *a, int status)
{
	if (status == SCSI_STATUS_TIMEOUT) {
		err_set(&a->err, E_TIMEOUT, _("the LUN does not answer"));
		err_hint(&a->err, _("Check the disks and the log of the storage server."));
		return;
	}
	err_set(&a->err, E_REMOTE, _("the LUN answered with status 0x%02x"), (unsigned)status);
	err_hint(&a->err, _("Check the log on the storage server."));
}
