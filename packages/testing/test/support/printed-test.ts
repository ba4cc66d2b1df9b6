// Runs a test that `replay` has printed, as a test runner would.
import { expect } from 'vitest';
import { TestEngine } from '../../src/index.js';
import type { ReplayedInstance } from '../../src/replay/index.js';
import '../../src/vitest.js';

export async function runTest(test: string, resources: ReplayedInstance['resources']): Promise<void> {
  const body = /async \(\) => \{\n([^]*)\n\}\);/.exec(test)[1];
  const code = body
    .replace('await using', 'const')
    .replaceAll(/new URL\('\.\/(.+?)', import\.meta\.url\)/g, "file('$1')");
  const file = (path: string) => resources.find(({ name }) => name === decodeURIComponent(path));
  const AsyncFunction = runTest.constructor;
  await new AsyncFunction('TestEngine', 'expect', 'file', 'readFileSync', `${code}\nawait engine.close();`)(
    TestEngine,
    expect,
    file,
    ({ content }) => content,
  );
}
