#!/usr/bin/python3
"""Written by bascule (target/luns). Has each LUN served from its recorded file, or not at all.

LIO creates a file that is missing, and serves it under the LUN's WWID. Leaving out that LUN alone would give its
initiators I/O errors. They wait only for a target that is absent, so the whole target is held back: its settings
move out of saveconfig.json, and return with the file.

usage: bascule-lun-guard accept FILE...            serve these files, after a deliberate move or restore
       bascule-lun-guard state IQN [STORE]         print what is wrong with the files of that target
       bascule-lun-guard record STORE LUN FILE     for apply
       bascule-lun-guard hold | wait               for systemd, before and after the target's start
"""
import copy
import fcntl
import glob
import importlib
import json
import os
import subprocess
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

Json = dict[str, Any]
RECORDS = "/etc/bascule/luns"
SAVED = "/etc/rtslib-fb-target/saveconfig.json"
HELD = "/etc/rtslib-fb-target/bascule-held.json"
LIO = "/sys/kernel/config/target"
PROTECTOR = "/usr/local/sbin/bascule-protect-lun"
STORES, TARGETS = "storage_objects", "targets"
ANSWER_SECONDS, POLL_SECONDS = 20, 2


def read(path: str) -> Json:
    try:
        with open(path) as file:
            return dict(json.load(file))
    except FileNotFoundError:
        return {}


def write(path: str, content: Json) -> None:
    with open(path + ".new", "w") as file:
        print(json.dumps(content, indent=2, sort_keys=True), file=file, flush=True)
        os.fsync(file)
    os.replace(path + ".new", path)
    folder = os.open(os.path.dirname(path), os.O_RDONLY)
    os.fsync(folder)
    os.close(folder)


@contextmanager
def locked() -> Iterator[None]:
    os.makedirs(RECORDS, exist_ok=True)
    folder = os.open(RECORDS, os.O_RDONLY)
    fcntl.flock(folder, fcntl.LOCK_EX)
    yield
    os.close(folder)


def output(*command: str) -> str:
    return subprocess.run(command, capture_output=True, text=True, env=os.environ | {"LC_ALL": "C"}).stdout


def mount_find(*options: str) -> Json:
    found = output("findmnt", "-J", "-f", "-d", "backward", *options)
    return dict(json.loads(found)["filesystems"][0]) if found else {}


def identity(path: str) -> Json:
    """A copy has another inode or time of birth, and a snapshot another file system. Device numbers may change."""
    inode, size, birth = output("stat", "-L", "-c", "%i %s %.9W", path).split()
    mount = mount_find("-o", "TARGET,SOURCE,FSTYPE,FSROOT,UUID", "-T", os.path.realpath(path))
    uuid = mount.get("uuid") or ""
    system = {"zfs": mount.get("source"), "btrfs": uuid and uuid + mount.get("fsroot", "")}.get(mount["fstype"], uuid)
    return {"file": path, "inode": inode, "size": int(size), "birth": birth if birth.strip("0.") else "",
            "system": system, "uuid": uuid, "source": mount["source"], "mount": mount["target"]}


def problem(record: Json, path: str) -> str:
    """Returns "" if the path leads to the recorded file, or else unmounted, missing, replaced or unusable."""
    try:
        os.stat(path)
        now = identity(path)
        if (now["inode"] == record["inode"] and record["birth"] in ("", now["birth"]) and now["size"] >= record["size"]
                and (now["system"] == record["system"] or not now["system"] or not record["system"])):
            return "" if os.access(path, os.R_OK | os.W_OK) else "unusable"
        found = "replaced"
    except FileNotFoundError:
        found = "missing"
    except (OSError, ValueError, KeyError):
        found = "unusable"
    return found if is_mounted(record) else "unmounted"


def is_mounted(record: Json) -> bool:
    return bool(mount_find("-o", "FSTYPE", "-M", record["mount"]).get("fstype", "autofs") != "autofs")


def record_read(store: str) -> Json:
    return read(f"{RECORDS}/{store}.json")


def files(config: Json) -> dict[str, str]:
    return {store["name"]: store["dev"] for store in config.get(STORES, [])
            if store.get("plugin") == "fileio" and record_read(store["name"])}


PROBLEMS = ["", "unusable", "unmounted", "missing", "replaced"]  # by the exit code of a probe
probes: dict[str, int] = {}


def probe_start(store: str, path: str) -> int:
    """A process cannot end while it waits for a disk. So a child does that, without our lock and our output."""
    child = os.fork()
    if child:
        return child
    word = "unusable"
    try:
        nothing = os.open(os.devnull, os.O_RDWR)
        for stream in range(3):
            os.dup2(nothing, stream)
        os.closerange(3, 1024)
        word = problem(record_read(store), path)
    finally:
        os._exit(PROBLEMS.index(word))


def probe_reap(store: str) -> str:
    """Returns what the probe has found, or "unusable" while it is still running."""
    child, status = os.waitpid(probes[store], os.WNOHANG)
    if child:
        del probes[store]
    return PROBLEMS[os.WEXITSTATUS(status)] if child and os.WIFEXITED(status) else "unusable"


def problems(paths: dict[str, str]) -> dict[str, str]:
    """By store. A disk that hangs must not hold up the others, nor collect more and more processes."""
    found = dict.fromkeys(paths, "unusable")
    for store in list(probes):
        probe_reap(store)
    started = {store: probe_start(store, path) for store, path in paths.items() if store not in probes}
    probes.update(started)
    end = time.monotonic() + ANSWER_SECONDS
    while (running := started.keys() & probes.keys()) and time.monotonic() < end:
        time.sleep(0.02)
        found.update({store: probe_reap(store) for store in running})
    return {store: word for store, word in found.items() if word}


def key(entry: Json) -> tuple[Any, ...]:
    return (entry.get("plugin"), entry["name"]) if "name" in entry else (entry.get("fabric"), entry["wwn"])


def without(config: Json, part: Json) -> Json:
    return config | {kind: [entry for entry in config.get(kind, []) if key(entry) not in map(key, part.get(kind, []))]
                     for kind in (STORES, TARGETS)}


def merged(config: Json, part: Json) -> Json:
    rest = without(config, part)
    return rest | {kind: rest[kind] + part.get(kind, []) for kind in (STORES, TARGETS)}


def is_empty(config: Json) -> bool:
    return not config.get(STORES) and not config.get(TARGETS)


def stores_of(target: Json) -> set[str]:
    return {lun["storage_object"].removeprefix("/backstores/fileio/")
            for group in target["tpgs"] for lun in group.get("luns", [])}


def unavailable(config: Json, bad: dict[str, str]) -> Json:
    return {STORES: [store for store in config.get(STORES, []) if store["plugin"] == "fileio" and store["name"] in bad],
            TARGETS: [target for target in config.get(TARGETS, []) if stores_of(target) & set(bad)]}


def divide(config: Json, held: Json) -> None:
    """Saves the held part apart from the rest. A power cut may leave an entry in both files, but never in neither."""
    write(HELD, merged(read(HELD), held))
    write(SAVED, without(config, held))
    if is_empty(held):
        os.remove(HELD)
    else:
        write(HELD, held)


def hold() -> None:
    # LIO does not sync its reservations. After a power cut, rtslib would fail on a file that is empty.
    for path in glob.glob(os.path.dirname(SAVED) + "/pr/aptpl_*"):
        if not os.path.getsize(path):
            os.remove(path)
    with locked():
        config = merged(read(SAVED), read(HELD))
        bad = problems(files(config))
        for store, word in bad.items():
            print(f"{store} is not served, nor is any other LUN of its target: {files(config)[store]}: {word}")
        if bad or os.path.exists(HELD):
            divide(config, unavailable(config, bad))


def load(ready: Json) -> None:
    """rtslib skips what fails, so a target stays disabled until it has all its LUNs."""
    root = importlib.import_module("rtslib_fb").RTSRoot()
    wanted = {target["wwn"]: {group["tag"]: group for group in target["tpgs"]} for target in ready[TARGETS]}
    root.invalidate_caches()
    # An interrupted attempt may have left these.
    for target in [target for target in root.targets if target.wwn in wanted]:
        target.delete()
    for store in [store for store in root.storage_objects if (store.plugin, store.name) in map(key, ready[STORES])]:
        store.delete()
    for store in ready[STORES]:
        if store.get("aio") and (not os.path.exists(PROTECTOR) or subprocess.call([PROTECTOR, "set", store["dev"]])):
            print(f"{store['dev']} cannot be protected, so {store['name']} is served synchronously")
            store["aio"] = False
    disabled = copy.deepcopy(ready)
    for target in disabled[TARGETS]:
        for group in target["tpgs"]:
            group["enable"] = False
    for error in root.restore(disabled):
        print(error)
    groups = [(group, wanted[target.wwn][group.tag])
              for target in root.targets if target.wwn in wanted for group in target.tpgs]
    made = sum(len(list(group.luns)) + sum(len(list(acl.mapped_luns)) for acl in group.node_acls)
               for group, _ in groups)
    saved = sum(len(group.get("luns", [])) + sum(len(acl.get("mapped_luns", [])) for acl in group.get("node_acls", []))
                for tags in wanted.values() for group in tags.values())
    if made != saved or not all(map(is_loaded, files(ready))) or problems(files(ready)):
        sys.exit("not all LUNs could be loaded, so their target stays disabled")
    for group, settings in groups:
        group.enable = settings.get("enable", True)


def is_loaded(store: str) -> bool:
    return bool(glob.glob(f"{LIO}/core/fileio_*/{store}"))


def mount_late(records: list[Json], tried: set[str]) -> None:
    """systemd gives up on a disk of fstab after 90 s. Ask it again, once each time that the disk appears."""
    present = {record["mount"] for record in records
               if record["uuid"] and os.path.exists("/dev/disk/by-uuid/" + record["uuid"])}
    for mount in present - tried:
        if "noauto" not in mount_find("--fstab", "-o", "OPTIONS", "-M", mount).get("options", "noauto").split(","):
            subprocess.call(["systemctl", "start", "--no-block", mount])
    tried.clear()
    tried.update(present)


def wait() -> None:
    tried: set[str] = set()
    while os.path.exists(HELD):
        with locked():
            held = read(HELD)
            bad = problems(files(held))
            ready = without(held, unavailable(held, bad))
            if not is_empty(ready) or is_empty(held):
                load(ready)
                divide(merged(read(SAVED), held), unavailable(held, bad))
                print("served again:", *files(ready), *(target["wwn"] for target in ready[TARGETS]), flush=True)
        if bad:
            mount_late([record_read(store) for store in bad if bad[store] == "unmounted"], tried)
            time.sleep(POLL_SECONDS)


def state(iqn: str, store: str = "") -> None:
    """Prints PROBLEM, served|stopped, LUN, FILE, DISK and MOUNT POINT, separated by tabs."""
    held = read(HELD)
    config = merged(read(SAVED), held)
    stores = {store}.union(*(stores_of(target) for target in config[TARGETS] if target["wwn"] == iqn))
    paths = {name: files(config).get(name, record_read(name)["file"]) for name in sorted(stores) if record_read(name)}
    is_held = any(target["wwn"] == iqn for target in held.get(TARGETS, []))
    bad = problems(paths)
    if is_held and not bad:
        bad = dict.fromkeys(list(paths)[:1], "waiting")
    for name, word in bad.items():
        entry = record_read(name)
        disk = f"{entry['source']} (UUID={entry['uuid']})" if entry["uuid"] else entry["source"]
        served = "served" if is_loaded(name) and not is_held else "stopped"
        print(word, served, entry["lun"], paths[name], disk, entry["mount"], sep="\t")


def record(store: str, lun: str, path: str) -> None:
    with locked():
        if record_read(store) and problem(record_read(store), path):
            sys.exit(f"{path} is not the recorded file of {lun}")
        write(f"{RECORDS}/{store}.json", identity(path) | {"lun": lun})


def accept(*paths: str) -> None:
    with locked():
        records = {name[:-5]: record_read(name[:-5]) for name in os.listdir(RECORDS) if name.endswith(".json")}
        by_file = {entry["file"]: store for store, entry in records.items()}
        chosen = {}
        for path in [os.path.abspath(given) for given in paths]:
            store = by_file.get(path, os.path.basename(path).removesuffix(".img"))
            if not os.path.isfile(path):
                sys.exit(f"{path} is not a file. Nothing was changed")
            if store not in records:
                print(f"{path} is skipped: no LUN has a file of that name")
            elif os.path.getsize(path) < records[store]["size"]:
                sys.exit(f"{path} is smaller than its LUN, which has {records[store]['size']} bytes. "
                         "Nothing was changed. Finish the copy, or extend an older file with truncate")
            elif is_loaded(store) and (path not in by_file or problem(records[store], path)):
                sys.exit(f"the target still uses the former file of {store}. Nothing was changed. "
                         "Run 'systemctl stop rtslib-fb-targetctl', and only then copy the file")
            else:
                chosen[store] = path
        if not chosen:
            sys.exit("none of these files belongs to a LUN")
        for name in filter(os.path.exists, (SAVED, HELD)):
            config = read(name)
            for entry in config.get(STORES, []):
                if entry["plugin"] == "fileio" and entry["name"] in chosen:
                    entry["dev"] = chosen[entry["name"]]
            write(name, config)
        for store, path in chosen.items():
            write(f"{RECORDS}/{store}.json", identity(path) | {"lun": records[store]["lun"]})
            print(f"{records[store]['lun']} will be served from {path}")


def main() -> None:
    commands: dict[str, tuple[Callable[..., None], range]] = {
        "hold": (hold, range(1)), "wait": (wait, range(1)), "state": (state, range(1, 3)),
        "record": (record, range(3, 4)), "accept": (accept, range(1, sys.maxsize))}
    name, *arguments = sys.argv[1:] or [""]
    if name not in commands or len(arguments) not in commands[name][1]:
        print(__doc__[__doc__.index("usage:"):], end="", file=sys.stderr)
        sys.exit(2)
    os.umask(0o077)
    commands[name][0](*arguments)


if __name__ == "__main__":
    main()
