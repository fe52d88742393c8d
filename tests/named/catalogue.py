"""All named cases, found in the tests' own sources, with the shell command that runs each."""
import re
import subprocess
import sys
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]

# The lab cases that continue on what another case has made.
LAB_AFTER = {'remove': 'add-vm', 'cut-paths': 'two-paths',
             'restore': 'vm-backup', 'vm-rebuild': 'vm-backup restore', 'lazytime': 'four-portals',
             'servers-failures': 'servers', 'power-hand': 'servers'}
# The cases that are no function of a case file, or that need settings.
SPECIAL = {
    'lab/flow': 'FRESH=1 tests/lab/flow.test',
    'lab/tutorial': 'FRESH=1 RUNBOOK=1 tests/lab/flow.test tutorial',
    'lab/debian-12': 'FRESH=1 tests/lab/flow.test debian-12',
    'lab/proofs-later': 'PROOFS=later tests/lab/flow.test',
    'lab/stock-12': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh stock',
    'lab/write-cache-12': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh write-cache',
    'lab/machines': 'tests/lab/lab.test lab',
    'lab/wizard': 'tests/lab/wizard-lab.test lab tutorial',
    'lab/course': 'tests/lab/course-lab.test lab',
    'lab/teacher': 'tests/lab/exercise-lab.test lab',
    'lab/upgrade': 'EARLIER=$(tests/support/release.sh 36ce550) BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh upgrade',
    'lab/debian-upgrade': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh debian-upgrade',
    'lab/lazytime': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh four-portals lazytime',
    'lab/incremental-12': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh incremental',
    'lab/read-vm-12': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh read-vm',
    'lab/first-backups': 'BASCULE_LAB_DEBIAN=12 sh tests/lab/labcase.sh first-backups',
    'model/upgrade': 'EARLIER=$(tests/support/release.sh) tests/windows/winmodel.test upgrade',
    'bed/upgrade': 'tests/soak/soak.py --case=upgrade',
    'bed/incremental': 'tests/soak/soak.py --nodes=2 --case=incremental',
    'bed/incremental-refused': 'tests/soak/soak.py --nodes=2 --case=incremental-refused',
    'bed/controllers': 'tests/soak/domain.py',
    'host/dist': 'tests/release/dist.test',
    'host/install': 'tests/release/install.test',
    'host/sweeps': 'make -s check-sweeps',
    'host/existing-domain': 'tests/steps/existing-domain.sh',
    'host/single-files': 'GUESTFS=1 tests/steps/repository-long.test files',
    'host/incremental': 'tests/steps/incremental-long.test',
    'host/power-cuts': 'make -s check-power-cuts',
    'host/power-cuts-12': 'make -s check-power-cuts DEBIAN=12',
    'host/nas-cuts': 'make -s check-nas-cuts',
    'host/nas-cuts-12': 'make -s check-nas-cuts DEBIAN=12',
    'host/late-storage': 'make -s check-late-storage',
    'host/pacemaker3': 'tests/steps/pacemaker3.sh',
    'host/why13': 'tests/steps/why-debian13.sh',
    'host/tpm': 'test -n "$SWTPM" || { echo SWTPM is not set; exit 77; }; tests/steps/tpm.sh',
}
# What CI leaves out for its time, and a release needs.
RELEASE = ('lab/flow', 'bed/upgrade', 'host/dist', 'host/install', 'host/incremental', 'host/sweeps',
           'model/exercises', 'model/restart')


def included(name):
    """The cases that run as the first part of this one."""
    place, case = name.split('/')
    return [f'lab/{first}' for first in LAB_AFTER.get(case, '').split() if place == 'lab']


def shell_cases(*patterns):
    files = [file for pattern in patterns for file in TOP.glob(pattern)]
    return [name for file in files for name in re.findall(r'^case_(\w+)\(\)', file.read_text(), re.M)]


def bed_cases(module):
    script = f'import {module}; print(*{module}.CASES)'
    return subprocess.check_output([sys.executable, '-Bc', script], cwd=TOP / 'tests/soak', text=True).split()


def lab_exercises():
    return [file.parent.name.split('-', 1)[1] for file in TOP.glob('exercises/*/exercise.ini')
            if re.search(r'^place = .*\blab\b', file.read_text(), re.M)]


def commands():
    """Maps PLACE/NAME to its command, which runs in the top folder."""
    found = {}
    for name in shell_cases('tests/lab/labcase*.sh'):
        name = name.replace('_', '-')
        found[f'lab/{name}'] = f'sh tests/lab/labcase.sh {LAB_AFTER.get(name, "")} {name}'
    for name in lab_exercises():
        found[f'lab/exercise-{name}'] = \
            f'BASCULE_STARTS="$BASCULE_TEST_CACHE/starts" ./bascule exercise prove --world=lab --verbose {name}'
    for name in shell_cases('tests/windows/win*.sh', 'tests/windows/winmodel.test'):
        found[f'model/{name}'] = f'tests/windows/winmodel.test {name}'
    for name in bed_cases('soak'):
        found[f'bed/{name}'] = f'tests/soak/soak.py --saved="$BASCULE_TEST_CACHE/bed.tar" --case={name}'
    for name in bed_cases('imports'):
        found[f'bed/import-{name}'] = f'tests/soak/imports.py {name}'
    return found | SPECIAL
