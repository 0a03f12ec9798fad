import { expect } from 'vitest';
import { TOOLS } from '#core/fleet/tools/tools.js';
import type { ActionResult } from '../helpers/action.js';
import type { Fleet, Roles, ToolName } from '../test-fleet/fleet.js';

// An operator who runs a playbook as fleet-role's messages and docs/reference/playbooks.md say.

export function installationAdvice({ outputs, log }: ActionResult): string {
  const [{ refusals, notes }] = JSON.parse(outputs.plan ?? '').clusters;
  const advice = [...refusals, ...notes].find(({ code }) => code === 'not-provisioned');
  expect(advice, log).toBeDefined();
  return advice.message;
}

/** Makes the playbook run that a message advises. */
export async function followInstallation(fleet: Fleet, message: string, roles: Roles = {}): Promise<void> {
  if (message.includes('role on the whole cluster')) return fleet.provision('all', roles);
  const [, playbook, limit] = /Run (?:(add-node\.yml) )?.*?with --limit ([\w.-]*\w)/.exec(message) ?? [];
  if (limit === undefined) throw new Error(`no playbook run is advised: ${message}`);
  return fleet.provision(fleet.machineCalled(limit), roles, playbook);
}

/** Makes a limited run whose extra variables give the address to join. */
export function followDetour(fleet: Fleet, name: string, message: string): Promise<void> {
  const [, target] = /-e '?\w+(?:endpoint|address|url)=(?:https:\/\/)?([\w.-]+)/.exec(message) ?? [];
  const { nodes } = fleet.cluster;
  const index = nodes.findIndex((node) => node.address === target || node.name === target?.split('.')[0]);
  if (index < 0) throw new Error(`no server is advised: ${message}`);
  // The agent gets the files that it would have if that server were the first.
  return installAgent(fleet, name, Object.fromEntries(nodes.slice(0, index).map((node) => [node.name, 'gone'])));
}

/** Writes an agent's files and starts it, without waiting for it to join. */
export async function installAgent(fleet: Fleet, name: string, roles: Roles = {}): Promise<void> {
  if (fleet.toolOf(name).compose !== undefined) return fleet.provision(name, roles);
  const left = fleet.leaves(name, roles);
  await fleet.machine(name).provision(left);
  await fleet.machine(name).run(`systemctl daemon-reload && systemctl restart --no-block ${left.enabled.join(' ')}`);
}

/** Installs an agent where no message is at hand. The other layouts allow a limited run. */
export function addAgent(fleet: Fleet, tool: ToolName, name: string, roles: Roles): Promise<void> {
  if (tool !== 'pyratlabs' && tool !== 'techno-tim') return fleet.provision(name, roles);
  return followInstallation(fleet, TOOLS[tool].addAgent(fleet.calls(name)), roles);
}

/** The limits of the runs that apply the inventory to every host again without an outage. techno-tim has no such run. */
export function rerunLimits(fleet: Fleet, tool: ToolName): readonly string[] {
  if (tool === 'techno-tim') return [];
  return tool === 'pyratlabs' ? ['all'] : [...fleet.machines.keys()];
}
