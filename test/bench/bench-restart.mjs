// The rolling restart of npm run bench. To run it alone:
// node --import ./scripts/typescript.mjs test/bench/bench-restart.mjs
import { ManagedFleet } from '../e2e/managed-fleet.js';
import { plainEvent } from '../helpers/events.js';
import { withCost } from '../test-fleet/cost.js';

const FLEET = { tool: 'k3s-ansible', servers: 3, agents: 1, hasDefaultKeyExchange: true };
const NODES = FLEET.servers + FLEET.agents;

/** Prints the seconds per node of each kind of step, and returns the commands per node. */
export async function benchRestart() {
  const managed = await ManagedFleet.start(FLEET);
  try {
    await managed.dispatch({});
    const event = plainEvent('workflow_dispatch', await managed.commit());
    const [{ outputs, log, total }, cost] = await withCost(managed.fleet, async () => {
      const started = performance.now();
      const result = await managed.run(event, { inputs: { mode: 'restart' }, env: { RUNNER_DEBUG: '1' } });
      return { ...result, total: (performance.now() - started) / 1000 / NODES };
    });
    if (outputs.result !== 'applied') throw new Error(`The restart failed:\n${log}`);
    const steps = Object.groupBy(log.matchAll(/^::debug::(\S+) \S+ took (\d+) ms/gm), ([, action]) => action);
    const perNode = (action) => steps[action].reduce((sum, [, , time]) => sum + Number(time), 0) / 1000 / NODES;
    const overhead = total - perNode('drain') - perNode('restart-service');
    const rows = [
      ['The whole run', total],
      ...Object.keys(steps).map((action) => [`\`${action}\``, perNode(action)]),
      ['Beyond the drain and the restart', overhead],
    ];
    console.log('\n| Rolling restart | Wall time per node |\n| --- | --- |');
    for (const [title, seconds] of rows) console.log(`| ${title} | ${seconds.toFixed(1)} s |`);
    return { ssh: cost.ssh / NODES, kubectl: cost.kubectl / NODES };
  } finally {
    await managed.close();
  }
}

if (process.argv[1] === import.meta.filename) await benchRestart();
