import { isOlderThan } from '../../fleet/k3s-version.js';
import { K3S_SHA256 } from '../../fleet/variables.js';
import { optionValue } from '../../messages/option-names.js';
import type { Desired } from '../../state/desired.js';
import { type CheckResult, createResultBuilder, mergeByEvidence } from '../check.js';
import { checkNodeOperation } from '../restart/node-operations.js';
import type { Scope } from '../scope.js';

/** The checks of an upgrade that a pull request can make from its `edit`, so that it fails where its merge would. */
export function checkUpgradeOffline(scope: Scope, edit: Desired): readonly CheckResult[] {
  return [...checkNodeOperation(scope), ...checkChecksums(edit)].map(judgeOffline);
}

/** A bot that raises the version leaves the checksum of the binary as it is, and the upgrade would reject the download. */
function checkChecksums({ hosts }: Desired): readonly CheckResult[] {
  const results = hosts.flatMap(({ host: { name, runtime, k3sVersion: declared }, before }) => {
    const earlier = before?.k3sVersion;
    if (runtime !== 'native' || !declared?.pin?.sha256 || declared.pin.sha256 !== earlier?.pin?.sha256) return [];
    if (!isOlderThan(earlier.text, declared.text)) return [];
    const evidence = `${K3S_SHA256} still has the checksum of ${earlier.text}.`;
    return createResultBuilder('binary')('failure', [name], evidence, `Set it to that of ${declared.text}.`);
  });
  return mergeByEvidence(results);
}

/** An offline plan judges the edit, whereas the options of the apply are those of another job or command. */
function judgeOffline(result: CheckResult): CheckResult {
  if (result.status !== 'failure') return result;
  // An override in the apply would not make this plan pass, so none is offered.
  if (result.code !== 'api-outage') return { ...result, namesOverride: true };
  // No edit avoids the outage of a small cluster, and the apply may be set to accept it.
  const fix = `${result.fix} The apply upgrades no node unless it has ${optionValue('ignore-preflight', 'api-outage')}.`;
  return { ...result, status: 'warning', fix };
}
