/**
 * Remembers in the browser which instances a person has started. This is needed on a server without a sign-in, where people just
 * type their name, and the server does not know who started an instance.
 */
import { readStored, REQUESTS_PREFIX, store } from '../../sign-in/personal-storage.js';
import type { Person } from '../person.js';

/** The most instance keys that are remembered, which is also the most that one search may name. */
const MAX_REMEMBERED = 1_000;

/**
 * Returns the keys of the instances that this person has started in this browser. They are remembered only on a server without
 * sign-in, where people simply type in their names. Returns undefined for a signed-in user.
 */
export function rememberedRequests({ username, canLogout }: Person): readonly string[] | undefined {
  return canLogout ? undefined : (readStored<readonly string[]>(`${REQUESTS_PREFIX}${username}`) ?? []);
}

export function rememberRequest(person: Person, processInstanceKey: string): void {
  const keys = rememberedRequests(person);
  if (keys !== undefined)
    store(`${REQUESTS_PREFIX}${person.username}`, [processInstanceKey, ...keys].slice(0, MAX_REMEMBERED));
}
