import { expect, test } from 'vitest';
import type { Host } from '#core/fleet/fleet.js';
import { buildDocument } from '#core/report/document.js';
import { toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { planWithPreflight } from '#engine/reconcile/preflight/run-checks.js';
import { Simulation } from '../../../model/clients.js';
import { INTENT } from '../../../model/requests.js';
import { desiredOf, fleetOf } from '../../../model/run.js';
import { withHost } from '../../../model/support.js';
import { planOf, reportOf } from '../../report/builders.js';

/** The dry run of a demotion of n2 and n3 under systemd. Each letter of `agents` is a command, from n4 onwards. */
async function dryRun(agents: readonly string[]) {
  const change = ['SS', 'SA', 'SA', ...agents.map(() => 'AA')];
  const [desired, clients] = [desiredOf(change), new Simulation(fleetOf(change), {}).clients()];
  const commands = new Map(agents.map((letters, index) => [`n${index + 4}`, [...letters]]));
  let observed = await observe(desired, clients);
  for (const name of observed.hosts.keys()) {
    observed = withHost(observed, name, ({ services }) => {
      const units = Object.entries(valueOr(services, {})).map(([role, each]) => [
        role,
        { ...each, name: 'k3s.service', program: 'k3s' },
      ]);
      return { services: known(Object.fromEntries(units)), agentCommands: commands.get(name) };
    });
  }
  const templates = new Set<string>();
  const checkConfig = async (_host: Host, _step: unknown, { name }: Host) => {
    templates.add(name);
    const warning = { reason: 'agent-command', severity: 'warning', fix: '' };
    return known(commands.get(name)?.map((command) => ({ ...warning, command, evidence: `Copies ${command}` })));
  };
  const input = { desired, preview: false, baseCommit: 'base', changes: [], notes: [] };
  const plan = await planWithPreflight(
    { input, intent: INTENT, observed },
    { ...clients, hosts: { ...clients.hosts, checkConfig } },
  );
  const report = reportOf(planOf({ mode: 'apply', observed: true, clusters: [plan] }), { dryRun: true });
  return { templates: [...templates], report };
}

test.each([
  [['x', ''], 'n5', []],
  [['ax', 'a', 'a'], 'n5', []],
  [['', 'a', 'a'], 'n5', []],
  [['x', 'x', '', ''], 'n6', []],
  [['x'], 'n4', ['x']],
  [['axy', 'az'], 'n5', ['z']],
])('with the commands %j, a dry run follows %s and warns of %j', async (agents, peer, warned) => {
  const { templates, report } = await dryRun(agents);
  expect(templates).toEqual([peer]);
  const brief = buildTerminalReport(report, { host: null, checkAndMarkShown: () => false, precedesRun: false });
  for (const text of [
    toTerminal(brief, { columns: 80, colours: false }),
    toMarkdown(buildDocument(report), 65_000, null),
  ])
    expect([...new Set(text.match(/(?<=Copies )\w/g))]).toEqual(warned);
});
