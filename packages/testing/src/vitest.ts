/** `import 'grevy/testing/vitest'` gives `expect` of Vitest the matchers for process instances. */
import { expect } from 'vitest';
import { processMatchers, type ProcessMatchers } from './index.js';

declare module 'vitest' {
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type
  interface Matchers<
    R extends void | Promise<void> = void | Promise<void>,
    T = unknown,
  > extends ProcessMatchers<R, T> {}
}

expect.extend(processMatchers);
