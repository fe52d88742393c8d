/* The login shell of a modelled machine: hands its stdin, stdout and stderr to the model and ends
 * with the code that comes back. sshd starts it as `winsh -c COMMAND`, or without one for a prompt.
 * `winsh -control off hv-1` is no login but works a power switch: the words are those of Power.Control. */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

/* cmd.exe cuts off what is longer, and says so. */
#define COMMAND_MAX 8191
#define MODEL_USER 65417 /* as in confine.sh */

static size_t
word_add(char *out, size_t n, size_t max, const char *word)
{
	size_t len = strlen(word) + 1;

	if (n + len > max)
		return n;
	memcpy(out + n, word, len);
	return n + len;
}

/* How sshd let this user in: it keeps the methods in a file. Only a password can be shown to others. */
static const char *
logon(void)
{
	static char line[64] = "";
	const char *path = getenv("SSH_USER_AUTH");
	FILE *f = path ? fopen(path, "r") : NULL;

	if (f) {
		if (!fgets(line, sizeof line, f))
			line[0] = '\0';
		fclose(f);
	}
	return strncmp(line, "password", 8) == 0 ? "password" : "key";
}

static int
model_connect(const char *name)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	const char *folder = getenv("WINMODEL");
	int s = socket(AF_UNIX, SOCK_STREAM, 0);
	struct ucred peer;
	socklen_t size = sizeof peer;

	snprintf(a.sun_path, sizeof a.sun_path, "%s/%s", folder ? folder : "", name);
	if (s < 0 || connect(s, (struct sockaddr *)&a, sizeof a) < 0) {
		perror("the model of Windows does not answer");
		exit(255);
	}
	/* The model can put a link to any other socket in the place of its own. */
	if (getsockopt(s, SOL_SOCKET, SO_PEERCRED, &peer, &size) < 0 || peer.uid != MODEL_USER) {
		fputs("the socket is not that of the model of Windows\n", stderr);
		exit(255);
	}
	return s;
}

static int
send_descriptors(int s, char *words, size_t n)
{
	union {
		struct cmsghdr head;
		char bytes[CMSG_SPACE(3 * sizeof(int))];
	} control = { 0 };
	struct iovec text = { words, n };
	struct msghdr m = { .msg_iov = &text, .msg_iovlen = 1, .msg_control = control.bytes,
			    .msg_controllen = sizeof control.bytes };
	struct cmsghdr *h = CMSG_FIRSTHDR(&m);
	int std[3] = { 0, 1, 2 };

	h->cmsg_level = SOL_SOCKET;
	h->cmsg_type = SCM_RIGHTS;
	h->cmsg_len = CMSG_LEN(sizeof std);
	memcpy(CMSG_DATA(h), std, sizeof std);
	return sendmsg(s, &m, 0) < 0 ? -1 : 0;
}

/* Works the machines' switches and cables: prints what the model says, 0 when it is done. */
static int
control(int argc, char **argv)
{
	int s = model_connect("control");
	char reply[16384] = "";
	ssize_t n;

	for (int i = 2; i < argc; i++)
		dprintf(s, "%s%s", argv[i], i + 1 < argc ? " " : "\n");
	n = read(s, reply, sizeof reply - 1);
	fputs(n > 0 ? reply : "the model is gone\n", stdout);
	return strcmp(reply, "ok\n") != 0;
}

static int session = -1;

/* Ctrl-C ends the command that runs, not the prompt. */
static void
on_interrupt(int number)
{
	(void)number;
	send(session, "", 1, MSG_NOSIGNAL);
}

int
main(int argc, char **argv)
{
	static char words[65536];
	const char *machine = getenv("WINMACHINE"), *user = getenv("USER");
	const char *command = argc > 2 && !strcmp(argv[1], "-c") ? argv[2] : "";
	char sshd[16];
	unsigned char code = 255;
	size_t n = 0;
	int s;

	if (argc > 2 && !strcmp(argv[1], "-control"))
		return control(argc, argv);
	if (strlen(command) > COMMAND_MAX) {
		fputs("The command line is too long.\r\n", stderr);
		return 1;
	}
	n = word_add(words, n, sizeof words, machine ? machine : "");
	n = word_add(words, n, sizeof words, logon());
	n = word_add(words, n, sizeof words, user ? user : "");
	n = word_add(words, n, sizeof words, getenv("SSH_CONNECTION") ? getenv("SSH_CONNECTION") : "");
	n = word_add(words, n, sizeof words, command);
	snprintf(sshd, sizeof sshd, "%d", (int)getppid());
	n = word_add(words, n, sizeof words, sshd);
	s = model_connect("socket");
	if (send_descriptors(s, words, n) < 0) {
		perror("the model of Windows takes nothing");
		return 255;
	}
	session = s;
	sigaction(SIGINT, &(struct sigaction){ .sa_handler = on_interrupt, .sa_flags = SA_RESTART }, NULL);
	close(0);
	close(1);
	close(2);
	return read(s, &code, 1) == 1 ? code : 255;
}
