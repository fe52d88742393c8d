# For tests that need the .NET SDK, after lib.sh. Without the SDK the whole test is skipped.
# shellcheck shell=sh disable=SC2154

command -v dotnet >/dev/null || skip_all "there is no .NET SDK"
dotnet --list-sdks 2>/dev/null | grep -Eq '^(1[1-9]|[2-9][0-9])\.' || skip_all "no .NET SDK 11 or later"

# The packages outlive a run, so that a second one works without a network.
: "${NUGET_PACKAGES:=$real_home/.nuget/packages}"
export NUGET_PACKAGES DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_CLI_UI_LANGUAGE=en
# No compiler server stays behind.
export UseSharedCompilation=false MSBUILDDISABLENODEREUSE=1
# These programs are short-lived, and spend most of their time being compiled. lab/winmodel/start.sh has the reasons.
export DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=1000 DOTNET_EnableWriteXorExecute=0

# dotnet_build PROJECT-FOLDER
# Builds the project unless the build tree has it from the same sources, and prints the folder
# of its programs. A warning is an error. Returns 77 if its packages cannot be downloaded and 1
# if it does not compile; the compiler's output is then in $tmp/dotnet.log.
#	bin=$(dotnet_build "$top_srcdir/tests/windows/psverify") || dotnet_failed psverify
dotnet_build()
(
	out=$top_builddir/build-dotnet/${1##*/}
	mkdir -p "$out" && exec 8>"$out.lock" && flock 8 || exit 1
	sum=$(cat "$1"/*.cs "$1"/*.csproj | cksum)
	if [ "$(cat "$out/sum" 2>/dev/null)" != "$sum" ]; then
		# From a copy: the source tree may be read-only.
		rm -rf "$out" && mkdir -p "$out" && cp -R "$1" "$out/source" || exit 1
		chmod -R u+w "$out/source"
		dotnet restore "$out/source" >"$tmp/dotnet.log" 2>&1 8>&- || exit 77
		dotnet build --no-restore -warnaserror -v q -o "$out/bin" "$out/source" \
			>"$tmp/dotnet.log" 2>&1 8>&- || exit 1
		echo "$sum" >"$out/sum"
	fi
	echo "$out/bin"
)

# dotnet_failed NAME: ends the test, right after dotnet_build has failed
dotnet_failed()
{
	# shellcheck disable=SC2181 # the code is dotnet_build's
	[ $? != 77 ] || skip_all "System.Management.Automation cannot be had here"
	not_ok "$1 builds without a warning" "$tmp/dotnet.log"
	finish
}
