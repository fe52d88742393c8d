/* A scene and its wording. */
#include "training/engine/scene.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include "base/nls.h"
#include "engine/plan/label.h"

void
scene_init(struct scene *s, const struct model *m)
{
	const struct node *n;
	int hypervisors = 0;
	*s = (struct scene){ 0 };
	for (int i = 0; i < SCENE_MACHINES; i++)
		s->machines[i] = (struct scene_machine){ .state = _("online"), .well = true };
	vec_each(n, &m->nodes)
		if (n->roles & ROLE_HYPERVISOR && hypervisors < SCENE_SERVER)
			str_put(s->machines[hypervisors++].name, NAME_SIZE, n->name);
		else if (n->roles & ROLE_STORAGE)
			str_put(s->machines[SCENE_SERVER].name, NAME_SIZE, n->name);
	str_put(s->vm, sizeof s->vm, m->vms.n ? m->vms.at[0].name : "");
}

void
scene_done(struct scene *s)
{
	struct scene_event *e;
	vec_each(e, &s->events)
		free(e->text);
	vec_free(&s->events);
	vec_free(&s->lost_ms);
}

int
scene_machine(const struct scene *s, const char *name)
{
	for (int i = 0; i < SCENE_MACHINES; i++)
		if (!strcmp(s->machines[i].name, name))
			return i;
	return SCENE_NOWHERE;
}

void
scene_event_add(struct scene *s, size_t at_s, const char *fmt, ...)
{
	char text[512];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	vec_push(&s->events, ((struct scene_event){ at_s, xstrdup(text) }));
}

bool
scene_answers(const struct scene *s)
{
	return !s->lost_ms.n || !s->lost_ms.at[s->lost_ms.n - 1];
}

int64_t
scene_downtime_ms(const struct scene *s)
{
	int64_t sum = 0;
	for (size_t i = 0; i < s->lost_ms.n; i++)
		sum += s->lost_ms.at[i];
	return sum;
}

void
scene_event_words(const struct scene_event *e, struct str *out)
{
	str_addf(out, "%2zu:%02zu  %s", e->at_s / 60, e->at_s % 60, e->text);
}

void
scene_client_words(const struct scene *s, struct str *out)
{
	CLEAN_STR time = STR_INIT(64);
	duration_add(&time, scene_downtime_ms(s));
	str_addf(out, scene_answers(s) ? _("%s answers. Downtime so far: %s.")
				       : _("%s is UNREACHABLE. Downtime so far: %s."),
		 s->vm, str_text(&time));
}

void
scene_words(const struct scene *s, struct str *out)
{
	for (int i = 0; i < SCENE_MACHINES; i++) {
		str_addf(out, _("%s: %s"), s->machines[i].name, s->machines[i].state);
		if (s->host == i)
			str_addf(out, ", VM %s", s->vm);
		str_addc(out, '\n');
	}
	scene_client_words(s, out);
}
