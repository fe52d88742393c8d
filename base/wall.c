/* The date: the system's, or one that goes with a loop. */
#include "base/wall.h"

#include <stdio.h>
#include <time.h>

#include "base/loop.h"

static struct {
	const struct loop *loop;
	int64_t start_s, from_ms;
} wall;

static int64_t
wall_now_ms(void)
{
	struct timespec t;

	if (wall.loop)
		return wall.start_s * 1000 + loop_now_ms(wall.loop) - wall.from_ms;
	clock_gettime(CLOCK_REALTIME, &t);
	return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

int64_t
wall_now(void)
{
	return wall_now_ms() / 1000;
}

void
wall_stamp(char ret[WALL_STAMP_SIZE])
{
	int64_t now_ms = wall_now_ms();
	time_t now = (time_t)(now_ms / 1000);
	struct tm tm;
	size_t n;

	gmtime_r(&now, &tm);
	n = strftime(ret, WALL_STAMP_SIZE, "%Y-%m-%dT%H:%M:%S", &tm);
	(void)snprintf(ret + n, WALL_STAMP_SIZE - n, ".%03dZ", (int)(now_ms % 1000));
}

void
wall_follow(const struct loop *l, int64_t start_s)
{
	wall.loop = l;
	wall.start_s = start_s;
	wall.from_ms = l ? loop_now_ms(l) : 0;
}

void
wall_local(char ret[WALL_STAMP_SIZE], int64_t seconds)
{
	time_t at = (time_t)seconds;
	struct tm tm;

	if (!localtime_r(&at, &tm) || !strftime(ret, WALL_STAMP_SIZE, "%Y-%m-%d %H:%M", &tm))
		*ret = '\0';
}
