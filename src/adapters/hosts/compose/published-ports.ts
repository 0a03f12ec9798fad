// On Compose's bridge network, the collection's server publishes its API port on the host, and its agent publishes
// nothing. An agent can therefore run beside something that has that port, such as a k3d cluster, until its promotion.

import type { Role } from '#core/fleet/fleet.js';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { quoteWords } from '#core/text/quoting.js';
import { run } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { ConnectedHost } from '../runtime.js';
import { listContainers, loadServiceScript, type Project, projectPreamble } from './project.js';

/** An entry of `ports` in the output of `docker compose config`. */
interface PublishedPort {
  readonly published?: string | number;
  readonly host_ip?: string;
  readonly protocol?: string;
}

const ANY_ADDRESS = ['', '*', '0.0.0.0', '::', '[::]'];
/** Docker prints `0.0.0.0:6443-6444->6443-6444/tcp`, ss prints `*:6443`, and the netstat of macOS prints `*.6443`. */
const BINDING = / (\S*)[:.](\d+)(?:-(\d+))?(?:->[\d-]+\/tcp|$)/g;

/** Finds what would keep the container of this role from publishing its TCP ports. */
export async function checkPublishedPorts(
  { host, connection }: ConnectedHost,
  project: Project,
  role: Role,
): Promise<readonly ConfigProblem[]> {
  const definition = project.definitions[role];
  if (!definition?.publishesPorts) return [];
  const preamble = projectPreamble(host) + loadServiceScript(definition.service);
  const script = preamble + remoteScript('adapters/hosts/compose/published-ports.sh');
  const [json = '', ...users] = (await run(connection, script)).split('\n');
  const ports: readonly PublishedPort[] = JSON.parse(/\[.*]/.exec(json)?.[0] ?? '[]');
  return ports.flatMap((port) => {
    // Containers are listed first. The node's own containers stop before the new one starts.
    const [user] = users.find((line) => usesPort(line, port))?.split(' ') ?? [];
    if (user === undefined || listContainers(project).some(({ name }) => name === user)) return [];
    const holder = user === '-' ? 'another program' : `the container ${user}`;
    const evidence = `The ${role} on ${host.name} publishes port ${port.published}, but ${holder} has that port.`;
    const find = user === '-' ? ` ${quoteWords('sudo', 'lsof', `-i:${port.published}`)} there names it.` : '';
    return configFailure('port-taken', evidence + find, 'Stop it, or give it another port.');
  });
}

function usesPort(line: string, { published, host_ip: wanted = '', protocol = 'tcp' }: PublishedPort): boolean {
  return [...line.matchAll(BINDING)].some(([, address = '', first, last = first]) => {
    const overlaps = address === wanted || ANY_ADDRESS.includes(address) || ANY_ADDRESS.includes(wanted);
    return protocol === 'tcp' && overlaps && Number(first) <= Number(published) && Number(published) <= Number(last);
  });
}
