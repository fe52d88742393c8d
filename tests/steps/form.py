"""form.py RULE SOURCE-TREE COMPOSED: prints where the steps break a rule of form.test."""
import re
import sys
from pathlib import Path
from typing import Iterator

TOP = Path(sys.argv[2])
COMPOSED = Path(sys.argv[3])
LIB = TOP / "steps/lib"
CHAPTERS = sorted(TOP.glob("steps/[0-9]*"))
STEPS = sorted(TOP.glob("steps/[0-9]*/[0-9]*"))
VERBS = {"check", "apply", "undo", "confirm", "watch", "audit", "files"}
OVERRIDE = "# Overrides the library."
KNOWN_PHASES = {"detect", "fence", "start", "settled", "redundant"}


def read(path: Path) -> str:
    return path.read_text(encoding="utf-8") if path.exists() else ""


def find(pattern: str, text: str) -> list[str]:
    return re.findall(pattern, text, re.MULTILINE)


def library(ending: str) -> list[Path]:
    return [path for path in sorted(LIB.glob("*" + ending)) if path.stem not in ("job", "ping")]


def braces() -> Iterator[str]:
    for path in library(".sh"):
        depth = 0
        for number, line in enumerate(read(path).split("\n"), 1):
            depth += line.startswith("{") - line.startswith("}")
            if line.startswith("}") and (line != "}" or depth):
                yield f"{path}:{number}: {line}"


def headers() -> Iterator[str]:
    for ending, pattern in (".sh", r"(\w+)(?:\(\)|=)"), (".ps1", r"function (\w+)"):
        seen = set()
        for path in library(ending):
            for comment, name in re.findall(r"^((?:#.*\n)*)" + pattern, read(path), re.MULTILINE):
                if not re.match(rf"# \$?{name}\b.*\n# (?!shellcheck)", comment):
                    yield f"{path}: {name} needs a header: '# {name} ARGUMENTS', then what it does"
                if name.lower() in seen:
                    yield f"{path}: {name} is defined twice"
                seen.add(name.lower())


def overrides() -> Iterator[str]:
    """The library's own callers would get the step's function."""
    for script, pattern in ("linux.sh", r"(\w+) *\(\)"), ("hyperv.ps1", r"function (\w+)"):
        shared = "".join(map(read, library(Path(script).suffix)))
        taken = {name.lower() for name in find("^" + pattern, shared)} - VERBS
        for path in (folder / script for folder in CHAPTERS + STEPS):
            for comment, name in re.findall(r"^((?:\t*#.*\n)*)\t*" + pattern, read(path), re.MULTILINE):
                if name.lower() in taken and OVERRIDE not in comment:
                    yield f"{path}: rename {name}, or write above it: {OVERRIDE}"
                elif name.lower() not in taken and OVERRIDE in comment:
                    yield f"{path}: the library has no {name}"


def untranslated(ini: Path, *keys: str) -> Iterator[str]:
    text = read(ini)
    for key in [*keys, *find(r"^(msg\.[a-z-]*) *=", text)]:
        if not find(rf"^{key} *=", text) or not find(rf"^{key}\[fr\] *= *[^ \n]", text):
            yield f"{ini}: {key} needs English and French"


def complete() -> Iterator[str]:
    yield from untranslated(LIB / "messages.ini")
    for chapter in CHAPTERS:
        yield from untranslated(chapter / "chapter.ini", "title", "summary")
    for step in STEPS:
        ini = read(step / "step.ini")
        yield from untranslated(step / "step.ini", "title")
        yield from (f"{step}: no {name}" for name in ("why.txt", "why.fr.txt") if not read(step / name))
        if not find(r"^\[sim\]", ini):
            yield f"{step}: no [sim]"
        # A drill may exist in the simulated world alone.
        scriptless = find(r"^(run|kind) = (native|manual|drill)", ini)
        if not scriptless and not read(step / "linux.sh") and not read(step / "hyperv.ps1"):
            yield f"{step}: no script"


def said(sh: str, powershell: str) -> set[str]:
    """The ids of the messages that these scripts report."""
    sh, powershell = (re.sub(r"^\s*#.*", "", text, flags=re.MULTILINE) for text in (sh, powershell))
    ids = find(r"\b(?:todo|fail|fail_later|job_give_up|audit_fails|warn|hint|reason|passed) "
               r"([a-z][a-z-]*)(?= |$|\))", sh)
    ids += find(r"\b(?:todo|fail|warn|hint|reason|passed|because) '([a-z][a-z-]*)'", powershell)
    ids += find(r"\b(?:row|status_record)[ (]['\"]?(?:trouble|local|remark|note['\"]?,? \S+)['\"]?,? "
                r"['\"]?([a-z][a-z-]*)", sh + powershell)
    ids += find(r"\brow refuses \S+ '[a-z ]+' ([a-z][a-z-]*)", sh)
    phases = find(r"\b(?:phase|once) ([a-z]+)", sh) + find(r"\bonce '([a-z]+)'", powershell)
    return set(ids) | {"phase-" + phase for phase in phases if phase not in KNOWN_PHASES}


def said_in(folder: Path) -> set[str]:
    awk = "".join(map(read, folder.glob("files/*.awk"))).replace("print ", "row ")
    return said(read(folder / "linux.sh") + awk, read(folder / "hyperv.ps1"))


def said_by_library(step: Path) -> set[str]:
    name = "+".join(folder.name.split("-", 1)[1] for folder in (step.parent, step))
    sh, powershell = (read(COMPOSED / f"{name}.{platform}").partition("# ---- from the library")[2]
                      for platform in ("linux", "hyperv"))
    return said(sh, powershell)


def said_by_program(ini: str) -> set[str]:
    """Before a disruptive step or an undo, about values that differ, and about a drill's variants and phases."""
    variants = " ".join(find(r"^variants = (.*)", ini)).split()
    ids = {kind + variant for variant in variants for kind in ("variant-", "name-")}
    if find("^risk = disruptive", ini) and not find("^kind = drill", ini):
        ids.add("ask")
    if find("^for = (lun|target)", ini) and "msg.undo =" in ini:
        ids.add("undo")
    ids |= {"phase-" + phase for phase in KNOWN_PHASES if f"msg.phase-{phase} =" in ini}
    if find("^same = ", ini):
        ids.add("differs")
    if find("^distinct = ", ini):
        ids.add("shared")
    return ids


def said_by_simulation() -> set[str]:
    sources = "".join(map(read, TOP.glob("backends/sim/*.c")))
    return set(find(r'(?:reason\\t|warn\\t|return ")(sim-[a-z-]+)', sources))


def written(ini: Path) -> dict[str, str]:
    return dict(re.findall(r"^msg\.([a-z-]*) *= *(.*)", read(ini), re.MULTILINE))


def compare(ini: Path, ids: set[str], inherited: dict[str, str]) -> Iterator[str]:
    own = written(ini)
    yield from (f"{ini}: said but not written: {one}" for one in sorted(ids - own.keys() - inherited.keys()))
    yield from (f"{ini}: written but never said: {one}" for one in sorted(own.keys() - ids))
    yield from (f"{ini}: a copy of a shared message: {one}" for one in own if own[one] == inherited.get(one))


def messages() -> Iterator[str]:
    shared = written(LIB / "messages.ini")
    sh, powershell = ("".join(map(read, library(ending))) for ending in (".sh", ".ps1"))
    used_by_steps = {one for step in STEPS for one in said_in(step)} & shared.keys()
    used_by_steps |= set(find(r"message='([a-z-]+)'", read(TOP / "steps/node/python/folder.py")))
    yield from compare(LIB / "messages.ini", said(sh, powershell) | used_by_steps | said_by_simulation(), {})
    for chapter in CHAPTERS:
        own = written(chapter / "chapter.ini").keys()
        used_by_steps = {one for step in STEPS if step.parent == chapter for one in said_in(step)} & own
        yield from compare(chapter / "chapter.ini", said_in(chapter) | used_by_steps, shared)
    for step in STEPS:
        if read(step / "linux.sh"):
            ids = said_in(step) | said_by_library(step) | said_by_program(read(step / "step.ini"))
            yield from compare(step / "step.ini", ids, shared | written(step.parent / "chapter.ini"))


def parameters() -> Iterator[str]:
    shared = "".join(map(read, library(".sh")))
    for step in STEPS:
        if not read(step / "linux.sh"):
            continue
        code = read(step / "linux.sh") + read(step.parent / "linux.sh")
        uses = " ".join(find(r"^uses = (.*)", read(step / "step.ini"))).replace("?", "").split()
        for word in sorted(set(find(r"(?<![<\"/.])\b(?:node|lun|target|cluster|task|run|drill)_[a-z]+\b", code))):
            if word.replace("_", ".") in uses:
                continue
            lines = "\n".join(line for line in (code + shared).split("\n") if word in line)
            if not find(rf"^\s*{word}=|[;&|] *{word}=|^{word}\(\)|for {word} in|read -r.* {word}( |$|;)", lines):
                yield f"{step}: {word} is not in uses"


def reference() -> Iterator[str]:
    page = read(TOP / "man/bascule-step.5").replace("\\-", "-")

    def terms(first: str, after: str) -> set[str]:
        return set(find(r"^\.TP\n\\fB\$?([\w.-]+)", page[page.index(first):page.index(after)]))

    def missing(where: Path, names: list[str], known: set[str]) -> Iterator[str]:
        for name in sorted(set(names)):
            prefix = name.split(".")[0]
            if not known & {name, prefix + ".ID", prefix + ".NAME"}:
                yield f"{where}: {name} is not in the reference"

    key = r"^([a-z][\w.@-]*)(?:\[\w+\])? *="
    for chapter in CHAPTERS:
        yield from missing(chapter, find(key, read(chapter / "chapter.ini")), terms(".SH CHAPTER", ".SH PARAM"))
    keys, sim_keys = terms(".SH STEP.INI", ".SS [sim]"), terms(".SS [sim]", ".SH CHAPTER")
    names = terms(".SH PARAMETERS", ".SH SHELL")
    for step in STEPS:
        for section in re.split(r"^(?=\[)", read(step / "step.ini"), flags=re.MULTILINE):
            yield from missing(step, find(key, section), sim_keys if section.startswith("[sim]") else keys)
            yield from missing(step, find(r"(?<![@\w.])[\w.]+", " ".join(find("^uses = (.*)", section))), names)
    public = read(LIB / "public.txt")
    for ending, first, after in (".sh", ".SH SHELL", ".SH POWERSHELL"), (".ps1", ".SH POWERSHELL", ".SH SEE"):
        documented = terms(first, after)
        listed = " ".join(find(rf"^\w+\{ending} (.*)", public)).split()
        yield from missing(LIB / "public.txt", listed, documented)
        yield from (f"{name} is private, but in the reference" for name in sorted(documented - set(listed)))


for finding in globals()[sys.argv[1]]():
    print(finding)
