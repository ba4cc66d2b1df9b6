// Directories that are removed when the benchmark exits, also after an error.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const directories = [];
process.on('exit', () => {
  for (const directory of directories) rmSync(directory, { recursive: true, force: true, maxRetries: 5 });
});

export function temporaryDirectory() {
  directories.push(mkdtempSync(join(tmpdir(), 'grevy-bench-')));
  return directories.at(-1);
}
