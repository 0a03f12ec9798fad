// Looks inside a host's k3s containers, for what Docker does not know: whether k3s runs or the guards hold it, whether
// there is a datastore, and what the entrypoint enforces.
//
// A running container is asked with `docker exec`, and a stopped one is read with `docker cp`. Each line of output
// starts with the container's role, as in `server runs k3s-server` or `server there db/etcd/member/wal`.

import { CRITICAL_FLAG_NAMES } from '#core/fleet/critical-flags.js';
import type { Role } from '#core/fleet/fleet.js';
import { type CaBundle, type Certificate, SPLIT_FLAGS, type SplitFlag } from '#core/state/observed/host.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import { ROLE_KEYS } from '#core/state/role-change/taints.js';
import { quote } from '#core/text/quoting.js';
import { DATASTORE_PATHS, NODE_PASSWORD } from '../data-directory/paths.js';
import { bundlesIn, firstExpiryIn } from '../probes/certificates.js';
import { nodeFactsFunction, parseNodeFacts } from '../probes/node-facts.js';
import { firstLine, valuesIn } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';
import { CONTAINER_DATA_DIR, type Container, loadServiceScript, ROLE_MOUNT } from './project.js';

const SETTING_FILTERS = remoteScript('adapters/hosts/compose/setting-filters.sh', {
  SPLIT_FLAGS: SPLIT_FLAGS.join('|'),
  CRITICAL_FLAGS: CRITICAL_FLAG_NAMES.join('|'),
  ROLE_KEYS,
});
const DATASTORE_PROBE = remoteScript('adapters/hosts/compose/probe-datastore.sh', {
  DATA: CONTAINER_DATA_DIR,
  MARKERS: Object.values(DATASTORE_PATHS).join(' '),
});

const CONTAINER_PROBE =
  SETTING_FILTERS +
  remoteScript('adapters/hosts/compose/probe-container.sh', { DATA: CONTAINER_DATA_DIR, ROLE_MOUNT }) +
  DATASTORE_PROBE;

interface ContainerProbe {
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
  const functions = SETTING_FILTERS + remoteScript('adapters/hosts/compose/probe.sh', { ROLE_MOUNT });
  return `${functions}${probes.flatMap(buildProbeCommands).join('\n')}\n`;
}

function buildProbeCommands({ container, readsDefinition, readsDatastore }: ContainerProbe): readonly string[] {
  const { id, role, entrypoint, state } = container;
  const commands: string[] = [];
  if (state === 'running') {
    const probe = quote(nodeFactsFunction() + CONTAINER_PROBE);
    commands.push(`docker exec ${id} /bin/sh -c ${probe} 2>&1 | sed 's/^/${role} /'`);
  } else {
    const markers = readsDatastore ? Object.values(DATASTORE_PATHS) : [];
    commands.push(...markers.map((marker) => `copied ${role} ${marker} ${id}:${CONTAINER_DATA_DIR}/server/${marker}`));
    commands.push(`password ${role} ${id}:${NODE_PASSWORD}`);
  }
  if (readsDefinition) commands.push(`flags ${role} ${id}`);
  commands.push(`guards ${role} ${quote(`${id}:${entrypoint}`)}`);
  return commands;
}

/** Probes the datastore of a server that has no container, with `image`, or else with the image of `service`. */
export function volumeProbeScript(source: string, image: string | null, service: string): string {
  const select = image === null ? loadServiceScript(service) : `image=${quote(image)}\n`;
  const run = `docker run --rm --pull never --network none --user 0 --volume ${quote(`${source}:${CONTAINER_DATA_DIR}:ro`)} --entrypoint /bin/sh "$image" -c ${quote(DATASTORE_PROBE)}`;
  // Docker would create a missing source. A directory may exist in Docker's virtual machine only, so it stays unknown.
  const exists = `${source.startsWith('/') ? 'ls -d' : 'docker volume inspect'} ${quote(source)} >/dev/null`;
  return `{\n${select}${exists} && ${run}; } 2>&1 | sed 's/^/volume /'\n`;
}

/** What the probe has found in one container, or in the server's volume. */
export interface Probe {
  // The first eight fields have the same meaning as in `ReachedHost`.
  readonly trustedCa: string | undefined;
  readonly serverCa: string | undefined;
  readonly hasAgentToken: boolean | undefined;
  readonly trustedBundle?: CaBundle | undefined;
  readonly serverBundle?: CaBundle | undefined;
  readonly firstExpiry: Certificate | undefined;
  readonly time: number | undefined;
  readonly apiPort: number | undefined;
  /** The age of the container's main process. NaN if it is not known. */
  readonly ageSeconds: number;
  /** The probe inside a running container ran to its end. */
  readonly isComplete: boolean;
  /** The role taints. Undefined unless both the container's arguments and its configuration were read. */
  readonly taints: readonly string[] | undefined;
  /** Empty if the container has none; undefined if it could not be read. */
  readonly nodePassword: string | undefined;
  /** The first line of the collection's file `REGRADE_LEVEL`, if that exists. */
  readonly regradeLevel: string | undefined;
  /** The role file, as a running container reads it, lets a server start. */
  readonly allowsServer: boolean;
  /** The running container finds no role file. */
  readonly lacksRoleFile: boolean;
  /** The entrypoint has guards, be they fleet-role's or the collection's. */
  readonly enforcesRole: boolean;
  readonly isOwnEntrypoint: boolean;
  readonly lacksEntrypoint: boolean;
  /** The critical flags in the text of any other entrypoint with guards, as arguments. */
  readonly entrypointWords: readonly string[];
  /** The running container has a k3s configuration file. */
  readonly hasConfigFile: boolean;
  readonly splitFlag: SplitFlag | undefined;
  /** A k3s process runs. */
  readonly k3s: boolean;
  /** Tailscale runs. It starts after the guards have passed, so k3s is about to start. */
  readonly isStarting: boolean;
  /** Whether one of `DATASTORE_PATHS` exists. */
  readonly has: (path: string) => Known<boolean>;
}

/** Parses the output of `probeScript` for one container, or that of `volumeProbeScript`. */
export function parseProbe(role: Role | 'volume', text: string): Probe {
  const prefix = new RegExp(`^${role} (?:definition )?`);
  const lines = text.split('\n').flatMap((line) => (prefix.test(line) ? line.replace(prefix, '') : []));
  const processes = lines.filter((line) => line.startsWith('runs '));
  const valuesOf = (key: string): readonly string[] => valuesIn(lines, key).map((value) => value.trim());
  const facts = lines.join('\n');
  const { trustedCa, serverCa, hasAgentToken, apiPort, time, uptimeSeconds } = parseNodeFacts(facts);
  // Linux reports a start time in hundredths of a second since boot.
  const ageSeconds = uptimeSeconds - Number(valuesOf('started')[0]) / 100;
  const k3s = processes.some((line) => line.includes('k3s'));
  const isComplete = lines.includes('end');
  return {
    trustedCa,
    serverCa,
    hasAgentToken,
    time,
    ...bundlesIn(facts),
    firstExpiry:
      k3s && role !== 'volume' ? firstExpiryIn(facts, { role, dataDir: CONTAINER_DATA_DIR, ageSeconds }) : undefined,
    apiPort: apiPort ?? valuesOf('port').map(Number).at(-1),
    ageSeconds,
    isComplete,
    taints: isComplete && lines.includes('inspected') ? valuesOf('taint') : undefined,
    nodePassword: valuesOf('password')[0],
    regradeLevel: valuesOf('level')[0],
    allowsServer: valuesOf('allows')[0] === 'server',
    lacksRoleFile: lines.includes('unassigned'),
    enforcesRole: lines.includes('obeys'),
    isOwnEntrypoint: lines.includes('own'),
    lacksEntrypoint: lines.includes('missing'),
    entrypointWords: valuesOf('critical').flatMap((each) => each.split(/ +/)),
    hasConfigFile: lines.includes('configured'),
    splitFlag: SPLIT_FLAGS.find((flag) => lines.some((line) => line.startsWith('split ') && line.includes(flag))),
    k3s,
    isStarting: processes.some((line) => line.includes('tailscale')),
    has: (path) => hasDatastorePath(lines, path),
  };
}

function hasDatastorePath(lines: readonly string[], path: string): Known<boolean> {
  const [copyOutput] = valuesIn(lines, `copy ${path}`);
  if (copyOutput === undefined) {
    // The probe ran inside a container, and has listed the paths that exist.
    if (lines.includes('end')) return known(lines.includes(`there ${path}`));
    return unknown(firstLine(lines[0] ?? 'the container probe printed nothing'));
  }
  // `docker cp` has printed either an error, or a tar archive, which starts with the name of the file.
  if (copyOutput.startsWith(path.split('/').at(-1) ?? '')) return known(true);
  return /could not find|no such/i.test(copyOutput) ? known(false) : unknown(firstLine(copyOutput));
}
