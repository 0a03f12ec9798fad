// The parts of the output of `move`.

import { credentialIn } from '#core/inventory/credentials.js';
import { quoteCommands } from '#core/operations/remedy.js';
import { type Block, textBlocks } from '#core/report/block.js';
import { isCredentialName } from '#core/text/secret-names.js';
import type { Draft } from '#workstation/inventory-editor/draft.js';
import { editBlocks } from '#workstation/inventory-editor/edit-diff.js';
import { groupWarnings } from './group-warnings.js';
import { inheritanceWarnings } from './keep-settings.js';
import { hostIn, type Move } from './request.js';

/** A paragraph with these lines, or no block if there are none. */
export function text(...lines: readonly string[]): readonly Block[] {
  return textBlocks(lines);
}

/** The diff of each edited file. A moved entry may hold a password, so credentials are cut off. */
export function diffBlocks({ edits }: Draft): readonly Block[] {
  return edits.flatMap((edit) => editBlocks(edit, withoutCredentials));
}

/**
 * Cuts each line off where a credential starts: `n3 ansible_password=x` becomes `n3 ansible_password=…`.
 * `withoutPlainSecrets` would hide the whole line, and with it the host that moves.
 */
function withoutCredentials(lines: readonly string[]): readonly string[] {
  // In YAML, the value of a credential may continue on lines that are indented further than its key.
  let credentialIndent: number | null = null;
  return lines.map((line) => {
    const indent = line.search(/\S/);
    const isBlank = indent < 0;
    if (isBlank) return line;
    if (credentialIndent !== null && indent > credentialIndent) return `${line.slice(0, indent)}…`;

    const key = [...line.matchAll(/(\w+)["']?[=:] ?/g)].find(([, name = '']) => isCredentialName(name));
    credentialIndent = key?.index === indent ? indent : null;
    const { length } = line.trimEnd();
    let shownLength = length - credentialIn(line).length;
    if (key !== undefined) shownLength = Math.min(shownLength, key.index + key[0].length);
    return shownLength < length ? `${line.slice(0, shownLength)}…` : line;
  });
}

/** What the operator has to check in the edit. */
export function warningBlocks(draft: Draft, move: Move): readonly Block[] {
  const inherited = move.cluster.hosts.flatMap(({ name }) => inheritanceWarnings(draft, name));
  return text(...[...groupWarnings(draft, move), ...inherited].map((warning) => `Warning: ${warning}`));
}

/** The report of an edit that cannot be written: the reasons, and how to make it by hand. */
export function manualEdit({ blockers, instructions }: Draft): readonly Block[] {
  const items = [...new Set(instructions)].map((each) => ({ code: null, text: each }));
  return [
    ...text('Nothing was written.', ...blockers),
    { kind: 'list', title: 'To make the edit by hand', items },
    ...text('Then check it with "fleet-role plan".'),
  ];
}

/** The report of a move that the inventory already has. */
export function nothingToEdit(move: Move): readonly Block[] {
  const { from, to, cluster } = move;
  const isLost = cluster.lostHosts?.includes(from);
  const canReturn = !isLost && hostIn(cluster, from) !== undefined;
  return text(
    `Nothing to edit: ${to} already replaces ${isLost ? 'the lost server ' : ''}${from} in the inventory.`,
    cluster.isEnabled
      ? 'If that is not applied yet, commit it, then merge it or run "fleet-role apply".'
      : adviseAdoption(move),
    ...(canReturn ? [`For the opposite move, run ${quoteCommands({ kind: 'move', host: to, to: from })}.`] : []),
  );
}

/** What has to precede a move in a cluster that does not enable fleet-role. */
export function adviseAdoption({ cluster: { name }, isLost }: Move): string {
  if (isLost) return `fleet-role does not manage ${name} yet. "fleet-role init" must come first.`;
  return `fleet-role does not manage ${name} yet. "fleet-role init" and an adoption with the current roles must come first.`;
}
