/** The search results for one running process instance, and the further searches that only some instances need. */
import type {
  ElementInstance,
  ElementWaitState,
  Incident,
  Job,
  MessageSubscription,
  ProcessInstance,
  UserTask,
  Variable,
  WholeVariable,
} from '@grevy/api';
import type { Key } from '@grevy/protocol';
import { KEYS_PER_SEARCH } from '../../limits.js';
import { keyOf, type SourceApi } from './source-api.js';

export interface InstanceRows {
  readonly instance: ProcessInstance;
  /** The active element instances, excluding the process itself. */
  readonly elements: readonly ElementInstance[];
  /** The variables of the active scopes, with untruncated values. */
  readonly variables: readonly Variable[];
  /** The instance's jobs. Like `subscriptions`, this list includes those that have ended. */
  readonly jobs: readonly Job[];
  readonly subscriptions: readonly MessageSubscription[];
  readonly userTasks: readonly UserTask[];
  readonly incidents: readonly Incident[];
  /** The wait states of the elements. The list is empty before Camunda 8.10. */
  readonly waitStates: readonly ElementWaitState[];
}

const OPEN_TASK_STATES = ['CREATING', 'CREATED', 'ASSIGNING', 'UPDATING', 'COMPLETING', 'CANCELING'];

type ByInstance<Row> = ReadonlyMap<string | null, readonly Row[]>;

/**
 * The search results for all running instances. Element instances and user tasks cannot be searched for a list of instances, so
 * all open ones are fetched at the start.
 */
export class RunningRows {
  #hasWaitStates = true;

  private constructor(
    private readonly api: SourceApi,
    readonly instances: readonly ProcessInstance[],
    private readonly elements: ByInstance<ElementInstance>,
    readonly userTasks: ByInstance<UserTask>,
    private readonly incidents: ByInstance<Incident>,
  ) {}

  static async fetch(api: SourceApi): Promise<RunningRows> {
    const active = await api.all<ProcessInstance>('process-instances', { state: 'ACTIVE' });
    const suspended = await api.allIfSupported<ProcessInstance>('process-instances', { state: 'SUSPENDED' });
    const elements = await api.all<ElementInstance>('element-instances', { state: 'ACTIVE' });
    const userTasks = await api.all<UserTask>('user-tasks', { state: { $in: OPEN_TASK_STATES } });
    const incidents: Incident[] = [];
    for (const state of ['ACTIVE', 'MIGRATED', 'PENDING'])
      for (const incident of await api.all<Incident>('incidents', { state })) incidents.push(incident);
    return new RunningRows(
      api,
      [...active, ...(suspended ?? [])],
      byInstance(elements.filter(({ type }) => type !== 'PROCESS')),
      byInstance(userTasks),
      byInstance(incidents),
    );
  }

  /** Returns the keys of the process instances and of their active elements. */
  keys(): Key[] {
    const elements = [...this.elements.values()].flat();
    return [
      ...this.instances.map((each) => each.processInstanceKey),
      ...elements.map((each) => each.elementInstanceKey),
    ].map(keyOf);
  }

  /**
   * Returns the instances whose rows differ in a later read, or that have element rows but no instance row. This is needed
   * because searches are not a consistent snapshot.
   */
  changedKeys(later: RunningRows): readonly Key[] {
    const [before, after] = [this, later].map(
      (rows) => new Map(rows.instances.map((each) => [each.processInstanceKey, each.state])),
    );
    const rowsOf = ({ elements, userTasks, incidents }: RunningRows, key: string): string =>
      [elements, userTasks, incidents]
        .flatMap((rows) => rows.get(key)?.map((row) => JSON.stringify(row)) ?? [])
        .sort()
        .join();
    return [...new Set([...(before?.keys() ?? []), ...(after?.keys() ?? []), ...this.elements.keys()])]
      .filter(
        (key) =>
          key !== null &&
          (before?.get(key) !== (after?.get(key) ?? 'ENDED') || rowsOf(this, key) !== rowsOf(later, key)),
      )
      .map(keyOf);
  }

  async of(instances: readonly ProcessInstance[]): Promise<readonly InstanceRows[]> {
    const keys = instances.map(({ processInstanceKey }) => processInstanceKey);
    const scopeKeys = keys.flatMap((key) => [
      key,
      ...(this.elements.get(key) ?? []).map((each) => each.elementInstanceKey),
    ]);
    const variables = byInstance(
      await this.#whole(await this.#among<Variable>('variables', 'scopeKey', scopeKeys)),
    );
    const jobs = byInstance(await this.#among<Job>('jobs', 'elementInstanceKey', scopeKeys));
    const subscriptions = byInstance(
      await this.#among<MessageSubscription>('message-subscriptions', 'elementInstanceKey', scopeKeys),
    );
    const waitStates = byInstance(await this.#waitStates(keys));
    return instances.map((instance) => {
      const key = instance.processInstanceKey;
      return {
        instance,
        elements: this.elements.get(key) ?? [],
        variables: variables.get(key) ?? [],
        jobs: jobs.get(key) ?? [],
        subscriptions: subscriptions.get(key) ?? [],
        userTasks: this.userTasks.get(key) ?? [],
        incidents: this.incidents.get(key) ?? [],
        waitStates: waitStates.get(key) ?? [],
      };
    });
  }

  async #among<Row>(resource: string, field: string, keys: readonly string[]): Promise<Row[]> {
    const parts = await Array.fromAsync(inParts(keys), ($in) =>
      this.api.all<Row>(resource, { [field]: { $in } }),
    );
    return parts.flat();
  }

  async #whole(variables: Variable[]): Promise<Variable[]> {
    for (const [index, variable] of variables.entries()) {
      if (!variable.isTruncated) continue;
      const { value } = await this.api.get<WholeVariable>(`/variables/${variable.variableKey}`);
      variables[index] = { ...variable, value };
    }
    return variables;
  }

  async #waitStates(keys: readonly string[]): Promise<ElementWaitState[]> {
    const parts: ElementWaitState[][] = [];
    for (const $in of this.#hasWaitStates ? inParts(keys) : []) {
      const rows = await this.api.allIfSupported<ElementWaitState>('element-instances/wait-states', {
        processInstanceKey: { $in },
      });
      if (rows === undefined) this.#hasWaitStates = false;
      parts.push(rows ?? []);
    }
    return parts.flat();
  }
}

/**
 * The evidence of an instance's past migrations. Ended element instances keep their old definition keys, and so reveal a
 * migration.
 */
interface PastMigrations {
  readonly earlierDefinitionKeys: ReadonlySet<string>;
  /**
   * The latest time at which the instance can have been migrated. This is when the first element of its current process version
   * ended, or Infinity if none has ended.
   */
  readonly latestMs: number;
}

/** Searches the history of one instance. Each search is sent at most once. */
export class InstanceHistory {
  readonly #elements = new Map<string, Promise<readonly ElementInstance[]>>();
  #takenFlowIds: Promise<ReadonlySet<string>> | undefined;
  #migrations: Promise<PastMigrations> | undefined;

  constructor(
    private readonly api: SourceApi,
    private readonly processInstanceKey: string,
    private readonly definitionKey: string,
  ) {}

  /** Returns the instance's element instances in all states, ordered by key. `childrenOf` uses the same order. */
  elements(): Promise<readonly ElementInstance[]> {
    return this.#search({ processInstanceKey: this.processInstanceKey });
  }

  childrenOf(scopeKey: string): Promise<readonly ElementInstance[]> {
    return this.#search({ processInstanceKey: this.processInstanceKey, elementInstanceScopeKey: scopeKey });
  }

  migrations(): Promise<PastMigrations> {
    return (this.#migrations ??= this.elements().then((rows) => {
      const earlierDefinitionKeys = new Set<string>();
      let firstEndMs = Infinity;
      for (const { processDefinitionKey, endDate } of rows) {
        if (processDefinitionKey !== this.definitionKey) earlierDefinitionKeys.add(processDefinitionKey);
        else if (endDate) firstEndMs = Math.min(firstEndMs, Date.parse(endDate));
      }
      return { earlierDefinitionKeys, latestMs: firstEndMs };
    }));
  }

  /** Returns the ids of the sequence flows that were taken. The source does not show how often, or in which scope. */
  takenFlowIds(): Promise<ReadonlySet<string>> {
    const path = `/process-instances/${this.processInstanceKey}/sequence-flows`;
    return (this.#takenFlowIds ??= this.api
      .get<{ readonly items: readonly { readonly elementId: string }[] }>(path)
      .then(({ items }) => new Set(items.map(({ elementId }) => elementId))));
  }

  async hasCalledProcess(parentElementInstanceKey: string): Promise<boolean> {
    return (await this.api.all('process-instances', { parentElementInstanceKey })).length > 0;
  }

  async hasUserTask(elementInstanceKey: string): Promise<boolean> {
    return (await this.api.all('user-tasks', { elementInstanceKey })).length > 0;
  }

  #search(filter: object): Promise<readonly ElementInstance[]> {
    const id = JSON.stringify(filter);
    const found =
      this.#elements.get(id) ??
      this.api
        .all<ElementInstance>('element-instances', filter)
        .then((rows) => inKeyOrder(rows.filter(({ type }) => type !== 'PROCESS')));
    this.#elements.set(id, found);
    return found;
  }
}

export function inKeyOrder(rows: readonly ElementInstance[]): readonly ElementInstance[] {
  return rows.toSorted(
    ({ elementInstanceKey: a }, { elementInstanceKey: b }) => a.length - b.length || (a < b ? -1 : 1),
  );
}

export function* inParts<Item>(items: readonly Item[]): Generator<readonly Item[], void> {
  for (let start = 0; start < items.length; start += KEYS_PER_SEARCH)
    yield items.slice(start, start + KEYS_PER_SEARCH);
}

function byInstance<Row extends { readonly processInstanceKey: string | null }>(
  rows: readonly Row[],
): ByInstance<Row> {
  return Map.groupBy(rows, ({ processInstanceKey }) => processInstanceKey);
}
