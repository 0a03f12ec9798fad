import { rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { Session } from '../../docs/session.js';
import { fleetOf } from '../../model/run.js';
import { flat } from './five-hosts.js';

// A file or a host can have a name that also occurs in our own sentences, or inside another name.

async function start(file: string, text: string): Promise<Session> {
  const session = await Session.start('', fleetOf(['SS', 'SS', 'SS', 'AA', 'AA']));
  onTestFinished(() => session.close());
  rmSync(session.pathOf('inventory.yml'));
  writeFileSync(session.pathOf(file), text);
  session.commit();
  return session;
}

const SETTING_DIFFERS = `[server]
n1
n2 fleet_role_enabled=false
n3
[agent]
n4
[k3s_cluster:children]
server
agent
[k3s_cluster:vars]
fleet_role_enabled=true
`;

test.each(['hosts.ini', 'hosts'])('an error in the inventory %s has its line', async (file) => {
  const session = await start(file, SETTING_DIFFERS);
  const screen = flat(await session.run(`plan -i ${file}`, { exitCode: 1 }));
  expect(screen).toContain('[setting-differs]');
  expect(screen).toContain(`${file}:3`);
});

const ordered = (...hosts: string[]): string =>
  `[github_runner_cluster]\n${hosts.join('\n')}\n[github_runner_cluster:vars]\nfleet_role_enabled=true\n`;

test.each(['mini9', 'mini10'])('the cause of a change names the affected host when %s is removed', async (removed) => {
  const session = await start('hosts.ini', ordered('mini2', 'mini3', removed, 'mini4', 'mini1'));
  writeFileSync(session.pathOf('hosts.ini'), ordered('mini2', 'mini3', 'mini4', 'mini1'));
  const screen = flat(await session.run('plan --verbose'));
  expect(/Causes (.*?) (?:Warnings|Notes|Steps)/.exec(screen)?.[1]).toMatch(/\bmini1\b/);
});
