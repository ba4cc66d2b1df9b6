// What the tests of the readers share.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { bundleInMemory, readWhole, type SourceReading } from '../../src/index.js';

export function temporaryFile(name: string): string {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-readers-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return join(directory, name);
}

export async function contentOf(reading: SourceReading) {
  const bundle = await bundleInMemory(reading);
  const hierarchies = await readWhole(bundle, 'hierarchies');
  return {
    source: bundle.source,
    hierarchies,
    resources: await readWhole(bundle, 'resources'),
    messages: await readWhole(bundle, 'messages'),
    identity: await readWhole(bundle, 'identity'),
    /** The kinds of the findings about the source, and of those about instances. */
    sourceKinds: bundle.source.findings.map(({ kind }) => kind),
    kinds: hierarchies.flatMap(({ findings }) => findings.map(({ kind }) => kind)),
    entries: (type: string) =>
      hierarchies.flatMap(({ entries }) =>
        entries.filter((entry) => entry.type === type).map(({ value }) => value),
      ),
  };
}
