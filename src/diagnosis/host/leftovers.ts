import { APPLY } from '../../operations/remedy.js';
import { maintenanceOf } from '../../state/maintenance.js';
import { finding, type HostDetector } from '../finding.js';

// What an interrupted run, a repair or an earlier release has left to do on a host that otherwise works.

const RESUME = 'Unless an apply is in progress, run:';

export const roleFileDiffers: HostDetector = (_facts, { name, current, desiredRole }) =>
  (current?.roleFile ?? desiredRole) === desiredRole
    ? null
    : finding(`The role file of ${name} would keep k3s from restarting.`, RESUME, APPLY);

export const removalRequested: HostDetector = (_facts, { name, isMember, node }) =>
  isMember && node?.removalRequested
    ? finding(`The removal of ${name} from etcd has been requested.`, RESUME, APPLY)
    : null;

/** The cordon of the node whose turn it is in an unfinished restart or upgrade is reported with that maintenance. */
export const leftCordoned: HostDetector = (facts, { name, isCordonedByUs }) => {
  if (!isCordonedByUs) return null;
  const { active, pending = [] } = maintenanceOf(facts) ?? {};
  const turn = active?.host ?? pending.find((each) => facts.host(each)?.current != null);
  return name === turn ? null : finding(`fleet-role has cordoned ${name}.`, RESUME, APPLY);
};

export const readableSecret: HostDetector = (_facts, { name, current }) => {
  const paths = current?.readableSecrets ?? [];
  if (paths.length === 0) return null;
  const cause = `Other users of ${name} can read the token or another secret in ${paths.join(', ')}.`;
  return finding(cause, 'To prevent that, run:', APPLY);
};

/** fleet-role creates only k3s containers, so the project's others are still missing after `compose down` and a rejoin. */
export const missingServices: HostDetector = (_facts, { name, host, current, runningRole, desiredRole }) => {
  const { names = [], command = '' } = current?.missingServices ?? {};
  if (names.length === 0 || runningRole !== desiredRole) return null;
  const cause = `The Compose project on ${name} has no container for ${names.join(', ')}.`;
  const start = { kind: 'start-services', host: name, role: host.role, command } as const;
  return finding(cause, `To start ${names.length === 1 ? 'it' : 'them'} without restarting k3s, run:`, start);
};
