// A conversion is declined before it would fill the disk.
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, it } from 'vitest';
import { requireConversionSpace } from '../src/conversion/conversion-space.js';

it.each([
  ['the streams and the largest copy', {}, 13],
  ['only that copy with an external NATS', { existingNats: {} }, 5],
])('a conversion needs space for %s', async (_, settings, bytes) => {
  const dataDirectory = directoryWith({
    'partitions/1/state/data.mdb': '123',
    'read-model/read-model.db': '12345',
  });

  await requireConversionSpace({ dataDirectory, settings, reservedBytes: 0 });
  await expect(requireConversionSpace({ dataDirectory, settings, reservedBytes: 2 ** 52 })).rejects.toThrow(
    `It takes ${bytes} bytes`,
  );
});
