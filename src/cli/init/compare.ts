import { withConfidentialOutput } from '../../commands/confidential-output.js';
import type { CommandContext } from '../../commands/context.js';
import type { Io } from '../../commands/io.js';
import { Progress } from '../../commands/progress.js';
import { status } from '../../commands/status.js';
import { UserError } from '../../errors.js';
import { parseJoinUrl } from '../../fleet/join-url.js';
import { terminalOptions } from '../../github/logger.js';
import type { Assessment } from '../../reconcile/assess.js';
import { documentOf } from '../../report/document.js';
import { statusToTerminal } from '../../report/status-terminal.js';
import { joinUrlsOf } from '../../report/topology.js';
import { formatList } from '../../text/lists.js';
import { phaseView } from '../live-progress.js';
import { print, show } from './display.js';

/**
 * Shows the running clusters, which also tests SSH and sudo. `context` must be that of a status.
 * Returns the join URLs that the nodes use.
 * @throws UserError unless every host is healthy in its declared role.
 */
export async function compareWithCluster(
  context: CommandContext,
  offered: string | null = null,
): Promise<readonly string[]> {
  const progress = new Progress(phaseView(context.io.logger), context.settings);
  const io: Io = { ...context.io, during: (...args) => progress.during(...args) };
  const assessments: Assessment[] = [];
  const report = await withConfidentialOutput({ ...context, io }, (hiding) =>
    status(hiding, (each) => assessments.push(each)),
  );
  print(statusToTerminal(documentOf(report), terminalOptions()));
  if (report.status?.healthy !== true) {
    throw new UserError(
      'The hosts could not be confirmed to match the inventory, so nothing was written. Fix the problems above, or run init with --no-observe.',
    );
  }
  const lines = ['SSH and any required sudo work on every host, and each runs in its declared role.'];
  const joinUrls: string[] = [];
  for (const { input, observed } of assessments) {
    const { cluster } = input.desired;
    const datastore = report.status.clusters.find(({ name }) => name === cluster.name)?.datastore;
    if (datastore && datastore !== cluster.datastore) {
      lines.push(
        `Warning: ${cluster.name} runs on ${datastore}, not ${cluster.datastore}. Set github_runner_cluster_datastore: ${datastore}.`,
      );
    }
    const declared = ['', ...joinUrlsOf(cluster), ...cluster.hosts.map(({ joinUrlFile }) => joinUrlFile)];
    const urls = [...observed.hosts.values()].flatMap((host) => (host.kind === 'reached' ? host.joinUrl : []));
    joinUrls.push(...urls);
    // init goes on to offer to declare the shared address.
    const isOffered = (url: string): boolean => parseJoinUrl(url)?.host === offered;
    const others = [...new Set(urls)].filter((url) => !declared.includes(url) && !isOffered(url));
    if (others.length > 0) {
      lines.push(
        `Warning: nodes of ${cluster.name} join through ${formatList(others)}, which the inventory does not declare. "fleet-role plan --observe" shows whether adoption changes that.`,
      );
    }
  }
  if (context.io.signal.aborted) throw new UserError('Cancelled. Nothing was written.');
  show([{ kind: 'text', lines: context.fleets.confidential.hide(lines) }]);
  return joinUrls;
}
