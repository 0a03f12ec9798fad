import { expect, test } from 'vitest';
import { checkPreparation } from '#adapters/hosts/systemd/role-change/prepare.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import type { Role } from '#core/fleet/fleet.js';
import { collectionNative } from '../../../../test-fleet/tools/collection-native.js';
import { installScript } from '../../../../test-fleet/tools/install-script.js';
import { k3sAnsible, k3sAnsibleOld } from '../../../../test-fleet/tools/k3s-ansible.js';
import { pyratLabs } from '../../../../test-fleet/tools/pyratlabs.js';
import { technoTim } from '../../../../test-fleet/tools/techno-tim.js';
import type { Tool } from '../../../../test-fleet/tools/tool.js';
import { machineOf, type Setup, stepTo, UNITS } from '../machine.js';

const DROP_IN = `${UNITS.agent}.d/site.conf`;
const dropIn = (text: string): Setup => ({
  files: { 'unit k3s-agent.service': `FragmentPath=${UNITS.agent}\nDropInPaths=${DROP_IN}`, [DROP_IN]: text },
});
const problemsOf = async (agent: Setup, server: Setup = {}) =>
  checkPreparation(await machineOf(4, 'server', server), stepTo('agent'), await machineOf(2, 'agent', agent));

test.each<[string, Setup]>([
  ['ExecStartPre=/bin/login … from', { lines: 'ExecStartPre=/bin/login hush\n' }],
  ['ExecCondition=/bin/x', { lines: '  ExecCondition = \\\n# comment\n /bin/x\n' }],
  ['ExecReload=x', { lines: '# comment \\\nExecReload=x\n' }],
  ['ExecStop=x', { lines: 'Description=a\\\\\nExecStop=x\n' }],
  ['ExecStartPre=-/sbin/modprobe …', { lines: 'ExecStartPre=-/sbin/modprobe overlay ; /bin/x\n' }],
  ['StandardOutput=file:/etc/x', { lines: 'StandardOutput=file:/etc/x\n' }],
  [`ExecStopPost=/bin/x from ${DROP_IN} on n2`, dropIn('ExecStopPost=/bin/x\n')],
  ['ExecStart=/bin/wrapper', dropIn('ExecStart=\nExecStart=/bin/wrapper /usr/local/bin/k3s agent\n')],
])('a demotion warns of %s', async (text, setup) => {
  const problems = await problemsOf(setup);
  expect(problems).toMatchObject([{ severity: 'warning', evidence: expect.stringContaining(text) }]);
  const { connection, host } = await machineOf(2, 'agent', setup);
  expect(await systemd.observe({ connection, host })).toMatchObject({ agentCommands: [problems[0]?.command] });
});

test('a command that the server runs already is no reason to warn', async () => {
  const setup = { lines: 'ExecStartPre=/bin/mount -t bpf bpf /sys/fs/bpf\n' };
  expect(await problemsOf(setup, setup)).toEqual([]);
});

function provisioned(tool: Tool, role: Role): Setup {
  const node = { name: 'n9', address: '10.0.0.9', role };
  const nodes = [{ name: 'n1', address: '10.0.0.1', role: 'server' } as const, node];
  const left = tool.leaves({ nodes, token: 'secret', virtual: '10.0.0.200' }, node);
  const files: Record<string, string> = { 'unit k3s.service': '', 'unit k3s-agent.service': '' };
  for (const [path, { text }] of Object.entries(left.files)) {
    files[path] = text;
    const name = /([^/]+)\.service$/.exec(path)?.[1];
    if (name === undefined) continue;
    const environment = text.replaceAll('%N', name).match(/(?<=^EnvironmentFile=-).*/gm) ?? [];
    files[`unit ${name}.service`] = `FragmentPath=${path}\nEnvironmentFiles=${environment.join(' ')}`;
  }
  return { files };
}

test.each(Object.entries({ collectionNative, installScript, k3sAnsible, k3sAnsibleOld, pyratLabs, technoTim }))(
  'the stock agent of %s causes no warning',
  async (_, tool) => {
    expect(await problemsOf(provisioned(tool, 'agent'), provisioned(tool, 'server'))).toEqual([]);
    // Only the collection has commands of its own, and it installs the agent's unit on servers too.
    if (tool !== collectionNative) expect(await problemsOf(provisioned(tool, 'agent'))).toEqual([]);
  },
);
