import { expect, test } from 'vitest';
import { crc32 } from '../src/checksum.js';

test('the checksum of the standard check value, wherever its bytes are split', () => {
  const bytes = Buffer.from('123456789');
  for (let split = 0; split <= bytes.length; split++)
    expect(crc32(bytes.subarray(split), crc32(bytes.subarray(0, split), 0))).toBe(0xcbf43926);
});
