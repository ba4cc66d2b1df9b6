/** One entity by its key. */
import type { WholeRowOf } from '@grevy/api';
import type { EntityKind } from '@grevy/read-model';
import type { Call } from './call.js';
import { notFound, type Problem } from './problem.js';

/** @throws Problem (NOT_FOUND) */
export async function entity<Kind extends EntityKind>(
  kind: Kind,
  key: string,
  call: Call,
): Promise<WholeRowOf<Kind>> {
  const readModel = await call.readModel();
  const row = await readModel.find(kind, key, call.access);
  if (row === undefined) throw noSuch(kind, key);
  return row;
}

export function noSuch(kind: string, key: string): Problem {
  const words = kind.replace(/-/g, ' ').replace(/ies$/, 'y').replace(/s$/, '');
  return notFound(
    `Expected to find ${/^(?!us)[aeiou]/.test(words) ? 'an' : 'a'} ${words} with key '${key}', but there is none`,
  );
}
