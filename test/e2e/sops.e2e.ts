import { once } from 'node:events';
import { rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { runAction } from '../helpers/action.js';
import { command } from '../helpers/command.js';
import { type Files, withEdit } from '../helpers/edits.js';
import { pullRequestEvent, pushEvent } from '../helpers/events.js';
import { validPlan } from '../helpers/plan-schema.js';
import { temporaryFolder } from '../helpers/temporary.js';

// The bundle with the real sops program and a new age key. No fleet is needed.

const ADDRESS = '192.0.2.77';
const base = { 'hosts.ini': '[server]\na\n[agent]\nb\n' };
let folder: string;
let key: string;
beforeAll(async () => {
  folder = await temporaryFolder('sops');
  key = await command('age-keygen', []);
});
afterAll(() => rm(folder, { recursive: true }));

async function encrypted(format = 'yaml', ...options: readonly string[]): Promise<string> {
  const file = join(folder, `plain.${format}`);
  const yaml = `# comment\nansible_host: ${ADDRESS}\nansible_port: 2222\nlist: [1, yes, {b: x, "7": y}]\ntext: |\n  one\n  two\n`;
  await writeFile(file, format === 'json' ? JSON.stringify({ ansible_host: ADDRESS, ansible_port: 2222 }) : yaml);
  return command('sops', ['--encrypt', '--age', /age1\w+/.exec(key)?.[0] ?? '', ...options, file]);
}

function plan(kind: string, head: Files, env: Record<string, string>) {
  return withEdit({ base, head }, (inputs) => {
    const [after, before] = [inputs.ref, inputs['base-ref']];
    const event =
      kind === 'push' ? pushEvent({ before, after }) : pullRequestEvent({ headSha: after, baseSha: before });
    return runAction({ inputs: { ...inputs, 'check-run': 'false' }, event, env });
  });
}

test.each([
  ['push', 'yaml', []],
  ['push', 'json', []],
  ['pull request', 'yaml', []],
  ['pull request', 'json', []],
  ['pull request', 'yaml', ['--encrypted-regex', '^ansible_']],
])('a %s decrypts and masks %s %j', async (kind, format, options) => {
  const head = { [`host_vars/a.sops.${format}`]: await encrypted(format, ...options) };
  const { outputs, log, leftInTemp } = await plan(kind, head, { SOPS_AGE_KEY: key });
  expect(validPlan(outputs.plan).clusters[0]?.hosts[0]?.connection, log).toMatchObject({ host: ADDRESS, port: 2222 });
  expect(log).toContain(`::add-mask::${ADDRESS}`);
  expect(log).not.toContain('encrypted');
  expect(leftInTemp.filter((name) => name.includes('sops'))).toEqual([]);
});

test('without a key, the report names the needed values', async () => {
  const { log } = await plan('push', { 'host_vars/a.sops.yml': await encrypted() }, {});
  expect(log).toContain('sops has no key');
  expect(log).toMatch(/encrypted values:\s+ansible_host, ansible_port\./);
});

test('a file that was modified after encryption is not used', async () => {
  const head = { 'host_vars/a.sops.yml': (await encrypted()).replace(/^ansible_port:.*\n/m, '') };
  const { log } = await plan('push', head, { SOPS_AGE_KEY: key });
  expect(log).toContain('sops failed with exit code');
  expect(log).not.toContain(ADDRESS);
});

test.each(['hc_vault: [KEY]', 'key_groups: [{ hc_vault: [KEY] }]'])(
  'only a trusted commit can select a key service: %s',
  async (entry) => {
    let requests = 0;
    const server = createServer((_, response) => {
      requests++;
      response.writeHead(403).end();
    });
    onTestFinished(() => void server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const service = entry.replace(
      'KEY',
      `{ vault_address: "${url}", engine_path: e, key_name: k, created_at: "2026-01-01T00:00:00Z", enc: x }`,
    );
    const withAge = (await encrypted()).replace(/^sops:\n/m, `sops:\n    ${service}\n`);
    const withoutAge = withAge.replace(/^ {4}age:\n(?: {5}.*\n)+/m, '');
    // A pull request says why it cannot decrypt a file only if it needs a value of that file.
    const withRole = withoutAge.replace('ansible_port', 'github_runner_cluster_node_role');
    const head = { 'host_vars/a.sops.yml': withAge, 'host_vars/b.sops.yml': withRole };
    expect((await plan('pull request', head, {})).log).toMatch(/only\s+with\s+age\s+keys/);
    expect(requests).toBe(0);
    await plan('push', head, {});
    expect(requests).toBeGreaterThan(0);
  },
);
