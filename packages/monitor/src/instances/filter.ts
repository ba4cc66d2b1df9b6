/**
 * The filter line: `state:incident element:charge var.country="DE"`. Terms hold together; a comma in one means "or".
 * It maps to the filter of `POST /v2/process-instances/search`.
 */
import { BUSINESS_KEY } from '../format/identifier.js';

export interface Term {
  readonly name: string;
  readonly value: string;
}

export interface ParsedFilter {
  readonly terms: readonly Term[];
  readonly filter: Readonly<Record<string, unknown>>;
  /** What cannot be understood, in words. */
  readonly validationError: string | undefined;
}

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
    ...['completed', 'canceled'].filter(isOn),
  ];
  const flowNode = query.get('flowNodeId') ?? query.get('elementId');
  if (states.length === 0 && flowNode === null) return undefined;
  const terms = [{ name: 'state', value: states.join(',') || 'active' }];
  return textOf(flowNode === null ? terms : [...terms, { name: 'element', value: flowNode }]);
}

const STATES: Readonly<Record<string, string>> = {
  active: 'ACTIVE',
  completed: 'COMPLETED',
  canceled: 'TERMINATED',
  cancelled: 'TERMINATED',
  terminated: 'TERMINATED',
};

export const TERM_NAMES = [
  'state',
  'process',
  'version',
  'element',
  'error',
  'started',
  'ended',
  'key',
  'parent',
  'business',
] as const;

export function termsOf(text: string): readonly Term[] {
  const found = text.matchAll(/(var\.[^\s=]+)=("(?:[^"\\]|\\.)*"|\S+)|([\w-]+):("[^"]*"|\S*)|("[^"]*"|\S+)/g);
  return [...found].map(([, variable, json, name, value, word]) =>
    variable !== undefined
      ? { name: variable, value: json ?? '' }
      : name !== undefined
        ? { name, value: unquoted(value ?? '') }
        : { name: '', value: unquoted(word ?? '') },
  );
}

export function textOf(terms: readonly Term[]): string {
  return terms
    .map(({ name, value }) => {
      if (name.startsWith('var.')) return `${name}=${value}`;
      const shown = /\s/.test(value) ? `"${value}"` : value;
      return name === '' ? shown : `${name}:${shown}`;
    })
    .join(' ');
}

/** With this term instead of others of its name; without a value, without any. */
export function withTerm(text: string, name: string, value?: string): string {
  const others = termsOf(text).filter((term) => term.name !== name);
  return textOf(value === undefined ? others : [...others, { name, value }]);
}

export function parsedFilter(text: string): ParsedFilter {
  const terms = termsOf(text);
  const filter: Record<string, unknown> = {};
  const variables: { name: string; value: string }[] = [];
  let validationError: string | undefined;
  for (const { name, value } of terms) {
    if (name.startsWith('var.')) {
      variables.push({ name: name.slice('var.'.length), value });
      continue;
    }
    const read = READERS[name];
    const part = read?.(value);
    if (part === undefined) validationError ??= validationErrorOf(name, value);
    else Object.assign(filter, part);
  }
  const business = (filter['variables'] as typeof variables | undefined) ?? [];
  if (variables.length > 0) filter['variables'] = [...business, ...variables];
  if (filter['elementId'] !== undefined) {
    // Where they are now, not where they have been.
    if (filter['hasIncident'] === true) filter['hasElementInstanceIncident'] = true;
    else if (filter['state'] === 'ACTIVE') filter['elementInstanceState'] = 'ACTIVE';
  }
  return { terms, filter, validationError };
}

type Reader = (value: string) => Readonly<Record<string, unknown>> | undefined;

const READERS: Readonly<Record<string, Reader>> = {
  '': (value) => (/^\d+$/.test(value) ? { processInstanceKey: value } : { errorMessage: like(value) }),
  state: stateFilter,
  process: (value) => ({ processDefinitionId: oneOf(value) }),
  version: (value) => (/^\d+$/.test(value) ? { processDefinitionVersion: Number(value) } : undefined),
  element: (value) => ({ elementId: oneOf(value) }),
  error: (value) => ({ errorMessage: like(value) }),
  key: (value) => (/^\d+(,\d+)*$/.test(value) ? { processInstanceKey: oneOf(value) } : undefined),
  parent: (value) =>
    value === 'none'
      ? { parentProcessInstanceKey: { $exists: false } }
      : /^\d+$/.test(value)
        ? { parentProcessInstanceKey: value }
        : undefined,
  business: (value) => ({ variables: [{ name: BUSINESS_KEY, value: JSON.stringify(value) }] }),
  started: (value) => dateFilter('startDate', value),
  ended: (value) => dateFilter('endDate', value),
};

function stateFilter(value: string): Readonly<Record<string, unknown>> | undefined {
  if (value === 'any') return {};
  if (value === 'incident') return { state: 'ACTIVE', hasIncident: true };
  const names = value.split(',').filter((name) => name !== '');
  const states = names.filter((name) => name !== 'incident').map((name) => STATES[name]);
  if (names.length === 0 || states.includes(undefined)) return undefined;
  const inStates = { state: states.length === 1 ? states[0] : { $in: states } };
  return names.includes('incident') ? { $or: [inStates, { hasIncident: true }] } : inStates;
}

/** `>2026-12-01`, `<2026-12-01T12:00`, or a day. Days begin at midnight where the reader is. */
function dateFilter(field: string, value: string): Readonly<Record<string, unknown>> | undefined {
  const [, sign = '', text = ''] = /^([<>]?)=?(\d{4}-\d\d-\d\d(?:T.*)?)$/.exec(value) ?? [];
  const at = new Date(text.includes('T') ? text : `${text}T00:00`);
  if (Number.isNaN(at.getTime())) return undefined;
  if (sign === '>') return { [field]: { $gte: at.toISOString() } };
  if (sign === '<') return { [field]: { $lt: at.toISOString() } };
  const end = new Date(at);
  end.setDate(end.getDate() + 1);
  return { [field]: { $gte: at.toISOString(), $lt: end.toISOString() } };
}

function oneOf(value: string): unknown {
  return value.includes(',') ? { $in: value.split(',').filter((each) => each !== '') } : value;
}

function like(value: string): unknown {
  return { $like: `*${value.replace(/[\\*?]/g, '\\$&')}*` };
}

function unquoted(value: string): string {
  return /^".*"$/.test(value) ? value.slice(1, -1) : value;
}

function validationErrorOf(name: string, value: string): string {
  if (!(name in READERS))
    return `There is no term ‘${name}:’. Known are ${TERM_NAMES.join(', ')} and var.NAME=VALUE.`;
  const examples: Readonly<Record<string, string>> = {
    state: 'state:active, state:incident, state:completed, state:canceled or state:any',
    started: 'started:>2026-12-01',
    ended: 'ended:<2026-12-31',
    version: 'version:7',
    key: 'key:2251799813685251',
    parent: 'parent:none',
  };
  return `‘${name}:${value}’ is not understood. It looks like ${examples[name] ?? `${name}:…`}.`;
}
