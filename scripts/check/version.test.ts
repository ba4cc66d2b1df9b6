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
