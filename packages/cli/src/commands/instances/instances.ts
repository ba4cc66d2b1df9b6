/** `grevy instances`: the process instances that a search finds, the newest first. */
import type { CaseSearch, ListedInstance, ProcessInstance, SearchPage } from '@grevy/api';
import {
  asCaseSearch,
  expiryHint,
  INSTANCE_TERMS,
  instanceOrderOf,
  type InstanceSearch,
  instanceSearchOf,
  lineOf,
  termsOf,
  widerSearch,
} from '@grevy/api/search';
import type { RestClient } from '../../rest/rest-client.js';
import { formatDate } from '../../terminal/format-date.js';
import { formatLines } from '../../terminal/format-text.js';
import { lineWidth } from '../../terminal/output.js';
import { type Column, tableText } from '../../terminal/table.js';
import { formatTotal, limitOf, type ListingOptions, printRows } from '../listing.js';
import { TENANT_COLUMN } from '../tenant-column.js';

export const INSTANCE_COLUMNS: readonly Column<ProcessInstance>[] = [
  { title: 'KEY', cell: (row) => row.processInstanceKey },
  { title: 'PROCESS', cell: (row) => row.processDefinitionId, canBeCut: true },
  TENANT_COLUMN,
  { title: 'VERSION', cell: (row) => String(row.processDefinitionVersion) },
  { title: 'BUSINESS ID', cell: (row) => row.businessId ?? '', canBeCut: true },
  { title: 'STATE', cell: formatState },
  { title: 'STARTED', cell: (row) => formatDate(row.startDate) },
  { title: 'ENDED', cell: (row) => formatDate(row.endDate) },
];

export interface InstancesOptions extends ListingOptions {
  readonly sort?: string;
}

const CASE_COLUMNS: readonly Column<ListedInstance>[] = [
  { title: 'CASE', cell: (row) => row.caseName ?? '', canBeCut: true },
  ...INSTANCE_COLUMNS.filter(({ title }) => title !== 'BUSINESS ID'),
];

type CasePage = SearchPage<ListedInstance> & { readonly caseSearch: CaseSearch | null };

const PLURAL = 'process instances';

export async function instances(
  words: readonly string[],
  rest: RestClient,
  options: InstancesOptions,
): Promise<void> {
  const order = {
    sort: [instanceOrderOf(options.sort ?? 'started:desc')],
    page: { limit: limitOf(options.limit) },
  };
  const searchCases = (search: InstanceSearch) =>
    rest.send<CasePage>('POST', '/grevy/process-instances/search', { ...search, ...order });
  const search = instanceSearchOf(words);
  if (search.caseName !== undefined) {
    const found = await searchCases(search);
    printRows(found, PLURAL, CASE_COLUMNS, options);
    if (options.json !== true) noteIfIncomplete(found);
    return;
  }
  const found = await rest.send<SearchPage<ProcessInstance>>('POST', '/process-instances/search', {
    ...search,
    ...order,
  });
  printRows(found, PLURAL, INSTANCE_COLUMNS, options);
  if (found.items.length > 0 || options.json === true) return;

  // Suggestions go to stderr, so that a script never takes a similar case for the value that it has asked for.
  const terms = words.flatMap((word) => termsOf(word, INSTANCE_TERMS));
  const [byCase, wider] = [asCaseSearch(terms), widerSearch(terms)];
  const expiry = expiryHint(terms);
  if (expiry !== undefined) note(expiry);
  if (byCase !== undefined) {
    // An older server rejects the request, which changes nothing about the result above.
    const cases = await searchCases(instanceSearchOf([lineOf(byCase)])).catch(() => undefined);
    if (cases !== undefined && cases.items.length > 0) {
      note(`The search ${lineOf(byCase)} finds ${formatTotal(cases)}:`);
      process.stderr.write(`${tableText(CASE_COLUMNS, cases.items, lineWidth())}\n`);
      noteIfIncomplete(cases);
      return;
    }
  }
  if (wider !== undefined)
    note(`Values match as a whole and by case. To search within objects and lists too: ${lineOf(wider)}`);
}

function noteIfIncomplete({ caseSearch }: CasePage): void {
  if (caseSearch?.isComplete === false)
    note(
      'Only the newest instances were searched. Add a word, or a term such as state:, process: or started:.',
    );
}

function note(text: string): void {
  process.stderr.write(`${formatLines(text)}\n`);
}

/** In the words of the search term `state:`, unless the outcome is unknown. */
export function formatState({ state, hasIncident, isOutcomeUnknown }: ProcessInstance): string {
  if (isOutcomeUnknown) return 'unknown';
  if (state === 'TERMINATED') return 'canceled';
  if (state === 'COMPLETED') return 'completed';
  if (state === 'SUSPENDED') return 'suspended';
  return hasIncident ? 'incident' : 'active';
}
