/* The SCSI answers a probe reads, from bytes to struct probe_lun. Knows no transport. The
 * bytes come from a stranger: every length in them is checked against what really came. */
#ifndef BACKENDS_SCSI_H
#define BACKENDS_SCSI_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <iscsi/scsi-lowlevel.h>
#include "engine/port/probe.h"

/* READ (16) of n bytes at a byte offset; both are whole blocks. */
struct scsi_task *scsi_read_task(const struct probe_lun *lun, uint64_t at, uint32_t n);

/* Parsers. false = too short to mean anything; the LUN is then left as it was. */
bool scsi_inquiry_parse(struct probe_lun *lun, struct scsi_task *task, bool *ret_is_disk);
bool scsi_capacity16_parse(struct probe_lun *lun, struct scsi_task *task);
bool scsi_capacity10_parse(struct probe_lun *lun, struct scsi_task *task);
bool scsi_pr_keys_parse(struct probe_pr *pr, struct scsi_task *task);
bool scsi_pr_holder_parse(struct probe_pr *pr, struct scsi_task *task);
bool scsi_pr_types_parse(struct probe_pr *pr, struct scsi_task *task);

/* libiscsi trusts the lengths inside these answers, so they are read here. */
bool scsi_pages_has(const unsigned char *p, size_t n, unsigned page);
bool scsi_serial_parse(struct probe_lun *lun, const unsigned char *p, size_t n);
bool scsi_names_parse(struct probe_lun *lun, const unsigned char *p, size_t n);
/* LUN numbers of REPORT LUNS into numbers[max]; returns how many there are (may be > max).
 * Numbers of addressing methods other than peripheral and flat are left out. */
size_t scsi_luns_parse(const unsigned char *p, size_t n, unsigned *numbers, size_t max);

/* Fills wwid and scsi_id from names[], vendor and product. */
void scsi_identity(struct probe_lun *lun);

#endif
