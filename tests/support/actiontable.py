"""What the table of actions has, read from its source, for the tests that have to cover all of it."""
import re
from pathlib import Path

SOURCE = Path(__file__).resolve().parents[2] / 'engine/action'


def entries():
    """The first word of each entry's command, with the options that choose its variants."""
    text = ''.join(path.read_text() for path in SOURCE.glob('*.c'))
    found = {}
    for name in re.findall(r'^\tX\((\w+)\)', (SOURCE / 'table.c').read_text(), re.M):
        head, *options = re.search(rf'action_type action_{name} = (.*?)\n}};', text, re.S)[1].split('{ .name = "')
        verb = (re.search(r'\.command = "(\w+)', head) or re.search(r'\.name = "([\w-]+)', head))[1]
        found[verb] = [option.split('"')[0] for option in options if '.variant' in option]
    assert 'revert' in found['snapshot']
    return found
