// All jobs of a process share their fetched tokens, and so would the tests.
import { beforeEach, vi } from 'vitest';
import { forgetToken } from '../src/outbound/token-cache.js';
import { RecentCache } from '../src/recent-cache.js';

export function forgetTokensAfterEachTest(): void {
  beforeEach(() => {
    const obtain = vi.spyOn(RecentCache.prototype, 'obtain');
    return () => {
      for (const [key] of obtain.mock.calls) forgetToken(key);
      obtain.mockRestore();
    };
  });
}
