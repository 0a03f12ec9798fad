import { readHealth } from '#engine/reconcile/status/read-status.js';

/** What the command `status` publishes for one cluster. */
export async function readStatus(assess, clients) {
  return (await readHealth(assess, clients, { checksCandidates: true })).status;
}
