import { COMMANDS } from '../operations/command-properties.js';
import type { MaintenanceRequest } from './maintenance-request.js';
import type { RecoveryRequest } from './recovery-request.js';
import type { ClusterState, Intent } from './state.js';

/** What a run is doing to one cluster. An apply becomes a rollback after a failure. */
export type Run =
  | { readonly kind: 'apply' | 'drift' | 'disable' }
  | { readonly kind: 'rejoin' | 'drain' | 'uncordon'; readonly host: string | null }
  | { readonly kind: 'rollback'; readonly hosts: readonly string[] }
  | { readonly kind: 'maintenance'; readonly request: MaintenanceRequest }
  | { readonly kind: 'recovery'; readonly request: RecoveryRequest };

export function runOf({ desired, intent }: Pick<ClusterState, 'desired' | 'intent'>): Run {
  if (intent.recovery !== undefined) return { kind: 'recovery', request: intent.recovery };
  if (intent.maintenance !== undefined) return { kind: 'maintenance', request: intent.maintenance };
  if (desired.cluster.isEnabled !== true) return { kind: 'disable' };
  if (intent.rollsBack !== undefined) return { kind: 'rollback', hosts: intent.rollsBack };
  const kind = COMMANDS[intent.mode].run;
  if (kind === 'maintenance') throw new Error(`The ${intent.mode} has no request.`);
  if (kind === 'rejoin' || kind === 'drain' || kind === 'uncordon') return { kind, host: intent.host };
  // A recovery gets its request from a first, ordinary observation.
  return { kind: kind === 'recovery' ? 'apply' : kind };
}

/** The inventory name of the server to rejoin; null in any other run. */
export function rejoinTarget({ mode, host }: Intent): string | null {
  return COMMANDS[mode].run === 'rejoin' ? host : null;
}

/** Whether the operator has asked for the turns of nodes, or for half of one. Such a run applies no edit. */
export function isMaintenance({ mode }: Intent): boolean {
  return ['maintenance', 'drain', 'uncordon'].includes(COMMANDS[mode].run);
}

/** A drift check reports every difference and proposes no change. */
export function isDriftCheck({ mode }: Intent): boolean {
  return COMMANDS[mode].run === 'drift';
}
