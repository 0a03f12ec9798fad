// A semantic-release plugin for the two cases that commit messages describe badly: the first release, and an update of
// a bundled package.
import { execFileSync } from 'node:child_process';
import { generateNotes as listCommits } from '@semantic-release/release-notes-generator';

export function analyzeCommits(_config, context) {
  return hasBundledUpdate(context) ? 'patch' : null;
}

export async function generateNotes(config, context) {
  const { lastRelease, nextRelease, options } = context;
  if (!lastRelease.gitHead) {
    // The commits before the first release fix code that nobody has used, so they are not listed.
    const heading = await listCommits(config, { ...context, commits: [] });
    // semantic-release adds the token to this URL, and `origin` leaves it out.
    const { origin, pathname } = new URL(options.repositoryUrl);
    const readme = `${origin}${pathname.replace(/\.git$/, '')}/blob/${nextRelease.gitTag}/README.md`;
    return `${heading.trim()}\n\nThis is the first release of fleet-role, a GitHub Action and CLI that promotes, demotes and replaces k3s servers when you edit an Ansible inventory. The [README](${readme}) shows how to start, and lists the limits.\n`;
  }
  const notes = await listCommits(config, context);
  if (!hasBundledUpdate(context)) return notes;
  return `${notes.trim()}\n\n### Dependencies\n\n* The bundle is built from an updated \`package-lock.json\`.\n`;
}

/**
 * Dependabot gives a bundled package and a test tool the same commit type, because both are devDependencies. Only the
 * bundled package also changes dist/.
 */
function hasBundledUpdate({ cwd, lastRelease, commits }) {
  if (!lastRelease.gitHead || commits.length === 0) return false;
  // The notes are generated again after the release's own commit, which changes the lock file. So do not use HEAD.
  const range = [lastRelease.gitHead, commits[0].hash];
  const hasChanged = (path) => execFileSync('git', ['diff', '--name-only', ...range, '--', path], { cwd }).length > 0;
  return hasChanged('package-lock.json') && hasChanged('dist');
}
