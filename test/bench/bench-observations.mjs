// The part of npm run bench that counts how often a run inspects a simulated host. To run it alone:
// node --import ./scripts/typescript.mjs test/bench/bench-observations.mjs
import { countObservations } from '../model/count-observations.js';

/** Prints the counts, and returns for each case how many times as many 60 hosts need as 6. */
export async function benchObservations() {
  const ratios = {};
  console.log('\n| Host observations | 6 hosts | 60 hosts |\n| --- | --- | --- |');
  for (const mode of ['upgrade', 'restart']) {
    // After a step of two minutes, every observation is over its age limit.
    for (const seconds of [0, 120]) {
      const title = `\`${mode}\`, ${seconds} s per step`;
      const [small, large] = [await countObservations(mode, 6, seconds), await countObservations(mode, 60, seconds)];
      console.log(`| ${title} | ${small} | ${large} |`);
      ratios[title] = large / small;
    }
  }
  return ratios;
}

if (process.argv[1] === import.meta.filename) await benchObservations();
