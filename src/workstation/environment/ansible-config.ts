import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAnsibleCfg } from '#core/inventory/ansible-cfg.js';
import type { Logger } from '#core/messages/logger.js';
import { absolutePath, isFile, pathToRoot } from './paths.js';

export interface AnsibleSetting {
  readonly value: string;
  /** The value as an absolute path. */
  readonly path: string;
  /** Where it is set, for messages. */
  readonly source: string;
  /** False for a project's ansible.cfg, which may come from a checked-out pull request. */
  readonly isTrusted: boolean;
}

/** Looks up `ANSIBLE_KEY` in the environment, then `key` in a section of ansible.cfg (by default, `defaults`). */
export type AnsibleConfig = (key: string, section?: string) => AnsibleSetting | null;

/**
 * Reads the first ansible.cfg in Ansible's search order. In place of the current directory, it searches `starts` and
 * their parents within a repository.
 */
export function readAnsibleConfig(starts: readonly string[], logger: Logger): AnsibleConfig {
  const personalFiles = [absolutePath('~/.ansible.cfg'), '/etc/ansible/ansible.cfg'];
  const file = findConfigFile(starts, personalFiles, logger);
  const lookUp = parseAnsibleCfg(file === undefined ? '' : readFileSync(file, 'utf8'));
  return (key, section = 'defaults') => {
    const variable = `ANSIBLE_${key.toUpperCase()}`;
    const override = process.env[variable];
    if (override) return { value: override, path: absolutePath(override), source: variable, isTrusted: true };
    const value = lookUp(section, key)?.replace(/^(["'])(.*)\1$/, '$2');
    if (!value || file === undefined) return null;
    const path = absolutePath(value.replace(/^\$(?:HOME|\{HOME\})(?=\/)/, '~'), dirname(file));
    return { value, path, source: `${key} in ${file}`, isTrusted: personalFiles.includes(file) };
  };
}

function findConfigFile(
  starts: readonly string[],
  personalFiles: readonly string[],
  logger: Logger,
): string | undefined {
  // ANSIBLE_CONFIG names the file or its directory.
  const named = process.env.ANSIBLE_CONFIG ? absolutePath(process.env.ANSIBLE_CONFIG) : null;
  const namedFiles = named === null ? [] : [named, configIn(named)];
  const projectFiles = new Set(starts.flatMap((start) => [start, ...pathToRoot(start)]).map(configIn));
  for (const path of [...namedFiles, ...projectFiles, ...personalFiles]) {
    if (!isFile(path)) continue;
    // Like Ansible, skip a project's file that another user could have put there.
    const isUnsafe = path !== named && projectFiles.has(path) && isWorldWritable(dirname(path));
    if (!isUnsafe) return path;
    logger.warning(`The credentials in ${path} are ignored because its directory is world-writable.`);
  }
  return undefined;
}

function isWorldWritable(directory: string): boolean {
  return (statSync(directory).mode & 0o002) !== 0;
}

function configIn(directory: string): string {
  return join(directory, 'ansible.cfg');
}
