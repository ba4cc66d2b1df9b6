/** Lists, creates, updates and deletes users, groups, roles, tenants and mapping rules. */
import {
  fieldsOf,
  formatIdentity,
  type Identity,
  IDENTITY_KINDS,
  type IdentityItem,
  idOf,
  isBuiltIn,
  pathOf,
  pluralOf,
  searchPathOf,
  type StoredType,
} from '@grevy/api/identity';
import { printListing } from '../commands/listing.js';
import type { RestClient } from '../rest/rest-client.js';
import type { ConfirmOptions } from '../terminal/confirm.js';
import { UsageFailure } from '../terminal/failure.js';
import { printResult } from '../terminal/output.js';
import { confirmRemoval, confirmRuleEdit } from './own-admin-role.js';
import { readPassword } from './password.js';
import { hasProvider, listPeople, type PeopleOptions } from './people.js';

export interface SaveOptions extends ConfirmOptions {
  readonly firstAdmin?: boolean;
  readonly samePerson?: boolean;
  readonly sameTenant?: boolean;
  /** Whether the command asks for a new password for the user. */
  readonly password?: boolean;
}

type Values = Readonly<Record<string, string>>;

export async function list(type: StoredType, rest: RestClient, options: PeopleOptions): Promise<void> {
  const isFiltered = options.search !== undefined || options.left === true;
  if (type === 'USER' && (isFiltered || (await hasProvider(rest)))) return listPeople(rest, options);
  const { id, fields } = IDENTITY_KINDS[type];
  return printListing<IdentityItem>(
    rest,
    {
      path: searchPathOf(type),
      filter: {},
      sort: [{ field: id.name, order: 'ASC' }],
      plural: pluralOf(type),
      columns: [
        ...[id, ...fields].map(({ name, label }) => ({
          title: label.toUpperCase(),
          cell: (item: IdentityItem) => item[name] ?? '',
          canBeCut: name !== id.name,
        })),
        { title: 'BUILT IN', cell: (item) => (isBuiltIn({ type, id: idOf(type, item) }) ? 'yes' : '') },
      ],
    },
    options,
  );
}

export async function create(
  identity: Identity,
  values: Values,
  rest: RestClient,
  options: SaveOptions,
): Promise<void> {
  const { id, plural } = IDENTITY_KINDS[identity.type];
  const created = await rest.send<IdentityItem>(
    'POST',
    options.firstAdmin === true ? '/setup/user' : `/${plural}`,
    {
      [id.name]: identity.id,
      ...fieldsOf(identity, values),
      ...(identity.type === 'USER' && { password: await readPassword() }),
      ...(options.samePerson === true && { isSamePerson: true }),
      ...(options.sameTenant === true && { isSameTenant: true }),
    },
  );
  printResult(options, `Created the ${formatIdentity(identity)}.`, created);
}

export async function update(
  identity: Identity,
  values: Values,
  rest: RestClient,
  options: SaveOptions,
): Promise<void> {
  if (Object.keys(values).length === 0 && options.password !== true)
    throw new UsageFailure('Name what to change; --help lists the options');
  const isUser = identity.type === 'USER';
  if (isUser && Object.values(values).some((value) => value.trim() === ''))
    throw new UsageFailure('The name and the email of a user can be replaced, but not removed');
  const path = pathOf(identity);
  // The server keeps omitted fields only when it updates a user, so other entities are read first and sent in full.
  const current = isUser ? {} : await rest.send<IdentityItem>('GET', path);
  const fields = fieldsOf(identity, { ...current, ...values });
  if (identity.type === 'MAPPING_RULE') await confirmRuleEdit(identity, current, fields, rest, options);
  const updated = await rest.send<IdentityItem>('PUT', path, {
    ...fields,
    ...(options.password === true && { password: await readPassword() }),
  });
  printResult(options, `Updated the ${formatIdentity(identity)}.`, updated);
}

export async function remove(identity: Identity, rest: RestClient, options: ConfirmOptions): Promise<void> {
  const path = pathOf(identity);
  if (!isBuiltIn(identity)) await confirmRemoval({ removed: identity }, rest, options);
  await rest.send('DELETE', path);
  const deleted = { [IDENTITY_KINDS[identity.type].id.name]: identity.id };
  printResult(options, `Deleted the ${formatIdentity(identity)}.`, deleted);
}
