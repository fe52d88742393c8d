/* Scripted faults of the simulated world: one a line, "WHAT WHERE [VERB [NTH]]" or
 * "says WHERE MESSAGE ARGUMENT…". "resiliency SECONDS" sets a timer of a Hyper-V cluster. */
#ifndef BACKENDS_SIMFAULT_H
#define BACKENDS_SIMFAULT_H

#include "base/vec.h"
#include "engine/plan/plan.h"

enum fault_kind {
	FAULT_FAIL,    /* the verb ends with code 1 */
	FAULT_UNKNOWN, /* likewise with code 5: could not tell */
	FAULT_SILENT,  /* the node never answers; the deadline passes */
	FAULT_REFUSE,  /* the node refuses connections */
	FAULT_LOST,    /* the link breaks in the middle; a job that was begun goes on and succeeds */
	FAULT_DIE,     /* the job is killed from outside */
	FAULT_FORGE,   /* lines that look like the engine's, with a wrong nonce, and escape sequences */
	FAULT_FLOOD,   /* eight megabytes of output */
	FAULT_FOREIGN, /* the object's content is somebody else's */
	FAULT_CRASH,   /* the console is ended as by kill -9 */
	FAULT_APART,   /* the node is no quorate member */
	FAULT_MOVE,    /* another node holds the object from then on */
	FAULT_TWICE,   /* two nodes say that they hold it; of a drill: the VM is started twice */
	FAULT_UNREADY, /* an entry condition of a drill does not hold */
	FAULT_UNFENCED, /* the node that a drill took away is never fenced */
	FAULT_FORGET,  /* the guest loses a number that it had acknowledged */
	FAULT_GONE,    /* the machine restarts by itself in the middle of the job, which has done nothing */
	FAULT_SAYS,    /* the check says that it does not hold, with this message of its step */
	FAULT_STOPS,   /* the job's write to the CIB would restart every VM that was not named */
	FAULT_REBOOT,  /* the job asks for a restart of its machine */
	FAULT_PAUSE,   /* the console is suspended before the check, until SIGCONT */
	FAULT_HOLD,    /* likewise while it waits for a guest or a copy, whose job goes on */
	FAULT_REINSTALLED, /* the node has died, and an empty machine has its address. This lasts */
};

struct fault {
	enum fault_kind kind;
	char where[256];  /* a node's name or a task's key */
	int verb;         /* -1 = any */
	unsigned nth;     /* 0 = always, else only that time */
	unsigned seen;
	char says[256];   /* "id argument …" */
	int line;
};

struct faults {
	VEC(struct fault) all;
	uint64_t resiliency_s; /* ResiliencyDefaultPeriod; 0 = the default */
};

/* 0, or E_INPUT with file and line. */
int faults_read(struct faults *f, const char *path, struct err *err);
/* The same of a text, which is changed; name: what a mistake is told with. */
int faults_scan(struct faults *f, const char *name, char *text, struct err *err);
/* Whether each of them can strike at all: 0, or E_INPUT with the line. */
int faults_check(const char *path, const struct model *m, const struct catalog *c, struct err *err);
void faults_done(struct faults *f);
/* The fault that strikes now, counted; NULL = none. task may be NULL: then only nodes match. */
const struct fault *faults_strike(struct faults *f, const struct task *t, const char *node,
				  enum verb verb);
/* Does a fault put foreign data on this LUN? Counts nothing. */
bool faults_fill_lun(const struct faults *f, const struct lun *l);
/* Would this node refuse or not answer a check now? Counts nothing. */
bool faults_silence(const struct faults *f, const char *node);

#endif
