// The shape of a failed run's report, as the real Action and CLI give it on simulated hosts: what failed, why, the
// state of the cluster, and at most two choices. `summary/interruption.test.ts` has the cases that need no hosts.

import { describe, expect, test } from 'vitest';
import type { Action } from '#core/operations/step.js';
import { Operator } from '../../docs/samples/operator.js';
import { markdownOf } from '../../helpers/check-text.js';
import { crashLoop, loseDatastore, onSqlite } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';

interface Scenario {
  readonly name: string;
  /** Adopts a cluster and prepares the failure. Returns the command to run. */
  readonly prepare: (operator: Operator) => Promise<string>;
  readonly failingStep?: `${Action} ${string}`;
  /** What failed, why, and the state of the cluster. */
  readonly lines: readonly (string | RegExp)[];
  /** Set if the first choice is not a retry. */
  readonly firstChoice?: RegExp;
  readonly secondChoice?: RegExp;
}

const HEALTHY = 'The control plane works: 3 of 3 servers are healthy.';
const ALONE = 'No other node was changed.';
const REVERT = /^To give the change up, revert its commit\.$/;
/** The first words of the names of the steps that fail here. */
const STEP_NAME = /^(?:- |✖ )?(?:Wait for|Cordon|Start the|Restart the) /m;

const logged = (host: string): string => `k3s on ${host} logged: no space left on device`;

function adoptFor(command: string): Scenario['prepare'] {
  return async (operator) => {
    await operator.adopt();
    return command;
  };
}

async function move(operator: Operator): Promise<string> {
  await operator.adopt();
  operator.declare('agent', 'mini3');
  operator.declare('server', 'mini4');
  operator.session.commit();
  return 'apply';
}

const SCENARIOS: readonly Scenario[] = [
  {
    name: 'a promotion whose server crashes',
    async prepare(operator) {
      const command = await move(operator);
      operator.happen(crashLoop, 'mini4', 'server');
      return command;
    },
    lines: ['The promotion failed on mini4, which is back in service.', logged('mini4'), `${HEALTHY} ${ALONE}`],
    secondChoice: REVERT,
  },
  {
    name: 'a demotion whose rollback fails too',
    prepare: move,
    failingStep: 'start-service mini3',
    lines: [
      'The demotion failed on mini3.',
      logged('mini3'),
      `${HEALTHY} On mini3, k3s is stopped and the node is cordoned. The rollback did not finish. The run also changed mini4.`,
    ],
    secondChoice: REVERT,
  },
  {
    name: 'a rejoin',
    async prepare(operator) {
      await operator.adopt();
      operator.happen(loseDatastore, 'mini2');
      return 'rejoin mini2';
    },
    failingStep: 'await-voter mini2',
    lines: [
      'The rejoin failed on mini2.',
      logged('mini2'),
      /^The control plane works: 2 of 3 .* On mini2, .* cordoned\. /,
    ],
  },
  {
    name: 'a drain',
    prepare: adoptFor('drain mini4'),
    failingStep: 'drain mini4',
    lines: [
      'The drain failed on mini4.',
      'injected failure.',
      `${HEALTHY} mini4 is not ready to be turned off. ${ALONE}`,
    ],
  },
  {
    name: 'a restart',
    prepare: adoptFor('restart'),
    failingStep: 'restart-service mini3',
    lines: ['The restart failed on mini3.', logged('mini3'), `${HEALTHY} The run also changed mini2.`],
    secondChoice: /^To give the restart up, run .*abandon/,
  },
  {
    name: 'the drain of an upgrade',
    async prepare(operator) {
      await operator.start({ variables: '    github_runner_cluster_k3s_version: v1.34.2-k3s1\n' });
      operator.happen(withVersions, 'v1.34.2+k3s1');
      await operator.session.adopt();
      operator.replace('inventory.yml', 'v1.34.2', 'v1.34.7');
      await operator.commitAndApply();
      return 'upgrade';
    },
    failingStep: 'drain mini2',
    lines: ['The upgrade to v1.34.7+k3s1 failed on mini2.', 'injected failure.', `${HEALTHY} ${ALONE}`],
    secondChoice: /^To give this release up, see .*upgrade-problems\.md#go-back/,
  },
  {
    name: 'a migration',
    async prepare(operator) {
      await operator.start({ servers: 1, hosts: 3, variables: '    github_runner_cluster_datastore: sqlite\n' });
      operator.happen(onSqlite, 'mini1');
      await operator.session.adopt();
      operator.happen(withMachine, 'mini1', { migrationFault: 'keeps exiting' });
      operator.declare('server', 'mini2', 'mini3');
      operator.allowServers(3);
      operator.replace('inventory.yml', 'sqlite', 'etcd');
      operator.session.commit();
      return 'apply';
    },
    lines: [
      'The migration from SQLite to etcd failed on mini1.',
      logged('mini1'),
      /^The Kubernetes API is down\. On mini1/,
    ],
    firstChoice: /unfinished-migration.*state\.db is intact/,
  },
];

const unwrap = (text: string): string => text.replaceAll('`', '').replace(/\s+/g, ' ').trim();

/** A terminal wraps its lines, so they are compared as one text. */
function expectShape({ lines, firstChoice, secondChoice }: Scenario, summary: string, retry: string): void {
  const [text = '', ...choices] = summary.split(/^- /m).map(unwrap);
  let rest = text;
  for (const line of lines) {
    if (typeof line === 'string') expect(rest.slice(0, line.length)).toBe(line);
    else expect(rest).toMatch(line);
    rest = typeof line === 'string' ? rest.slice(line.length).trimStart() : '';
  }
  expect(rest).toBe('');
  const first = firstChoice ? expect.stringMatching(firstChoice) : retry;
  expect(choices).toEqual(secondChoice ? [first, expect.stringMatching(secondChoice)] : [first]);
  expect(summary).not.toMatch(STEP_NAME);
}

function failAt({ failingStep }: Scenario) {
  return { inject: ({ action, host }) => (`${action} ${host}` === failingStep ? ('fail' as const) : undefined) };
}

describe.each(SCENARIOS)('$name', { timeout: 180_000 }, (scenario) => {
  test('ends a terminal with the shape', async () => {
    const operator = new Operator('on Macs');
    const command = `${await scenario.prepare(operator)} --step-timeout 300`;
    const screen = await operator.run(command, { fails: true, ...failAt(scenario) });
    expectShape(scenario, screen.split('\n\n').at(-1) ?? '', `To retry, fix that and run: fleet-role ${command}`);
    const afterPrompt = screen.slice(screen.indexOf('✖'));
    expect(afterPrompt).not.toMatch(/^To do$|maintenance-pending|k3s-log/m);
    expect(afterPrompt).not.toMatch(STEP_NAME);
  });

  test('begins a check run with the shape, and ends its log with it', async () => {
    const operator = new Operator('on Macs from GitHub');
    const [mode, host] = (await scenario.prepare(operator)).split(' ');
    const { check, log } = await operator.github.manual(host ? { mode, host } : { mode }, failAt(scenario));
    const retry = `To retry, fix that and run the workflow (mode: ${mode}${host ? `, host: ${host}` : ''}).`;
    const [text = '', list = ''] = markdownOf(check).split('\n\n');
    expect(check.title).toBe(scenario.lines[0]);
    expect(text.split('\n')).toHaveLength(3);
    expectShape(scenario, `${text}\n${list}`, retry);
    expect(check.summary).not.toMatch(/maintenance-pending|k3s-log/);
    const ending = log.slice(log.lastIndexOf(check.title, log.lastIndexOf('::error::')));
    expectShape(scenario, ending.split(/\n\n|\n::/)[0] ?? '', retry);
  });
});

test('the details tell a failed step of the rollback from the one that it followed', { timeout: 180_000 }, async () => {
  const operator = new Operator('on Macs');
  const screen = await operator.run(await move(operator), { fails: true, ...failAt(SCENARIOS[1]) });
  expect(unwrap(screen)).toMatch(/- The step "Start .* - The rollback's step "Start /);
});
