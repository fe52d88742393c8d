#!/usr/bin/env python3
"""recorded-cpus.py FOLDER: chooses a new VM's processor for the hosts in libvirt's tests/cputestdata, and lets the
installed libvirt judge it. Use the source of that same version. It needs no daemon.

Each host is tried alone, beside the next of its vendor, and with all of them. The recordings do not say which models
QEMU offers, so those are derived from their features.
"""
import ctypes
import os
import re
import subprocess
import sys
from pathlib import Path

STEPS = Path(__file__).parents[2] / 'steps'
LIBRARY = (STEPS / 'lib/engine.sh').read_text() + (STEPS / 'lib/cpu.sh').read_text()
UNKNOWN_TO_QEMU = {'mpx', 'monitor', 'osxsave', 'ospke', 'pconfig', 'intel-pt', 'svm', 'npt', 'nrip-save'}
LOST_IN_UPDATES = ['hle', 'rtm', 'mpx']
MITIGATIONS = {'spec-ctrl', 'ssbd', 'md-clear', 'stibp', 'ibpb', 'amd-ssbd', 'virt-ssbd'}
libvirt = ctypes.CDLL('libvirt.so.0')
libvirt.virGetLastErrorMessage.restype = ctypes.c_char_p


def shell(script, *words, text='', **variables):
    return subprocess.run(['sh', '-c', f'{LIBRARY}\n{script}', 'sh', *words], input=text, text=True, check=False,
                          env={**os.environ, 'LC_ALL': 'C', **variables}, stdout=subprocess.PIPE).stdout.strip()


def lacking(host_xml, guest_xml):
    """The features that fail the comparison which libvirt 9 makes before it starts a guest."""
    host, any_type = ctypes.c_void_p(), 2
    assert libvirt.virCPUDefParseXMLString(host_xml.encode(), any_type, ctypes.byref(host), False) == 0
    if libvirt.virCPUCompareXML(libvirt.virArchFromString(b'x86_64'), host, guest_xml.encode(), True, False) > 0:
        return []
    names = libvirt.virGetLastErrorMessage().decode().rpartition('features: ')[2].split(', ')
    # QEMU drops the details of nested virtualization together with vmx.
    return [name for name in names if not (name.startswith('vmx-') and 'disable" name="vmx"' in guest_xml)]


class Host:
    def __init__(self, file, models):
        self.name, self.xml = file.name[len('x86_64-cpuid-'):-len('-json.xml')], file.read_text()
        self.vendor = ''.join(re.findall('<vendor>(.*)<', self.xml))
        self.features = shell('cpu_features_of $(cpu_of_host)',
                              text=f"<mode name='host-model' supported='yes'>\n{self.xml}</mode>\n").split()
        usable = [name for name, needs in models.items() if needs - UNKNOWN_TO_QEMU <= set(self.features)]
        self.models = subprocess.check_output([sys.executable, STEPS / '030-hypervisors/15-cpu/linux.py', self.vendor],
                                              input=' '.join(usable), text=True).strip()

    def updated(self):
        kept = [line for line in self.xml.splitlines()[:-1] if not any(f"'{name}'" in line for name in LOST_IN_UPDATES)]
        return '\n'.join([*kept, *(f"<feature policy='disable' name='{name}'/>" for name in LOST_IN_UPDATES), '</cpu>'])


def judge(hosts):
    chosen = shell('set -- $(cpu_choose); all=$(cpu_features_of "$@"); echo "$1"; cpu_level "$all"; echo "$all"; '
                   'cpu_xml "$@"',
                   node_cpus_all=''.join(f'{host.name}\t{host.models}\n' for host in hosts),
                   node_cpu_features_all=''.join(f'{host.name}\t{" ".join(host.features)}\n' for host in hosts))
    model, level, features, xml = chosen.split('\n', 3)
    shared = set.intersection(*(set(host.features) for host in hosts))
    faults = [f'{host.name} lacks {name};' for host in hosts for name in lacking(host.xml, xml)]
    faults += [f'{host.name} may lose {name};' for host in hosts for name in lacking(host.updated(), xml)]
    faults += [f'it lacks {name};' for name in shared & MITIGATIONS - set(features.split())]
    if level != shell('cpu_level "$1"', ' '.join(shared)):
        faults.append('is below the level of its hosts')
    names = ', '.join(host.name for host in hosts) if len(hosts) < 3 else f'{len(hosts)} hosts'
    print('not ok' if faults else 'ok', f'- {names}: {model}, v{level}', *faults)
    return not faults


def main(folder):
    names = subprocess.check_output('virsh -c test:///default cpu-models x86_64'.split(), text=True).split()
    models = {name: set(shell('cpu_features_of "$1"', name).split()) for name in names}
    hosts = [Host(file, models) for file in sorted(Path(folder).glob('x86_64-cpuid-*-json.xml'))]
    assert 'mpx' in lacking(hosts[-1].updated(), shell('cpu_xml qemu64 +mpx')), 'the comparison finds nothing'
    clusters = [[host] for host in hosts]
    for vendor in sorted({host.vendor for host in hosts}):
        alike = [host for host in hosts if host.vendor == vendor]
        clusters += [*zip(alike, alike[1:]), alike]
    passed = sum(map(judge, clusters))
    print(f'{len(hosts)} hosts: {passed} passed, {len(clusters) - passed} failed')
    return passed < len(clusters)


if __name__ == '__main__':
    libvirt.virInitialize()
    sys.exit(main(sys.argv[1]) if len(sys.argv) == 2 else __doc__)
