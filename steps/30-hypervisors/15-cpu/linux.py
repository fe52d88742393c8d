# Of the CPU models on stdin those with 64 bits, the one with the most features first.
import sys
from xml.etree import ElementTree


def features(name):
    """A version of a model names the model, and what it adds."""
    try:
        model = ElementTree.parse("/usr/share/libvirt/cpu_map/x86_%s.xml" % name).find("model")
    except OSError:
        return set()
    return {f.get("name") for f in model.findall("feature")}.union(*(features(m.get("name")) for m in model.findall("model")))


models = {name: features(name) for name in sys.stdin.read().split()}
print(*sorted((name for name in models if "lm" in models[name]), key=lambda name: (-len(models[name]), name)))
