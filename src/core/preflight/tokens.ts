import type { Role } from '#core/fleet/fleet.js';
import { manualLink } from '#core/messages/manual.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { type HostProbes, measured, type TokenDigest } from '#core/state/observed/preflight-evidence.js';
import { type CheckResult, createResultBuilder } from './check.js';
import type { Scope } from './scope.js';
import type { Start } from './starts.js';

// The check `token`: will the cluster accept the token with which each service is about to start? A token has a
// password, and may pin the cluster's CA. Only digests are compared, with those of the token files on the servers.
//
// For example, the token was rotated, but the configuration of the server n2 still has the old one. n2 keeps running,
// and would fail at its next start. The check finds that before n2 is drained.

const result = createResultBuilder('token');

export function checkTokens(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  return starts.flatMap((start) => {
    const { host, role, evidence } = start;
    const token = valueOr(evidence, null)?.token ?? null;
    if (token === null) return [];
    if (token.kind === 'unknown') return warnUnchecked(start, token.why);
    if (role === 'agent' && scope.has(host, 'prepare-service') && isServerOnly(token.value, scope, probes))
      return warnAboutServerToken(start);
    const accepted = listAcceptedTokens(scope, start, probes);
    if (start.restartsUnit) return checkRestartToken(scope, start, token.value, accepted, starts);
    return checkJoinToken(scope, start, token.value, accepted);
  });
}

function describeToken({ host, role }: Start): string {
  return `The token of the ${role} on ${host.name}`;
}

function warnUnchecked(start: Start, why: string): CheckResult {
  const evidence = `${describeToken(start)} was not checked: ${why}.`;
  return result('warning', [start.host.name], evidence, 'Make sure that the cluster accepts it.');
}

function warnAboutServerToken(start: Start): CheckResult {
  const { name } = start.host;
  const evidence = `${describeToken(start)} is the server token, although the cluster has an agent token.`;
  const fix =
    `Once ${name} is an agent, give it the token from server/agent-token in a server's k3s data directory. ` +
    'Under Compose, that is K3S_TOKEN in .env.';
  return result('warning', [name], evidence, fix);
}

/** For a container or a service in a new role, whose token must be one with which it could join. */
function checkJoinToken(scope: Scope, start: Start, token: TokenDigest, accepted: readonly TokenDigest[]): CheckResult {
  const { name } = start.host;
  if (accepted.some((each) => matches(token, each)))
    return result('pass', [name], `${describeToken(start)} is the cluster's.`);
  if (start.role === 'agent' && token.isBootstrap) return warnUnchecked(start, 'it is a bootstrap token');
  if (accepted.length === 0) {
    const evidence = "The cluster's token could not be read from any server.";
    return result('unknown', [name], evidence, `Restore ${describeTokenFile(scope, 'server')}.`);
  }
  const source = valueOr(start.evidence, null)?.tokenSource?.host ?? name;
  const wrongToken = source === name ? describeToken(start) : `The token that ${name} would copy from ${source}`;
  return result('failure', [name], `${wrongToken} is not the cluster's.`, describeReplacement(scope, start));
}

/** During a rotation, the servers' token files differ. Those of a server that has just restarted are current. */
function listAcceptedTokens(scope: Scope, { role }: Start, probes: HostProbes): readonly TokenDigest[] {
  // The server token admits either role.
  const roles: readonly Role[] = role === 'server' ? ['server'] : ['server', 'agent'];
  const tokensOf = ({ name }: HostFacts): readonly TokenDigest[] =>
    roles.flatMap((each) => {
      const digest = measured(probes, name, ({ tokens }) => tokens[each]);
      return valueOr(digest, []);
    });
  const current = scope.restartedServers.flatMap(tokensOf);
  return current.length > 0 ? current : scope.servers.flatMap(tokensOf);
}

/** Without a separate agent token, k3s links `agent-token` to `token`. */
function describeTokenFile({ restartedServers, servers }: Scope, role: Role): string {
  const server = restartedServers[0] ?? servers[0];
  const file = role === 'agent' ? 'agent-token' : 'token';
  return `server/${file} in the k3s data directory of ${server?.name ?? 'a server'}`;
}

function describeReplacement(scope: Scope, { host, role, evidence }: Start): string {
  // Both Compose services read the same variable, and any change to its text makes Compose recreate the container.
  if (!host.runsUnderSystemd)
    return (
      `In .env on ${host.name}, set K3S_TOKEN to the token from ${describeTokenFile(scope, 'server')}. ` +
      'If your playbook sets only the password after "::server:", use that, or its next run restarts the node.'
    );
  const source = valueOr(evidence, null)?.tokenSource;
  const place = `${source?.path ?? 'the k3s configuration'} on ${source?.host ?? host.name}`;
  const reload = /\.(?:service|conf)$/.test(source?.path ?? '') ? ' Then run "systemctl daemon-reload".' : '';
  return (
    `Put the token from ${describeTokenFile(scope, role)} into ${place}.${reload} Make sure that no other ` +
    `${role} has the wrong token, and that your playbook does not write it again.`
  );
}

/** What is wrong with the token of a systemd unit that restarts. `problem` continues "The token of the agent on n4". */
interface TokenProblem {
  readonly problem: string;
  /** k3s will certainly not start with this token. */
  readonly isFatal: boolean;
  /** Set if the usual fix needs another sentence. */
  readonly addendum?: string;
}

/**
 * A node that has run before may start with a token that could not join, so only a certain failure blocks its restart.
 */
function checkRestartToken(
  scope: Scope,
  start: Start,
  token: TokenDigest,
  accepted: readonly TokenDigest[],
  starts: readonly Start[],
): CheckResult {
  const { host, role } = start;
  const { name } = host;
  const found = findRestartProblem(scope, role, token, accepted, starts);
  if (found === null) {
    const verdict = hasPassword(accepted, token)
      ? "is the cluster's"
      : 'is a bootstrap token, which a joined agent does not need';
    return result('pass', [name], `${describeToken(start)} ${verdict}.`);
  }

  const evidence = `${describeToken(start)} ${found.problem}.`;
  const fix = isRotating(role, accepted)
    ? `Put the new token into the k3s configuration of ${name}.`
    : describeReplacement(scope, start);
  if (!found.isFatal) return result('warning', [name], evidence, fix);
  if (scope.has(host, 'run-command'))
    return result('warning', [name], evidence, 'Make sure that the command installs the current token.');
  // An apply restarts a systemd server only to activate its guards, which does not stop k3s.
  const keepsRunning = role === 'server' && host.service(role)?.guarded === false;
  if (keepsRunning) return result('warning', [name], evidence, fix);
  return result('failure', [name], evidence, found.addendum === undefined ? fix : `${fix} ${found.addendum}`);
}

function findRestartProblem(
  scope: Scope,
  role: Role,
  token: TokenDigest,
  accepted: readonly TokenDigest[],
  starts: readonly Start[],
): TokenProblem | null {
  if (accepted.length === 0) return { problem: "was not checked: no server's token could be read", isFatal: false };
  if (role === 'server' && !hasPassword(accepted, token)) return { problem: "is not the cluster's", isFatal: true };

  // After `rotate-ca`, a server's token file pins the old CA until that server restarts.
  if (!accepted.some((each) => acceptsCa(token, each))) {
    if (scope.restartedServers.length > 0)
      return { problem: 'is tied to a CA that the restarted servers do not use', isFatal: true };
    const addendum = `After "rotate-ca", follow ${manualLink('docs/reference/security.md#rotate-the-cas')} instead.`;
    return { problem: 'is tied to a CA that no server uses now', isFatal: true, addendum };
  }

  // Only an agent gets here with a wrong password.
  if (!hasPassword(accepted, token)) {
    if (token.isBootstrap) return null;
    const problem = "is not the cluster's, so the agent starts only if its client certificate is still accepted";
    return { problem, isFatal: false };
  }

  if (!isRotating(role, accepted)) return null;
  if (starts.some((other) => other.role === 'server' && hasOtherPassword(other, token)))
    return { problem: 'differs from that of another server, and only one of them can work', isFatal: true };
  return { problem: 'may be the old one, because the servers are in the middle of a token rotation', isFatal: false };
}

/** `token rotate` updates the token file of one server. The others keep the old token in theirs until they restart. */
function isRotating(role: Role, accepted: readonly TokenDigest[]): boolean {
  return role === 'server' && accepted.some(({ password }) => password !== accepted[0]?.password);
}

function hasPassword(accepted: readonly TokenDigest[], token: TokenDigest): boolean {
  return accepted.some(({ password }) => password === token.password);
}

function hasOtherPassword({ evidence }: Start, token: TokenDigest): boolean {
  const other = valueOr(evidence, null)?.token;
  return other?.kind === 'known' && other.value.password !== token.password;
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

function matches(own: TokenDigest, accepted: TokenDigest): boolean {
  return own.password === accepted.password && acceptsCa(own, accepted);
}

/** A token that pins a CA is rejected by a cluster with another CA, even if the password is right. */
function acceptsCa(own: TokenDigest, accepted: TokenDigest): boolean {
  return own.authority === null || accepted.authority === null || own.authority === accepted.authority;
}
