"""platforms.py SOURCE-TREE PLATFORM [FILE…]: prints the terms of the other platform in these files, or else in the
texts of steps, exercises, forms and glossary. Deliberate comparisons are listed in platforms.txt."""
import re
import sys
from pathlib import Path

TOP, PLATFORM = Path(sys.argv[1]), sys.argv[2]
OTHER = "linux" if PLATFORM == "hyperv" else "hyperv"
SCRIPTS = {"linux": "linux.sh", "hyperv": "hyperv.ps1"}
TERMS = {
    "linux": r"(?i:\b(?:debian|sbd|pacemaker|corosync|libvirtd?|qemu|kvm|gfs2|dlm\w*|virsh|system(?:d|ctl)|journalctl"
             r"|chronyc?|samba|sssd|adcli|targetcli|iscsiadm|apt|dpkg|crm_\w+|nftables|watchdog|sudo|qcow2|apparmor"
             r"|udev|stonith|qdevice|quorum device|arbitre de quorum|fenc(?:e[sd]?|ing)|restic)\b)"
             r"|\b(?:Linux|CIB|LIO)\b|(?<![\w.])/(?:etc|dev|var/lib|proc|sys)/",
    "hyperv": r"\b(?:Windows|Hyper-V|PowerShell|NTFS|VHDX|MPIO|StarWind|CSV|Cluster Shared Volume|Failover Clustering"
              r"|[Ww]itness|[Tt]émoin|drive letter|lettre de lecteur|(?:Get|Set|New|Test|Add)-[A-Z]\w+)\b|\b[A-Z]:\\",
}


def read(path):
    return path.read_text(encoding="utf-8") if path.exists() else ""


def entries(ini):
    """The values by section and key, with PLATFORM's sections merged into the common ones."""
    values, section = {}, ""
    for line in re.sub(r"\n[ \t]+", " ", read(ini)).splitlines():
        if line.startswith("["):
            section = line.strip("[]").removesuffix(PLATFORM).strip() or "step"
        elif "=" in line and line[0] not in "#;" and not section.endswith(OTHER):
            key, value = line.split("=", 1)
            values[section, key.strip()] = value.strip()
    return values


def messages(ini, scripts):
    """Titles and summaries, and the messages that these scripts name."""
    named = set(re.findall(r"\b(?:todo|fail\w*|warn|hint|reason|passed|because) '?([a-z][a-z-]*)", scripts))
    for (_, key), value in entries(ini).items():
        name = key.removesuffix("[fr]")
        if name in ("title", "summary", "now", "output", "msg.ask") or name[:4] == "msg." and name[4:] in named:
            yield f"{ini}: {key}", value


def step_texts():
    script = SCRIPTS[PLATFORM]
    library = "".join(map(read, TOP.glob("steps/lib/*" + Path(script).suffix)))
    yield from messages(TOP / "steps/lib/messages.ini", library)
    for ini in TOP.glob("steps/*/chapter.ini"):
        yield from messages(ini, "".join(map(read, ini.parent.rglob(script))))
    for ini in TOP.glob("steps/*/*/step.ini"):
        step, own = ini.parent, read(ini.parent / script)
        if not own and ((step / SCRIPTS[OTHER]).exists() or step.name.endswith("-demo")):
            continue
        yield from messages(ini, own)
        for why in step.glob("why*.txt"):
            text = re.sub(rf"(?m)^\[({OTHER}|both)] .*", "", read(why))
            if not text.strip():
                print(f"{why}: no line is left")
            yield why, text


def exercise_texts():
    for ini in TOP.glob("exercises/*/exercise.ini"):
        values = entries(ini)
        if PLATFORM not in values.get(("exercise", "platforms"), "linux"):
            continue
        for (section, key), value in values.items():
            translated = (section, key.removesuffix("[fr]") + "[fr]") in values
            if translated and not re.search(r"\.linux" if OTHER == "linux" else r"\.(hyperv|model)", key):
                yield f"{ini}: [{section}] {key}", value
        for ending in "txt", "fr.txt":
            yield f"{ini.parent}/page.{ending}", (read(ini.parent / f"page.{PLATFORM}.{ending}")
                                                  or read(ini.parent / f"page.{ending}"))


def shared_texts():
    """The forms' help and the glossary serve both platforms: a text with the terms of one must say which applies."""
    def joined(path):
        return re.sub(r'"\s*\n\s*"', "", read(TOP / path))

    french = dict(re.findall(r'msgid "(.*)"\nmsgstr "(.*)"', joined("po/fr.po")))
    name = "Linux|Windows|Hyper-V"
    dimmed = re.search(r'PLATFORM_LINUX\)\n.*\n\treturn field_among\(f, "(.*)"',
                       joined("engine/model/fieldguide.c"))[1].split()
    linux_only = ("SECTION_FENCE", *(f'SECTION_{s.upper()}, "{key}"' for s, key in (d.split(".", 1) for d in dimmed)))
    for path in "engine/model/field.c", "wizard/guide.c":
        for entry in joined(path).split("\n\t{ ")[1:]:
            if f".when = on_{OTHER}" in entry or OTHER == "linux" and entry.startswith(linux_only):
                continue
            for english in re.findall(r'N_\("(.*?)"\)', entry)[1:2]:
                yield from ((path, text) for text in (english, french[english]) if not re.search(name, text))


def main():
    allowed = [line for line in read(Path(__file__).with_suffix(".txt")).splitlines() if line and line[0] != "#"]
    texts = [(name, read(Path(name))) for name in sys.argv[3:]] or [*step_texts(), *exercise_texts(), *shared_texts()]
    for place, text in texts:
        # A runbook contains the nodes' programs, which know of all guest systems.
        text = "".join(part for part in text.split("\n```") if "\nimport " not in part)
        text = " ".join(text.split())
        for phrase in allowed:
            text = text.replace(phrase, "")
        for found in re.finditer(f"(?:{TERMS[OTHER]}).{{0,100}}", text):
            print(f"{place}: {text[max(found.start() - 100, 0):found.end()]}")


main()
