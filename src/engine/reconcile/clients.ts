// Everything through which this layer reaches the outside world. A command supplies the real clients, and a test
// supplies fakes.

import pLimit, { type LimitFunction } from 'p-limit';
import type { Hosts } from '#adapters/hosts/hosts.js';
import type { ClusterApi } from '#adapters/kubernetes/cluster.js';
import type { WaitOptions } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import type { StepResult } from '#core/operations/step-result.js';
import type { ClusterState } from '#core/state/cluster-state.js';

/** A run's access to the hosts, the cluster and the clock. */
export interface Clients extends WaitOptions {
  readonly hosts: Hosts;
  readonly cluster: ClusterApi;
  /** Set for a restart or an upgrade with the `command` option. The step `run-command` calls it. */
  readonly runCommand?: ((request: CommandRequest) => Promise<StepResult>) | undefined;
  /** How many hosts are observed or changed at the same time. `hostLimit` has the default. */
  readonly parallelism?: number;
  /** Receives a description of slow work, to show it to the user. */
  readonly onWait?: (text: string, limitSeconds?: number) => void;
  /** Set if the run leaves a state record. It receives each assessment, and the state in which a run has ended. */
  readonly onObserved?: ((state: ClusterState) => void) | undefined;
  /** Writes a line to the debug log. */
  readonly debug?: (text: string) => void;
}

/** A request to run the operator's own restart or upgrade command for one host. */
export interface CommandRequest {
  readonly host: Host;
  /** The k3s version that an upgrade must install. Null in a restart. */
  readonly version: string | null;
  readonly timeoutSeconds: number;
  /** Stops the command. */
  readonly signal: AbortSignal;
}

/** Runs tasks on at most `parallelism` hosts at a time. */
export function hostLimit({ parallelism = 20 }: Clients): LimitFunction {
  return pLimit(parallelism);
}
