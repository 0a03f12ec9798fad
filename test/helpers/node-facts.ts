import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { nodeFactsFunction } from '#adapters/hosts/probes/node-facts.js';
import { command } from './command.js';
import { WITH_SHA256SUM } from './platform.js';
import { temporaryFolder } from './temporary.js';

/** The output of node-facts.sh for a data directory with these files, without this machine's uptime. */
export async function factsFor(
  files: Readonly<Record<string, string>>,
  [shell = 'sh', ...options]: readonly string[] = [],
): Promise<string> {
  const folder = await temporaryFolder('facts');
  const dataDir = `${folder}/data directory`;
  try {
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(`${dataDir}/${path}`), { recursive: true });
      await writeFile(`${dataDir}/${path}`, text);
    }
    const script = `set -eu; ${WITH_SHA256SUM}${nodeFactsFunction()}K3S_KUBECONFIG_OUTPUT=$0/k3s.yaml; node_facts "$0"`;
    return (await command(shell, [...options, '-c', script, dataDir])).replace(/^uptime .*\n/m, '');
  } finally {
    await rm(folder, { recursive: true });
  }
}
