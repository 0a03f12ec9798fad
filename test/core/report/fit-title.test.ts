import { expect, test } from 'vitest';
import { fitTitle } from '#core/report/fit-title.js';

const LONG = 'very '.repeat(50);
const HOSTS = Array.from({ length: 9 }, (_, index) => `mac-mini-${index}.office.example.ts.net`);
const listOf = (names: readonly string[]): string => `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

test.each([
  ['keeps what fits', 'Nothing to do: n1 matches. n1 is a server', 'Nothing to do: n1 matches. n1 is a server.'],
  ['drops whole sentences', `n1 is down. n2 is ${LONG}slow. n3 is up.`, 'n1 is down.'],
  ['keeps a quotation whole', `n1 is down. It said "Stop. It is ${LONG}late".`, 'n1 is down.'],
  ['keeps a log line whole', `n1 is down. It logged: \`Stop. It is too late: ${LONG}late\`.`, 'n1 is down.'],
  ['keeps a log line with backticks whole', `n1 is down. It logged: \`\` a \`b. c\` ${LONG} \`\`.`, 'n1 is down.'],
  ['does not end in a log line', `n1 is down. It logged: \`could not start k3s: ${LONG}\`.`, 'n1 is down.'],
  ['drops an explanation', `Failed: Start k3s on n1: the disk is ${LONG}full.`, 'Failed: Start k3s on n1.'],
  ['does not end in a parenthesis', `n1 is down, because it said (a b c: ${LONG}).`, 'n1 is down.'],
  [
    'counts hosts that do not fit',
    `Failed: ${listOf(HOSTS)} are out of service.`,
    'Failed: 9 hosts are out of service.',
  ],
  [
    'keeps every clause of a purpose',
    `Promote ${listOf(HOSTS.slice(0, 4))} to server and demote ${HOSTS.slice(4).join(', ')} and 3 more to agent.`,
    'Promote 4 hosts to server and demote 8 hosts to agent.',
  ],
  [
    'keeps the outcome of a sentence that cannot be shortened',
    `Refused: It is ${LONG}long.`,
    'Refused: see the summary.',
  ],
  ['measures bytes', `${'é'.repeat(150)}.`, 'See the summary.'],
])('a title %s', (_, text, title) => {
  expect(fitTitle(text, HOSTS)).toBe(title);
});
