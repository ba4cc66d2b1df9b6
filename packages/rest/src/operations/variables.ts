/** Variables. Searches shorten long values unless they are asked not to. */
import {
  flag,
  optional,
  pageOf,
  type SearchPage,
  type SearchRequest,
  type Variable,
  variableNameResource,
  variableResource,
} from '@grevy/api';
import { ok } from '../response.js';
import type { Call } from '../call.js';
import { optionalJsonBody } from '../http/request-body.js';
import { searchInMemory } from '../identity/search-in-memory.js';
import { operation } from '../operation.js';
import { get, queryOf, searchResult } from '../search.js';
import { READS_INSTANCES } from '../permissions.js';
import { wholeValues } from '../whole-values.js';

export const VARIABLE_OPERATIONS = [
  operation({
    method: 'POST',
    path: '/variables/search',
    summary: 'Search variables',
    writes: false,
    permission: READS_INSTANCES,
    query: { truncateValues: optional(flag, true) },
    body: optionalJsonBody(variableResource.searchRequest),
    response: ok(pageOf(variableResource.searchResult)),
    handle: ({ body, query }, call) => foundVariables(body, query.truncateValues, call),
  }),
  get('/variables/{variableKey}', 'A variable with its whole value', 'variables'),
  operation({
    method: 'POST',
    path: '/process-definitions/{processDefinitionKey}/variable-names/search',
    summary: 'Search the names that variables have in the instances of a process definition',
    writes: false,
    permission: READS_INSTANCES,
    isShared: true,
    body: optionalJsonBody(variableNameResource.searchRequest),
    response: ok(pageOf(variableNameResource.searchResult)),
    handle: async ({ path: { processDefinitionKey }, body }, call) => {
      const names = await call.ask('variable-names', { processDefinitionKey });
      return searchInMemory(
        names.map((name) => ({ item: { name }, position: name })),
        body,
      );
    },
  }),
];

export async function foundVariables(
  request: SearchRequest,
  truncatesValues: boolean,
  call: Call,
  access = call.access,
): Promise<SearchPage<Variable>> {
  const readModel = await call.readModel();
  const page = await readModel.search('variables', queryOf(request, call), access);
  if (truncatesValues) return searchResult(page);
  const items = await wholeValues(page.items, access, ({ variableKey }) =>
    readModel.find('variables', variableKey, access),
  );
  return searchResult({ ...page, items });
}
