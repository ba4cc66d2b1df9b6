/**
 * Groups the settings below `camunda.security.initialization` and `grevy.security.readyRoles` into entries such as users, groups
 * and roles. It accepts every spelling of a setting's name (spec 32 §3.2).
 */
import { relaxed, SETTINGS, type Configuration } from '@grevy/configuration';
import type { OwnerType } from '@grevy/protocol';

export const INITIALIZATION = 'camunda.security.initialization';
export const READY_ROLES = 'grevy.security.readyRoles';

const MEMBERS = ['users', 'clients', 'mapping-rules'] as const;
const FIELDS = {
  users: ['username', 'password', 'name', 'email'],
  groups: ['group-id', 'name', 'description', ...MEMBERS],
  roles: ['role-id', 'name', 'description', ...MEMBERS, 'groups'],
  tenants: ['tenant-id', 'name', 'description', ...MEMBERS, 'groups', 'roles'],
  'mapping-rules': ['mapping-rule-id', 'name', 'claim-name', 'claim-value'],
  authorizations: [
    'owner-type',
    'owner-id',
    'resource-type',
    'resource-id',
    'resource-property-name',
    'permissions',
  ],
  'default-roles': [...MEMBERS, 'groups'],
  'ready-roles': ['role', 'processes', 'decisions', 'messages', ...MEMBERS, 'groups', 'roles'],
} as const;

type List = keyof typeof FIELDS;
export type Field = (typeof FIELDS)[List][number];

export const MEMBER_FIELDS: Readonly<Record<OwnerType, Field>> = {
  USER: 'users',
  CLIENT: 'clients',
  MAPPING_RULE: 'mapping-rules',
  GROUP: 'groups',
  ROLE: 'roles',
};

// The keys of `FIELDS` are the names of the lists.
const LISTS = Object.keys(FIELDS) as readonly List[];

/** The names from Camunda's documentation, mapped to the names that the Helm chart writes. */
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ['mappings', 'mappingrules'],
  ['mappingid', 'mappingruleid'],
]);

export class Entry {
  readonly #fields = new Map<Field, { readonly source: string; readonly texts: readonly string[] }>();

  /**
   * Creates an entry without fields.
   * @param label the entry's index in its list or, for a default role, the role's ID as it was written
   */
  constructor(readonly label: string) {}

  /** Adds values to a field. A later source replaces the field, whereas the items of the same source accumulate. */
  add(field: Field, source: string, texts: readonly string[]): void {
    const earlier = this.#fields.get(field);
    this.#fields.set(field, {
      source,
      texts: earlier?.source === source ? [...earlier.texts, ...texts] : texts,
    });
  }

  has(field: Field): boolean {
    return this.#fields.has(field);
  }

  /** Returns the field's text untrimmed, because spaces may be part of a password. */
  exactText(field: Field): string {
    return this.#fields.get(field)?.texts.at(-1) ?? '';
  }

  text(field: Field): string {
    return this.exactText(field).trim();
  }

  items(field: Field): readonly string[] {
    const items = this.#fields.get(field)?.texts ?? [];
    return items.map((item) => item.trim()).filter((item) => item !== '');
  }
}

export interface InitializationEntries {
  of(list: List): readonly Entry[];
  readonly unknownNames: readonly string[];
}

export function initializationEntries(configuration: Configuration): InitializationEntries {
  const lists = LISTS.filter((list) => list !== 'ready-roles');
  return entriesOf(configuration.givenLeaves(SETTINGS[INITIALIZATION]), lists, '');
}

export function readyRoleEntries(configuration: Configuration): InitializationEntries {
  return entriesOf(configuration.givenLeaves(SETTINGS[READY_ROLES]), ['ready-roles'], 'ready-roles.');
}

/**
 * Groups the given settings into the entries of the known lists, and collects the unknown setting names.
 * @param prefix is prepended to each setting's name, such as `ready-roles.` for names that lack the name of their list
 */
function entriesOf(
  given: ReturnType<Configuration['givenLeaves']>,
  known: readonly List[],
  prefix: string,
): InitializationEntries {
  const lists = new Map(known.map((list) => [list, new Map<string, Entry>()]));
  const unknownNames: string[] = [];
  const leaves = given.toSorted(
    (a, b) => Number(a.origin.kind !== 'file') - Number(b.origin.kind !== 'file'),
  );
  for (const { name, raw, origin } of leaves) {
    const place = placeOf(prefix + name);
    const entries = place && lists.get(place.list);
    if (place === undefined || entries === undefined) {
      // An unknown setting with an empty value is normally ignored, but not below `grevy.security.readyRoles`. If `processes`
      // were misspelled there, ignoring it would grant the role for all processes.
      if (raw !== '' || prefix !== '') unknownNames.push(name);
      continue;
    }
    const entry = entries.getOrInsertComputed(relaxed(place.label), () => new Entry(place.label));
    // If one string is given for a whole list, split it at commas. A single list item is not split, because it may be an LDAP
    // name, which contains commas.
    const isJoined = typeof raw === 'string' && place.field.endsWith('s') && !place.isItem;
    entry.add(place.field, origin.kind, isJoined ? raw.split(',') : [raw].flat());
  }
  return { of: (list) => [...(lists.get(list)?.values() ?? [])], unknownNames };
}

/**
 * Parses a setting's name into list, label and field. It tries each split, because an environment variable does not show which
 * underscores separate names: `…_DEFAULT_ROLES_READONLY_ADMIN_MAPPING_RULES_0`.
 */
function placeOf(name: string) {
  const words = name.split(/[.[\]]+/).filter((word) => word !== '');
  const isItem = /^\d+$/.test(words.at(-1) ?? '');
  if (isItem) words.pop();
  for (const listWords of [1, 2]) {
    const list = spelledAs(LISTS, words.slice(0, listWords));
    if (list === undefined) continue;
    for (let fieldStart = listWords + 1; fieldStart < words.length; fieldStart += 1) {
      const label = words.slice(listWords, fieldStart).join('-');
      const field = spelledAs<Field>(FIELDS[list], words.slice(fieldStart));
      if (field !== undefined && (list === 'default-roles' || /^\d+$/.test(label)))
        return { list, label, field, isItem };
    }
  }
  return undefined;
}

function spelledAs<Name extends string>(names: readonly Name[], words: readonly string[]): Name | undefined {
  const written = relaxed(words.join(''));
  return names.find((name) => relaxed(name) === (SYNONYMS.get(written) ?? written));
}
