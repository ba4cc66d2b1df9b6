/** Looks up an entity of any kind by its key. */
import type { FoundEntity } from '@grevy/api';
import { RestFailure, type RestClient } from '../rest/rest-client.js';

/** Returns the entity that has this key, or undefined if there is none. */
export async function entityOf(key: string, rest: RestClient): Promise<FoundEntity | undefined> {
  try {
    return await rest.send<FoundEntity>('GET', `/grevy/entities/${key}`);
  } catch (error) {
    if (error instanceof RestFailure && error.status === 404) return undefined;
    throw error;
  }
}
