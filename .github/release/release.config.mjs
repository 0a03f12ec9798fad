// Conventional Commits determine the version. A release commits it, tags vX.Y.Z, attaches the
// tarball and moves the major tag.
// Pass this file by absolute path, so that semantic-release resolves the plugins next to it.

const repository = `${process.env.GITHUB_SERVER_URL}/${process.env.GITHUB_REPOSITORY}`;

// GitHub rejects a description of more than 125,000 characters. The tag has been pushed by then, so a second run would
// publish nothing.
const releaseBodyTemplate = `<% if (nextRelease.notes.length <= 30000) { %><%= nextRelease.notes %>
<% } else { %>This release has [too many changes to list](${repository}/commits/<%= nextRelease.gitTag %>).
<% } %>
The [changelog](${repository}/blob/<%= nextRelease.gitTag %>/CHANGELOG.md) has the upgrade steps.

To pin a workflow to this release:

~~~yaml
- uses: ${process.env.GITHUB_REPOSITORY}@<%= nextRelease.gitHead %> # <%= nextRelease.gitTag %>
~~~
`;

export default {
  branches: ['main'],
  // The default, `repository` in package.json, names the source of the last release, which a fork inherits.
  repositoryUrl: `${repository}.git`,
  // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
  tagFormat: 'v${version}',
  plugins: [
    ['@semantic-release/commit-analyzer', { preset: 'conventionalcommits' }],
    ['./changes.mjs', { preset: 'conventionalcommits' }],
    // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
    ['@semantic-release/exec', { prepareCmd: 'bash .github/release/set-version.sh "${nextRelease.version}"' }],
    [
      '@semantic-release/git',
      {
        assets: ['README.md', 'package.json', 'package-lock.json'],
        // biome-ignore lint/suspicious/noTemplateCurlyInString: semantic-release fills it in
        message: 'chore(release): ${nextRelease.version} [skip ci]',
      },
    ],
    ['@semantic-release/exec', { prepareCmd: 'bash .github/release/pack.sh' }],
    // Comments on issues and pull requests would need further permissions.
    [
      '@semantic-release/github',
      {
        assets: ['fleet-role-*.tgz'],
        releaseBodyTemplate,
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
