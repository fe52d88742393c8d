# Runs tests/steps/unreadable.py on the status script as the engine composes it. Source it after lib.sh.
# shellcheck shell=sh disable=SC2154
. "$top_srcdir/tests/support/machine.sh"
command -v qemu-img >/dev/null || skip_all 'there is no qemu-img'
${CC:-cc} -shared -fPIC -o "$tmp/failing-reads.so" "$top_srcdir/tests/support/failing-reads.c" -ldl || exit 99
compose_steps
cat "$composed/operate+status.lib" "$composed/operate+status.check" | below_root >"$tmp/status.sh"
[ ! -x /usr/bin/mawk ] || ln -sf /usr/bin/mawk "$tmp/bin/awk"

# unreadable CLASS
unreadable()
{
	WORK=$tmp AS_NOBODY=$as_nobody JUDGE=$top_builddir/tests/steps/statusjudge \
		python3 -B "$top_srcdir/tests/steps/unreadable.py" "$@"
}
