"""Network interfaces, and what the cluster uses them for."""
import ipaddress
from typing import Any, Dict, List, Optional, Tuple

from host import Address, left, say

Links = Dict[str, Any]  # the output of `ip -json -details address`, by name
Uses = List[Tuple[str, List[Optional[Address]]]]


def link_kind(link: Any) -> str:
    return str(link.get("linkinfo", {}).get("info_kind", ""))


def bridge_ports(links: Links, name: str) -> List[str]:
    return [n for n in links if links[n].get("master") == name and link_kind(links[n]) != "tun"]


def stack(links: Links, name: str) -> None:
    """Reports the bonds and VLANs under an interface, the lowest first."""
    link = links.get(name, {})
    if link_kind(link) == "vlan":
        stack(links, link.get("link"))
        say("node", "", **{"link." + name: "vlan %s %s" % (link["linkinfo"]["info_data"]["id"], link.get("link"))})
    elif link_kind(link) == "bond":
        kind = "lacp" if link["linkinfo"]["info_data"].get("mode") == "802.3ad" else "bond"
        say("node", "", **{"link." + name: " ".join([kind] + bridge_ports(links, name))})


def borrowed(links: Links, address: Any) -> bool:
    """A tunnel may repeat the address of an interface without its subnet, as the heartbeat's fallback tunnel does."""
    return any(other["local"] == address["local"] and other["prefixlen"] < address["prefixlen"]
               for link in links.values() for other in link.get("addr_info", []) if "local" in other)


def interfaces(links: Links, uses: Uses, floating: List[str], own: Optional[Address],
               switch: str) -> List[Dict[str, str]]:
    """The first of `uses` that has an address in a subnet says what the subnet is for."""
    found = []
    for name, link in links.items():
        faces = [ipaddress.ip_interface("%s/%s" % (a["local"], a["prefixlen"])) for a in link.get("addr_info", [])
                 if a.get("scope") == "global" and a["local"] not in floating and not borrowed(links, a)]
        ports = bridge_ports(links, name) if name == switch else []
        for face in faces[:1]:
            use = next((word for word, addresses in uses if any(a and a in face.network for a in addresses)), "")
            found.append({"name": ports[0] if ports else name, "address": str(face), "subnet": str(face.network),
                          "use": "enterprise" if ports else use,
                          "role": "switch" if ports else "manage" if face.ip == own else ""})
            stack(links, found[-1]["name"])
        left.extend(["network", str(face.network)] for face in faces[1:])
    return found
