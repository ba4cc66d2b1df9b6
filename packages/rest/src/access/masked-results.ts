/** How the result of each query of the read model is masked. A new query does not compile until it stands here. */
import { keyToText } from '@grevy/protocol';
import { causeOf, type Queries, type Row } from '@grevy/read-model';
import { HIDDEN, HIDDEN_TEXT } from './masked-names.js';
import type { Masking } from './masking.js';

type Mask<Name extends keyof Queries> = (
  result: Queries[Name]['result'],
  query: Queries[Name]['query'],
  masking: Masking,
) => Promise<Queries[Name]['result']>;

/** For results that consist of ids, names from models, dates and counts. */
const hasNoValues = <Result>(result: Result): Promise<Result> => Promise.resolve(result);

const ofOneInstance = <Result>(
  result: Result,
  query: { readonly processInstanceKey: string },
  masking: Masking,
) => masking.ofInstances(result, [query.processInstanceKey]);

const ofEachEntry = <Entry extends { readonly processInstanceKey: string | null }>(
  entries: readonly Entry[],
  _query: unknown,
  masking: Masking,
) => masking.ofEach(entries, ({ processInstanceKey }) => processInstanceKey);

export const RESULT_MASKS: { readonly [Name in keyof Queries]: Mask<Name> } = {
  'call-hierarchy': hasNoValues,
  'command-date': hasNoValues,
  'command-log': ofEachEntry,
  'definition-resource': hasNoValues,
  'definition-statistics': hasNoValues,
  'element-duration-counts': hasNoValues,
  'element-durations': hasNoValues,
  'element-statistics': hasNoValues,
  'finished-instances': hasNoValues,
  'first-waiting-reasons': ofEachEntry,
  'incident-groups': async (groups, query, masking) =>
    (await ofEachEntry(groups, query, masking)).map((group, index) =>
      group.errorMessage === groups[index]?.errorMessage
        ? group
        : // Clients search the incidents of such a group by its cause, in which `…` stands for any text.
          { ...group, hasOneMessage: false, cause: causeOf(group.errorMessage).replaceAll(HIDDEN_TEXT, '…') },
    ),
  'incident-statistics': async (page, { by }, masking) => {
    if (by !== 'error') return page;
    const instances = new Map<Row, unknown>();
    for (const row of page.items)
      instances.set(row, await instanceWithError(Number(row['errorHashCode']), masking));
    return { ...page, items: await masking.ofEach(page.items, (row) => instances.get(row)) };
  },
  'incident-trend': hasNoValues,
  'instance-at': ofOneInstance,
  'instance-history': hasNoValues,
  'instance-records': (result, _query, masking) => {
    const instances = (result?.records ?? []).flatMap(({ value }) =>
      'processInstanceKey' in value && value.processInstanceKey > 0
        ? [keyToText(value.processInstanceKey)]
        : [],
    );
    return masking.ofInstances(result, instances);
  },
  'instance-steps': ofOneInstance,
  'job-failures': async (failures, { jobKey, tenantIds }, masking) => {
    const job = await masking.readModel.find('jobs', jobKey, tenantIds);
    return job === undefined ? [] : masking.ofInstances(failures, [job['processInstanceKey']]);
  },
  'job-types': hasNoValues,
  'look-up': hasNoValues,
  'sequence-flows': hasNoValues,
  'start-form': hasNoValues,
  usage: hasNoValues,
  'variable-changes': async (changes, { variableKey, tenantIds }, masking) => {
    const variable = await masking.readModel.find('variables', variableKey, tenantIds);
    if (variable === undefined) return [];
    if (masking.names.has(String(variable['name'])))
      return changes.map((each) => ({ ...each, value: HIDDEN }));
    return masking.ofInstances(changes, [variable['processInstanceKey']]);
  },
  'variable-values': () => Promise.resolve([]),
  'waiting-reasons': ofOneInstance,
};

async function instanceWithError(errorHashCode: number, { readModel, tenantIds }: Masking): Promise<unknown> {
  const { items } = await readModel.search('incidents', {
    filter: {
      kind: 'all',
      filters: [
        { kind: 'field', field: 'errorHashCode', comparison: { operator: '$eq', value: errorHashCode } },
        { kind: 'field', field: 'state', comparison: { operator: '$eq', value: 'ACTIVE' } },
      ],
    },
    sort: [],
    page: { kind: 'offset', from: 0, limit: 1 },
    tenantIds,
  });
  return items[0]?.['processInstanceKey'];
}
