/** Parses the search text of an instance list, and maps it to and from the URL. `@grevy/api/search` defines the search syntax. */
import {
  both,
  type Filter,
  INSTANCE_TERMS,
  instanceSearchOf,
  lineOf,
  SearchError,
  type Term,
  termsOf,
} from '@grevy/api/search';

export interface ParsedFilter {
  readonly terms: readonly Term[];
  /** The REST filter for the terms. It omits the terms `case:` and `contains:`, which a REST filter cannot express. */
  readonly filter: Filter;
  /** The error message if the search text is invalid. */
  readonly validationError: string | undefined;
}

/** The names of the search terms whose value is the ID of a BPMN element, as in `at:review`. */
export const ELEMENT_TERMS: readonly string[] = ['at', 'blocked', 'element'];

/** The filter of a list whose URL has none: only active instances are shown. */
export const DEFAULT_FILTER = 'state:active';
export const EVERYTHING = 'state:any';

/** Returns the URL parameter `q` for a search text. It is empty for the default filter. */
export function queryOf(text: string): string {
  return text.trim() === DEFAULT_FILTER ? '' : text.trim();
}

/**
 * Reads the search text from the URL. If there is no `q`, it translates the parameters that other tools' links use, such as
 * `active=true`.
 */
export function filterTextOf(query: URLSearchParams): string | undefined {
  const text = query.get('q');
  if (text !== null) return text;
  const isOn = (name: string) => query.get(name) === 'true';
  const states = [
    ...(isOn('active') ? ['active'] : isOn('incidents') ? ['incident'] : []),
    ...['suspended', 'completed', 'canceled'].filter(isOn),
  ];
  const flowNode = query.get('flowNodeId') ?? query.get('elementId');
  if (states.length === 0 && flowNode === null) return undefined;
  return withElement(`state:${states.join(',') || 'active'}`, flowNode ?? undefined);
}

/** The value of the first term that has one of these names. */
export function valueOfTerm(text: string, ...names: readonly string[]): string | undefined {
  return termsOf(text, INSTANCE_TERMS).find(({ name }) => names.includes(name))?.value;
}

export function tenantTerms(tenantId: string | undefined): readonly Term[] {
  return tenantId === undefined ? [] : [{ name: 'tenant', value: tenantId }];
}

export function withoutTerms(text: string, ...names: readonly string[]): string {
  return lineOf(termsOf(text, INSTANCE_TERMS).filter(({ name }) => !names.includes(name)));
}

/**
 * Returns the search text with its element term replaced by one for this element. The state filter decides between `blocked:`,
 * `at:` and `element:`.
 */
export function withElement(text: string, elementId: string | undefined): string {
  // The `cause:` term is removed too, because an incident cause belongs to one element.
  const others = withoutTerms(text, 'cause', ...ELEMENT_TERMS);
  if (elementId === undefined) return others;
  const state = valueOfTerm(text, 'state');
  const name =
    state === 'incident' ? 'blocked' : state === 'active' || state === 'suspended' ? 'at' : 'element';
  return `${others} ${lineOf([{ name, value: elementId }])}`.trim();
}

/**
 * Parses a search text into its terms and a REST filter.
 * @param within further conditions that the page adds, such as the process ID
 */
export function parsedFilter(text: string, within: Filter = {}): ParsedFilter {
  const terms = termsOf(text, INSTANCE_TERMS);
  try {
    return { terms, filter: both(instanceSearchOf([text]).filter, within), validationError: undefined };
  } catch (error) {
    if (!(error instanceof SearchError)) throw error;
    return { terms, filter: {}, validationError: error.message };
  }
}
