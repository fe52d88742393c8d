# DEFINITION ISO: prints the target of the CD drive for this file. If the definition has to change for that, the new
# one follows. Exits with 1 if the bus has no room for a drive, and with 3 if the installer is in the only one.
import sys
from xml.dom import minidom

path, iso = sys.argv[1:]
document = minidom.parse(path)


def attribute(node: minidom.Element, tag: str, name: str) -> str:
    return next((n.getAttribute(name) for n in node.getElementsByTagName(tag)), "")


def element(text: str) -> minidom.Element:
    made: minidom.Element = document.importNode(minidom.parseString(text).documentElement, True)
    return made


def drive_add(disks: list[minidom.Element]) -> minidom.Element:
    q35 = "q35" in attribute(document.documentElement, "type", "machine")
    bus, prefix, letters = ("sata", "sd", "abcdefghijkl") if q35 else ("ide", "hd", "dcba")
    taken = [attribute(disk, "target", "dev") for disk in disks]
    free = [prefix + letter for letter in letters if prefix + letter not in taken]
    if not free:
        sys.exit(1)
    drive = element(
        '<disk device="cdrom"><driver name="qemu" type="raw"/><target dev="%s" bus="%s"/><readonly/></disk>'
        % (free[0], bus))
    document.getElementsByTagName("devices")[0].appendChild(drive)
    return drive


def main() -> None:
    disks = document.getElementsByTagName("disk")
    drives = {attribute(disk, "source", "file"): disk for disk in disks if disk.getAttribute("device") == "cdrom"}
    usable = [drives[file] for file in (iso, "", *drives) if file in drives and not file.endswith("/disk.seed")]
    drive = usable[0] if usable else drive_add(disks)
    print(attribute(drive, "target", "dev"), flush=True)
    if iso in drives:
        return
    if attribute(drive, "source", "file").endswith("/disk.iso"):
        sys.exit(3)
    for source in drive.getElementsByTagName("source"):
        source.parentNode.removeChild(source)
    drive.setAttribute("type", "file")
    drive.appendChild(element('<source startupPolicy="optional"/>')).setAttribute("file", iso)
    sys.stdout.buffer.write("".join(n.toxml() + "\n" for n in document.childNodes).encode())


main()
