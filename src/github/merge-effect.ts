// Whether a repository's workflows apply a merge, or only plan its pull request and leave the apply to a terminal.

import { parseDocument } from 'yaml';
import { type CommitFiles, normalizePath } from '../inventory/paths.js';

interface Job {
  readonly if?: unknown;
  readonly steps?: readonly ({ readonly with?: { readonly inventory?: unknown } } | null)[];
}

/** A condition that admits only pull requests and merge queues. */
const ONLY_PLANS = /^(?:github\.event_name == '(?:pull_request|merge_group)'(?: \|\| )?)+$/;
const FOLLOWS_MERGE = /"(?:push|workflow_call|workflow_run)"/;

export function isWorkflowPath(path: string): boolean {
  return /^\.github\/workflows\/[^/]+\.ya?ml$/.test(path);
}

/** Null if no workflow mentions fleet-role. A job that a merge may start counts as one that applies. */
export async function findMergeEffect(
  files: CommitFiles,
  inventory: string | null,
): Promise<'applies' | 'none' | null> {
  const contents = await files.read([...files.entries.keys()].filter(isWorkflowPath));
  const texts = [...contents.values()].map((bytes) => new TextDecoder().decode(bytes));
  const workflows = texts.filter((text) => text.includes('fleet-role')).map(readWorkflow);
  if (workflows.length === 0) return null;
  // Each inventory of a repository can have a workflow of its own, with another route.
  const path = inventory && normalizePath(inventory);
  const isNamed = workflows.some(({ inventories }) => inventories.includes(path));
  const relevant = workflows.filter(
    ({ inventories }) => !isNamed || inventories.length === 0 || inventories.includes(path),
  );
  return relevant.some(({ applies }) => applies) ? 'applies' : 'none';
}

function readWorkflow(text: string): { readonly applies: boolean; readonly inventories: readonly (string | null)[] } {
  try {
    const workflow = parseDocument(text).toJS();
    const jobs = Object.values<Job>(workflow.jobs);
    const named = jobs.flatMap(({ steps = [] }) => steps.flatMap((step) => step?.with?.inventory ?? [])).map(String);
    return {
      applies: FOLLOWS_MERGE.test(JSON.stringify(workflow.on)) && jobs.some((job) => !ONLY_PLANS.test(String(job.if))),
      inventories: named.some((path) => path.includes('${{')) ? [] : named.map(normalizePath),
    };
  } catch {
    // The file has no workflow's shape. It is safer to expect an apply than to promise that none will run.
    return { applies: true, inventories: [] };
  }
}
