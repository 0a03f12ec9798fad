// The fleet part of npm run bench: status, preflight and a server move under systemd and on Macs.
// See docs/development/performance.md.
import { ManagedFleet } from '../e2e/managed-fleet.js';
import { withCost } from '../test-fleet/cost.js';

const SWAP = { 'mini-3': 'agent', 'mini-4': 'server' };
const RUNS = 3;

/** Runs the bundle on a fleet, and measures each run. */
function runsOn(managed) {
  const once = async (roles, inputs, expected) => {
    const [{ outputs, log, seconds }, cost] = await withCost(managed.fleet, async () => {
      const started = performance.now();
      const result = await managed.dispatch(roles, inputs);
      return { ...result, seconds: (performance.now() - started) / 1000 };
    });
    if (outputs.result !== expected) throw new Error(`Expected the result ${expected}:\n${log}`);
    return { seconds, cost, plan: JSON.parse(outputs.plan || outputs.status).clusters[0] };
  };
  const median = async (...args) => {
    const runs = [];
    while (runs.length < RUNS) runs.push(await once(...args));
    return runs.toSorted((a, b) => a.seconds - b.seconds)[Math.floor(RUNS / 2)];
  };
  return { once, median };
}

function printRow(title, { seconds, cost }) {
  const counts = [cost?.ssh, cost?.kubectl, cost?.docker].map((count) => count || '');
  console.log(`| ${[title, `${seconds.toFixed(1)} s`, ...counts].join(' | ')} |`);
}

async function withAdoptedFleet(tool, agents, work) {
  const managed = await ManagedFleet.start({ tool, servers: 3, agents, hasDefaultKeyExchange: true });
  try {
    const runs = runsOn(managed);
    await runs.once({}, {}, 'applied');
    return await work(runs);
  } finally {
    await managed.close();
  }
}

async function benchSystemd({ once, median }) {
  const status = await median({}, { mode: 'status' }, 'healthy');
  // A plan without changes observes the same hosts, but has nothing to check.
  const withoutChecks = await median({}, { 'dry-run': 'true' }, 'unchanged');
  const withChecks = await median(SWAP, { 'dry-run': 'true' }, 'planned');
  const move = await once(SWAP, {}, 'applied');
  const waits = move.plan.steps
    .filter(({ action }) => action === 'settle')
    .reduce((sum, { words }) => sum + Number(/(\d+) seconds/.exec(words)[1]), 0);
  printRow('Status', status);
  printRow('Dry run without changes', withoutChecks);
  printRow('Dry run of a move', withChecks);
  printRow('Move a server', move);
  printRow('Fixed waits in that move', { seconds: waits });
  return { status: status.cost, preflight: withChecks.seconds / withoutChecks.seconds, waits, move: move.cost };
}

async function benchMacs({ once, median }) {
  const status = await median({}, { mode: 'status' }, 'healthy');
  printRow('Status on Macs', status);
  const move = await once(SWAP, {}, 'applied');
  printRow('Move a server on Macs', move);
  return { macStatus: status.cost, macMove: move.cost };
}

/** Prints the measurements, and returns those that have a limit. */
export async function benchFleet() {
  console.log('\n| Case | Wall time | SSH commands | kubectl | docker |\n| --- | --- | --- | --- | --- |');
  const systemd = await withAdoptedFleet('k3s-ansible', 2, benchSystemd);
  return { ...systemd, ...(await withAdoptedFleet('collection-mac', 1, benchMacs)) };
}
