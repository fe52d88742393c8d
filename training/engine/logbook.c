/* Reads and writes the trainee's logbook. */
#include "training/engine/logbook.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>
#include "base/nls.h"
#include "base/paths.h"
#include "base/str.h"
#include "base/wall.h"

const char logbook_name[] = "exercises/results";

static char *
logbook_path(struct err *err)
{
	CLEANUP(freep) char *folder = paths_state("exercises", err);
	return folder ? xasprintf("%s%s", folder, strrchr(logbook_name, '/')) : NULL;
}

/* Names that the program gives out: nothing else comes into a report. */
static bool
word_is_good(const char *word)
{
	return strlen(word) < 256 &&
	       !word[strspn(word, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				  "0123456789-_.,:")];
}

/* Nothing in it but printable ASCII and tabs. */
static bool
is_plain(const char *line)
{
	while (*line == '\t' || (*line >= ' ' && *line <= '~'))
		line++;
	return !*line;
}

static bool
event_parse(char *line, struct logbook_event *e)
{
	uint64_t at;
	const char *time = strsep(&line, "\t");
	*e = (struct logbook_event){ .exercise = strsep(&line, "\t"), .what = strsep(&line, "\t") };
	if (!e->what || !str_to_u64(time, &at) || at > INT64_MAX || !word_is_good(e->exercise) ||
	    !word_is_good(e->what))
		return false;
	e->at = (int64_t)at;
	for (size_t i = 0; i < LOGBOOK_ARGS; i++) {
		const char *arg = strsep(&line, "\t");
		e->args[i] = arg ? arg : "";
		if (!word_is_good(e->args[i]))
			return false;
	}
	return !line;
}

int
logbook_parse(struct logbook *b, char *take_text, bool strict, struct err *err)
{
	char *rest = take_text, *line;
	*b = (struct logbook){ .text = take_text };
	for (int number = 1; rest && (line = strsep(&rest, "\n")); number++) {
		struct logbook_event e;
		if (!*line)
			continue;
		bool foul = !is_plain(line);
		if (event_parse(line, &e)) {
			vec_push(&b->events, e);
		} else if (strict && foul) {
			vec_free(&b->events);
			return err_set(err, E_INPUT,
				       _("line %d is not a valid logbook entry"), number);
		}
	}
	return 0;
}

int
logbook_read(struct logbook *b, struct err *err)
{
	CLEAN_STR text = STR_INIT(LOGBOOK_MAX);
	CLEANUP(freep) char *path = logbook_path(err);
	*b = (struct logbook){ 0 };
	if (!path)
		return err->code;
	int code = file_read(path, &text, err);
	if (code == -ENOENT) {
		*err = (struct err){ 0 };
		return 0;
	}
	if (!code && text.len)
		code = logbook_parse(b, str_steal(&text), false, err);
	if (code) {
		err_prefix(err, "%s", path);
		err_hint(err, _("Move the file away to restart the exercises from the beginning."));
	}
	return code;
}

void
logbook_done(struct logbook *b)
{
	vec_free(&b->events);
	free(b->text);
	b->text = NULL;
}

int
logbook_write(const char *exercise, const char *what, const char *const *args, struct err *err)
{
	CLEAN_STR line = STR_INIT(4096);
	CLEANUP(freep) char *path = logbook_path(err);
	if (!path)
		return err->code;
	/* the line before may have been cut off */
	str_addf(&line, "\n%lld\t%s\t%s", (long long)wall_now(), exercise, what);
	for (; args && *args; args++)
		str_addf(&line, "\t%s", *args);
	str_addc(&line, '\n');
	/* One write a line: two terminals of one trainee never mix theirs. */
	int fd = open(path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0600);
	bool written = fd >= 0 && write(fd, line.s, line.len) == (ssize_t)line.len;
	int code = written ? 0 : err_sys(err, errno, _("cannot write '%s'"), path);
	if (fd >= 0)
		close(fd);
	return code;
}

void
logbook_escape(const char *text, struct str *out)
{
	for (; *text; text++)
		if (*text == ' ')
			str_addc(out, ',');
		else if (*text != ',' && *text != '_' && word_is_good((char[]){ *text, '\0' }))
			str_addc(out, *text);
		else
			str_addf(out, "_%02x", (unsigned char)*text);
}

void
logbook_unescape(const char *word, struct str *out)
{
	for (; *word; word++)
		if (*word == '_' && word[1] && word[2]) {
			str_addc(out, (char)strtol((char[]){ word[1], word[2], '\0' }, NULL, 16));
			word += 2;
		} else {
			str_addc(out, *word == ',' ? ' ' : *word);
		}
}

/* ---- what follows from it ---- */

/* Logbooks up to 0.3.0 have no "solved" after a prediction that was missed. */
static bool
is_predicted(const struct exercise *ex, const struct progress *p)
{
	for (size_t i = 0; i < ex->asks.n; i++)
		if (!p->given[i])
			return false;
	return ex->kind == EXERCISE_PREDICT;
}

static void
answer_take(const struct exercise *ex, const struct logbook_event *e, struct progress *p)
{
	const struct exercise_ask *a = exercise_ask(ex, e->args[LOGGED_QUESTION]);
	p->tries++;
	if (!a)
		return; /* the exercise has changed since */
	unsigned bit = 1u << (a - ex->asks.at);
	if (ex->kind == EXERCISE_PREDICT && !(p->answered & bit) &&
	    strcmp(e->args[LOGGED_MARK], "right"))
		p->missed |= bit;
	p->answered |= bit;
	p->given[a - ex->asks.at] = e->args[LOGGED_ANSWER];
	p->marks[a - ex->asks.at] = e->args[LOGGED_MARK];
	if (!p->solved && !strcmp(e->what, "answer") && is_predicted(ex, p))
		p->solved = e->at;
}

static void
reset_take(const struct exercise *ex, struct progress *p)
{
	bool tried = p->shown;
	for (size_t i = 0; i < ASKS_MAX; i++)
		tried |= p->given[i] != NULL;
	p->round += tried && ex->kind == EXERCISE_PREDICT;
	p->solved = 0;
	p->hints = 0;
	p->looks = 0;
	p->mended = p->shown = false;
	memset(p->given, 0, sizeof p->given);
	memset(p->marks, 0, sizeof p->marks);
}

static void
event_take(const struct exercise *ex, const struct logbook_event *e, bool exam, struct progress *p)
{
	uint64_t n = 0;
	str_to_u64(e->args[LOGGED_NUMBER], &n);
	if (!strcmp(e->what, "reset"))
		reset_take(ex, p);
	else if (!strcmp(e->what, exam ? "paper" : "answer"))
		answer_take(ex, e, p);
	else if (!strcmp(e->what, "hint"))
		p->hints = n > p->hints && n <= HINTS_MAX ? (unsigned)n : p->hints;
	else if (!strcmp(e->what, "look") && n < 64)
		p->looks |= UINT64_C(1) << n;
	else if (!strcmp(e->what, "check") || !strcmp(e->what, "machines"))
		p->mended = !strcmp(e->args[LOGGED_MARK], "right");
	else if (!strcmp(e->what, "solved"))
		p->solved = p->solved ? p->solved : e->at;
	else if (!strcmp(e->what, "shown"))
		p->shown |= !p->solved;
	if (!p->ever_solved && p->hints > p->hints_seen)
		p->hints_seen = p->hints;
	p->solution_seen |= p->shown && !p->ever_solved;
	p->ever_solved |= p->solved > 0;
	p->checks += !strcmp(e->what, "check");
	if (!p->began)
		p->began = e->at;
	p->last = e->at;
}

void
progress_read(const struct logbook *b, const struct exercise *ex, bool exam, struct progress *ret)
{
	const struct logbook_event *e;
	*ret = (struct progress){ 0 };
	vec_each(e, &b->events) {
		bool paper = !strcmp(e->what, "paper");
		if (exam && !strcmp(e->what, "exam"))
			*ret = (struct progress){ 0 };
		else if (!strcmp(e->exercise, ex->id) && paper == exam)
			event_take(ex, e, exam, ret);
	}
}

bool
progress_earned(const struct progress *p)
{
	return p->solved && !p->solution_seen && !p->missed;
}

const char *
progress_state(const struct progress *p)
{
	if (p->solution_seen)
		return p->solved && !p->shown ? _("solved after the solution") : _("solution seen");
	if (p->solved)
		return p->missed ? _("done, prediction missed") : _("solved");
	return _("in progress");
}

void
progress_words(const struct progress *p, struct str *out)
{
	if (!p->began)
		return;
	str_add(out, progress_state(p));
	if (p->hints_seen)
		str_addf(out, P_(", %u hint", ", %u hints", p->hints_seen), p->hints_seen);
	if (p->tries)
		str_addf(out, P_(", %u answer", ", %u answers", p->tries), p->tries);
	if (p->checks)
		str_addf(out, P_(", %u check", ", %u checks", p->checks), p->checks);
}
