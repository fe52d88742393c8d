"""Compares a page of the manual with what the program prints: manual.py BASCULE PAGE [--rewrite]

It runs in an empty folder, and prints the differences. docs/dev/manual.md describes the marks in a page.
"""
import difflib
import re
import shlex
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

CUT = "…"
INDENT = "    "
STEP = "   "
PROMPT = INDENT + "$ "
MOMENT = re.compile(r"\d{4}-\d\d-\d\d|\d\d:\d\d:\d\d|\d{8}-\d{6}")
OFFLINE = {"example", "explain", "plan", "script"}
SIMULATED = "--world=simulated"
MARK = re.compile(r"<!-- (\w+):? ?(.*?) ?-->")


class PageError(Exception):
    """The page asks for something that cannot be done."""


class Program:
    """Runs bascule in the page's language, in the simulated world or without machines."""

    def __init__(self, path: str, language: str) -> None:
        self.path = path
        self.language = language
        self.faulty = ""

    def call(self, words: list[str]) -> str:
        done = subprocess.run([self.path, *words, f"--lang={self.language}"], stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8", check=False)
        if done.returncode not in ((1, 4, 7) if self.faulty == "fault" else (0, 7)):
            raise PageError(f"bascule {shlex.join(words)}: exit {done.returncode}\n{done.stdout}")
        return done.stdout

    def run(self, command: str) -> list[str]:
        command, _, target = command.partition(" >")
        name, verb, *words = shlex.split(command, comments=True)
        if name not in ("bascule", "./bascule") or "/" in target:
            raise PageError(f"{command}: only bascule can be run, and only write into its folder")
        added = verb not in OFFLINE and SIMULATED not in words
        if verb in ("adopt", "lab", "exercise") or any(w.startswith("--world") and w != SIMULATED for w in words):
            raise PageError(f"{command}: this does not stay in the simulated world")
        text = self.call([verb, *words] + [SIMULATED] * added + ["--faults=faults"] * bool(self.faulty))
        self.faulty = ""
        if target:
            Path(target.strip()).write_text(text, encoding="utf-8")
            return []
        # A command that is shown without the option is shown without the lines that the option adds.
        notice = re.compile(r"\(SIMUL.*\)$|\S+  (linux|hyperv)  SIMUL")
        return trimmed([line.rstrip() for line in text.splitlines() if not (added and notice.match(line))])

    def glossary(self) -> list[str]:
        """The end of the wizard's help screen, as a table."""
        Path("keys").write_text("size 500x300\nchoose wizard\nwait idle\nkey h\nshot\n", encoding="utf-8")
        rows = [row.strip("│ ") for row in self.call(["--demo", "--shot=keys"]).splitlines() if row.startswith("│")]
        title = {"en": "Glossary", "fr": "Glossaire"}[self.language]
        texts = [row for row in rows[rows.index(title) + 1:-1] if row]
        entries = sorted(zip(texts[::2], texts[1::2]), key=lambda e: e[0].lower().translate(str.maketrans("àé", "ae")))
        return [f"| {term} | {meaning} |" for term, meaning in entries]


def trimmed(lines: list[str]) -> list[str]:
    filled = [i for i, line in enumerate(lines) if line]
    return lines[filled[0]:filled[-1] + 1] if filled else []


def find_part(part: list[str], output: list[str], start: int, first: bool, last: bool) -> tuple[int, int]:
    """The lines of output[start:] that are `part`, or else those that begin and end most like it."""
    begins = range(start, start + 1 if first else len(output))
    for at in begins:
        if output[at:at + len(part)] == part and (not last or at + len(part) == len(output)):
            return at, at + len(part)

    def like(line: str, at: int) -> float:
        return difflib.SequenceMatcher(None, line, output[at]).ratio()

    if start >= len(output):
        return start, start
    begin = max(begins, key=lambda at: like(part[0], at))
    if last:
        return begin, len(output)
    end = max(range(begin, len(output)), key=lambda at: (like(part[-1], at), -abs(at + 1 - begin - len(part))))
    return begin, end + 1


def excerpt(shown: list[str], output: list[str]) -> list[str]:
    """The output, cut where the page cuts it. This equals `shown` only if the page is true."""
    if CUT not in shown:
        return output
    parts: list[list[str]] = [[]]
    for line in shown:
        if line == CUT:
            parts.append([])
        else:
            parts[-1].append(line)
    result: list[str] = []
    at = 0
    for i, part in enumerate(parts):
        result += [CUT] * (i > 0)
        if part:
            begin, at = find_part(part, output, at, i == 0, i == len(parts) - 1)
            result += output[begin:at]
    return result


def block_at(lines: list[str], start: int, margin: str) -> list[str]:
    """The indented lines from `start` to the next command or the end of the block, without their indent."""
    end = start
    for at in range(start, len(lines)):
        if lines[at].startswith(margin + PROMPT) or (lines[at] and not lines[at].startswith(margin + INDENT)):
            break
        end = at + 1 if lines[at] else end
    return [line[len(margin + INDENT):] for line in lines[start:end]]


def world_keep(keeps: Callable[[str], object], origin: str = "own") -> None:
    """Removes the other lines from the state of the simulated machines. Its backups get this origin."""
    world, = (file for file in Path("state").rglob("machines") if file.is_file())
    kept = "".join(filter(keeps, world.read_text(encoding="utf-8").splitlines(True)))
    world.write_text(kept.replace("\tsound\town\t", f"\tsound\t{origin}\t"), encoding="utf-8")


def follow_mark(program: Program, name: str, rest: str, block: list[str]) -> None:
    if name == "run":
        program.run(rest)
    elif name == "append":
        with open(Path(rest).name, "a", encoding="utf-8") as file:
            file.write("\n".join(block) + "\n")
    elif name in ("fault", "despite"):
        Path("faults").write_text(rest + "\n", encoding="utf-8")
        program.faulty = name
    elif name == "replace":
        path, old, new = shlex.split(rest)
        edited = Path(Path(path).name)
        text = edited.read_text(encoding="utf-8")
        if old not in text:
            raise PageError(f"{path} does not contain '{old}'")
        edited.write_text(text.replace(old, new, 1), encoding="utf-8")
    elif name == "disaster":
        world_keep(lambda line: re.match(r"#|vmbackup|vmsection|repository\t", line), "5c1e07ab")
    elif name not in ("session", "glossary"):
        raise PageError(f"unknown mark '{name}'")


def true_page(program: Program, lines: list[str]) -> list[str]:
    result: list[str] = []
    at = 0
    while at < len(lines):
        line = lines[at]
        result.append(line)
        at += 1
        # The text of a numbered step is indented by three more blanks.
        margin = STEP if line.startswith((STEP + PROMPT, STEP + "<!--")) else ""
        line = line.removeprefix(margin)
        if line.startswith(PROMPT):
            shown = block_at(lines, at, margin)
            result += [(margin + INDENT + text).rstrip() for text in excerpt(shown, program.run(line[len(PROMPT):]))]
            at += len(shown)
        elif mark := MARK.fullmatch(line):
            follow_mark(program, mark[1], mark[2], block_at(lines, at, margin))
            if mark[1] == "glossary":  # a blank line and the table's head stay
                result += lines[at:at + 3] + program.glossary()
                at += 3
                while at < len(lines) and lines[at].startswith("|"):
                    at += 1
    return result


def main() -> int:
    page = Path(sys.argv[2])
    lines = page.read_text(encoding="utf-8").splitlines()
    try:
        wanted = true_page(Program(sys.argv[1], "fr" if page.name.endswith(".fr.md") else "en"), lines)
    except PageError as error:
        print(f"{page.name}: {error}")
        return 2
    if [MOMENT.sub("", line) for line in wanted] == [MOMENT.sub("", line) for line in lines]:
        return 0
    if sys.argv[3:] == ["--rewrite"]:
        page.write_text("\n".join(wanted) + "\n", encoding="utf-8")
        return 0
    print("\n".join(difflib.unified_diff(lines, wanted, page.name, "the program", lineterm="")))
    return 1


if __name__ == "__main__":
    sys.exit(main())
