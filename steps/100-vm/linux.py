# A libvirt definition that is somebody else's: MODE FILE FOLDER [WORD…], where FOLDER is that of the machine on
# the shared disk. What the cluster file would make of the machine comes on stdin.
#   files    what a domain has to bring along, a line each: source, name in FOLDER, format. FILE may be "-"
#   replaced what `take` will replace because it belongs to one node, separated by commas
#   networks refuses if NICs of separate networks would meet; the WORDs are the switch and the key cards
#   adapt    prints it without the machine type and the bridges of another system
#   take     prints it as it is once these are in FOLDER
#   merge    prints it with what the cluster file decides, also the WORDs; 0 = it was so already, 7 = it differs
#   ties     prints what `take` would change because it is of one node, separated by commas; the WORD is the shared path
#   as-is    the same of the file as it stands, where no apply will put its disk right
# 1 = the file is no definition of this machine, 3 = it cannot be brought along; the reason is printed.
# 4 = a key of the cluster file, which is printed, cannot be laid over it.
import os, re, string, sys
from uuid import uuid4
from xml.dom import minidom
from xml.parsers.expat import ExpatError

mode, path, folder, *words = sys.argv[1:]
TPM_NAMESPACE = "urn:bascule:tpm"
DRIVE_PREFIXES = {"virtio": "vd", "ide": "hd", "sata": "sd", "scsi": "sd"}


def refuse(reason, code=1):
    print(reason)
    sys.exit(code)


def below(node, steps):
    nodes = [node]
    for tag in steps.split("/"):
        nodes = [c for n in nodes for c in n.childNodes if c.localName == tag]
    return nodes


def text(node):
    return "".join(c.data for c in node.childNodes if c.nodeType == c.TEXT_NODE).strip()


def set_text(node, value):
    if text(node) != value:
        node.childNodes[:] = [document.createTextNode(value)]


def attribute(node, steps, name):
    return next((n.getAttribute(name) for n in below(node, steps)), "")


def drop(node, *tags):
    for child in [c for tag in tags for c in below(node, tag)]:
        child.parentNode.removeChild(child)


def child(node, tag, **attributes):
    """Made where there is none. An empty attribute goes."""
    found = (below(node, tag) or [node.appendChild(document.createElement(tag))])[0]
    for name, value in attributes.items():
        found.setAttribute(name, value)
        if not value:
            found.removeAttribute(name)
    return found


def copy(own, parent):
    made = parent.appendChild(document.importNode(own, True))
    parent.appendChild(document.createTextNode("\n"))
    return made


def size(node):
    unit = node.getAttribute("unit").lower() or "kib"
    return int(text(node)) * (1000 if unit[1:] == "b" else 1024) ** "bkmgtpe".index(unit[0])


# --- what the cluster file decides


def merge_memory():
    memory = size(below(ours, "memory")[0])
    if size(below(theirs, "memory")[0]) != memory:
        for node in below(theirs, "memory") + below(theirs, "currentMemory"):
            node.setAttribute("unit", "b")
            set_text(node, str(memory))
    padded = "size=%d" % (-(-memory // 1048576) * 1048576 + 8192)  # as define_emulation
    for arg in below(theirs, "commandline/arg"):
        value = arg.getAttribute("value")
        if re.fullmatch(r"memory-backend-ram,id=memory,size=\d+|size=\d+b", value):
            arg.setAttribute("value", re.sub(r"size=\d+", padded, value))


def merge_processors():
    count = text(below(ours, "vcpu")[0])
    if text(child(theirs, "vcpu")) != count:
        set_text(child(theirs, "vcpu", current=""), count)
        drop(theirs, "cpu/topology", "vcpus")  # they would not add up
        for own in below(ours, "cpu/topology"):
            copy(own, child(theirs, "cpu"))


def merge_cpu():
    model = text(below(ours, "cpu/model")[0])
    if [text(n) for n in below(theirs, "cpu/model")] != [model]:
        cpu = child(theirs, "cpu", mode="custom", match="exact", migratable="", check="")
        drop(cpu, "cache", "maxphysaddr", "feature")  # those of the host or of the other model
        set_text(child(cpu, "model", fallback="forbid"), model)
    wanted = below(ours, "cpu/feature")
    if wanted and [n.toxml() for n in below(theirs, "cpu/feature")] != [n.toxml() for n in wanted]:
        drop(theirs, "cpu/feature")
        for own in wanted:
            copy(own, child(theirs, "cpu"))


def merge_firmware():
    def is_uefi(domain):
        return attribute(domain, "os", "firmware") == "efi" or attribute(domain, "os/loader", "type") == "pflash"

    if is_uefi(ours) != is_uefi(theirs):
        system = child(theirs, "os", firmware="")
        drop(system, "loader", "nvram", "firmware")
        for own in below(ours, "os/loader") + below(ours, "os/nvram"):
            copy(own, system)


def plug(card, bridge):
    if card.getAttribute("type") != "bridge":
        card.setAttribute("type", "bridge")
        drop(card, "source")
    child(card, "source", bridge=bridge)


def merge_cards():
    """In their order. Those beyond are their owner's."""
    cards = below(theirs, "devices/interface")
    for number, own in enumerate(below(ours, "devices/interface")):
        plug(cards[number] if number < len(cards) else copy(own, child(theirs, "devices")),
             attribute(own, "source", "bridge"))


def merge_connected() -> None:
    own = below(ours, "devices/interface")
    for number, card in enumerate(below(theirs, "devices/interface")):
        if below(own[min(number, len(own) - 1)], "link"):
            child(card, "link", state="down")
        else:
            drop(card, "link")


def merge_trunk() -> None:
    """As define_card. A port that the owner has named keeps its name."""
    own = attribute(ours, "devices/interface/target", "dev")
    for number, card in enumerate(below(theirs, "devices/interface")):
        port = attribute(card, "target", "dev")
        if own and card.getAttribute("type") == "bridge" and port[:3] in ("", "bvm", "vne"):
            child(card, "target", dev="%s%02x" % (own[:-2], number))
        elif port.startswith("bvm"):
            drop(card, "target")


def merge_switch():
    own = below(ours, "devices/interface")[0]
    for card in below(theirs, "devices/interface"):
        if attribute(card, "mac", "address") == attribute(own, "mac", "address") and attribute(card, "source", "bridge"):
            plug(card, attribute(own, "source", "bridge"))


def is_q35() -> bool:
    return "q35" in attribute(theirs, "os/type", "machine")


def disk_place(disk: minidom.Element, bus: str) -> None:
    """Gives it the first free place on this bus, or on SATA if IDE has none."""
    drop(disk, "target")
    taken = {attribute(other, "target", "dev") for other in below(theirs, "devices/disk")}
    if bus == "ide" and (is_q35() or taken >= {"hda", "hdb", "hdc", "hdd"}):
        bus = "sata"
    places = [DRIVE_PREFIXES[bus] + first + c for first in ("", "a") for c in string.ascii_lowercase]
    child(disk, "target", dev=next(place for place in places if place not in taken), bus=bus)
    has_first_thread = below(theirs, "iothreads") and not below(theirs, "iothreadids")
    if below(disk, "driver") and not (bus == "virtio" and has_first_thread):
        child(disk, "driver", iothread="")
    if bus == "scsi" and not below(disk, "wwn"):  # as define_disk
        set_text(child(disk, "wwn"), "5" + os.urandom(8).hex()[1:])


def disk_add(own):
    disk_place(copy(own, child(theirs, "devices")), attribute(own, "target", "bus"))


def merge_disks():
    first, *more = below(ours, "devices/disk")
    for node in below(theirs, "devices/disk/source")[:1]:
        if node.getAttribute("file").endswith("/%s/disk.img" % name):
            node.setAttribute("file", attribute(first, "source", "file"))
    missing = {attribute(own, "source", "file"): own for own in more}
    missing = {file: own for file, own in missing.items() if not file.endswith(".img")}  # no key names an export's
    ejected = False
    for disk in below(theirs, "devices/disk"):
        file = attribute(disk, "source", "file")
        if not missing.pop(file, None) and re.fullmatch(re.escape(folder) + r"/disk\.(.+\.raw|iso|seed|virtio)", file):
            disk.parentNode.removeChild(disk)
            ejected |= file.endswith(".iso")
    if not ejected:
        missing.pop(folder + "/cd.iso", None)  # its owner has removed the drive
    for own in missing.values():
        disk_add(own)


def merge_demo():
    for steps in "os/kernel", "os/initrd":
        for own, node in zip(below(ours, steps), below(theirs, steps)):
            if text(node).split("/")[-2:] == text(own).split("/")[-2:]:
                set_text(node, text(own))
    for own, node in zip(below(ours, "os/cmdline"), below(theirs, "os/cmdline")):
        set_text(node, re.sub(r"bascule\.address=\S*", text(own).split()[-1], text(node)))


def merge_name():
    """The cluster's agent finds it with grep, on a line of its own."""
    node = below(theirs, "name")[0]
    for side, at in (node.previousSibling, node), (node.nextSibling, node.nextSibling):
        if not (side and side.nodeType == side.TEXT_NODE and "\n" in side.data):
            theirs.insertBefore(document.createTextNode("\n"), at)


def merge_sleep() -> None:
    """A sleeping guest serves nobody. A state that the owner has set stays, and only x86 has these states."""
    if attribute(theirs, "os/type", "arch") in ("", "x86_64", "i686"):
        for own in below(ours, "pm/suspend-to-mem") + below(ours, "pm/suspend-to-disk"):
            if not below(theirs, "pm/" + own.localName):
                copy(own, child(theirs, "pm"))


def merge_os() -> None:
    offset = attribute(ours, "clock", "offset")
    if (attribute(theirs, "clock", "offset") or "utc") != offset:
        child(theirs, "clock", offset=offset, basis="", adjustment="", timezone="")
    if not below(theirs, "features/hyperv"):
        for own in below(ours, "features/hyperv"):
            copy(own, child(theirs, "features"))
    log = attribute(ours, "devices/serial/log", "file")
    for port in below(theirs, "devices/serial") + below(theirs, "devices/console"):
        if port.getAttribute("type") == "file" and attribute(port, "source", "path") == log:
            port.setAttribute("type", "pty")
            drop(port, "source")
            child(port, "log", file=log, append="on")


def writable_disks() -> list[minidom.Element]:
    return [n for n in below(theirs, "devices/disk")
            if n.getAttribute("device") in ("", "disk") and not below(n, "readonly")]


def merge_limit() -> None:
    """A limit that counts requests of 8 KiB is that of disk_limit. Without that key, any other one stays."""
    wanted = [text(n) for n in below(ours, "devices/disk/iotune/total_iops_sec")]
    for disk in writable_disks():
        if wanted:
            tune = child(disk, "iotune")
            drop(tune, "read_iops_sec", "write_iops_sec")  # libvirt refuses them beside a total
            set_text(child(tune, "total_iops_sec"), wanted[0])
            set_text(child(tune, "size_iops_sec"), "8192")
        elif below(disk, "iotune/total_iops_sec") and "8192" in map(text, below(disk, "iotune/size_iops_sec")):
            drop(disk, "iotune/total_iops_sec", "iotune/size_iops_sec")
            if "_sec" not in child(disk, "iotune").toxml():
                drop(disk, "iotune")


def merge_panic() -> None:
    if not below(ours, "devices/panic"):
        drop(theirs, "devices/panic")
    elif not below(theirs, "devices/panic"):
        copy(below(ours, "devices/panic")[0], child(theirs, "devices"))


def merge_bus() -> None:
    """Only a change of the first disk's bus moves the others, so the owner can try a driver on a data disk."""
    bus = attribute(ours, "devices/disk/target", "bus")
    disks = writable_disks()
    if not disks or attribute(disks[0], "target", "bus") == bus:
        return
    if bus == "ide" and (is_q35() or len(disks) > 4):
        refuse("bus", 4)
    for disk in disks:
        drop(disk, "target", "address", "alias", "wwn")
    for disk in disks:
        disk_place(disk, bus)
    if not any(n.getAttribute("type") == "scsi" for n in below(theirs, "devices/controller")):
        for own in below(ours, "devices/controller"):
            copy(own, child(theirs, "devices"))
    for card in below(theirs, "devices/interface"):
        if (attribute(card, "model", "type") == "virtio") != (bus == "virtio"):
            drop(card, "driver", "address")
            child(card, "model", type="virtio" if bus == "virtio" else "e1000e" if is_q35() else "e1000")


def merge_secure_boot() -> None:
    """It takes another chipset and other firmware files, which only the definition's owner can choose."""
    features = {n.getAttribute("name"): n.getAttribute("enabled") for n in below(theirs, "os/firmware/feature")}
    secure = features.get("enrolled-keys") or attribute(theirs, "os/loader", "secure")
    if (secure == "yes") != (attribute(ours, "os/loader", "secure") == "yes"):
        refuse("secure_boot", 4)


def tpm_marks() -> list[minidom.Element]:
    """With this mark, the hook 20-tpm keeps the TPM's state in the file disk.tpmstate."""
    return [n for n in below(theirs, "metadata/tpm") if n.namespaceURI == TPM_NAMESPACE]


def tpm_mark() -> None:
    if not tpm_marks():
        mark = child(theirs, "metadata").appendChild(document.createElementNS(TPM_NAMESPACE, "bascule:tpm"))
        mark.setAttribute("xmlns:bascule", TPM_NAMESPACE)


def merge_tpm() -> None:
    if not below(ours, "devices/tpm"):
        drop(theirs, "devices/tpm")
        for mark in tpm_marks():
            mark.parentNode.removeChild(mark)
    elif not below(theirs, "devices/tpm"):
        copy(below(ours, "devices/tpm")[0], child(theirs, "devices"))
        tpm_mark()


def merge():
    if_said = {"processors": merge_processors, "cpu": merge_cpu, "firmware": merge_firmware, "cards": merge_cards,
               "sleep": merge_sleep, "os": merge_os, "bus": merge_bus, "secure_boot": merge_secure_boot,
               "tpm": merge_tpm, "connected": merge_connected, "trunk": merge_trunk, "panic": merge_panic}
    always = [merge_name, merge_memory, merge_switch, merge_disks, merge_demo, merge_limit]
    for part in always + [if_said[w] for w in words if w in if_said]:
        part()


# --- what belongs to one node


LOCAL_ADDRESSES = ("", "127.0.0.1", "::1", "localhost")


def label(steps: str, *details: str) -> str:
    return "<%s>" % " ".join([steps.removeprefix("devices/"), *filter(None, details)])


def screen_ties(screen: minidom.Element) -> list[str]:
    """Its addresses that other nodes lack or would open to all, and a fixed port, which another VM may have there."""
    places = {screen.getAttribute("listen")}
    places |= {n.getAttribute("address") or n.getAttribute("network") for n in below(screen, "listen")}
    fixed = screen.getAttribute("autoport") != "yes" and screen.getAttribute("port") not in ("", "-1")
    return sorted(places - set(LOCAL_ADDRESSES)) + ["port=" + screen.getAttribute("port")] * fixed


def is_foreign_bridge(card: minidom.Element) -> bool:
    """virt-v2v writes VMware's names of networks there."""
    bridge = attribute(card, "source", "bridge")
    converted = "generated by virt-v2v" in before and not os.path.exists("/sys/class/net/" + bridge)
    return card.getAttribute("type") == "bridge" and (converted or not re.fullmatch(r"[^\s/:]{1,15}", bridge))


def check_networks(switch: str, cards: str) -> None:
    nics = below(theirs, "devices/interface")
    names = [attribute(n, "source", "network") or attribute(n, "source", "bridge") or attribute(n, "source", "dev")
             for n in nics]
    chosen = cards.split()
    moved = {names[i] for i, n in enumerate(nics) if i >= len(chosen) and attribute(n, "link", "state") != "down"
             and (n.getAttribute("type") in ("network", "direct") or is_foreign_bridge(n))}
    there = {network for network, bridge in zip(names, chosen + names[len(chosen):]) if bridge == switch}
    if moved and len(moved | there) > 1:
        refuse(", ".join("%d: %s" % pair for pair in enumerate(names, 1)), 3)


def adapt() -> None:
    """An alias of a machine type changes with QEMU, and Debian has none of Ubuntu's or Red Hat's."""
    machine = attribute(theirs, "os/type", "machine")
    if re.fullmatch(r"q35|pc|ubuntu(-q35)?|pc-(q35|i440fx)-[a-z].*", machine):
        child(child(theirs, "os"), "type", machine="pc-q35-7.2" if is_q35() else "pc-i440fx-7.2")
    for card in filter(is_foreign_bridge, below(theirs, "devices/interface")):
        card.setAttribute("type", "network")
        child(card, "source", bridge="", network="default")


def replaced() -> list[str]:
    found = [label("graphics", *screen_ties(n)) for n in below(theirs, "devices/graphics") if screen_ties(n)]
    nics = below(theirs, "devices/interface") if mode == "replaced" else []
    found += [label("interface", attribute(n, "source", "bridge")) for n in nics if is_foreign_bridge(n)]
    found += [label("interface", "network=" + attribute(n, "source", "network")) for n in nics
              if n.getAttribute("type") == "network" and attribute(n, "source", "network") != "default"]
    return found + [label("interface", "type=direct", attribute(n, "source", "dev"))
                    for n in below(theirs, "devices/interface") if n.getAttribute("type") == "direct"]


def state() -> list[tuple[minidom.Element, str, str, str]]:
    """UEFI variables and TPM state as rows of luggage(). Without a path they are in libvirt's default place."""
    found = []
    uefi = attribute(theirs, "os", "firmware") == "efi" or attribute(theirs, "os/loader", "type") == "pflash"
    if below(theirs, "os/nvram") or (uefi and attribute(theirs, "os/loader", "stateless") != "yes"):
        nvram = (below(theirs, "os/nvram") or [document.createElement("nvram")])[0]
        source = text(nvram) or attribute(nvram, "source", "file") or attribute(nvram, "source", "dev")
        default = "/var/lib/libvirt/qemu/nvram/%s_VARS.fd" % text(below(theirs, "name")[0])
        found.append((nvram, source or default, "disk.nvram", "file"))
    for backend in [n for n in below(theirs, "devices/tpm/backend") if n.getAttribute("type") == "emulator"][:1]:
        uuid = "".join(text(n) for n in below(theirs, "uuid")).lower() or "UUID"
        version = "tpm1.2" if backend.getAttribute("version") == "1.2" else "tpm2"
        default = "/var/lib/libvirt/swtpm/%s/%s" % (uuid, version)
        source = attribute(backend, "source", "path") or default
        source += "/tpm2-00.permall" if version == "tpm2" else "/tpm-00.permall"
        if tpm_marks():
            disks = [n.getAttribute("file") for n in below(theirs, "devices/disk/source")]
            source = next((os.path.dirname(f) for f in disks if f.endswith("/disk.img")), folder) + "/disk.tpmstate"
        found.append((backend, source, "disk.tpmstate", "file"))
    return found


def ties(shared):
    files = [n.getAttribute("file") for n in below(theirs, "devices/disk/source")] + [text(n) for n in below(theirs, "os/nvram")]
    found = []
    if mode != "as-is":  # a trainee's VM is judged by its disks and passed-through devices
        found += replaced()
        found += [label("tpm", "persistent_state=no") for node, _, own, _ in state()
                  if own == "disk.tpmstate" and node.getAttribute("persistent_state") != "yes"]
        files += [source for _, source, _, _ in state() if source not in files]
    return found + [f for f in files if f and not f.startswith((shared + "/", shared + "-"))]


def is_empty_drive(disk: minidom.Element) -> bool:
    """The drive for `bascule insert` counts as empty: its medium is not brought along."""
    optional = attribute(disk, "source", "startupPolicy") == "optional"
    return optional and attribute(disk, "source", "file").endswith("/cd.iso")


def luggage():
    """(element, source, name in the folder, format). A disk on the network stays where it is."""
    found, first = [], "disk.img"
    for disk in below(theirs, "devices/disk"):
        if disk.getAttribute("device") == "lun" or below(disk, "shareable") or disk.getElementsByTagName("encryption"):
            refuse("<disk dev=%s>" % attribute(disk, "target", "dev"), 3)
        source = attribute(disk, "source", "file") or attribute(disk, "source", "dev")
        if attribute(disk, "source", "pool"):
            source = "pool:%s/%s" % (attribute(disk, "source", "pool"), attribute(disk, "source", "volume"))
        if source and not is_empty_drive(disk):
            own = "disk.%s.img" % re.sub(r"\W", "", attribute(disk, "target", "dev"))
            if first and disk.getAttribute("device") in ("", "disk"):
                own, first = first, None
            found.append((disk, source, own, attribute(disk, "driver", "type") or "raw"))
    if first:
        refuse("<disk>")
    files = [n for tag in ("kernel", "initrd", "dtb") for n in below(theirs, "os/" + tag) if text(n)]
    found += [(n, text(n), "disk." + n.localName, "file") for n in files]
    found += [(n, text(n), "disk.acpi%d" % i, "file") for i, n in enumerate(below(theirs, "os/acpi/table"))]
    return found + state()


def take_state(node: minidom.Element, target: str) -> None:
    drop(node, "source")
    if node.localName == "backend":
        node.setAttribute("persistent_state", "yes")  # or libvirt deletes the state whenever the VM stops
        if os.path.isdir(folder + "/disk.tpm"):  # imported by an earlier version, for swtpm 0.8
            child(node, "source", type="dir", path=folder + "/disk.tpm")
        else:
            tpm_mark()
        return
    if not node.parentNode:
        child(theirs, "os").appendChild(node)
    if node.hasAttribute("type"):
        node.removeAttribute("type")
    set_text(node, target)


def take_screens() -> None:
    """Every local account can reach a port, even on localhost."""
    for screen in below(theirs, "devices/graphics"):
        has_port = (screen.getAttribute("type") in ("vnc", "spice") and not screen.hasAttribute("socket")
                    and attribute(screen, "listen", "type") not in ("socket", "none"))
        if not has_port and not screen_ties(screen):
            continue
        for key in filter(screen.hasAttribute, ("listen", "port", "tlsPort", "autoport", "websocket")):
            screen.removeAttribute(key)
        drop(screen, "listen")
        child(screen, "listen", type="socket")


def take():
    adapt()
    for node, _, own, kind in luggage():
        if own in ("disk.nvram", "disk.tpmstate"):
            take_state(node, folder + "/" + own)
        elif kind == "file":
            set_text(node, folder + "/" + own)
        else:
            node.setAttribute("type", "file")
            drop(node, "source", "backingStore")
            child(node, "source", file=folder + "/" + own)
            child(node, "driver", name="qemu", type="raw", cache="none")  # no node keeps what another will need
            child(node, "driver", discard="", detect_zeroes="")  # a write into a hole is slow on GFS2
            if os.path.exists("%s/%s.sparse" % (folder, own)):
                child(node, "driver", io="threads")
            elif attribute(node, "driver", "io") in ("", "threads"):  # on GFS2, they write one request at a time
                child(node, "driver", io="native")
    take_screens()
    for drive in filter(is_empty_drive, below(theirs, "devices/disk")):
        child(drive, "source", file=folder + "/cd.iso")
    for log in below(theirs, "devices/serial/log"):
        if log.getAttribute("file").endswith("/%s-console.log" % text(child(theirs, "name"))):
            log.setAttribute("file", attribute(ours, "devices/serial/log", "file"))
    set_text(child(theirs, "name"), name)
    if not below(theirs, "uuid"):
        copy(below(ours, "uuid")[0], theirs)
    for genid in below(theirs, "genid"):  # an empty one would change at every start
        set_text(genid, text(genid) or str(uuid4()))
    own_mac = attribute(ours, "devices/interface/mac", "address")
    for number, card in enumerate(below(theirs, "devices/interface")):
        child(card, "mac", address=attribute(card, "mac", "address") or "52:54:%02x" % (128 + number) + own_mac[8:])
        if card.getAttribute("type") in ("network", "direct"):  # a network of libvirt, or macvtap, ends at its node
            drop(card, "target", "virtualport")
            plug(card, attribute(ours, "devices/interface/source", "bridge"))
    if attribute(theirs, "cpu", "mode") not in ("", "custom") or not below(theirs, "cpu/model"):
        merge_cpu()
    if ours.getAttribute("type") == "qemu":
        theirs.setAttribute("type", "qemu")
        if not below(theirs, "commandline"):
            copy(below(ours, "commandline")[0], theirs)


try:
    document = minidom.parse(sys.stdin.buffer if path == "-" else path)
    theirs, before = document.documentElement, document.toxml()
    if mode == "replaced":
        refuse(", ".join(replaced()), 0)
    if mode == "networks":
        check_networks(*words)
        sys.exit(0)
    if mode == "adapt":
        adapt()
        sys.stdout.buffer.write(document.toxml("utf-8"))
        sys.exit(0)
    if mode == "files":
        print("\n".join("\t".join(row[1:]) for row in luggage()))
        sys.exit(0)
    ours = minidom.parse(sys.stdin.buffer).documentElement
    name = text(below(ours, "name")[0])
    if mode == "take":
        take()
    if [text(n) for n in below(theirs, "name")] != [name]:
        refuse("<name> != " + name)
    if mode != "as-is":
        merge()
except (ExpatError, OSError) as error:
    refuse(error)
except (IndexError, ValueError):
    refuse("<memory>")
if mode in ("ties", "as-is"):
    print(", ".join(ties(words[0])))
else:
    sys.stdout.buffer.write("".join(n.toxml() + "\n" for n in document.childNodes).encode())
    sys.exit(0 if document.toxml() == before else 7)
