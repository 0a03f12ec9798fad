import { expect, test } from 'vitest';
import { oneLine } from '#adapters/hosts/remote/output.js';
import { show } from '#core/inventory/value.js';
import { shortenLine } from '#core/text/shorten.js';
import { createReplacer } from '#engine/revisions/secrets/placeholders.js';

const hiding = (text: string) => createReplacer([{ text, variable: 'dir', isCredential: false }], []);

test.each(['ZQ7 "XJ"  KV\'WY', 'ZQ7XJ'.repeat(1000)])('no cut leaves four characters of value %#', (value) => {
  const hide = hiding(value);
  for (let left = 0; left < 420; left++) {
    const line = `${'.'.repeat(left)} ${value} ${'.'.repeat(420 - left)}`;
    for (const shorten of [shortenLine, oneLine, show])
      expect(hide(shorten(line))).not.toMatch(/(?=[ZQ7XJKVWY])[^.…]{3}[ZQ7XJKVWY]/);
  }
});

test('text next to a cut stays if it is no part of a value', () => {
  expect(hiding('/srv/blue whale')('open /srv/red…blue tit')).toBe('open /srv/red…blue tit');
});
