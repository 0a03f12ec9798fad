// The part of npm run bench that counts how often a run inspects a simulated host. To run it alone:
// node --import ./scripts/typescript.mjs test/bench/bench-observations.mjs
import { countObservations } from '../model/count-observations.js';

/** Prints the counts, and returns for each command how many times as many 60 hosts need as 6. */
export async function benchObservations() {
  const ratios = {};
  console.log('\n| Host observations | 6 hosts | 60 hosts |\n| --- | --- | --- |');
  for (const mode of ['upgrade', 'restart']) {
    const [small, large] = [await countObservations(mode, 6), await countObservations(mode, 60)];
    console.log(`| \`${mode}\` | ${small} | ${large} |`);
    ratios[mode] = large / small;
  }
  return ratios;
}

if (process.argv[1] === import.meta.filename) await benchObservations();
