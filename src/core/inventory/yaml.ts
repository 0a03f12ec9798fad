import {
  type Alias,
  Composer,
  type CST,
  type Document,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node,
  Parser,
  type ScalarTag,
  visit,
  type YAMLMap,
} from 'yaml';
import { quoting } from './quoting.js';
import { Budget, InventoryParseError, show, type Value, type ValueMap, Vaulted } from './value.js';
import { describeYamlError } from './yaml-errors.js';

/** A YAML node with aliases resolved; null if it is empty. */
export type YamlNode = Exclude<Node, Alias> | null;

/** One pair of a mapping, and the line of its key. */
export interface Pair {
  readonly key: string;
  readonly line: number;
  readonly node: YamlNode;
}

/** Receives a key that appears twice. If it returns, the later value replaces the earlier. */
export type OnRepeat = (error: InventoryParseError, earlier: Pair, later: Pair) => void;

function reject(error: InventoryParseError): never {
  throw error;
}

/** `ansible-inventory --list` writes the tags `!unsafe` and `!vault` as mappings with one key. */
function unwrap(map: ValueMap): Value {
  const { __ansible_unsafe: unsafe, __ansible_vault: vault } = map;
  if (typeof unsafe === 'string') return unsafe;
  return typeof vault === 'string' ? new Vaulted(vault) : map;
}

/** Ansible users rely on these YAML 1.1 booleans. All other scalars follow YAML 1.2. */
const YES_AND_NO: ScalarTag = {
  tag: 'tag:yaml.org,2002:bool',
  default: true,
  test: /^(?:yes|Yes|YES|on|On|ON|no|No|NO|off|Off|OFF)$/,
  resolve: (text) => /^(?:yes|on)$/i.test(text),
};
const VAULT: ScalarTag = { tag: '!vault', resolve: (text) => new Vaulted(text) };
const UNSAFE: ScalarTag = { tag: '!unsafe', resolve: (text) => text };

/** A parsed YAML or JSON document. Methods throw an InventoryParseError for invalid content. */
export class Yaml {
  /** Null for an empty document, such as `---` alone. */
  readonly root: YamlNode;
  readonly #lines = new LineCounter();
  readonly #targets = new Map<Alias, Node>();
  readonly #budget: Budget;

  constructor(text: string, budget: Budget) {
    this.#budget = budget;
    const composer = new Composer({
      schema: 'core',
      customTags: (tags) => [YES_AND_NO, VAULT, UNSAFE, ...tags],
      stringKeys: true,
      // The library's duplicate check takes quadratic time, so `pairs` checks instead.
      uniqueKeys: false,
    });
    const [first, second] = composer.compose(this.#parse(text), true, text.length);
    const document = first as Document.Parsed;
    const error = [...document.errors, ...document.warnings][0];
    if (error !== undefined) {
      if (/call stack/.test(error.message)) throw new RangeError(error.message);
      // The range of an indentation error starts at the end of the previous line.
      const [begin, end] = error.pos;
      const { line } = this.#lines.linePos(error.code === 'BAD_INDENT' ? end : begin);
      throw new InventoryParseError('bad-syntax', describeYamlError(error), line);
    }
    if (second !== undefined) {
      const message = describeYamlError({ code: 'MULTIPLE_DOCS' });
      throw new InventoryParseError('bad-syntax', message, this.#lines.linePos(second.range[0]).line);
    }
    if (text.includes('*')) this.#resolveAliases(document);
    const root = this.#follow(document.contents);
    this.root = isScalar(root) && root.value === null ? null : root;
  }

  /** Counts tokens as they are parsed, because each needs about 1 KB of memory. */
  *#parse(text: string): Generator<CST.Token> {
    const parser = new Parser(this.#lines.addNewLine);
    this.#lines.addNewLine(0);
    for (const token of new Lexer().lex(text)) {
      this.#budget.spend(1, null);
      yield* parser.next(token);
    }
    yield* parser.end();
  }

  #resolveAliases(document: Document): void {
    const anchors = new Map<string, Node>();
    visit(document, {
      Value: (_, node) => {
        if (node.anchor !== undefined) anchors.set(node.anchor, node);
      },
      Alias: (_, alias) => {
        const target = anchors.get(alias.source);
        if (target === undefined)
          throw new InventoryParseError('bad-syntax', describeYamlError({ code: 'BAD_ALIAS' }), this.lineOf(alias));
        this.#targets.set(alias, target);
      },
    });
  }

  /** A mapping's pairs in file order, with merged (`<<`) pairs first. */
  pairs(mapping: YAMLMap, onRepeat: OnRepeat = reject): readonly Pair[] {
    const merged = new Map<string, Pair>();
    const own = new Map<string, Pair>();
    this.#budget.spend(mapping.items.length, this.lineOf(mapping));
    for (const item of mapping.items) {
      const written = this.#follow(item.key as Node);
      const line = this.lineOf(item.key as Node);
      if (!isScalar(written))
        throw new InventoryParseError('bad-syntax', 'a key must be a string. Put it in quotes', line);
      const key = String(written.value);
      const node = this.#follow(item.value as Node | null);
      const first = own.get(key);
      if (first !== undefined) {
        const message = quoting`the key ${show(key)} is already defined on line ${first.line}. Remove one definition or merge the two`;
        onRepeat(new InventoryParseError('duplicate-key', message, line), first, { key, line, node });
      }
      if (key !== '<<') own.set(key, { key, line, node });
      else for (const pair of this.#mergedFrom(node)) if (!merged.has(pair.key)) merged.set(pair.key, pair);
    }
    return [...(merged.size === 0 ? own : new Map([...merged, ...own])).values()];
  }

  /** When several mappings are merged, the first takes precedence. */
  #mergedFrom(node: YamlNode): readonly Pair[] {
    const from = isSeq(node) ? node.items.map((item) => this.#follow(item as Node | null)) : [node];
    return from.flatMap((each) => (isMap(each) ? this.pairs(each) : []));
  }

  value(node: YamlNode, onRepeat: OnRepeat = reject): Value {
    if (isMap(node))
      return unwrap(
        Object.fromEntries(this.pairs(node, onRepeat).map((pair) => [pair.key, this.value(pair.node, onRepeat)])),
      );
    if (isSeq(node)) {
      this.#budget.spend(node.items.length, this.lineOf(node));
      return node.items.map((item) => this.value(this.#follow(item as Node | null), onRepeat));
    }
    return isScalar(node) ? ((node.value as Value | undefined) ?? null) : null;
  }

  /** The keys and plain list items at any depth. An aliased node is visited once. */
  namesIn(root: YamlNode): readonly string[] {
    const names: string[] = [];
    const nodes = new Set([root]);
    // Set iteration includes items that are added during the loop.
    for (const node of nodes) {
      for (const pair of isMap(node) ? this.pairs(node, () => {}) : []) {
        names.push(pair.key);
        nodes.add(pair.node);
      }
      for (const item of isSeq(node) ? node.items.map((each) => this.#follow(each as Node | null)) : []) {
        this.#budget.spend(1, null);
        if (isScalar(item)) names.push(String(item.value));
        else nodes.add(item);
      }
    }
    return names;
  }

  /** 1-based. */
  lineOf(node: Node | null): number {
    return this.#lines.linePos(node?.range?.[0] ?? 0).line;
  }

  /** The target of an alias, or else the node itself. */
  #follow(node: Node | null): YamlNode {
    return (this.#targets.get(node as Alias) ?? node) as YamlNode;
  }
}

/** Parses YAML or JSON that a variable holds as text; undefined if it is invalid. */
export function parseValue(text: string): Value | undefined {
  try {
    const yaml = new Yaml(text, new Budget());
    return yaml.value(yaml.root);
  } catch (error) {
    if (error instanceof InventoryParseError || error instanceof RangeError) return undefined;
    throw error;
  }
}
