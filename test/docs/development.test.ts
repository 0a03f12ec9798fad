import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { MODES } from '#core/operations/command-properties.js';
import { read, root } from './markdown.js';

// Checks the maintainers' pages against the code.

const pages = readdirSync(join(root, 'docs/development'));

test('no page has the name of a user page', () => {
  expect(pages.filter((page) => existsSync(join(root, 'docs', page)))).toEqual([]);
});

test.each(pages.filter((page) => page !== 'stored-formats.md'))('the source paths in %s exist', (page) => {
  const text = read(`docs/development/${page}`);
  const paths = [...text.matchAll(/`((?:src|test|\.github)\/[\w./-]+)`/g)].map(([, path = '']) => path);
  expect(paths.length).toBeGreaterThan(0);
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test('the architecture page maps every command to files that exist', () => {
  const page = read('docs/development/architecture.md');
  const paths = [...page.matchAll(/`(\w+\/[\w./-]*)`/g)].map(([, path = '']) => path);
  expect(paths.filter((path) => !existsSync(join(root, 'src', path)) && !existsSync(join(root, path)))).toEqual([]);
  const mapped = [...page.matchAll(/^\| `([a-z-]+)` \| `engine\/commands\/\1\.ts` \|/gm)].map(([, name]) => name);
  expect(mapped.toSorted()).toEqual(MODES.toSorted());
});

test('real-k3s.yml needs nothing that a fork lacks, and the page lists every workflow of a fork', () => {
  const text = read('.github/workflows/real-k3s.yml');
  const { on, jobs } = parse(text);
  expect(on).toHaveProperty('workflow_dispatch');
  expect(text).not.toMatch(/secrets\.|vars\.|github\.repository|environment:|: write/);
  expect(jobs.scenario['runs-on']).toMatch(/^ubuntu-[\d.]+$/);
  const [, section = ''] = read('docs/development/testing.md').split('\n### In a fork on GitHub\n');
  const listed = section.match(/(?<=^\| `)\S+\.yml/gm) ?? [];
  expect(listed.toSorted()).toEqual(readdirSync(join(root, '.github/workflows')).sort());
});
