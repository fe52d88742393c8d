# One flat Makefile. A new .c file is one line in its folder's list, sorted by name.

# config.h comes first in every unit, so that no file can forget it.
AM_CPPFLAGS = -include $(top_builddir)/config.h -I$(top_srcdir) \
	-DNCURSES_NOMACROS -DNCURSES_WIDECHAR=1 -DGCC_PRINTF \
	-DPKGDATADIR='"$(pkgdatadir)"' -DPKGLIBEXECDIR='"$(pkglibexecdir)"' \
	-DLOCALEDIR='"$(localedir)"'
AM_CFLAGS = $(STD_CFLAGS) $(WARN_CFLAGS) $(HARDEN_CFLAGS) -pthread $(NCURSES_CFLAGS) \
	$(LIBSSH_CFLAGS) $(LIBISCSI_CFLAGS) $(LIBVIRT_CFLAGS) $(INIH_CFLAGS) \
	$(SQLITE_CFLAGS) $(JANSSON_CFLAGS) $(BLKID_CFLAGS) $(ZLIB_CFLAGS)
ARFLAGS = cr
AM_LDFLAGS = $(HARDEN_LDFLAGS) -pthread

# ---- the layers ---------------------------------------------------------------------

# A library a room. Each list stands from the top to the bottom: a room calls only those behind it.
engine_libs = libengine-exercise.a libengine-report.a libengine-view.a libengine-action.a \
	libengine-status.a libengine-journal.a libengine-drill.a libengine-run.a libengine-failover.a \
	libengine-survey.a libengine-plan.a libengine-port.a libengine-model.a
backends_libs = libbackends.a libbackends-sim.a libbackends-lab.a libbackends-ssh.a \
	libbackends-iscsi.a libbackends-file.a libbackends-watch.a
front_libs = libscreens.a liblinear.a libwizard.a libcli.a
noinst_LIBRARIES = $(front_libs) $(backends_libs) libtui.a $(engine_libs) libbase.a

libbase_a_SOURCES = \
	base/accents.c \
	base/alloc.c base/alloc.h \
	base/dial.c base/dial.h \
	base/err.c base/err.h \
	base/json.c base/json.h \
	base/lazy.c base/lazy.h \
	base/loop.c base/loop.h \
	base/loopback.c base/loopback.h \
	base/nls.c base/nls.h \
	base/notes.c base/notes.h \
	base/paths.c base/paths.h \
	base/pidfd.h \
	base/proc.c base/proc.h \
	base/proctree.c base/proctree.h \
	base/redact.c base/redact.h \
	base/resolve.c base/resolve.h \
	base/sha256.c base/sha256.h \
	base/str.c base/str.h \
	base/text.c base/text.h \
	base/vec.h \
	base/wall.c base/wall.h

libengine_model_a_SOURCES = \
	engine/model/address.c engine/model/address.h \
	engine/model/agent.c engine/model/agent.h \
	engine/model/backup.c engine/model/backup.h \
	engine/model/difference.c engine/model/difference.h \
	engine/model/domain.c engine/model/domain.h \
	engine/model/edit.c engine/model/edit.h \
	engine/model/editadd.c \
	engine/model/editnic.c \
	engine/model/editremove.c \
	engine/model/fence.c engine/model/fence.h \
	engine/model/fencepreset.c engine/model/fencepreset.h \
	engine/model/field.c engine/model/field.h \
	engine/model/fieldcheck.c engine/model/fieldcheck.h \
	engine/model/fieldguide.c engine/model/fieldguide.h \
	engine/model/folders.c engine/model/folders.h \
	engine/model/hardware.c engine/model/hardware.h \
	engine/model/hyperv.c engine/model/hyperv.h \
	engine/model/items.c \
	engine/model/model.c engine/model/model.h \
	engine/model/names.c engine/model/names.h \
	engine/model/netdev.c engine/model/netdev.h \
	engine/model/networks.c engine/model/networks.h \
	engine/model/nic.c \
	engine/model/renumber.c engine/model/renumber.h \
	engine/model/section.c \
	engine/model/sense.c engine/model/sense.h \
	engine/model/setting.c engine/model/setting.h \
	engine/model/source.c engine/model/source.h \
	engine/model/stops.c engine/model/stops.h \
	engine/model/target.c engine/model/target.h engine/model/targetcheck.c \
	engine/model/timers.c engine/model/timers.h \
	engine/model/twin.c engine/model/twin.h \
	engine/model/typed.c engine/model/typed.h \
	engine/model/upload.c engine/model/upload.h \
	engine/model/validate.c \
	engine/model/vmsection.c engine/model/vmsection.h \
	engine/model/warnings.c engine/model/warnings.h \
	engine/model/wish.c engine/model/wish.h

libengine_port_a_SOURCES = \
	engine/port/ask.c engine/port/ask.h \
	engine/port/guest.c engine/port/guest.h \
	engine/port/lab.h \
	engine/port/ping.h \
	engine/port/probe.c engine/port/probe.h \
	engine/port/services.h \
	engine/port/transport.h \
	engine/port/virt.h \
	engine/port/wincheck.c engine/port/wincheck.h

libengine_plan_a_SOURCES = \
	engine/plan/actionargs.c engine/plan/actionargs.h \
	engine/plan/checktext.c engine/plan/checktext.h \
	engine/plan/commandfilter.c engine/plan/commandfilter.h \
	engine/plan/commands.c engine/plan/commands.h \
	engine/plan/commandtext.c engine/plan/commandtext.h \
	engine/plan/commandvalue.c engine/plan/commandvalue.h \
	engine/plan/compose.c engine/plan/compose.h \
	engine/plan/composememo.c engine/plan/composememo.h \
	engine/plan/composeparam.c engine/plan/composeparam.h \
	engine/plan/composepreview.c \
	engine/plan/console.c engine/plan/console.h \
	engine/plan/demoguest.c engine/plan/demoguest.h \
	engine/plan/estimate.c engine/plan/estimate.h \
	engine/plan/history.c engine/plan/history.h \
	engine/plan/initiators.c engine/plan/initiators.h \
	engine/plan/label.c engine/plan/label.h \
	engine/plan/library.c engine/plan/library.h \
	engine/plan/limit.c engine/plan/limit.h \
	engine/plan/marker.c engine/plan/marker.h \
	engine/plan/param.c engine/plan/param.h \
	engine/plan/paramhyperv.c engine/plan/paramhyperv.h \
	engine/plan/paramnetwork.c engine/plan/paramnetwork.h \
	engine/plan/paramtable.c engine/plan/paramtable.h \
	engine/plan/plan.c engine/plan/plan.h \
	engine/plan/planfact.c \
	engine/plan/planorder.c \
	engine/plan/planpriv.h \
	engine/plan/plansecret.c \
	engine/plan/planselect.c \
	engine/plan/step.c engine/plan/step.h \
	engine/plan/values.c engine/plan/values.h

libengine_survey_a_SOURCES = \
	engine/survey/adopt.c engine/survey/adopt.h \
	engine/survey/discovery.c engine/survey/discovery.h \
	engine/survey/discoveryfile.c \
	engine/survey/discoveryhost.c \
	engine/survey/discoveryportal.c \
	engine/survey/discoverypriv.h \
	engine/survey/discoveryquery.c \
	engine/survey/findings.c engine/survey/findings.h \
	engine/survey/founddisks.c \
	engine/survey/foundoffers.c engine/survey/foundoffers.h \
	engine/survey/layout.c engine/survey/layout.h \
	engine/survey/proposal.c engine/survey/proposal.h \
	engine/survey/proposalnodes.c \
	engine/survey/proposalpriv.h \
	engine/survey/proposalstorage.c

libengine_failover_a_SOURCES = \
	engine/failover/failover.h \
	engine/failover/parts.c engine/failover/parts.h \
	engine/failover/place.c \
	engine/failover/quorum.c \
	engine/failover/state.c \
	engine/failover/times.c \
	engine/failover/verdict.c

libengine_run_a_SOURCES = \
	engine/run/admission.c engine/run/admission.h \
	engine/run/afresh.c engine/run/afresh.h \
	engine/run/agenda.c engine/run/agenda.h \
	engine/run/announce.c engine/run/announce.h \
	engine/run/answer.c engine/run/answer.h \
	engine/run/consent.c engine/run/consent.h \
	engine/run/demosend.c engine/run/demosend.h \
	engine/run/event.h \
	engine/run/gate.c engine/run/gate.h \
	engine/run/guard.c engine/run/guard.h \
	engine/run/hold.c engine/run/hold.h \
	engine/run/lending.c engine/run/lending.h \
	engine/run/life.c engine/run/life.h \
	engine/run/link.c engine/run/link.h \
	engine/run/linkpool.c engine/run/linkpool.h \
	engine/run/lookback.c engine/run/lookback.h \
	engine/run/lunprobe.c engine/run/lunprobe.h \
	engine/run/native.h \
	engine/run/nativerun.c engine/run/nativerun.h \
	engine/run/place.c engine/run/place.h \
	engine/run/progress.c engine/run/progress.h \
	engine/run/question.c engine/run/question.h \
	engine/run/ranlog.c engine/run/ranlog.h \
	engine/run/readiness.c engine/run/readiness.h \
	engine/run/refusal.c engine/run/refusal.h \
	engine/run/remote.c engine/run/remote.h \
	engine/run/reply.c engine/run/reply.h \
	engine/run/request.c engine/run/request.h \
	engine/run/restart.c engine/run/restart.h \
	engine/run/run.c engine/run/run.h \
	engine/run/runpriv.h \
	engine/run/runsecret.c engine/run/runsecret.h \
	engine/run/schedule.c engine/run/schedule.h \
	engine/run/undo.c engine/run/undo.h \
	engine/run/uploadfiles.c engine/run/uploadfiles.h \
	engine/run/uploadrun.c engine/run/uploadrun.h \
	engine/run/uploadshell.c engine/run/uploadshell.h \
	engine/run/whatifcheck.c engine/run/whatifcheck.h

libengine_drill_a_SOURCES = \
	engine/drill/downtime.c engine/drill/downtime.h \
	engine/drill/drill.c engine/drill/drill.h \
	engine/drill/drillafter.c \
	engine/drill/drillentry.c \
	engine/drill/drilloperator.c \
	engine/drill/drillpriv.h \
	engine/drill/drillrequest.c \
	engine/drill/drillstate.c \
	engine/drill/drillverdict.c \
	engine/drill/drillvictim.c engine/drill/drillvictim.h \
	engine/drill/drillvirt.c \
	engine/drill/measure.c engine/drill/measure.h

libengine_journal_a_SOURCES = \
	engine/journal/applied.c engine/journal/applied.h \
	engine/journal/edits.c engine/journal/edits.h \
	engine/journal/home.c engine/journal/home.h \
	engine/journal/journal.c engine/journal/journal.h \
	engine/journal/journaldrill.c engine/journal/journaldrill.h \
	engine/journal/journalera.c \
	engine/journal/journalerror.c \
	engine/journal/journalkeep.c \
	engine/journal/journalopen.c \
	engine/journal/journalpriv.h \
	engine/journal/journalread.c \
	engine/journal/libsqlite.c engine/journal/libsqlite.h \
	engine/journal/lock.c \
	engine/journal/recent.c engine/journal/recent.h \
	engine/journal/slowness.c \
	engine/journal/workspace.c engine/journal/workspace.h

libengine_status_a_SOURCES = \
	engine/status/absence.c \
	engine/status/backupcause.c \
	engine/status/backups.c \
	engine/status/comparison.c engine/status/comparison.h \
	engine/status/devices.c \
	engine/status/disks.c \
	engine/status/fit.c \
	engine/status/guests.c \
	engine/status/incident.c engine/status/incident.h \
	engine/status/incidentcause.c \
	engine/status/incidentfacts.c \
	engine/status/incidentgroup.c \
	engine/status/incidentown.c \
	engine/status/incidenttext.c \
	engine/status/intent.c engine/status/intent.h \
	engine/status/job.c engine/status/job.h \
	engine/status/judge.c \
	engine/status/load.c engine/status/load.h \
	engine/status/loss.c \
	engine/status/program.h \
	engine/status/reading.h \
	engine/status/pending.c \
	engine/status/program.c \
	engine/status/releases.c \
	engine/status/routes.c engine/status/routes.h \
	engine/status/rows.c \
	engine/status/snapshots.c \
	engine/status/status.c engine/status/status.h \
	engine/status/steprun.c engine/status/steprun.h \
	engine/status/storage.c \
	engine/status/text.c \
	engine/status/trouble.c \
	engine/status/updates.c

libengine_action_a_SOURCES = \
	engine/action/abandon.c \
	engine/action/action.h \
	engine/action/admit.c engine/action/admit.h \
	engine/action/backup.c engine/action/backup.h \
	engine/action/bystanders.c engine/action/bystanders.h \
	engine/action/cluster-repository.c \
	engine/action/cluster-shutdown.c \
	engine/action/cluster-startup.c \
	engine/action/conflicts.c engine/action/conflicts.h \
	engine/action/deadline.c engine/action/deadline.h \
	engine/action/dialogue.c engine/action/dialogue.h \
	engine/action/display.c engine/action/display.h \
	engine/action/effect.c engine/action/effect.h \
	engine/action/filechange.c engine/action/filechange.h \
	engine/action/flow.c engine/action/flow.h \
	engine/action/flowchange.c engine/action/flowchange.h \
	engine/action/flowintent.c engine/action/flowintent.h \
	engine/action/flowrun.c engine/action/flowrun.h \
	engine/action/foldertask.h \
	engine/action/history.c engine/action/history.h \
	engine/action/losses.c engine/action/losses.h \
	engine/action/newvm.c engine/action/newvm.h \
	engine/action/foldertask.c \
	engine/action/node-alone.c \
	engine/action/node-drain.c \
	engine/action/node-replace.c \
	engine/action/node-resume.c \
	engine/action/proposal.c \
	engine/action/request.c \
	engine/action/table.c \
	engine/action/unlisted.c engine/action/unlisted.h \
	engine/action/update.c engine/action/update.h \
	engine/action/updateplan.c \
	engine/action/updatetext.c \
	engine/action/vm-add.c \
	engine/action/vm-backup.c \
	engine/action/vm-cancel.c \
	engine/action/vm-cdrom.c \
	engine/action/vm-clone.c \
	engine/action/vm-move.c \
	engine/action/vm-remove.c \
	engine/action/vm-restart.c \
	engine/action/vm-restore.c \
	engine/action/vm-restore-drill.c \
	engine/action/vm-restore-files.c \
	engine/action/vm-restore-new.c \
	engine/action/vm-restore-replaced.c \
	engine/action/vm-snapshot.c engine/action/snapshot.h \
	engine/action/vm-start.c \
	engine/action/vm-stop.c \
	engine/action/vmconsole.c engine/action/vmconsole.h

libengine_view_a_SOURCES = \
	engine/view/advice.c engine/view/advice.h \
	engine/view/drilllines.c engine/view/drilllines.h \
	engine/view/drilloffer.c engine/view/drilloffer.h \
	engine/view/drilltable.c engine/view/drilltable.h \
	engine/view/exampletext.c engine/view/exampletext.h \
	engine/view/explain.c engine/view/explain.h \
	engine/view/forecast.c engine/view/forecast.h \
	engine/view/forecasttext.c \
	engine/view/lines.c engine/view/lines.h \
	engine/view/linesnews.c \
	engine/view/linespriv.h \
	engine/view/linesprogress.c \
	engine/view/lunseen.c engine/view/lunseen.h \
	engine/view/nassheet.c engine/view/nassheet.h \
	engine/view/nasticks.c \
	engine/view/panel.c engine/view/panel.h \
	engine/view/panelpriv.h \
	engine/view/panelrows.c \
	engine/view/past.c engine/view/past.h \
	engine/view/review-notes.c engine/view/review-notes.h \
	engine/view/statuspage.c engine/view/statuspage.h \
	engine/view/unreachable.c engine/view/unreachable.h \
	engine/view/view.c engine/view/view.h \
	engine/view/viewcommands.c engine/view/viewcommands.h \
	engine/view/viewlun.c \
	engine/view/viewmap.c engine/view/viewmap.h \
	engine/view/viewpriv.h \
	engine/view/viewtask.c \
	engine/view/wording.c engine/view/wording.h

libengine_report_a_SOURCES = \
	engine/report/report.c engine/report/report.h \
	engine/report/reportdrill.c \
	engine/report/reporthtml.c \
	engine/report/reportjson.c \
	engine/report/reportout.h \
	engine/report/reportsave.c \
	engine/report/reportstyle.c \
	engine/report/reportvalues.c

libengine_exercise_a_SOURCES = \
	engine/exercise/build.c engine/exercise/build.h \
	engine/exercise/candidates.c engine/exercise/candidates.h \
	engine/exercise/classout.c \
	engine/exercise/classroom.c engine/exercise/classroom.h \
	engine/exercise/classwall.c \
	engine/exercise/course.c engine/exercise/course.h \
	engine/exercise/exam.c engine/exercise/exam.h \
	engine/exercise/exercise.c engine/exercise/exercise.h \
	engine/exercise/goal.c engine/exercise/goal.h \
	engine/exercise/judge.c engine/exercise/judge.h \
	engine/exercise/lesson.c engine/exercise/lesson.h \
	engine/exercise/logbook.c engine/exercise/logbook.h \
	engine/exercise/native.c \
	engine/exercise/practice.c engine/exercise/practice.h \
	engine/exercise/prepare.c engine/exercise/prepare.h \
	engine/exercise/prove.c engine/exercise/prove.h \
	engine/exercise/provelab.c \
	engine/exercise/quantity.c engine/exercise/quantity.h \
	engine/exercise/replay.c engine/exercise/replay.h \
	engine/exercise/sandbox.c engine/exercise/sandbox.h \
	engine/exercise/sandboxhyperv.c \
	engine/exercise/sandboxlinux.c \
	engine/exercise/sandboxpriv.h \
	engine/exercise/scene.c engine/exercise/scene.h \
	engine/exercise/sheet.c engine/exercise/sheet.h \
	engine/exercise/stage.c engine/exercise/stage.h \
	engine/exercise/stagelab.c \
	engine/exercise/stageplay.c \
	engine/exercise/stagepriv.h \
	engine/exercise/stagerun.c \
	engine/exercise/tutor.c engine/exercise/tutor.h \
	engine/exercise/typed.c engine/exercise/typed.h \
	engine/exercise/work.c engine/exercise/work.h \
	engine/exercise/workaction.c \
	engine/exercise/workgoal.c

libbackends_file_a_SOURCES = \
	backends/file/catalog.c backends/file/catalog.h \
	backends/file/exercisecause.c \
	backends/file/exercisecheck.c \
	backends/file/exercisefile.c backends/file/exercisefile.h \
	backends/file/exercisepage.c \
	backends/file/exerciseplatform.c \
	backends/file/exercisepriv.c backends/file/exercisepriv.h \
	backends/file/exercisetool.c \
	backends/file/exercisetyped.c \
	backends/file/ini.c backends/file/ini.h \
	backends/file/inventory.c backends/file/inventory.h \
	backends/file/merge.c \
	backends/file/rewrite.c \
	backends/file/spelling.c backends/file/spelling.h \
	backends/file/stepfile.c backends/file/stepfile.h \
	backends/file/stepsim.c

libbackends_iscsi_a_SOURCES = \
	backends/iscsi/iscsi.c backends/iscsi/iscsi.h \
	backends/iscsi/iscsierror.c backends/iscsi/iscsierror.h \
	backends/iscsi/libiscsi.c backends/iscsi/libiscsi.h \
	backends/iscsi/lunscan.c backends/iscsi/lunscan.h \
	backends/iscsi/portalscan.c backends/iscsi/portalscan.h \
	backends/iscsi/prtrial.c backends/iscsi/prtrial.h \
	backends/iscsi/reach.c backends/iscsi/reach.h \
	backends/iscsi/redirect.c backends/iscsi/redirect.h \
	backends/iscsi/scsi.c backends/iscsi/scsi.h \
	backends/iscsi/signature.c backends/iscsi/signature.h

libbackends_lab_a_SOURCES = \
	backends/lab/access.c backends/lab/access.h \
	backends/lab/buildtext.c backends/lab/buildtext.h \
	backends/lab/checkpoint.c backends/lab/checkpoint.h \
	backends/lab/image.c backends/lab/image.h \
	backends/lab/lab.c \
	backends/lab/labops.c backends/lab/labops.h \
	backends/lab/labpriv.h \
	backends/lab/machine.c backends/lab/machine.h \
	backends/lab/power.c backends/lab/power.h \
	backends/lab/qmp.c backends/lab/qmp.h \
	backends/lab/segment.c backends/lab/segment.h \
	backends/lab/site.c backends/lab/site.h \
	backends/lab/start.c backends/lab/start.h \
	backends/lab/tool.c backends/lab/tool.h \
	backends/lab/winlab.c backends/lab/winlab.h \
	backends/lab/wires.c backends/lab/wires.h

libbackends_sim_a_SOURCES = \
	backends/sim/sim.c backends/sim/sim.h \
	backends/sim/simaction.c \
	backends/sim/simbackup.c \
	backends/sim/simcluster.c backends/sim/simcluster.h \
	backends/sim/simdisks.c \
	backends/sim/simdrill.c \
	backends/sim/simfault.c backends/sim/simfault.h \
	backends/sim/simgate.c \
	backends/sim/simguest.c backends/sim/simguest.h \
	backends/sim/simjobs.c \
	backends/sim/siminner.h \
	backends/sim/simintent.c backends/sim/simintent.h \
	backends/sim/simload.c backends/sim/simload.h \
	backends/sim/simlog.c backends/sim/simlog.h \
	backends/sim/simmember.c \
	backends/sim/simobstacle.c \
	backends/sim/simrestore.c \
	backends/sim/simsite.c backends/sim/simsite.h \
	backends/sim/simsnapshot.c \
	backends/sim/simstate.c \
	backends/sim/simstatus.c \
	backends/sim/simtext.c \
	backends/sim/simupdate.c \
	backends/sim/simvalues.c \
	backends/sim/simversions.c backends/sim/simversions.h \
	backends/sim/simvmbackup.c \
	backends/sim/simworld.c backends/sim/simworld.h

libbackends_ssh_a_SOURCES = \
	backends/ssh/clixml.c backends/ssh/clixml.h \
	backends/ssh/hostkey.c \
	backends/ssh/libssh.c backends/ssh/libssh.h \
	backends/ssh/powershell.c backends/ssh/powershell.h \
	backends/ssh/ssh.c backends/ssh/ssh.h \
	backends/ssh/sshagent.c \
	backends/ssh/sshask.c \
	backends/ssh/sshauth.c backends/ssh/sshauth.h \
	backends/ssh/sshchan.c \
	backends/ssh/sshconfig.c \
	backends/ssh/sshconnect.c \
	backends/ssh/sshexec.c backends/ssh/sshexec.h \
	backends/ssh/sshforward.c \
	backends/ssh/sshinner.h \
	backends/ssh/sshjump.c \
	backends/ssh/sshlogin.c \
	backends/ssh/sshproxy.c \
	backends/ssh/sshpublic.c \
	backends/ssh/sshshell.c \
	backends/ssh/sshstartup.c \
	backends/ssh/sshstranger.c \
	backends/ssh/sshwindows.c \
	backends/ssh/sudo.c \
	backends/ssh/wincheck.c \
	backends/ssh/winprobe.c backends/ssh/winprobe.h \
	backends/ssh/wire.c backends/ssh/wire.h

libbackends_watch_a_SOURCES = \
	backends/watch/ping.c \
	backends/watch/pingheld.c \
	backends/watch/pingnet.h \
	backends/watch/pingnumbers.c \
	backends/watch/pingpriv.h \
	backends/watch/pingscript.c \
	backends/watch/virt.c \
	backends/watch/virtops.h

libbackends_a_SOURCES = \
	backends/local.c backends/local.h \
	backends/record.c backends/record.h \
	backends/world.c backends/world.h

libcli_a_SOURCES = \
	cli/actionfront.c cli/actionfront.h \
	cli/actionloop.c cli/actionloop.h \
	cli/actionout.c cli/actionout.h \
	cli/adopt-file.c cli/adopt-file.h \
	cli/answers.c cli/answers.h \
	cli/completion.c \
	cli/current.c cli/current.h \
	cli/drilljson.c cli/drilljson.h \
	cli/drilltext.c cli/drilltext.h \
	cli/dryrun.c cli/dryrun.h \
	cli/edited.c cli/edited.h \
	cli/errors.c cli/errors.h \
	cli/execution.c cli/execution.h \
	cli/exerciseclass.c \
	cli/exerciselab.c \
	cli/exercisenew.c \
	cli/exerciseprove.c \
	cli/exercises.c cli/exercises.h \
	cli/exercisework.c \
	cli/jsonl.c cli/jsonl.h \
	cli/monitor.c cli/monitor.h \
	cli/names.c cli/names.h \
	cli/notify.c \
	cli/options.c cli/options.h \
	cli/preview.c cli/preview.h \
	cli/probesim.c cli/probesim.h \
	cli/probetext.c cli/probetext.h \
	cli/replace.c cli/replace.h \
	cli/runbook.c cli/runbook.h \
	cli/secrets.c cli/secrets.h \
	cli/session.c cli/session.h \
	cli/statusout.c cli/statusout.h \
	cli/swap.c cli/swap.h \
	cli/synonyms.c cli/synonyms.h \
	cli/terminal.c cli/terminal.h \
	cli/verb.h \
	cli/verb-adopt.c \
	cli/verb-backup.c \
	cli/verb-console.c \
	cli/verb-doctor.c \
	cli/verb-drill.c \
	cli/verb-example.c \
	cli/verb-exercise.c \
	cli/verb-explain.c \
	cli/verb-health.c \
	cli/verb-help.c \
	cli/verb-history.c \
	cli/verb-lab.c \
	cli/verb-nas.c \
	cli/verb-new.c \
	cli/verb-operate.c cli/verb-operate.h \
	cli/verb-plan.c \
	cli/verb-probe.c \
	cli/verb-report.c \
	cli/verb-run.c \
	cli/verb-script.c \
	cli/verb-status.c \
	cli/verb-update.c \
	cli/verb-use.c \
	cli/verb-why.c \
	cli/verbs.c \
	cli/winanswers.c cli/winanswers.h

libtui_a_SOURCES = \
	tui/action.c tui/action.h \
	tui/actions.def \
	tui/app.c tui/app.h \
	tui/appframe.c \
	tui/apppriv.h \
	tui/chrome.c tui/chrome.h \
	tui/dialog.c tui/dialog.h \
	tui/dialogpaint.c \
	tui/dialogpriv.h \
	tui/dump.c tui/dump.h \
	tui/editor.c tui/editor.h \
	tui/form.c tui/form.h \
	tui/formdialog.c tui/formdialog.h \
	tui/formkey.c \
	tui/formpaint.c \
	tui/formpriv.h \
	tui/gauge.c tui/gauge.h \
	tui/glyph.c tui/glyph.h \
	tui/grid.c tui/grid.h \
	tui/help.c tui/help.h \
	tui/key.c tui/key.h \
	tui/keyin.c tui/keyin.h \
	tui/list.c tui/list.h \
	tui/listpaint.c \
	tui/listpriv.h \
	tui/pager.c tui/pager.h \
	tui/pagerpaint.c \
	tui/pagerpriv.h \
	tui/paint.c tui/paint.h \
	tui/select.c tui/select.h \
	tui/shot.c tui/shot.h \
	tui/strip.c tui/strip.h \
	tui/svg.c tui/svg.h \
	tui/term.c tui/term.h \
	tui/termout.c tui/termout.h \
	tui/theme.c tui/theme.h \
	tui/themepriv.h

libwizard_a_SOURCES = \
	wizard/asktext.c wizard/asktext.h \
	wizard/change.c wizard/change.h \
	wizard/cockpit.c wizard/cockpit.h \
	wizard/cockpitaction.c \
	wizard/cockpitcells.c \
	wizard/cockpitdisplay.c \
	wizard/cockpitgroups.c \
	wizard/cockpitjobs.c \
	wizard/cockpitoffers.c \
	wizard/cockpitpriv.h \
	wizard/cockpitrows.c \
	wizard/demo.c wizard/demo.h \
	wizard/drills.c wizard/drills.h \
	wizard/examplecopy.c \
	wizard/examplepath.c \
	wizard/examples.c wizard/examples.h \
	wizard/exercise-cockpit.c wizard/exercise-cockpit.h \
	wizard/exercise-reference.c wizard/exercise-reference.h \
	wizard/exercise-session.c wizard/exercise-session.h \
	wizard/frozen.c wizard/frozen.h \
	wizard/frozenlists.c wizard/frozenpriv.h \
	wizard/guide.c wizard/guide.h \
	wizard/lunguide.c wizard/lunguide.h \
	wizard/lunlook.c wizard/lunlook.h \
	wizard/maprows.c wizard/maprows.h \
	wizard/newcluster.c wizard/newcluster.h \
	wizard/pings.c wizard/pings.h \
	wizard/records.c wizard/records.h \
	wizard/trend.c wizard/trend.h \
	wizard/vmguide.c wizard/vmguide.h \
	wizard/wizard.c wizard/wizard.h \
	wizard/wizardcockpit.c wizard/wizardcockpit.h

liblinear_a_SOURCES = \
	linear/linear.c linear/linear.h \
	linear/linear-ask.c \
	linear/linear-chapters.c \
	linear/linear-cockpit.c linear/linear-cockpit.h \
	linear/linear-drill.c \
	linear/linear-exercise.c linear/linear-exercise.h \
	linear/linear-luns.c \
	linear/linear-map.c \
	linear/linear-new.c \
	linear/linear-panels.c linear/linear-panels.h \
	linear/linear-records.c \
	linear/linear-reference.c linear/linear-reference.h \
	linear/linear-run.c \
	linear/linear-sections.c \
	linear/linear-settings.c \
	linear/linear-vm.c \
	linear/linear-welcome.c \
	linear/linearpriv.h

libscreens_a_SOURCES = \
	screens/chapters.c \
	screens/chapterspaint.c \
	screens/chapterspriv.h \
	screens/cockpitjobs.c \
	screens/cockpitmenu.c \
	screens/cockpitpaint.c \
	screens/cockpitscreen.c screens/cockpitscreen.h \
	screens/cockpitscreenpriv.h \
	screens/cockpittable.c \
	screens/comparescreen.c \
	screens/consolescreen.c \
	screens/demoscreen.c \
	screens/dialogs.c \
	screens/drillpick.c \
	screens/drillscreen.c \
	screens/exerciselist.c \
	screens/exercisemachines.c \
	screens/exercisepanel.c \
	screens/exercisereference.c \
	screens/exercisesandbox.c \
	screens/exercisescene.c \
	screens/exercisescreen.c \
	screens/exercisescreenpriv.h \
	screens/exercisescreens.h \
	screens/exercisetool.c \
	screens/explainscreen.c \
	screens/filepick.c \
	screens/files.c \
	screens/guidescreen.c \
	screens/journalscreen.c \
	screens/labscreen.c \
	screens/logscreen.c \
	screens/lunguidedialog.c screens/lunguidedialog.h \
	screens/lunpicker.c \
	screens/mapdraw.c screens/mapdraw.h \
	screens/mapscreen.c \
	screens/newscreen.c \
	screens/panelpane.c screens/panelpane.h \
	screens/program.c \
	screens/reportscreen.c \
	screens/review.c \
	screens/runscreen.c \
	screens/scope.c screens/scope.h \
	screens/screens.h \
	screens/settings.c \
	screens/settingsagent.c \
	screens/settingsbmc.c \
	screens/settingsform.c \
	screens/settingsmend.c \
	screens/settingsnics.c \
	screens/settingsparts.c \
	screens/settingspick.c \
	screens/settingspriv.h \
	screens/settingsquery.c \
	screens/settingswrite.c \
	screens/shotplay.c \
	screens/stripscreen.c \
	screens/taskpane.c screens/taskpane.h \
	screens/textscreen.c \
	screens/vmguidedialog.c \
	screens/welcome.c

bin_PROGRAMS = bascule
# libssh, libiscsi and SQLite are not here: they are loaded when they are needed. A function that the linker misses
# belongs in the list of backends/ssh/libssh.h, backends/iscsi/libiscsi.h or engine/journal/libsqlite.h.
bascule_LDADD = $(front_libs) $(backends_libs) libtui.a $(engine_libs) libbase.a \
	$(NCURSES_LIBS) $(INIH_LIBS) $(JANSSON_LIBS) $(BLKID_LIBS) $(ZLIB_LIBS)

# The cables of the practice lab, which outlive the console; libvirt, which would weigh on it.
pkglibexec_PROGRAMS = bascule-bmc bascule-switch bascule-virt
bascule_bmc_SOURCES = backends/lab/bmc.c
bascule_bmc_LDADD = $(bascule_switch_LDADD)
bascule_switch_SOURCES = backends/lab/switch.c
bascule_switch_LDADD = libbackends-lab.a libbase.a $(JANSSON_LIBS)
bascule_virt_SOURCES = backends/watch/virtworker.c
bascule_virt_LDADD = libbase.a $(LIBVIRT_LIBS) $(JANSSON_LIBS)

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
# The model of Windows (lab/winmodel) is for tests: it stays in the tree.

DATA_DIRS = steps exercises lab etc

install-data-hook:
	for dir in $(DATA_DIRS); do \
		to="$(DESTDIR)$(pkgdatadir)"; rm -rf "$$to/$$dir"; \
		test -d "$(srcdir)/$$dir" || continue; \
		(cd "$(srcdir)" && find $$dir -type f ! -name '*~' ! -name '.*' ! -path 'lab/winmodel/*') | \
		while read -r file; do \
			mode=644; test ! -x "$(srcdir)/$$file" || mode=755; \
			$(MKDIR_P) "$$to/`dirname "$$file"`" && \
			$(INSTALL) -m $$mode "$(srcdir)/$$file" "$$to/$$file" || exit 1; \
		done || exit 1; \
	done

uninstall-hook:
	cd "$(DESTDIR)$(pkgdatadir)" && rm -rf $(DATA_DIRS)
	-rmdir "$(DESTDIR)$(pkgdatadir)"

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

# ---- completion, where the shells look for it ------------------------------------------

bashdir = $(datadir)/bash-completion/completions
zshdir = $(datadir)/zsh/site-functions
fishdir = $(datadir)/fish/vendor_completions.d
dist_bash_DATA = cli/shells/bascule.bash
dist_zsh_DATA = cli/shells/_bascule
dist_fish_DATA = cli/shells/bascule.fish

# ---- a check by timer: installed, and off ---------------------------------------------

systemdunitdir = $(prefix)/lib/systemd/system
nodist_systemdunit_DATA = systemd/bascule-check@.service systemd/bascule-status@.service
dist_systemdunit_DATA = systemd/bascule-check@.timer systemd/bascule-status@.timer
systemd/bascule-check@.service: systemd/bascule-check@.service.in Makefile
	$(AM_V_GEN)$(MKDIR_P) systemd && sed 's|@''bindir@|$(bindir)|' "$(srcdir)/systemd/bascule-check@.service.in" >$@
systemd/bascule-status@.service: systemd/bascule-status@.service.in Makefile
	$(AM_V_GEN)$(MKDIR_P) systemd && sed 's|@''bindir@|$(bindir)|' "$(srcdir)/systemd/bascule-status@.service.in" >$@

# ---- translation --------------------------------------------------------------------

LANGUAGES = fr
if USE_NLS
CATALOGUES = $(LANGUAGES:%=po/%.gmo)
endif

po/%.gmo: po/%.po
	$(AM_V_GEN)$(MKDIR_P) po && $(MSGFMT) -c -o $@ $<

# The texts are those of the sources listed above: there is no second list to keep.
TRANSLATED = bascule.c backends/lab/bmc.c backends/lab/switch.c $(libbase_a_SOURCES) \
	$(libengine_model_a_SOURCES) $(libengine_port_a_SOURCES) $(libengine_plan_a_SOURCES) \
	$(libengine_run_a_SOURCES) $(libengine_drill_a_SOURCES) $(libengine_journal_a_SOURCES) \
	$(libengine_survey_a_SOURCES) $(libengine_failover_a_SOURCES) $(libengine_status_a_SOURCES) \
	$(libengine_action_a_SOURCES) $(libengine_report_a_SOURCES) \
	$(libengine_view_a_SOURCES) $(libengine_exercise_a_SOURCES) $(libbackends_file_a_SOURCES) $(libbackends_iscsi_a_SOURCES) \
	$(libbackends_lab_a_SOURCES) $(libbackends_sim_a_SOURCES) $(libbackends_ssh_a_SOURCES) \
	$(libbackends_watch_a_SOURCES) $(libbackends_a_SOURCES) \
	$(libcli_a_SOURCES) $(libtui_a_SOURCES) $(libwizard_a_SOURCES) $(liblinear_a_SOURCES) \
	$(libscreens_a_SOURCES) $(EXTRA_TRANSLATED)
EXTRA_TRANSLATED =

# No line numbers and no dates: a catalogue changes only where a text does.
pot: po/bascule.pot
po/bascule.pot: $(TRANSLATED)
	$(AM_V_GEN)$(MKDIR_P) po && $(XGETTEXT) -D $(srcdir) -L C --from-code=UTF-8 \
		-k_ -kN_ -kP_:1,2 --no-location --sort-output --package-name=$(PACKAGE) \
		--flag=_:1:pass-c-format --flag=N_:1:pass-c-format \
		--flag=P_:1:pass-c-format --flag=P_:2:pass-c-format \
		--force-po -o - $(TRANSLATED) | sed '/^"POT-Creation-Date/d' > $@.new && mv $@.new $@

# After texts were added or changed: then translate what is empty or fuzzy.
update-po: po/bascule.pot
	for lang in $(LANGUAGES); do $(MSGMERGE) --quiet --update --backup=none \
		--no-location --no-wrap --sort-output $(srcdir)/po/$$lang.po po/bascule.pot || exit 1; done

install-data-local: $(CATALOGUES)
	for file in $(CATALOGUES); do \
		lang=`basename $$file .gmo`; dir="$(DESTDIR)$(localedir)/$$lang/LC_MESSAGES"; \
		$(MKDIR_P) "$$dir" && $(INSTALL_DATA) $$file "$$dir/$(PACKAGE).mo" || exit 1; \
	done

uninstall-local:
	for lang in $(LANGUAGES); do \
		rm -f "$(DESTDIR)$(localedir)/$$lang/LC_MESSAGES/$(PACKAGE).mo"; done

# ---- manual pages, tests and benches: lists of their own -------------------------------

include $(srcdir)/man/man.am
include $(srcdir)/tests/tests.am

# ---- what else a release holds -------------------------------------------------------

EXTRA_DIST = .ci/run .clang-format .editorconfig CONTRIBUTING.md HACKING.md LICENSE NEWS.md README README.md \
	SECURITY.md bootstrap systemd/bascule-check@.service.in systemd/bascule-status@.service.in \
	$(LANGUAGES:%=po/%.po) $(EXTRA_TRANSLATED)
CLEANFILES = revision.h $(nodist_systemdunit_DATA) $(LANGUAGES:%=po/%.gmo) po/bascule.pot
.PHONY: pot update-po
