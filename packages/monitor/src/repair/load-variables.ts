/** Loads variables for the dialogs that edit them. */
import type { SearchPage, Variable } from '@grevy/api';
import { MAX_EDITED_VARIABLES } from '../limits.js';
import { post } from '../server/request.js';

export async function loadVariables(filter: object, signal: AbortSignal, truncates = false) {
  const query = { filter, sort: [{ field: 'name', order: 'ASC' }], page: { limit: MAX_EDITED_VARIABLES } };
  return (await post<SearchPage<Variable>>(`/variables/search?truncateValues=${truncates}`, query, signal))
    .items;
}
