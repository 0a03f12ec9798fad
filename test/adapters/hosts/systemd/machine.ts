import type { PrepareStep } from '#adapters/hosts/runtime.js';
import { sha256 } from '#adapters/hosts/sha256.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { DIGEST_SCRIPT } from '#adapters/hosts/systemd/files.js';
import { INSPECT_SCRIPT, inspectMachine } from '#adapters/hosts/systemd/inspect.js';
import type { Machine } from '#adapters/hosts/systemd/machine.js';
import type { Host, Role } from '#core/fleet/fleet.js';

export const DATA = '/var/lib/rancher/k3s';
export const CONFIG = '/etc/rancher/k3s/config.yaml';
export const UNITS = { server: '/etc/systemd/system/k3s.service', agent: '/etc/systemd/system/k3s-agent.service' };

export const JOIN_URL = 'https://10.0.0.1:6443';

export const stepTo = (role: Role): PrepareStep => ({
  action: 'prepare-service',
  host: 'n4',
  why: '',
  role,
  like: 'n2',
  joinUrl: JOIN_URL,
  tlsSans: [],
});

export interface Setup {
  readonly flags?: string;
  /** Lines of the unit in front of ExecStart. */
  readonly lines?: string;
  readonly env?: string;
  readonly files?: Readonly<Record<string, string>>;
  /** By path. Other files have mode 600. */
  readonly modes?: Readonly<Record<string, string>>;
}

/** The host nNUMBER at 10.0.0.NUMBER, inspected over a connection that keeps files in memory. */
export function machineOf(
  number: number,
  role: Role,
  { flags = '', lines = '', env, files, modes }: Setup = {},
): Promise<Machine> {
  const path = UNITS[role];
  const entries: Record<string, string> = {
    user: 'root',
    systemd: '252',
    hostname: `n${number}`,
    addresses: `2: eth0    inet 10.0.0.${number}/24 scope global\n3: en${number}    inet 10.9.0.${number}/24 scope global\n`,
    [`unit ${path.split('/').at(-1)}`]: `ActiveState=active\nFragmentPath=${path}\n${env === undefined ? '' : `EnvironmentFiles=${path}.env`}`,
    [path]: `[Service]\n${lines}ExecStart=/usr/local/bin/k3s ${`${role} ${flags}`.trim()}\n`,
    [`${path}.env`]: env ?? '',
    [`${DATA}/server/token`]: 'server-token',
    ...files,
  };
  const connection: Connection = {
    send: () => Promise.reject(new Error('This host takes no uploads.')),
    async run(script, input) {
      if (script === DIGEST_SCRIPT) {
        const text = entries[input.trim()];
        return { kind: 'done', stdout: text === undefined ? 'absent\n' : `${sha256(text)}  -\n` };
      }
      if (script.includes('base64 -d')) {
        for (const [, text = '', name = ''] of input.matchAll(/^\d+ (\S+) (.*)$/gm)) {
          if (text === '-') delete entries[name];
          else entries[name] = atob(text.slice(1));
        }
      }
      const names = script.includes(INSPECT_SCRIPT)
        ? Object.keys(entries)
        : input.split('\n').filter((name) => name in entries);
      return {
        kind: 'done',
        stdout: names.map((name) => `${modes?.[name] ?? 600} =${btoa(entries[name] ?? '')} ${name}\n`).join(''),
      };
    },
  };
  return inspectMachine(connection, { name: `n${number}`, address: `10.0.0.${number}`, dataDir: DATA } as Host);
}
