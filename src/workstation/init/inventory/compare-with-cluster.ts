// Before it writes anything, init can compare the inventory with the running clusters. That also tests SSH and sudo.

import { localRun } from '#adapters/github/events.js';
import { allHosts, type Cluster } from '#core/fleet/fleet.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { PINS } from '#core/fleet/variables.js';
import { UserError } from '#core/messages/errors.js';
import { buildDocument } from '#core/report/document.js';
import { withCodeReference } from '#core/report/formats/code-reference.js';
import { listJoinUrls } from '#core/report/sections/topology.js';
import { formatList, listOf } from '#core/text/lists.js';
import { withConfidentialOutput } from '#engine/commands/invocation/confidential-output.js';
import { type CommandContext, createContext } from '#engine/commands/invocation/context.js';
import type { Io } from '#engine/commands/invocation/io.js';
import type { Progress } from '#engine/commands/progress/progress.js';
import { status } from '#engine/commands/status.js';
import type { Assessment } from '#engine/reconcile/assess/assess.js';
import type { FileEdit } from '#workstation/inventory-editor/checkout.js';
import { withEdits } from '#workstation/inventory-editor/ignored-files.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { withWorkTree } from '#workstation/inventory-editor/workspace.js';
import { say, show } from '#workstation/terminal/print.js';
import { cancelOnInterrupt } from '../interrupt.js';
import type { InitSession } from '../session.js';

/**
 * Compares the inventory with the running clusters if --observe or the user says so. Returns the join URLs that the
 * nodes use, or null if the hosts were not contacted.
 * @param pendingEdit an edit that is not written yet, and that leaves some hosts out of the cluster.
 * @param offeredAddress the shared API address that init will offer to declare.
 * @throws UserError unless every host is healthy in its declared role.
 */
export async function offerComparison(
  session: InitSession,
  project: Project,
  pendingEdit: FileEdit | null,
  offeredAddress: string | null,
): Promise<readonly string[] | null> {
  if (!(await wantsComparison(session))) {
    say('The hosts were not contacted. To check them, add --observe.');
    await warnAboutEditedRoles(session, project);
    return null;
  }
  // The hosts must be those that the workflow will see. It gets the inventory's path, which only an ignored ansible.cfg
  // may name here, and it reads the pending edit.
  const settings = { ...session.settings, inventory: project.inputs.inventory };
  let { repository } = session;
  if (pendingEdit !== null) repository = withWorkTree(repository, withEdits(project.files, [pendingEdit]));
  return cancelOnInterrupt(async (signal) => {
    const context = await createContext(settings, localRun(settings), { ...session.io, signal }, repository);
    return compareWithCluster(context, session.progress, offeredAddress);
  });
}

/** A `move` before `init` leaves roles in the working tree that the hosts do not have, and init's steps commit them. */
async function warnAboutEditedRoles({ repository }: InitSession, project: Project): Promise<void> {
  if (project.inventory.defines(PINS)) return;
  const { fleet } = await readFleet(await repository.files(project.files.commit), project.inputs, null);
  const committed = new Map(allHosts(fleet).map(({ name, role }) => [name, role]));
  const edited = allHosts(project.fleet).filter(({ name, role }) => (committed.get(name) ?? role) !== role);
  if (edited.length === 0) return;
  say(
    `Warning: an uncommitted edit changes the role of ${listOf(edited)}. An adoption needs the roles that run now, so undo a planned move before you commit.`,
  );
}

async function wantsComparison({ options, settings, questions }: InitSession): Promise<boolean> {
  if ('observe' in options) return settings.observe;
  if (questions === null) return false;
  return questions.confirm('Log in to the hosts to check this? Nothing is changed.', true);
}

/** Runs a status, shows it if it is unhealthy, and returns the join URLs that the nodes use. */
async function compareWithCluster(
  context: CommandContext,
  progress: Progress,
  offeredAddress: string | null,
): Promise<readonly string[]> {
  const io: Io = { ...context.io, during: (...args) => progress.during(...args) };
  const assessments: Assessment[] = [];
  const report = await withConfidentialOutput({ ...context, io }, (hiding) =>
    status(hiding, (each) => assessments.push(each)),
  );
  if (report.status?.healthy !== true) {
    show(withCodeReference(buildDocument(report)));
    throw new UserError(
      'The hosts could not be confirmed to match the inventory, so nothing was written. Fix the problems above, or run init with --no-observe.',
    );
  }

  const lines = ['SSH and any required sudo work, and every host has its declared role.'];
  const joinUrls: string[] = [];
  for (const { input, observed } of assessments) {
    const { cluster } = input.desired;
    const datastore = report.status.clusters.find(({ name }) => name === cluster.name)?.datastore;
    if (datastore && datastore !== cluster.datastore) {
      lines.push(
        `Warning: ${cluster.name} runs on ${datastore}, not ${cluster.datastore}. Set github_runner_cluster_datastore: ${datastore}.`,
      );
    }
    const urlsInUse = [...observed.hosts.values()].flatMap((host) => (host.kind === 'reached' ? host.joinUrl : []));
    joinUrls.push(...urlsInUse);
    const undeclared = findUndeclaredUrls(cluster, urlsInUse, offeredAddress);
    if (undeclared.length > 0) {
      lines.push(
        `Warning: nodes of ${cluster.name} join through ${formatList(undeclared)}, which the inventory does not declare. "fleet-role plan --observe" shows whether adoption changes that.`,
      );
    }
  }
  if (context.io.signal.aborted) throw new UserError('Cancelled. Nothing was written.');
  say(...context.fleets.confidential.hide(lines));
  return joinUrls;
}

/** A URL with the offered address needs no warning, because init is about to offer to declare it. */
function findUndeclaredUrls(
  cluster: Cluster,
  urls: readonly string[],
  offeredAddress: string | null,
): readonly string[] {
  const declared = ['', ...listJoinUrls(cluster), ...cluster.hosts.map(({ joinUrlFile }) => joinUrlFile)];
  return [...new Set(urls)].filter((url) => !declared.includes(url) && parseJoinUrl(url)?.host !== offeredAddress);
}
