/* Panel 10: a VM from an image or an ISO, and the room that the VMs need. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "base/text.h"
#include "engine/action/newvm.h"
#include "engine/view/panel-facts.h"
#include "tui/gauge.h"
#include "wizard/vmdraft.h"
#include "wizard/vmsources.h"
#include "wizard/wizardcockpit.h"

enum { BAR = 8, ROOM_ROWS = 3 };

#define NEW_VM "+"
#define NO_VM "no-vm"

struct choices {
	VEC(char *) ids, labels; /* each with a final NULL */
};

struct vm_page {
	struct vm_draft draft;
	struct vm_sources sources;
	struct choices vms, offers, luns;
	bool searched;
	bool types_path;       /* although the path may be one of the list */
	char shown[NAME_SIZE]; /* outlasts a save */
};

extern const struct page_type page_vm;

enum { ROW_VM, ROW_SOURCE, ROW_KEYS };
static const char *const keys[] = {
	"image", "install", "export", "domain", "name", "memory", "processors", "disk", "lun",
	"address", "user", "ssh_key",
};

static struct vm_page *
page_of(struct chapters *s)
{
	return page_state(s, &page_vm);
}

/* ---- the lists ---- */

static void
choices_clear(struct choices *c)
{
	for (size_t i = 0; i < c->ids.n; i++) {
		free(c->ids.at[i]);
		free(c->labels.at[i]);
	}
	vec_free(&c->ids);
	vec_free(&c->labels);
}

static void
choice_add(struct choices *c, const char *id, const char *label)
{
	vec_push(&c->ids, xstrdup(id));
	vec_push(&c->labels, xstrdup(label));
}

static void
choices_give(struct choices *c, struct form_field *f)
{
	vec_push(&c->ids, NULL);
	vec_push(&c->labels, NULL);
	f->choices = (const char *const *)c->ids.at;
	f->choice_labels = (const char *const *)c->labels.at;
}

static struct form_field *
row_of(struct chapters *s, const char *key)
{
	size_t i = 0;

	while (strcmp(keys[i], key) != 0)
		i++;
	return &s->fields[ROW_KEYS + i];
}

static void
lists_make(struct chapters *s)
{
	struct vm_page *p = page_of(s);
	const struct model *m = vm_draft_model(&p->draft);
	const struct vm *shown = vm_draft_vm(&p->draft), *vm;
	const struct vm_source *one;
	const struct lun *l;

	choices_clear(&p->vms);
	vec_each(vm, &m->vms)
		choice_add(&p->vms, vm->name, vm->name);
	choice_add(&p->vms, NEW_VM, _("New VM"));
	choices_give(&p->vms, &s->fields[ROW_VM]);

	choices_clear(&p->offers);
	choice_add(&p->offers, NO_VM, m->vms.n > !!shown ? _("Leave this VM out") : _("No VM yet"));
	vec_each(one, &p->sources.all)
		choice_add(&p->offers, vm_source_id(one), one->label);
	if (!strcmp(p->draft.source, "domain"))
		choice_add(&p->offers, "domain", _(field_in(SECTION_VM, "domain")->label));
	choices_give(&p->offers, &s->fields[ROW_SOURCE]);

	choices_clear(&p->luns);
	vec_each(l, &m->luns)
		if (newvm_fits_lun(m, shown, l))
			choice_add(&p->luns, l->name, l->name);
	choices_give(&p->luns, row_of(s, "lun"));
}

static void
edited(struct chapters *s)
{
	struct vm_page *p = page_of(s);

	str_put(p->shown, sizeof p->shown, p->draft.name);
	lists_make(s);
}

static void
form_renew(struct chapters *s)
{
	edited(s);
	form_reload(&s->form);
	form_propose(&s->form, 0);
}

/* ---- the fields ---- */

static void
vm_get(const struct form_field *f, struct str *out)
{
	const char *name = page_of(f->object)->draft.name;

	str_add(out, *name ? name : NEW_VM);
}

static int
vm_set(const struct form_field *f, const char *id, struct err *err)
{
	struct vm_page *p = page_of(f->object);
	const char *key = vm_draft_mistake(&p->draft, err);

	if (key) {
		err_set(err, E_INPUT, _("'%s' is not complete yet: see %s"), p->draft.name,
			_(field_in(SECTION_VM, *key ? key : "name")->label));
		return E_INPUT;
	}
	CLEANUP(freep) char *name = xstrdup(strcmp(id, NEW_VM) ? id : "");

	vm_draft_show(&p->draft, name);
	p->types_path = false;
	form_renew(f->object);
	return 0;
}

static bool
vm_when(const struct form_field *f)
{
	return vm_draft_model(&page_of(f->object)->draft)->vms.n;
}

/* NULL if the source is typed. */
static const struct vm_source *
source_listed(const struct vm_page *p)
{
	CLEAN_STR path = STR_INIT(PATH_SIZE);
	const struct vm_source *one;

	if (*p->draft.source)
		vm_draft_get(&p->draft, field_in(SECTION_VM, p->draft.source), &path);
	vec_each(one, &p->sources.all)
		if (!strcmp(one->key, p->draft.source) && !strcmp(one->path, str_text(&path)) &&
		    (!*one->key || (*one->path && !p->types_path)))
			return one;
	return NULL;
}

static void
source_get(const struct form_field *f, struct str *out)
{
	const struct vm_page *p = page_of(f->object);
	const struct vm_source *one = source_listed(p);

	str_add(out, !*p->draft.name ? NO_VM : one ? vm_source_id(one) : p->draft.source);
}

/* The file's name, without its folders or "admin:". */
static const char *
source_brief(const struct form_field *f)
{
	const struct vm_source *one = source_listed(page_of(f->object));

	if (!one || !*one->path)
		return NULL;
	const char *name = one->path + strlen(one->path);

	while (name > one->path && !strchr("/\\:", name[-1]))
		name--;
	return *name ? name : NULL;
}

static int
source_set(const struct form_field *f, const char *id, struct err *err)
{
	struct vm_page *p = page_of(f->object);
	CLEAN_STR now = STR_INIT(PATH_SIZE);
	const struct vm_source *one, *chosen = NULL;

	source_get(f, &now);
	if (!strcmp(id, str_text(&now)))
		return 0;
	vec_each(one, &p->sources.all)
		chosen = strcmp(vm_source_id(one), id) ? chosen : one;
	if (!chosen && strcmp(id, NO_VM) != 0)
		return err_set(err, E_INPUT, _("cannot select '%s' on this screen"), id);
	int code = chosen ? vm_draft_source_set(&p->draft, chosen->key, chosen->path, err)
			  : vm_draft_remove(&p->draft, err);

	p->types_path = chosen && !*chosen->path;
	form_renew(f->object);
	return code;
}

/* The path of a VM that exists says what it was made from. */
static bool
source_when(const struct form_field *f)
{
	return !f->read_only || !*page_of(f->object)->draft.source;
}

static void
key_get(const struct form_field *f, struct str *out)
{
	vm_draft_get(&page_of(f->object)->draft, f->data, out);
}

static int
key_set(const struct form_field *f, const char *text, struct err *err)
{
	struct chapters *s = f->object;
	struct vm_page *p = page_of(s);

	if (vm_draft_set(&p->draft, f->data, text, err))
		return E_INPUT;
	if (!strcmp(f->id, p->draft.source) || !strcmp(f->id, "user"))
		form_renew(s);
	else
		edited(s);
	return 0;
}

static bool
key_when(const struct form_field *f)
{
	struct chapters *s = f->object;
	const struct vm_page *p = page_of(s);
	const struct model *m = vm_draft_model(&p->draft);
	const struct vm *vm = vm_draft_vm(&p->draft);
	const struct field *field = f->data;
	CLEAN_STR value = STR_INIT(PATH_SIZE);

	if (!vm || (field->when && !field->when(m, vm)))
		return false;
	if (word_in("image install export domain", f->id))
		return !strcmp(f->id, p->draft.source) && (f->read_only || !source_listed(p));
	key_get(f, &value);
	if (f->read_only && (!value.len || !strcmp(f->id, "name")))
		return false;
	if (word_in("user ssh_key", f->id))
		return word_in("image export", p->draft.source) && !*vm->cloud_init;
	if (word_in("processors disk", f->id))
		return *p->draft.source || m->cluster.platform == PLATFORM_HYPERV || value.len;
	return strcmp(f->id, "lun") != 0 || p->luns.ids.n > 2;
}

static const char *
key_help(const struct field *f)
{
	if (!strcmp(f->key, "address"))
		return _("The guest's address on the LAN. A cloud image with a user gets it.");
	if (word_in("image install export", f->key))
		return _("Its path on a node, or admin:PATH for a file on this computer.");
	if (!strcmp(f->key, "user"))
		return _("The account that cloud-init creates, with sudo. Empty: none.");
	return _(f->help);
}

static size_t
page_open(struct chapters *s)
{
	struct vm_page *p = page_of(s);
	size_t n = ROW_KEYS;

	chapter_settings_init(&s->settings, s->w, chapters_chapter(s)->chapter);
	vm_draft_init(&p->draft, &s->settings, p->shown);
	vm_sources_init(&p->sources, s->w);
	p->searched = p->types_path = false;
	s->fields[ROW_VM] = (struct form_field){
		.id = "vm", .label = _("VM"), .type = FORM_CHOICE, .object = s,
		.help = _("Shows another VM of the cluster file, or begins a new one."),
		.get = vm_get, .set = vm_set, .when = vm_when,
	};
	s->fields[ROW_SOURCE] = (struct form_field){
		.id = "source", .label = _("Source"), .type = FORM_CHOICE, .object = s,
		.help = _("Enter lists the images on the nodes and on this computer."),
		.get = source_get, .set = source_set, .when = source_when,
		.brief = source_brief, .onward = true,
	};
	for (size_t i = 0; i < sizeof keys / sizeof *keys; i++) {
		const struct field *f = field_in(SECTION_VM, keys[i]);

		s->fields[n++] = (struct form_field){
			.id = keys[i], .label = f->title ? _("Name") : _(f->label),
			.help = key_help(f),
			.type = strcmp(keys[i], "lun") ? FORM_TEXT : FORM_CHOICE,
			.required = word_in("image install export name memory", keys[i]),
			.max_bytes = PANEL_TEXT_BYTES, .object = s, .data = f,
			.get = key_get, .set = key_set, .when = key_when,
		};
	}
	lists_make(s);
	return n;
}

static void
page_close(struct chapters *s)
{
	struct vm_page *p = page_of(s);

	vm_draft_done(&p->draft);
	vm_sources_done(&p->sources);
	choices_clear(&p->vms);
	choices_clear(&p->offers);
	choices_clear(&p->luns);
}

/* An open list keeps pointing at its entry. */
static void
searched(struct wizard *w, void *ctx)
{
	struct chapters *s = ctx;
	const struct choices *offers = &page_of(s)->offers;
	bool open = s->form.open && s->form.focus == ROW_SOURCE;
	CLEANUP(freep) char *picked = open ? xstrdup(offers->ids.at[s->form.pick]) : NULL;

	lists_make(s);
	for (size_t i = 0; picked && offers->ids.at[i]; i++)
		if (!strcmp(offers->ids.at[i], picked))
			s->form.pick = (int)i;
	app_refresh(w->app);
}

static void
page_update(struct chapters *s, bool locked)
{
	struct vm_page *p = page_of(s);

	vm_draft_measure(&p->draft, wizard_verdict(s->w));
	for (size_t i = ROW_KEYS; i < s->form.nfields; i++)
		s->fields[i].read_only = locked || !vm_draft_is_open(&p->draft, s->fields[i].data);
	s->fields[ROW_SOURCE].read_only = row_of(s, "name")->read_only;
	s->fields[ROW_VM].read_only = panel_is_busy(s);
	for (size_t i = ROW_SOURCE; !locked && !s->w->running && i < s->form.nfields; i++)
		s->fields[i].locked = *p->draft.saved_name
					      ? _("Values in use are locked. e edits the file.")
					      : _("Locked until every machine has answered.");
	if (p->searched || s->w->running || s->w->searching ||
	    s->fields[ROW_SOURCE].read_only || (*p->draft.name && s->focus != ON_FORM))
		return;
	p->searched = true;
	vm_sources_search(&p->sources, searched, s);
}

static bool
page_commit(struct chapters *s, bool whole)
{
	struct err err = { 0 };
	const char *key = vm_draft_mistake(&page_of(s)->draft, &err);

	(void)whole;
	if (!key)
		return true;
	if (!*key || !key_when(row_of(s, key)))
		key = "source";
	form_set_mistake(&s->form, key, err.what, *err.hint ? err.hint : NULL);
	form_focus_on(&s->form, key);
	return false;
}

static const char *
page_hint(struct chapters *s)
{
	const struct vm_sources *sources = &page_of(s)->sources;

	if (s->focus != ON_FORM || s->form.focus != ROW_SOURCE)
		return NULL;
	if (sources->search)
		return _("Looking for ISO and disk images on the nodes.");
	return sources->note.len ? sources->note.s : NULL;
}

/* ---- room ---- */

/* The facts take the place of the room, once the VM has its own. */
static bool
facts_fill(struct chapters *s, struct facts *ret)
{
	*ret = (struct facts){ 0 };
	if (!*page_of(s)->draft.saved_name || !row_of(s, "memory")->read_only)
		return false;
	facts_of_chapter(ret, s->w->view, wizard_verdict(s->w), chapters_chapter(s)->chapter);
	return true;
}

static int
table_rows(struct chapters *s, int w)
{
	CLEANUP(facts_done) struct facts facts;

	(void)w;
	if (facts_fill(s, &facts))
		return (int)facts.rows.n + 1;
	return *page_of(s)->draft.name ? ROOM_ROWS : 0;
}

static void
share_paint(const struct area *a, int y, int x, const char *label, uint64_t used, uint64_t total)
{
	CLEAN_STR part = STR_INIT(64), whole = STR_INIT(64), text = STR_INIT(256);

	status_amount_add(&part, used);
	status_amount_add(&whole, total);
	paint_clip(a, y, 0, x - 1, ROLE_DIM, label, CLIP_END);
	if (!total) {
		paint_clip(a, y, x, a->w - x, ROLE_DIM, _("not checked"), CLIP_END);
		return;
	}
	if (!used) {
		paint_clip(a, y, x, a->w - x, ROLE_TEXT, str_text(&whole), CLIP_END);
		return;
	}
	str_addf(&text, _("%s of %s"), str_text(&part), str_text(&whole));
	paint_gauge(a, y, x, BAR, gauge_role(used, total, used > total),
		    (long)((used > total ? total : used) >> 20), (long)(total >> 20));
	paint_clip(a, y, x + BAR + 1, a->w - x - BAR - 1, used > total ? ROLE_WARN : ROLE_TEXT,
		   str_text(&text), CLIP_END);
}

static void
table_paint(struct chapters *s, const struct area *a)
{
	const struct vm_draft *d = &page_of(s)->draft;
	const struct vm_room room = vm_draft_room(d);
	CLEANUP(freep) char *lun = xasprintf("%s %s", _("LUN"), vm_draft_vm(d)->lun);
	const char *memory = _("Failover memory");
	int x = text_width(memory) + 1;
	CLEANUP(facts_done) struct facts facts;

	if (facts_fill(s, &facts)) {
		page_facts_paint(s->w->view, &facts, a);
		return;
	}
	page_section_paint(a, _("Room"));
	share_paint(a, 1, x, lun, room.disks, room.lun);
	share_paint(a, 2, x, memory, room.memory, room.node);
}

/* ---- the summary ---- */

static bool
page_summary(struct chapters *s, struct page_lines *out)
{
	const struct vm_draft *d = &page_of(s)->draft;
	CLEAN_STR text = STR_INIT(PANEL_TEXT_BYTES), size = STR_INIT(64);

	if (!*d->name && !s->fields[ROW_SOURCE].read_only) {
		page_say(out, ROLE_TEXT,
			 vm_draft_model(d)->vms.n
				 ? _("Choose the source of the VM.")
				 : _("No VM yet. Up chooses its source: an image or an ISO."));
		return true;
	}
	if (!*d->name || panel_trouble(s) || row_of(s, "name")->read_only)
		return false;
	uint64_t upload = vm_draft_room(d).upload;

	status_amount_add(&size, upload);
	if (upload)
		str_addf(&text, _("The build uploads %s, and creates %s."), size.s, d->name);
	else
		str_addf(&text, _("The build creates %s."), d->name);
	page_say(out, ROLE_TEXT, str_text(&text));
	return true;
}

const struct page_type page_vm = {
	.id = "vm",
	.size = sizeof(struct vm_page),
	.open = page_open,
	.close = page_close,
	.update = page_update,
	.commit = page_commit,
	.hint = page_hint,
	.table_rows = table_rows,
	.table_paint = table_paint,
	.say = page_summary,
};
