import { onTestFinished } from 'vitest';
import { Session } from '../../docs/session.js';
import { fleetOf } from '../../model/run.js';

// Three servers and two agents, and the edit in which n4 replaces n3.

export const INVENTORY = `k3s_cluster:
  vars: { fleet_role_enabled: true }
  children:
    server:
      hosts:
        n1:
        n2:
        n3:
    agent:
      hosts:
        n4:
        n5:
`;
export const MOVE = '-        n3:\n+        n4:\n     agent:\n       hosts:\n-        n4:\n+        n3:\n';
export const flat = (text: string): string => text.replace(/\s+/g, ' ');

export async function adopted(systemd = true): Promise<Session> {
  const session = await Session.start(INVENTORY, fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], { systemd }));
  onTestFinished(() => session.close());
  await session.adopt({ runsInit: false });
  return session;
}
