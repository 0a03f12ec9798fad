import { asset } from '#assets.js';
import { quote } from '#core/text/quoting.js';
import { DATASTORE_PATHS, ETCD_DIRECTORY, NODE_PASSWORD, REGRADE_LEVEL } from '../data-directory/paths.js';

/** Every script may use these. Relative paths start at the data directory. */
const PATHS = {
  ETCD_DIRECTORY,
  ETCD_DATABASE: `${ETCD_DIRECTORY}/member/snap/db`,
  ETCD_WAL: `server/${DATASTORE_PATHS.etcd}`,
  SQLITE_DATABASE: `server/${DATASTORE_PATHS.sqlite}`,
  NODE_PASSWORD,
  REGRADE_LEVEL,
};

/**
 * A `.sh` asset without its comment lines, preceded by the upper-case constants that it reads. ShellCheck assumes that
 * such variables are set, so a missing one throws here.
 */
export function remoteScript(path: string, constants: Readonly<Record<string, string>> = {}): string {
  const code = asset(path).replace(/^ *#.*\n/gm, '');
  const values: Readonly<Record<string, string>> = { ...PATHS, ...constants };
  const names = new Set(code.match(/(?<=\$\{?)[A-Z]\w*/g));
  // The shell sets this one itself.
  names.delete('PWD');
  const assignments = [...names].map((name) => {
    const value = values[name];
    if (value === undefined) throw new Error(`${path} needs the constant ${name}.`);
    return `${name}=${quote(value)}\n`;
  });
  return assignments.join('') + code;
}
