/** Looks up one entity by its key. */
import type { WholeRowOf } from '@grevy/api';
import { formatPolicyDuration } from '@grevy/api/job-policy-words';
import type { EntityKind } from '@grevy/read-model';
import type { Call } from './call.js';
import { notFound, type Problem } from './problem.js';

/**
 * Returns the entity of this kind with the given key.
 * @throws Problem (NOT_FOUND) if there is none
 */
export async function entity<Kind extends EntityKind>(
  kind: Kind,
  key: string,
  call: Call,
): Promise<WholeRowOf<Kind>> {
  const readModel = await call.readModel();
  const row = await readModel.find(kind, key, call.access);
  if (row === undefined) throw noSuch(kind, key, kind === 'process-instances' ? expiryNote(call) : '');
  return row;
}

/** Returns a note on the retention for a "not found" error, so that an expired instance does not seem never to have existed. */
function expiryNote({ services }: Call): string {
  const { retention } = services.server;
  const note = '. An ended instance leaves the history after its retention';
  // A standalone gateway does not know the retention that the brokers use, so the note only names the setting.
  if (retention === undefined) return `${note} (grevy.readModel.retention)`;
  const { afterEndMs, ofProcess } = retention;
  const settings = [
    ...(afterEndMs === null ? [] : [`grevy.readModel.retention is ${formatPolicyDuration(afterEndMs)}`]),
    ...(Object.keys(ofProcess).length === 0 ? [] : ['see grevy.readModel.retentionOfProcess']),
  ];
  return settings.length === 0 ? '' : `${note} (${settings.join('; ')})`;
}

export function noSuch(kind: string, key: string, note = ''): Problem {
  const words = kind.replace(/-/g, ' ').replace(/ies$/, 'y').replace(/s$/, '');
  return notFound(
    `Expected to find ${/^(?!us)[aeiou]/.test(words) ? 'an' : 'a'} ${words} with key '${key}', but there is none${note}`,
  );
}
