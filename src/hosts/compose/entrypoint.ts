import { asset } from '../../assets.js';
import { failed, OK } from '../../operations/step-result.js';
import { describeFailure, quote } from '../remote-command.js';
import type { Runtime } from '../runtime.js';
import { FILE_FUNCTIONS } from './files.js';
import { inspectProject, observe } from './observe.js';
import { OVERRIDE, type Project, projectPreamble, ROLE_MOUNT } from './project.js';
import { compose } from './runtime.js';

const SCRIPT = 'node-entrypoint.sh';
const ENTRYPOINT = `${ROLE_MOUNT}/${SCRIPT}`;

/** The Compose runtime for `install-guards: always`: the override also replaces the entrypoint of both services. */
export const composeWithEntrypoint: Runtime = {
  ...compose,

  observe: (connection, host) => observe(connection, host, ENTRYPOINT),

  async executeStep(connection, host, step, observed, template) {
    const result = await compose.executeStep(connection, host, step, observed, template);
    if (!result.ok || step.action !== 'install-guards') return result;
    const project = await inspectProject({ connection, host });
    if ('kind' in project) return failed(project.message);
    const installed = await connection.run(projectPreamble(host) + installScript(project), '', 60);
    return installed.kind === 'done'
      ? OK
      : failed(`The entrypoint could not be replaced: ${describeFailure(installed)}.`);
  },
};

/** Writes the script before the override that refers to it. No container is recreated. */
function installScript({ definitions }: Project): string {
  const mount = `{ type: bind, source: ./fleet-role.d, target: ${ROLE_MOUNT}, read_only: true, bind: { create_host_path: false } }`;
  const services = Object.entries(definitions).map(([role, definition]) =>
    definition === null
      ? ''
      : `  ${definition.service}:\n    entrypoint: [${ENTRYPOINT}, ${role}]\n    volumes: [${mount}]\n`,
  );
  const override = `# Written by fleet-role: both services start through the entrypoint in fleet-role.d.\nservices:\n${services.join('')}`;
  const write = (path: string, text: string, mode: string): string =>
    `printf '%s' ${quote(text)} >${path}.new && chmod ${mode} ${path}.new && mv -f ${path}.new ${path} || exit 1`;
  return `${write(`fleet-role.d/${SCRIPT}`, asset(`node/${SCRIPT}`), '755')}
${write(OVERRIDE, override, '644')}
${FILE_FUNCTIONS}check_entrypoint ${ENTRYPOINT}
`;
}
