import { cp, mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { tryCommand } from './command.js';
import type { ActionEvent } from './events.js';
import { runLoopbackOnly } from './loopback-only.js';
import { RUNNER_NODE } from './runner-node.js';
import { temporaryFolder } from './temporary.js';
import type { UnreachableFleet } from './unreachable-fleet.js';
import { ROOT } from './workstation.js';

export interface ActOptions {
  /** A clone that contains the workflow. */
  readonly checkout: string;
  /** The `uses:` value that stands for this project's action.yml and dist/. */
  readonly action: string;
  readonly origin: Pick<UnreachableFleet, 'git' | 'github'>;
  readonly sshServers: readonly { readonly host: string; readonly port: number }[];
  readonly privateKey: string;
  readonly knownHosts: string;
  /** Further secrets, by name. */
  readonly secrets?: ReadonlyMap<string, string>;
  /** A directory with further programs of the runner. */
  readonly programs?: string | undefined;
  readonly token?: string;
  readonly inputs?: Readonly<Record<string, string>>;
}

/** Runs a repository's workflows under act, which can reach only the given servers. */
export async function runAct(event: ActionEvent, options: ActOptions): Promise<{ code: number | null; log: string }> {
  const { origin, privateKey, token = 'full-token', inputs, secrets = new Map(), programs } = options;
  const directory = await temporaryFolder('act');
  const environment = [
    `PATH=${[programs ?? [], dirname(RUNNER_NODE), process.env.PATH].flat().join(':')}`,
    `HOME=${join(directory, 'home')}`,
    `DOCKER_HOST=unix://${join(directory, 'no-docker.sock')}`,
    'ACT_DISABLE_VERSION_CHECK=1',
    `FLEET_SSH_KEY=${privateKey}`,
  ];
  const flags = [
    `--eventpath=${join(directory, 'event.json')}`,
    '--platform=ubuntu-latest=-self-hosted',
    '--platform=self-hosted=-self-hosted',
    '--platform=fleet-host=-self-hosted',
    `--local-repository=${options.action}=${join(directory, 'action')}`,
    '--defaultbranch=main',
    '--action-offline-mode',
    '--no-cache-server',
    '--cache-server-addr=127.0.0.1',
    '--artifact-server-addr=127.0.0.1',
    '--container-daemon-socket=-',
    `--env=GITHUB_SERVER_URL=${origin.git.url}`,
    `--env=GITHUB_API_URL=${origin.github.url}`,
    `--env=GITHUB_GRAPHQL_URL=${origin.github.url}`,
    '--env=GITHUB_REPOSITORY=octo/fleet',
    `--env=GITHUB_REF=${event.ref}`,
    `--env=SHA_REF=${event.sha}`,
    `--secret=GITHUB_TOKEN=${token}`,
    '--secret=FLEET_SSH_KEY',
    ...[...secrets].map(([name, value]) => `--secret=${name}=${value}`),
    `--var=FLEET_KNOWN_HOSTS=${options.knownHosts}`,
  ];
  const servers = [
    ...[origin.git, origin.github].map(({ url }) => ({ host: '127.0.0.1', port: Number(new URL(url).port) })),
    ...options.sshServers,
  ];
  try {
    await mkdir(join(directory, 'home'));
    await writeFile(join(directory, 'event.json'), JSON.stringify({ ...event.payload, inputs }));
    for (const name of ['action.yml', 'dist'])
      await cp(join(ROOT, name), join(directory, 'action', name), { recursive: true });
    const commandLine = ['env', '-i', ...environment, 'act', event.name, ...flags];
    // Whatever its flags say, act opens a socket to a public address to find its own IP address.
    const { code, stdout, stderr } = await runLoopbackOnly(servers, commandLine, {
      cwd: options.checkout,
      timeout: 900_000,
    });
    const log = stdout + stderr;
    expect(origin.github.violations).toEqual([]);
    for (const secret of [...privateKey.trim().split('\n').slice(1, -2), ...secrets.values()]) {
      expect(log).not.toContain(secret);
      expect(await tryCommand('grep', ['-rlFe', secret, join(directory, 'home')])).toMatchObject({ code: 1 });
    }
    return { code, log };
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
