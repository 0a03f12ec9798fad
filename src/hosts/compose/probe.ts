import type { Role } from '../../fleet/fleet.js';
import { type Known, known, SPLIT_FLAGS, unknown } from '../../plan/observation.js';
import { firstLine } from '../output.js';
import { quote } from '../scripts.js';
import { type Container, DATA, ROLE_MOUNT } from './project.js';

/** What says what a server would start from, below the server's directory, and the word for it. */
export const TRACES = { etcd: 'db/etcd/member/wal', sqlite: 'db/state.db', tombstone: 'db/etcd/tombstone' };

/** Prints the arguments or config.yaml lines that turn on one of `SPLIT_FLAGS`, and nothing else: both may hold a token. */
const FIND_SPLIT_FLAGS = `grep -E '^(--|.?)(${SPLIT_FLAGS.join('|')})(=true|.?: *.?(true|True|yes).*)?$' | sed 's/^/split /'`;

/** Run in a container: the programs that its first process has started, that one included, and the traces. */
const INSIDE = `for process in /proc/[0-9]*; do
  read -r line 2>/dev/null <"$process/stat" || continue
  name=\${line#*(}
  set -- \${line##*) }
  case \${process#/proc/}:$2 in 1:* | *:1) echo "runs \${name%)*}" ;; esac
done
cat /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.y*ml 2>/dev/null | ${FIND_SPLIT_FLAGS}
cd ${DATA}/server 2>/dev/null && for trace in ${Object.values(TRACES).join(' ')}; do
  [ ! -e "$trace" ] || echo "there $trace"
done
echo end`;

/**
 * Tells of each container, in lines that begin with its role, what runs in it, what lies there, and whether its
 * entrypoint obeys the role directory: known by what it reads, not by whose it is. Docker copies from a container that is
 * stopped as well, its volumes included; only the beginning of each file is read.
 */
export function insideScript(containers: readonly Container[]): string {
  const about = ({ id, role, entrypoint, state }: Container): string => {
    const inside =
      state === 'running'
        ? `docker exec ${id} /bin/sh -c ${quote(INSIDE)} 2>&1 | sed 's/^/${role} /'`
        : Object.values(TRACES)
            .map((trace) => `copied ${role} ${trace} ${id}:${DATA}/server/${trace}`)
            .join('\n');
    const flags = `docker inspect --format '{{range .Args}}{{println .}}{{end}}' ${id} | ${FIND_SPLIT_FLAGS} | sed 's/^/server /'\n`;
    return `${inside}\n${role === 'server' ? flags : ''}guards ${role} ${quote(`${id}:${entrypoint}`)}`;
  };
  return `copied() { printf '%s copy %s %s\\n' "$1" "$2" "$(docker cp "$3" - 2>&1 | head -c 300 | tr '\\000\\n' '  ')"; }
guards() {
  case $(docker cp "$2" - 2>/dev/null | head -c 200000 | tr -d '\\000') in
    *'# fleet-role-guards '*) echo "$1 obeys"; echo "$1 own" ;;
    *'# fleet-role-guards'* | *${ROLE_MOUNT}*tombstone* | *tombstone*${ROLE_MOUNT}*) echo "$1 obeys" ;;
  esac
}
${containers.map(about).join('\n')}
`;
}

/** What `insideScript` said of one container. */
export function readInside(role: Role, text: string) {
  const lines = text.split('\n').flatMap((line) => (line.startsWith(`${role} `) ? [line.slice(role.length + 1)] : []));
  const has = (trace: string): Known<boolean> => {
    const copy = lines.find((line) => line.startsWith(`copy ${trace} `))?.slice(`copy ${trace} `.length);
    if (copy === undefined) {
      return lines.includes('end')
        ? known(lines.includes(`there ${trace}`))
        : unknown(firstLine(lines[0] ?? 'no answer'));
    }
    if (copy.startsWith(trace.split('/').at(-1) ?? '')) return known(true);
    return /could not find|no such/i.test(copy) ? known(false) : unknown(firstLine(copy));
  };
  const runs = lines.filter((line) => line.startsWith('runs '));
  return {
    obeys: lines.includes('obeys'),
    isOwnEntrypoint: lines.includes('own'),
    splitFlag: SPLIT_FLAGS.find((flag) => lines.some((line) => line.startsWith('split ') && line.includes(flag))),
    k3s: runs.some((line) => line.includes('k3s')),
    // Guards come before Tailscale: where it runs, k3s is to follow.
    onItsWay: runs.some((line) => line.includes('tailscale')),
    has,
  };
}

export type Inside = ReturnType<typeof readInside>;
