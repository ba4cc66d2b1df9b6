/** The search and the get-by-ID operation, which every kind of identity data has (spec 20 §7.28). */
import { pageOf } from '@grevy/api';
import { requireStoredUsers } from '@grevy/gateway';
import type { IdentityData } from '@grevy/identity';
import { formatIdentity, type IdentityValueType, perResource } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { optionalJsonBody } from '../../http/request-body.js';
import { IDENTITY_KINDS, readableRows } from '../../identity/identity-kinds.js';
import { searchInMemory } from '../../identity/search-in-memory.js';
import { type Operation, operation } from '../../operation.js';
import { notFound, type Problem } from '../../problem.js';
import { ok } from '../../response.js';

export function readingOperations(type: IdentityValueType): readonly Operation[] {
  const { plural, idName, resource } = IDENTITY_KINDS[type];
  const rowsFor = async (call: Call) => {
    const { authentication } = call.services.gateway.settings;
    // In the authentication mode `identity` of Zeebe 8.3, a search for users returns an empty result instead of an error.
    if (type === 'USER' && authentication.mode !== 'identity') requireStoredUsers(authentication);
    return readableRows(type, await identityDataFor(call), call.access);
  };
  return [
    operation({
      method: 'POST',
      path: `/${plural}/search`,
      summary: `Search ${plural.replace('-', ' ')}`,
      writes: false,
      permission: perResource(`${type}.READ`),
      body: optionalJsonBody(resource.searchRequest),
      response: ok(pageOf(resource.searchResult)),
      handle: async ({ body }, call) => searchInMemory(await rowsFor(call), body),
    }),
    operation({
      method: 'GET',
      path: `/${plural}/{${idName}}`,
      summary: `Get ${nounOf(type)}`,
      permission: `${type}.READ`,
      resourceId: ({ path }) => parameterOf(path, idName),
      response: ok(resource.getResult),
      handle: async ({ path }, call) => {
        const id = parameterOf(path, idName);
        const row = (await rowsFor(call)).find((each) => each.id === id);
        if (row === undefined) throw unknown(type, id);
        return row.item;
      },
    }),
  ];
}

export function identityDataFor({ services }: Call): Promise<IdentityData> {
  return services.gateway.identity.current();
}

export function unknown(type: IdentityValueType, id: string): Problem {
  return notFound(`Expected to find the ${formatIdentity(type, id)}, but it does not exist`);
}

/** Returns the noun of a type with its article, such as `a mapping rule`, for the summaries of operations. */
export function nounOf(type: string): string {
  return `${type === 'AUTHORIZATION' ? 'an' : 'a'} ${type.toLowerCase().replace('_', ' ')}`;
}

/** Reads a path parameter. The paths are generated from a table, so the compiler does not know the names of their parameters. */
export function parameterOf(parameters: unknown, name: string): string {
  return String(Reflect.get(Object(parameters), name));
}
