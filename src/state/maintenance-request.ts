import type { AnsibleRun } from '../fleet/tools/ansible-run.js';
import type { MaintenanceMode } from '../operations/maintenance-record.js';

/** What a restart or an upgrade was asked to do. */
export interface MaintenanceRequest {
  readonly mode: MaintenanceMode;
  /** Null selects every host. */
  readonly host: string | null;
  /** Every cluster that the invocation covers. */
  readonly clusters: readonly string[];
  /**
   * The operator has given a command, such as a reboot, that runs for each host instead of fleet-role's own restart.
   */
  readonly usesCommand: boolean;
  /** The command need not restart k3s. */
  readonly allowsUnchanged: boolean;
  /** Give up the unfinished restart or upgrade instead of continuing it. */
  readonly abandons: boolean;
  /** The command's time limit for one host. */
  readonly timeoutSeconds: number;
  /** What the command runs; null without a command. */
  readonly ansibleRun: AnsibleRun | null;
}
