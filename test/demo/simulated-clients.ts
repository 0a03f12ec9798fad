// Stands in for the three modules through which the CLI reaches hosts, reaches a cluster and waits. `demo.ts` makes the
// CLI import it in their place.

import type { Clients } from '../../src/reconcile/clients.js';

let current: Clients;

export function useClients(clients: Clients): void {
  current = clients;
}

export const createHosts = () => current.hosts;
export const createClusterApi = () => current.cluster;
export const realSleep = () => current.sleep;
