// Conventional Commits determine the version. A release commits it with the changelog, tags vX.Y.Z, attaches the
// tarball and moves the major tag.
// Pass this file by absolute path, so that semantic-release resolves the plugins next to it.
export default {
  branches: ['main'],
  // The default, `repository` in package.json, names the source of the last release, which a fork inherits.
  repositoryUrl: `${process.env.GITHUB_SERVER_URL}/${process.env.GITHUB_REPOSITORY}.git`,
  // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
  tagFormat: 'v${version}',
  plugins: [
    ['@semantic-release/commit-analyzer', { preset: 'conventionalcommits' }],
    ['@semantic-release/release-notes-generator', { preset: 'conventionalcommits' }],
    '@semantic-release/changelog',
    // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
    ['@semantic-release/exec', { prepareCmd: 'bash .github/release/set-version.sh "${nextRelease.version}"' }],
    [
      '@semantic-release/git',
      {
        assets: ['CHANGELOG.md', 'package.json', 'package-lock.json'],
        // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
        message: 'chore(release): ${nextRelease.version} [skip ci]\n\n${nextRelease.notes}',
      },
    ],
    ['@semantic-release/exec', { prepareCmd: 'bash .github/release/pack.sh' }],
    // Comments on issues and pull requests would need further permissions.
    [
      '@semantic-release/github',
      {
        assets: ['fleet-role-*.tgz'],
        successComment: false,
        failComment: false,
        failTitle: false,
        releasedLabels: false,
      },
    ],
    [
      '@semantic-release/exec',
      {
        // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
        successCmd: 'bash .github/release/move-major-tag.sh "${nextRelease.gitTag}"',
      },
    ],
  ],
};
