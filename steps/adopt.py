# What a machine has of a Pacemaker cluster, as one line of JSON for `bascule adopt` (engine/model/adopt.h).
# It only reads, and no secret leaves it.
import glob, ipaddress, json, os, re, socket, subprocess
from xml.etree import ElementTree

settings, left = [], []


def run(*argv):
    try:
        done = subprocess.run(argv, stdin=subprocess.DEVNULL, capture_output=True, timeout=60)
    except (OSError, subprocess.TimeoutExpired):
        return ""
    return "" if done.returncode else done.stdout.decode(errors="replace")


def read(path):
    try:
        with open(path, errors="replace") as file:
            return file.read().strip()
    except OSError:
        return ""


def xml(text):
    try:
        return ElementTree.fromstring(text)
    except ElementTree.ParseError:
        return ElementTree.Element("nothing")


def say(section, title, **values):
    settings.extend([section, title, key, str(value)] for key, value in values.items() if value not in (None, ""))


def first(pattern, text):
    return next(iter(re.findall(pattern, text, re.M)), "")


def address_of(host):
    try:
        return ipaddress.ip_address(socket.getaddrinfo(host, None)[0][4][0])
    except (OSError, ValueError):
        return None


def told(resource):
    return {p.get("name"): p.get("value", "") for p in resource.findall("instance_attributes/nvpair") if p.get("name")}


def kind_of(resource):
    return "%s (%s)" % (resource.get("id"), resource.get("type") or resource.get("template") or resource.tag)


# --- disks


def iscsi():
    """Says targets and LUNs. Returns the portals, and the LUN of each disk."""
    portals, luns = {}, {}
    for session in glob.glob("/sys/class/iscsi_session/session*"):
        connection = "/sys/class/iscsi_connection/connection%s:0/persistent_" % first(r"\d+$", session)
        portals.setdefault(read(session + "/targetname"), []).append((read(connection + "address"), read(connection + "port"), session))
    short = {iqn: re.sub(r"\W", "-", iqn.split(":")[-1])[-24:].strip("-") for iqn in portals}
    for number, iqn in enumerate(sorted(portals), 1):
        target = short[iqn] if list(short.values()).count(short[iqn]) == 1 else "target-%d" % number
        paths = sorted(portals[iqn])
        addresses = sorted({path[0] for path in paths})
        say("target", target, kind="nas", iqn=iqn, port=paths[0][1], chap_user=read(paths[0][2] + "/username").replace("(null)", ""),
            **dict(zip(("portal", "portal2"), addresses)))
        left.extend(["other", "%s: %s" % (iqn, address)] for address in addresses[2:])
        for block in sorted(b for path in paths for b in glob.glob(path[2] + "/device/target*/*/block/*")):
            lun = first(r":(\d+)/block/", block)
            luns[os.path.basename(block)] = "%s-%s" % (target, lun)
            say("lun", "%s-%s" % (target, lun), target=target, number=lun, size=int(read(block + "/size")) // 8 * 4096)
    return [address_of(path[0]) for paths in portals.values() for path in paths], luns


def lun_under(device, luns):
    """Through partitions, LVM and multipath."""
    device = device.replace("-U ", "UUID=").replace("-L ", "LABEL=")
    device = device if device.startswith("/") else run("findfs", device).strip()
    found = {luns[disk] for disk in run("lsblk", "-nslo", "KNAME", device).split() if disk in luns}
    return found.pop() if len(found) == 1 else None


def mailboxes(luns):
    devices = first(r"^\s*SBD_DEVICE=[\"']?([^\"'\n]*)", read("/etc/default/sbd") or read("/etc/sysconfig/sbd"))
    found = []
    for device in devices.replace(";", " ").split():
        header, lun = run("sbd", "-d", device, "dump"), lun_under(device, luns)
        say("cluster", "", watchdog=first(r"\(watchdog\) *: *(\d+)", header), msgwait=first(r"\(msgwait\) *: *(\d+)", header))
        if lun:
            found.append(lun)
        else:
            left.append(["storage", device])
    say("quorum", "", **dict(zip(("lun", "lun2", "lun3"), found)))
    return found


# --- resources


def fence(resource, members):
    agent, values = resource.get("type", ""), told(resource)
    hosts = re.split(r"[ ,;]+", values.get("pcmk_host_list", ""))
    plugs = dict(re.findall(r"([^ ;:=]+)[:=]([^ ;]+)", values.get("pcmk_host_map", "")))
    hosts = [node for node in members if node in (plugs or hosts)]
    if agent in ("fence_sbd", "external/sbd"):
        return
    if not agent.startswith("fence_") or not hosts:
        return left.append(["resource", kind_of(resource)])
    if len(hosts) == 1:
        say("fence", resource.get("id"), agent=agent, node=hosts[0], plug=plugs.get(hosts[0]) or values.get("plug") or values.get("port"))
    else:
        say("fence", resource.get("id"), agent=agent, plug=" ".join("%s:%s" % (n, plugs.get(n, n)) for n in hosts))
    # where it is and who logs in: of any other value it is not certain that it is no secret
    say("fence", resource.get("id"), **{key: values.get(key) for key in ("ip", "ipaddr", "ipport", "username", "login", "lanplus")})


def guest_address(domain, name):
    macs = [mac.get("address", "").lower() for mac in domain.findall("devices/interface/mac")]
    known = run("virsh", "-q", "domifaddr", "--full", "--source", "agent", "--domain", name) + run("ip", "-4", "neigh")
    found = (first(r"\b\d+(?:\.\d+){3}", line) for mac in macs for line in known.splitlines() if mac in line.split())
    return next(filter(None, found), None)


def machine(resource, mounts, mailbox_luns):
    """Says it. Returns its bridges, and its LUN."""
    domain = xml(read(told(resource).get("config", "")))
    name, memory = domain.findtext("name"), domain.find("memory")
    if not name or memory is None:
        left.append(["definition", kind_of(resource)])
        return [], None
    unit = memory.get("unit", "KiB").lower()
    disks = [s.get("file") or s.get("dev") or s.get("name", "") for s in domain.findall("devices/disk/source")]
    lun = next((mounts[d] for d in sorted(mounts, reverse=True) if disks and disks[0].startswith(d + "/")), None)
    lun = None if lun in mailbox_luns else lun
    left.extend(["storage", disk] for disk in disks[:1] if not lun)
    bridges = [s.get("bridge") for s in domain.findall("devices/interface/source") if s.get("bridge")]
    say("vm", name, resource=resource.get("id"), lun=lun, address=guest_address(domain, name), cards=" ".join(bridges),
        memory=int(memory.text) * (1000 if unit[1:] == "b" else 1024) ** "bkmgtpe".index(unit[0]),
        processors=domain.findtext("vcpu"), offline_action="save" if told(resource).get("snapshot") else None)
    return bridges, lun


def constraints(cib, known):
    """Order and colocation among what was understood are what any such cluster has."""
    known = known | {c.get("id") for tag in ("clone", "group") for c in cib.iter(tag) if all(p.get("id") in known for p in c.iter("primitive"))}
    for c in cib.findall("configuration/constraints/*"):
        about = {c.get(key) for key in ("first", "then", "rsc", "with-rsc")} - {None}
        if len(about) != 2 or not about <= known or c.get("score", "").startswith("-"):
            left.append(["constraint", c.get("id")])
    left.extend(["other", "%s (%s)" % (e.get("id"), e.tag)] for tag in ("alert", "fencing-level", "acl_role", "bundle") for e in cib.iter(tag))


def resources(cib, members, luns):
    """Returns the cluster's address, and the bridges of its virtual machines."""
    of_type = lambda *types: [r for r in cib.iter("primitive") if r.get("type") in types]
    uses = dict.fromkeys(mailboxes(luns), "quorum")
    known, mounts, bridges = {r.get("id") for r in of_type("controld")}, {}, []
    for r in of_type("Filesystem"):
        lun = lun_under(told(r).get("device", ""), luns)
        if lun:
            mounts[told(r).get("directory", "").rstrip("/")] = lun
            known.add(r.get("id"))
    for r in of_type("VirtualDomain", "vm"):
        its_bridges, lun = machine(r, mounts, [l for l in uses if uses[l] == "quorum"])
        bridges += its_bridges
        uses[lun] = "vm"
        known.add(r.get("id"))
    address = None
    for r in of_type("IPaddr2", "IPaddr")[:1]:
        address = told(r).get("ip")
        known.add(r.get("id"))
    for r in cib.iter("primitive"):
        if r.get("class") == "stonith":
            fence(r, members)
        elif r.get("id") not in known:
            left.append(["resource", kind_of(r)])
    for lun in luns.values():
        say("lun", lun, use=uses.get(lun, "data"))
    say("cluster", "", address=address)
    say("hypervisor", "", switch=next(iter(bridges), None), path=next((d for d in mounts if uses.get(mounts[d]) == "vm"), None))
    constraints(cib, known)
    return address, bridges


# --- networks


def stack(links, name):
    """Says the bonds and VLANs under a card, the lowest first."""
    info = links.get(name, {}).get("linkinfo", {})
    if info.get("info_kind") == "vlan":
        stack(links, links[name].get("link"))
        say("node", "", **{"link." + name: "vlan %s %s" % (info["info_data"]["id"], links[name].get("link"))})
    elif info.get("info_kind") == "bond":
        kind = "lacp" if info["info_data"].get("mode") == "802.3ad" else "bond"
        say("node", "", **{"link." + name: " ".join([kind] + [n for n in links if links[n].get("master") == name])})


def cards(links, uses, floating, own, bridges):
    """uses: (word, addresses); the first with an address in a subnet says what it is for."""
    found = []
    for name, link in links.items():
        faces = [ipaddress.ip_interface("%s/%s" % (a["local"], a["prefixlen"])) for a in link.get("addr_info", [])
                 if a.get("scope") == "global" and a["local"] not in floating]
        ports = [n for n in links if links[n].get("master") == name and links[n].get("linkinfo", {}).get("info_kind") != "tun"]
        is_switch = name in bridges[:1] and ports
        for face in faces[:1]:
            use = next((word for word, addresses in uses if any(a and a in face.network for a in addresses)), "")
            found.append({"name": ports[0] if is_switch else name, "address": str(face), "subnet": str(face.network),
                          "use": "enterprise" if is_switch else use, "role": "switch" if is_switch else "manage" if face.ip == own else ""})
            stack(links, found[-1]["name"])
        left.extend(["network", str(face.network)] for face in faces[1:])
    return found


def survey():
    links = {link["ifname"]: link for link in json.loads(run("ip", "-json", "-details", "address") or "[]")}
    mine = [address_of(a["local"]) for link in links.values() for a in link.get("addr_info", []) if a.get("scope") == "global"]
    conf = re.sub(r"(?m)^\s*#.*", "", read("/etc/corosync/corosync.conf"))
    cib = xml(run("cibadmin", "--query") or read("/var/lib/pacemaker/cib/cib.xml"))
    unames = {n.get("id"): n.get("uname") for n in cib.findall("configuration/nodes/node")}
    members, name, rings = [], None, []
    for node in re.findall(r"\bnode\s*{([^}]*)}", conf):
        members.append(first(r"^\s*name:\s*(\S+)", node) or unames.get(first(r"nodeid:\s*(\d+)", node)) or first(r"ring0_addr:\s*(\S+)", node))
        its = [address_of(host) for host in re.findall(r"ring\d_addr:\s*(\S+)", node)]
        if any(a and a in mine for a in its):
            name, rings = members[-1], its
    if not name:  # Debian's example too, which has the loopback alone
        return {"name": socket.gethostname().split(".")[0], "nics": cards(links, [], [], None, [])}
    say("cluster", "", token=first(r"^\s*token:\s*(\d+)", conf) or 3000)
    say("node", "", iqn=first(r"^InitiatorName=(\S+)", read("/etc/iscsi/initiatorname.iscsi")))
    if re.search(r"\bdevice\s*{", conf):
        left.append(["other", "corosync-qdevice " + first(r"^\s*host:\s*(\S+)", conf)])
    portals, luns = iscsi()
    address, bridges = resources(cib, members, luns)
    guests = {row[1] for row in settings if row[0] == "vm"}
    left.extend(["domain", guest] for guest in run("virsh", "-q", "list", "--all", "--name").splitlines() if guest.strip() and guest.strip() not in guests)
    own = address_of(name)
    uses = [("enterprise", [address and address_of(address)]), ("storage", portals),
            ("heartbeat", [a for a in rings if a != own]), ("enterprise", [own])]
    floating = [told(r).get("ip") for r in cib.iter("primitive") if r.get("type", "").startswith("IPaddr")]
    return {"name": name, "cluster": first(r"cluster_name:\s*(\S+)", conf) or "cluster", "members": members,
            "nics": cards(links, uses, floating, own, bridges)}


print("\n" + json.dumps(dict(survey(), settings=settings, left=left)))
