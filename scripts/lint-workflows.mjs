// npm run lint:workflows: runs actionlint on .github/workflows and on the workflows in README.md.
import { spawnSync } from 'node:child_process';
import { readmeWorkflows } from '../test/helpers/readme-workflows.ts';

function actionlint(args, input) {
  const { status, error } = spawnSync('actionlint', args, { input, stdio: ['pipe', 'inherit', 'inherit'] });
  if (error) {
    console.error(`actionlint could not be run (${error.message}). Install it with "bash .ci/install.sh".`);
    process.exit(1);
  }
  if (status !== 0) process.exitCode = 1;
}

actionlint([]);
for (const [index, text] of readmeWorkflows().entries()) {
  actionlint(
    ['-config-file', '.github/actionlint.yaml', '-stdin-filename', `README.md, workflow ${index + 1}`, '-'],
    text,
  );
}
