import { globSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { dirname, join } from 'node:path';
import { parseAst } from 'vitest/node';
import { ROOT } from './workstation.js';

const SRC = join(ROOT, 'src');
const PACKAGES = Object.keys(JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).devDependencies);
const IMPORTING_NODE = /^(?:Import(?:Declaration|Expression)|Export(?:Named|All)Declaration|TSImportType)$/;

/** Every TypeScript file of the source, relative to src/. */
export const SOURCE_FILES: readonly string[] = globSync('**/*.ts', { cwd: SRC }).sort();

export interface Import {
  /** The importing file, relative to src/. */
  readonly path: string;
  readonly specifier: string;
  /** The imported file, relative to src/; null for a package or a Node.js module. */
  readonly target: string | null;
}

/**
 * The imports of a file: static and dynamic ones, those of types, and re-exports.
 * @throws Error for one that cannot be resolved, because a check of the import graph would otherwise miss that edge.
 */
export function importsOf(path: string): readonly Import[] {
  const program = parseAst(readFileSync(join(SRC, path), 'utf8'), { lang: 'ts' });
  return specifiersIn(program).map((specifier) => ({ path, specifier, target: resolve(path, specifier) }));
}

function specifiersIn(node): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  if (IMPORTING_NODE.test(node.type) && node.source) return [node.source.value ?? 'a computed name'];
  return Object.values(node).flatMap(specifiersIn);
}

function resolve(path: string, specifier: string): string | null {
  if (isBuiltin(specifier) || PACKAGES.some((name) => `${specifier}/`.startsWith(`${name}/`))) return null;
  const file = specifier.startsWith('#') ? specifier.slice(1) : join(dirname(path), specifier);
  const target = file.replace(/\.js$/, '.ts');
  if (/^[.#]/.test(specifier) && SOURCE_FILES.includes(target)) return target;
  throw new Error(`src/${path} imports ${specifier}, which is no file in src/, no dependency and no Node.js module.`);
}
