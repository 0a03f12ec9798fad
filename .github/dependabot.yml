version: 2
updates:
  # An update of a bundled package fails CI until you run `npm ci && npm run bundle` on its branch and commit dist/.
  # Its merge then publishes a patch release: see release/changes.mjs.
  - package-ecosystem: npm
    directory: /
    schedule: { interval: weekly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: build(deps) }
    groups:
      packages:
        update-types: [minor, patch]
    # This follows `runs.using` in action.yml.
    ignore:
      - { dependency-name: "@types/node", update-types: ["version-update:semver-major"] }
  - package-ecosystem: npm
    directory: /.github/release
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: ci(deps) }
    groups:
      release-tools:
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
    cooldown: { default-days: 7 }
    commit-message: { prefix: ci(deps) }
    # CodeQL's two steps fail if their versions differ, so they need one pull request.
    groups:
      actions:
        patterns: ["*"]
