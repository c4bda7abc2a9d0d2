version: 2
updates:
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ['*']
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    groups:
      compatible:
        update-types: [minor, patch]
        # It is pinned for the reason in docs/DEPENDENCIES.md, and gets pull requests of its own.
        exclude-patterns: [jq-wasm]
