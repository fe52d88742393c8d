"""Makes the nodes' backup program importable, on a node that is a temporary folder. Its VM "web" is stopped."""
import os
import sys
import tempfile
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]
TEMPORARY = tempfile.TemporaryDirectory()
ROOT = Path(TEMPORARY.name)
FOLDER = ROOT / 'vm/web'

sys.dont_write_bytecode = True
sys.path.insert(0, str(TOP / 'steps/node/python'))
os.environ.update(BASCULE_BACKUP_ROOT=str(ROOT), JOB_PROGRESS=os.devnull, PATH=f'{ROOT}/bin:{os.environ["PATH"]}')


def put(name, text):
    path = ROOT / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)
    return path


def stand_in(program, script):
    put(f'bin/{program}', f'#!/bin/sh\n{script}\n').chmod(0o755)


def definition(*files, devices='', more=''):
    disks = ''.join(f'<disk type="file"><source file="{FOLDER}/{file}"/><target dev="vd{letter}"/></disk>'
                    for file, letter in zip(files, 'abc'))
    return f'<domain><name>web</name><uuid>1</uuid>{more}<devices>{disks}{devices}</devices></domain>'


put('etc/bascule/backup/settings', f'cluster = one\nrepository = {ROOT}/repository\n')
put('etc/bascule/backup/password', 'only for tests\n')
put('etc/bascule/backup/vms/web', 'name = web\nmemory = 64 MiB\n')
put('run/bascule-backup/token/request', '')
stand_in('bascule-job', '')
stand_in('nice', 'exec "$@"')  # on a busy machine, restic would hardly run
