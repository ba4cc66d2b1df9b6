/** `import 'grevy/testing/vitest'` gives `expect` of Vitest the matchers for process instances. */
import { expect } from 'vitest';
import { processMatchers, type ProcessMatchers } from './index.js';

declare module 'vitest' {
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type
  interface Matchers<T> extends ProcessMatchers<void, T> {}
}

expect.extend(processMatchers);
