"""userdata.py FILE, or userdata.py KEY USER: prints user data for cloud-init, from a file or for one login.

The exit code says what is wrong. Only a line number is printed then, since the data may hold passwords.
"""
import importlib
import json
import re
import sys
from pathlib import Path

NO_HEADER, BAD_YAML, NO_KEY, UNCHECKED = 3, 4, 5, 6
MAX_BYTES = 16 << 20
HEADERS = (b"#cloud-config", b"#cloud-boothook", b"#include", b"#!", b"#part-handler", b"## template: jinja",
           b"content-type:", b"mime-version:")
# Groups that images have without an account of that name. useradd fails if it cannot create the user's own group.
GROUPS = """adm admin audio cdrom crontab dialout dip disk docker fax floppy input kmem kvm libvirt lock lxd netdev
    nogroup operator plugdev render sasl sgx shadow src ssh staff sudo tape tty users utmp video voice wheel""".split()


def login(key: str, user: str) -> str:
    text = Path(key).read_text("utf-8-sig", "replace") if key.startswith("/") else key
    keys = [line for line in map(str.strip, text.splitlines()) if line and not line.startswith("#")]
    if not keys or not all(re.search(r"(^| )(ssh|ecdsa|sk)-\S+ AAAA[\w+/=]{60,}", line) for line in keys):
        sys.exit(NO_KEY)
    account = {"name": user, "ssh_authorized_keys": keys, "sudo": "ALL=(ALL) NOPASSWD:ALL"}
    if user in GROUPS:  # not for every name, since cloud-init creates a missing primary group only on Linux
        account["primary_group"] = user
    # "user" renames the image's own account, which has the right shell and groups.
    return "#cloud-config\n" + json.dumps({"user": account, "disable_root": user != "root"}, ensure_ascii=False)


def check_yaml(data: bytes) -> int:
    try:
        yaml = importlib.import_module("yaml")
    except ImportError:
        return UNCHECKED
    try:
        if isinstance(yaml.safe_load(data) or {}, dict):
            return 0
        print(2)
    except (yaml.YAMLError, ValueError, RecursionError) as error:
        print(getattr(getattr(error, "problem_mark", None), "line", 0) + 1)
    sys.exit(BAD_YAML)


def main(source: str, user: str = "") -> int:
    if user:
        print(login(source, user))
        return 0
    with open(source, "rb") as file:
        data = file.read(MAX_BYTES).removeprefix(b"\xef\xbb\xbf")
        if file.read(1) or not data.lstrip().lower().startswith(HEADERS):
            return NO_HEADER
    code = check_yaml(data) if re.match(rb"\s*#cloud-config(?!-)", data, re.IGNORECASE) else 0
    sys.stdout.buffer.write(data.lstrip())
    return code


sys.exit(main(*sys.argv[1:]))
