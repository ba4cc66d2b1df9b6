/**
 * Parses a request to `/actuator/cluster` (spec 35 §2). Unknown parameters and fields are rejected, so that a mistyped dry run
 * changes nothing.
 */
import { refusal, type ChangeRequest, type Refusal, type WantedBrokers } from '../planning/change-request.js';

export interface HttpRequest {
  readonly method: string;
  /** The path segments after `/actuator/cluster`. */
  readonly below: readonly string[];
  readonly query: Iterable<readonly [string, string]>;
  readonly body: unknown;
}

export type ClusterRequest =
  | { readonly kind: 'status' }
  | { readonly kind: 'list-changes' }
  | { readonly kind: 'get-change'; readonly changeId: number }
  | { readonly kind: 'change'; readonly request: ChangeRequest; readonly isDryRun: boolean }
  | { readonly kind: 'cancel'; readonly changeId: number };

type Parameters = ReadonlyMap<string, string>;

interface Route {
  readonly parameters: readonly string[];
  read(body: unknown, id: string, parameters: Parameters): ClusterRequest;
}

/** The query parameters of a change. Camunda's manual uses both spellings of the dry run. */
const OF_CHANGES = ['dryRun', 'dry-run', 'force'];

const ROUTES: Readonly<Record<string, Route>> = {
  'GET /actuator/cluster': { parameters: [], read: () => ({ kind: 'status' }) },
  'PATCH /actuator/cluster': {
    parameters: OF_CHANGES,
    read: (body, _id, parameters) => change(patchOf(body), parameters),
  },
  'POST /actuator/cluster/brokers': {
    parameters: [...OF_CHANGES, 'replicationFactor'],
    read(body, _id, parameters) {
      const replicationFactor = optionalNumber(parameters.get('replicationFactor'), 'replicationFactor');
      return change({ brokers: { ids: idsOf(body, 'the body') }, replicationFactor }, parameters);
    },
  },
  'POST /actuator/cluster/brokers/{id}': {
    parameters: OF_CHANGES,
    read: (body, id, parameters) =>
      change({ brokers: { add: [idOfPath(id, body)], remove: [] } }, parameters),
  },
  'DELETE /actuator/cluster/brokers/{id}': {
    parameters: OF_CHANGES,
    read: (body, id, parameters) =>
      change({ brokers: { add: [], remove: [idOfPath(id, body)] } }, parameters),
  },
  'GET /actuator/cluster/changes': { parameters: [], read: () => ({ kind: 'list-changes' }) },
  'GET /actuator/cluster/changes/{id}': {
    parameters: [],
    // Camunda's change IDs have 64 bits, so a number of any length is accepted here, and later reported as unknown.
    read: (body, id) => ({
      kind: 'get-change',
      changeId: /^-?\d+$/.test(id) ? Number(id) : idOfPath(id, body),
    }),
  },
  'DELETE /actuator/cluster/changes/{id}': {
    parameters: [],
    read: (body, id) => ({ kind: 'cancel', changeId: idOfPath(id, body) }),
  },
};

class InvalidRequest extends Error {}

export function parseRequest({ method, below, query, body }: HttpRequest): ClusterRequest | Refusal {
  const pathOf = (names: readonly string[]) => [`${method} /actuator/cluster`, ...names].join('/');
  const route = ROUTES[pathOf(below.map((name, index) => (index === 1 ? '{id}' : name)))];
  if (route === undefined) {
    return refusal('not-found', `There is no ${pathOf(below)}. There are ${Object.keys(ROUTES).join(', ')}.`);
  }
  try {
    return route.read(body, below[1] ?? '', parametersOf(query, route.parameters));
  } catch (error) {
    if (error instanceof InvalidRequest) return refusal('invalid', error.message);
    throw error;
  }
}

function parametersOf(query: HttpRequest['query'], known: readonly string[]): Parameters {
  const parameters = new Map<string, string>();
  for (const [name, value] of query) {
    if (!known.includes(name)) {
      throw new InvalidRequest(`Unknown parameter '${name}'. Expected ${known.join(', ') || 'none'}.`);
    }
    if (parameters.has(name)) throw new InvalidRequest(`The parameter '${name}' is given twice.`);
    parameters.set(name, value);
  }
  return parameters;
}

function change(request: ChangeRequest, parameters: Parameters): ClusterRequest {
  const isSet = (name: string): boolean => {
    const value = parameters.get(name) ?? 'false';
    if (!/^(true|false|)$/i.test(value)) throw expected(name, 'true or false', value);
    return value.toLowerCase() !== 'false';
  };
  const isDryRun = isSet('dryRun') || isSet('dry-run');
  return { kind: 'change', request: { ...request, isForced: isSet('force') }, isDryRun };
}

function patchOf(body: unknown): ChangeRequest {
  const { brokers, partitions } = fieldsOf(body, 'the body', ['brokers', 'partitions']);
  const { count, replicationFactor } = fieldsOf(partitions ?? {}, 'partitions', [
    'count',
    'replicationFactor',
  ]);
  return {
    brokers: brokersOf(brokers ?? {}),
    partitionCount: optionalNumber(count, 'partitions.count'),
    replicationFactor: optionalNumber(replicationFactor, 'partitions.replicationFactor'),
  };
}

function brokersOf(value: unknown): WantedBrokers {
  const fields = fieldsOf(value, 'brokers', ['add', 'remove', 'count']);
  const add = idsOf(fields.add ?? [], 'brokers.add');
  const remove = idsOf(fields.remove ?? [], 'brokers.remove');
  const count = optionalNumber(fields.count, 'brokers.count');
  if (count === undefined) return { add, remove };
  if (add.length + remove.length === 0) return { count };
  throw new InvalidRequest('Expected either brokers.count, or brokers.add and brokers.remove, but got both.');
}

function fieldsOf<Name extends string>(
  value: unknown,
  what: string,
  known: readonly Name[],
): Partial<Record<Name, unknown>> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) {
    throw expected(what, `a JSON object with ${known.join(', ')}`, value);
  }
  const unknown = Object.keys(value).find((name) => !known.some((each) => each === name));
  if (unknown === undefined) return value;
  throw new InvalidRequest(`Unknown field '${unknown}' in ${what}. Expected ${known.join(', ')}.`);
}

function idsOf(value: unknown, what: string): readonly number[] {
  if (!Array.isArray(value)) throw expected(what, 'a JSON array of broker ids', value);
  return value.map((id: unknown) => wholeNumber(id, `each id in ${what}`));
}

function idOfPath(id: string, body: unknown): number {
  if (body !== undefined) throw expected('the body', 'empty', body);
  return wholeNumber(id, 'the id in the path');
}

/** Parses an optional number. Null counts as absent, because generated clients send it for unset fields. */
function optionalNumber(value: unknown, what: string): number | undefined {
  return value === undefined || value === null ? undefined : wholeNumber(value, what);
}

/** Parses a whole number. A string of digits is accepted too, because Camunda's examples write ids as strings. */
function wholeNumber(value: unknown, what: string): number {
  const text = typeof value === 'number' ? String(value) : value;
  if (typeof text === 'string' && /^\d{1,9}$/.test(text)) return Number(text);
  throw expected(what, 'a whole number from 0 to 999999999', value);
}

function expected(what: string, wanted: string, value: unknown): InvalidRequest {
  const given = value === undefined ? 'nothing' : JSON.stringify(value);
  return new InvalidRequest(`Expected ${what} to be ${wanted}, but got ${given}.`);
}
