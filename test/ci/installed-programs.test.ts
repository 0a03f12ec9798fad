import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../helpers/workstation.js';

// A developer's machine has more programs than the workflows' container, so a test that needs one of them passes there.

/** In the image node:24-bookworm. */
const PREINSTALLED = `/bin/sh bash chmod chown chpasswd cp dpkg-query env flock grep install ldd npm nsenter rm script
  sh tar unshare useradd userdel which`.split(/\s+/);

/** The programs whose package has another name. */
const PACKAGE_OF: Readonly<Record<string, string>> = {
  '/usr/bin/python3': 'ansible-core',
  '/usr/sbin/sshd': 'openssh-server',
  'age-keygen': 'age',
  ansible: 'ansible-core',
  'ansible-inventory': 'ansible-core',
  busybox: 'busybox-static',
  docker: 'docker.io',
  pgrep: 'procps',
  pkill: 'procps',
  ps: 'procps',
  sops: 'go-sops',
  ssh: 'openssh-client',
  'ssh-keygen': 'openssh-client',
};

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const START = /\b(?:spawn|spawnSync|execFileSync|command|tryCommand)\(\s*'([^']+)',\s*[[\w]/g;

test('.ci/install.sh installs every program that a test starts by name', () => {
  const lists = [...read('.ci/install.sh').matchAll(/^(?:CONDA_)?PACKAGES=\(([^)]*)\)/gm)];
  const packages = lists.flatMap(([, list]) => list.split(/\s+/)).map((each) => each.split('=')[0]);
  // The k3s stand-in runs on the fleet's machines, which have their own image.
  const files = globSync('test/**/*.{ts,mjs}', { cwd: ROOT }).filter((path) => !path.includes('test-fleet/k3s/'));
  const starts = files.flatMap((path) => [...read(path).matchAll(START)].map(([, program]) => ({ program, path })));
  expect(starts.length).toBeGreaterThan(50);
  const isInstalled = (program: string) =>
    PREINSTALLED.includes(program) || packages.includes(PACKAGE_OF[program] ?? program);
  expect(starts.filter(({ program }) => !isInstalled(program))).toEqual([]);
});
