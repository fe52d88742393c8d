/* Direct, asynchronous I/O for the test machine, as QEMU's io="native" makes it.
 *
 *	load read|write|durable FILE BYTES DEPTH MS   prints the requests a second
 *	load neighbour FILE                           prints the longest write in ms
 *	load stamp FILE FIRST                         prints each confirmed batch's number
 *	load lost FILE FIRST LAST                     prints how many of those writes are lost
 *	load guest FILE FIRST                         like stamp, as the first program of a VM
 *
 * neighbour and stamp run until /run/stop exists.
 */
#define _GNU_SOURCE
#include <err.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { BLOCK = 4096, BATCH = 32, WORDS = BLOCK / sizeof(long), MIB = 1 << 20 };

static _Alignas(BLOCK) long buffer[MIB / sizeof(long)];
static aio_context_t context;
static int file;
static long file_bytes;

static double
now_ms(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (double)t.tv_sec * 1e3 + (double)t.tv_nsec / 1e6;
}

/* Small requests are scattered, and visit every block in turn. Large ones are sequential. */
static long
request_offset(long number, long bytes)
{
	return number * (bytes == BLOCK ? 1237 : 1) % (file_bytes / bytes) * bytes;
}

static void
request_send(int command, long number, long bytes)
{
	struct iocb request = {
		.aio_fildes = file,
		.aio_lio_opcode = command,
		.aio_buf = (unsigned long)buffer,
		.aio_nbytes = bytes,
		.aio_data = bytes,
		.aio_offset = request_offset(number, bytes),
	};

	if (syscall(SYS_io_submit, context, 1, (struct iocb *[]){ &request }) != 1)
		err(1, "io_submit");
}

static void
request_wait(void)
{
	struct io_event event;

	if (syscall(SYS_io_getevents, context, 1, 1, &event, NULL) != 1 ||
	    event.res != (long)event.data)
		errx(1, "a request has failed");
}

static void
rate_print(int command, long bytes, long depth, long duration_ms)
{
	double began = now_ms();
	long sent = 0;

	while (sent < depth)
		request_send(command, sent++, bytes);
	for (long done = 0; done < sent; done++) {
		request_wait();
		if (now_ms() - began < (double)duration_ms)
			request_send(command, sent++, bytes);
	}
	printf("%.0f\n", (double)sent * 1e3 / (now_ms() - began));
}

static void
longest_print(void)
{
	const struct timespec think_time = { .tv_nsec = 7000000 }; /* keeps this load light */
	double longest = 0;

	for (long n = 0; access("/run/stop", F_OK); n++) {
		double began = now_ms();

		request_send(IOCB_CMD_PWRITE, n, BLOCK);
		request_wait();
		if (now_ms() - began > longest)
			longest = now_ms() - began;
		nanosleep(&think_time, NULL);
	}
	printf("%.1f\n", longest);
}

/* A guest's flush becomes fdatasync. */
static void
stamps_write(long batch)
{
	for (; access("/run/stop", F_OK); batch++) {
		for (int i = 0; i < WORDS; i++)
			buffer[i] = batch;
		for (int i = 0; i < BATCH; i++)
			request_send(IOCB_CMD_PWRITE, batch * BATCH + i, BLOCK);
		for (int i = 0; i < BATCH; i++)
			request_wait();
		if (fdatasync(file))
			err(1, "fdatasync");
		dprintf(STDOUT_FILENO, "%ld\n", batch);
	}
}

/* The demo guest's kernel has no asynchronous I/O. */
static _Noreturn void
guest_run(const char *disk, long batch)
{
	if (mount("dev", "/dev", "devtmpfs", 0, "") || (file = open(disk, O_RDWR | O_DIRECT)) < 0)
		err(1, "%s", disk);
	file_bytes = lseek(file, 0, SEEK_END);
	for (;; batch++) {
		for (int i = 0; i < WORDS; i++)
			buffer[i] = batch;
		for (long n = batch * BATCH; n < (batch + 1) * BATCH; n++)
			if (pwrite(file, buffer, BLOCK, request_offset(n, BLOCK)) != BLOCK)
				err(1, "pwrite");
		if (fdatasync(file))
			err(1, "fdatasync");
		dprintf(STDOUT_FILENO, "%ld\n", batch);
	}
}

/* A later batch may have overwritten a block. */
static void
lost_print(long first, long last)
{
	long lost = 0;

	for (long n = first * BATCH; n < (last + 1) * BATCH; n++) {
		request_send(IOCB_CMD_PREAD, n, BLOCK);
		request_wait();
		lost += buffer[0] < n / BATCH || buffer[WORDS - 1] < n / BATCH;
	}
	printf("%ld\n", lost);
}

int
main(int argc, char **argv)
{
	long n[3] = { 0 };

	if (argc < 3 || argc > 6)
		errx(2, "usage: load MODE FILE [NUMBER...]");
	for (int i = 3; i < argc; i++)
		n[i - 3] = strtol(argv[i], NULL, 10);
	if (!strcmp(argv[1], "guest"))
		guest_run(argv[2], n[0]);
	file = open(argv[2], O_RDWR | O_DIRECT | (strcmp(argv[1], "durable") ? 0 : O_DSYNC));
	if (file < 0 || syscall(SYS_io_setup, BATCH, &context))
		err(1, "%s", argv[2]);
	file_bytes = lseek(file, 0, SEEK_END);
	memset(buffer, 1, sizeof buffer);
	if (!strcmp(argv[1], "neighbour"))
		longest_print();
	else if (!strcmp(argv[1], "stamp"))
		stamps_write(n[0]);
	else if (!strcmp(argv[1], "lost"))
		lost_print(n[0], n[1]);
	else
		rate_print(strcmp(argv[1], "read") ? IOCB_CMD_PWRITE : IOCB_CMD_PREAD, n[0], n[1],
			   n[2]);
	return 0;
}
