// Calls purge-keys.sh and reads its output, for both runtimes. That script finds the cluster's keys and data that a
// former server has left on its host, and deletes them.

import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { LeftoverKeys } from '#core/state/purge-keys.js';
import { quote } from '#core/text/quoting.js';
import { DIRECTORY_FUNCTIONS } from './data-directory/set-datastore-aside.js';
import { describeFailure } from './remote/command.js';
import { valuesIn } from './remote/output.js';
import { remoteScript } from './remote/script.js';
import type { Result } from './ssh/connection.js';

export const ADMIN_KUBECONFIG = '/etc/rancher/k3s/k3s.yaml';
export const LIST_SECONDS = 60;
export const PURGE_SECONDS = 600;

const SCRIPT = DIRECTORY_FUNCTIONS + remoteScript('adapters/hosts/purge-keys.sh');

/** The arguments of `sh` that list the leftover keys, or delete those that are `confirmed`. More paths may follow. */
export function keysArguments(dataDir: string, confirmed: readonly string[] | null): string {
  const paths = (confirmed ?? []).map((path) => `confirmed:${path}`);
  return ['-c', SCRIPT, 'sh', confirmed === null ? 'list' : 'purge', dataDir, ...paths].map(quote).join(' ');
}

export function parseKeys(result: Result): Known<LeftoverKeys> {
  if (result.kind !== 'done') return unknown(describeFailure(result));
  const lines = [...new Set(result.stdout.split('\n'))];
  if (!lines.includes('end')) return unknown('the list of files is incomplete');
  const pathsOf = (kind: string): readonly string[] => valuesIn(lines, kind);
  return known({
    paths: pathsOf('secret'),
    external: pathsOf('external'),
    tokenFiles: pathsOf('token'),
    kubeconfigs: pathsOf('kubeconfig'),
  });
}
