import { headscaleServer } from '#core/diagnosis/cluster/headscale.js';
import { findingToNotice } from '#core/diagnosis/finding.js';
import { isOlderThan } from '#core/fleet/k3s-version.js';
import { adviseManualRestart, explainManualRestart } from '#core/fleet/tools/collection-headscale.js';
import { commandFor } from '#core/messages/option-names.js';
import { COMMANDS } from '#core/operations/command-properties.js';
import type { Note } from '#core/operations/refusal.js';
import type { Facts } from '#core/state/facts.js';
import { isNodeOperation } from '#core/state/run-kind.js';
import { upgradesOnApply } from '#core/state/upgrade/progress.js';

/** What a run leaves undone because it may not restart the Headscale server. `facts` is the state at its end. */
export function headscaleNotes(facts: Facts): readonly Note[] {
  const host = facts.hosts.find((each) => each.needsManualRestart);
  if (host === undefined) return [];
  const { intent, observed } = facts.state;
  const note = (message: string): readonly Note[] => [{ code: 'hosts-headscale', message, hosts: [host.name] }];
  if (isNodeOperation(intent)) {
    const isLeftOut =
      intent.maintenance?.host === null && !intent.maintenance.abandons && !COMMANDS[intent.mode].upgrades;
    return isLeftOut ? note(`${explainManualRestart(host)} ${adviseManualRestart('restart')}`) : [];
  }

  // `findManualUpgrade` needs the Node's version, which an offline plan lacks. The base commit's stands in for it.
  const declared = host.declaredVersion;
  const running = host.node?.version ?? (observed.isLive ? null : host.entry.before?.k3sVersion?.text);
  if (!isOlderThan(running ?? '', declared))
    return headscaleServer(facts).map((found) => findingToNotice('hosts-headscale', found));
  const command = commandFor(upgradesOnApply(facts) ? 'apply' : 'upgrade');
  return note(
    `No node is upgraded until ${host.name} runs k3s ${declared}. ${explainManualRestart(host)} ${adviseManualRestart('upgrade')} Then run ${command} for the other nodes.`,
  );
}
