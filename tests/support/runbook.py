#!/usr/bin/env python3
"""Compares the runbook with what ran, or prints it as shell for the lab.

    runbook.py ran PLAN JOURNAL   every command that an apply in JOURNAL logged must be in its task's text
    runbook.py blocks MARKDOWN DIR   writes each code block to DIR/NNN.PLACE, in the order in which it is typed

PLAN is the output of `bascule plan FILE --commands --json`. `ran` prints each difference and ends with 1 if there is
one, or if nothing was logged.
"""
import json
import re
import sqlite3
import sys
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

Command = dict[str, Any]
ANY = "\0"
# Elements of the CIB that are bascule's own records.
RECORDS = {"fencing-meta", "fencing-built"}


def wildcards(text: str) -> str:
    """Replaces variables, command substitutions and passwords by ANY."""
    text = re.sub(r"<password [^>]*>", ANY, text)
    while (shorter := re.sub(r"\$\([^()]*\)", ANY, text)) != text:
        text = shorter
    return re.sub(r"\$\{[^}]*\}|\$[a-z]\w*", ANY, text)


def fits(pattern: str, text: str) -> bool:
    return re.fullmatch(".*".join(re.escape(part) for part in pattern.split(ANY)), text, re.S) is not None


def words(line: str) -> list[str]:
    found = re.sub("['\"]", "", line.replace(r"'\''", "")).split()
    while found and (found[0] == "env" or re.match(r"[A-Z_]+=", found[0])):
        found.pop(0)
    return found


def simple_commands(commands: list[Command]) -> list[list[str]]:
    found = []
    for command in commands:
        line = wildcards(command["text"].split("\n")[0]).replace("*", ANY)
        if command["type"] != "note":
            found += [words(re.sub(r" <<\S+$", "", part)) for part in re.split(r" (?:\|\||&&|\||\{) |; ", line)]
    return [one for one in found if one]


def occurs(listed: list[str], ran: list[str]) -> bool:
    """The same program, and the listed words in their order."""
    rest = iter(ran[1:])
    return listed[0] == ran[0] and all(any(fits(word, other) for other in rest) for word in listed[1:])


def command_differences(commands: list[Command], ran: list[str], given: str) -> list[str]:
    listed = simple_commands(commands)
    if ran[0] == "apt-get" and "install" in ran:  # only the missing packages are installed
        known = {word for one in listed for word in one}
        return [f"package {word}" for word in ran[ran.index("install") + 1:]
                if word not in known and not word.startswith("fence-agents")]
    if ran[0] == "rm":  # the text may remove several files at once, and with -f
        known = {word for one in listed if one[0] == "rm" for word in one}
        return [f"rm {path}" for path in ran[1:] if path[0] != "-" and not any(fits(word, path) for word in known)]
    if not any(occurs(one, ran) for one in listed):
        return ["command " + " ".join(ran)]
    lines = [line for c in commands if c["type"] == "input" for line in wildcards(c["content"]).split("\n")]
    return [f"input {line}" for line in given.splitlines() if not any(fits(known, line) for known in lines)]


def file_differences(commands: list[Command], path: str, mode: str, written: str) -> list[str]:
    own = [c for c in commands if c.get("path") == path]
    if not own:  # a command or a note must name the file or its folder
        said = wildcards(" ".join(c["text"].split("\n")[0] for c in commands))
        named = [word.rstrip(".,") for word in re.findall("(?:/[\\w.\0-]+){2,}", said)]
        return [] if any(fits(name, path) or path.startswith(name + "/") for name in named) else [f"file {path}"]
    if not any(c["type"] == "append" or f" -m {mode} " in c["text"] for c in own):
        return [f"mode {mode} of {path}"]
    patterns = [wildcards(c["content"]) if c["type"] == "file" else ANY + wildcards(c["content"]) + ANY
                for c in own if not c.get("optional") or c["type"] == "file"]
    if not written or not patterns or any(fits(pattern, written) for pattern in patterns):
        return []
    return [f"content of {path}:\n{written}  but the text has:\n{own[-1]['content']}"]


def elements(xml: str) -> list[str]:
    return [f"{e.tag} {sorted(e.attrib.items())}" for e in ElementTree.fromstring(xml).iter()
            if e.attrib and e.get("id") not in RECORDS]


def cib_differences(commands: list[Command], xml: str) -> list[str]:
    written = elements(xml)
    listed = [(wildcards(element), c.get("optional")) for c in commands if c["type"] == "cib"
              for element in elements(c["content"])]
    return ([f"element {e}" for e in written if not any(fits(known, e) for known, _ in listed)] +
            [f"element that was not written: {known}" for known, optional in listed
             if not optional and not any(fits(known, e) for e in written)])


def differences(commands: list[Command], line: str, given: str) -> list[str]:
    if match := re.fullmatch(r"install -D -m (\d+) /dev/stdin '?(.*?)'?", line):
        return file_differences(commands, match[2], match[1], given)
    if match := re.fullmatch(r"cibadmin --modify .* --xml-text '(.*)'", line):
        return cib_differences(commands, match[1])
    return command_differences(commands, words(line), given)


def compare(plan: Path, journal: Path) -> int:
    texts = {t["task"]: t["commands"] for t in map(json.loads, plan.read_text().splitlines()) if "commands" in t}
    rows = sqlite3.connect(f"file:{journal}?mode=ro", uri=True).execute(
        "SELECT tasks.key, events.name, ifnull(events.text, '') FROM events JOIN tasks ON tasks.id = events.task"
        " JOIN runs ON runs.id = events.run WHERE type = 'ran' AND runs.mode = 'apply' ORDER BY events.id").fetchall()
    found = [f"{key}: {one}" for key, line, given in rows if key in texts
             for one in differences(texts[key], line, given)]
    compared = sum(key in texts for key, _, _ in rows)
    print(*found, f"{compared} commands compared, {len(found)} differ from the runbook", sep="\n")
    return 1 if found or not compared else 0


def blocks(markdown: Path, folder: Path) -> int:
    number = 0
    block = r"^On ([^\n]*):\n\n```(?:sh|powershell)\n(.*?)^```$"
    text, _, appendix = markdown.read_text().partition("\n## Appendix")
    text = text.replace("Run the commands of the appendix now", appendix)
    for places, code in re.findall(block, text, re.M | re.S):
        for place in places.replace(", one after the other", "").replace("the admin host", "admin").split(", "):
            number += 1
            (folder / f"{number:03}.{place}").write_text(code)
    return 0


if __name__ == "__main__":
    if len(sys.argv) != 4 or sys.argv[1] not in ("ran", "blocks"):
        sys.exit(__doc__)
    sys.exit((compare if sys.argv[1] == "ran" else blocks)(Path(sys.argv[2]), Path(sys.argv[3])))
