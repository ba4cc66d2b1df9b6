/** Provides the history of a process instance from the read model's tables, so that the reply to a message can be derived from it. */
import type {
  MessageArrival,
  MessageHistory,
  ModelNode,
  PastElement,
  PastValue,
  PastVariable,
  Variable,
} from '@grevy/api';
import { flowGraphOf } from '@grevy/bpmn/document';
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { FIRST_READ_VALUES, MAX_CACHED_DEFINITIONS } from '../../limits.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { type Columns, manyRows } from '../../storage/many-rows.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE, COMPLETED } from '../../storage/states.js';
import { fileOf } from '../definition-resource.js';
import { WORK } from '../instance-events/variable-owners.js';
import { keyOf, keyTextOf } from '../result-rows.js';
import { searchVariables, variablesQuery, wholeValueOf } from '../scope-variables.js';
import { changeRowsOf } from '../variable-changes.js';

type ElementRow = Pick<PastElement, 'key' | 'definition' | 'elementId' | 'since'> &
  Readonly<Record<'type' | 'state', number> & Record<'scope' | 'until', number | null>>;
type ArrivalRow = Omit<MessageArrival, 'subscriber'> & { readonly subscriber: number | null };

const PROCESS = `SELECT i.key, NULL AS scope, definition, processId AS elementId, ${BPMN_ELEMENT_TYPES.indexOf('PROCESS')} AS type,
  since, until, state FROM processInstances i JOIN processes p ON p.id = i.process WHERE i.key = ?`;
const ELEMENT: Columns<ElementRow> = {
  key: 'e.key',
  scope: 'coalesce(scope, instance)',
  definition: 'definition',
  elementId: 'elementId',
  type: 'e.type',
  since: 'since',
  until: 'until',
  state: 'state',
};
const OF_INSTANCE = 'FROM elementInstances e CROSS JOIN elements m ON m.id = e.element WHERE instance = ?';
const ARRIVAL: Columns<ArrivalRow> = {
  messageKey: 'message',
  position: `key % ${KEYS_PER_PARTITION}`,
  definition: 'definition',
  elementId: 'elementId',
  subscriber: 'elementInstance',
};
/** Selects the active incidents of an instance and of the instances that it has called, each with the element that it blocks. */
const INCIDENTS = `WITH RECURSIVE tree (key, caller) AS (VALUES (?, NULL) UNION ALL
    SELECT i.key, coalesce(caller, i.parentElement) FROM tree CROSS JOIN processInstances i ON i.parent = tree.key)
  SELECT n.key AS incident, coalesce(caller, n.elementInstance, n.instance) AS elementKey FROM tree
  CROSS JOIN incidents n INDEXED BY incidentsByInstance ON n.instance = tree.key WHERE n.state = ${ACTIVE}`;
const PROCESS_ID = 'SELECT processId FROM definitions d JOIN processes p ON p.id = d.process WHERE d.key = ?';

/** The flow graphs that were used last, by the key of their definition. */
const graphs = new WeakMap<Database, Map<number, ReadonlyMap<string, ModelNode>>>();

export function arrivalsOf(database: Database, instance: number): readonly MessageArrival[] {
  return manyRows(database, ARRIVAL, 'FROM correlations WHERE instance = ?', [instance])
    .map((row) => ({ ...row, subscriber: row.subscriber ?? undefined }))
    .sort((one, other) => one.position - other.position);
}

/** The history of an existing instance. Its incidents are given by their keys. */
export class StoredHistory implements MessageHistory<number> {
  readonly process: PastElement;
  readonly arrivals: readonly MessageArrival[];
  readonly #elements = new Map<number, PastElement>();
  readonly #children = new Map<number, readonly PastElement[]>();

  constructor(
    private readonly database: Database,
    instance: number,
  ) {
    this.process = this.#known(database.prepare<ElementRow>(PROCESS).get(instance) as ElementRow);
    this.arrivals = arrivalsOf(database, instance);
  }

  incidents(): readonly { readonly elementKey: number; readonly incident: number }[] {
    return this.database.prepare<{ elementKey: number; incident: number }>(INCIDENTS).all(this.process.key);
  }

  element(key: number | undefined): PastElement | undefined {
    return key === undefined ? undefined : (this.#elements.get(key) ?? this.#select('e.key = ?', key)[0]);
  }

  childrenOf(scope: number | undefined): readonly PastElement[] {
    if (scope === undefined) return [];
    return this.#children.getOrInsertComputed(scope, () =>
      this.#select('scope IS ?', scope === this.process.key ? null : scope).sort(
        (one, other) => one.since - other.since,
      ),
    );
  }

  nodeOf({ definition, elementId }: Pick<PastElement, 'definition' | 'elementId'>): ModelNode | undefined {
    const { database } = this;
    const known = graphs.getOrInsertComputed(database, () => new Map());
    if (!known.has(definition)) {
      const file = fileOf(database, definition);
      const row = database.prepare<{ processId: string }>(PROCESS_ID).get(definition);
      if (file === undefined || row === undefined) return undefined;
      if (known.size >= MAX_CACHED_DEFINITIONS) known.clear();
      known.set(definition, flowGraphOf(file, row.processId));
    }
    return known.get(definition)?.get(elementId);
  }

  variablesAround(scope: number): readonly PastVariable[] {
    const query = variablesQuery({
      processInstanceKey: keyTextOf(this.process.key),
      visibleFrom: keyTextOf(scope),
    });
    return searchVariables(this.database, query).map((variable) => ({
      name: variable.name,
      scope: keyOf(variable.scopeKey),
      valuesBackTo: (position) => this.#valuesOf(variable, position, FIRST_READ_VALUES),
    }));
  }

  #valuesOf(variable: Variable, position: number, limit: number): readonly PastValue[] {
    const { database } = this;
    const rows = changeRowsOf(database, keyOf(variable.variableKey), limit);
    if (rows.length === limit && rows.every(({ since }) => since > position))
      return this.#valuesOf(variable, position, limit * FIRST_READ_VALUES);
    return rows.map(({ since, writer, job, value, isTruncated }, index) => ({
      position: since,
      writer: writer ?? database.prepare<{ elementInstance: number }>(WORK).get(job)?.elementInstance,
      text: () => (isTruncated === 0 ? value : index === 0 ? wholeValueOf(database, variable) : undefined),
    }));
  }

  #select(condition: string, parameter: number | null): PastElement[] {
    const rows = manyRows(this.database, ELEMENT, `${OF_INSTANCE} AND ${condition}`, [
      this.process.key,
      parameter,
    ]);
    return rows.map((row) => this.#known(row));
  }

  /** Returns the one object for an element instance, so that elements can be compared by identity. */
  #known({ key, scope, definition, elementId, type, since, until, state }: ElementRow): PastElement {
    return this.#elements.getOrInsert(key, {
      key,
      scope: scope ?? undefined,
      definition,
      elementId,
      type: BPMN_ELEMENT_TYPES[type] ?? 'UNSPECIFIED',
      since,
      until: state === ACTIVE ? Infinity : (until ?? since),
      isTerminated: state !== ACTIVE && state !== COMPLETED,
    });
  }
}
