/* The connections that lead one host from its address to a login, and what their failures mean. */
#include "engine/survey/accesspriv.h"

#include <stdio.h>

#include "base/nls.h"
#include "base/redact.h"
#include "base/text.h"
#include "engine/survey/findings.h"

enum {
	TEXT_MAX = 256 * 1024,
	OUTPUT_MAX = 8192,
	VISIT_MS = 180 * 1000,
	NOT_ADMIN = 77, /* exit status of steps/survey/access.* */
};

#define WINDOWS_SSHD \
	"Add-WindowsCapability -Online -Name OpenSSH.Server~~~~0.0.1.0; " \
	"Set-Service sshd -StartupType Automatic; Start-Service sshd"

static void visit_begin(struct visitor *v, enum visit visit);

static bool
is_linux(const struct visitor *v)
{
	return v->a->setup.platform == PLATFORM_LINUX;
}

static const char *
user_of(const struct visitor *v)
{
	return *v->typed.user ? v->typed.user : v->a->login.user;
}

static const char *
admin_of(const struct visitor *v)
{
	if (is_linux(v))
		return "root";
	return *user_of(v) ? user_of(v) : "Administrator";
}

bool
visit_needs_elevation(const struct visitor *v)
{
	return is_linux(v) && *user_of(v) && strcmp(user_of(v), "root") != 0;
}

/* ---- failures ---- */

/* sh gives the reason last on stderr. PowerShell gives it first on stdout. */
static void
reason_add(struct str *out, const struct visitor *v)
{
	const struct str *said = is_linux(v) ? &v->complaint : &v->out;
	CLEAN_STR text = STR_INIT(OUTPUT_MAX);
	const char *why = "";

	redact_add(&text, str_text(said), said->len);
	for (char *rest = text.s, *line; (line = strsep(&rest, "\r\n"));)
		if (*line && (is_linux(v) || !*why))
			why = line;
	why += str_starts(why, "Password: ") ? strlen("Password: ") : 0;
	text_clean(out, why, strlen(why), false);
}

static void
script_failed(struct visitor *v, struct err *err)
{
	CLEAN_STR why = STR_INIT(200);

	reason_add(&why, v);
	if (v->status == NOT_ADMIN && is_linux(v)) {
		err_set(err, E_AUTH, _("the login to %s is not root's"), v->host.name);
		err_hint(err, _("Name the user, so that su or sudo is used."));
	} else if (v->status == NOT_ADMIN) {
		err_set(err, E_AUTH, _("the account is no administrator of %s"), v->host.name);
		err_hint(err, _("Log in as a member of its group Administrators."));
	} else if (v->su && strstr(str_text(&why), "Authentication failure")) {
		v->host.wants_root_password = true;
		err_set(err, E_AUTH, _("su refused the root password"));
		err_hint(err, _("Correct the root password. If the installer was given none, leave "
				"it empty: the user then has sudo."));
	} else {
		err_set(err, E_REMOTE, v->visit == VISIT_AUTHORIZE
			? _("the key could not be installed on %s: %s")
			: _("the test of the login to %s failed: %s"),
			v->host.name, str_text(&why));
		err_hint(err, _("Check that the platform is right, and that the machine's disk is "
				"not full."));
	}
}

/* Until its update of 2021, sshd did not find the group "administrators" in other languages. */
static void
windows_refusal_explain(const struct visitor *v, struct err *err)
{
	if (v->visit == VISIT_KEY && v->authorized)
		err_hint(err, _("The key is installed, but sshd refuses it. Let only "
				"Administrators and SYSTEM write to "
				"administrators_authorized_keys. Then install Windows' updates, "
				"and check 'Match Group administrators' in sshd_config."));
	else if (!*user_of(v))
		err_hint(err, _("Check the password, and enter the user if it is not "
				"Administrator. A French Windows calls it Administrateur."));
	else if (v->visit == VISIT_KEY)
		err_hint(err, _("No key of yours is accepted. Enter the password."));
}

/* The transport's hints name settings of a cluster file, which does not exist yet. */
static void
link_explain(struct visitor *v, struct err *err)
{
	bool usual_port = !v->typed.port || v->typed.port == 22;
	bool sudo_absent = err->flaw == FLAW_NO_SUDO;

	v->host.wants_root_password = sudo_absent;
	if (!is_linux(v) && usual_port && err->code == -ECONNREFUSED)
		err_hint(err, _("Run this in its PowerShell: %s"), WINDOWS_SSHD);
	else if (!is_linux(v) && usual_port && err->code == -ETIMEDOUT)
		err_hint(err, _("Check the address, and that its firewall allows SSH. "
				"To install SSH, run: %s"), WINDOWS_SSHD);
	else if (usual_port && err->code == -ECONNREFUSED)
		err_hint(err, _("Select \"SSH server\" in Debian's installer, or run this on the "
				"machine's console: apt install openssh-server"));
	else if (err->code != E_AUTH)
		return;
	else if (!is_linux(v))
		windows_refusal_explain(v, err);
	else if (v->visit == VISIT_KEY && v->authorized)
		err_hint(err, _("The key is installed, but sshd refuses it for root. Check "
				"PermitRootLogin and AllowUsers in its sshd_config."));
	else if (v->visit == VISIT_KEY)
		err_hint(err, _("No key of yours is accepted. Enter the installer's user and "
				"the passwords."));
	else if (sudo_absent)
		err_hint(err, _("If the installer was given a root password, there is no sudo. "
				"Let root log in with your key, and enter that password."));
	else if (v->password_given && !visit_needs_elevation(v))
		err_hint(err, _("Debian refuses root's password over SSH. Enter the installer's "
				"user, and the root password for su."));
}

/* ---- from one visit to the next ---- */

static void
about_take(struct visitor *v)
{
	CLEANUP(freep) char *mark = xasprintf("@%s ", v->nonce);
	const char *at = strstr(str_text(&v->out), mark);
	CLEAN_STR clean = STR_INIT(OUTPUT_MAX);

	at = at ? at + strlen(mark) : "";
	text_clean(&clean, at, strcspn(at, "\r\n"), false);
	found_text_put(v->host.about, sizeof v->host.about, str_text(&clean));
}

/* Whatever follows the key exchange shows that the host key is known. */
static void
scan_judge(struct visitor *v)
{
	int code = v->link.code;
	bool seen = *v->host.new_key || !code || code == E_AUTH || code == E_REMOTE;

	v->host.state = seen ? ACCESS_READY : ACCESS_UNSEEN;
	v->host.err = (struct err){ 0 };
	if (!seen)
		v->host.err = v->link;
	link_explain(v, &v->host.err);
}

/* ~/.ssh/config may name other keys than the user's usual one. */
static bool
key_is_worth_naming(const struct visitor *v)
{
	const struct access_key *key = &v->a->key;

	return v->visit == VISIT_KEY && v->link.code == E_AUTH && !*v->host.ssh.key &&
	       key->exists && (v->authorized || !key->usual);
}

static void
key_visit_begin(struct visitor *v, bool named)
{
	struct ssh_login *ssh = &v->host.ssh;

	if (visit_needs_elevation(v))
		str_put(ssh->user, sizeof ssh->user, "root");
	ssh->sudo = false;
	str_put(ssh->key, sizeof ssh->key, named ? v->a->key.path : "");
	visit_begin(v, VISIT_KEY);
}

static void
login_judge(struct visitor *v)
{
	struct access_host *h = &v->host;
	bool fine = !v->link.code && !v->status;

	if (key_is_worth_naming(v))
		return key_visit_begin(v, true);
	if (fine && v->visit == VISIT_AUTHORIZE) {
		v->authorized = true;
		return key_visit_begin(v, !v->a->key.usual);
	}
	h->state = fine ? ACCESS_OK : ACCESS_FAILED;
	h->by_key = v->visit == VISIT_KEY;
	h->err = v->link;
	if (fine)
		about_take(v);
	else if (v->link.code)
		link_explain(v, &h->err);
	else
		script_failed(v, &h->err);
	if (v->link.code == E_HOSTKEY && !v->a->setup.asks) {
		h->state = ACCESS_UNSEEN;
		*h->new_key = '\0';
	}
}

static void
visit_over(void *visitor)
{
	struct visitor *v = visitor;

	if (v->visit == VISIT_SCAN)
		scan_judge(v);
	else
		login_judge(v);
	if (v->host.state != ACCESS_BUSY)
		visit_end(v);
	v->a->setup.changed(v->a->setup.ctx);
}

/* ---- one visit ---- */

static void
exec_done(void *visitor, int status, const struct err *err)
{
	struct visitor *v = visitor;

	v->exec = NULL;
	v->status = status;
	v->link = *err;
	loop_defer(v->a->loop, visit_over, v);
}

/* The script prints the nonce just before it becomes su. What came earlier is from the login's
 * startup files, and is dropped. */
static void
su_await(struct visitor *v, const char *data, size_t n)
{
	struct str *said = &v->complaint;

	for (size_t i = 0; i < n; i++) {
		str_addn(said, data + i, 1);
		if (v->su_runs || said->len < strlen(v->nonce))
			continue;
		v->su_runs = !memcmp(said->s, v->nonce, said->len);
		str_drop(said, v->su_runs ? said->len : 1);
	}
}

/* The root password is sent once, and only after su has asked for it. Any other question of su
 * is about a code or an expired password, and gets an empty line. */
static void
su_answer(struct visitor *v)
{
	const char *said = str_text(&v->complaint), *password = v->a->login.root_password;
	struct transport *t = v->transport;

	if (!v->su_runs || !str_ends(said, ": "))
		return;
	if (!v->su_answered && str_ends(said, "\nPassword: "))
		t->ops->feed(t, v->exec, password, strlen(password));
	v->su_answered = true;
	t->ops->feed(t, v->exec, "\n", 1);
}

static void
exec_output(void *visitor, int stream, const char *data, size_t n)
{
	struct visitor *v = visitor;

	if (!v->su || stream == 1)
		return str_addn(stream == 1 ? &v->out : &v->complaint, data, n);
	su_await(v, data, n);
	su_answer(v);
}

static void
script_make(struct visitor *v)
{
	void (*quote)(struct str *, const char *) = is_linux(v) ? str_quote_sh : str_quote_ps;
	CLEAN_STR text = STR_INIT(TEXT_MAX);

	if (v->visit == VISIT_SCAN)
		return str_add(&v->script, "# only a login\n");
	str_addf(&text, "%s%s ", str_text(&v->a->library),
		 v->visit == VISIT_AUTHORIZE ? "access_authorize" : "access_describe");
	quote(&text, v->visit == VISIT_AUTHORIZE ? str_text(&v->a->public_key) : v->nonce);
	if (v->su) {
		str_addf(&v->script, "echo %s >&2; LC_ALL=C exec /bin/su root -s /bin/sh -c ",
			 v->nonce);
		str_quote_sh(&v->script, text.s);
	} else {
		str_add(&v->script, text.s);
	}
	str_addc(&v->script, '\n');
}

void
visit_end(struct visitor *v)
{
	if (v->transport)
		v->transport->ops->close(v->transport);
	v->transport = NULL;
	loop_forget(v->a->loop, v);
	str_done(&v->script);
	str_done(&v->out);
	str_done(&v->complaint);
}

/* The transport remembers passwords by the node's name. The test of the key goes by another name,
 * so that it cannot pass with a password. */
static void
visit_begin(struct visitor *v, enum visit visit)
{
	struct access *a = v->a;
	CLEANUP(model_done) struct model m = { 0 };
	struct err err = { 0 };

	visit_end(v);
	v->visit = visit;
	v->su = visit == VISIT_AUTHORIZE && visit_needs_elevation(v) && !v->host.ssh.sudo;
	v->su_runs = v->su_answered = v->password_given = v->sudo_given = false;
	v->script = STR_INIT(TEXT_MAX);
	v->out = STR_INIT(OUTPUT_MAX);
	v->complaint = STR_INIT(OUTPUT_MAX);
	str_put(v->alias, sizeof v->alias, v->host.name);
	if (visit == VISIT_KEY)
		snprintf(v->alias, sizeof v->alias, "%.20s@%.42s", admin_of(v), v->host.name);
	random_hex(v->nonce, sizeof v->nonce / 2);
	script_make(v);
	model_init(&m);
	m.cluster.platform = a->setup.platform;
	struct node *n = section_add(&m, SECTION_NODE, v->alias);

	n->ssh = v->host.ssh;
	v->transport = a->sv->connect(a->loop, &m, WORLD_REAL, n, &a->asker, &err);
	if (!v->transport)
		return exec_done(v, 0, &err);
	v->exec = v->transport->ops->exec(v->transport, &(struct exec_req){
		.verb = visit == VISIT_AUTHORIZE ? VERB_APPLY : VERB_CHECK, .nonce = v->nonce,
		.deadline_ms = VISIT_MS, .script = v->script.s, .script_len = v->script.len,
		.fed = v->su, .on_out = exec_output, .on_done = exec_done, .ctx = v });
}

void
visit_scan(struct visitor *v)
{
	v->host.state = ACCESS_SCANNING;
	v->host.trusted = false;
	*v->host.new_key = '\0';
	v->host.ssh = v->typed;
	v->host.ssh.sudo = false;
	visit_begin(v, VISIT_SCAN);
}

void
visit_login(struct visitor *v)
{
	const struct access *a = v->a;
	struct ssh_login *ssh = &v->host.ssh;
	bool elevates = visit_needs_elevation(v);

	*ssh = v->typed;
	str_put(ssh->user, sizeof ssh->user, user_of(v));
	ssh->sudo = elevates && !(a->login.install_key && *a->login.root_password);
	v->authorized = v->host.wants_root_password = false;
	if (!elevates && !a->setup.asks && !*a->login.password)
		key_visit_begin(v, false);
	else
		visit_begin(v, a->login.install_key ? VISIT_AUTHORIZE : VISIT_PLAIN);
}
