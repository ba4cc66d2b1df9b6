/**
 * The query `cases`, made of searches that released brokers know, so that lists keep their names and their search during a
 * rolling upgrade. It transfers all variables of the rows, and therefore searches far fewer of them.
 */
import { containsWords } from '@grevy/api/search';
import { type Access, withAllPermissions } from '@grevy/protocol';
import type { RowOf } from '@grevy/api';
import { MAX_CASES_SEARCHED_BY_TRANSFER } from '../limits.js';
import { caseNameOf } from '../queries/cases/case-rows.js';
import type { Cases, CasesQuery } from '../queries/cases/cases.js';
import type { ReadModel } from '../read-model.js';
import { variablesOf } from './variable-values-by-searching.js';

export async function casesBySearching(
  readModel: Pick<ReadModel, 'search'>,
  { kind, filter, sort, text, limit, maskedVariables = [] }: CasesQuery,
  unmasked: Access,
): Promise<Cases> {
  const access = { ...unmasked, maskedVariables };
  const maxSearched = text === '' ? limit : MAX_CASES_SEARCHED_BY_TRANSFER;
  const page = { kind: 'offset', from: 0, limit: maxSearched } as const;
  const found = await readModel.search(kind, { filter, sort, page, maxTotal: 0 }, access);
  const instanceKeys = [...new Set(found.items.map(({ processInstanceKey }) => processInstanceKey))];
  const byInstance = new Map<string, RowOf<'variables'>[]>(instanceKeys.map((key) => [key, []]));
  // Whoever may read a task may read the name of its case.
  for await (const variable of variablesOf(readModel, instanceKeys, withAllPermissions(access)))
    byInstance.get(variable.processInstanceKey)?.push(variable);

  const matches = containsWords(text);
  const items = found.items.flatMap((row) => {
    const { processInstanceKey, processDefinitionId, businessId } = row;
    const task = 'userTaskKey' in row ? row : undefined;
    const all = byInstance.get(processInstanceKey) ?? [];
    const caseName = caseNameOf(kind, {
      processDefinitionId,
      businessId,
      variables: all.filter(({ scopeKey }) => scopeKey === processInstanceKey),
      localVariables: all.filter(({ scopeKey }) =>
        task === undefined ? scopeKey !== processInstanceKey : scopeKey === task.elementInstanceKey,
      ),
    });
    const key = task?.userTaskKey ?? processInstanceKey;
    return matches([task?.name, task?.processName, caseName].join(' ')) ? [{ key, caseName }] : [];
  });
  return {
    items: items.slice(0, limit),
    isComplete: items.length <= limit && found.items.length < maxSearched,
  };
}
