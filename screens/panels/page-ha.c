/* Panel 11: a VM that boots from an ISO image gets a way to its installer. */
#include "screens/panels/page.h"

#include <string.h>
#include "base/nls.h"
#include "engine/view/viewmap.h"
#include "screens/cockpit/screen.h"

/* An installer may answer a ping, so only the person knows when the installation is over. */
static const struct vm *
vm_installing(const struct chapters *s)
{
	const struct map_vm *v;

	if (panel_word(s, s->page) > VIEW_OK || panel_is_busy(s) || !wizard_verdict(s->w))
		return NULL;
	vec_each(v, &s->w->map->vms)
		if (*v->vm->install && strcmp(v->vm->install, "done") && v->started == TELL_YES)
			return v->vm;
	return NULL;
}

static void
screen_press(struct chapters *s)
{
	screen_cockpit_offer(s->w, vm_installing(s)->name, "screen");
}

static void
eject_press(struct chapters *s)
{
	screen_cockpit_offer(s->w, vm_installing(s)->name, "eject");
}

static bool
page_buttons(struct chapters *s, enum panel_focus which, struct page_button *ret)
{
	if (!vm_installing(s) || s->settings.draft)
		return false;
	if (which == ON_NEXT)
		*ret = (struct page_button){
			_("Screen"), _("Enter shows how to open the VM's screen. F8 comes back."),
			screen_press,
		};
	else if (which == ON_MIDDLE)
		*ret = (struct page_button){
			_("Eject"), _("Enter ejects the ISO image. Finish the installation first."),
			eject_press,
		};
	return ret->press;
}

static bool
page_summary(struct chapters *s, struct page_lines *out)
{
	const struct vm *vm = vm_installing(s);

	if (!vm || s->settings.draft)
		return false;
	CLEANUP(freep) char *text = xasprintf(
		_("%s is running, with its ISO image. Install its system on its screen, then eject "
		  "the image."), vm->name);

	page_say(out, ROLE_TEXT, text);
	return true;
}

const struct page_type page_ha = {
	.id = "ha",
	.button = page_buttons,
	.say = page_summary,
};
