"""bypass.py STEPS: prints each line of a step that could write to the CIB without cib_write."""
import re
import sys
from pathlib import Path
from typing import Iterator

TOOL = re.compile(r"(?<![\w.-])(cibadmin|cibsecret|crm_(?:attribute|resource|node|failcount|standby|shadow|ticket|"
                  r"master)|attrd_updater|stonith_admin|crmadmin|(?:pcs|crm)(?= [a-z-]))(?![\w-])")
READS = re.compile(r"(?<![\w-])(--query|-Q|--empty|--wait|--locate|--list|--list-registered|--history|--get-parameter|"
                   r"--name\"?\s*(2>|$))(?![\w-]{2})")
GATED = re.compile(r"cib_write (cibadmin|crm_attribute|crm_resource|crm_node .*--remove) ")
DISARMS = re.compile(r"bascule_may_stop=|gate_unmanaged=|\b(cib_write|gate_\w+) *\(\)")

# (end of the path, part of the line)
EXEMPT = [
    # Pacemaker runs these by itself. They record a fencing, set the delay of a fence device, and report on a LUN.
    ("files/alert.sh", "--name bascule-fenced --update"),
    ("files/alert.sh", 'cibadmin --modify --scope resources --xml-text "<resources>$change</resources>"'),
    ("files/alert.sh", "attrd_updater --refresh"),
    ("agents/lun.sh", 'attrd_updater -n "$attribute"'),
    # This only brings forward the end of a failed mount's failure-timeout.
    ("agents/lun.sh", 'crm_resource --cleanup --resource "fs-$name"'),
    # A preference for a node that has just been fenced holds no VM. Those of its job go once the cluster is at rest.
    ("files/alert.sh", 'cibadmin --delete-all --force --xpath "$pins"'),
    # The guard of a migration only keeps Pacemaker from stopping a VM. Without it, all is as Pacemaker would have it.
    ("files/alert.sh", 'cibadmin --delete-all --force --xpath "$guards"'),
    ("lib/handover.sh", "guards_drop() {"),
    ("lib/handover.py", 'call("'),
    # Without its first fencing level, the cluster only fences more slowly.
    ("files/reserved.py", '"--xpath", LEVELS'),
    # The node is stopping, and these migrations replace those that Pacemaker would order for that.
    ("files/drain.py", '"crm_'),
    ("files/drain.py", 'call("cibadmin", "--modify"'),
    # The cluster's name has been typed, which covers every VM, and there is no time to ask the scheduler.
    ("68-press/linux.sh", "timeout 5 cibadmin --modify"),
    # This is cib_write with a wait before the command.
    ("45-reboot/linux.sh", "gate_pass reboot_refresh_run crm_resource --refresh"),
    ("lib/migrate.sh", 'gate_pass "${2:-run}" cibadmin --modify'),
    # And this one accepts a time-out.
    ("lib/migrate.sh", "gate_pass vm_cleanup_run crm_resource --cleanup"),
    # A peer records the test while this node is off. No rule reads the attribute.
    ("power-test/linux.sh", "--name $power_note --update"),
    # These fence a node and configure nothing.
    ("fence-test/linux.sh", 'stonith_admin --reboot "$node_name"'),
    ("080-power/linux.sh", 'fence "$drill_node"'),
    ("install/linux.sh", "for install_tool in "),
    # A pattern for log lines.
    ("15-why/linux.sh", "text ~ /^Client stonith_admin"),
    # The cache of queries passes on the commands of its callers, which are checked here.
    ("lib/reads.sh", "[ -x /usr/sbin/cibadmin ]"),
    ("lib/reads.sh", 'cibadmin() { reads_cibadmin "$@"; }'),
    ("lib/reads.sh", 'reads_run cibadmin "$@"'),
    ("lib/reads.sh", 'reads_once cibadmin "$@"'),
]


def bypasses(line: str) -> bool:
    if DISARMS.search(line) or any(not GATED.match(line, at.start()) for at in re.finditer(r"\bcib_write\b", line)):
        return True
    for tool in TOOL.finditer(line):
        command = re.split(r"[;|)]|&&", line[tool.end():])[0]
        gated = line[:tool.start()].endswith(("cib_write ", "cib_allows ", "trial_write "))
        if not gated and not READS.search(command):
            return True
    return False


def findings(steps: Path) -> Iterator[str]:
    for path in sorted(steps.rglob("*")):
        if not path.is_file() or path.suffix in (".ini", ".txt", ".ps1", ".pyc") or path == steps / "lib/cibwrite.sh":
            continue
        for line in path.read_text(encoding="utf-8").replace("\\\n", " ").split("\n"):
            exempt = any(str(path).endswith(end) and part in line for end, part in EXEMPT)
            if not exempt and not line.lstrip().startswith("#") and bypasses(line):
                yield f"{path.relative_to(steps)}: {line.strip()}"


for finding in findings(Path(sys.argv[1])):
    print(finding)
