import type { Role } from '../fleet/fleet.js';
import { versionsDiffer } from '../fleet/k3s-version.js';
import type { HostFacts } from '../state/host-facts.js';
import { type Known, valueOr } from '../state/observation.js';
import {
  type HostProbes,
  type ImageEvidence,
  measured,
  type StartEvidence,
  type TokenDigest,
} from '../state/preflight-evidence.js';
import { type CheckResult, resultsOf } from './check.js';
import { compareWithServers } from './hosts.js';
import type { Scope } from './scope.js';

// Checks of what a service will start with, which need not be what the node runs now.

export interface Start {
  readonly host: HostFacts;
  readonly role: Role;
  /** The target of an upgrade. */
  readonly version?: string | undefined;
  /** A systemd unit restarts. */
  readonly isBinary?: boolean;
  readonly evidence: Known<StartEvidence>;
}

/** Kubernetes supports a kubelet that is up to three minor versions older than the API server, and none that is newer. */
export const MAX_KUBELET_SKEW = 3;

export function checkImages(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  return starts.flatMap((start) => {
    const { host, role, evidence } = start;
    if (evidence.kind === 'unknown') {
      const text = `The ${role} service of ${host.name} could not be inspected: ${evidence.why}.`;
      return resultsOf(!start.isBinary ? 'image' : start.version === undefined ? 'version-skew' : 'binary')(
        'unknown',
        [host.name],
        text,
        'Fix that, then run this again.',
      );
    }
    const { image } = evidence.value;
    return image === null
      ? []
      : [checkImage(start, image), checkImageVersion(scope, start, image, probes) ?? []].flat();
  });
}

function checkImage({ host: { name }, role, version }: Start, image: ImageEvidence): CheckResult {
  const result = resultsOf('image');
  const subject = `The ${role} image ${image.name} on ${name}`;
  if (image.state === 'ready') return result('pass', [name], `${subject} exists.`);
  const [done, does] = image.source === 'build' ? ['built', 'builds'] : ['pulled', 'pulls'];
  const run = `run "${image.command}" on ${name}`;
  if (image.error !== null) {
    // An existing image may still be close enough, which version-skew decides.
    const status = image.state === 'missing' ? 'failure' : 'warning';
    return result(status, [name], `${subject} could not be ${done}: ${image.error}.`, `Fix that and ${run}.`);
  }
  const state =
    image.state === 'missing'
      ? 'does not exist yet'
      : `has k3s ${valueOr(image.version, '')}, ${version ? `not ${version}` : 'unlike the servers'}`;
  const evidence = `${subject} ${state}. The ${version ? 'upgrade' : 'apply'} ${does} it before its first step.`;
  return { ...result('pass', [name], evidence), notice: `The ${role} image for ${name} is ${done} first.` };
}

/** Null for an image that the run has yet to build. Its version is checked then. */
function checkImageVersion(
  scope: Scope,
  { host, role, version }: Start,
  image: ImageEvidence,
  probes: HostProbes,
): CheckResult | null {
  const result = resultsOf('version-skew');
  const subject = `The ${role} image of ${host.name}`;
  if (image.state === 'missing' || (image.state === 'stale' && image.error === null)) {
    return null;
  }
  const wanted = version ?? (role === (host.runningRole ?? role) && scope.keepsVersion(host) && host.node?.version);
  const fix = `Pin ${wanted ? `k3s ${wanted} in .env` : "the servers' k3s version"} on ${host.name}, and run "${image.command}" there.`;
  if (image.version.kind === 'unknown')
    return result('unknown', [host.name], `${subject} reports no k3s version: ${image.version.why}.`, fix);
  const installed = image.version.value;
  if (wanted)
    return versionsDiffer(installed, wanted)
      ? result('failure', [host.name], `${subject} has k3s ${installed}, not ${wanted}.`, fix)
      : result('pass', [host.name], `${subject} has k3s ${installed}.`);
  const maxLag = role === 'agent' ? MAX_KUBELET_SKEW : 0;
  return compareWithServers(scope, probes, { name: host.name, subject, installed, maxLag, fix });
}

export function checkTokens(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  const result = resultsOf('token');
  return starts.flatMap((start) => {
    const { host, role, evidence } = start;
    const { name } = host;
    const token = valueOr(evidence, null)?.token ?? null;
    if (token === null) return [];
    const subject = `The token of the ${role} on ${name}`;
    const unchecked = (why: string): CheckResult =>
      result('warning', [name], `${subject} was not checked: ${why}.`, 'Make sure that the cluster accepts it.');
    if (token.kind === 'unknown') return unchecked(token.why);
    if (role === 'agent' && scope.has(host, 'prepare-service') && isServerOnly(token.value, scope, probes)) {
      const fix = `Once ${name} is an agent, give it the token from server/agent-token in a server's k3s data directory. Under Compose, that is K3S_TOKEN in .env.`;
      return result('warning', [name], `${subject} is the server token, although the cluster has an agent token.`, fix);
    }
    // During a rotation, the servers' token files differ.
    const accepted = scope.servers.flatMap((server) =>
      [...new Set(['server', role] as const)].flatMap((each) =>
        valueOr(
          measured(probes, server.name, ({ tokens }) => tokens[each]),
          [],
        ),
      ),
    );
    if (start.isBinary) return checkRestartToken(scope, start, token.value, accepted, starts);
    if (accepted.some((each) => matches(token.value, each)))
      return result('pass', [name], `${subject} is the cluster's.`);
    if (role === 'agent' && token.value.isBootstrap) return unchecked('it is a bootstrap token');
    const file = `server/token in the k3s data directory of ${scope.servers[0]?.name ?? 'a server'}`;
    if (accepted.length === 0)
      return result('unknown', [name], "The cluster's token could not be read from any server.", `Restore ${file}.`);
    const fix = `Give ${name} the token from ${file}. Under Compose, that is K3S_TOKEN in .env.`;
    return result('failure', [name], `${subject} is not the cluster's.`, fix);
  });
}

/** A node that has run before may start with a token that could not join, so only a certain failure blocks its restart. */
function checkRestartToken(
  scope: Scope,
  { host, role }: Start,
  token: TokenDigest,
  accepted: readonly TokenDigest[],
  starts: readonly Start[],
): CheckResult {
  const { name } = host;
  const result = resultsOf('token');
  const subject = `The token of the ${role} on ${name}`;
  const fix = `Put the current token into the k3s configuration of ${name}. After a rotation, that is the new one.`;
  const warn = (text: string): CheckResult => result('warning', [name], `${subject} ${text}.`, fix);
  const fail = (text: string): CheckResult => {
    if (scope.has(host, 'run-command'))
      return result('warning', [name], `${subject} ${text}.`, 'Make sure that the command installs the current token.');
    // An apply restarts a systemd server only to activate its guards, which does not stop k3s.
    const keepsRunning = role === 'server' && host.service(role)?.guarded === false;
    return keepsRunning ? warn(text) : result('failure', [name], `${subject} ${text}.`, fix);
  };
  if (accepted.length === 0) return warn("was not checked: no server's token could be read");
  const servers = starts.filter((each) => each.role === 'server');
  const hasPassword = accepted.some(({ password }) => password === token.password);
  if (role === 'server' && !hasPassword) return fail("is not the cluster's");
  // After `rotate-ca`, a server's token file pins the old CA until that server restarts.
  if (!accepted.some((each) => matches({ ...token, password: each.password }, each)))
    return (servers.length > 0 ? warn : fail)('pins a CA that no server uses now');
  if (!hasPassword && !token.isBootstrap)
    return warn("is not the cluster's, so the agent starts only if its client certificate is still accepted");
  if (!hasPassword)
    return result('pass', [name], `${subject} is a bootstrap token, which a joined agent does not need.`);
  // `token rotate` updates the token file of one server. The others keep the old token in theirs until they restart.
  if (role === 'server' && accepted.some(({ password }) => password !== token.password)) {
    const hasOther = ({ evidence }: Start): boolean => {
      const other = valueOr(evidence, null)?.token;
      return other?.kind === 'known' && other.value.password !== token.password;
    };
    return servers.some(hasOther)
      ? fail('differs from that of another server, and only one of them can work')
      : warn('may be the old one, because the servers are in the middle of a token rotation');
  }
  return result('pass', [name], `${subject} is the cluster's.`);
}

/** Whether this is the server token of a cluster that has another one for its agents. */
function isServerOnly(token: TokenDigest, { servers }: Scope, probes: HostProbes): boolean {
  return servers.some(({ name }) => {
    const server = measured(probes, name, ({ tokens }) => tokens.server);
    const agent = measured(probes, name, ({ tokens }) => tokens.agent);
    return (
      server.kind === 'known' && agent.kind === 'known' && matches(token, server.value) && !matches(token, agent.value)
    );
  });
}

/** A token that pins a CA is rejected by a cluster with another CA, even if the password is right. */
function matches(own: TokenDigest, accepted: TokenDigest): boolean {
  return own.password === accepted.password && [null, accepted.authority ?? own.authority].includes(own.authority);
}
