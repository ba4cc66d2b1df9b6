import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { advisoryLines, outdatedLines, runtimePaths } from './runtime-dependencies.mjs';

const [INSTALLED, BUNDLED, OF_TOOL] = ['db', '@ui/view', 'tool/node_modules/@ui/view'].map(
  (path) => `node_modules/${path}`,
);
const PATHS = runtimePaths(
  {
    packages: {
      [INSTALLED]: { version: '1.0.0' },
      [BUNDLED]: { version: '2.0.0', dev: true },
      [OF_TOOL]: { version: '1.0.0', dev: true },
    },
  },
  { components: [{ group: '@ui', name: 'view', version: '2.0.0' }] },
);

it('lists outdated libraries that are installed or bundled, and not those of tools', () => {
  const entry = (path, current, wanted) => ({
    location: resolve(path),
    current,
    wanted,
    latest: '2.1.0',
    dependent: 'store',
  });
  const report = {
    db: entry(INSTALLED, '1.0.0', '1.0.0'),
    '@ui/view': [entry(BUNDLED, '2.0.0', '2.1.0'), entry(OF_TOOL, '1.0.0', '1.0.0')],
  };

  expect(outdatedLines(report, PATHS, '.')).toEqual([
    'db 1.0.0 -> 2.1.0 (held by store)',
    '@ui/view 2.0.0 -> 2.1.0 (run npm update)',
  ]);
});

it('lists the advisories of a bundled library, and not those of a copy that only a tool has', () => {
  const via = ['db', { name: '@ui/view', range: '<2.1.0', severity: 'high', title: 'Loop', url: 'URL' }];
  const linesFor = (path) =>
    advisoryLines({ vulnerabilities: { '@ui/view': { nodes: [path], via } } }, PATHS);

  expect(linesFor(BUNDLED)).toEqual(['@ui/view <2.1.0 (high): Loop URL']);
  expect(linesFor(OF_TOOL)).toEqual([]);
});

it.each([outdatedLines, advisoryLines])('does not take a failure of npm for good news (%#)', (linesOf) => {
  expect(() => linesOf({ error: { code: 'ECONNREFUSED' } }, PATHS, '.')).toThrow('has failed');
});
