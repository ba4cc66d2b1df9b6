import { defineConfig } from 'vitest/config';

// Without a configuration of its own, Vitest would use that of a folder above this one.
export default defineConfig({
  test: { include: ['test/**/*.test.ts'], hookTimeout: 120_000, testTimeout: 60_000 },
});
