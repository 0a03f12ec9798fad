// A play with `hosts: red`, a load balancer's backends or a Terraform module selects a server by its name or address, and
// not through a group. `move` cannot tell what such a line means, so it only says where the lines are.

import { aliasesOf, mentions } from '../../fleet/host-aliases.js';
import { LOST_HOSTS } from '../../fleet/variables.js';
import type { Block } from '../../report/block.js';
import { count } from '../../text/sentences.js';
import type { Draft } from '../inventory-editor/draft.js';
import { trackedFilesWith } from '../inventory-editor/search.js';
import { hostIn, type Move } from './request.js';

const MAX_FILES = 10;
const MAX_LINES = 3;
/** In YAML, shell, INI, Jinja and Terraform. */
const COMMENT = /(?:^\s*(?:;|\/\/|\{#|\/\*)|(?:^|\s)#).*/;
/** The list of lost hosts, with its items if they are on lines of their own. */
const LOST_LIST = new RegExp(String.raw`${LOST_HOSTS}.*(?:\r?\n\s*[-#].*)*`, 'g');

/** Lists the tracked files that still name the old server after the edit, except those that the plan has `reported`. */
export function referenceBlocks(
  { before: { checkout, inventory, source }, edits }: Draft,
  { from, cluster }: Move,
  reported: readonly string[],
): readonly Block[] {
  const host = hostIn(cluster, from);
  const others = cluster.hosts.filter((each) => each !== host);
  const aliases = host === undefined ? [from.toLowerCase()] : aliasesOf(inventory, host, others);
  const isOwnFile = (path: string): boolean =>
    `/${path}`
      .replace(/(?:\.sops)?\.(?:ya?ml|json)$/, '')
      .concat('/')
      .includes(`/host_vars/${from}/`);
  const depthOf = (path: string): number => path.split('/').length;
  const found = trackedFilesWith(checkout, aliases)
    .filter((path) => !source.files.includes(path) && !reported.includes(path) && !isOwnFile(path))
    // Playbooks are usually near the root, and must not be the files that are cut off.
    .toSorted((a, b) => depthOf(a) - depthOf(b))
    .flatMap((path) => {
      const text = edits.find((edit) => edit.path === path)?.after ?? checkout.read(path) ?? '';
      const lines = linesNaming(text, aliases);
      const shown = [...lines.slice(0, MAX_LINES), ...(lines.length > MAX_LINES ? ['…'] : [])];
      return lines.length === 0 ? [] : `${path}:${shown.join(', ')}`;
    });
  if (found.length === 0) return [];
  const items = found.slice(0, MAX_FILES).map((text) => ({ code: null, text }));
  const title = `These files still name ${from} or its address. If one means a server, change it before your playbook runs`;
  const list: Block = { kind: 'list', title, items };
  if (found.length <= MAX_FILES) return [list];
  const search = checkout.gitCommand('grep', '-inwF', ...aliases.flatMap((alias) => ['-e', alias]), '--', ':/');
  const more = `The list omits ${count(found.length - MAX_FILES, 'more file')}. To see every line, run:`;
  return [list, { kind: 'preformatted', isCommand: true, title: more, lines: [search] }];
}

/** The numbers of the lines. Their text is not shown, because it may hold a secret. */
function linesNaming(text: string, aliases: readonly string[]): readonly number[] {
  const lines = text.replace(LOST_LIST, (list) => list.replace(/[^\n]/g, '')).split('\n');
  return lines.flatMap((line, index) => (mentions(line.replace(COMMENT, ''), aliases) ? index + 1 : []));
}
