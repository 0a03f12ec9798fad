import { expect, vi } from 'vitest';
import { OK } from '#core/operations/step-result.js';
import * as commandModule from '#engine/commands/maintenance/restart-operator-command.js';
import { generatedWithLines } from '../../helpers/playbook-lines.js';
import { guideRecipe } from '../../helpers/playbooks.js';
import type { Simulation } from '../../model/clients.js';
import { playbook } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';
import { minis, type Operator, testTask } from './operator.js';

/** Runs the recipe with the model's playbook in place of Ansible. k3s rejects the setting on the agent `broken`. */
async function runPlaybook(operator: Operator, broken?: string): Promise<readonly string[]> {
  const name = operator.isOnMacs ? 'exadev.github_runner.site' : 'k3s.orchestration.site';
  const hosts: string[] = [];
  const spyOnCommand = (simulation: Simulation) =>
    vi.spyOn(commandModule, 'runOperatorCommand').mockImplementation(async (_command, _directory, { host }) => {
      hosts.push(host.name);
      const configured = withMachine(simulation.state, host.name, { crashes: host.name === broken ? 'agent' : null });
      simulation.state = playbook(configured, { servers: minis(1, 2, 3), agents: minis(4, 5) }, [host.name]);
      // The collection's playbook leaves fleet-role.d/join-url alone.
      if (operator.isOnMacs)
        simulation.state = withMachine(simulation.state, host.name, { join: configured.machines[host.name].join });
      return OK;
    });
  if (operator.github === undefined) {
    const exitCode = broken === undefined ? 0 : 1;
    await operator.session.run(guideRecipe(name, 'inventory.yml'), { exitCode, prepare: spyOnCommand });
  } else {
    const workflow = generatedWithLines(operator.isOnMacs ? 'collection' : 'k3s-ansible');
    const { check, log } = await operator.github.dispatch(
      workflow,
      { mode: 'restart', playbook: true },
      { prepare: spyOnCommand },
    );
    expect(check.conclusion, log).toBe(broken === undefined ? 'success' : 'failure');
  }
  return hosts;
}

testTask('a setting reaches every node, also after a correction without an apply', async (operator) => {
  const [wrong, right] = ['    max_pods: many\n', '    max_pods: 200\n'];
  await operator.adopt({ variables: '    token: example-token\n' });
  operator.replace('inventory.yml', /$/, wrong);
  await operator.commitAndApply();
  expect(await runPlaybook(operator, 'mini4')).toEqual(minis(2, 3, 1, 4));
  operator.replace('inventory.yml', wrong, right);
  operator.session.commit();
  expect(await runPlaybook(operator)).toEqual(minis(4, 2, 3, 1, 5));
  await operator.run('drift');
});
