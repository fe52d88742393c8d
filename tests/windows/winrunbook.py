#!/usr/bin/env python3
"""Compares the command texts of Hyper-V with the scripts, and with what ran on the model of Windows.

    winrunbook.py steps FOLDER    every changing cmdlet that Apply or Undo can reach must be in the step's hyperv.txt
    winrunbook.py ran PLAN LOG    every call in the model's LOG must be in its task's text, with the same parameters

PLAN is the output of `bascule plan FILE --commands --json`. Both print each difference and end with 1 if there is one.
"""
import json
import re
import sys
from pathlib import Path
from typing import Optional

Parameters = dict[str, Optional[str]]  # None stands for any value
CMDLET = r"\b[A-Z][a-z]+-[A-Z][A-Za-z]+\b|\b\w+\.exe\b"
# Reading, and the timer that rolls a change back.
UNLISTED = re.compile(r"(Get|Resolve|Where|ForEach|Select|Sort)-|Test-(?!Cluster)|New-Object|\w+-ScheduledTask"
                      r"|Add-Type|powershell\.exe")
# Functions whose commands bascule needs only for itself.
OWN_FUNCTIONS = {"rollback_arm", "rollback_cancel", "cluster_storage_tests", "member_wait_for_policies",
                 "order_add", "order_drop", "storage_moves_end", "lunfile_identity"}
# The mark that ha/role leaves for ha/start. A person who types the runbook starts the role without it.
OWN_MARK = "bascule-unstarted-"
# They do not alter what a command does to the machine.
IGNORED = {"confirm", "erroraction", "warningaction", "verbose", "reportname"}


def functions(script: Path) -> dict[str, str]:
    if not script.exists():
        return {}
    code = re.sub(r"^\s*#.*\n", "", script.read_text(), flags=re.M)
    return dict(re.findall(r"^function (\w+)(.*?)(?=^function |\Z)", code, re.M | re.S))


def reached(known: dict[str, str], name: str, seen: set[str]) -> set[str]:
    if name in seen or name in OWN_FUNCTIONS:
        return set()
    seen.add(name)
    code = re.sub(r"""(Get-Command -Name '[^']*')|'[^'\n]*'|"[^"\n]*"(?!")""", r"\1", known[name])
    found = {one for one in re.findall(CMDLET, code) if not UNLISTED.match(one)}
    for word in set(re.findall(r"(?<![$.\w-])\w+", code)) & known.keys():
        found |= reached(known, word, seen)
    return found


def step_differences(step: Path, library: dict[str, str]) -> list[str]:
    own = functions(step / "hyperv.ps1")
    if "Apply" not in own:
        return []
    if not (step / "hyperv.txt").exists():
        return ["no hyperv.txt"]
    parts = dict(re.findall(r"^== (\w+)\n(.*?)(?=^== |\Z)", (step / "hyperv.txt").read_text(), re.M | re.S))
    known = library | functions(step.parent / "hyperv.ps1") | own
    found = []
    for verb in sorted({"Apply", "Undo"} & own.keys()):
        listed = re.findall(CMDLET, re.sub(r"^\s*#.*\n", "", parts.get(verb.lower(), ""), flags=re.M))
        found += [f"{verb} runs {one}" for one in sorted(reached(known, verb, set()) - set(listed))]
    return found


def steps(folder: Path) -> list[str]:
    library = {name: code for file in folder.glob("lib/*.ps1") for name, code in functions(file).items()}
    return [f"{step.relative_to(folder)}: {one}" for step in sorted(folder.glob("[0-9]*/[0-9]*"))
            if not step.parent.name.endswith(("-backup", "-drill", "-operate"))
            for one in step_differences(step, library)]


def value(word: str) -> Optional[str]:
    if word.lower() in ("$true", "$false"):
        return word[1:]
    return None if re.search(r"^[(@]|\$|<password", word) else word.strip("'")


def listed_calls(text: str, cmdlet: str) -> list[Parameters]:
    calls = []
    for rest in re.findall(rf"\b{cmdlet}\b([^}}|\n]*)", text):
        call: Parameters = {}
        name = ""
        for word in re.findall(r"""(?:'[^']*'|"[^"]*"|\([^()]*\)|\S)+""", rest):
            if word.startswith("-"):
                name = word[1:].split(":")[0].lower()
                call[name] = "true"
            else:
                call[name] = value(word)
        calls.append(call)
    return calls


def same(listed: Parameters, ran: Parameters) -> bool:
    names = listed.keys() - IGNORED
    return names == ran.keys() - IGNORED and all(
        listed[name] is None or str(listed[name]).lower() == str(ran[name]).lower() for name in names)


def ran(plan: Path, log: Path) -> list[str]:
    texts = {task["task"]: "\n".join(c["text"] for c in task["commands"] if c["type"] != "note")
             for task in map(json.loads, plan.read_text().splitlines()) if "commands" in task}
    calls = [call for call in map(json.loads, log.read_text().splitlines())
             if call["task"] in texts and not UNLISTED.match(call["cmdlet"])
             and not any(str(text).startswith(OWN_MARK) for text in call["parameters"].values())]
    print(f"{len(calls)} calls compared")
    return [f"{call['task']}: {call['cmdlet']} {call['parameters']}" for call in calls
            if not any(same(listed, {name.lower(): text for name, text in call["parameters"].items()})
                       for listed in listed_calls(texts[call["task"]], call["cmdlet"]))] if calls else ["no call"]


def main(mode: str = "", *names: str) -> int:
    if (mode, len(names)) not in (("steps", 1), ("ran", 2)):
        sys.exit(__doc__)
    paths = [Path(name) for name in names]
    found = steps(*paths) if mode == "steps" else ran(*paths)
    for line in found:
        print(line)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
