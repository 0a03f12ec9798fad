import { expect, test } from 'vitest';
import { wrap } from '#core/report/formats/paragraph.js';
import { toTerminal } from '#core/report/formats/terminal.js';

test('a quoted command stays on one line, so that it can be pasted', () => {
  const command = '"cd ~/.github-runner && docker compose build k3s"';
  expect(wrap(`Fix that and run ${command} on n1.`, 30, '')).toEqual(['Fix that and run', command, 'on n1.']);
});

test.each([': ', '='])('a setting with a template stays on one line after %j', (separator) => {
  const setting = `compose_files${separator}"{{ ['a.yml'] if enabled | bool else [] }}"`;
  expect(wrap(`Add this: ${setting} [code]`, 30, '')).toEqual(['Add this:', setting, '[code]']);
});

test.each([
  'cd ~/.github-runner/fleet-role.d && rm -f cluster recovered',
  '/usr/local/bin/k3s kubectl delete node studio',
  'hostnamectl set-hostname mini-3 && systemctl restart k3s-agent',
])('a status does not break "%s" in a sentence', (command) => {
  const items = [{ code: null, text: `If that is so, run "${command}" on n1.` }];
  expect(toTerminal([{ kind: 'list', title: 'Errors', items }], { columns: 30, colours: false })).toContain(command);
});
