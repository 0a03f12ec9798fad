import {
  type Alias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node,
  parseDocument,
  type ScalarTag,
  visit,
  type YAMLMap,
} from 'yaml';
import { type Budget, ReadingError, show, type Value, Vaulted } from './value.js';

/** A node of a YAML text with aliases followed; null where nothing is written. */
export type YamlNode = Exclude<Node, Alias> | null;

/** One pair of a mapping, and the line of its key. */
export interface Pair {
  readonly key: string;
  readonly line: number;
  readonly node: YamlNode;
}

/** Ansible's users rely on these words being true and false; all else follows YAML 1.2, where text stays text. */
const YES_AND_NO: ScalarTag = {
  tag: 'tag:yaml.org,2002:bool',
  default: true,
  test: /^(?:yes|Yes|YES|on|On|ON|no|No|NO|off|Off|OFF)$/,
  resolve: (text) => /^(?:yes|on)$/i.test(text),
};
const VAULT: ScalarTag = { tag: '!vault', resolve: (text) => new Vaulted(text) };
const UNSAFE: ScalarTag = { tag: '!unsafe', resolve: (text) => text };

/** Ways out where the package's own words name none. */
const ADVICE: Readonly<Record<string, string>> = {
  BLOCK_AS_IMPLICIT_KEY: "a second ':' is not allowed here; put a value that holds ': ' in quotes",
  MISSING_CHAR: "a ':', a comma, a closing bracket or a closing quote is missing",
  MULTILINE_IMPLICIT_KEY: "this line has no ':' where a key is expected; write `key: value` or `name:`",
  NON_STRING_KEY: 'a key must be a text; a template needs quotes, as in "{{ name }}"',
  MULTIPLE_DOCS: "a second document begins; a file holds one, so remove this '---'",
  TAB_AS_INDENT: 'a tab stands where YAML allows only spaces; indent with spaces',
};

/** A YAML or JSON text of an inventory. Its methods throw a ReadingError for what Ansible would not take either. */
export class Yaml {
  /** Null for a text that says nothing, such as `---` alone. */
  readonly root: YamlNode;
  readonly #lines = new LineCounter();
  readonly #targets = new Map<Alias, Node>();
  readonly #budget: Budget;

  constructor(text: string, budget: Budget) {
    this.#budget = budget;
    // Cut into words first, which keeps nothing: the parser itself takes a kilobyte of memory for each.
    for (const _ of new Lexer().lex(text)) budget.spend(1, null);
    const document = parseDocument(text, {
      schema: 'core',
      customTags: (tags) => [YES_AND_NO, VAULT, UNSAFE, ...tags],
      stringKeys: true,
      // Its own check compares each key with all before it.
      uniqueKeys: false,
      prettyErrors: false,
      lineCounter: this.#lines,
    });
    const wrong = [...document.errors, ...document.warnings][0];
    if (wrong !== undefined) {
      if (/call stack/.test(wrong.message)) throw new RangeError(wrong.message);
      // Of an indentation the package gives the end of the line before.
      const [begin, end] = wrong.pos;
      const { line } = this.#lines.linePos(wrong.code === 'BAD_INDENT' ? end : begin);
      throw new ReadingError('bad-syntax', ADVICE[wrong.code] ?? wrong.message, line);
    }
    const anchors = new Map<string, Node>();
    visit(document, {
      Value: (_, node) => {
        if (node.anchor !== undefined) anchors.set(node.anchor, node);
      },
      Alias: (_, alias) => {
        const target = anchors.get(alias.source);
        if (target !== undefined) this.#targets.set(alias, target);
      },
    });
    const root = this.#follow(document.contents);
    this.root = isScalar(root) && root.value === null ? null : root;
  }

  /** The pairs of a mapping in the order of the file; those that it merges from others (`<<`) come first. */
  pairs(mapping: YAMLMap): readonly Pair[] {
    const merged = new Map<string, Pair>();
    const own = new Map<string, Pair>();
    this.#budget.spend(mapping.items.length, this.lineOf(mapping));
    for (const item of mapping.items) {
      const written = this.#follow(item.key as Node);
      const line = this.lineOf(item.key as Node);
      if (!isScalar(written)) throw new ReadingError('bad-syntax', 'a key must be a text; put it in quotes', line);
      const key = String(written.value);
      const node = this.#follow(item.value as Node | null);
      const first = own.get(key);
      if (first !== undefined) {
        const message = `the key ${show(key)} stands here and on line ${first.line}, and only one of them would count; remove one or join them`;
        throw new ReadingError('duplicate-key', message, line);
      }
      if (key !== '<<') own.set(key, { key, line, node });
      else for (const pair of this.#mergedFrom(node)) if (!merged.has(pair.key)) merged.set(pair.key, pair);
    }
    return [...new Map([...merged, ...own]).values()];
  }

  /** Of several mappings the first wins. */
  #mergedFrom(node: YamlNode): readonly Pair[] {
    const from = isSeq(node) ? node.items.map((item) => this.#follow(item as Node | null)) : [node];
    return from.flatMap((each) => (isMap(each) ? this.pairs(each) : []));
  }

  value(node: YamlNode): Value {
    if (isMap(node)) return Object.fromEntries(this.pairs(node).map((pair) => [pair.key, this.value(pair.node)]));
    if (isSeq(node)) {
      this.#budget.spend(node.items.length, this.lineOf(node));
      return node.items.map((item) => this.value(this.#follow(item as Node | null)));
    }
    return isScalar(node) ? ((node.value as Value | undefined) ?? null) : null;
  }

  /** From 1. */
  lineOf(node: Node | null): number {
    return this.#lines.linePos(node?.range?.[0] ?? 0).line;
  }

  #follow(node: Node | null): YamlNode {
    return (this.#targets.get(node as Alias) ?? node) as YamlNode;
  }
}
