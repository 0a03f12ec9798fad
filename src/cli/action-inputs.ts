import { parse } from 'yaml';
import { asset } from '#assets.js';

export interface Input {
  readonly description: string;
  readonly default: string;
}

let inputs: Readonly<Record<string, Input>> | undefined;

/** The inputs in action.yml. */
export function declaredInputs(): Readonly<Record<string, Input>> {
  inputs ??= (parse(asset('../action.yml')) as { readonly inputs: Record<string, Input> }).inputs;
  return inputs;
}

export function isSwitch(input: Input): boolean {
  return input.default === 'true' || input.default === 'false';
}
