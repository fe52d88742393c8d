"""definitions.py RUNBOOK-XML APPLY-XML: prints how the runbook's definition differs, other than on purpose."""
import difflib
import sys
from xml.etree import ElementTree


def drop_intended(domain):
    """The runbook has a note for each of these."""
    for options in domain.findall("{*}commandline"):  # for emulation
        domain.remove(options)
    for disk in domain.findall("devices/disk[wwn]"):  # any number will do
        disk.remove(disk.find("wwn"))
    for genid in domain.findall("genid"):  # random
        genid.clear()
    for feature in domain.findall("cpu/feature"):  # they follow the nodes' processors
        domain.find("cpu").remove(feature)
    if domain.find("os/kernel") is not None:  # the demo guest's model follows the node's processor
        domain.find("cpu/model").clear()


def lines(path):
    domain = ElementTree.parse(path).getroot()
    drop_intended(domain)
    return ElementTree.canonicalize(ElementTree.tostring(domain), strip_text=True).replace("><", ">\n<").split("\n")


for line in difflib.unified_diff(lines(sys.argv[1]), lines(sys.argv[2]), "runbook", "apply", lineterm="", n=1):
    print(line)
