import type { Pressure } from '#core/state/observed/cluster.js';
import { type ClusterDetector, finding } from '../finding.js';

const WORDS: Readonly<Record<Pressure, { readonly resource: string; readonly fix: string }>> = {
  DiskPressure: { resource: 'disk space', fix: 'Free some space, or enlarge the disk.' },
  MemoryPressure: { resource: 'memory', fix: 'Reduce its load, or add memory.' },
  PIDPressure: { resource: 'process IDs', fix: 'Stop the workload that starts too many processes.' },
};

/** The Nodes that report a pressure condition. One that is not Ready is skipped, because its report may be outdated. */
export const nodePressure: ClusterDetector = ({ hosts }) =>
  hosts.flatMap(({ name, node, current, runsUnderSystemd, desiredRole }) => {
    if (!node?.ready || node.pressures === undefined || desiredRole === 'nobody') return [];
    const lacks = node.pressures.map((type) => `${WORDS[type].resource} (${type})`).join(' and ');
    const fixes = node.pressures.map((type) => WORDS[type].fix);
    if (current !== null && !runsUnderSystemd) fixes.push("On a Mac, the limit is that of Docker's virtual machine.");
    const cause = `${name} is short of ${lacks}, so it may evict pods and reject new ones.`;
    return { ...finding(cause, fixes.join(' ')), hosts: [name] };
  });
