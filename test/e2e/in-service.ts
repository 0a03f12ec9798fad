import { expect } from 'vitest';
import type { Fleet } from '../test-fleet/fleet.js';

/** The node is schedulable, and its kubelet is still renewing its Lease. */
export async function expectInService(fleet: Fleet, name: string, through?: string): Promise<void> {
  const renewed = () => fleet.kubectl(`get lease ${name} -n kube-node-lease -o 'jsonpath={.spec.renewTime}'`, through);
  const before = await renewed();
  await fleet.until(`${name} renews its Lease`, async () => (await renewed()) !== before);
  expect(await fleet.kubectl(`get node ${name} --no-headers`, through)).toMatch(new RegExp(`^${name} +Ready `));
}
