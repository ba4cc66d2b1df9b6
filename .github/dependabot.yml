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
      # From 1000.0.0 it runs the commands that a value such as $(…) names, but users' text has to stay text.
      - dependency-name: dotenv-expand
        versions: ['>=1000.0.0']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
