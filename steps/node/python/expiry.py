"""The settings by which backups expire. `apply` keeps them on every LUN, since a node's own may be outdated."""
import contextlib
from pathlib import Path

import node
import outcome
import repository
from node import MIB, Failure, setting

FILE = f'{outcome.FOLDER}/.expiry'  # without the dot, `status` would read it as an outcome


def own_settings() -> dict[str, str]:
    return {key: setting(key) for key in ('repository', 'keep', 'read_only')} | {'vms': ' '.join(node.domains())}


def copies() -> list[dict[str, str]]:
    return [copy for lun in node.luns() if (copy := node.read_settings(lun / FILE))]


def cluster_settings() -> dict[str, str]:
    """Fails unless the LUNs agree, and speak of the repository that this node uses."""
    found = copies()
    if not found or any(copy != found[0] for copy in found) or found[0].get('repository') != setting('repository'):
        raise Failure("the cluster's backup settings are not known here: run bascule apply", 'input')
    return found[0]


def publish_on(lun: Path) -> None:
    """On a full LUN, the old settings at least go. That must not stop the apply that makes room."""
    (lun / FILE).unlink(missing_ok=True)
    with contextlib.suppress(OSError):
        outcome.folder_on(lun)
        node.replace(lun / FILE, ''.join(f'{key} = {text}\n' for key, text in own_settings().items()))
        node.replace(lun / repository.SHARED_ORIGIN, repository.own_origin() + '\n')
        node.sync(lun / outcome.FOLDER)


def publish() -> None:
    """Also stores the origin. A node without LUNs does not, since it may not know the right one."""
    for lun in node.luns():
        node.replace(repository.ORIGIN, repository.own_origin() + '\n')
        with node.locked(lun):
            if node.read_settings(lun / FILE) != own_settings() or \
                    node.read(lun / repository.SHARED_ORIGIN).strip() != repository.own_origin():
                publish_on(lun)


def is_published() -> bool:
    """A LUN that was added later gets its copy with its first VM."""
    if not (found := copies()):
        return all(node.free_bytes(lun) < MIB for lun in node.luns())
    return repository.ORIGIN.exists() and all(copy == own_settings() for copy in found)
