"""drainstop.py ROOT CIB SCENARIO: runs bascule-drain, as installed below ROOT, on hv-1. The scheduler is the real one,
on that CIB. A stand-in takes the place of the migrations. Prints what the program has written."""
import os
import re
import sys
import types
from pathlib import Path
from xml.etree import ElementTree

ROOT, scenario = Path(sys.argv[1]), sys.argv[3]
drain = types.ModuleType("drain")
exec((ROOT / "usr/local/sbin/bascule-drain").read_text(), vars(drain))
handover = sys.modules["handover"]
cib = ElementTree.parse(sys.argv[2]).getroot()
seen = []


def call(*command, real=handover.call, **options):
    text = " ".join(command)
    if command[0] in ("env", "crm_simulate"):
        return real(*command, **options)
    if command[0] == "crm_attribute":
        seen.append(f"{command[-3]}({command[4]})")
    elif "-o resources" in text:
        seen.append("guard")
    elif "-o constraints" in text:
        seen.extend(f"pin({vm},{to})" for vm, to in re.findall(r'rsc="(.*?)" node="(.*?)"', text))
    elif "--delete-all" in text:
        seen.append("unpin")
    return {"cibadmin --query": ElementTree.tostring(cib, "unicode"), "crm_node --name": "hv-1\n"}.get(text, "")


def run(watcher):
    watcher.cib = cib
    watcher.begin()
    if scenario == "both_later":
        attribute("hv-2", "bascule-leaving")
    outcome = "yielded" if watcher.is_needed_elsewhere() else "failed" if scenario == "fails" else "left"
    handover.write("report", "".join(f"{vm} {outcome}\n" for vm in watcher.moves))


def pair(parent, kind, name, value):
    ElementTree.SubElement(ElementTree.SubElement(parent, kind, id=f"set-{name}"), "nvpair", id=f"one-{name}",
                           name=name, value=value)


def attribute(node, name):
    state = cib.find(f"status/node_state[@uname='{node}']")
    pair(ElementTree.SubElement(state, "transient_attributes", id=node), "instance_attributes", name, "1")


drain.call = handover.call = call
drain.Drain.run = run
drain.print = lambda *_, **__: None
os.environ["MAINPID"] = "" if scenario == "crashed" else "41"
if scenario == "both":
    attribute("hv-2", "bascule-leaving")
elif scenario == "no_quorum":
    cib.set("have-quorum", "0")
elif scenario == "halted":
    pair(cib.find(".//crm_config"), "cluster_property_set", "stop-all-resources", "true")
elif scenario == "pinned":
    ElementTree.SubElement(cib.find(".//constraints"), "rsc_location", id="bascule-move-web.by.hv-2", rsc="vm-web",
                           node="hv-2", score="INFINITY")
elif scenario == "fixed":
    cib.find(".//primitive[@id='vm-db']//nvpair[@name='allow-migrate']").set("value", "false")
elif scenario == "hurry":
    Path(drain.HURRY).touch()
drain.main()
print(*seen)
