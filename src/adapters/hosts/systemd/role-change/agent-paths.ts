// Keeps the paths in an agent's configuration from selecting the files of a host that copies it.
//
// Agents run other people's jobs, and a demoted server still has the cluster's keys. With `EnvironmentFile=/etc/shadow`
// or `--token-file DATA_DIR/server/token` in the agent's unit, a plain copy would overwrite the server's file or make
// k3s use it. A path that only the agent names is therefore compared by digest, and written only if it is free.

import { posix } from 'node:path';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { ConfigError } from '../../remote/command.js';
import { maskTrailingText } from '../../remote/redact-secrets.js';
import { sha256 } from '../../sha256.js';
import { filesOf } from '../config/service-settings.js';
import type { K3sService, SettingsFile, TextFile } from '../config/settings-files.js';
import { digestOfFile } from '../files.js';
import { CONFIG_DIRECTORY, type Machine } from '../machine.js';

type Kind = SettingsFile['kind'];

/** Where the provisioning tools keep each kind of file. `UNIT` is the unit's name without `.service`. */
const USUAL_PATHS: Readonly<Record<Kind, string>> = {
  command: /\/(?:etc|(?:usr\/(?:local\/)?)?lib)\/systemd\/system\/UNIT\.service(?:\.d\/[^/]+\.conf)?/.source,
  environment:
    /\/etc\/(?:default|sysconfig)\/UNIT|\/(?:etc|(?:usr\/(?:local\/)?)?lib)\/systemd\/system\/UNIT\.service\.(?:env|secrets)/
      .source,
  config: /\/etc\/rancher\/k3s\/(?:config|agent)\.yaml(?:\.d\/[^/]+\.ya?ml)?/.source,
};
/** How a message refers to the setting that names each kind of file. */
const SOURCES: Readonly<Record<Kind, string>> = {
  command: 'The unit',
  environment: 'EnvironmentFile',
  config: 'config',
};

interface Admission {
  /** What the host has at the path: nothing, the agent's content, or a resolver configuration of its own. */
  readonly state: 'free' | 'same' | 'own';
  readonly warnings: readonly ConfigProblem[];
}

/**
 * Checks a path that only `agent` names. `texts` are the contents that it stands for, and none if the agent lacks the
 * file. Throws a ConfigError if the host has anything else there.
 */
export async function admitAgentFile(
  { connection, host }: Machine,
  agent: Machine,
  { source, path }: { readonly source: string; readonly path: string },
  texts: readonly string[],
): Promise<Admission> {
  const digest = await digestOfFile(connection, path);
  const naming = `${source} on ${agent.host.name} names ${maskTrailingText(path)}`;
  if (digest === null) {
    // A new file in k3s's own directory affects no other program. YAML is the exception, because k3s reads some of
    // those files without a flag.
    const isHarmless = posix.dirname(path) === CONFIG_DIRECTORY && !path.trim().endsWith('.yaml');
    if (texts.length === 0 || isHarmless) return { state: 'free', warnings: [] };
    const evidence = `${naming}, so that file would be copied to ${host.name}.`;
    const fix = `Check that your provisioning put it on ${agent.host.name}.`;
    return { state: 'free', warnings: [{ reason: 'agent-path', severity: 'warning', evidence, fix }] };
  }
  if (texts.map(sha256).includes(digest)) return { state: 'same', warnings: [] };
  if (source === 'resolv-conf' && posix.basename(path).includes('resolv')) return { state: 'own', warnings: [] };
  throw new ConfigError(
    configFailure(
      'agent-path',
      `${naming}. ${host.name} has a different file there, which an agent's configuration may neither use nor replace.`,
      `Remove the setting from ${agent.host.name}. If it is intended, make the file the same on both hosts.`,
    ),
  );
}

/** Checks the unit, drop-ins, environment files and configuration files of a service that was derived from `agent`. */
export async function admitServiceFiles(
  service: K3sService,
  machine: Machine,
  agent: Machine,
): Promise<{ readonly files: readonly TextFile[]; readonly problems: readonly ConfigProblem[] }> {
  const own = machine.units.flatMap(listServicePaths);
  const name = /^(k3s[\w-]*)\.service$/.exec(service.unit)?.[1] ?? 'k3s';
  const problems: ConfigProblem[] = [];
  let files = filesOf(service);
  for (const { kind, path } of listServicePaths(service)) {
    const isUsual = new RegExp(`^(?:${USUAL_PATHS[kind].replaceAll('UNIT', name)})$`).test(path);
    if (isUsual || own.some((each) => each.kind === kind && each.path === path)) continue;
    // The host may have the derived version from an interrupted run, or the agent's version from a provisioning tool.
    const versions = [...files, agent.files.get(path)].filter((file) => file?.path === path);
    const texts = versions.flatMap((file) => file?.text ?? []);
    const { state, warnings } = await admitAgentFile(machine, agent, { source: SOURCES[kind], path }, texts);
    problems.push(...warnings);
    if (state !== 'free') files = files.filter((file) => file.path !== path);
  }
  return { files, problems };
}

function listServicePaths({ files, others }: K3sService): readonly Pick<SettingsFile, 'kind' | 'path'>[] {
  return [...files, ...others.map(({ path }) => ({ kind: 'command', path }) as const)];
}
