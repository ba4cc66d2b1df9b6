/** Checks the searches for users, groups, roles, tenants, mapping rules and authorizations, and the searches for members. */
import { meets } from './comparison.js';
import { DEFAULT_ROLES, identitiesOf, type Name } from './entities/identities.js';
import type { Condition, SearchRules } from './entity.js';
import { type Check, expectFields, type Inspection, pick, read, readItems } from './inspection.js';
import { type Item, itemIn, textIn } from './item.js';
import { checkSearch, LARGEST_PAGE, pathOf } from './search-check.js';

interface Kind {
  readonly type: string;
  /** The plural name that URL paths use for this kind. */
  readonly plural: string;
  readonly id: string;
  readonly isBuiltIn?: (item: Item) => boolean;
}

const USER: Kind = { type: 'USER', plural: 'users', id: 'username' };
const CLIENT: Kind = { type: 'CLIENT', plural: 'clients', id: 'clientId' };
const GROUP: Kind = { type: 'GROUP', plural: 'groups', id: 'groupId' };
const MAPPING_RULE: Kind = { type: 'MAPPING_RULE', plural: 'mapping-rules', id: 'mappingRuleId' };
const ROLE: Kind = {
  type: 'ROLE',
  plural: 'roles',
  id: 'roleId',
  isBuiltIn: ({ roleId }) => DEFAULT_ROLES.includes(textIn(roleId)),
};
const TENANT: Kind = {
  type: 'TENANT',
  plural: 'tenants',
  id: 'tenantId',
  isBuiltIn: ({ tenantId }) => tenantId === '<default>',
};
const AUTHORIZATION: Kind = {
  type: 'AUTHORIZATION',
  plural: 'authorizations',
  id: 'authorizationKey',
  isBuiltIn: ({ authorizationKey }) => Number(authorizationKey) < 2 ** 51,
};

const MEMBER_KINDS: readonly (readonly [container: Kind, members: readonly Kind[]])[] = [
  [GROUP, [USER, CLIENT, MAPPING_RULE]],
  [ROLE, [USER, CLIENT, MAPPING_RULE, GROUP]],
  [TENANT, [USER, CLIENT, MAPPING_RULE, GROUP, ROLE]],
];

export const IDENTITY_CHECKS: Readonly<Record<string, Check>> = Object.fromEntries([
  ...[USER, GROUP, ROLE, TENANT, MAPPING_RULE, AUTHORIZATION].flatMap((kind) => [
    [`POST /${kind.plural}/search`, search(kind)] as const,
    [`GET /${kind.plural}/{${kind.id}}`, get(kind)] as const,
  ]),
  ...MEMBER_KINDS.flatMap(([container, members]) =>
    members.map((member) => searchOfRelated(container, member, 'container')),
  ),
  searchOfRelated(GROUP, ROLE, 'member'),
]);

function rulesOf({ id }: Kind): SearchRules {
  const isAmong =
    (field: string): Condition =>
    (item, operand) =>
      meets(item[field] ?? null, { $in: operand });
  return {
    id: [id],
    conditions: {
      resourceIds: isAmong('resourceId'),
      resourcePropertyNames: isAmong('resourcePropertyName'),
    },
  };
}

function storedItems(kind: Kind, { history }: Inspection): readonly Item[] {
  const { entities } = history.computed(identitiesOf);
  return [...entities].flatMap(([name, item]) => (name.startsWith(`${kind.type}:`) ? [item] : []));
}

/** Returns all entities of a kind. The built-in ones are in no record, so they are read from the product. */
async function allItems(kind: Kind, inspection: Inspection): Promise<readonly Item[]> {
  if (kind.isBuiltIn === undefined) return storedItems(kind, inspection);
  const query = { operation: `POST /${kind.plural}/search`, body: { page: { limit: LARGEST_PAGE } } };
  const builtIn = (await readItems(query, inspection)).filter(kind.isBuiltIn);
  return [...builtIn.map((item) => ({ ...item, key: 0 })), ...storedItems(kind, inspection)];
}

function search(kind: Kind): Check {
  return async (operation, inspection) =>
    checkSearch({ operation, items: await allItems(kind, inspection), rules: rulesOf(kind) }, inspection);
}

function get(kind: Kind): Check {
  return async (operation, inspection) => {
    const item = pick(storedItems(kind, inspection), inspection);
    if (item === undefined) return;
    const query = { operation, path: pathOf(operation, item) };
    expectFields(query, itemIn(await read(query, inspection)), item);
  };
}

/**
 * Returns an operation that searches related entities, with its check. `side` says whether the entity in the path is the
 * container or the member.
 */
function searchOfRelated(owner: Kind, related: Kind, side: 'container' | 'member'): readonly [string, Check] {
  const check: Check = async (operation, inspection) => {
    const idIn = (name: Name) => name.slice(name.indexOf(':') + 1);
    const pairs = inspection.history
      .computed(identitiesOf)
      .memberships.map(({ container, member }) =>
        side === 'container' ? ([container, member] as const) : ([member, container] as const),
      )
      .filter(([one, other]) => one.startsWith(`${owner.type}:`) && other.startsWith(`${related.type}:`));
    const [name] = pick(pairs, inspection) ?? [];
    if (name === undefined) return;
    const known = await allItems(related, inspection);
    const items = pairs
      .filter(([each]) => each === name)
      .map(
        ([, other]) =>
          known.find((item) => item[related.id] === idIn(other)) ?? { [related.id]: idIn(other) },
      );
    await checkSearch(
      { operation, path: { [owner.id]: idIn(name) }, items, rules: rulesOf(related) },
      inspection,
    );
  };
  return [`POST /${owner.plural}/{${owner.id}}/${related.plural}/search`, check];
}
