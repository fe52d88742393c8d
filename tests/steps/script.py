"""For tests/cli/script.test. Both forms print what is wrong, and nothing if all is well.

script.py whole BASCULE FILE LIBRARY: each printed script defines the library functions that it names.
script.py hashes BASCULE FILE: each script_sha256 of the report is that of its command's output.
"""
import hashlib
import json
import re
import shlex
import subprocess
import sys
from pathlib import Path
from typing import Any

BASCULE, FILE = sys.argv[2:4]
DEFINITION = re.compile(r"^(?:function (\w+)|(\w+)\(\))", re.MULTILINE)
NOT_CODE = re.compile("|".join([
    r"^[ \t]*#.*",
    r"^\$?bascule_task ?=.*",
    r"^bascule_python='(?:'\\''|[^'])*'",
    r"(?s:^bascule_files\(\).*?^# ---- from the library)",
]), re.MULTILINE)


def bascule(*words: str) -> bytes:
    done = subprocess.run([BASCULE, *words], capture_output=True, check=False)
    if not done.stdout:
        print(f"{shlex.join(words)} ended with {done.returncode}: {done.stderr.decode(errors='replace')}")
    return done.stdout


def events(*words: str) -> list[dict[str, Any]]:
    return [json.loads(line) for line in bascule(*words, "--json").splitlines()]


def defined(text: str) -> set[str]:
    return {(powershell or sh).lower() for powershell, sh in DEFINITION.findall(text)}


def whole(library: set[str], script: str) -> None:
    """script: the name of a step's script on this platform."""
    folders = Path(__file__).parents[2].glob("steps/[0-9]*/[0-9]*/" + script)
    steps = {"/".join(part.split("-", 1)[1] for part in path.parts[-3:-1]) for path in folders}
    # A task that floats has no node in the plan; any hypervisor stands for it.
    places = {(task["step"], task.get("node") or "hv-1") for task in events("plan", FILE) if task.get("step") in steps}
    drills = {(step, "hv-1") for step in steps if step.startswith("drill/")}
    if len(places) < 30 or not drills:
        print(f"only {len(places)} tasks and {len(drills)} drills were found")
    for step, node in sorted(places | drills):
        scripts = [event for event in events("script", FILE, step, node, "--verb=check") if "script" in event]
        if not scripts:
            print(f"{step} on {node}: no script is printed")
        for event in scripts:
            code = NOT_CODE.sub("", event["script"])
            named = set(re.findall(r"(?<![\w$])\w+", code if script == "linux.sh" else code.lower()))
            for function in sorted((named & library) - defined(code)):
                print(f"{event['task']}: {function} is called and not defined")


def hashes() -> None:
    report = events("report", FILE, "--world=simulated")[0]
    claims = [claim for test in report["tests"] for claim in test["claims"] if claim["command"].startswith("bascule ")]
    if len(claims) < 10:
        print(f"only {len(claims)} claims have a script")
    for claim in claims:
        if hashlib.sha256(bascule(*shlex.split(claim["command"])[1:])).hexdigest() != claim.get("script_sha256"):
            print(f"{claim['task']}: not the hash of: {claim['command']}")


if sys.argv[1] == "whole":
    text = Path(sys.argv[4]).read_text(encoding="utf-8").partition("# ---- programs")[0]
    whole(defined(text), "hyperv.ps1" if "\nfunction " in text else "linux.sh")
else:
    hashes()
