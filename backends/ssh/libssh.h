/* libssh, loaded when the first machine is called: it and the cryptography below it cost more time than the
 * first screen. */
#ifndef BACKENDS_LIBSSH_H
#define BACKENDS_LIBSSH_H

#include <libssh/callbacks.h>
#include <libssh/libssh.h>
#include <libssh/server.h> /* ssh_send_keepalive() */
#include "base/lazy.h"

#if LIBSSH_VERSION_INT >= SSH_VERSION_INT(0, 11, 0)
#define LIBSSH_TERMINAL(FN) FN(ssh_, channel_request_pty_size_modes)
#else
#define LIBSSH_TERMINAL(FN) FN(ssh_, channel_request_pty_size)
#endif

/* Every function of it that the program calls. */
#define LIBSSH(FN) \
	FN(ssh_, channel_change_pty_size) FN(ssh_, channel_free) FN(ssh_, channel_is_open) \
	FN(ssh_, channel_new) FN(ssh_, channel_open_forward) \
	FN(ssh_, channel_open_session) FN(ssh_, channel_read_nonblocking) \
	LIBSSH_TERMINAL(FN) FN(ssh_, channel_request_exec) \
	FN(ssh_, channel_request_shell) FN(ssh_, channel_send_eof) FN(ssh_, channel_write) \
	FN(ssh_, channel_request_subsystem) FN(ssh_, get_kex_algo) FN(ssh_, get_serverbanner) \
	FN(ssh_, clean_pubkey_hash) FN(ssh_, connect) FN(ssh_, event_add_session) \
	FN(ssh_, event_dopoll) FN(ssh_, event_free) FN(ssh_, event_new) \
	FN(ssh_, event_remove_session) FN(ssh_, free) FN(ssh_, get_error) FN(ssh_, get_fd) \
	FN(ssh_, get_fingerprint_hash) FN(ssh_, get_publickey_hash) \
	FN(ssh_, get_server_publickey) FN(ssh_, get_status) FN(ssh_, is_connected) \
	FN(ssh_, key_dup) FN(ssh_, key_free) FN(ssh_, key_type) FN(ssh_, key_type_to_char) \
	FN(ssh_, new) FN(ssh_, options_set) FN(ssh_, pki_copy_cert_to_privkey) \
	FN(ssh_, pki_export_pubkey_base64) FN(ssh_, pki_import_cert_file) \
	FN(ssh_, pki_import_privkey_file) FN(ssh_, pki_import_pubkey_file) \
	FN(ssh_, pki_key_ecdsa_name) FN(ssh_, remove_channel_callbacks) FN(ssh_, send_keepalive) \
	FN(ssh_, set_agent_socket) FN(ssh_, set_blocking) FN(ssh_, set_channel_callbacks) \
	FN(ssh_, set_counters) FN(ssh_, silent_disconnect) FN(ssh_, string_free_char) \
	FN(ssh_, userauth_agent) FN(ssh_, userauth_kbdint) FN(ssh_, userauth_kbdint_getnprompts) \
	FN(ssh_, userauth_kbdint_getprompt) FN(ssh_, userauth_kbdint_setanswer) \
	FN(ssh_, userauth_list) FN(ssh_, userauth_none) FN(ssh_, userauth_password) \
	FN(ssh_, userauth_publickey) FN(ssh_, userauth_try_publickey) FN(ssh_, version)

extern struct libssh {
	LIBSSH(LAZY_MEMBER)
} libssh;

/* 0, or negative and err when it is not there. */
int libssh_load(struct err *err);

/* Asks for a terminal in the modes that the node gives to a new one: SSH_OK, SSH_AGAIN or SSH_ERROR. */
int libssh_terminal(ssh_channel ch, const char *kind, int columns, int rows);

#endif
