"""Written by bascule (service/install). What Corosync and Pacemaker know of the other one of two nodes."""
import subprocess
from xml.etree import ElementTree

from cmap import Cmap


def output(*command: str) -> str:
    """Empty if the command fails."""
    try:
        return subprocess.run(command, capture_output=True, text=True, timeout=60, check=True).stdout
    except subprocess.SubprocessError:
        return ""


class Pair:
    def __init__(self, cmap: Cmap) -> None:
        self.cmap = cmap
        self.place = cmap.number("nodelist.local_node_pos")
        places = (self.place, int(not self.place))
        self.name, self.peer = (cmap.text(f"nodelist.node.{at}.name") for at in places)
        self.id, self.peer_id = (cmap.number(f"nodelist.node.{at}.nodeid") for at in places)

    def sees_peer(self) -> bool:
        return self.cmap.text(f"runtime.members.{self.peer_id}.status") == "joined"


class Pacemaker:
    """What it knows now. All is false unless it answers and has a controller."""

    def __init__(self, peer: str) -> None:
        root = ElementTree.fromstring(output("crm_mon", "--output-as=xml") or "<none/>")
        self.answers = root.find("summary/current_dc[@present='true']") is not None
        self.quorate = root.find("summary/current_dc[@with_quorum='true']") is not None
        self.halted = root.find("summary/cluster_options[@stop-all-resources='true']") is not None
        self.peer_is_down = self.quorate and any(
            node.get("name") == peer and {node.get(key) for key in ("online", "unclean", "pending")} == {"false"}
            for node in root.iterfind("nodes/node"))
