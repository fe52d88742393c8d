"""For order.test: order.py BASCULE EXAMPLE FOLDER SEED. Prints each identity that depends on the file's order.

The example is built into a CIB file by the naming functions of the real scripts, and the real cibadmin. Its
sections are then shuffled and some are removed. The last line is the number of identities that were compared.
"""
import os
import random
import re
import subprocess
import sys
from pathlib import Path

BASCULE, EXAMPLE, FOLDER, SEED = sys.argv[1:5]
FILE = Path(FOLDER, "cluster.ini")
CIB = Path(FOLDER, "cib.xml")
# The scripts below are those of hv-1, which small-site.ini calls kvm-a.
TEXT = Path(EXAMPLE).read_text(encoding="utf-8").replace("kvm-a", "hv-1")
LINUX = "platform = hyperv" not in TEXT
PARAMETER = re.compile(r"^\$?(?:lun_(?:letter|label|number|serial)|node_iqn|quorum_lun\d?) ?=.*", re.MULTILINE)
MORE = """
[lun fast]\ntarget = nas\nnumber = 7\nsize = 4 GiB\nuse = vm\nletter = F
[lun bulk]\ntarget = nas\nnumber = 8\nsize = 4 GiB\nuse = vm\nletter = G
[vm spare]\nlun = fast\naddress = 192.168.1.240\nmemory = 64 MiB
"""

FOR_VMS = r"\A(?![\s\S]*^use = (quorum|data))"  # also the default

Sections = dict[str, str]


def run(*command: str, stdin: str = "") -> str:
    done = subprocess.run(command, input=stdin, capture_output=True, encoding="utf-8", check=False,
                          env={**os.environ, "CIB_file": str(CIB)})
    if done.returncode or not (done.stdout or "--modify" in command):
        sys.exit(f"{command}: status {done.returncode}: {done.stderr}")
    return done.stdout


def script(*task: str) -> str:
    return run(BASCULE, "script", str(FILE), *task)


def call(text: str, command: str) -> str:
    """Runs a command in place of the script's verb."""
    return run("sh", stdin=text[:text.rindex("bascule_run ")] + "set -u\n" + command + "\n")


def named(sections: Sections, kind: str, having: str = "") -> list[str]:
    return [title.split(" ", 1)[1] for title, body in sections.items()
            if title.startswith(kind + " ") and re.search(having, body, re.MULTILINE)]


def file_system(lun: str, point: str = "") -> str:
    return call(script("cluster/storage", "hv-1", lun), f"lun_point; {point}\ndev=/dev/$name; storage_xml")


def identities(sections: Sections, node_ids: str) -> dict[str, str]:
    FILE.write_text("".join(sections.values()), encoding="utf-8")
    found = {}
    nodes = named(sections, "node", "^roles.*hypervisor")
    for node in nodes:
        found["initiator " + node] = str(PARAMETER.findall(script("initiator/service", node)))
    for lun in named(sections, "lun", "^target = nas$"):
        step = "luns/quorum" if lun in named(sections, "lun", "^use = quorum") else "luns/format"
        found["volume " + lun] = str(PARAMETER.findall(script(step, nodes[0], lun)))
        if named(sections, "node", "^roles.*storage"):
            found["store " + lun] = str(PARAMETER.findall(script("target/luns", "srv-clust", lun)))
    if not LINUX:
        return found
    for lun in named(sections, "lun", FOR_VMS):
        found["file system " + lun] = file_system(lun)
    for vm in named(sections, "vm"):
        found["role " + vm] = call(script("ha/role", "hv-1", vm), 'role_names; echo "$role $folder"')
        found["domain " + vm] = call(script("vm/define", "hv-1", vm),
                                     'define_names; define_hardware; echo "$file $hw_uuid $hw_mac"')
    create = script("cluster/create", "hv-1")
    found["SBD devices"] = str(PARAMETER.findall(create))
    conf = call(create, f"node_ids_all='hv-1\t{node_ids}'; create_wanted; echo \"$create_want\"")
    for node, number in re.findall(r"name: (\S+)\s+nodeid: (\d+)", conf):
        found["id " + node] = number
    return found


def build(sections: Sections, first: str) -> None:
    """Gives the cluster its file systems. `first` gets the plain path, as the file's first LUN once did."""
    FILE.write_text("".join(sections.values()), encoding="utf-8")
    for lun in named(sections, "lun", FOR_VMS) if LINUX else []:
        xml = file_system(lun, "point=$hypervisor_path" + ("" if lun == first else "-$name"))
        run("cibadmin", "--modify", "--allow-create", "--scope", "configuration",
            "--xml-text", f"<configuration>{xml}</configuration>")


def edited(sections: Sections, rng: random.Random, lun: str) -> Sections:
    """In another order, and without that LUN and its VMs."""
    gone = ["lun " + lun] + ["vm " + vm for vm in named(sections, "vm", f"^lun = {lun}$")]
    titles = [title for title in sections if title not in gone]
    return {title: sections[title] for title in rng.sample(titles, len(titles))}


def compare(what: str, before: dict[str, str], after: dict[str, str]) -> int:
    for key, value in after.items():
        if value != before[key] or value == "[]":
            print(f"{what}: {key} was {before[key]!r} and is {value!r}")
    return len(after)


def main() -> None:
    rng = random.Random(SEED + Path(EXAMPLE).name)
    sections = {match[1]: match[0] for match in re.finditer(r"^\[(.*)\]\n(?:(?!\[).*\n)*", TEXT + MORE, re.MULTILINE)}
    CIB.write_text(run("cibadmin", "--empty"), encoding="utf-8")
    bare = identities(sections, "-")
    count = compare("bare machines", bare, identities(dict(reversed(sections.items())), "-"))
    first = rng.choice(["vm", "fast", "bulk"])
    build(sections, first)
    node_ids = " ".join(f"{node}={i + 1}" for i, node in enumerate(named(sections, "node", "^roles.*hypervisor")))
    built = identities(sections, node_ids)
    if LINUX and 'name="directory" value="/vm"' not in built["file system " + first]:
        print(f"{first} has lost the folder that it was built with")
    for lun in "none", first:
        count += compare("without " + lun, built, identities(edited(sections, rng, lun), node_ids))
    print(count)


main()
