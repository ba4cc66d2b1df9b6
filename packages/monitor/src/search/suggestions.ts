/** The suggestions that the search box offers for the text that has been typed so far. */
import type {
  FoundEntity,
  IncidentGroup,
  Items,
  ProcessDefinition,
  ProcessStatistics,
  SearchPage,
} from '@grevy/api';
import {
  containsWords,
  definitionOf,
  FIND,
  INSTANCE_STATE_NAMES,
  INSTANCE_TERMS,
  lineOf,
  keyInText,
  type Term,
  VARIABLE_PREFIX,
} from '@grevy/api/search';
import { DEFAULT_TENANT, toInstance, toInstances, toProcess } from '../address.js';
import { ELEMENT_TERMS, parsedFilter, valueOfTerm, withoutTerms } from '../instances/filter.js';
import { savedViews } from '../instances/saved-views.js';
import type { StateName } from '../parts/icon.js';
import { modelOf } from '../diagram/model.js';
import { get, post } from '../server/request.js';
import { titleOf, toCause } from '../format/causes.js';
import { counted, numberText } from '../format/numbers.js';
import { withTenant } from '../format/tenants.js';

export interface Suggestion {
  readonly text: string;
  readonly note: string;
  readonly state?: StateName;
  /** Whether Enter takes this suggestion if the user has chosen none. A suggestion that only resembles the text is no default. */
  readonly isDefault?: boolean;
  /** What choosing the suggestion does: it either opens the URL `to`, or puts the text `fill` into the search box. */
  readonly take: { readonly to: string } | { readonly fill: string };
}

export interface SuggestionGroup {
  readonly title: string;
  readonly items: readonly Suggestion[];
}

/** The processes and incident groups from which suggestions are made. They are fetched when the search box gets the focus. */
export interface SearchIndex {
  readonly processes: readonly ProcessStatistics[];
  readonly groups: readonly IncidentGroup[];
}

const MAX_PROCESSES = 1_000;
const SHOWN = 6;

export async function searchIndex(signal: AbortSignal): Promise<SearchIndex> {
  const all = { page: { limit: MAX_PROCESSES } };
  const [processes, groups] = await Promise.all([
    post<SearchPage<ProcessStatistics>>('/process-definitions/statistics/process-instances', all, signal),
    get<Items<IncidentGroup>>('/grevy/incidents/groups', signal),
  ]);
  return { processes: processes.items, groups: groups.items };
}

export async function suggestionsFor(typed: string, index: SearchIndex): Promise<readonly SuggestionGroup[]> {
  const text = keyInText(typed) ?? typed;
  const last = /\S*$/.exec(text)?.[0] ?? '';
  const before = text.slice(0, text.length - last.length);
  if (/^\d{5,}$/.test(last) && before === '') {
    return [...(await ofKey(last)), { title: 'Search', items: valueItems(last) }];
  }
  const [, term, value = ''] = /^(\w+):(.*)$/.exec(last) ?? [];
  const chosen = valueOfTerm(before, 'process');
  const groups: readonly SuggestionGroup[] =
    last === ''
      ? [
          { title: 'Saved views', items: viewItems(text) },
          { title: 'Terms', items: termItems(before, '') },
        ]
      : term === 'state'
        ? [{ title: 'State', items: completed(before, 'state', INSTANCE_STATE_NAMES, value) }]
        : term === 'process'
          ? [
              {
                title: 'Processes',
                items: processItems(index, value, (id, tenantId) => ({
                  fill: `${before}process:${id} ${tenantId === DEFAULT_TENANT ? '' : `tenant:${tenantId} `}`,
                })),
              },
            ]
          : term !== undefined && ELEMENT_TERMS.includes(term)
            ? [{ title: 'Elements', items: await elementItems(index, chosen, value, before, term) }]
            : term !== undefined
              ? [{ title: 'Search', items: valueItems(text.trim()) }]
              : [
                  {
                    title: 'Processes',
                    items: processItems(index, /[:=<>]/.test(text) ? last : text, (id, tenantId) => ({
                      to: toProcess(id, '', undefined, tenantId),
                    })),
                  },
                  { title: 'Saved views', items: viewItems(text) },
                  { title: 'Errors', items: errorItems(index, text.trim()) },
                  { title: 'Elements', items: await elementItems(index, chosen, last, before, 'at') },
                  { title: 'Terms', items: termItems(before, last) },
                  { title: 'Search', items: valueItems(text.trim()) },
                ];
  return groups.filter(({ items }) => items.length > 0);
}

/** Returns the URL of the page that shows the results for a search text. */
export function targetOf(text: string): string {
  const line = searchLineOf(text);
  const process = valueOfTerm(line, 'process');
  const tenantId = valueOfTerm(line, 'tenant');
  // A search with `tenant:` set to the default tenant opens the instance list, not the process page. The URL of the process page
  // cannot express the default tenant, so that page might show another tenant's process with the same ID.
  if (process === undefined || /[,*?]/.test(process) || tenantId === DEFAULT_TENANT) return toInstances(line);
  return toProcess(process, withoutTerms(line, 'process', 'tenant'), undefined, tenantId);
}

/**
 * Returns the search line for a typed text. A text without a search term is a business value, so it is put in quotes if it would
 * be rejected as syntax, as `INV:2027-17` would.
 */
export function searchLineOf(typed: string): string {
  const text = typed.trim();
  const { terms, validationError } = parsedFilter(text);
  const isTerm = ({ name }: Term) =>
    name.startsWith(VARIABLE_PREFIX) || (name !== FIND && definitionOf(name, INSTANCE_TERMS) !== undefined);
  const hasTerm = terms.some(isTerm) || text.startsWith(`${FIND}:`);
  return validationError === undefined || hasTerm ? text : JSON.stringify(text);
}

/** Suggests two searches for plain words: in the values of instances, and in error messages. */
function valueItems(text: string): readonly Suggestion[] {
  const line = searchLineOf(text);
  if (line === text && /[:=<>]/.test(text)) return [];
  const error = lineOf([{ name: 'error', value: text.replace(/^"(.*)"$/, '$1') }]);
  return [
    {
      text: `Instances matching ${text}`,
      note: 'any part of a case name, business ID, tag or variable',
      isDefault: true,
      take: { to: toInstances(line) },
    },
    { text: `Instances with ${text} in an error message`, note: '', take: { to: toInstances(error) } },
  ];
}

/** Whether the typed text is the start of a name, with at least its whole first word. `Lea` may be a customer, not `Leave`. */
function startsName(name: string, typed: string): boolean {
  const [whole, start] = [`${name.toLowerCase()} `, typed.trim().toLowerCase()];
  return start !== '' && whole.startsWith(start) && start.length >= whole.indexOf(' ');
}

function viewItems(text: string): readonly Suggestion[] {
  const hasWords = containsWords(text);
  return savedViews()
    .filter(({ name }) => hasWords(name))
    .slice(0, SHOWN)
    .map(({ name, address }) => ({
      text: name,
      note: '',
      isDefault: startsName(name, text),
      take: { to: address },
    }));
}

async function ofKey(key: string): Promise<readonly SuggestionGroup[]> {
  try {
    const found = await get<FoundEntity>(`/grevy/entities/${key}`);
    const instance = found.kind === 'process-instances' ? key : found.processInstanceKey;
    const note = found.kind.replace(/s$/, '').replaceAll('-', ' ');
    const to = instance === null ? await definitionAddress(key) : toInstance(instance);
    return to === undefined
      ? []
      : [{ title: 'Key', items: [{ text: key, note, isDefault: true, take: { to } }] }];
  } catch {
    return [];
  }
}

async function definitionAddress(key: string): Promise<string | undefined> {
  const { processDefinitionId, version, tenantId } = await get<ProcessDefinition>(
    `/process-definitions/${key}`,
  );
  return toProcess(processDefinitionId, '', version, tenantId);
}

function completed(
  before: string,
  term: string,
  values: readonly string[],
  begin: string,
): readonly Suggestion[] {
  return values
    .filter((value) => value.startsWith(begin))
    .map((value) => ({ text: `${term}:${value}`, note: '', take: { fill: `${before}${term}:${value} ` } }));
}

function termItems(before: string, begin: string): readonly Suggestion[] {
  const terms = Object.entries(INSTANCE_TERMS.named).filter(([name]) => name.startsWith(begin));
  return [
    ...terms.map(([name, { meaning }]) => ({
      text: `${name}:`,
      note: meaning,
      take: { fill: `${before}${name}:` },
    })),
    ...('var'.startsWith(begin)
      ? [{ text: 'var.', note: 'value of a variable: var.country="DE"', take: { fill: `${before}var.` } }]
      : []),
  ];
}

function processItems(
  { processes }: SearchIndex,
  word: string,
  take: (processDefinitionId: string, tenantId: string) => Suggestion['take'],
): readonly Suggestion[] {
  const hasWord = containsWords(word);
  const isNamed = (process: ProcessStatistics) =>
    startsName(process.latestProcessDefinitionName ?? '', word) ||
    startsName(process.processDefinitionId, word);
  return processes
    .filter((process) => hasWord(process.latestProcessDefinitionName ?? '', process.processDefinitionId))
    .sort((one, other) => Number(isNamed(other)) - Number(isNamed(one)))
    .slice(0, SHOWN)
    .map((process) => {
      const { activeInstancesWithIncidentCount: incidents, activeInstancesWithoutIncidentCount: others } =
        process;
      return {
        text: withTenant(
          process.latestProcessDefinitionName ?? process.processDefinitionId,
          process.tenantId,
        ),
        note: `${numberText(incidents + others)} active`,
        isDefault: isNamed(process),
        take: take(process.processDefinitionId, process.tenantId),
        ...(incidents > 0 && { state: 'incident' as const }),
      };
    });
}

function errorItems({ groups }: SearchIndex, text: string): readonly Suggestion[] {
  const hasWords = containsWords(text);
  return groups
    .filter(({ errorMessage }) => hasWords(errorMessage))
    .slice(0, SHOWN)
    .map((group) => ({
      text: titleOf(group),
      note: `${counted(group.activeIncidents, 'incident')} in v${group.processDefinitionVersion}`,
      state: 'incident' as const,
      // The cause has placeholders for IDs and quoted texts, so a business ID in a message does not lead to other customers.
      isDefault: startsName(group.cause, text),
      take: { to: toCause(group) },
    }));
}

/**
 * Suggests the BPMN elements of the process that the search text names. If it names no process, there would be too many elements,
 * so only those with incidents are suggested.
 */
async function elementItems(
  index: SearchIndex,
  processDefinitionId: string | undefined,
  word: string,
  before: string,
  term: string,
): Promise<readonly Suggestion[]> {
  if (processDefinitionId === undefined) return troubledItems(index, word, before, term);
  const filter = { processDefinitionId, isLatestVersion: true };
  const { items } = await post<SearchPage<ProcessDefinition>>('/process-definitions/search', { filter });
  const [definition] = items;
  if (definition === undefined) return [];
  const { elements } = await modelOf(definition.processDefinitionKey);
  const hasWord = containsWords(word);
  return [...elements.values()]
    .filter(({ id, name }) => hasWord(`${name} ${id}`))
    .slice(0, SHOWN)
    .map(({ id, name }) => ({
      text: `${term}:${id}`,
      note: name,
      take: { fill: `${before}${term}:${id} ` },
    }));
}

function troubledItems(
  { groups }: SearchIndex,
  word: string,
  before: string,
  term: string,
): readonly Suggestion[] {
  const elements = new Map(groups.map((group) => [group.elementId, group]));
  const hasWord = containsWords(word);
  return [...elements.values()]
    .filter(({ elementId, elementName }) => hasWord(`${elementName} ${elementId}`))
    .slice(0, SHOWN)
    .map(({ elementId, elementName, processDefinitionId, processDefinitionName }) => ({
      text: `${term}:${elementId}`,
      note: `${elementName} in ${processDefinitionName ?? processDefinitionId}`,
      take: { fill: `${before}${term}:${elementId} ` },
    }));
}
