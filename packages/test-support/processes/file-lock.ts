// A lock between test processes. The system releases it when its process dies.
import { tryLock } from 'fs-native-extensions';
import { mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout } from 'node:timers/promises';

export async function withFileLock<T>(file: string, work: () => Promise<T>): Promise<T> {
  await mkdir(dirname(file), { recursive: true });
  const lock = await open(file, 'w');
  try {
    while (!tryLock(lock.fd)) await setTimeout(100);
    return await work();
  } finally {
    await lock.close();
  }
}
