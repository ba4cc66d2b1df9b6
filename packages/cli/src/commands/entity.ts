/** Looks up an entity of any kind by its key. */
import type { FoundEntity } from '@grevy/api';
import { type RestClient, undefinedIfRejected } from '../rest/rest-client.js';

/** Returns the entity that has this key, or undefined if there is none. */
export function entityOf(key: string, rest: RestClient): Promise<FoundEntity | undefined> {
  return rest.send<FoundEntity>('GET', `/grevy/entities/${key}`).catch(undefinedIfRejected(404));
}
