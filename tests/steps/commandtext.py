#!/usr/bin/env python3
"""Prints where the command texts below a steps folder and their scripts disagree."""
import re
import sys
from pathlib import Path

# A command that changes the node. A script must run it through `run`.
CHANGES = re.compile(
    r"(?:^\t+|\{ |&& |\|\| |\| |! |; )(systemctl (?:--no-reload )?(?:start|stop|restart|enable|disable|daemon-reload)"
    r"|ln -s|apt-mark|mkfs\.gfs2 -|wipefs|tunegfs2|iscsiadm -m (?:node|discovery)|modprobe|mount -t|gfs2_jadd|gfs2_grow"
    r"|adcli (?:join|delete)|networkctl re|fallocate(?! -o)|virsh (?:undefine|autostart)|corosync-keygen)", re.M)
LOGGED = re.compile(r"(?:^\t+|[{(&|!;)] |if )(?:run|ran|run_input|cib_write) (?:env \S+ )?([a-z][\w.-]*)(.*)", re.M)


def functions(text: str) -> dict[str, str]:
    text = re.sub(r"(?m)^\s*#.*\n", "", text)
    return {name: short or long
            for name, short, long in re.findall(r"(?ms)^(\w+)\(\)(?: (\{[^\n]*)$|\n\{\n(.*?)^\}$)", text)}


def reached(known: dict[str, str]) -> str:
    """The functions that apply and undo may call, without those that only restore or gate."""
    seen = {"cib_write", "run", "ran", "run_input", "file_back", "put_file", "rollback_cancel",
            "network_boot_arm"}
    todo, code = ["apply", "undo"], ""
    while todo:
        name = todo.pop()
        if name in known and name not in seen:
            seen.add(name)
            code += known[name] + "\n"
            todo += re.findall(r"(?<![\w$-])[a-z]\w*", known[name])
    return code


def problems(step: Path, library: dict[str, str]) -> list[str]:
    shared = step.parent / "linux.sh"
    own = functions((step / "linux.sh").read_text())
    if "apply" not in own:
        return []
    if not (step / "linux.txt").exists():
        return ["linux.txt is missing"]
    text = (step / "linux.txt").read_text()
    code = reached(library | functions(shared.read_text() if shared.exists() else "") | own)
    found = [f"{match[1]} does not go through run" for match in CHANGES.finditer(code)]
    for program, rest in LOGGED.findall(code):
        if program == "sg_persist" and "--out " not in code.replace(library["lun_persist"], ""):
            continue
        verb = re.match(r" (?:--no-reload )?([a-z-]+)", rest) if program == "systemctl" else None
        wanted = rf"{re.escape(program)}\b" + (rf".* {verb[1]}" if verb else "")
        if not re.search(wanted, text.replace("cib:", "cibadmin")):
            found.append(f"{program} {verb[1] if verb else ''} is not in linux.txt")
    if len(re.findall(r"(?m)^ *#fr ", text)) < len(re.findall(r"(?m)^# ", text)):
        found.append("a note has no French")
    return sorted(set(found))


def lacks_main(text: str) -> bool:
    """True if the apply part has several commands that are not optional, and marks none as main."""
    part = text.split("== undo")[0]
    part = re.sub(r"(?m)^( *)(?:.*: )?optional:(?: .*\n|\n(?:\1 .*\n)*)", "", part)
    commands = re.findall(r"(?m)(?:^ *|: )(?:\$ |admin\$ |file /|append /|input |cib:|program /)", part)
    return len(commands) > 1 and "main: " not in part


def main() -> None:
    steps = Path(sys.argv[1])
    library = functions("\n".join(path.read_text() for path in sorted(steps.glob("lib/*.sh"))))
    for script in sorted(steps.glob("[0-9]*/*/linux.sh")):
        if not re.search(r"-(backup|drill|operate)$", script.parent.parent.name):  # these are in no runbook
            for problem in problems(script.parent, library):
                print(f"{script.parent.relative_to(steps)}: {problem}")
    for path in sorted([*steps.glob("[0-9]*/*/linux.txt"), *steps.glob("[0-9]*/*/hyperv.txt")]):
        if lacks_main(path.read_text()):
            print(f"{path.relative_to(steps)}: no command is marked with main:")


main()
