name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: NODE_MAJOR
          cache: npm
      - run: npm ci
      - run: npm run check
      - run: npx grevy coverage --min 100 npm test
      - run: docker build .
