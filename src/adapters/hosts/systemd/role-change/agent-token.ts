// Keeps the server token out of a new agent's configuration where the cluster has a separate agent token.
//
// Copying another agent does not ensure that. PyratLabs/ansible-role-k3s, for example, has one token file for both
// roles. If the only agent is promoted first, its file holds the server token by the time that the demoted server
// copies it.

import { parseToken } from '../../probes/token-digest.js';
import { rememberSecret } from '../../remote/redact-secrets.js';
import type { NamedFiles } from '../config/named-files.js';
import { valueOfFlag } from '../config/service-settings.js';
import { type K3sService, newSetting, type Setting } from '../config/settings-files.js';
import { assignment, editUnitVariables } from '../config/unit-variables.js';
import { readFiles } from '../files.js';
import type { Machine } from '../machine.js';

export interface Configuration {
  readonly service: K3sService;
  readonly referenced: NamedFiles;
}

interface Tokens {
  readonly server: string;
  readonly agent: string;
}

/** Replaces the server token in an agent's settings and token file. A server's configuration is returned unchanged. */
export async function withAgentToken(
  config: Configuration,
  machine: Machine,
  peer: Machine | null,
): Promise<Configuration> {
  // The collection's controller promotes an eligible host with the token file that its agent uses.
  if (config.service.role === 'server' || (machine.hasCollectionGuards && machine.host.eligible === true))
    return config;
  const isDemoted = machine.units.some(({ role }) => role === 'server');
  const tokens = (await readTokens(machine, isDemoted)) ?? (peer && (await readTokens(peer, false)));
  if (tokens === null || isSameToken(tokens.agent, tokens.server)) return config;
  return { service: replaceInSettings(config.service, tokens), referenced: replaceInFile(config, tokens, machine) };
}

/**
 * Reads both tokens from a host that is a server, or that `isDemoted` in this step. Null for any other host: a former
 * server keeps both files, which may be outdated. It is recognised by its CA, which its demotion has set aside.
 */
async function readTokens({ connection, dataDir }: Machine, isDemoted: boolean): Promise<Tokens | null> {
  const paths = ['token', 'agent-token', 'tls/server-ca.crt'].map((name) => `${dataDir}/server/${name}`);
  const files = await readFiles(connection, paths);
  const [server, agent, authority] = paths.map((path) => files.get(path)?.text.trim());
  if (!server || !agent || !(isDemoted || authority)) return null;
  for (const token of [server, agent]) rememberSecret('token', token);
  return { server, agent };
}

function isSameToken(one: string, other: string): boolean {
  return parseToken(one).password === parseToken(other).password;
}

function replaceInSettings(service: K3sService, { server, agent }: Tokens): K3sService {
  const isServerToken = ({ flag, values }: Setting): boolean =>
    flag === 'token' && isSameToken(values[0] ?? '', server);
  const files = service.files.map((file) => ({
    ...file,
    settings: file.settings.map((each) => (isServerToken(each) ? newSetting(file, 'token', agent, each) : each)),
  }));
  return editUnitVariables({ ...service, files }, (each) =>
    isServerToken(each) ? assignment('K3S_TOKEN', agent) : each.text,
  );
}

function replaceInFile({ service, referenced }: Configuration, tokens: Tokens, { dataDir }: Machine): NamedFiles {
  const { files, existing, secrets } = referenced;
  const file = [...files, ...existing].find(({ path }) => path === valueOfFlag(service, 'token-file'));
  if (file === undefined || !isSameToken(file.text ?? '', tokens.server)) return referenced;
  // A file that belongs to k3s or to another program stays, and the preflight check of the token warns.
  const isReplaceable = secrets.includes(file.path) && !file.path.startsWith(`${dataDir}/server/`);
  const isWrittenAnyway = files.includes(file);
  if (!isWrittenAnyway && !isReplaceable) return referenced;
  const replaced = { path: file.path, mode: '600', text: `${tokens.agent}\n` };
  return { ...referenced, files: [...files.filter(({ path }) => path !== file.path), replaced] };
}
