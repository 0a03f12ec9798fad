import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { Vault } from 'ansible-vault';
import { split } from 'shlex';
import { blocks, sectionOf } from '../docs/markdown.js';

/** The section of the manual's page on playbooks that has this title. */
export function guideSection(title: string): string {
  return sectionOf('docs/reference/playbooks.md', title);
}

/** A playbook of examples/playbooks, by the link in a tool's section of the guide. */
export function guidePlaybook(title: string, name: string): string {
  const [, path] = new RegExp(`\\(\\.\\./\\.\\./(examples/\\S+/${name})\\)`).exec(guideSection(title)) ?? [];
  if (path === undefined) throw new Error(`the guide has no ${name} for ${title}`);
  return readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
}

/** The arguments of the guide's `fleet-role` command that runs this playbook one node at a time, with this option. */
export function guideRecipe(playbook: string, inventory: string, option = '--allow-unchanged'): readonly string[] {
  const lines = blocks('sh', sectionOf('docs/guide/run-your-playbook.md', 'One node at a time'));
  const line = lines.find((each) => each.startsWith(`fleet-role restart ${option} `) && each.includes(` ${playbook} `));
  if (line === undefined) throw new Error(`the guide has no recipe for ${playbook}`);
  return split(line.replace('INVENTORY', inventory)).slice(1);
}

/** The same recipe as inputs of the Action. */
export function guideRecipeInputs(...recipe: Parameters<typeof guideRecipe>): Record<string, string> {
  const box = { type: 'boolean' } as const;
  const options = { command: { type: 'string' }, 'allow-unchanged': box, 'only-outdated': box } as const;
  const [mode, ...args] = guideRecipe(...recipe);
  const given = Object.entries(parseArgs({ args, options }).values).map(([name, value]) => [name, String(value)]);
  return { mode, ...Object.fromEntries(given) };
}

/** A wholly encrypted file. */
export function encrypted(text: string, password = 'pw'): string {
  return new Vault({ password }).encryptSync(text, '');
}

/** A YAML line as `ansible-vault encrypt_string` prints it. */
export function inlineVault(name: string): string {
  return `${name}: !vault |\n${encrypted('abc').replace(/^/gm, '  ')}\n`;
}
