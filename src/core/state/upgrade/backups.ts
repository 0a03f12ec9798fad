// Which etcd snapshots and SQLite backups a run keeps and records, so that an upgrade does not lose its way back.

import { COMMANDS } from '#core/operations/command-properties.js';
import type { HostAction, Step } from '#core/operations/step.js';
import type { Facts } from '../facts.js';
import { canGoBackFromNow, recordedWayBack } from './way-back.js';

/** A later attempt at an upgrade must displace neither the release of the way back nor its backup. */
export function sparingWayBack(facts: Facts, step: Step & HostAction): Step & HostAction {
  if (step.action !== 'restart-service' || !(step.version || step.backsUp)) return step;
  return { ...step, keepsRelease: recordedWayBack(facts).release, keepsBackups: !canGoBackFromNow(facts) };
}

/** The oldest snapshot may be the one that a recovery is about to restore, or the only one that the way back can use. */
export function keepsAllSnapshots(facts: Facts): boolean {
  return facts.state.intent.recovery !== undefined || !canGoBackFromNow(facts);
}

/** The record of a restart names its own backup, but that of an upgrade only one that the way back can read. */
export function mayRecordNewBackup(facts: Facts): boolean {
  const { maintenance } = facts.state.intent;
  const isRestart = maintenance !== undefined && !COMMANDS[maintenance.mode].upgrades;
  return isRestart || canGoBackFromNow(facts);
}
