// What every storage of documents must do.
import type { ObjectStorage } from '@grevy/rest';
import { expect } from 'vitest';

export async function expectObjectStorage(storage: ObjectStorage): Promise<void> {
  const [first, second] = [Buffer.from('first'), Buffer.from('second')];
  const stored = async () => {
    const bytes = await storage.read('entries', 'a-1');
    return bytes && Buffer.from(bytes).toString();
  };
  expect([await stored(), await storage.list('entries')]).toEqual([undefined, []]);
  expect(await storage.create('entries', 'a-1', first)).toBe(true);
  expect(await storage.create('entries', 'a-1', second)).toBe(false);
  await storage.remove('entries', 'a-1', second);
  expect([await stored(), await storage.list('entries'), await storage.list('chunks')]).toEqual([
    'first',
    ['a-1'],
    [],
  ]);
  await storage.remove('entries', 'a-1', first);
  expect(await storage.create('entries', 'a-1', second)).toBe(true);
  await storage.remove('entries', 'a-1');
  await storage.remove('entries', 'a-1');
  expect([await stored(), await storage.list('entries')]).toEqual([undefined, []]);
}
