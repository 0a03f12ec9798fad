// Upgrades a Compose host from stored format 1. See docs/development/stored-formats.md.

import { asset } from '#assets.js';
import { quote } from '#core/text/quoting.js';
import { remoteScript } from '../remote/script.js';
import { isReleased } from './released.js';

/** Kept up to date and never deleted: the override or a custom entrypoint may run them from the role directory. */
const SCRIPTS = ['fleet-role-is.sh', 'node-entrypoint.sh'];
/** The restart policy of the server container before an unfinished demotion set it to `no`. */
const POLICY_FILE = 'fleet-role.d/restart-policy';
/** The comment above a COMPOSE_FILE line that format 1 added to .env. */
const ENV_COMMENT = '^# fleet-role wrote .*the next line: COMPOSE_FILE=';

/** The remains of format 1 in a project directory. */
export interface Format1 {
  readonly outdatedScripts: readonly string[];
  /** Those outdated scripts that no release has written. */
  readonly modifiedScripts: readonly string[];
  readonly restartPolicy: string | null;
  readonly hasEnvComment: boolean;
}

export const INSPECT_FORMAT_1 = remoteScript('adapters/hosts/format-migration/inspect-compose.sh', {
  SCRIPTS: SCRIPTS.join(' '),
  ENV_COMMENT,
});

export function readFormat1(lines: readonly string[]): Format1 {
  const linesOf = (name: string): readonly string[] => {
    const prefix = `format-1 ${name} `;
    return lines.flatMap((line) => (line.startsWith(prefix) ? line.slice(prefix.length) : []));
  };
  const installed = SCRIPTS.filter((name) => linesOf(name).length > 0);
  const textOf = (name: string): string => `${linesOf(name).join('\n')}\n`;
  const outdatedScripts = installed.filter((name) => textOf(name) !== asset(`node/${name}`));
  return {
    outdatedScripts,
    modifiedScripts: outdatedScripts.filter((name) => !isReleased(name, textOf(name))),
    restartPolicy: linesOf('restart-policy')[0]?.trim() || null,
    hasEnvComment: linesOf('comment').length > 0,
  };
}

interface Upgradable {
  readonly format1: Format1;
  readonly files: ReadonlyMap<string, string>;
  readonly dockerError: string | null;
  readonly containers: { readonly server: { readonly id: string } | null };
}

/**
 * The script that upgrades a project directory, or "" if it is up to date. Its commands are atomic and independent of
 * each other. None changes the Compose configuration, so no container is recreated.
 */
export function upgradeScript({ format1, files, dockerError, containers: { server } }: Upgradable): string {
  const commands = format1.outdatedScripts.map((name) => {
    const temporary = `fleet-role.d/.${name}.new`;
    const write = `printf '%s' ${quote(asset(`node/${name}`))} >${temporary} && chmod 755 ${temporary}`;
    return `${write} && ${replace(temporary, `fleet-role.d/${name}`)}`;
  });
  if (format1.hasEnvComment) {
    const write = `create_private "$env" "$env.new" && sed '/${ENV_COMMENT}/d' "$env" >"$env.new"`;
    commands.push(
      `${remoteScript('adapters/hosts/compose/private-file.sh')}env=$(readlink -f .env || echo .env) && ${write} && ${replace('"$env.new"', '"$env"')}`,
    );
  }
  // While the role file names anything else, the policy `no` may be all that keeps an unguarded server stopped.
  if (format1.restartPolicy !== null && files.get('role') === 'server' && dockerError === null) {
    if (server !== null) commands.push(`docker update --restart=${quote(format1.restartPolicy)} ${server.id}`);
    commands.push(`rm -f ${POLICY_FILE}`);
  }
  return commands.map((command) => `${command} || exit 1\n`).join('');
}

function replace(temporary: string, path: string): string {
  return `{ sync ${temporary} 2>/dev/null || sync; } && mv -f ${temporary} ${path}`;
}
