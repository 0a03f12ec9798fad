// node count.cjs REPORT FAILURES: prints the passed and failed counts of a Vitest JSON report, and appends the names of
// the failed tests to FAILURES.
const { appendFileSync, readFileSync } = require('node:fs');

const [report, failures] = process.argv.slice(2);
const { numPassedTests, numFailedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
for (const { name, assertionResults } of testResults) {
  for (const { status, fullName } of assertionResults) {
    if (status === 'failed') appendFileSync(failures, `FAILED ${name.replace(`${process.cwd()}/`, '')}: ${fullName}\n`);
  }
}
console.log(numPassedTests, numFailedTests);
