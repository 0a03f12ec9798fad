// Many playbooks keep the API's virtual address in a variable of their own, such as `kube_vip_address`. Until
// `api_endpoint` declares that address, every plan warns, and assumes that the nodes join the first server.

import type { SharedAddress } from '#core/fleet/fleet.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { trackedFilesWith } from '#workstation/inventory-editor/search.js';
import { say } from '#workstation/terminal/print.js';
import type { Questions } from '../questions.js';

export const ENDPOINT = 'api_endpoint';

/** The address that one line for the group all could declare; undefined if there is none. */
export function declarableAddress({ fleet, checkout, inventory, ignored }: Project): SharedAddress | undefined {
  const shared = fleet.clusters[0]?.sharedAddress;
  // With an encrypted join address, every pull request would need the key.
  if (shared === undefined || shared.endpoint === null || shared.isConfidential) return undefined;
  if (!fleet.clusters.every(({ sharedAddress }) => sharedAddress?.endpoint === shared.endpoint)) return undefined;
  // A file that was not read may set the variable already.
  if (inventory.locked.size > 0 || ignored.some((path) => !path.endsWith('ansible.cfg'))) return undefined;
  // A playbook that mentions the variable may have a default for it, and would act on the new value.
  return trackedFilesWith(checkout, [ENDPOINT]).length === 0 ? shared : undefined;
}

/**
 * Returns the value to write, if a node was seen to join through the address or the user says so. The variable alone
 * proves nothing: many playbooks give the address only to clients, and join the nodes through the first server.
 * @param joinUrls those that the nodes use, or null if the hosts were not contacted.
 */
export async function offerEndpoint(
  { variable, address, endpoint }: SharedAddress,
  joinUrls: readonly string[] | null,
  questions: Questions | null,
): Promise<string | null> {
  const decline = (reason: string): null => {
    say(`${reason}To keep plans from warning about ${variable}, set ${ENDPOINT}: "" for the group all.`);
    return null;
  };
  if (joinUrls !== null && !joinUrls.some((url) => parseJoinUrl(url)?.host === address))
    return decline(`No node joins through ${address}. `);
  const isObserved = joinUrls !== null;
  if (questions !== null) {
    const question = `Do the nodes join through ${address} (${variable})? If so, init sets ${ENDPOINT}.`;
    return (await questions.confirm(question, isObserved)) ? endpoint : decline('');
  }
  if (isObserved) return endpoint;
  say(
    `It is unknown whether the nodes join through ${address} (${variable}), so ${ENDPOINT} stays unset, and plans will warn about that. To find out, run init again with --observe.`,
  );
  return null;
}
