import { setImmediate } from 'node:timers/promises';
import type { Host, Role } from '#core/fleet/fleet.js';
import { ProjectMemory } from './compose/memory.js';
import type { Project } from './compose/project.js';
import type { Machine } from './systemd/machine.js';

/**
 * What a run has read from one host, and when that may be used again. A status changes nothing and describes one
 * moment, so its checks use what it has observed. The checks of any other run inspect the host anew.
 */
export class Inspections {
  readonly memory = new ProjectMemory();
  readonly #isStatus: boolean;
  readonly #templates = new Map<Role, Machine>();
  /** The last observed systemd host or Compose project. Only a status keeps them. */
  #machine: Machine | undefined;
  #project: Project | undefined;
  /** The inspection that `machineForChecks` has in progress. */
  #running: Promise<Machine> | undefined;

  constructor({ isStatus = false } = {}) {
    this.#isStatus = isStatus;
  }

  recordMachine(machine: Machine): void {
    for (const { role } of machine.units) this.#templates.set(role, machine);
    if (this.#isStatus) this.#machine = machine;
  }

  recordProject(project: Project): void {
    if (this.#isStatus) this.#project = project;
  }

  get project(): Project | undefined {
    return this.#project;
  }

  /** The last observed configuration in a role, which serves as a template even after the host has left that role. */
  template(role: Role): Machine | undefined {
    return this.#templates.get(role);
  }

  /** Preflight checks that run at the same time share one result. */
  machineForChecks(host: Host, inspect: () => Promise<Machine>): Promise<Machine> {
    // A status asks what a role change would need, so `host` may have another role than when it was observed.
    const observed = this.#machine && { ...this.#machine, host };
    // setImmediate delays the result as a remote command would, so that the other checks can ask in time to share it.
    this.#running ??= (observed ? setImmediate(observed) : inspect()).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }
}
