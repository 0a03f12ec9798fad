import { vi } from 'vitest';
import { OK } from '#core/operations/step-result.js';
import * as commandModule from '#engine/commands/maintenance/restart-operator-command.js';
import { minis } from '../../docs/samples/operator.js';
import { guideRecipe } from '../../helpers/playbooks.js';
import type { Hooks, Simulation } from '../../model/clients.js';
import { playbook } from '../../model/events.js';
import { publishArguments, type Settings, type State, withMachine } from '../../model/fleet.js';
import { upgradingOwner } from './upgrading-owner.js';

// The owner of a k3s-ansible cluster, whose nodes have started without any setting.

const ROLES = { servers: minis(1, 2, 3), agents: minis(4, 5) };

const withoutSettings = (first: State): State =>
  minis(1, 2, 3, 4, 5).reduce((state, name) => {
    const role = ROLES.servers.includes(name) ? 'server' : 'agent';
    return publishArguments(withMachine(state, name, { settings: {} }), name, role);
  }, first);

interface Run extends Hooks {
  readonly exitCode?: number;
  readonly writes?: boolean;
  /** k3s exits with the new settings on this agent. */
  readonly breaks?: string;
  /** The arguments, if they are not those of the guide's recipe with `--only-outdated`. */
  readonly args?: readonly string[];
}

export const recipe = (option?: string) => guideRecipe('k3s.orchestration.site', 'inventory.yml', option);

export async function settingsOwner() {
  const owner = await upgradingOwner({ macs: false, setUp: withoutSettings });
  const { session } = owner;
  await owner.merge(() => session.shell("printf 'api_endpoint: mini1\\ntoken: example\\n' >>group_vars/all.yml"));
  const settings: Settings = {};

  /** The model's playbook takes the place of the command. It adds each host to `hosts`. */
  const standIn =
    (hosts: string[], { writes = true, breaks }: Run = {}) =>
    (simulation: Simulation) =>
      vi.spyOn(commandModule, 'runOperatorCommand').mockImplementation(async (_command, _directory, { host }) => {
        hosts.push(host.name);
        const before = withMachine(simulation.state, host.name, { crashes: host.name === breaks ? 'agent' : null });
        if (writes) simulation.state = playbook(before, { ...ROLES, settings: { ...settings } }, [host.name]);
        return OK;
      });

  return {
    ...owner,
    standIn,
    /** Merges a pull request that gives a role these words. */
    set(role: 'server' | 'agent', words: string) {
      settings[role] = words.split(' ');
      const line = `extra_${role}_args: ${words}`;
      return owner.merge(() =>
        session.shell(`sed -i '/^extra_${role}_args/d' group_vars/all.yml; echo '${line}' >>group_vars/all.yml`),
      );
    },
    async restart(run: Run = {}) {
      const hosts: string[] = [];
      const screen = await session.run(run.args ?? recipe('--only-outdated'), { ...run, prepare: standIn(hosts, run) });
      return { hosts, screen: screen.replace(/\s+/g, ' ') };
    },
  };
}
