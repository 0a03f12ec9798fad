// When the role controller of exadev.github_runner 4.29.5 closes a server to new pods, after fleet-role-vote-only.jq.
//
// A spell is a time in which a Node was not Ready. A server with two spells within six hours is held until it has been
// Ready for longer than the gap between them, and for a window at least. For example, a server that is restarted at
// 9:00 and at 12:00 takes no pods until 15:00. The hosts are otherwise perfect, so their probes never object.

/** 100 samples, 15 seconds apart. */
export const WINDOW_SECONDS = 1500;
const SPELL_SECONDS = 6 * 3600;

export interface Reading {
  readonly isServer: boolean;
  readonly isTainted: boolean;
  readonly ready: boolean;
  /** When the Ready condition last changed. */
  readonly transition: number;
}

/** A node's entry under `vote_only` in the controller's status. */
export interface VoteOnly {
  readonly ready: boolean;
  readonly transition: number;
  readonly spells: readonly number[];
  readonly held: boolean;
  readonly since: number | null;
  readonly figures: { readonly ready_run_seconds: number; readonly ready_run_needed_seconds: number };
}

export function judgeVoteOnly(node: Reading, previous: VoteOnly | undefined, now: number, isOn: boolean): VoteOnly {
  const { ready, transition } = node;
  // A node that went and came back between two passes shows only by the time of its condition.
  const isNewSpell = ready ? previous?.ready && previous.transition !== transition : (previous?.ready ?? true);
  const spells = [...(previous?.spells ?? []), ...(isNewSpell ? [transition] : [])].filter(
    (each) => each > now - SPELL_SECONDS,
  );
  const run = ready ? now - transition : 0;
  const needed = Math.max(WINDOW_SECONDS, ...spells.slice(1).map((each, index) => each - spells[index]));
  const isFlapping = spells.length > 1 && run < needed;
  const held = isOn && (node.isTainted ? isFlapping || run < WINDOW_SECONDS : isFlapping && node.isServer);
  const since = held ? (previous?.since ?? now) : null;
  return {
    ready,
    transition,
    spells,
    held,
    since,
    figures: { ready_run_seconds: run, ready_run_needed_seconds: needed },
  };
}
