check() { [ ! -e "/run/libvirt/qemu/$action_text.pid" ] || screen_rows; }

screen_rows()
{
	step_python "$action_option" "$action_text" | while IFS=$bascule_tab read -r screen_kind screen_a screen_b; do
		row "$screen_kind" "$screen_a" "$screen_b"
	done
}
