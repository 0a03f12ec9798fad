import { expect, test } from 'vitest';
import { createEnvironment } from '#workstation/init/access/environment.js';
import { Protection } from '../../../helpers/github-protection.js';

// test/e2e/init-protection.e2e.ts runs the whole set-up with the real gh.

/** @param drops a method whose requests succeed without an effect. */
function create(protection: Protection, drops = '') {
  const send = async (method, path, body = {}) => {
    const [status, answer] =
      method === drops ? [200] : (protection.answer(method, path, body, true) ?? [200, { secrets: [] }]);
    if (status === 404 && method === 'GET') return null;
    if (status !== 200) throw new Error(`HTTP ${status}`);
    return answer;
  };
  const github = { send, find: (path) => send('GET', path), list: async (path, key) => (await send('GET', path))[key] };
  return createEnvironment({ github }, 'fleet', 'main');
}

test('a new environment admits only the fleet branch, and is not created twice', async () => {
  const protection = new Protection();
  await create(protection);
  await create(protection);
  protection.environments.get('fleet').secrets.set('KEY', 'value');
  expect([protection.secretsOn('main').size, protection.secretsOn('other').size]).toEqual([1, 0]);
});

test('a policy that GitHub has not stored is noticed', async () => {
  await expect(create(new Protection(), 'POST')).rejects.toThrow('not restricted to main');
});

test('an environment that a failed request has left behind is not used', async () => {
  const protection = Object.assign(new Protection(), { isUnavailable: true });
  await expect(create(protection)).rejects.toThrow('HTTP 422');
  await expect(create(protection)).rejects.toThrow('not restricted to main');
});

test('an environment that admits a further branch stays as it is', async () => {
  const protection = new Protection();
  const environment = protection.addEnvironment('fleet', ['main', 'dev']);
  const before = structuredClone(environment);
  await expect(create(protection)).rejects.toThrow('not restricted to main');
  expect(environment).toEqual(before);
});
