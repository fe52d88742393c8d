# The metadata of a fence agent, from stdin, as one line of JSON (engine/model/agent.h).
# The argument identifies the agent's version. Ends with 3 for an agent that switches no power.
import json, re, sys
from xml.etree import ElementTree

agent = ElementTree.parse(sys.stdin).getroot()
names = [p.get("name") for p in agent.iter("parameter")]


def is_secret(name, kind, text):
    """Metadata have no word for it, but offer a script in its place, or call it so."""
    if kind != "string" or re.search("_(script|file|path)$", name):
        return False
    if name == "community":  # lets its owner switch outlets
        return True
    return name + "_script" in names or bool(re.search(r"password|passphrase|secret|\b(kg|api) key", text, re.I))


def described(p):
    content, text = p.find("content"), " ".join(p.findtext("shortdesc", "").split())
    return {"name": p.get("name"), "help": text, "type": content.get("type"), "default": content.get("default"),
            "choices": [o.get("value") for o in content.iter("option")], "replaces": p.get("obsoletes"),
            "required": p.get("required") == "1", "deprecated": p.get("deprecated") == "1",
            "secret": is_secret(p.get("name"), content.get("type"), text)}


if not {"on", "off", "reboot", "status"} <= {a.get("name") for a in agent.iter("action")}:
    sys.exit(3)
print(json.dumps({"title": agent.get("shortdesc"), "stamp": "".join(sys.argv[1:]),
                  "parameters": [described(p) for p in agent.iter("parameter")]}))
