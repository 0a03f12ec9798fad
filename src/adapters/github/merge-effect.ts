// Whether a repository's workflows apply a merge. If a workflow leaves that in doubt, it counts as one that does, because
// it is safer to expect an apply than to promise that none will run.

import { parseDocument } from 'yaml';
import { branchName } from '#adapters/git/refs.js';
import { memoizeByValue } from '#core/cache/memoize.js';
import { type CommitFiles, normalizePath } from '#core/inventory/paths.js';
import type { MergeEffect } from '#core/report/run-report.js';
import { type PushFilter, passesFilter } from './push-filter.js';

interface Step {
  readonly uses?: unknown;
  readonly with?: { readonly inventory?: unknown; readonly branch?: unknown };
}

interface Job {
  readonly if?: unknown;
  readonly steps?: readonly (Step | null)[];
}

interface Workflow {
  /** A merge may start a job that does more than plan. */
  readonly applies: boolean;
  /** Empty if the workflow may cover any. */
  readonly inventories: readonly (string | null)[];
  readonly push: PushFilter;
  /** The input `branch` of each step that uses the Action, or '' for the default. Empty if they are not known. */
  readonly fleetBranches: readonly string[];
}

/** The merge of a pull request. */
export interface Merge {
  readonly branch: string;
  readonly changedPaths: readonly string[];
  /** According to the job that plans. The job that applies may name another one. */
  readonly fleetBranch: string;
  /** The path of the workflow that plans. */
  readonly workflow: string | undefined;
}

/** A condition that admits only pull requests and merge queues. */
const ONLY_PLANS = /^(?:github\.event_name == '(?:pull_request|merge_group)'(?: \|\| )?)+$/;
const FOLLOWS_MERGE = /"(?:push|workflow_call|workflow_run)"/;
const UNKNOWN: Workflow = { applies: true, inventories: [], push: {}, fleetBranches: [] };

export function isWorkflowPath(path: string): boolean {
  return /^\.github\/workflows\/[^/]+\.ya?ml$/.test(path);
}

/**
 * Without `merge`, this is the effect of an inventory edit that is merged into the fleet branch, or null if no workflow
 * mentions fleet-role.
 */
export async function findMergeEffect(
  files: CommitFiles,
  inventory: string | null,
  merge?: Merge,
): Promise<MergeEffect | null> {
  const workflows = await readWorkflows(files, inventory, merge?.workflow);
  if (workflows.length === 0 && merge === undefined) return null;
  const applying = workflows.length === 0 ? [UNKNOWN] : workflows.filter(({ applies }) => applies);
  if (merge === undefined) return applying.length > 0 ? 'applies' : 'none';

  const onBranch = applying.filter((workflow) => appliesBranch(workflow, merge));
  if (onBranch.some(({ push }) => passesFilter(push, 'paths', merge.changedPaths))) return 'applies';
  const fleetBranch = applying.flatMap(({ fleetBranches }) => fleetBranches).find(Boolean) ?? merge.fleetBranch;
  return onBranch.length > 0 || merge.branch === branchName(fleetBranch) ? 'none' : 'other-branch';
}

/** A push to another branch than the fleet branch may start the workflow too, but the Action then only plans. */
function appliesBranch({ push, fleetBranches }: Workflow, { branch, fleetBranch }: Merge): boolean {
  if (!passesFilter(push, 'branches', [branch])) return false;
  if (fleetBranches.length === 0) return push.branches !== undefined || branch === fleetBranch;
  return fleetBranches.some((name) => isExpression(name) || branchName(name || fleetBranch) === branch);
}

async function readWorkflows(
  files: CommitFiles,
  inventory: string | null,
  running: string | undefined,
): Promise<readonly Workflow[]> {
  const contents = await files.read([...files.entries.keys()].filter(isWorkflowPath));
  const workflows = [...contents].flatMap(([path, bytes]) => {
    const text = new TextDecoder().decode(bytes);
    return path === running || text.includes('fleet-role') ? parseOnce(text) : [];
  });
  // Each inventory of a repository can have a workflow of its own, with another route.
  const path = inventory && normalizePath(inventory);
  if (!workflows.some(({ inventories }) => inventories.includes(path))) return workflows;
  return workflows.filter(({ inventories }) => inventories.length === 0 || inventories.includes(path));
}

const parseOnce = memoizeByValue(parseWorkflow);

function parseWorkflow(text: string): Workflow {
  try {
    const { on, jobs: byName = {} } = parseDocument(text).toJS();
    const jobs = Object.values<Job>(byName);
    const steps = jobs.flatMap((job) => job.steps ?? []);
    const named = steps.flatMap((step) => step?.with?.inventory ?? []).map(String);
    const ownSteps = steps.filter((step) => String(step?.uses).includes('/fleet-role@'));
    const mayApply = FOLLOWS_MERGE.test(JSON.stringify(on)) && jobs.some((job) => !ONLY_PLANS.test(String(job.if)));
    return {
      applies: mayApply || jobs.length === 0,
      inventories: named.some(isExpression) ? [] : named.map(normalizePath),
      push: { ...on.push },
      fleetBranches: ownSteps.map((step) => String(step?.with?.branch ?? '')),
    };
  } catch {
    // The file has no workflow's shape.
    return UNKNOWN;
  }
}

function isExpression(value: string): boolean {
  return value.includes('${{');
}
