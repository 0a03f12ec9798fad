import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { ScenarioOrder } from './e2e/scenario-order.js';
import { isNative, TOOL_NAMES, type ToolName } from './test-fleet/fleet.js';

/** FLEET_ROLE_TOOLS is `all` or a comma-separated list of layouts, and selects the full suite for them. */
function selectedTools(value: string): readonly ToolName[] | null {
  if (value === '') return null;
  if (value === 'all') return TOOL_NAMES;
  return value.split(',').map((name) => {
    const tool = TOOL_NAMES.find((each) => each === name.trim());
    if (tool !== undefined) return tool;
    throw new Error(`FLEET_ROLE_TOOLS: unknown layout "${name}". Use "all" or any of ${TOOL_NAMES.join(',')}.`);
  });
}

/**
 * The files that run once per layout, with their layouts in the default suite and in the full suite. A scenario runs
 * only on the layouts that differ in what it tests. real-k3s.yml selects pairs from the full suite.
 */
const MATRIX: Readonly<Record<string, Record<'default' | 'full', readonly ToolName[]>>> = {
  // A move rewrites each tool's own files, so every layout differs.
  lifecycle: { default: ['collection-mac', 'k3s-ansible'], full: TOOL_NAMES },
  'collection-mixed': { default: ['collection-mac'], full: ['collection-mac'] },
  'mac-faults': { default: ['collection-mac'], full: ['collection-mac'] },
  // A reset starts k3s with the server's own options. They are in config.yaml, in the unit, in a file that the unit
  // names, or in a container, which a Mac starts with its own shell and tools.
  recover: {
    default: ['k3s-ansible'],
    full: ['k3s-ansible', 'techno-tim', 'collection-native', 'collection-compose', 'collection-mac'],
  },
  // Both runtimes, and the two tools whose playbooks cannot add an agent with --limit. `collection-mixed` loses a Mac.
  'lost-server': { default: ['k3s-ansible'], full: ['k3s-ansible', 'collection-compose', 'pyratlabs', 'techno-tim'] },
  rollback: { default: ['k3s-ansible'], full: ['k3s-ansible', 'collection-compose'] },
  // An only server runs on SQLite with options in config.yaml, in the unit or in a container, or on etcd.
  // PyratLabs also keeps its token elsewhere.
  resize: {
    default: ['k3s-ansible'],
    full: ['k3s-ansible', 'k3s-ansible-1.1', 'pyratlabs', 'collection-native', 'collection-compose'],
  },
  repairs: { default: ['k3s-ansible'], full: ['k3s-ansible', 'collection-compose'] },
  'maintenance-systemd': { default: ['k3s-ansible'], full: ['k3s-ansible'] },
  'maintenance-compose': { default: [], full: ['collection-mac', 'collection-compose'] },
  // The probes depend on the runtime and on the host's tools, not on the provisioning tool.
  'preflight-ports': { default: [], full: ['k3s-ansible', 'collection-compose', 'collection-mac'] },
  restart: { default: [], full: ['k3s-ansible'] },
  certificates: { default: [], full: ['k3s-ansible', 'collection-mac'] },
  'new-machine': { default: [], full: ['k3s-ansible', 'pyratlabs', 'collection-mac'] },
  playbooks: { default: [], full: ['pyratlabs', 'techno-tim'] },
  status: { default: [], full: ['k3s-ansible', 'collection-compose'] },
  // It compares a host's files with those that each tool would write.
  systemd: { default: [], full: TOOL_NAMES.filter(isNative) },
};
const FULL_SUITE_ONLY = ['cluster', 'collection-hosts', 'fitness', 'recreate', 'test-fleet'];

const selected = selectedTools(process.env.FLEET_ROLE_TOOLS ?? '');
const isFullSuite = selected !== null;
const root = fileURLToPath(new URL('..', import.meta.url));
const pathOf = (name: string): string => `test/e2e/${name}.e2e.ts`;
// @actions/workflow-parser ships source maps without their sources, and Vite would warn about each of its files.
const logLevel = 'error';
const shared = {
  root,
  // A test that passes only on its second attempt is marked `retry` in the report: investigate it.
  retry: process.env.CI === 'true' ? 1 : 0,
  // The full suite has four fleets on two cores, where a stage can take four times as long as by itself.
  testTimeout: isFullSuite ? 2_400_000 : 1_200_000,
  hookTimeout: 600_000,
  // This package imports JSON in a way that only bundlers support.
  server: { deps: { inline: ['@actions/workflow-parser'] } },
};

const layouts = [...new Set(selected ?? TOOL_NAMES)].map((tool) => {
  const names = Object.keys(MATRIX).filter((name) => MATRIX[name]?.[isFullSuite ? 'full' : 'default'].includes(tool));
  return { logLevel, test: { ...shared, name: tool, include: names.map(pathOf), provide: { tool, isFullSuite } } };
});
const exclude = [...Object.keys(MATRIX), ...(isFullSuite ? [] : FULL_SUITE_ONLY)].map(pathOf);
const common = {
  logLevel,
  test: { ...shared, name: 'common', include: [pathOf('*')], exclude, provide: { isFullSuite } },
};

/** The end-to-end suite: real systemd, sshd, Docker Engine, etcd and Kubernetes. */
export default defineConfig({
  logLevel,
  test: {
    root,
    projects: [...layouts, common],
    globalSetup: 'test/helpers/compile-cache.ts',
    // Each worker has one fleet, and spends much of its time waiting for it.
    maxWorkers: isFullSuite ? 4 : 3,
    sequence: { sequencer: ScenarioOrder },
  },
});
