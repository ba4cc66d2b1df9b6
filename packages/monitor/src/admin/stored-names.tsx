/** The stored names of the users, groups, roles, tenants and mapping rules that the person may read. */
import type { SecuritySettings } from '@grevy/api';
import { type Identity, type IdentityItem, idOf, searchPathOf, STORED_TYPES } from '@grevy/api/identity';
import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { useNames } from '../people/names.js';
import { searchAll, useIdentityData } from './identity-data.js';
import { isExternal } from './words.js';

const Names = createContext<ReadonlyMap<string, string> | undefined>(undefined);

export function StoredNames({
  security,
  children,
}: {
  security: SecuritySettings;
  children: ComponentChildren;
}) {
  const names = useIdentityData('names', async (signal) => {
    const ofEachType = STORED_TYPES.filter((type) => !isExternal(type, security)).map(async (type) => {
      // The search can fail, for example if the tenant API is disabled. The page then shows IDs instead of names.
      const items = await searchAll<IdentityItem>(searchPathOf(type), signal).catch(() => []);
      return items.map((item) => [`${type} ${idOf(type, item)}`, item['name'] ?? ''] as const);
    });
    return new Map((await Promise.all(ofEachType)).flat());
  });
  return <Names.Provider value={names.value}>{children}</Names.Provider>;
}

/** Returns a function that gives the display name of an identity, or its ID if it has no name. */
export function useStoredName(): (identity: Identity) => string {
  const names = useContext(Names);
  const people = useNames();
  return ({ type, id }) => names?.get(`${type} ${id}`) || (type === 'USER' ? people.user(id) : id);
}
