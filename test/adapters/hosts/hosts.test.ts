import { describe, expect, test } from 'vitest';
import { createHosts } from '#adapters/hosts/hosts.js';
import { sketchFleet } from '../../helpers/inventory.js';

const STEP = { action: 'prepare-service', role: 'server', host: 'n1' };
const LOST = 'The connection was lost';

describe.each(['native', 'compose'])('on a %s host', (runtime) => {
  const [host] = sketchFleet('head', { hosts: { n1: { node_mode: runtime } } }).clusters[0].hosts;
  const unknown = { kind: 'unknown', why: expect.stringContaining(LOST) };
  const calls = [
    ['observe', [], { kind: 'unreachable', message: `${LOST}.` }],
    ['executeStep', [STEP, {}, null], { ok: false, reason: `${LOST}.` }],
    ['checkConfig', [STEP, null], unknown],
    ['inspectStart', [{ step: STEP }, null], unknown],
    ['inspectDatastore', [{ snapshot: null }], unknown],
    ['listKeys', [], unknown],
  ];
  // Under systemd, both roles share their storage, so these two do not contact the host.
  if (runtime === 'compose')
    calls.push(
      ['inspectStorage', [{ role: 'server', paths: [] }], unknown],
      ['listLeftoverVolumes', ['agent'], unknown],
    );

  test.each(calls)('%s returns a lost connection, and throws a bug', async (method, args, result) => {
    const call = (run) => createHosts({ connect: () => ({ run }) })[method](host, ...args);
    expect(await call(async () => ({ kind: 'unreachable', message: `${LOST}.` }))).toMatchObject(result);
    await expect(call(() => Promise.reject(new TypeError('a bug')))).rejects.toThrow('a bug');
  });
});
