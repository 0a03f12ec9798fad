import { describe, expect, test } from 'vitest';
import { inspectMachine } from '#adapters/hosts/systemd/inspect.js';
import { writeJoinUrl } from '#adapters/hosts/systemd/join-urls/write-url.js';
import { JOIN_FILE } from '#adapters/hosts/systemd/machine.js';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { installed } from '../../../../test-fleet/tools/install-script.js';
import { CONFIG, JOIN_URL, machineOf, stepTo, UNITS } from '../machine.js';

const FIRST = { isFirst: true, initsEtcd: true, endpoint: '10.0.0.2' };
const OTHER = { isFirst: false, initsEtcd: false, endpoint: '10.0.0.1' };

async function hostOf(tool: string, [unit, config]: readonly string[], others = {}) {
  const machine = await machineOf(2, 'server', {
    files: { [UNITS.server]: unit, [CONFIG]: config, 'runs k3s.service': 'k3s server', ...others },
  });
  return { ...machine, host: { ...machine.host, tool, provisioning: {} } };
}
const textsOf = (files) =>
  [UNITS.server, CONFIG, JOIN_FILE].map((path) => files.find((each) => each.path === path)?.text);

async function moved(machine, position) {
  await writeJoinUrl(machine, JOIN_URL, null, position);
  const [unit, config, join] = textsOf([...(await inspectMachine(machine.connection, machine.host)).files.values()]);
  // With this file, the guards do not start a server that has lost its datastore.
  expect(join).toBe(`K3S_URL=${JOIN_URL}\n`);
  return [unit, config];
}

describe('PyratLabs', () => {
  const TOKEN = '/etc/rancher/k3s/cluster-token';
  const unit = (type: string, words: string): string =>
    `[Service]\nType=${type}\nExecStart=/usr/local/bin/k3s ${words} \n`;
  const KEYS = 'disable:\n- traefik\nnode-name: two\nsecrets-encryption: true\n\n';
  const lone = [unit('notify', `server --config ${CONFIG}`), `---\n\n${KEYS}`];
  const first = [lone[0], `---\n\ncluster-init: true\n${KEYS}`];
  const other = [unit('notify', `server --server ${JOIN_URL} --config ${CONFIG} --token-file ${TOKEN}`), lone[1]];
  const agent = [
    unit('exec', `agent --server ${JOIN_URL} --token-file ${TOKEN} --config ${CONFIG}`),
    '---\n\nnode-name: two\n\n',
  ];
  const host = (files, token = 'K10abc::server:server-token\n') => hostOf('pyratlabs', files, { [TOKEN]: token });
  const promoted = async (machine, peer, position) =>
    textsOf(
      (
        await planPreparation(
          { ...machine, host: { ...machine.host, bootstrap: position.isFirst } },
          { ...stepTo('server'), position },
          await host(peer),
          true,
        )
      ).files,
    );
  const JOINS = `K3S_URL=${JOIN_URL}\nK3S_TOKEN=server-token\n`;

  test('a new server gets the files of its position from a peer in the other, and always joins', async () => {
    const unnamed = [first[0], first[1].replace('node-name: two\n', '')];
    expect(await promoted(await host(agent), unnamed, OTHER)).toEqual([...other, JOINS]);
    expect(await promoted(await host(agent), other, FIRST)).toEqual([...first, JOINS]);
  });

  test.each(['', 'only-for-agents'])('the token file "%s" does not override the token for joining', async (token) => {
    expect((await promoted(await host(agent, token), first, OTHER))[0]).not.toContain('token-file');
  });

  test('a running server changes its position', async () => {
    expect(await moved(await host(lone), FIRST)).toEqual(first);
    expect(await moved(await host(other), FIRST)).toEqual(first);
    expect(await moved(await host(first), OTHER)).toEqual(other);
    expect((await moved(await host(other, 'server-token'), FIRST))[0]).toContain(
      `server --config ${CONFIG} --token-file`,
    );
  });

  test('the first agent needs no peer', async () => {
    expect(textsOf((await planPreparation(await host(first), stepTo('agent'), null, false)).files)).toEqual([
      ...agent,
      null,
    ]);
  });
});

test('a k3s-ansible server changes its position, and keeps a virtual address', async () => {
  const unit = installed('server', []).files[UNITS.server].text;
  const [first, other] = ['cluster-init: true\ntls-san: 10.0.0.2\n', `server: ${JOIN_URL}\ntls-san: 10.0.0.1\n`];
  expect(await moved(await hostOf('k3s-ansible', [unit, other]), FIRST)).toEqual([unit, first]);
  expect(await moved(await hostOf('k3s-ansible', [unit, first]), OTHER)).toEqual([unit, other]);
  const virtual = await hostOf('k3s-ansible', [unit, 'server: https://vip:6443\ntls-san: vip\n']);
  expect(await moved(virtual, { ...FIRST, endpoint: 'vip' })).toEqual([unit, 'cluster-init: true\ntls-san: vip\n']);
});
