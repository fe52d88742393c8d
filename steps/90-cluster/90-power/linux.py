# The fence devices of the cluster file (the tables fences and fence.params) beside the configuration on stdin.
#   wanted    prints what it has to contain
#   surplus   the ids of what it has of them and should not
#   differs   the first id that is not as it should be
import re, sys
from xml.etree.ElementTree import Element, SubElement, parse, tostring

mode = sys.argv[1]
devices, params = ([row.split("\t") for row in table.split("\n") if row] for table in sys.argv[2:])
cib, wanted, levels = parse(sys.stdin.buffer).getroot(), Element("configuration"), {}
resources, constraints, topology = (SubElement(wanted, tag) for tag in ("resources", "constraints", "fencing-topology"))
sbd_delay = next((p.get("value") for p in cib.iter("nvpair") if p.get("id") == "fencing-delay"), "")


def add(parent, tag, suffix, **attributes):
    return SubElement(parent, tag, id="%s.%s" % (resource, suffix), **attributes)


for device, agent, delay, plugs in devices:
    resource, plugs = "fencing-" + device, dict(p.split(":", 1) for p in plugs.split())
    told = {name: "lrm://" if text == "ask" else text for owner, name, text in params if owner == device}
    told.update(pcmk_host_check="static-list", pcmk_host_list=" ".join(plugs),
                pcmk_host_map=";".join("%s:%s" % (n, p.replace(":", "\\:")) for n, p in plugs.items() if p),
                pcmk_delay_base=re.sub(r":[1-9]\d*s", ":%ss" % delay, sbd_delay))
    if not told["pcmk_host_map"]:  # or the name of the node would be given as its plug, unlike in the proof
        told.setdefault("pcmk_host_argument", "none")
    primitive = SubElement(resources, "primitive", {"id": resource, "class": "stonith", "type": agent})
    pairs = add(primitive, "instance_attributes", "attributes")
    for name in filter(told.get, told):
        add(pairs, "nvpair", "attributes." + name, name=name, value=told[name])
    add(add(primitive, "meta_attributes", "meta"), "nvpair", "forget", name="failure-timeout", value="600s")
    operations = SubElement(primitive, "operations")
    add(operations, "op", "start", name="start", interval="0s", timeout="120s")
    add(operations, "op", "monitor", name="monitor", interval="1800s", timeout="120s")
    for node in plugs:
        levels.setdefault(node, []).append(resource)
        if len(plugs) == 1:
            add(constraints, "rsc_location", "elsewhere", rsc=resource, node=node, score="-INFINITY")
for node, first in levels.items():
    for index, names in ("1", first), ("2", ["fencing"]):
        SubElement(topology, "fencing-level", id="bascule-%s-%s" % (node, index), target=node, index=index,
                   devices=",".join(names))


def ours(root):
    """By id, whatever refers to another before that."""
    made = [p for p in root.iter("primitive") if any(c.get("id") == p.get("id") + ".attributes" for c in p)]
    found = [e for e in root.iter("fencing-level") if e.get("id").startswith("bascule-")]
    found += [e for e in root.iter("rsc_location") if e.get("id") == e.get("rsc", "") + ".elsewhere"]
    found += made + [e for p in made for e in p.findall("instance_attributes/nvpair")]
    return {e.get("id"): e.attrib for e in found}


has, should = ours(cib), ours(wanted)
if mode == "wanted":
    print("".join(tostring(part).decode() for part in wanted))
elif mode == "surplus":
    print(*(i for i in has if i not in should))
else:
    print(next((i for i in [*should, *has] if has.get(i) != should.get(i)), ""))
