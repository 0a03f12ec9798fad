// npm run demo: runs the README's workflow on its five Macs. The Action and git are real. The hosts are those of the
// model, and GitHub is the stand-in on a loopback port. Vitest runs this file, because its spies connect them.

import { expect, test } from 'vitest';
import { blocks, read } from '../docs/markdown.js';
import type { Job } from '../docs/on-github.js';
import { Operator } from '../docs/samples/operator.js';
import { type ActionEvent, pushEvent } from '../helpers/events.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import { crashLoop, loseDatastore } from '../model/events.js';
import { inputsOf } from '../workstation/init/workflow/workflow-inputs.js';
import { announce, say, showCheckRun, showHosts } from './screen.js';

const [WORKFLOW] = readmeWorkflows();
const [EDIT] = blocks('diff', read('README.md'));

function show({ check, log }: Job, { conclusion = 'success', paragraphs = 1 } = {}): void {
  if (check === undefined) throw new Error(`The job posted no check run:\n${log}`);
  showCheckRun(check, paragraphs);
  expect(check.conclusion, 'The conclusion of the check run').toBe(conclusion);
}

test('the demo', async () => {
  say(
    'This is the real Action, on a simulated GitHub and five simulated Macs. An Ansible playbook has installed k3s there in Docker Compose. fleet-role has added a Compose override with guards, which let k3s start only in the declared role. Each scene shows the start of its check run, and then the hosts as read from the simulation.',
  );
  const operator = new Operator('on Macs from GitHub');
  await operator.adopt();
  const { session, github } = operator;
  const start = session.state;
  const runJob = (event: ActionEvent) => github.run(event, inputsOf(WORKFLOW)(null));
  const push = () => {
    session.commit();
    return runJob(pushEvent({ before: github.sha('HEAD^'), after: github.sha() }));
  };

  announce('1. A pull request edits inventory.yml. No host changes yet.');
  console.log(EDIT.trimEnd().replace(/^/gm, '  '));
  show(await github.propose('move', () => session.edit(EDIT)), { paragraphs: 3 });
  showHosts(session.state, start);

  announce('2. The pull request is merged.');
  show(await runJob(github.mergeWithoutJob('move')), { paragraphs: 0 });
  showHosts(session.state, start);

  announce('3. A push moves the server from mini4 to mini5, where k3s crashes.');
  operator.happen(crashLoop, 'mini5', 'server');
  operator.declare('agent', 'mini4');
  operator.declare('server', 'mini5');
  show(await push(), { conclusion: 'failure', paragraphs: 2 });
  showHosts(session.state, start);
  console.log('\n  The commit is reverted, which gives the move up.');
  operator.revert();
  show(await push());

  announce('4. mini2 reboots without its etcd data, and a manual run rejoins it.');
  operator.happen(loseDatastore, 'mini2');
  show(await github.dispatch(WORKFLOW, { host: 'mini2' }), { paragraphs: 2 });
  showHosts(session.state, start);

  announce('5. A push sets fleet_role_enabled: false.');
  operator.replace('group_vars/all.yml', 'fleet_role_enabled: true', 'fleet_role_enabled: false');
  show(await push());
  showHosts(session.state, start);

  console.log('\nTo try this on real machines, start with docs/reference/test-cluster.md.');
});
