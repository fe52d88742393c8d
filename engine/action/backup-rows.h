/* The fields of the rows of backup jobs and previews that several files read
 * (docs/dev/backups.md). */
#ifndef ENGINE_ACTION_BACKUP_ROWS_H
#define ENGINE_ACTION_BACKUP_ROWS_H

/* A row "ok" of backup/list. That of a new backup has the bytes that it has added in the place of
 * the state, and ends there. */
enum {
	BACKUP_ID, BACKUP_TIME, BACKUP_DRILLED, BACKUP_CONSISTENCY, BACKUP_BYTES, BACKUP_MEMORY,
	BACKUP_LABEL, BACKUP_STATE, BACKUP_ORIGIN, BACKUP_VM,
};
enum { BACKUP_ADDED_BYTES = BACKUP_STATE };

/* The row "ok" of a job that has replaced the disks. The definition is "restored" or "kept". */
enum { COMMITTED_FOLDER, COMMITTED_DEFINITION };

/* The row "folder" of backup/preview, and without its state that of backup/snapshot. */
enum { FOLDER_PATH, FOLDER_STATE };

/* The row "room": the bytes that the LUN lacks. */
enum { ROOM_LACKS_FOR_COPY, ROOM_LACKS_AFTER_DELETING };

#endif
