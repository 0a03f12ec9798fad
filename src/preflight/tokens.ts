import type { Role } from '../fleet/fleet.js';
import type { HostFacts } from '../state/host-facts.js';
import { valueOr } from '../state/observation.js';
import { type HostProbes, measured, type TokenDigest } from '../state/preflight-evidence.js';
import { type CheckResult, resultsOf } from './check.js';
import type { Scope } from './scope.js';
import type { Start } from './starts.js';

const result = resultsOf('token');

export function checkTokens(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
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
    const accepted = acceptedTokens(scope, start, probes);
    if (start.isBinary) return checkRestartToken(scope, start, token.value, accepted, starts);
    if (accepted.some((each) => matches(token.value, each)))
      return result('pass', [name], `${subject} is the cluster's.`);
    if (role === 'agent' && token.value.isBootstrap) return unchecked('it is a bootstrap token');
    if (accepted.length === 0)
      return result(
        'unknown',
        [name],
        "The cluster's token could not be read from any server.",
        `Restore ${fileOf(scope, 'server')}.`,
      );
    const source = valueOr(evidence, null)?.tokenSource?.host ?? name;
    const copied = source === name ? subject : `The token that ${name} would copy from ${source}`;
    return result('failure', [name], `${copied} is not the cluster's.`, replaceToken(scope, start));
  });
}

/** During a rotation, the servers' token files differ. Those of a server that has just restarted are current. */
function acceptedTokens(scope: Scope, { role }: Start, probes: HostProbes): readonly TokenDigest[] {
  const tokensOf = ({ name }: HostFacts): readonly TokenDigest[] =>
    [...new Set(['server', role] as const)].flatMap((each) =>
      valueOr(
        measured(probes, name, ({ tokens }) => tokens[each]),
        [],
      ),
    );
  const current = scope.restartedServers.flatMap(tokensOf);
  return current.length > 0 ? current : scope.servers.flatMap(tokensOf);
}

/** Without a separate agent token, k3s links `agent-token` to `token`. */
function fileOf({ restartedServers, servers }: Scope, role: Role): string {
  const server = restartedServers[0] ?? servers[0];
  return `server/${role === 'agent' ? 'agent-token' : 'token'} in the k3s data directory of ${server?.name ?? 'a server'}`;
}

function replaceToken(scope: Scope, { host, role, evidence }: Start): string {
  // Both Compose services read the same variable, and any change to its text makes Compose recreate the container.
  if (!host.runsUnderSystemd)
    return `In .env on ${host.name}, set K3S_TOKEN to the token from ${fileOf(scope, 'server')}. If your playbook sets only the password after "::server:", use that, or its next run restarts the node.`;
  const source = valueOr(evidence, null)?.tokenSource;
  const place = `${source?.path ?? 'the k3s configuration'} on ${source?.host ?? host.name}`;
  const reload = /\.(?:service|conf)$/.test(source?.path ?? '') ? ' Then run "systemctl daemon-reload".' : '';
  return `Put the token from ${fileOf(scope, role)} into ${place}.${reload} Make sure that no other ${role} has the wrong one, and that your playbook does not write it again.`;
}

/** A node that has run before may start with a token that could not join, so only a certain failure blocks its restart. */
function checkRestartToken(
  scope: Scope,
  start: Start,
  token: TokenDigest,
  accepted: readonly TokenDigest[],
  starts: readonly Start[],
): CheckResult {
  const { host, role } = start;
  const { name } = host;
  const subject = `The token of the ${role} on ${name}`;
  const isRotating = role === 'server' && accepted.some(({ password }) => password !== accepted[0]?.password);
  const fix = isRotating ? `Put the new token into the k3s configuration of ${name}.` : replaceToken(scope, start);
  const warn = (text: string): CheckResult => result('warning', [name], `${subject} ${text}.`, fix);
  const fail = (text: string, advice = fix): CheckResult => {
    if (scope.has(host, 'run-command'))
      return result('warning', [name], `${subject} ${text}.`, 'Make sure that the command installs the current token.');
    // An apply restarts a systemd server only to activate its guards, which does not stop k3s.
    const keepsRunning = role === 'server' && host.service(role)?.guarded === false;
    return keepsRunning ? warn(text) : result('failure', [name], `${subject} ${text}.`, advice);
  };
  if (accepted.length === 0) return warn("was not checked: no server's token could be read");
  const servers = starts.filter((each) => each.role === 'server');
  const hasPassword = accepted.some(({ password }) => password === token.password);
  if (role === 'server' && !hasPassword) return fail("is not the cluster's");
  // After `rotate-ca`, a server's token file pins the old CA until that server restarts.
  if (!accepted.some((each) => matches({ ...token, password: each.password }, each)))
    return scope.restartedServers.length > 0
      ? fail('pins a CA that the restarted servers do not use')
      : fail(
          'pins a CA that no server uses now',
          `${fix} After "rotate-ca", follow docs/maintenance.md#renew-certificates instead.`,
        );
  if (!hasPassword && !token.isBootstrap)
    return warn("is not the cluster's, so the agent starts only if its client certificate is still accepted");
  if (!hasPassword)
    return result('pass', [name], `${subject} is a bootstrap token, which a joined agent does not need.`);
  // `token rotate` updates the token file of one server. The others keep the old token in theirs until they restart.
  if (isRotating) {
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
