import { waitFor } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor } from '#core/messages/option-names.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { Clients } from '../clients.js';

/** Another tool may write the Lease between two reads. */
const COMPARISONS = { attempts: 4, pauseSeconds: 2 };

/**
 * Members that join after a reset sometimes hold different data (k3s issue 11992). A run has just written the lock's
 * Lease, so every server must return it at the same revision.
 */
export async function verifyReplication(servers: readonly Host[], { cluster, sleep }: Clients): Promise<StepResult> {
  return waitFor(() => compareRevisions(servers, cluster), { ...COMPARISONS, sleep, until: ({ ok }) => ok });
}

async function compareRevisions(servers: readonly Host[], cluster: Clients['cluster']): Promise<StepResult> {
  const reads = await Promise.all(servers.map((server) => cluster.lockState([server])));
  const versions = new Set(reads.flatMap((read) => (read.kind === 'known' ? read.value.version : [])));
  if (versions.size <= 1 && reads.every(({ kind }) => kind === 'known')) return OK;
  const answers = reads.map((read, index) => {
    const answer = read.kind === 'known' ? `revision ${read.value.version || 'missing'}` : read.why;
    return `${servers[index]?.name}: ${answer}`;
  });
  const cause =
    versions.size > 1
      ? 'The recovered servers hold different data'
      : 'The data of the recovered servers could not be compared';
  return failed(`${cause}. The Lease kube-system/fleet-role was read through each (${answers.join('; ')}).`);
}

export function adviseOnDivergence(): string {
  return `Run ${commandFor('status')}. If the data differs, restore a snapshot of the server that you recovered from: see ${manualLink('docs/trouble/recovery.md#if-the-servers-disagree-afterwards')}.`;
}
