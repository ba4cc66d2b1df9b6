version: 2
updates:
  # Many bundled libraries are devDependencies, so those are updated too.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    versioning-strategy: increase
    open-pull-requests-limit: 20
    commit-message:
      prefix: chore
    groups:
      patches:
        update-types: [patch]
    ignore:
      # From 1.6.0 it needs Node-API 10 without declaring that, and crashes Node.js 20.
      - dependency-name: fs-native-extensions
        versions: ['>=1.6.0']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
