import type { AnsibleRun } from '../fleet/tools/ansible-run.js';
import type { MaintenanceMode } from '../operations/maintenance-record.js';

/** What a restart or an upgrade was asked to do. */
export interface MaintenanceRequest {
  readonly mode: MaintenanceMode;
  /** Null selects every host. */
  readonly host: string | null;
  readonly clusters: readonly string[];
  readonly usesCommand: boolean;
  /** The command need not restart k3s. */
  readonly allowsUnchanged: boolean;
  readonly abandons: boolean;
  /** The command's time limit for one host. */
  readonly timeoutSeconds: number;
  /** What the command runs; null without a command. */
  readonly ansibleRun: AnsibleRun | null;
}
