# Prints "BYTES PATH" for each candidate. The shared storage comes last, as it may hang.
sources_find()
{
	timeout 5 stdbuf -oL find -H /srv/ /var/lib/libvirt/images /var/lib/libvirt/boot "$HOME" \
		"$hypervisor_path" "$hypervisor_path"-* -maxdepth 3 -regextype posix-extended \
		\( -name '.*' -o -name '*[[:cntrl:]]*' \) -prune -o -type f \
		-iregex '.*[.]((iso|img|raw|qcow2|vmdk|vdi|vhdx?)([.](xz|gz|zst|bz2|zip))?|ova|ovf|vmx)' \
		! -iregex '.*-(flat|delta|ctk|[sf][0-9]{3})[.]vmdk' -printf '%s %p\n' 2>/dev/null
}

check()
{
	sources_find | while read -r sources_bytes sources_path; do
		# The folder of a VM has its definition.
		sources_folder=${sources_path%/*}
		[ ! -e "$sources_folder/${sources_folder##*/}.xml" ] || continue
		case $sources_path in
		*.[iI][sS][oO] | *.[iI][sS][oO].*) sources_kind=install ;;
		*.[oO][vV][aAfF] | *.[vV][mM][xX]) sources_kind='export' ;;
		*) sources_kind=image ;;
		esac
		row source $sources_kind "$sources_path" $((sources_bytes / 1048576))
	done | head -n 200
}
