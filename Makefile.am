# One Makefile for the whole tree. Each file is listed in the nearest Makemodule.am, sorted by
# name, with paths from the top.

# config.h comes first in every unit, so that no file can forget it.
AM_CPPFLAGS = -include $(top_builddir)/config.h -I$(top_srcdir) \
	-DNCURSES_NOMACROS -DNCURSES_WIDECHAR=1 -DGCC_PRINTF \
	-DPKGDATADIR='"$(pkgdatadir)"' -DPKGLIBEXECDIR='"$(pkglibexecdir)"' \
	-DLOCALEDIR='"$(localedir)"'
AM_CFLAGS = $(STD_CFLAGS) $(WARN_CFLAGS) $(HARDEN_CFLAGS) -pthread $(NCURSES_CFLAGS) \
	$(LIBSSH_CFLAGS) $(LIBISCSI_CFLAGS) $(LIBVIRT_CFLAGS) $(INIH_CFLAGS) \
	$(SQLITE_CFLAGS) $(JANSSON_CFLAGS) $(BLKID_CFLAGS) $(ZLIB_CFLAGS) $(NETTLE_CFLAGS) $(UTF8PROC_CFLAGS)
ARFLAGS = cr
AM_LDFLAGS = $(HARDEN_LDFLAGS) -pthread

# ---- the layers ---------------------------------------------------------------------

# A library a room. Each list stands from the top to the bottom: a room calls only those behind it.
engine_libs = libengine-report.a libengine-view.a libengine-action.a \
	libengine-incident.a libengine-status.a libengine-journal.a libengine-drill.a libengine-run.a libengine-failover.a \
	libengine-survey.a libengine-plan.a libengine-port.a libengine-model.a
backends_libs = libbackends.a libbackends-sim.a libbackends-lab.a libbackends-ssh.a \
	libbackends-iscsi.a libbackends-file.a libbackends-watch.a
front_libs = libscreens.a libscreens-linear.a libwizard.a libwizard-cockpit.a libcli.a
training_libs = libtraining-screens.a libtraining-linear.a libtraining-shared.a \
	libtraining-cli.a libtraining-file.a libtraining-engine.a
noinst_LIBRARIES = $(training_libs) $(front_libs) $(backends_libs) libtui.a $(engine_libs) libbase.a
# The libraries that the rooms call. A program needs base_needs for libbase.a alone.
base_needs = $(JANSSON_LIBS) $(NETTLE_LIBS) $(UTF8PROC_LIBS)
backends_needs = $(LIBSSH_LIBS) $(LIBISCSI_LIBS) $(INIH_LIBS) $(BLKID_LIBS) $(ZLIB_LIBS)
outside_libs = $(NCURSES_LIBS) $(backends_needs) $(SQLITE_LIBS) $(base_needs)

TRANSLATED = bascule.c
pkglibexec_PROGRAMS =
include $(srcdir)/base/Makemodule.am
include $(srcdir)/engine/action/Makemodule.am
include $(srcdir)/engine/drill/Makemodule.am
include $(srcdir)/engine/failover/Makemodule.am
include $(srcdir)/engine/incident/Makemodule.am
include $(srcdir)/engine/journal/Makemodule.am
include $(srcdir)/engine/model/Makemodule.am
include $(srcdir)/engine/plan/Makemodule.am
include $(srcdir)/engine/port/Makemodule.am
include $(srcdir)/engine/report/Makemodule.am
include $(srcdir)/engine/run/Makemodule.am
include $(srcdir)/engine/status/Makemodule.am
include $(srcdir)/engine/survey/Makemodule.am
include $(srcdir)/engine/view/Makemodule.am
include $(srcdir)/backends/Makemodule.am
include $(srcdir)/backends/file/Makemodule.am
include $(srcdir)/backends/iscsi/Makemodule.am
include $(srcdir)/backends/lab/Makemodule.am
include $(srcdir)/backends/sim/Makemodule.am
include $(srcdir)/backends/ssh/Makemodule.am
include $(srcdir)/backends/watch/Makemodule.am
include $(srcdir)/tui/Makemodule.am
include $(srcdir)/cli/Makemodule.am
include $(srcdir)/wizard/Makemodule.am
include $(srcdir)/wizard/cockpit/Makemodule.am
include $(srcdir)/screens/Makemodule.am
include $(srcdir)/screens/linear/Makemodule.am
include $(srcdir)/training/cli/Makemodule.am
include $(srcdir)/training/engine/Makemodule.am
include $(srcdir)/training/file/Makemodule.am
include $(srcdir)/training/linear/Makemodule.am
include $(srcdir)/training/screens/Makemodule.am
include $(srcdir)/training/shared/Makemodule.am

bin_PROGRAMS = bascule
bascule_LDADD = $(training_libs) $(front_libs) $(backends_libs) libtui.a $(engine_libs) libbase.a $(outside_libs)

# The commit, for `--version`: of a clone, or of a tree that was packed between two releases.
bascule.$(OBJEXT): revision.h
revision.h: FORCE
	@rev=`cat $(srcdir)/REVISION 2>/dev/null`; \
	if test -e $(srcdir)/.git; then \
		rev=`git -C $(srcdir) describe --always --match 'v$(VERSION)' 2>/dev/null`; fi; \
	test "$$rev" != 'v$(VERSION)' || rev=; \
	line="#define REVISION \"$$rev\""; \
	echo "$$line" | cmp -s - $@ || echo "$$line" >$@
FORCE:

# ---- data: whole folders, so that a step stays one folder ---------------------------
# The model of Windows (lab/winmodel) is for tests: it stays in the tree. etc/systemd has its own list.

DATA_DIRS = steps exercises lab etc

install-data-hook:
	INSTALL="$(INSTALL)" $(SHELL) "$(srcdir)/packaging/data.sh" install "$(srcdir)" \
		"$(DESTDIR)$(pkgdatadir)" $(DATA_DIRS)

uninstall-hook:
	$(SHELL) "$(srcdir)/packaging/data.sh" uninstall "$(srcdir)" "$(DESTDIR)$(pkgdatadir)" $(DATA_DIRS)

# Not by EXTRA_DIST, which would take the links of a build tree for the folders.
dist-hook: revision.h
	for dir in $(DATA_DIRS); do \
		test ! -d "$(srcdir)/$$dir" || cp -pR "$(srcdir)/$$dir" "$(distdir)" || exit 1; \
	done; \
	(cd "$(srcdir)" && find tests $(TEST_PRODUCTS) -prune -o -type f -print | tar cf - -T -) | \
		tar xf - -C "$(distdir)" && \
	$(MKDIR_P) "$(distdir)/man" && cp -pR "$(srcdir)/man/pictures" "$(distdir)/man" && \
	cp -pR "$(srcdir)/debian" "$(srcdir)/docs" "$(distdir)" && \
	chmod -R u+w "$(distdir)" && cd "$(distdir)/lab/winmodel" && rm -rf winsh *.o .deps .dirstamp
	sed -n 's/^#define REVISION "\(..*\)"$$/\1/p' revision.h >"$(distdir)/REVISION"

# A build tree of its own finds its data beside the program as well.
all-local: $(CATALOGUES)
	@test -f bascule.c || for dir in $(DATA_DIRS); do \
		test -L $$dir || $(LN_S) "$(abs_top_srcdir)/$$dir" $$dir; done

distclean-local:
	@for dir in $(DATA_DIRS); do test ! -L $$dir || rm -f $$dir; done

# ---- what else a release holds -------------------------------------------------------

EXTRA_DIST = .ci/run .clang-format .editorconfig CONTRIBUTING.md HACKING.md LICENSE NEWS.md \
	README README.md SECURITY.md bootstrap packaging/data.sh packaging/unlisted-files.txt
CLEANFILES = revision.h

include $(srcdir)/etc/systemd/Makemodule.am
include $(srcdir)/po/Makemodule.am
include $(srcdir)/man/Makemodule.am
include $(srcdir)/tests/Makemodule.am
