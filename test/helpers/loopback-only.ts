import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rm } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { type CommandOptions, type CommandResult, tryCommand } from './command.js';
import { temporaryFolder } from './temporary.js';

interface TcpAddress {
  readonly host: string;
  readonly port: number;
}
interface UnixAddress {
  readonly path: string;
}
interface Route {
  readonly tcp: TcpAddress;
  readonly unix: UnixAddress;
}

/**
 * Runs a command in a network namespace from which only the given loopback servers can be reached, through Unix sockets.
 * Needs root.
 */
export async function runLoopbackOnly(
  servers: readonly TcpAddress[],
  commandLine: readonly string[],
  options: CommandOptions,
): Promise<CommandResult> {
  const directory = await temporaryFolder('relay');
  const routes = servers.map((tcp, index): Route => ({ tcp, unix: { path: join(directory, `${index}.sock`) } }));
  const relays = await Promise.all(routes.map(({ unix, tcp }) => relay(unix, tcp)));
  const loader = new URL('../../scripts/typescript.mjs', import.meta.url).href;
  const inner = [process.execPath, '--import', loader, fileURLToPath(import.meta.url), JSON.stringify(routes)];
  try {
    return await tryCommand(
      'unshare',
      ['--net', '--pid', '--mount-proc', '--kill-child', ...inner, ...commandLine],
      options,
    );
  } finally {
    for (const server of relays) server.close();
    await rm(directory, { recursive: true, force: true });
  }
}

async function relay(from: TcpAddress | UnixAddress, to: TcpAddress | UnixAddress): Promise<Server> {
  const server = createServer((client) => pipeline(client, connect(to), client, () => {})).listen(from);
  await once(server, 'listening');
  return server;
}

// The half that runs inside the namespace.
if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [routes = '[]', program = '', ...args] = process.argv.slice(2);
  execFileSync('busybox', ['ip', 'link', 'set', 'lo', 'up']);
  for (const host of new Set((JSON.parse(routes) as Route[]).map(({ tcp }) => tcp.host))) {
    // The hosts of a test fleet keep their addresses.
    if (!host.startsWith('127.')) execFileSync('busybox', ['ip', 'address', 'add', `${host}/32`, 'dev', 'lo']);
  }
  await Promise.all((JSON.parse(routes) as Route[]).map(({ tcp, unix }) => relay(tcp, unix)));
  const [code] = await once(spawn(program, args, { stdio: 'inherit' }), 'exit');
  process.exit(code ?? 1);
}
