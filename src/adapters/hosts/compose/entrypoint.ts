import { asset } from '#assets.js';
import { OVERRIDE } from '#core/fleet/tools/collection-override.js';
import { failed, OK } from '#core/operations/step-result.js';
import { quote } from '#core/text/quoting.js';
import { describeFailure } from '../remote/command.js';
import type { Runtime } from '../runtime.js';
import { FILE_FUNCTIONS, overrideText } from './files.js';
import { inspectProject } from './inspect-project.js';
import { observe } from './observe.js';
import { INSTALLED_ENTRYPOINT, mayReplaceEntrypoint, type Project, runInProject } from './project.js';
import { compose } from './runtime.js';

const SCRIPT = 'node-entrypoint.sh';

/** The Compose runtime for `install-guards: always`: the override also replaces an entrypoint without guards. */
export const composeWithEntrypoint: Runtime = {
  ...compose,

  observe: (own) => observe(own, true),

  async executeStep(own, step, observed, template) {
    const { connection, host } = own;
    const result = await compose.executeStep(own, step, observed, template);
    if (!result.ok || step.action !== 'install-guards') return result;
    const project = await inspectProject({ connection, host });
    const isWanted = mayReplaceEntrypoint(project) && !observed.hasForeignGuards;
    const script = isWanted ? installScript(project) : restoreScript(project);
    const installed = await runInProject(own, FILE_FUNCTIONS + script, 60);
    return installed.kind === 'done'
      ? OK
      : failed(`The entrypoint could not be replaced: ${describeFailure(installed)}.`);
  },
};

function write(path: string, text: string, mode: string): string {
  return `replace_file ${mode} ${path} ${quote(text)}\n`;
}

/** Writes the script before the override that refers to it. No container is recreated. */
function installScript(project: Project): string {
  const script = write(`fleet-role.d/${SCRIPT}`, asset(`node/${SCRIPT}`), '755');
  return `${script}${write(OVERRIDE, overrideText(project, INSTALLED_ENTRYPOINT), '644')}check_entrypoint ${INSTALLED_ENTRYPOINT}\n`;
}

/**
 * For containers whose own entrypoint has guards. An earlier release may have put fleet-role's entrypoint into the
 * override, where it would take effect at their next restart, so the override is written again without it.
 */
function restoreScript(project: Project): string {
  const isPending = Object.values(project.definitions).some((each) => each?.entrypoint === INSTALLED_ENTRYPOINT);
  return isPending ? write(OVERRIDE, overrideText(project), '644') : '';
}
