// npm run bench: measures plans and an apply through the bundle, including process start-up.
// `npm run bench -- planning` leaves out the cases on a test fleet. See docs/development/performance.md.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Vault } from 'ansible-vault';
import { benchFleet } from './bench-fleet.mjs';
import { benchObservations } from './bench-observations.mjs';
import { benchRestart } from './bench-restart.mjs';

const [part = 'all'] = process.argv.slice(2);
if (!['all', 'planning'].includes(part)) throw new Error('usage: bench.mjs [planning]');

const RUNS = 5;
const bundle = fileURLToPath(new URL('../../dist/index.js', import.meta.url));
const vitest = fileURLToPath(new URL('../../node_modules/vitest/vitest.mjs', import.meta.url));
const growth = fileURLToPath(new URL('../vitest.growth.config.ts', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'fleet-bench-'));
const env = { PATH: process.env.PATH, HOME: folder, LC_ALL: 'C.UTF-8' };
const git = (...args) =>
  execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], { cwd: folder, env });

/** As in k3s-ansible's sample inventory. */
const API_ENDPOINT = `    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"\n`;

const address = (at) => `198.18.${at >> 8}.${at & 255}`;

/** Commits an inventory, and returns the commit. */
function commit(inventory) {
  writeFileSync(join(folder, 'hosts.yml'), inventory);
  git('add', '.');
  git('commit', '--quiet', '--message', 'Edit the inventory');
  return git('rev-parse', 'HEAD').toString().trim();
}

/** A cluster of `size` hosts in role groups, of which those with the given indexes are servers. */
function roleGroups(size, servers, variables = '') {
  const host = (at) => `        node-${at}:\n          ansible_host: ${address(at)}\n`;
  const group = (name, hosts) => `    ${name}:\n      hosts:\n${hosts.map(host).join('')}`;
  const agents = [...Array(size).keys()].filter((at) => !servers.includes(at));
  return `k3s_cluster:\n  vars:\n    fleet_role_enabled: true\n${variables}  children:\n${group('server', servers)}${group('agent', agents)}`;
}

/** A cluster of `size` Compose hosts in the collection's layout. The first three are servers. */
function collection(size, isEnabled) {
  const hosts = [...Array(size).keys()].map((at) => `    node-${at}:\n      ansible_host: ${address(at)}\n`);
  const variables = [
    `fleet_role_enabled: ${isEnabled}`,
    'fleet_role_rollout: true',
    'github_runner_cluster_max_servers: 3',
  ];
  return `github_runner_cluster:\n  vars:\n${variables.map((line) => `    ${line}\n`).join('')}  hosts:\n${hosts.join('')}`;
}

/** Times one run of a command, which must print `expected` and exit with `status`. */
function runOnce({ title, command, expected, status = 0 }) {
  const run = spawnSync('time', ['--format=%e %U %S %M', ...command], {
    cwd: folder,
    env,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
  });
  if (run.error) throw new Error(`The benchmark needs GNU time: ${run.error.message}`);
  if (run.status !== status || !run.stdout.includes(expected)) {
    throw new Error(
      `${title}: unexpected result with exit code ${run.status}\n${run.stdout.slice(0, 1000)}${run.stderr}`,
    );
  }
  const [seconds, user, system, kilobytes] = run.stderr.trim().split('\n').at(-1).split(' ').map(Number);
  return { seconds, cpu: user + system, megabytes: kilobytes / 1024 };
}

/** Prints and returns the medians of each case. The cases take turns, so that a slow minute affects them equally. */
function measure(...cases) {
  const rounds = Array.from({ length: RUNS }, () => cases.map(runOnce));
  return cases.map(({ title }, index) => {
    const median = (key) => rounds.map((round) => round[index][key]).toSorted((a, b) => a - b)[Math.floor(RUNS / 2)];
    const [seconds, cpu, megabytes] = ['seconds', 'cpu', 'megabytes'].map(median);
    console.log(`| ${title} | ${seconds.toFixed(2)} s | ${cpu.toFixed(2)} s | ${megabytes.toFixed(0)} MB |`);
    return { seconds, cpu, megabytes };
  });
}

/** Commits a cluster and an edit of its servers, and returns the case that plans that edit. */
function plan(title, size, servers, { expected = 'Promote node-3', status = 0, variables } = {}) {
  commit(roleGroups(size, [0, 1, 2], variables));
  commit(roleGroups(size, servers, variables));
  return { title, command: [process.execPath, bundle, 'plan', '--base-ref', 'HEAD~1'], expected, status };
}

/** The case in which Ansible lists the inventory that was committed last. */
function listing(name) {
  const command = ['ansible-inventory', '-i', 'hosts.yml', '--list'];
  return { title: `\`ansible-inventory --list\`, ${name}`, command, expected: 'node-999' };
}

/** Commits a cluster in which each host has an encrypted file, and returns the case that edits its inventory. */
function moveWithVault(size) {
  const vault = new Vault({ password: 'bench' });
  writeFileSync(join(folder, '.git/vault-password'), 'bench');
  mkdirSync(join(folder, 'host_vars'), { recursive: true });
  for (let at = 0; at < size; at++)
    writeFileSync(join(folder, `host_vars/node-${at}.yml`), vault.encryptSync(`backup_password: example-${at}\n`));
  commit(roleGroups(size, [0, 1, 2]));
  const move = ['move', 'node-2', 'node-3', '--dry-run', '--vault-password-file', '.git/vault-password'];
  return {
    title: `\`move\`, ${size} Vault files`,
    command: [process.execPath, bundle, ...move],
    expected: 'Promote node-3',
  };
}

/** Commits a cluster and the edit that enables fleet-role, and returns the case that plans a restart of every container. */
function adoption(title, size) {
  const [base, head] = [false, true].map((isEnabled) => commit(collection(size, isEnabled)));
  const command = [process.execPath, bundle, 'plan', '--base-ref', base, '--ref', head];
  return { title, command, expected: `${size} nodes are drained and restarted` };
}

/** Machines differ too much in speed for a limit on a measured time, so each limit is a count or a ratio. */
function limit(what, value, maximum) {
  console.log(`${what}: ${value.toFixed(2)} (limit ${maximum})${value > maximum ? ' EXCEEDED' : ''}`);
  if (value > maximum) process.exitCode = 1;
}

try {
  git('init', '--quiet');
  console.log('| Case | Wall time | CPU time | Peak memory |\n| --- | --- | --- | --- |');
  const [node, help, small] = measure(
    { title: 'Node.js alone', command: [process.execPath, '--print', '1'], expected: '1' },
    { title: '`--help`', command: [process.execPath, bundle, '--help'], expected: 'Usage:' },
    plan('Move a server, 30 hosts', 30, [0, 1, 3]),
  );
  measure(plan('Move a server, 500 hosts', 500, [0, 1, 3]));
  const [large, ansible] = measure(plan('Move a server, 1,000 hosts', 1000, [0, 1, 3]), listing('1,000 hosts'));
  const [first, ansibleAgain] = measure(
    plan('Move the bootstrap server, 1,000 hosts and a template', 1000, [1, 2, 3], { variables: API_ENDPOINT }),
    listing('the same inventory'),
  );
  const [hundred, thousand] = measure(
    adoption('Adopt with a rollout, 100 hosts', 100),
    adoption('Adopt with a rollout, 1,000 hosts', 1000),
  );
  const [refused] = measure(plan('Refuse 10,000 hosts', 10_000, [0, 1, 3], { expected: 'has 10000 hosts', status: 1 }));
  const [tenFiles] = measure(moveWithVault(10));
  const [hundredFiles] = measure(moveWithVault(100));
  console.log();
  limit('CPU time for the help relative to Node.js alone', help.cpu / node.cpu, 5);
  limit('CPU time for 30 hosts relative to the help', small.cpu / help.cpu, 8);
  limit('Wall time for 1,000 hosts relative to Ansible', large.seconds / ansible.seconds, 0.75);
  limit('CPU time for 1,000 hosts relative to Ansible', large.cpu / ansible.cpu, 1.1);
  limit('Wall time for the bootstrap server relative to Ansible', first.seconds / ansibleAgain.seconds, 0.75);
  limit('CPU time for 100 Vault files relative to 10', hundredFiles.cpu / tenFiles.cpu, 4);
  limit('CPU time for a rollout of 1,000 hosts relative to 100', thousand.cpu / hundred.cpu, 10);
  limit('CPU time to refuse 10,000 hosts relative to a move in 1,000', refused.cpu / large.cpu, 2.5);
  limit('Megabytes for 10,000 hosts', refused.megabytes, 512);
  for (const [title, ratio] of Object.entries(await benchObservations()))
    limit(`Host observations for 60 hosts relative to 6 (${title})`, ratio, 12);
  if (spawnSync(process.execPath, [vitest, 'run', '--config', growth], { stdio: 'inherit' }).status !== 0)
    process.exitCode = 1;
  if (part === 'planning') {
    console.log('The fleet cases were left out.');
  } else if (spawnSync('docker', ['info']).status === 0) {
    const { status, preflight, waits, move, macStatus, macMove } = await benchFleet();
    limit('SSH commands in a status', status.ssh, 40);
    limit('kubectl starts in a status', status.kubectl, 24);
    limit('docker starts in a status on Macs', macStatus.docker, 80);
    limit('Time for a dry run with preflight relative to one without', preflight, 2.5);
    // These are read from the plan, so they are the same on every machine.
    limit('Seconds of fixed waits in a move', waits, 20);
    limit('SSH commands in a move', move.ssh, 200);
    limit('kubectl starts in a move', move.kubectl, 235);
    limit('docker starts in a move on Macs', macMove.docker, 650);
    const restart = await benchRestart();
    limit('SSH commands per node in a restart', restart.ssh, 60);
    limit('kubectl starts per node in a restart', restart.kubectl, 110);
  } else {
    console.log('The fleet cases were skipped because Docker is not running. Run .ci/install.sh first.');
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
