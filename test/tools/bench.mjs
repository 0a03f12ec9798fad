// npm run bench: times an offline plan of 30 hosts, including process start-up. See docs/performance.md.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const MAX_SECONDS = 1.5;
const RUNS = 5;

const bundle = fileURLToPath(new URL('../../dist/index.js', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'fleet-bench-'));
const git = (...args) =>
  execFileSync('git', ['-C', folder, '-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
    encoding: 'utf8',
  }).trim();

function commit(servers) {
  const group = (name, from, to) =>
    `    ${name}:\n      hosts:\n${Array.from({ length: to - from }, (_, at) => `        node-${from + at}:\n`).join('')}`;
  writeFileSync(
    join(folder, 'hosts.yml'),
    `k3s_cluster:\n  children:\n${group('server', 0, servers)}${group('agent', servers, 30)}`,
  );
  git('add', '--all');
  git('commit', '--quiet', '--message', `${servers} servers`);
  return git('rev-parse', 'HEAD');
}

try {
  git('init', '--quiet');
  const env = { PATH: process.env.PATH, HOME: folder, 'INPUT_BASE-REF': commit(3), INPUT_REF: commit(5) };
  const seconds = Array.from({ length: RUNS }, () => {
    const started = performance.now();
    execFileSync(process.execPath, [bundle], { cwd: folder, env });
    return (performance.now() - started) / 1000;
  }).toSorted((a, b) => a - b);
  const median = seconds[Math.floor(RUNS / 2)];
  console.log(
    `Median time to plan 30 hosts: ${median.toFixed(2)} s (${seconds.map((each) => each.toFixed(2)).join(', ')})`,
  );
  if (median > MAX_SECONDS) {
    console.error(`The median exceeds the limit of ${MAX_SECONDS} s.`);
    process.exitCode = 1;
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
