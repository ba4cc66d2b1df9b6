// Readers add the manual's settings to a file that they already have, so a snippet must not change what the rest of that file means.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readConfiguration, SETTINGS } from '@grevy/configuration';
import { loadConfiguration } from '../../packages/server/src/configuration/load-configuration.js';
import { readText } from '@grevy/test-support/repository/repository';
import { PRODUCTION_GUIDE, USER_PAGES } from '@grevy/test-support/repository/pages';

const directory = mkdtempSync(join(tmpdir(), 'grevy-snippets-'));
afterAll(() => rmSync(directory, { recursive: true }));

const SNIPPETS = USER_PAGES.filter((page) => page !== PRODUCTION_GUIDE)
  .flatMap((page) =>
    [...readText(page).matchAll(/^```yaml\n([^]*?)^```$/gm)].map(([, text = '']) => ({ page, text })),
  )
  .filter(
    ({ text }) =>
      /^(zeebe|grevy|camunda|server|management)[.:]/m.test(text) && !text.includes('zeebe-gateway:'),
  );

function fileWith(text: string): string {
  const file = join(directory, 'application.yaml');
  writeFileSync(file, text.replaceAll(/\$\{\w+\}/g, 'a-value-of-the-tests'));
  return file;
}

function portsWith(text: string, environment: Record<string, string>): number[] {
  const { configuration } = readConfiguration({ file: fileWith(text), environment });
  return (['grevy.rest.port', 'management.server.port'] as const).map((path) =>
    configuration.value(SETTINGS[path]),
  );
}

it.each(SNIPPETS)('moves no port with a snippet of $page', ({ text }) => {
  const hasNoOlderName =
    /^ *(camunda:\n +security:|camunda\.(security|cluster\.global-listeners|mcp)|server\.servlet)/m.test(
      text,
    );
  const withOlderPort = () => portsWith(text, { SERVER_PORT: '9700' });

  if (hasNoOlderName) expect(withOlderPort).toThrow('Replace it by management.server.port: 9700');
  else expect(withOlderPort()).toEqual([8080, 9700]);
  expect(portsWith(text, { MANAGEMENT_SERVER_PORT: '9700' })).toEqual([8080, 9700]);
});

it('enables the commands for backups in each snippet that names a store', () => {
  const withStore = SNIPPETS.filter(({ text }) => /store: (FILESYSTEM|S3)/.test(text));

  expect(withStore.length).toBeGreaterThan(1);
  for (const { text } of withStore)
    expect(loadConfiguration({ file: fileWith(text) }).server.isEndpointEnabled('backups'), text).toBe(true);
});
