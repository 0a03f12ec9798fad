import { type ReachedHost, valueOr } from './observation.js';

// What a host is set up as, by its own files and services. The inventory may be ahead of it.

export function isSetUpAsAgent({ services, roleFile }: ReachedHost): boolean {
  const { agent, server } = valueOr(services, null) ?? {};
  const runsOnlyAgent = ['running', 'starting'].includes(agent?.state ?? '') && server?.state !== 'running';
  return roleFile === 'agent' || runsOnlyAgent;
}

/** The host is not an agent, and has a datastore. `ifUnknown` is the answer if its data directory could not be read. */
export function holdsServerData(host: ReachedHost, ifUnknown: boolean): boolean {
  const hasData = host.datastore.kind === 'known' ? host.datastore.value !== 'none' : ifUnknown;
  return hasData && !isSetUpAsAgent(host);
}
