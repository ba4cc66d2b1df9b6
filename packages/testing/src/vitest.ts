/** `import 'grevy/testing/vitest'` gives `expect` of Vitest the matchers for process instances. */
import { expect } from 'vitest';
import { processMatchers, type ProcessMatchers } from './index.js';

declare module 'vitest' {
  // The declaration that this one adds to has a parameter.
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type, @typescript-eslint/no-unused-vars
  interface Matchers<T> extends ProcessMatchers {}
}

expect.extend(processMatchers);
