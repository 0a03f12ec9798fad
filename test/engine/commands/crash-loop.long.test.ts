import { readFileSync, writeFileSync } from 'node:fs';
import { Vault } from 'ansible-vault';
import { expect, test, vi } from 'vitest';
import { OnGitHub } from '../../docs/on-github.js';
import { adopted, INVENTORY, MACS, unadopted } from '../../docs/samples/samples.js';
import { readForm } from '../../helpers/read-advice.js';
import type { Hooks } from '../../model/clients.js';
import { crashLoop, repair } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { flat } from './five-hosts.js';
import { NO_ROLLBACK, textOf } from './upgrading-owner.js';

// What each command advises after a restart or an upgrade has left k3s in a crash loop.

function crashOnRestart(name: string, role: 'server' | 'agent'): Hooks {
  return {
    beforeStep: (state, { action, host }) =>
      action === 'restart-service' && host === name ? withMachine(state, host, { crashes: role }) : state,
  };
}

test('after a release has crashed a server, the advice leads to its log and back to a healthy cluster', async () => {
  const session = await adopted({ inventory: `${INVENTORY}    k3s_version: v1.33.7+k3s3\n` });
  const fails = async (words: string) => flat(await session.run(words, { exitCode: 1 }));
  // Without a rollback, nothing shows yet that the old release would exit too.
  await session.run('upgrade --yes', { exitCode: 1, ...crashOnRestart('node2', 'server'), ...NO_ROLLBACK });

  for (const words of ['status', 'drift', 'apply']) {
    const screen = await fails(words);
    expect(screen, words).toMatch(/keeps exiting on node2.*journalctl/);
    if (words !== 'apply') expect(screen, words).toContain('on node2. It logged: `no space left on device`. Fix the');
    const [own, wayBack] = screen.split('If the new release is at fault, ');
    expect(wayBack, words).toMatch(/^declare v1.33.6\+k3s1 again, and run "fleet-role apply"/);
    expect(own, words).not.toMatch(/run:? "?fleet-role apply|timed out/);
  }
  expect(await fails('upgrade node1')).toContain('It covers every host, but this run is for node1.');
  expect(await fails('restart')).toContain('No restart can begin until it is over.');

  session.edit('-    k3s_version: v1.33.7+k3s3\n+    k3s_version: v1.33.6+k3s1\n');
  session.commit();
  const status = await fails('status');
  expect(status).toContain('The inventory now declares v1.33.6+k3s1. To install that, run "fleet-role apply".');
  // The fault is the machine's own, so the old release crashes too.
  expect(await fails('apply --yes')).toMatch(/failed on node2.*k3s on node2 logged/);
  await session.run('upgrade --abandon');
  expect(await fails('upgrade')).toMatch(/Refused .*keeps exiting on node2/);

  session.state = repair(session.state, 'node2');
  await session.run('apply');
  await session.run('status');
});

test('after a restart has crashed an agent on a Mac, no check run offers an apply', async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  await on.manual({ mode: 'restart', host: 'mini4' }, crashOnRestart('mini4', 'agent'));
  const { check: drift } = await on.nightly();
  const { check: status } = await on.manual({ mode: 'status' });
  for (const { summary } of [drift, status]) {
    expect(summary).toContain('docker logs');
    expect(summary).not.toContain('mode: apply');
  }

  on.session.state = repair(on.session.state, 'mini4');
  expect((await on.manual(readForm(status.summary))).check.conclusion).toBe('success');
});

test('guards that an apply has yet to install are not offered as the cure for a crash', async () => {
  const session = await unadopted({ inventory: `${INVENTORY}    fleet_role_enabled: true\n` });
  session.state = crashLoop(session.state, 'node4', 'agent');
  const status = flat(await session.run('status', { exitCode: 1 }));
  expect(/keeps exiting on node4.*?(journalctl|fleet-role apply)/.exec(status)?.[1]).toBe('journalctl');
});

test('status and the drift check quote the line with which k3s exits, inside the error', async () => {
  const session = await adopted(MACS);
  const [password, secret] = ['test-vault-password', 'Zq`mark-4711'];
  const vault = new Vault({ password }).encryptSync(`unused_key: ${JSON.stringify(secret)}\n`);
  session.shell('mkdir -p host_vars');
  writeFileSync(session.pathOf('host_vars/mini2.yml'), vault);
  session.commit();
  const on = await OnGitHub.of(session);
  const outputs = session.pathOf('../outputs');
  writeFileSync(outputs, '');
  const lineWith = (key: string) => `level=fatal msg="${key} is newer than a | b. Run \`k3s server\` again"`;
  const readLog = vi.fn((_host: string) => [
    'level=error msg="earlier"',
    lineWith(secret),
    'level=warning msg="later"',
  ]);
  const options = { readLog, inputs: { 'vault-password': password }, env: { GITHUB_OUTPUT: outputs } };

  await on.manual({ mode: 'status' }, options);
  await on.nightly(options);
  expect(readLog).not.toHaveBeenCalled();

  session.state = crashLoop(session.state, 'mini2', 'server');
  const [status, drift] = [await on.manual({ mode: 'status' }, options), await on.nightly(options)];
  expect(readLog.mock.calls).toEqual([['mini2'], ['mini2']]);
  const quoted = `It logged: \`\` ${lineWith('HIDDEN_VALUE')} \`\`.`;
  for (const job of [status, drift]) {
    expect(textOf(job)).toContain(`k3s keeps exiting on mini2. ${quoted.replaceAll('`', '')} `);
    expect(textOf(job)).toMatch(/Fix the cause\..* If you need more of the log, run/);
    expect(job.check.summary).toContain(quoted);
  }
  expect(on.github.issues[0].body).toContain(quoted);
  const json = readFileSync(outputs, 'utf8');
  expect(json).toContain('HIDDEN_VALUE is newer');
  const logs = (status.log + drift.log).replace(/^::add-mask::.*/gm, '');
  expect(JSON.stringify([status.check, drift.check, on.github.issues, json, logs])).not.toContain('mark-4711');

  const unreadable = await on.manual({ mode: 'status' }, { ...options, readLog: () => [] });
  expect(textOf(unreadable)).toMatch(
    /keeps exiting on mini2\. (?!It logged).*Fix the error in its log.*To read the log:/,
  );
});
