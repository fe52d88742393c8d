# shellcheck shell=sh disable=SC2034
# The rooms of the source tree: a folder, and the folders that it may include and call besides
# itself. Below a slash is everything that stands there. Read by style.test and rooms.test.
# The folders of $screen_parts are no rooms: they belong to screens/.
screen_parts='cockpit panels settings'

# up_to ROOM
# Prints base and the rooms of the engine as far as this one. Each calls only those before it.
up_to()
{
	printf base
	for up_to_room in model port plan survey failover run drill journal status incident action view report; do
		printf ' engine/%s' $up_to_room
		[ $up_to_room != "$1" ] || break
	done
}

wizard='tui wizard/cockpit wizard'
rooms="
base
engine/model     base
engine/port      $(up_to model)
engine/plan      $(up_to port)
engine/survey    $(up_to plan)
engine/failover  $(up_to survey)
engine/run       $(up_to failover)
engine/drill     $(up_to run)
engine/journal   $(up_to drill)
engine/status    $(up_to journal)
engine/incident  $(up_to status)
engine/action    $(up_to incident)
engine/view      $(up_to action)
engine/report    $(up_to view)
backends/file    $(up_to survey)
backends/iscsi   $(up_to port)
backends/lab     $(up_to port)
backends/sim     $(up_to drill)
backends/ssh     $(up_to port)
backends/watch   $(up_to plan)
backends         $(up_to drill) $(printf 'backends/%s ' file iscsi lab sim ssh watch)
cli              $(up_to report)
tui              base
wizard/cockpit   $(up_to report) tui
wizard           $(up_to report) tui wizard/cockpit
screens/linear   $(up_to report) $wizard
screens          $(up_to report) $wizard
training/engine  $(up_to report)
training/file    $(up_to report) backends/file training/engine
training/cli     $(up_to report) cli training/engine
training/shared  $(up_to report) $wizard training/engine
training/linear  $(up_to report) $wizard screens/linear training/engine training/shared
training/screens $(up_to report) $wizard screens training/engine training/shared
"
