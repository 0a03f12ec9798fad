import { readFileSync, writeFileSync } from 'node:fs';
import { parseDocument } from 'yaml';
import { HOUR, MINUTE } from './cluster.js';
import type { Macs, Run } from './macs.js';

// What an owner does about a report that concerns the collection's programs, from its text alone.

const BOOTSTRAP = 'github_runner_cluster_bootstrap';
export const VOTE_ONLY_VARIABLE = 'github_runner_arc_role_controller_vote_only';

/** The seconds to wait that a text asks for, as in "Run this again in 2 h 5 min". */
export function readWait(text: string): number | undefined {
  const [, duration] = /Run this again in ((?:\d+ ?[a-z]+,? ?(?:and )?)+)/i.exec(text) ?? [];
  if (duration === undefined) return undefined;
  const units = { h: HOUR, m: MINUTE, s: 1 };
  return [...duration.matchAll(/(\d+) ?([hms])/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * units[unit],
    0,
  );
}

export const speaksOfUnfinishedSwap = (text: string): boolean =>
  text.split('\n').some((line) => /locked/.test(line) && /swap/.test(line) && /role controller/.test(line));

export const asksToAcceptSwap = (text: string): boolean => text.includes('To accept the swap');

/** Merges the edit that the text prints. */
export function acceptSwap(macs: Macs, text: string): Promise<Run> {
  const [, edits] = /To accept the swap, commit this edit: (.*?)\. To undo/.exec(text) ?? [];
  return macs.merge(() => {
    for (const edit of edits.split('; ')) {
      const [, host, role] = /^(\S+) \S+: github_runner_cluster_node_role: (server|agent)/.exec(edit) ?? [];
      if (host === undefined) throw new Error(`Cannot follow: ${edit}`);
      // This also drops the host's other variables.
      macs.operator.declare(role as 'server' | 'agent', host);
    }
    if (!edits.includes(`move ${BOOTSTRAP} to a server`)) return;
    const path = macs.operator.session.pathOf('inventory.yml');
    const inventory = parseDocument(readFileSync(path, 'utf8'));
    const server = macs.declaredServers.find((name) => macs.cluster.voters.includes(name));
    const variables = { github_runner_cluster_node_role: 'server', [BOOTSTRAP]: true };
    inventory.setIn(['github_runner_cluster', 'hosts', server], inventory.createNode(variables));
    writeFileSync(path, String(inventory));
  });
}

/** The variable takes effect with a run of arc.yml, after which the controller needs one pass. */
export function turnVoteOnlyOff({ controller, cluster }: Macs): void {
  controller.deploy({ voteOnly: false });
  cluster.pass(MINUTE);
}
