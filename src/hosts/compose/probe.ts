import type { Role } from '../../fleet/fleet.js';
import { type Known, known, SPLIT_FLAGS, unknown } from '../../state/observation.js';
import { ROLE_KEYS } from '../../state/taint.js';
import { nodeFactsFunction, parseNodeFacts } from '../node-facts.js';
import { firstLine } from '../output.js';
import { NODE_PASSWORD, quote, REGRADE_LEVEL } from '../remote-command.js';
import { type Container, DATA, ROLE_MOUNT } from './project.js';

/** The paths, relative to the server directory, that show the state of the datastore. */
export const DATASTORE_PATHS = { etcd: 'db/etcd/member/wal', sqlite: 'db/state.db', tombstone: 'db/etcd/tombstone' };

/** Prints only the arguments or config.yaml lines that enable one of `SPLIT_FLAGS`. Others may hold a token. */
const FIND_SPLIT_FLAGS = `grep -E '^(--|.?)(${SPLIT_FLAGS.join('|')})(=true|.?: *.?(true|True|yes).*)?$' | sed 's/^/split /'`;

/** Prints only the role's taints. Their effect distinguishes them from labels. */
const FIND_TAINTS = `sed 's/#.*//' | grep -oE '${ROLE_KEYS}(=[A-Za-z0-9._-]*)?:(NoSchedule|PreferNoSchedule|NoExecute)' | sed 's/^/taint /'`;

const FIND_PORT = `sed -nE 's/^(--|.?)https-listen-port[^0-9]+([0-9]+).*/port \\2/p'`;
const DATASTORE_PROBE = `cd ${DATA}/server 2>/dev/null && for marker in ${Object.values(DATASTORE_PATHS).join(' ')}; do
  [ ! -e "$marker" ] || echo "there $marker"
done
echo end`;

/** Runs in a container. Prints the names of PID 1 and its children, and the datastore paths that exist. */
const CONTAINER_PROBE = `for process in /proc/[0-9]*; do
  read -r line 2>/dev/null <"$process/stat" || continue
  name=\${line#*(}
  set -- \${line##*) }
  case \${process#/proc/}:$2 in 1:* | *:1) echo "runs \${name%)*}" ;; esac
done
config() { grep -hs '' /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.y*ml; }
config | ${FIND_SPLIT_FLAGS}
config | ${FIND_TAINTS}
config | ${FIND_PORT}
node_facts ${DATA}
sed 's/.*) //' /proc/1/stat | cut -d ' ' -f 20 | sed 's/^/started /'
if [ -e ${NODE_PASSWORD} ]; then password=$(cat ${NODE_PASSWORD}) && echo "password $password"; else echo 'password '; fi
[ ! -f ${DATA}/${REGRADE_LEVEL} ] || echo "level $(head -n 1 ${DATA}/${REGRADE_LEVEL})"
if [ -f ${ROLE_MOUNT}/role ]; then echo "allows $(cat ${ROLE_MOUNT}/role)"; else echo 'allows server'; fi
${DATASTORE_PROBE}`;

/**
 * Prints each container's processes and datastore paths, and whether its entrypoint enforces the role file, in lines
 * prefixed with its role. An entrypoint is recognised by its content. `docker cp` also works on stopped containers and
 * their volumes. Only the start of each file is read.
 */
export function probeScript(containers: readonly Container[]): string {
  const scriptFor = ({ id, role, entrypoint, state }: Container): string => {
    const probe =
      state === 'running'
        ? `docker exec ${id} /bin/sh -c ${quote(nodeFactsFunction() + CONTAINER_PROBE)} 2>&1 | sed 's/^/${role} /'`
        : Object.values(DATASTORE_PATHS)
            .map((marker) => `copied ${role} ${marker} ${id}:${DATA}/server/${marker}`)
            .concat(`password ${role} ${id}:${NODE_PASSWORD}`)
            .join('\n');
    const flags = `args=$(docker inspect --format '{{range .Args}}{{println .}}{{end}}' ${id}) &&
{ args | ${FIND_SPLIT_FLAGS}; args | ${FIND_TAINTS}; args | ${FIND_PORT}; echo inspected; } | sed 's/^/${role} /'\n`;
    return `${probe}\n${flags}guards ${role} ${quote(`${id}:${entrypoint}`)}`;
  };
  return `copied() { printf '%s copy %s %s\\n' "$1" "$2" "$(docker cp "$3" - 2>&1 | head -c 300 | tr '\\000\\n' '  ')"; }
args() { printf '%s\\n' "$args"; }
password() {
  value=$(docker cp "$2" - 2>/dev/null | tar -xOf - 2>/dev/null)
  if [ -n "$value" ] || docker cp "$2" - 2>&1 >/dev/null | grep -qiE 'could not find|no such container:path'; then echo "$1 password $value"; fi
}
guards() {
  case $(docker cp "$2" - 2>/dev/null | head -c 200000 | tr -d '\\000') in
    *'# fleet-role-guards '*) echo "$1 obeys"; echo "$1 own" ;;
    *'# fleet-role-guards'* | *${ROLE_MOUNT}*tombstone* | *tombstone*${ROLE_MOUNT}*) echo "$1 obeys" ;;
  esac
}
${containers.map(scriptFor).join('\n')}
`;
}

/** Probes the datastore of a server that has no container, through a temporary container of `image`. */
export function volumeProbeScript(source: string, image: string): string {
  const run = `docker run --rm --network none --user 0 --volume ${quote(`${source}:${DATA}:ro`)} --entrypoint /bin/sh ${image} -c ${quote(DATASTORE_PROBE)}`;
  // Docker would create a missing source. A directory may exist in Docker's virtual machine only, so it stays unknown.
  const exists = `${source.startsWith('/') ? 'ls -d' : 'docker volume inspect'} ${quote(source)} >/dev/null`;
  return `{ ${exists} && ${run}; } 2>&1 | sed 's/^/volume /'\n`;
}

/** Parses the output of `probeScript` for one container. */
export function parseProbe(role: Role | 'volume', text: string) {
  const lines = text.split('\n').flatMap((line) => (line.startsWith(`${role} `) ? [line.slice(role.length + 1)] : []));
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
  const { trustedCa, serverCa, apiPort, uptimeSeconds } = parseNodeFacts(lines.join('\n'));
  return {
    trustedCa,
    serverCa,
    apiPort: apiPort ?? valuesOf('port').map(Number).at(-1),
    // Linux reports a start time in hundredths of a second since boot.
    ageSeconds: uptimeSeconds - Number(valuesOf('started')[0]) / 100,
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
    k3s: runs.some((line) => line.includes('k3s')),
    // Tailscale starts after the guards have passed, so k3s is about to start.
    isStarting: runs.some((line) => line.includes('tailscale')),
    has,
  };
}

export type Probe = ReturnType<typeof parseProbe>;
