/** The filter line of a list of instances, and how it stands in the address. `@grevy/api/search` has its language. */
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
  /** Without the words of `case:` and `contains:`, which are no part of a filter. */
  readonly filter: Filter;
  /** What cannot be understood, in words. */
  readonly validationError: string | undefined;
}

/** The terms whose value is the id of an element. */
export const ELEMENT_TERMS: readonly string[] = ['at', 'blocked', 'element'];

/** Only what runs is shown until somebody asks for more. */
export const DEFAULT_FILTER = 'state:active';
export const EVERYTHING = 'state:any';

/** For the address: what runs is shown without a filter. */
export function queryOf(text: string): string {
  return text.trim() === DEFAULT_FILTER ? '' : text.trim();
}

/** As it stands in the address; other tools say with flags which states they mean. */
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

/** The line for this element in place of any other, with the term that fits the state that the line asks for. */
export function withElement(text: string, elementId: string | undefined): string {
  // A cause belongs to one element.
  const others = withoutTerms(text, 'cause', ...ELEMENT_TERMS);
  if (elementId === undefined) return others;
  const state = valueOfTerm(text, 'state');
  const name =
    state === 'incident' ? 'blocked' : state === 'active' || state === 'suspended' ? 'at' : 'element';
  return `${others} ${lineOf([{ name, value: elementId }])}`.trim();
}

/** @param within the conditions that the page adds */
export function parsedFilter(text: string, within: Filter = {}): ParsedFilter {
  const terms = termsOf(text, INSTANCE_TERMS);
  try {
    return { terms, filter: both(instanceSearchOf([text]).filter, within), validationError: undefined };
  } catch (error) {
    if (!(error instanceof SearchError)) throw error;
    return { terms, filter: {}, validationError: error.message };
  }
}
