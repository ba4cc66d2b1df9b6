// The version stands in several places, which have to agree with the root's package.json.
import { expect, it } from 'vitest';
import { filesBelow, readText } from '@grevy/test-support/repository/repository';
import { USER_PAGES } from '@grevy/test-support/repository/pages';

const VERSION: string = JSON.parse(readText('package.json')).version;
const MANIFESTS = filesBelow('packages', /^package\.json$/).filter((path) =>
  /^packages\/(exporters\/)?[^/]+\/package\.json$/.test(path),
);
const WORKSPACE_DEPENDENCY = /"@grevy\/[\w-]+": "(.*)"/g;

const versionsIn = (files: readonly string[], pattern: RegExp) =>
  files.flatMap((file) => [...readText(file).matchAll(pattern)].map(([, version]) => ({ file, version })));

it.each([
  ['the manifests', [...MANIFESTS, 'package-lock.json'], /^ {2}"version": "(.*)"/gm],
  ['dependencies within the workspace', [...MANIFESTS, 'package-lock.json'], WORKSPACE_DEPENDENCY],
  ['the server', ['packages/protocol/src/grevy-version.ts'], /GREVY_VERSION = '(.*)'/g],
  ['the client', ['packages/client/src/client-settings.ts'], /CLIENT_VERSION = '(.*)'/g],
  ['the chart', ['container/chart/Chart.yaml'], /^(?:version|appVersion): (.*)$/gm],
  ['the newest version in the changelog', ['CHANGELOG.md'], /^[^]*?\n## (\d\S+)/g],
  ['the archives that the manual names', USER_PAGES, /\bgrevy-(?:[a-z]+-)*(\d+\.\d+\.\d+)/g],
])('is the same in %s', (_, files, pattern) => {
  const found = versionsIn(files, pattern);

  expect(found).not.toEqual([]);
  expect(found.filter(({ version }) => version !== VERSION)).toEqual([]);
});

const ENGINES: string = JSON.parse(readText('package.json')).engines.node;
const [NODE_MAJOR, NODE_MINOR] = ENGINES.match(/\d+/g);
const CONTAINERS_AND_WORKFLOWS = [
  ...['Dockerfile', '.github/workflows/ci.yml', ...USER_PAGES],
  ...['examples', 'packages/grevy/template'].flatMap((folder) => filesBelow(folder, /^Dockerfile$|\.ya?ml$/)),
];

it.each([
  ['the manifests', MANIFESTS, /"node": "(.*)"/g, ENGINES],
  [
    'the launcher',
    ['packages/grevy/bin/launch.js'],
    /OLDEST_NODE = \[(.*)\]/g,
    `${NODE_MAJOR}, ${NODE_MINOR}`,
  ],
  ['new projects', ['packages/protocol/src/grevy-version.ts'], /NODE_MAJOR = '(.*)'/g, NODE_MAJOR],
  ['images and workflows', CONTAINERS_AND_WORKFLOWS, /\bnode(?::|-version: )(\d+)/g, NODE_MAJOR],
])('the version of Node.js in %s is that of `engines`', (_, files, pattern, expected) => {
  const found = versionsIn(files, pattern);

  expect(found).not.toEqual([]);
  expect(found.filter(({ version }) => version !== expected)).toEqual([]);
});
