import type { Settings } from '#core/settings/settings.js';
import type { WorkflowAccess } from '#core/state/cluster-state.js';
import type { Environment } from './events.js';

/** The secret with the private key, and the two variables that go with it. */
export type KeyNames = Readonly<Record<'privateKey' | 'publicKey' | 'knownHosts', string>>;

export function keyNames(suffix: string): KeyNames {
  return {
    privateKey: `FLEET_SSH_KEY${suffix}`,
    publicKey: `FLEET_SSH_PUBLIC_KEY${suffix}`,
    knownHosts: `FLEET_KNOWN_HOSTS${suffix}`,
  };
}

/**
 * An action cannot see which secret an input came from, so messages use the names that `init` gives. For a second
 * inventory, `init` writes a workflow such as `fleet-role-prod`, whose secret is `FLEET_SSH_KEY_PROD`.
 */
export function readWorkflowAccess(env: Environment, { sshPrivateKey }: Settings): WorkflowAccess {
  const tail = /^fleet-role(-[a-z\d-]+)(?: nightly)?$/.exec(env.GITHUB_WORKFLOW ?? '')?.[1] ?? '';
  const { privateKey, knownHosts } = keyNames(tail.replaceAll('-', '_').toUpperCase());
  return { hasKey: sshPrivateKey !== null, keySecret: privateKey, knownHostsVariable: knownHosts };
}
