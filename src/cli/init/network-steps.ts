import { isIP } from 'node:net';
import { formatList } from '../../report/text.js';
import type { Step } from './common-steps.js';
import type { Login } from './logins.js';
import type { Names } from './names.js';
import type { WorkflowSpec } from './workflow.js';

/** The steps that give the runner a route to the hosts. */
export function networkSteps(
  { network, loginServer }: WorkflowSpec,
  { suffix }: Names,
  logins: readonly Login[],
): readonly Step[] {
  switch (network) {
    case 'tailscale':
      return [
        grantStep(logins.filter(({ jumps }) => jumps.length === 0)),
        [
          'Create an OAuth client with tag:ci and the writable auth_keys scope. Enter its ID:',
          'gh secret set TS_OAUTH_CLIENT_ID',
        ],
        ['Enter the client secret:', 'gh secret set TS_OAUTH_SECRET'],
      ];
    case 'headscale':
      return [
        ...(loginServer ? [] : [["Enter Headscale's URL:", `gh variable set HEADSCALE_URL${suffix}`] as const]),
        [
          'On the Headscale server, run "headscale preauthkeys create --user USER_ID --reusable --ephemeral --expiration 365d". If you have a policy, let that user reach the hosts over SSH. A Headscale inside this cluster is down when the cluster is, so keep a way to run the CLI. Enter the key:',
          `gh secret set HEADSCALE_AUTHKEY${suffix}`,
        ],
      ];
    case 'self-hosted':
      return [
        [
          'Register a self-hosted runner under Settings > Actions > Runners. It must reach the hosts and run outside the cluster. In a public repository, run init with --network tailscale instead.',
        ],
      ];
    case 'public':
      return [];
  }
}

/** A grant takes addresses and tags, but no MagicDNS names. */
function grantStep(logins: readonly Login[]): Step {
  const hosts = [...new Set(logins.map(({ host }) => host))];
  const names = hosts.filter((host) => isIP(host) === 0);
  const dst = [...hosts.filter((host) => isIP(host) !== 0), ...(names.length === 0 ? [] : ['tag:HOSTS'])];
  const ip = [...new Set(logins.map(({ port }) => `tcp:${port}`))];
  const replace = names.length === 0 ? '' : ` Replace tag:HOSTS with the tag or the addresses of ${formatList(names)}.`;
  return [
    `Add these entries to your Tailscale policy, so that the runner may reach the hosts.${replace} LAN addresses also need a subnet router, and Tailscale SSH a rule under "ssh".`,
    '"tagOwners": {"tag:ci": ["autogroup:admin"]},',
    `"grants": [${JSON.stringify({ src: ['tag:ci'], dst, ip })}],`,
  ];
}
