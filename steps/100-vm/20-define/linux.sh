define_names()
{
	lun_point
	plain_name "$vm_name" 40
	define_dom=$name
	folder=$point/$define_dom
	file=$folder/$define_dom.xml
}

# Identity of the machine and of its card, made from its name: the same wherever it starts.
define_identity()
{
	define_sum=$(printf '%s' "$lun_wwid/$vm_name" | sha256sum)
	define_uuid=$(printf %s "$define_sum" | sed -E 's/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/\1-\2-4\3-8\4-\5/')
	define_mac=$(printf %s "$define_sum" | sed -E 's/^.{40}(..)(..)(..).*/52:54:00:\1:\2:\3/')
}

define_bits()
{
	bits=24
	while IFS=$bascule_tab read -r _ bits_use bits_subnet _; do
		[ "$bits_use" != enterprise ] || bits=${bits_subnet#*/}
	done <<-EOF
	$networks
	EOF
}

# An emulated machine that is moved while it runs loses what it writes meanwhile, and dies of it:
# QEMU 7.2 follows changes wrongly where memory is a whole number of 256 KiB. libvirt knows whole
# MiB only, so 8 KiB more are given past it.
define_memory()
{
	define_size=$(((vm_memory + 1048575) / 1048576 * 1048576 + 8192))
	printf '\n<qemu:commandline xmlns:qemu="http://libvirt.org/schemas/domain/qemu/1.0">'
	printf '<qemu:arg value="%s"/>' -object "memory-backend-ram,id=memory,size=$define_size" \
		-machine memory-backend=memory -m "size=${define_size}b"
	printf '</qemu:commandline>'
}

# One model of processor that every node can offer, or a machine could not move between them.
define_processor()
{
	define_more=
	if [ -w /dev/kvm ]; then
		define_type=kvm
		define_cpu='<cpu mode="custom" match="exact"><model fallback="forbid">qemu64</model></cpu>'
		grep -qw ssse3 /proc/cpuinfo && grep -qw popcnt /proc/cpuinfo &&
			define_cpu='<cpu mode="custom" match="exact"><model fallback="allow">Nehalem</model></cpu>'
	else
		define_type=qemu
		define_cpu='<cpu mode="custom" match="exact"><model fallback="forbid">qemu64</model></cpu>'
		define_more=$(define_memory)
	fi
}

# The demo guest is started from its kernel; anything else from its disk.
define_boot()
{
	if [ -n "$vm_image" ]; then
		echo '<boot dev="hd"/>'
		return
	fi
	define_bits
	printf '<kernel>%s/kernel</kernel><initrd>%s/initrd</initrd><cmdline>%s</cmdline>' "$define_folder" "$define_folder" \
		"quiet console=ttyS0 tsc=reliable lpj=1000000 no_timer_check noapic pci=nomsi acpi=noirq i8042.nokbd reboot=t panic=5 bascule.address=$vm_address/$bits"
}

define_text()
{
	define_identity
	define_processor
	xml_text "$define_dom"
	define_title=$xml
	xml_text "$folder"
	define_folder=$xml
	cat <<-EOF
	<domain type="$define_type">
	<name>$define_title</name>
	<uuid>$define_uuid</uuid>
	<memory unit="b">$vm_memory</memory>
	<vcpu>1</vcpu>
	<os><type arch="x86_64" machine="pc-i440fx-7.2">hvm</type>$(define_boot)</os>
	<features><acpi/><apic/></features>
	$define_cpu
	<clock offset="utc"/>
	<on_poweroff>destroy</on_poweroff>
	<on_reboot>restart</on_reboot>
	<on_crash>destroy</on_crash>
	<devices>
	<emulator>/usr/bin/qemu-system-x86_64</emulator>
	<disk type="file" device="disk">
	<driver name="qemu" type="raw" cache="none" io="native"/>
	<source file="$define_folder/disk.img"/>
	<target dev="vda" bus="virtio"/>
	</disk>
	<controller type="usb" model="none"/>
	<interface type="bridge">
	<mac address="$define_mac"/>
	<source bridge="$hypervisor_switch"/>
	<model type="virtio"/>
	<rom enabled="no"/>
	</interface>
	<serial type="file"><source path="/var/log/libvirt/qemu/$define_title-console.log"/></serial>
	<memballoon model="none"/>
	</devices>$define_more
	</domain>
	EOF
}

# Is the file as this step has written it? Otherwise somebody has edited it, and it is theirs.
define_unedited() { [ -s "$file.sum" ] && [ "$(sha256sum <"$file")" = "$(cat "$file.sum")" ]; }

# Lays what the cluster file decides over an edited definition; its own definition comes on stdin.
#   merge   prints the result; 0 = it was so already, 7 = it differs
#   ties    prints what binds the machine to one node, separated by commas
#   as-is   the same of the file as it stands, where no apply will put its disk right
# 1 = the file is no definition of this machine; the reason is printed. Pacemaker brings Python along.
define_edited()
{
	python3 -c '
import re, sys
from xml.dom import minidom
from xml.parsers.expat import ExpatError
mode, path, shared = sys.argv[1:]

def below(node, steps):
    nodes = [node]
    for tag in steps.split("/"):
        nodes = [c for n in nodes for c in n.childNodes if c.localName == tag]
    return nodes

def text(node):
    return "".join(c.data for c in node.childNodes if c.nodeType == c.TEXT_NODE).strip()

def set_text(node, value):
    if text(node) != value:
        node.childNodes[:] = [theirs.createTextNode(value)]

def attribute(node, steps, name):
    return next((n.getAttribute(name) for n in below(node, steps)), "")

def size(node):
    unit = node.getAttribute("unit").lower() or "kib"
    return int(text(node)) * (1000 if unit[1:] == "b" else 1024) ** "bkmgtpe".index(unit[0])

def merge():
    memory = size(below(ours, "domain/memory")[0])
    if size(below(theirs, "domain/memory")[0]) != memory:
        for node in below(theirs, "domain/memory") + below(theirs, "domain/currentMemory"):
            node.setAttribute("unit", "b")
            set_text(node, str(memory))
    padded = "size=%d" % (-(-memory // 1048576) * 1048576 + 8192)  # as define_memory
    for arg in below(theirs, "domain/commandline/arg"):
        value = arg.getAttribute("value")
        if re.fullmatch(r"memory-backend-ram,id=memory,size=\d+|size=\d+b", value):
            arg.setAttribute("value", re.sub(r"size=\d+", padded, value))
    card = below(ours, "domain/devices/interface")[0]
    for node in below(theirs, "domain/devices/interface"):
        if attribute(node, "mac", "address") == attribute(card, "mac", "address") and attribute(node, "source", "bridge"):
            below(node, "source")[0].setAttribute("bridge", attribute(card, "source", "bridge"))
    disk = attribute(ours, "domain/devices/disk/source", "file")
    for node in below(theirs, "domain/devices/disk/source")[:1]:
        if node.getAttribute("file").endswith("/%s/disk.img" % name):
            node.setAttribute("file", disk)
    for steps in "domain/os/kernel", "domain/os/initrd":
        for own, node in zip(below(ours, steps), below(theirs, steps)):
            if text(node).split("/")[-2:] == text(own).split("/")[-2:]:
                set_text(node, text(own))
    for own, node in zip(below(ours, "domain/os/cmdline"), below(theirs, "domain/os/cmdline")):
        set_text(node, re.sub(r"bascule\.address=\S*", text(own).split()[-1], text(node)))

def ties():
    found = ["<hostdev type=%s>" % n.getAttribute("type") for n in below(theirs, "domain/devices/hostdev")]
    found += ["<interface type=hostdev>" for n in below(theirs, "domain/devices/interface") if n.getAttribute("type") == "hostdev"]
    files = [n.getAttribute("file") for n in below(theirs, "domain/devices/disk/source")]
    return found + [f for f in files if f and not f.startswith((shared + "/", shared + "-"))]

ours = minidom.parse(sys.stdin.buffer)
name = text(below(ours, "domain/name")[0])
try:
    theirs = minidom.parse(path)
    before = theirs.toxml()
    if [text(n) for n in below(theirs, "domain/name")] != [name]:
        print("<name> != " + name)
        sys.exit(1)
    if mode != "as-is":
        merge()
except ExpatError as error:
    print(error)
    sys.exit(1)
except (IndexError, ValueError):
    print("<memory>")
    sys.exit(1)
if mode != "merge":
    print(", ".join(ties()))
else:
    sys.stdout.buffer.write("".join(n.toxml() + "\n" for n in theirs.childNodes).encode())
    sys.exit(0 if theirs.toxml() == before else 7)
' "$1" "$file" "$hypervisor_path"
}

define_valid() { ! have virt-xml-validate || virt-xml-validate "$1" domain; }

define_autostart() { [ -e "/etc/libvirt/qemu/autostart/$define_dom.xml" ]; }

# A definition that would not start fails here, before the next step gives it to the nodes.
check()
{
	define_names
	vm_owner "$define_dom"
	vm_mounted || return
	[ -s "$file" ] || todo no-definition "$vm_name" || return
	if [ "$(cat "$file")" != "$(define_text)" ]; then
		! define_unedited || todo differs "$vm_name" || return
		define_said=$(define_text | define_edited ties) || fail unreadable "$file" "$define_said" || return
		define_valid "$file" || fail invalid "$vm_name" || return
		if by_hand; then
			define_said=$(define_text | define_edited as-is)
			[ -z "$define_said" ] || todo tied "$vm_name" "$define_said" || return
		fi
		[ -z "$define_said" ] || warn tied "$vm_name" "$define_said"
		define_text | define_edited merge >/dev/null || todo differs "$vm_name" || return
	fi
	! define_autostart || todo autostart "$vm_name" "$node_name"
}

apply()
{
	define_names
	vm_mounted || return
	[ -s "$file" ] || [ ! -s "$file.kept" ] || mv "$file.kept" "$file" || return
	if [ ! -s "$file" ] || define_unedited; then
		define_text >"$file.new" && sha256sum <"$file.new" >"$file.sum" || return
	else
		define_text | define_edited merge >"$file.new"
		case $? in
		0) cp "$file" "$file.new" || return ;;
		7) ;;
		*) fail unreadable "$file" "$(cat "$file.new" && rm "$file.new")" || return ;;
		esac
	fi
	if ! define_valid "$file.new"; then
		rm -f "$file.new"
		fail invalid "$vm_name" || return
	fi
	! vm_runs "$define_dom" || warn next-start "$vm_name"
	sync "$file.new" && mv "$file.new" "$file" || return
	! define_autostart || virsh autostart --disable "$define_dom"
}

# An edited definition waits beside the disk for the next apply.
undo()
{
	define_names
	vm_mounted || return
	! vm_runs "$define_dom" || fail runs "$vm_name" || return
	[ ! -s "$file" ] || define_unedited || mv "$file" "$file.kept" || return
	rm -f "$file" "$file.sum"
}
