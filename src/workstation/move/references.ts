// A play with `hosts: red`, a load balancer's backends or a Terraform module selects a server by its name or address,
// and not through a group. `move` cannot tell what such a line means, so it only says where the lines are.

import { listHostAliases, mentions } from '#core/fleet/host-aliases.js';
import { LOST_HOSTS } from '#core/fleet/variables.js';
import { type Block, commandBlock } from '#core/report/block.js';
import { count } from '#core/text/sentences.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { trackedFilesWith } from '#workstation/inventory-editor/search.js';
import { hostIn, type Move } from './request.js';

const MAX_FILES = 10;
const MAX_LINES = 3;
/** A comment in YAML, shell, INI, Jinja or Terraform. */
const COMMENT = /(?:^\s*(?:;|\/\/|\{#|\/\*)|(?:^|\s)#).*/;
/** The list of lost hosts, with its items if they are on lines of their own. */
const LOST_LIST = new RegExp(String.raw`${LOST_HOSTS}.*(?:\r?\n\s*[-#].*)*`, 'g');

/**
 * Lists the tracked files that still name the old server after the edit.
 * @param reported the files to omit, because the plan has warned about them.
 */
export function referenceBlocks(draft: Draft, { from, cluster }: Move, reported: readonly string[]): readonly Block[] {
  const { checkout, source } = draft.before;
  const host = hostIn(cluster, from);
  const otherHosts = cluster.hosts.filter((each) => each !== host);
  const aliases = host === undefined ? [from.toLowerCase()] : listHostAliases(host, otherHosts);
  const found = trackedFilesWith(checkout, aliases)
    .filter((path) => !source.files.includes(path) && !reported.includes(path) && !isInHostVarsOf(from, path))
    .flatMap((path) => describeMentions(draft, path, aliases) ?? []);
  if (found.length === 0) return [];
  const items = found.slice(0, MAX_FILES).map((text) => ({ code: null, text }));
  const title = `These files still name ${from} or its address. Change any line that must name a server before your playbook runs`;
  const list: Block = { kind: 'list', title, items };
  if (found.length <= MAX_FILES) return [list];
  const search = checkout.gitCommand('grep', '-inwF', ...aliases.flatMap((alias) => ['-e', alias]), '--', ':/');
  const more = `The list omits ${count(found.length - MAX_FILES, 'more file')}. To see every line, run:`;
  return [list, commandBlock(more, [search])];
}

/** True for `host_vars/HOST`, with or without an ending such as `.yml`, and for the files in that directory. */
function isInHostVarsOf(host: string, path: string): boolean {
  const withoutEnding = path.replace(/(?:\.sops)?\.(?:ya?ml|json)$/, '');
  return `/${withoutEnding}/`.includes(`/host_vars/${host}/`);
}

/** Such as `site.yml:4, 12`; null if the edited file names the host only in comments or as a lost host. */
function describeMentions({ before, edits }: Draft, path: string, aliases: readonly string[]): string | null {
  const text = edits.find((edit) => edit.path === path)?.after ?? before.checkout.read(path) ?? '';
  const lines = linesNaming(text, aliases);
  if (lines.length === 0) return null;
  const more = lines.length > MAX_LINES ? ', …' : '';
  return `${path}:${lines.slice(0, MAX_LINES).join(', ')}${more}`;
}

/** The numbers of the lines. Their text is not shown, because it may hold a secret. */
function linesNaming(text: string, aliases: readonly string[]): readonly number[] {
  // The list of lost hosts is blanked, but keeps its line breaks so that the numbers stay right.
  const lines = text.replace(LOST_LIST, (list) => list.replace(/[^\n]/g, '')).split('\n');
  return lines.flatMap((line, index) => (mentions(line.replace(COMMENT, ''), aliases) ? index + 1 : []));
}
