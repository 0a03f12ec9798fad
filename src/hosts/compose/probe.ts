import { asset } from '../../assets.js';
import type { Role } from '../../fleet/fleet.js';
import { type Known, known, SPLIT_FLAGS, unknown } from '../../state/observation.js';
import { ROLE_KEYS } from '../../state/taint.js';
import { quote } from '../../text/quoting.js';
import { bundlesIn, firstExpiryIn } from '../certificates.js';
import { nodeFactsFunction, parseNodeFacts } from '../node-facts.js';
import { firstLine } from '../output.js';
import { DATASTORE_PATHS, NODE_PASSWORD } from '../paths.js';
import { remoteScript } from '../remote-script.js';
import { type Container, DATA, ROLE_MOUNT } from './project.js';

const SETTING_FILTERS = remoteScript('hosts/compose/setting-filters.sh', {
  SPLIT_FLAGS: SPLIT_FLAGS.join('|'),
  ROLE_KEYS,
});
const DATASTORE_PROBE = remoteScript('hosts/compose/probe-datastore.sh', {
  DATA,
  MARKERS: Object.values(DATASTORE_PATHS).join(' '),
});

const CONTAINER_PROBE =
  SETTING_FILTERS + remoteScript('hosts/compose/probe-container.sh', { DATA, ROLE_MOUNT }) + DATASTORE_PROBE;

export interface ContainerProbe {
  readonly container: Container;
  /** Whether to read its arguments. */
  readonly readsDefinition: boolean;
  /** Whether to look for the datastore even if the container is stopped, which costs a Docker command for each path. */
  readonly readsDatastore: boolean;
}

/**
 * Prints each container's processes and datastore paths, and whether its entrypoint enforces the role file, in lines
 * prefixed with its role. An entrypoint is recognised by its content. `docker cp` also works on stopped containers and
 * their volumes. Only the start of each file is read.
 */
export function probeScript(probes: readonly ContainerProbe[]): string {
  const functions = SETTING_FILTERS + remoteScript('hosts/compose/probe.sh', { ROLE_MOUNT });
  return `${functions}${probes.flatMap(commandsOf).join('\n')}\n`;
}

function commandsOf({ container, readsDefinition, readsDatastore }: ContainerProbe): readonly string[] {
  const { id, role, entrypoint, state } = container;
  const commands: string[] = [];
  if (state === 'running') {
    const probe = quote(nodeFactsFunction() + CONTAINER_PROBE);
    commands.push(`docker exec ${id} /bin/sh -c ${probe} 2>&1 | sed 's/^/${role} /'`);
  } else {
    const markers = readsDatastore ? Object.values(DATASTORE_PATHS) : [];
    commands.push(...markers.map((marker) => `copied ${role} ${marker} ${id}:${DATA}/server/${marker}`));
    commands.push(`password ${role} ${id}:${NODE_PASSWORD}`);
  }
  if (readsDefinition) commands.push(`flags ${role} ${id}`);
  commands.push(`guards ${role} ${quote(`${id}:${entrypoint}`)}`);
  return commands;
}

/** Probes the datastore of a server that has no container, with `image`, or else with the image of `service`. */
export function volumeProbeScript(source: string, image: string | null, service: string): string {
  const select =
    image === null
      ? `${asset('hosts/compose/image.sh')}load_service "$project" ${quote(service)}`
      : `image=${quote(image)}`;
  const run = `docker run --rm --pull never --network none --user 0 --volume ${quote(`${source}:${DATA}:ro`)} --entrypoint /bin/sh "$image" -c ${quote(DATASTORE_PROBE)}`;
  // Docker would create a missing source. A directory may exist in Docker's virtual machine only, so it stays unknown.
  const exists = `${source.startsWith('/') ? 'ls -d' : 'docker volume inspect'} ${quote(source)} >/dev/null`;
  return `{\n${select}\n${exists} && ${run}; } 2>&1 | sed 's/^/volume /'\n`;
}

/** Parses the output of `probeScript` for one container. */
export function parseProbe(role: Role | 'volume', text: string) {
  const prefix = new RegExp(`^${role} (?:definition )?`);
  const lines = text.split('\n').flatMap((line) => (prefix.test(line) ? line.replace(prefix, '') : []));
  const has = (marker: string): Known<boolean> => {
    const copy = lines.find((line) => line.startsWith(`copy ${marker} `))?.slice(`copy ${marker} `.length);
    if (copy === undefined) {
      return lines.includes('end')
        ? known(lines.includes(`there ${marker}`))
        : unknown(firstLine(lines[0] ?? 'the container probe printed nothing'));
    }
    if (copy.startsWith(marker.split('/').at(-1) ?? '')) return known(true);
    return /could not find|no such/i.test(copy) ? known(false) : unknown(firstLine(copy));
  };
  const runs = lines.filter((line) => line.startsWith('runs '));
  const valuesOf = (key: string): readonly string[] =>
    lines.flatMap((line) => (line.startsWith(`${key} `) ? line.slice(key.length).trim() : []));
  const facts = lines.join('\n');
  const { trustedCa, serverCa, apiPort, time, uptimeSeconds } = parseNodeFacts(facts);
  // Linux reports a start time in hundredths of a second since boot.
  const ageSeconds = uptimeSeconds - Number(valuesOf('started')[0]) / 100;
  const k3s = runs.some((line) => line.includes('k3s'));
  return {
    trustedCa,
    serverCa,
    time,
    ...bundlesIn(facts),
    firstExpiry: k3s && role !== 'volume' ? firstExpiryIn(facts, { role, dataDir: DATA, ageSeconds }) : undefined,
    apiPort: apiPort ?? valuesOf('port').map(Number).at(-1),
    ageSeconds,
    /** The probe inside a running container ran to its end. */
    isComplete: lines.includes('end'),
    taints: lines.includes('end') && lines.includes('inspected') ? valuesOf('taint') : undefined,
    /** Empty if the container has none; undefined if it could not be read. */
    nodePassword: valuesOf('password')[0],
    regradeLevel: valuesOf('level')[0],
    /** The role file, as a running container reads it, lets a server start. */
    allowsServer: valuesOf('allows')[0] === 'server',
    enforcesRole: lines.includes('obeys'),
    isOwnEntrypoint: lines.includes('own'),
    splitFlag: SPLIT_FLAGS.find((flag) => lines.some((line) => line.startsWith('split ') && line.includes(flag))),
    k3s,
    // Tailscale starts after the guards have passed, so k3s is about to start.
    isStarting: runs.some((line) => line.includes('tailscale')),
    has,
  };
}

export type Probe = ReturnType<typeof parseProbe>;
