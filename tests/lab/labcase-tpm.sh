# A case of labcase.sh: a VM keeps its TPM. It uses the helpers of labcase-guests.sh.
# shellcheck shell=sh disable=SC2154,SC2317

# tpm_key NODE FILE: prints a part of the certificate of the endorsement key. A blank TPM would have another.
tpm_key() { on "$1" "od -An -v -tx1 $2" | tr -d ' \r\n' | grep -o '6c6f63616c6361.\{400\}' | head -n 1; }

tpm_on_lun() { tpm_first=$(tpm_key hv-1 /vm/eight/disk.tpmstate) && [ -n "$tpm_first" ]; }

tpm_kept()
{
	tpm_node=$(guest_node eight)
	is "$1: the same TPM" "$(tpm_key "$tpm_node" '/var/lib/libvirt/swtpm/*/tpm2/tpm2-00.permall')" "$tpm_first"
	wants "$1: its changes are copied" 60 on "$tpm_node" \
		'systemctl -q is-active bascule-tpm-eight && cmp /run/bascule-tpm/eight/state /vm/eight/disk.tpmstate'
}

# The demo guest has no driver for a TPM, and beside one it does not start ACPI, so it has no power
# button. tests/soak/imports.py has a guest that uses a TPM.
case_tpm()
{
	guest_add '[vm eight]' 'memory = 64 MiB' 'address = 192.168.1.225' 'tpm = yes' 'offline_action = save'
	did 'a VM with a TPM starts' cluster apply --yes
	wants 'its state is on the LUN' 60 tpm_on_lun
	did 'it migrates' cluster move eight --yes
	tpm_kept migration
	did 'it is saved' cluster stop eight --yes --confirm=eight
	is 'its node keeps no TPM state' "$(on "$tpm_node" 'find /var/lib/libvirt/swtpm -type f')" ''
	did 'it is restored' cluster start eight --yes
	tpm_kept save
	did 'it is powered off' cluster stop eight --force --confirm=eight
	did 'it boots again' cluster start eight --yes
	tpm_kept boot
	did 'it is removed' cluster remove eight --disks --yes --confirm=eight
	counts 'the first demo guest goes on'
}
