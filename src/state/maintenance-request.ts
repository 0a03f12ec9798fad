import type { MaintenanceMode } from '../operations/maintenance-record.js';

/** What a restart or an upgrade was asked to do. */
export interface MaintenanceRequest {
  readonly mode: MaintenanceMode;
  /** Null selects every host. */
  readonly host: string | null;
  readonly clusters: readonly string[];
  readonly usesCommand: boolean;
  readonly abandons: boolean;
  /** The command's time limit for one host. */
  readonly timeoutSeconds: number;
  /** The hosts for which the command runs k3s-ansible without its `token` variable. */
  readonly withoutToken: readonly string[];
}
