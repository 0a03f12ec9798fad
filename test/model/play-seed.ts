import * as fc from 'fast-check';
import { hasQuorum, quiesce } from './fleet.js';
import { type Sequence, sequence } from './generator.js';
import { keepWhatWorks } from './keep-what-works.js';
import { followAdvice } from './operator.js';
import { Violation } from './oracles.js';
import { breakAgain, breakFleet, FIRST_RELEASE, worldOf } from './sequences.js';
import type { World } from './world.js';

// Plays the sequence of one seed to its end. Only damage stops it early, because a violation that seems mild, such as
// a dead end, can still leave the cluster without its API.

export interface Failure {
  /** Damage comes first, and the others follow in the order in which they happened. */
  readonly violations: readonly [Violation, ...Violation[]];
  /** `last resort`: the cluster is healthy too, but only because the operator has kept what works. */
  readonly end: 'healthy' | 'last resort' | 'unrepaired';
  readonly story: readonly string[];
}

export function worldFor(drawn: Sequence): World {
  return worldOf(drawn.hasOnlyServers ? 'SSS' : drawn.roles, {
    ...drawn,
    version: drawn.upgrades ? FIRST_RELEASE : undefined,
  });
}

/** Lets the operator follow the advice, and keep what works if that runs out. Throws if the fleet stays broken. */
export async function repair(world: World, options: { startsWithDrift?: boolean } = {}): Promise<void> {
  world.story.push('The operator follows the advice.');
  const attempt = async () => {
    try {
      await followAdvice(world, options);
      return null;
    } catch (error) {
      if (error instanceof Violation && error.kind === 'dead end') return error;
      throw error;
    }
  };
  let deadEnd = await attempt();
  if (deadEnd !== null && (await keepWhatWorks(world))) {
    world.record(deadEnd);
    deadEnd = await attempt();
  }
  if (!hasQuorum(quiesce(world.state), 0)) throw new Violation('lost API', deadEnd?.message ?? 'another cluster runs');
  if (deadEnd !== null) throw deadEnd;
}

async function play(drawn: Sequence): Promise<Failure | null> {
  const world = worldFor(drawn);
  const { story } = world;
  const violations: Violation[] = [];
  world.violations = violations;
  try {
    await breakFleet(world, drawn);
    await repair(world, drawn);
    await breakAgain(world, drawn, () => repair(world, drawn));
  } catch (error) {
    if (!(error instanceof Violation)) throw new Error(story.join('\n'), { cause: error });
    return { violations: error.isDamage ? [error, ...violations] : [...violations, error], end: 'unrepaired', story };
  }
  if (violations.length === 0) return null;
  return { violations, end: violations.some(({ kind }) => kind === 'dead end') ? 'last resort' : 'healthy', story };
}

/** Plays the sequence of a seed. With `shrinks`, a failure is reduced to a short sequence that fails in the same way. */
export async function playSeed(seed: number, shrinks = true): Promise<Failure | null> {
  let shortest: Failure | null = null;
  // Shrinking can take minutes, and a test that times out would not show its violation.
  const deadline = Date.now() + 60_000;
  const signature = ({ violations, end }: Failure) =>
    end + violations[0].message.replace(/n\d|(?<=dead end[^,]*),.*/g, '');
  const holds = fc.asyncProperty(sequence, async (each) => {
    if (shortest !== null && Date.now() > deadline) return true;
    const failure = await play(each);
    if (failure === null || signature(failure) !== signature(shortest ?? failure)) return true;
    shortest = failure;
    return false;
  });
  await fc.assert(holds, { seed, numRuns: 1, plugins: [fc.unbiased()], endOnFailure: !shrinks }).catch((error) => {
    if (shortest === null) throw error.cause ?? error;
  });
  return shortest;
}
