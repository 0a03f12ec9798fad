import { COMMANDS } from '#core/operations/command-properties.js';
import type { ClusterState, Intent, MaintenanceRequest, NodeUpgrade } from './cluster-state.js';
import type { RecoveryRequest } from './recovery/request.js';

/** What a run is doing to one cluster. An apply becomes a rollback after a failure. */
export type Run =
  | { readonly kind: 'apply' | 'drift' | 'disable' }
  | { readonly kind: 'rejoin' | 'drain' | 'uncordon'; readonly host: string | null }
  | { readonly kind: 'rollback'; readonly hosts: readonly string[] }
  | { readonly kind: 'upgrade-rollback'; readonly upgrade: NodeUpgrade }
  | { readonly kind: 'maintenance'; readonly request: MaintenanceRequest }
  | { readonly kind: 'recovery'; readonly request: RecoveryRequest };

/**
 * A recovery, a restart and an upgrade are known by their request. Any other run disables a cluster that has fleet-role
 * turned off.
 */
export function runOf({ desired, intent }: Pick<ClusterState, 'desired' | 'intent'>): Run {
  if (intent.recovery !== undefined) return { kind: 'recovery', request: intent.recovery };
  if (intent.revertsUpgrade !== undefined) return { kind: 'upgrade-rollback', upgrade: intent.revertsUpgrade };
  if (intent.maintenance !== undefined) return { kind: 'maintenance', request: intent.maintenance };
  if (desired.cluster.isEnabled !== true) return { kind: 'disable' };
  if (intent.rollsBack !== undefined) return { kind: 'rollback', hosts: intent.rollsBack };
  const kind = COMMANDS[intent.mode].run;
  if (kind === 'maintenance') throw new Error(`The ${intent.mode} has no request.`);
  if (kind === 'rejoin' || kind === 'drain' || kind === 'uncordon') return { kind, host: intent.host };
  // The request of a recovery is built from a first observation, which is made as for an apply.
  if (kind === 'recovery') return { kind: 'apply' };
  return { kind };
}

/** The inventory name of the server to rejoin; null in any other run. */
export function rejoinTarget({ mode, host }: Intent): string | null {
  return COMMANDS[mode].run === 'rejoin' ? host : null;
}

/**
 * True for the node operations: restart, upgrade, drain and uncordon. Such a run applies no edit. In contrast,
 * `Intent.maintenance` is set only for restart and upgrade.
 */
export function isNodeOperation({ mode }: Intent): boolean {
  return ['maintenance', 'drain', 'uncordon'].includes(COMMANDS[mode].run);
}

/** A drift check reports every difference and proposes no change. */
export function isDriftCheck({ mode }: Intent): boolean {
  return COMMANDS[mode].run === 'drift';
}
