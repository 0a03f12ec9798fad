import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Logger } from '../log.js';
import { absolutePath, pathToRoot } from './paths.js';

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
  const chosen = process.env.ANSIBLE_CONFIG ? [absolutePath(process.env.ANSIBLE_CONFIG)] : [];
  const project = new Set(starts.flatMap((start) => [start, ...pathToRoot(start)]).map(configIn));
  const personal = [absolutePath('~/.ansible.cfg'), '/etc/ansible/ansible.cfg'];
  const file = [...chosen, ...chosen.map(configIn), ...project, ...personal].find((path) => {
    if (!isFile(path)) return false;
    if (chosen.includes(path) || !project.has(path) || (statSync(dirname(path)).mode & 0o002) === 0) return true;
    logger.warning(`The credentials in ${path} are ignored because its directory is world-writable.`);
    return false;
  });
  const values = parseConfig(file === undefined ? '' : readFileSync(file, 'utf8'));
  return (key, section = 'defaults') => {
    const variable = `ANSIBLE_${key.toUpperCase()}`;
    const override = process.env[variable];
    if (override) return { value: override, path: absolutePath(override), source: variable, isTrusted: true };
    const value = values.get(`${section}.${key}`);
    if (!value || file === undefined) return null;
    const path = absolutePath(value.replace(/^\$(?:HOME|\{HOME\})(?=\/)/, '~'), dirname(file));
    return { value, path, source: `${key} in ${file}`, isTrusted: personal.includes(file) };
  };
}

function configIn(directory: string): string {
  return join(directory, 'ansible.cfg');
}

export function isFile(path: string): boolean {
  return existsSync(path) && statSync(path).isFile();
}

/** Values by `section.key`. As in Ansible, only `;` starts a comment after a value. */
function parseConfig(text: string): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  let section = '';
  for (const line of text.split(/\r?\n/)) {
    section = /^\s*\[([^\]]+)\]/.exec(line)?.[1] ?? section;
    const [, key, value = ''] = /^\s*(\w+)\s*[=:](.*)$/.exec(line.replace(/\s;.*/, '')) ?? [];
    if (key !== undefined) values.set(`${section}.${key.toLowerCase()}`, value.trim().replace(/^(["'])(.*)\1$/, '$2'));
  }
  return values;
}
