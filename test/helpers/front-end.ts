import { onTestFinished } from 'vitest';
import { setFrontEnd } from '../../src/messages/option-names.js';

/** Words messages for the CLI until the current test ends. */
export function useCliWording(): void {
  setFrontEnd('cli');
  onTestFinished(() => setFrontEnd('action'));
}
