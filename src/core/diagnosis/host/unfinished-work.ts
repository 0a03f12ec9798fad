import { APPLY } from '#core/operations/remedy.js';
import { hasTurn } from '#core/state/restart/maintenance-progress.js';
import { finding, type HostDetector } from '../finding.js';

// What an interrupted run, a repair or an earlier release has left to do on a host that otherwise works.

const RESUME = 'Unless an apply is in progress, run:';

export const roleFileDiffers: HostDetector = (_facts, { name, current, desiredRole, hasRoleFile }) => {
  if (!hasRoleFile || current?.roleFile === desiredRole) return null;
  return finding(`The role file of ${name} would keep k3s from restarting.`, RESUME, APPLY);
};

export const removalRequested: HostDetector = (_facts, { name, isMember, node }) => {
  if (!isMember || !node?.removalRequested) return null;
  return finding(`The removal of ${name} from etcd has been requested.`, RESUME, APPLY);
};

export const leftCordoned: HostDetector = (facts, host) => {
  // An unfinished restart or upgrade has a report of its own, which covers the cordon of the node in progress.
  if (!host.isCordonedByUs || hasTurn(facts, host)) return null;
  return finding(`fleet-role has cordoned ${host.name}.`, RESUME, APPLY);
};

export const readableSecret: HostDetector = (_facts, { name, current }) => {
  const paths = current?.readableSecrets ?? [];
  if (paths.length === 0) return null;
  const cause = `Other users of ${name} can read the token or another secret in ${paths.join(', ')}.`;
  return finding(cause, 'To prevent that, run:', APPLY);
};

/**
 * fleet-role creates only k3s containers. After `compose down` and a rejoin, the project's others are still missing.
 */
export const missingServices: HostDetector = (_facts, { name, host, current, runningRole, desiredRole }) => {
  const { names = [], command = '' } = current?.missingServices ?? {};
  if (names.length === 0 || runningRole !== desiredRole) return null;
  const cause = `The Compose project on ${name} has no container for ${names.join(', ')}.`;
  const start = { kind: 'start-services', host: name, role: host.role, command } as const;
  return finding(cause, `To start ${names.length === 1 ? 'it' : 'them'} without restarting k3s, run:`, start);
};
