/* What the parts of the simulated cluster share: sim.c (what a node answers), simstate.c (what holds
 * on it), simmember.c (who is a member, who holds what) and simdrill.c (a VM that falls silent and
 * comes back). */
#ifndef BACKENDS_SIMINNER_H
#define BACKENDS_SIMINNER_H

#include "backends/sim/sim.h"
#include "backends/sim/simfault.h"
#include "backends/sim/simworld.h"
#include "engine/drill/drill.h"

/* The deed of a drill, once it is begun. */
struct sim_drill {
	const struct task *task;
	struct drill_args args;
	char owner[NAME_SIZE], dest[NAME_SIZE]; /* of the VM, before and after */
	bool begun, restored;
	/* How far the recovery has come, in a drill that crashes its node. */
	enum { CRASH_NONE, CRASH_UNFENCED, CRASH_FENCED, CRASH_VM_STARTED } crash;
	char crashed[16 * 1024]; /* the VMs that were on that node, each with a blank after it */
	int64_t begun_ms, restored_ms;
	int64_t stretch; /* this one's time, per mille of what [sim] says */
	const struct fault *fault;
};

/* A VM that does not answer for a while, because an action has moved or started it. */
struct sim_pause {
	const struct vm *vm;
	int64_t until_ms;
};

struct sim {
	struct loop *loop;
	const struct model *model;
	struct sim_world world;
	struct faults faults;
	char *state_path;
	VEC(struct sim_node *) nodes;
	struct sim_drill drill;
	uint64_t guest_number;
	VEC(struct sim_pause) pauses;
	VEC(uint64_t) rebooted; /* since the last preview: the hashes of those VMs' names */
	int64_t epoch_ms; /* the date at the loop's time 0; 0 = no event has needed it yet */
};

struct sim_node {
	struct transport base;
	struct sim *sim;
	const struct node *node; /* NULL = console */
	char name[NAME_SIZE];
	bool connected;
	char intent_key[NAME_SIZE]; /* of the record that this connection has brought */
	int64_t down_until_ms; /* while it restarts */
	VEC(struct exec *) execs;
};

struct exec {
	struct sim_node *on;
	struct exec_req req;
	size_t next;       /* check: the next task; apply: the next tick; watch: phases told, as bits */
	struct sim_job *job;
	const struct fault *fault;
	uint64_t timer;
	bool verifying, held;
};

/* One line of the node's output. */
void exec_say(struct exec *e, const char *fmt, ...) __attribute__((format(printf, 2, 3)));

/* "seven": of the VM, LUN or target that the task is about, or "-". */
const char *sim_object_name(const struct task *t);
/* Says for a task that floats whether this node is a quorate member and the owner. */
void sim_claims(struct exec *e, const struct task *here);

/* As sim_world_needs_hold(). In an adopted cluster, others have seen to every need. */
bool sim_needs_hold(const struct sim *s, const struct task *t);
/* Does the task hold? */
bool sim_holds(struct exec *e, const struct task *t);
/* True if it is a check of a VM that no file has yet. It must leave no trace in the world. */
bool sim_is_preview(const struct exec *e, const struct task *t);
/* Its apply begins, for what the cluster file says now. */
void sim_begun(struct sim *s, const struct task *t);
/* What the check of a task that is done finds: its return code, after the reason is printed. */
int sim_recheck(struct exec *e, const struct task *t);
/* Gives the reason if the task creates or starts a VM whose LUN no node reaches. */
bool sim_lacks_lun(struct exec *e, const struct task *t);
/* The job takes effect. Returns its code. */
int sim_job_finish(struct exec *e);

/* simvalues.c */
/* The task is now applied with the values of the cluster file. */
void simvalues_record(struct sim *s, const struct task *t);
/* True for a change that Hyper-V refuses, because the VM is running. */
bool simvalues_need_vm_off(struct sim *s, const struct task *t);
/* True if one of these parameters, separated by blanks, was applied with another value. */
bool simvalues_differ(struct sim *s, const struct task *t, const char *names);
/* Returns 0 if they have not changed since; otherwise as sim_recheck(). */
int simvalues_check(struct exec *e, const struct task *t);
/* One value of the task with this key, and the bytes of a VM's memory. NULL = not recorded. */
const char *simvalues_applied(const struct sim *s, const char *key, const char *name);
const char *simvalues_vm_memory(const struct sim *s, const char *vm);

void exec_end(struct exec *e, int status, const struct err *err);
void exec_after(struct exec *e, int64_t ms, loop_fn fn);
void sim_expand(const struct exec *e, const struct task *t, const char *text, size_t len,
		struct str *out);
/* These print the values and the reason of [sim]. */
void exec_values(struct exec *e, const struct task *t, bool holds);
void exec_reason(struct exec *e, const struct task *t);

/* simjobs.c */
enum sim_wait { SIM_WAIT_OVER, SIM_WAIT_LASTS, SIM_WAIT_CANCELLED };
/* For any job, before it does its work. */
enum sim_wait simjobs_guest_wait(struct exec *e);
/* Like simaction_check(), which it calls unless a job lasts. */
bool simjobs_check(struct exec *e, const struct task *t);
void simjobs_status(struct exec *e);
/* The kind of the job that lasts on this VM, as on a Linux node, or "". */
const char *simjobs_kind(const struct sim *s, const char *vm);
/* A task of bascule-backup begins on the VM. */
void simjobs_begin(struct sim *s, const char *vm, const char *task);
/* Stops this process until SIGCONT, and then reads the world again. */
void simjobs_suspend(struct sim *s);

/* simobstacle.c */
/* Prints the obstacles that this task's check reports. */
void simobstacle_status(struct exec *e);
void simobstacle_tell(struct exec *e, const struct task *t);
/* Stores the list of applied files, if the script brings one. */
void simobstacle_keep_history(struct exec *e);
/* True if the task has to evict a member that the cluster file lacks. */
bool simobstacle_evicts(const struct sim *s, const struct task *t);
/* Gives the reason if the step lists "guests" in `hands`, and a VM runs on this node. */
bool simobstacle_guest_refuses(struct exec *e, const struct task *t);
/* The id of a message if the cluster lacks the drill's network or fencing level, else NULL. */
const char *simobstacle_drill_lacks(const struct exec *e, const struct task *t);
void simobstacle_begun(struct sim *s, const struct task *t);
void simobstacle_undone(struct sim *s, const struct task *t);

/* simdisks.c */
/* True for the tasks that move or grow a VM's disks. They are checked once its LUN is mounted. */
bool simdisks_has(const struct task *t);
bool simdisks_mounted(const struct sim *s, const struct task *t);
int simdisks_check(struct exec *e, const struct task *t); /* as sim_recheck() */
/* The job of any task of a VM takes effect. */
void simdisks_finish(struct exec *e, const struct task *t);
/* The LUN that has the VM's disks, or else that of the cluster file. */
const char *simdisks_lun(const struct sim *s, const struct vm *vm);
uint64_t simdisks_bytes(const struct sim *s, const struct vm *vm);
uint64_t simdisks_used(const struct sim *s, const char *lun); /* bytes; an image counts as 0 */
#define SIM_FORCED_OFF "applied\tforce" /* lines of the VMs whose last action was a forced stop */
bool simdisks_has_saved_memory(const struct sim *s, const struct vm *vm);
bool simdisks_is_moving(const struct sim *s, const struct vm *vm);

/* simfolder.c. The tasks are named as in steps/node/python/folder.py. */
/* The id of the message with which a Linux node would refuse the task, or NULL. */
const char *simfolder_refusal(const struct sim *s, const struct vm *vm, const char *task);
/* "KIND<tab>TEXT" with which a job would fail instead, or NULL. The VM may be NULL. */
const char *simfolder_job_failure(const struct sim *s, const struct vm *vm, const char *task);
/* Gives that message as the reason, and then returns false. */
bool simfolder_admits(struct exec *e, const struct vm *vm, const char *task);
void simfolder_status(struct exec *e, const struct vm *vm);

/* simgate.c */
/* Reports each VM that the job may not stop, as the real gate does. True if there is one. */
bool simgate_refuses(struct exec *e);
/* Reports that the machine must restart, if the job's script would. */
void simgate_reboot(struct exec *e);
/* True for the jobs that drain a node before a restart and resume it afterwards. */
bool simgate_is_restart_job(const struct exec *e);

/* simmember.c */
/* It is restarting, powered off or silent. */
bool sim_is_lost(const struct sim *s, const struct node *node);
/* Carries out the faults "reinstalled NODE". */
void simmember_reinstall(struct sim *s);

/* simaction.c */
/* Prints the rows of an action's check. True if there is nothing to do. */
bool simaction_check(struct exec *e, const struct task *t);
void simaction_apply(struct exec *e);
/* What the check of any other step says about a stopped VM or a drained node. */
void simaction_remarks(struct exec *e, const struct task *t);
bool simaction_silences(const struct sim *s, const struct vm *vm);
/* What scripts call the VM. */
void sim_vm_id(const struct sim *s, const struct vm *vm, char out[PATH_SIZE]);
/* Logs the order of an action's apply, such as `add`, to start or stop the VM. False if the apply
 * is no part of an action. */
bool simaction_role_log(struct exec *e, const struct vm *vm, const char *action);
/* Adds an event line. at_ms is the loop's clock. */
void sim_event(struct sim *s, int64_t at_ms, const char *node, const char *kind, const char *text);

/* simupdate.c: the steps with "[sim] rows = update" */
bool simupdate_has(const struct task *t);
bool simupdate_check(struct exec *e, const struct task *t);
void simupdate_apply(struct exec *e, const struct task *t);
void simupdate_failed(struct exec *e, const struct task *t);
/* The row of a node's status that tells of an unfinished update. */
void simupdate_status(struct exec *e);

/* simadopt.c. False unless the script is the survey of `bascule adopt`. */
bool simadopt_answers(struct exec *e);

/* simbackup.c: "[sim] rows = backup" */
void simbackup_rows(struct exec *e);

/* simvmbackup.c: the steps of the chapter "backup", and the status rows of VM backups */
bool simvmbackup_check(struct exec *e, const struct task *t);
void simvmbackup_apply(struct exec *e, const struct task *t);
bool simvmbackup_is_installed(const struct exec *e);
/* A repository without backups gets incremental ones, unless the cluster file says otherwise. */
void simvmbackup_open(struct exec *e);
bool simvmbackup_is_incremental(const struct exec *e);
/* For a VM without a disk: whose backups it has. */
void simvmbackup_obstacle(struct exec *e, const char *vm);
/* The cluster is gone. To the next one, its backups are those of another cluster. */
void simvmbackup_disown(struct sim *s);
void simvmbackup_status(struct exec *e);

/* simrestore.c */
void simrestore_section_keep(struct sim *s, const struct vm *vm, const char *id);
/* A backup without such lines has the VM's current section. */
void simrestore_section(const struct sim *s, const char *vm, const char *id, struct vm *ret);
uint64_t simrestore_bytes(const struct vm *vm); /* of the disks that are backed up */
uint64_t simrestore_replaced_bytes(const struct sim *s, const char *vm);
uint64_t simrestore_spare_bytes(const struct sim *s, const struct lun *l);
void simrestore_preview(struct exec *e, const struct action_args *a);
void simrestore_advise(struct exec *e); /* the warnings of cluster/repository */
/* The days on which a backup has been due since the last one. */
long long simrestore_missed(const struct vm *vm, long long last_s);

/* simsnapshot.c */
bool simsnapshot_exists(const struct sim *s, const struct vm *vm);
bool simsnapshot_preview(struct exec *e, const struct task *t);
void simsnapshot_do(struct sim *s, const char *vm, const char *task, const char *reserve,
		    const char *label);
void simsnapshot_status(struct exec *e);

/* simstatus.c */
/* Prints what "[sim] rows" names. */
void simstatus_rows(struct exec *e, const struct task *t);

/* simcluster.c */
bool simstatus_quorate(const struct sim *s, const struct node *n);
/* The VMs of this node go to another one that can take them. */
void simstatus_evacuate(struct sim *s, const char *from);

/* simdrill.c */
/* True if this variant of a drill fences by reservation. */
bool simdrill_reserves(const struct sim *s, const char *variant);
/* Where the VM runs: the first hypervisor unless it has been moved. */
void simdrill_owner(const struct sim *s, const char *vm, char out[NAME_SIZE]);
void simdrill_values(struct exec *e, const struct task *t);
void simdrill_job_begun(struct exec *e);
void simdrill_job_over(struct exec *e, int code);
void simdrill_watch(struct exec *e);
void simdrill_audit(struct exec *e);

#endif
