/**
 * The query `variable-values`, made of queries that released brokers know. Masking needs it, and so keeps working during a
 * rolling upgrade. It sends a few requests for each masked variable, which is too slow for any other time.
 */
import type { RowOf } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { MAX_PAGE_SIZE } from '../limits.js';
import type { VariableValues, VariableValuesQuery } from '../queries/variable-values.js';
import type { Page, PageRequest } from '../query.js';
import type { ReadModel } from '../read-model.js';

type Reader = Pick<ReadModel, 'search' | 'find' | 'ask'>;

const EVERY_CHANGE = 2 ** 31;

export async function variableValuesBySearching(
  readModel: Reader,
  { processInstanceKeys, namePattern }: VariableValuesQuery,
  access: Access,
): Promise<readonly VariableValues[]> {
  const names = new RegExp(namePattern, 'i');
  const found: VariableValues[] = [];
  for (const processInstanceKey of processInstanceKeys) {
    const hierarchy = (await readModel.ask('call-hierarchy', { processInstanceKey }, access)) ?? [];
    const instanceKeys = hierarchy.map((instance) => instance.processInstanceKey);
    const values = new Set<string>();
    for await (const { name, variableKey, isTruncated } of variablesOf(readModel, instanceKeys, access)) {
      if (!names.test(name)) continue;
      const changes = await readModel.ask('variable-changes', { variableKey, limit: EVERY_CHANGE }, access);
      const whole = isTruncated ? await readModel.find('variables', variableKey, access) : undefined;
      for (const { value } of whole === undefined ? changes : [whole, ...changes]) values.add(value);
    }
    if (values.size > 0) found.push({ processInstanceKey, values: [...values] });
  }
  return found;
}

/** Every variable of these process instances, the oldest first. */
export async function* variablesOf(
  readModel: Pick<ReadModel, 'search'>,
  processInstanceKeys: readonly string[],
  access: Access,
): AsyncGenerator<RowOf<'variables'>> {
  const comparison = { operator: '$in', value: processInstanceKeys } as const;
  const filter = { kind: 'field', field: 'processInstanceKey', comparison } as const;
  let page: PageRequest = { kind: 'offset', from: 0, limit: MAX_PAGE_SIZE };
  for (;;) {
    const found: Page<RowOf<'variables'>> = await readModel.search(
      'variables',
      { filter, sort: [], page },
      access,
    );
    yield* found.items;
    if (found.items.length < MAX_PAGE_SIZE || found.endCursor === null) return;
    page = { kind: 'after', cursor: found.endCursor, limit: MAX_PAGE_SIZE };
  }
}
