import {
  adviseManualRestart,
  explainManualRestart,
  RECOVERY_PLAYBOOK,
} from '#core/fleet/tools/collection-headscale.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { formatList } from '#core/text/lists.js';
import { type ClusterDetector, finding } from '../finding.js';

function listPendingSettings(host: HostFacts): readonly string[] {
  const guards = host.service('server')?.guarded === false ? ['the guards'] : [];
  return [...guards, ...host.staleSettings.map((name) => `the new ${name}`)];
}

/** The Headscale server has not come back from a restart, or has settings that a rollout has left inactive. */
export const headscaleServer: ClusterDetector = (facts) => {
  const host = facts.hosts.find((each) => each.needsManualRestart);
  if (host === undefined) return [];
  const hosts = [host.name];
  if (!host.isApiReady) {
    const cause = `${host.name} runs the in-cluster Headscale, and cannot rejoin by itself after a restart.`;
    return [{ ...finding(cause, `If it has restarted, run the playbook ${RECOVERY_PLAYBOOK}.`), hosts }];
  }
  const pending = listPendingSettings(host);
  if (pending.length === 0) return [];
  const cause = `${explainManualRestart(host)} A restart is still needed to activate ${formatList(pending)} there.`;
  const fix = `Your next playbook run would recreate that container and leave it down. ${adviseManualRestart('restart')}`;
  return [{ ...finding(cause, fix), hosts }];
};
