import { dockerCommand, type Host } from '#core/fleet/fleet.js';
import { shellWords } from '#core/operations/remedy.js';
import { enterDirectory, quote } from '#core/text/quoting.js';
import type { ReachedHost } from './observed/host.js';

// What advice says about a Compose host's role directory, which is fleet-role.d or a Docker volume.

/** A command for the operator to paste on the host, which runs `script` in the role directory. */
export function inRoleDirectory(host: Host, observed: ReachedHost | null, script: string): string {
  const onHost = `${enterDirectory(`${host.directory}/fleet-role.d`)} && ${script}`;
  const volume = observed?.roleVolume;
  if (volume === undefined) return onHost;
  const options = ['--rm', '--network=none', '-v', `${volume.name}:/v`, '-w', '/v', '--entrypoint', 'sh'];
  const inVolume = `${shellWords([...dockerCommand(host), 'run', ...options, volume.image])} -c ${quote(script)}`;
  return volume.hasStrandedFiles ? `${onHost} && ${inVolume}` : inVolume;
}
