/* The fields of the status rows that several files read (docs/dev/status.md). The fields of any
 * other row are named in the file that reads it. */
#ifndef ENGINE_STATUS_ROW_FIELDS_H
#define ENGINE_STATUS_ROW_FIELDS_H

enum { NODE_ROW_NAME, NODE_ROW_STATE };
enum { LEFT_NODE, LEFT_VM };
enum { UNREACHED_REACH, UNREACHED_WHY, UNREACHED_SLOW, UNREACHED_NO_ROUTE, UNREACHED_FIELDS };
enum { SETTINGS_VM, SETTINGS_VERSION, SETTINGS_PAIRS };
enum {
	CHECKPOINT_VM, CHECKPOINT_STATE, CHECKPOINT_TIME, CHECKPOINT_BYTES, CHECKPOINT_RESERVE,
	CHECKPOINT_LARGEST, CHECKPOINT_CONSISTENCY, CHECKPOINT_LABEL,
};
/* The rows "boots" and "writes", and without the serial number "backing". */
enum { DRIVE_VM, DRIVE_TARGET, DRIVE_PATH, DRIVE_SERIAL };
/* The rows "trouble", "local" and "remark": a message of the step, and what it is about. */
enum { MESSAGE_ROW_ID, MESSAGE_ROW_SUBJECT };

#endif
