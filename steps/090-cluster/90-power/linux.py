# The fence devices of the cluster file beside the configuration on stdin. The arguments are a mode and the
# tables fences, fence.params and node.untested (cluster/power-test), and the words of power_reservation.
#   wanted    prints what it has to contain
#   surplus   the ids of what it has of them and should not
#   devices   the resources that it has to contain
#   differs   the first id that is not as it should be
#   state     that id, a colon, and the devices
import re, sys
from xml.etree.ElementTree import Element, SubElement, parse, tostring

mode = sys.argv[1]
devices, params, tests = ([row.split("\t") for row in table.split("\n") if row] for table in (sys.argv + [""])[2:5])
reserved = "".join(sys.argv[5:6]).split()
untested = {row[0]: row[-1].split() for row in tests}
cib, wanted, levels = parse(sys.stdin.buffer).getroot(), Element("configuration"), {}
resources, constraints, topology = (SubElement(wanted, tag) for tag in ("resources", "constraints", "fencing-topology"))
sbd_delay = next((p.get("value") for p in cib.iter("nvpair") if p.get("id") == "fencing-delay"), "")


def add(parent, tag, suffix, **attributes):
    return SubElement(parent, tag, id="%s.%s" % (resource, suffix), **attributes)


def level_of(node: str, plug: str) -> str:
    """Devices that were only tested together stay together: one of them alone may leave the node running."""
    return "outlets" if plug and "together" not in untested.get(node, []) else "bmc"


def escaped(plug: str) -> str:
    return plug.replace(":", "\\:").replace("\\040", "\\ ")


def delay_of(seconds: str) -> str:
    """It spares the same node as that of SBD."""
    return re.sub(r":[1-9]\d*s", ":%ss" % seconds, sbd_delay)


def primitive_add(agent: str, told: dict[str, str]) -> Element:
    """Returns its operations."""
    used.append(resource)
    primitive = SubElement(resources, "primitive", {"id": resource, "class": "stonith", "type": agent})
    pairs = add(primitive, "instance_attributes", "attributes")
    for name in filter(told.get, told):
        add(pairs, "nvpair", "attributes." + name, name=name, value=told[name])
    add(add(primitive, "meta_attributes", "meta"), "nvpair", "forget", name="failure-timeout", value="600s")
    operations = SubElement(primitive, "operations")
    add(operations, "op", "start", name="start", interval="0s", timeout="120s")
    return operations


used = []
if reserved:
    resource = "fencing.reservation"
    # A node that has not won waits for its SBD message, at most until that would have reset it.
    primitive_add("fence_bascule", {
        "arbiter": reserved[3], "luns": " ".join(reserved[4:]), "pcmk_host_check": "static-list",
        "pcmk_host_list": " ".join(reserved[1:3]), "pcmk_host_argument": "none",
        "pcmk_reboot_retries": "1", "pcmk_off_retries": "1", "pcmk_reboot_timeout": "%ss" % (int(reserved[0]) + 15)})
    # SBD's resource is slow to start, and works unstarted. Begun before the fencing, its start would hold up the VMs.
    add(constraints, "rsc_order", "order", first="dlm-clone", then="fencing", kind="Optional", symmetrical="false",
        **{"first-action": "stop", "then-action": "start"})
    levels = {node: {"reservation": [resource]} for node in reserved[1:3]}
for device, agent, delay, plugs in devices:
    resource, plugs = "fencing-" + device, dict(p.split(":", 1) for p in plugs.split())
    alone = len(plugs) == 1
    plugs = {n: p for n, p in plugs.items() if level_of(n, p) not in untested.get(n, [])}
    if not plugs:
        continue
    told = {name: "lrm://" if text == "ask" or name == "community" else text
            for owner, name, text in params if owner == device}
    told.update(pcmk_host_check="static-list", pcmk_host_list=" ".join(plugs),
                pcmk_host_map=";".join("%s:%s" % (n, escaped(p)) for n, p in plugs.items() if p),
                pcmk_delay_base=delay_of(delay))
    # SBD is always the last level, so a silent device gets one try. Its time does not shrink with msgwait.
    for action in ("reboot", "off"):
        told.setdefault("pcmk_%s_retries" % action, "1")
        told.setdefault("pcmk_%s_timeout" % action, "90s")
    if not told["pcmk_host_map"]:  # or the name of the node would be given as its plug, unlike in the proof
        told.setdefault("pcmk_host_argument", "none")
    add(primitive_add(agent, told), "op", "monitor", name="monitor", interval="1800s", timeout="120s")
    for node, plug in plugs.items():
        levels.setdefault(node, {}).setdefault(level_of(node, plug), []).append(resource)
        if alone:
            add(constraints, "rsc_location", "elsewhere", rsc=resource, node=node, score="-INFINITY")
for node, power in levels.items():
    for index, names in enumerate([*filter(None, map(power.get, ("reservation", "bmc", "outlets"))), ["fencing"]], 1):
        SubElement(topology, "fencing-level", id="bascule-%s-%s" % (node, index), target=node, index=str(index),
                   devices=",".join(names))


def ours(root):
    """By id, whatever refers to another before that."""
    made = [p for p in root.iter("primitive") if any(c.get("id") == p.get("id") + ".attributes" for c in p)]
    found = [e for e in root.iter("fencing-level") if e.get("id").startswith("bascule-")]
    found += [e for e in root.iter("rsc_location") if e.get("id") == e.get("rsc", "") + ".elsewhere"]
    found += [e for e in root.iter("rsc_order") if e.get("id") == "fencing.reservation.order"]
    found += made + [e for p in made for e in p.findall("instance_attributes/nvpair")]
    return {e.get("id"): e.attrib for e in found}


has, should = ours(cib), ours(wanted)
if mode == "wanted":
    print("".join(tostring(part).decode() for part in wanted))
elif mode == "devices":
    print(*used)
elif mode == "surplus":
    print(*(i for i in has if i not in should))
else:
    differs = next((i for i in [*should, *has] if has.get(i) != should.get(i)), "")
    print(differs + ":" + " ".join(used) if mode == "state" else differs)
