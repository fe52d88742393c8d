"""The two admin hosts: they edit their cluster file and run bascule. Each has its own name, journal and lock."""
import json
import os
import shutil
import subprocess
import tempfile
import time

import clusterfile
import machines
from generator import objects_of
from machines import LIVE

FILE = LIVE / 'first/bed.ini'
SECRETS = LIVE / 'secrets'
# Exists once the edit of a half-done apply has been taken back, so that the file may be an old one.
REVERTED = LIVE / 'reverted'


class Command:
    """One run of bascule. With "second" before its words it runs on the second admin host, with the current cluster
    file; with "stale" it runs there with the copy that this host had before."""

    def __init__(self, words, is_repeat=False):
        self.is_repeat = is_repeat
        self.host = words[0] if words[0] in ('second', 'stale') else 'first'
        self.words = words if self.host == 'first' else words[1:]
        self.verb = self.words[0]
        self.code, self.text, self.ended = None, '', None
        self.began = time.time()
        self.old_file = FILE.read_text()
        home = LIVE / ('first' if self.host == 'first' else 'second')
        arguments = self.prepare(self.words[1:])
        arguments = arguments + ['--json'] * (self.verb != 'console')
        if self.host == 'second':
            shutil.copy(FILE, home)
        named = ['unshare', '--uts', 'sh', '-c', 'hostname "$0" && exec "$@"', home.name]
        self.output = tempfile.TemporaryFile('w+', dir=LIVE)
        self.process = subprocess.Popen([*named, LIVE / 'data/bascule', self.verb, 'bed.ini', *arguments],
                                        cwd=home, env={**os.environ, 'HOME': home}, stdin=subprocess.DEVNULL,
                                        stdout=self.output, stderr=self.output)

    def prepare(self, arguments):
        """Returns the command's arguments. The only name that is confirmed is that of what it may erase."""
        if self.verb in ('add', 'clone', 'remove') and REVERTED.exists():
            arguments = [*arguments, '--confirm=bed']
        match self.verb:
            case 'status' | 'why' | 'check' | 'console':
                return arguments
            case 'remove' | 'restore' | 'snapshot':
                arguments = [*arguments, *(f'--confirm={vm}' for vm in objects_of(self.words))]
            case 'insert':
                for host in 'first', 'second':
                    (LIVE / host / 'cd.iso').write_bytes((bytes(32769) + b'CD001').ljust(1 << 20, b'\0'))
            case 'shutdown':
                arguments = [*arguments, '--confirm=bed']
            case 'update' if not self.is_repeat:
                publish_update()
            case 'apply' if arguments[:1] and arguments[0].startswith('--'):
                SECRETS.touch(0o600)
                SECRETS.write_text('backup.password = only-for-the-bed\n')
                arguments = [*arguments, '--confirm=bed', f'--secrets={SECRETS}']
            case 'apply':
                for change in arguments:
                    edit(*change.split(':'))
                # An edit may lead back to an earlier file, which needs the cluster's name.
                arguments = ['--confirm=bed'] if arguments else []
                if SECRETS.exists():
                    arguments.append(f'--secrets={SECRETS}')
        return [*arguments, '--yes']

    def running(self):
        return self.process.poll() is None

    def has_begun(self):
        """True once it has announced its first change."""
        return b'"event":"intent"' in os.pread(self.output.fileno(), 1 << 24, 0)

    def finish(self, limit_s):
        """Waits for the end. The exit code stays None if the command had to be killed for taking too long."""
        try:
            self.code = self.process.wait(limit_s)
        except subprocess.TimeoutExpired:
            self.process.kill()
        self.ended = time.time()
        with self.output, open(LIVE / 'transcript', 'a') as transcript:
            self.output.seek(0)
            self.text = self.output.read()
            transcript.write(f'# {time.strftime("%T")} {" ".join(self.words)}: exit {self.code}\n{self.text}')
        if self.host == 'second' and self.verb != 'apply' and (LIVE / 'second/bed.ini').read_text() != self.old_file:
            shutil.copy(LIVE / 'second/bed.ini', FILE)
        if self.verb == 'apply' and self.code == 0:
            forget_removed()
            REVERTED.unlink(missing_ok=True)
        elif self.verb == 'apply':
            if self.events('intent') and FILE.read_text() != self.old_file:
                REVERTED.touch()
            FILE.write_text(self.old_file)
        return self

    def events(self, kind):
        lines = [json.loads(line) for line in self.text.splitlines() if line[:1] + line[-1:] == '{}']
        return [line for line in lines if line['event'] == kind]

    def errors(self):
        texts = [event['error']['what'] for event in self.events('error') + self.events('task') if 'error' in event]
        return '; '.join(dict.fromkeys(texts))


def edit(change, name, value=None):
    section = f'node {name}' if name in machines.NODES else f'vm {name}'
    with clusterfile.edit(FILE) as sections:
        if change == 'add' and name in machines.NODES:
            machines.set_power(name, True)
            machines.await_boot(name)
            sections[section] = clusterfile.node_section(name)
        elif change == 'add':
            sections[section] = clusterfile.vm_section(name)
        elif change == 'remove':
            sections[section]['state'] = 'leaving'
        else:
            sections[section][change] = value


def forget_removed():
    with clusterfile.edit(FILE) as sections:
        for section in sections.sections():
            if sections[section].get('state') == 'leaving':
                del sections[section]


def publish_update():
    """Puts every node back to version 1 of an empty package, whose version 2 is in the bed's package source."""
    script = r'''cd /bed/packages
        [ -s Packages ] || {
            mkdir -p sample/DEBIAN
            for version in 1 2; do
                printf '%s: %s\n' Package sample Version $version Architecture all Maintainer none Description empty \
                    >sample/DEBIAN/control
                dpkg-deb --build sample $version.deb
            done
            printf '%s: %s\n' Filename ./2.deb Size $(wc -c <2.deb) SHA256 $(sha256sum <2.deb | cut -c1-64) |
                cat sample/DEBIAN/control - >Packages
        }
        dpkg --install 1.deb'''
    for node in machines.NODES:
        machines.on(node, script)
