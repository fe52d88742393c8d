# shellcheck shell=sh
# A client of a VM during an exercise: it pings for as long as the machines run. Sent as text, with its words:
#   start FILE ADDRESS
#   silence FILE          prints the longest time without an answer in ms, the one that still lasts included
case $1 in
start)
	date '+[%s.%N] 0 bytes from nobody' >"$2"
	pinger='ping -n -D -i 0.5'
	command -v ping >/dev/null || pinger='fping -l -D -p 500'
	# shellcheck disable=SC2086 # words
	setsid $pinger "$3" >>"$2" 2>&1 </dev/null &
	echo $! >"$2.pid"
	;;
silence)
	kill -0 "$(cat "$2.pid")" || exit
	date '+[%s.%N] 0 bytes from nobody' | cat "$2" - | awk -F '[][]' '
		/ bytes( from |,)/ { if (last && $2 - last > most) most = $2 - last; last = $2 }
		END { printf "%d\n", most * 1000 }'
	;;
esac
