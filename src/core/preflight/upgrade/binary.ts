import { versionsDiffer } from '#core/fleet/k3s-version.js';
import { upgradeOneHost } from '#core/fleet/tools/advice.js';
import { manualLink } from '#core/messages/manual.js';
import { commandFor, optionNamed } from '#core/messages/option-names.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import type { BinaryEvidence, BinaryObstacle, HostProbes } from '#core/state/observed/preflight-evidence.js';
import { type CheckResult, createResultBuilder, mergeByEvidence } from '../check.js';
import { compareWithServers } from '../hosts.js';
import type { Scope } from '../scope.js';
import { MAX_KUBELET_SKEW, protectDatastore, requireRelease, type Start } from '../starts.js';

/**
 * Checks the binary that each systemd unit will start: the installed one in a restart, and the target in an upgrade.
 */
export function checkBinaries(scope: Scope, starts: readonly Start[], probes: HostProbes): readonly CheckResult[] {
  return mergeByEvidence(
    starts.flatMap(({ host, version, evidence }) => {
      const binary = valueOr(evidence, null)?.binary;
      if (binary === undefined) return [];
      if (version === undefined) return checkSameVersion(scope, host, binary, probes);
      return [...checkTarget(scope, host, version, binary), ...checkMirror(host, binary)];
    }),
  );
}

/**
 * A playbook can replace the binary without restarting k3s, so the next restart would upgrade the node unnoticed. A
 * server that has started a newer version cannot go back.
 */
function checkSameVersion(
  scope: Scope,
  host: HostFacts,
  { path, installed }: BinaryEvidence,
  probes: HostProbes,
): readonly CheckResult[] {
  const { name, node, desiredRole } = host;
  const result = createResultBuilder('version-skew');
  if (installed.kind === 'unknown')
    return [result('unknown', [name], `${path} on ${name} reports no k3s version: ${installed.why}.`, 'Reinstall it.')];
  if (!versionsDiffer(installed.value, host.nodeVersion)) return [];
  const label = `${path} on ${name}`;
  const fix =
    `Put back the binary of ${node?.version}. Or declare ${installed.value} in the inventory ` +
    `and run ${commandFor('upgrade')}, which checks the path and the order.`;
  if (!scope.keepsVersion(host)) {
    const maxLag = desiredRole === 'agent' ? MAX_KUBELET_SKEW : 0;
    return [compareWithServers(scope, probes, { name, label, installed: installed.value, maxLag, fix })];
  }
  const evidence =
    `${label} is k3s ${installed.value}, but the node runs ${node?.version}, ` +
    'so a restart would change its version.';
  return [protectDatastore(host, installed.value, result('failure', [name], evidence, fix))];
}

/** Whether the release that an upgrade asks for can be installed on the host. */
function checkTarget(
  scope: Scope,
  host: HostFacts,
  version: string,
  { obstacle, staleArchives }: BinaryEvidence,
): readonly CheckResult[] {
  const { name } = host;
  const result = createResultBuilder('binary');
  if (obstacle !== null) {
    // A fault of the release or its download is the same on every host, so the results for it are merged into one.
    const place = ['release', 'download', 'outage'].includes(obstacle.kind) ? '' : ` on ${name}`;
    const evidence = `k3s ${version} cannot be installed${place}: ${obstacle.why}.`;
    return [requireRelease({ version }, result('failure', [name], evidence, describeFix(scope, host, obstacle)))];
  }
  const passed = result('pass', [name], `k3s ${version} can be installed.`);
  if (staleArchives.length === 0) return [passed];
  const evidence =
    `${name} has air-gap images, but not those of ${version}: ${staleArchives.join(', ')}. ` +
    'Without a registry, the pods of that release could not start.';
  const fix = "Copy the release's k3s-airgap-images archive into that directory, as it was published.";
  return [passed, createResultBuilder('air-gap-images')('failure', [name], evidence, fix)];
}

function checkMirror({ name }: HostFacts, { insecureMirror }: BinaryEvidence): readonly CheckResult[] {
  if (insecureMirror === undefined) return [];
  const evidence =
    `The mirror ${insecureMirror} uses plain http, ` +
    'so anyone on the network path can replace its binaries and their checksums.';
  return [
    createResultBuilder('binary')('warning', [name], evidence, `Set the ${optionNamed('k3s-mirror')} to an https URL.`),
  ];
}

function describeFix({ facts }: Scope, { host }: HostFacts, { kind }: BinaryObstacle): string {
  switch (kind) {
    case 'layout':
      // An apply takes no command.
      if (facts.state.intent.maintenance?.followsApply)
        return `Upgrade with your own command: see ${manualLink('docs/trouble/upgrade-problems.md#upgrade-with-your-own-command')}.`;
      return upgradeOneHost(host);
    case 'read-only':
      return (
        'Make the directory writable, then run this again. If k3s belongs to the operating system image, see ' +
        `${manualLink('docs/reference/playbooks.md#the-command')}.`
      );
    case 'download':
      return 'Run this again. If a mirror fails in the same way, copy the release to it again.';
    case 'outage':
      return 'That server has been down or unreachable for a minute. Run this again once it answers.';
    case 'release':
      return `Check ${host.k3sVersion?.variable} and the ${optionNamed('k3s-mirror')}, then run this again.`;
    case 'pin':
      return (
        `In ${host.k3sVersion?.pin?.file}, set the checksum to the SHA-256 of that release's binary for this ` +
        "host's architecture. If the checksum is already correct, do not trust the binary or its source."
      );
    case 'space':
      return 'Free some space there, then run this again.';
    case 'staging':
      return 'Fix that, then run this again.';
  }
}
