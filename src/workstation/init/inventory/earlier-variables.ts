import { allHosts, type Host } from '#core/fleet/fleet.js';
import { COMPOSE_FILES, composeFilesTemplate } from '#core/fleet/tools/collection-override.js';
import { OWN_ADDRESS, TLS_SANS } from '#core/fleet/tools/collection-settings.js';
import { ENABLED, PINS, ROLLOUT } from '#core/fleet/variables.js';
import type { Variable } from '#core/inventory/inventory.js';
import type { ValueMap } from '#core/inventory/value.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { INI } from '#workstation/inventory-editor/text/ini-variables.js';
import { toYaml } from '#workstation/inventory-editor/text/yaml-values.js';

/** The assignments of a host that look like those of `chooseVariables`, apart from the endpoint. */
export function listInitVariables({ inventory }: Project, host: Host): readonly Variable[] {
  const values: ValueMap = {
    [ENABLED]: true,
    [ROLLOUT]: true,
    [COMPOSE_FILES]: composeFilesTemplate(),
    [TLS_SANS]: [OWN_ADDRESS],
  };
  return [PINS, ...Object.keys(values)]
    .flatMap((name) => inventory.valuesOf(host.name, name).slice(0, 1))
    .filter(({ name, written }) => name === PINS || String(written) === String(values[name]));
}

/** Those assignments as init writes them, in YAML and INI. An earlier init may have left them uncommitted. */
export function renderInitVariables(project: Project): readonly string[] {
  const variables = new Set(allHosts(project.fleet).flatMap((host) => listInitVariables(project, host)));
  return [...variables].flatMap(({ name, written }) => [
    '---',
    ...toYaml({ all: { vars: { [name]: written } } }),
    INI.assign('', { group: 'all' }, name, written) ?? '',
    // A mapping in an INI file is read as text.
    `${name}=${written}`,
  ]);
}
