"""Ranks the 64-bit CPU models on stdin: those of the vendor in argv first, then those with the most features."""
import sys
from xml.etree import ElementTree


def describe(name: str) -> tuple[str, set[str]]:
    """The model's vendor and features. A version of a model names the model, and what it adds or removes."""
    try:
        model = ElementTree.parse(f"/usr/share/libvirt/cpu_map/x86_{name}.xml").find("model")
    except OSError:
        model = None
    if model is None:
        return "", set()
    base = model.find("model")
    vendor, features = ("", set[str]()) if base is None else describe(base.attrib["name"])
    for feature in model.findall("feature"):
        if feature.get("removed") == "yes":
            features.discard(feature.attrib["name"])
        elif not feature.attrib["name"].startswith("vmx-"):  # details of nested virtualization, on Intel only
            features.add(feature.attrib["name"])
    return next((own.attrib["name"] for own in model.findall("vendor")), vendor), features


def main() -> None:
    models = {name: describe(name) for name in sys.stdin.read().split()}
    vendor = "".join(sys.argv[1:])
    usable = [name for name in models if "lm" in models[name][1]]
    print(*sorted(usable, key=lambda name: (bool(vendor) and models[name][0] != vendor, -len(models[name][1]), name)))


main()
