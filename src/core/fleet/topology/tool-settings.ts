// Reads the k3s settings that a host's provisioning tool would write for each role.
//
// One template that only Ansible can evaluate must not hide the rest of a variable. In
// `--node-ip={{ ansible_facts.x }} --node-label pool=runners`, the label is known and the address is not. An unknown
// part keeps its text, so the same template in both roles is no difference between them.

import { type Inventory, isOwn, type Variable } from '#core/inventory/inventory.js';
import { isValueMap, type Value, Vaulted } from '#core/inventory/value.js';
import { parseValue } from '#core/inventory/yaml.js';
import { isCredentialName } from '#core/text/secret-names.js';
import type { Role, ToolName } from '../fleet.js';
import { ANY_FLAG, type DeclaredFlag, itemsIn, type RoleSettings, SHORT_FLAGS } from '../node-flags.js';
import { PREFIX } from '../variables.js';
import { wordsIn } from './k3s-settings.js';

const TAINTS = `${PREFIX}node_taints`;
const K3S_ANSIBLE = {
  server: ['server_config_yaml', 'extra_server_args'],
  agent: ['agent_config_yaml', 'extra_agent_args'],
};

/** The variables from which each tool takes the k3s settings of each role, in the order in which it merges them. */
const VARIABLES: Readonly<Record<ToolName, Readonly<Record<Role, readonly string[]>>>> = {
  'k3s-ansible': K3S_ANSIBLE,
  'techno-tim': { server: ['extra_server_args'], agent: ['extra_agent_args'] },
  pyratlabs: { server: ['k3s_server', 'k3s_agent'], agent: ['k3s_agent'] },
  collection: { server: [TAINTS], agent: [TAINTS] },
  // Forks of k3s-ansible keep its variables.
  unknown: K3S_ANSIBLE,
};

export function readRoleSettings(inventory: Inventory, host: string, tool: ToolName, role: Role): RoleSettings {
  let flags: readonly DeclaredFlag[] = [];
  const inherited: DeclaredFlag[] = [];
  for (const name of VARIABLES[tool][role]) {
    for (const [index, variable] of inventory.valuesOf(host, name).entries()) {
      const read = new FlagReader(inventory, host, variable).read();
      if (!isOwn(variable)) inherited.push(...read);
      // The PyratLabs role merges its two mappings, and a key of the second replaces the whole value of the first.
      const isReplaced = ({ flag }: DeclaredFlag): boolean =>
        tool === 'pyratlabs' && flag !== ANY_FLAG && read.some((each) => each.flag === flag);
      // Only the assignment with the highest precedence takes effect.
      if (index === 0) flags = [...flags.filter((each) => !isReplaced(each)), ...read];
    }
  }
  return { flags, inherited };
}

/** Stands for an unknown part. It is one plain word in both YAML and the shell. */
const PLACEHOLDER = /FLEET_ROLE_PART(\d+)_/g;
const ONLY_PLACEHOLDERS = /^\s*(?:FLEET_ROLE_PART\d+_\s*)+$/;
/** A Jinja expression, statement or comment. It is captured, so that `split` keeps it. */
const TAG = /(\{[{%#](?:(?!\{[{%#]).)*?[}%#]\})/s;
const BLOCK_START = /^\{%[-+\s]*(?:if|for)\b/;
const BLOCK_END = /^\{%[-+\s]*end(?:if|for)\b/;
/** A flag in the text of a template, as `--name` or as a YAML key. It captures the name and the word that follows. */
const SPELLED_FLAG = /(?:--|^ *(?=[a-z-]+:))([a-z][a-z-]*)[=: ]*(?=([^\s'"]{0,200}))/gm;
/** A label or taint of any other form counts as unknown, because the API would reject it in the middle of a change. */
const SYNTAX = new Map([
  ['node-label', /^\w[\w./-]*(?:=[\w.-]{0,63})?$/],
  ['node-taint', /^\w[\w./-]*(?:=[\w.-]{0,63})?:(?:NoSchedule|PreferNoSchedule|NoExecute)$/],
]);
/** These bound the work on circular and exponential templates. */
const MAX_REFERENCES = 20;
const MAX_LENGTH = 20_000;

/**
 * Reads one assignment for one host. It replaces each unknown part with a placeholder, parses the result as arguments
 * or as YAML, and then puts the templates back into the values.
 */
class FlagReader {
  readonly #inventory: Inventory;
  readonly #host: string;
  readonly #variable: Variable;
  readonly #unknownParts: string[] = [];
  #references = 0;

  constructor(inventory: Inventory, host: string, variable: Variable) {
    this.#inventory = inventory;
    this.#host = host;
    this.#variable = variable;
  }

  read(): readonly DeclaredFlag[] {
    const { name, written } = this.#variable;
    const value = this.#expand(written ?? '');
    if (name === TAINTS) return this.#buildFlags('node-taint', value);
    if (isValueMap(value)) return this.#readMapping(value);
    const text = [value].flat().join(' ');
    if (text.length > MAX_LENGTH) return [this.#unknownFlag(ANY_FLAG, text)];
    return name.endsWith('_args') ? this.#readArguments(text) : this.#readDocument(text);
  }

  /** Resolves the templates that can be, and replaces the others with placeholders. */
  #expand(value: Value): Value {
    if (Array.isArray(value)) return value.map((item) => this.#expand(item));
    const whole = this.#inventory.renderPublic(this.#host, value);
    if (whole !== undefined) return whole;
    if (typeof value !== 'string' || value.length > MAX_LENGTH) return this.#placeholder(this.#variable.name);
    return this.#expandText(value);
  }

  /**
   * A whole `{% if %}` or `{% for %}` block becomes one placeholder, because it is unknown which of its text applies.
   */
  #expandText(template: string): string {
    let text = '';
    let openBlock = '';
    let depth = 0;
    for (const part of template.split(TAG)) {
      if (part.startsWith('{#')) continue;
      if (BLOCK_START.test(part)) depth += 1;
      if (depth > 0) openBlock += part;
      else text += TAG.test(part) ? this.#expandTag(part) : part;
      if (!BLOCK_END.test(part)) continue;
      depth -= 1;
      if (depth === 0) {
        text += this.#placeholder(openBlock);
        openBlock = '';
      }
    }
    return openBlock === '' ? text : text + this.#placeholder(openBlock);
  }

  /**
   * A tag that only names a variable is expanded part by part too. techno-tim's sample gives both roles `{{ extra_args
   * }}`, of which only a part can be resolved.
   */
  #expandTag(tag: string): string {
    const name = /^\{\{\s*(\w+)\s*\}\}$/.exec(tag)?.[1] ?? '';
    const [named] = isCredentialName(name) ? [] : this.#inventory.valuesOf(this.#host, name);
    const isReadable = named?.isConfidential === false && !(named.written instanceof Vaulted);
    const isFollowed = isReadable && ++this.#references <= MAX_REFERENCES;
    const value = isFollowed ? this.#expand(named.written) : this.#inventory.renderPublic(this.#host, tag);
    if (value === undefined) return this.#placeholder(tag);
    return typeof value === 'object' && value !== null ? JSON.stringify(value) : String(value ?? '');
  }

  #placeholder(template: string): string {
    return `FLEET_ROLE_PART${this.#unknownParts.push(template) - 1}_`;
  }

  #restore(text: string): string {
    return text.replace(PLACEHOLDER, (_, index) => this.#unknownParts[Number(index)] ?? '');
  }

  #readArguments(text: string): readonly DeclaredFlag[] {
    const words = [...wordsIn(text)];
    const flags: DeclaredFlag[] = [];
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
      const [, name, value] = /^--?([a-z][a-z\d-]*)(?:=(.*))?$/s.exec(word) ?? [];
      if (name === undefined) {
        flags.push(...this.#guessFlags(word));
        continue;
      }
      const [next = '-'] = words;
      // The next word is a flag, or a template that spells one out.
      const isFlagNext = /^-(?!\d)|\{.*--\w/s.test(this.#restore(next));
      // The value of `--kubelet-arg --max-pods=250` only looks like a flag, as may a secret.
      const takesNext = value === undefined && (name.endsWith('-arg') || isCredentialName(name) || !isFlagNext);
      const written = takesNext ? (words.shift() ?? '') : (value ?? true);
      flags.push(...this.#buildFlags(SHORT_FLAGS[name] ?? name, written));
    }
    return flags;
  }

  #readDocument(text: string): readonly DeclaredFlag[] {
    // A line with nothing but placeholders is not valid in a YAML mapping, so it is read separately.
    const { open = [], plain = [] } = Object.groupBy(text.split('\n'), (line) =>
      ONLY_PLACEHOLDERS.test(line) ? 'open' : 'plain',
    );
    return [...this.#readMapping(parseValue(plain.join('\n'))), ...open.flatMap((line) => this.#guessFlags(line))];
  }

  #readMapping(document: Value | undefined): readonly DeclaredFlag[] {
    if (document === null) return [];
    if (document === undefined || !isValueMap(document)) return [this.#unknownFlag(ANY_FLAG, this.#variable.name)];
    return Object.entries(document).flatMap(([key, value]) =>
      this.#buildFlags(key.replace(/\+$/, ''), this.#expand(value)),
    );
  }

  /** A template in the place of a flag may produce the flags that it spells out, or any flag if it spells out none. */
  #guessFlags(word: string): readonly DeclaredFlag[] {
    const template = this.#restore(word);
    if (template === word) return [];
    const named = [...template.matchAll(SPELLED_FLAG)];
    if (named.length === 0) return [this.#unknownFlag(ANY_FLAG, template)];
    return named.map(([, flag = '', value]) => this.#unknownFlag(flag, `${value} ${template}`));
  }

  #buildFlags(flag: string, written: Value): readonly DeclaredFlag[] {
    return [written].flat().flatMap((item): readonly DeclaredFlag[] => {
      if (item === null || item === '') return [];
      if (typeof item === 'object') return [this.#unknownFlag(flag, JSON.stringify(item))];
      return itemsIn(flag, String(item)).map((value) => {
        const isKnown = this.#restore(value) === value && (SYNTAX.get(flag) ?? /^\P{Cc}*$/u).test(value);
        const scalarForm = typeof item === 'string' ? 'text' : 'literal';
        const form = Array.isArray(written) ? 'list' : scalarForm;
        return { flag, value: this.#restore(value), isKnown, form, variable: this.#variable.name };
      });
    });
  }

  #unknownFlag(flag: string, value: string): DeclaredFlag {
    return { flag, value, isKnown: false, form: 'text', variable: this.#variable.name };
  }
}
