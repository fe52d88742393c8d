#!/bin/bash
# `bascule status` beside `ssh NODE crm_mon -1` on each node, always with a new connection, on the lab as it is. The
# lab must be up, with the cluster of the file built. Seconds (medians), and how much longer bascule takes; the target
# is 1.5. Status asks both nodes at once and waits for the slower one, which is the one that emulates the guest.
# Usage: [WORLD=real] bench-status.sh [FILE]. With WORLD=real, FILE has the ssh.* keys of hv-1 and hv-2.
set -u
top=$(cd "$(dirname "$0")/../.." && pwd)
: "${ROUNDS:=11}" "${WORLD:=lab}"
. "$top/tests/bench/benchlab.sh"
file=${1:-$top/etc/tutorial.ini}
[ "$WORLD" = lab ] || logins=$file
bench_begin
ssh_config hv-1 hv-2

# 7 only means that something needs attention.
by_status() { "$BASCULE" status "$file" --world="$WORLD" || [ $? -eq 7 ]; }
on_hv-1() { on -o ControlPath=none hv-1 crm_mon -1; }
on_hv-2() { on -o ControlPath=none hv-2 crm_mon -1; }

for _ in $(seq "$ROUNDS"); do
	turn by_status
	turn on_hv-1
	turn on_hv-2
done
own=$(median <"$work/by_status.times")
row 'bascule status' "$own" '' "$(paste -sd' ' "$work/by_status.times")"
for node in hv-1 hv-2; do
	row "ssh $node crm_mon -1" "$(median <"$work/on_$node.times")" "$own" "$(paste -sd' ' "$work/on_$node.times")"
done
