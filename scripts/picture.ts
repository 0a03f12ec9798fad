// npm run picture: draws docs/check-run.png. The bundle plans a pull request against the test servers, and Chromium
// renders the check run that it posts. Needs Linux, root and `chromium`.
import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { marked } from 'marked';
import { applyDiff, blocks, read } from '../test/docs/markdown.js';
import { runAction } from '../test/helpers/action.js';
import { command } from '../test/helpers/command.js';
import { pullRequestEvent } from '../test/helpers/events.js';
import { GitServer } from '../test/helpers/git-server.js';
import { GitHubServer } from '../test/helpers/github-server.js';
import { temporaryFolder } from '../test/helpers/temporary.js';
import { ROOT, Workstation } from '../test/helpers/workstation.js';

/** The classes that GitHub's highlighter gives the lines of a diff. */
const DIFF_CLASSES: Readonly<Record<string, string>> = { '-': 'pl-md', '+': 'pl-mi1', '!': 'pl-mc', '@': 'pl-mdr' };

/** The tutorial's Macs after `init`, before and after the README's edit. */
async function filesOfMove(): Promise<readonly Record<string, string>[]> {
  const user = await Workstation.create();
  try {
    const [inventory = ''] = blocks('yaml', read('docs/guide/tutorial.md'));
    const [diff = ''] = blocks('diff', read('README.md'));
    await user.commit({ 'inventory.yml': inventory });
    await user.run(['init', '--yes', '--no-workflow', '--no-observe']);
    const variables = await readFile(join(user.repository, 'group_vars/all.yml'), 'utf8');
    return [inventory, applyDiff(inventory, diff)].map((text) => ({
      'inventory.yml': text,
      'group_vars/all.yml': variables,
    }));
  } finally {
    await user.close();
  }
}

function toHtml(markdown: string): string {
  return marked(markdown, { async: false }).replace(/(?<=<code class="language-diff">)[^<]*/g, (diff) =>
    diff.replace(/^.+$/gm, (line) => `<span class="${DIFF_CLASSES[line.charAt(0)]}">${line}</span>`),
  );
}

const git = await GitServer.start();
const github = await GitHubServer.start();
const directory = await temporaryFolder('picture');
try {
  const repository = await git.createRepository('octo/fleet');
  const [before, after] = await filesOfMove();
  const baseSha = await repository.commit(before);
  const headSha = await repository.commit(after, { branch: 'edit', from: baseSha });
  const { log } = await runAction({
    event: pullRequestEvent({ baseSha, headSha }),
    serverUrl: git.url,
    apiUrl: github.url,
  });
  const [run] = github.checkRuns;
  if (run?.conclusion !== 'success') throw new Error(`The plan failed:\n${log}`);
  const css = await readFile(join(ROOT, 'node_modules/github-markdown-css/github-markdown-light.css'), 'utf8');
  const page = join(directory, 'page.html');
  // The README shows the picture 520 pixels wide, so it is narrow and ends with the chart.
  const [top] = run.summary.split('**Notes**');
  const body = toHtml(`✓ ${run.name}\n\n### ${run.title}\n\n${top}`);
  await writeFile(
    page,
    `<!doctype html><meta charset="utf-8"><style>${css}</style><body class="markdown-body" style="padding: 16px">${body}`,
  );
  const flags = [
    '--headless',
    '--no-sandbox',
    '--hide-scrollbars',
    '--window-size=520,572',
    '--force-device-scale-factor=2',
  ];
  const files = [`--user-data-dir=${directory}/profile`, `--screenshot=${join(ROOT, 'docs/check-run.png')}`, page];
  // Without a network, Chromium cannot contact its update services.
  await command('unshare', ['--net', 'chromium', ...flags, ...files], { timeout: 300_000 });
} finally {
  await Promise.all([git.close(), github.close(), rm(directory, { recursive: true, force: true })]);
}
