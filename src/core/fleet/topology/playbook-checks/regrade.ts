import type { Warning } from '#core/messages/problem.js';
import { PREFIX } from '../../variables.js';
import { type CheckedHost, rejectHosts } from './rejection.js';

/** Mirrors the collection's tasks/regrade.yml, which rejects its `regrade` setting on some kinds of host. */
export function checkRegrading(hosts: readonly CheckedHost[]): readonly Warning[] {
  const regraded = hosts.filter(({ reader }) => reader.boolean(`${PREFIX}regrade`, false));
  const serverCount = hosts.filter(({ role }) => role === 'server').length;
  const describeIneligibility = ({ role, runtime, eligible, hostsHeadscale }: CheckedHost): string | null => {
    // An eligible Docker host may keep the setting, which then applies whenever the host is a server.
    if (role === 'agent') return runtime === 'compose' && eligible === true ? null : 'an agent';
    if (serverCount === 1) return 'the only server';
    return hostsHeadscale ? 'the server that runs Headscale' : null;
  };
  return [...Map.groupBy(regraded, describeIneligibility)].flatMap(([kindOfHost, affected]) =>
    kindOfHost === null
      ? []
      : rejectHosts(hosts, affected, {
          short: 'regrade',
          reason: (names) =>
            `github_runner_cluster_regrade is on for ${names}, and ${kindOfHost} cannot be made etcd-only`,
          value: false,
        }),
  );
}
