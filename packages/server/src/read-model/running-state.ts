/** Presents the engine's state of a partition to the read model. The entities are read one by one, and evicted again. */
import type { EngineState } from '@grevy/engine';
import type { RunningElement, RunningJob, RunningState, StateEntries } from '@grevy/read-model';
import { isKeptJobResult, type Key, VALUE_TYPES, type ValueOf } from '@grevy/protocol';

const JOB_PHASES = {
  ACTIVATABLE: 'WAITING',
  SUSPENDED: 'WAITING',
  ACTIVATED: 'ACTIVATED',
  FAILED: 'BLOCKED',
  ERROR_THROWN: 'BLOCKED',
  COMPLETION_KEPT: 'WAITING',
  FAILURE_KEPT: 'WAITING',
  ERROR_KEPT: 'WAITING',
} as const;

/**
 * Returns a view of the engine's state from which the read model can fill a gap.
 * @param position the position of the last record that the state has applied
 */
export function runningState(state: EngineState, position: number): RunningState {
  const { purgedId, purgedKey, commandPosition } = state.purges.value;
  const each = tableReader(state);
  const entitiesOf = <Stored extends { readonly value: unknown }>(table: Table<Stored>) =>
    each(table, (key, stored): { key: Key; value: Stored['value'] } => ({ key, value: stored.value }));
  return {
    position,
    purge: { changeId: purgedId, key: purgedKey, commandPosition },
    processes: entitiesOf(state.processDefinitions),
    drainingDefinitions: state.drainingDefinitions.all,
    decisionRequirements: entitiesOf(state.decisionRequirements),
    decisions: entitiesOf(state.decisions),
    forms: entitiesOf(state.forms),
    resources: entitiesOf(state.resources),
    elements: each(state.elementInstances, (key) => elementOf(state, key)),
    jobs: each(state.jobs, (key) => jobOf(state, key)),
    suspensions: each(state.suspensions.table, (key, { actor, suspendedMs }) => {
      const { processDefinitionKey } = state.instanceOf(key).value;
      const value = VALUE_TYPES.PROCESS_INSTANCE_SUSPENSION.value.create({ processDefinitionKey, actor });
      return { key, value, suspendedMs };
    }),
    userTasks: each(state.userTasks.native, (key, task) => ({ key, value: task.value, state: task.state })),
    jobPolicies: state.jobPolicies.all(),
    permitLedgers: each(state.jobPolicies.ledgers, (limitKey, ledger) => ({ limitKey, ledger })),
    globalListeners: state.globalListeners.all,
    incidents: each(state.incidents, (key, { value, createdMs }) => ({ key, value, createdMs })),
    variables: {
      // The variables of a scope that does not exist yet are left out, because no instance could show them.
      *[Symbol.iterator]() {
        for (const ofScope of each(state.elementInstances, (key) => variablesOf(state, key))) yield* ofScope;
      },
    },
    clusterVariables: state.clusterVariables.all(),
    timers: entitiesOf(state.timers.table),
    signalSubscriptions: entitiesOf(state.signalSubscriptions.table),
    conditionalSubscriptions: entitiesOf(state.conditionalSubscriptions.table),
    messageSubscriptions: each(state.processMessageSubscriptions.table, (key, { value, state }) =>
      state === 'CLOSING' ? undefined : { key, value },
    ),
    messageStartEventSubscriptions: entitiesOf(state.messageStartEventSubscriptions.table),
    batchOperations: each(state.batchOperations.table, (_key, operation) => ({
      value: operation.value,
      state: operation.state,
      openItems: state.batchOperations.openItemsOf(operation),
    })),
    historyDeletions: state.historyDeletions.all(),
  };
}

interface Table<Stored> {
  entries(): Iterable<readonly [number, Stored]>;
  get(key: number): Stored | undefined;
}

/**
 * Returns a function that maps the entities of a table, and skips entities that are mapped to undefined. It evicts entities as it
 * reads, to limit memory.
 */
function tableReader({ tables }: EngineState) {
  let limitBytes = tables.budgetBytes;
  const evictIfFull = (): void => {
    if (tables.hotBytes < limitBytes) return;
    for (const _count of tables.evict());
    // Eviction may leave much memory in use, for example for indexes that are built because the checkpoint lacks them. Raise the
    // limit above the remaining usage, or else eviction would run again after every entity.
    limitBytes = tables.hotBytes + tables.budgetBytes / 2;
  };
  return <Stored, Entry>(
    table: Table<Stored>,
    map: (key: Key, stored: Stored) => Entry | undefined,
  ): StateEntries<Entry> => ({
    *[Symbol.iterator]() {
      for (const [key, stored] of table.entries()) {
        const entry = map(key as Key, stored);
        if (entry !== undefined) yield entry;
        evictIfFull();
      }
    },
    has(key) {
      evictIfFull();
      const stored = table.get(key);
      return stored !== undefined && map(key as Key, stored) !== undefined;
    },
  });
}

function elementOf(state: EngineState, key: Key): RunningElement {
  const { value, startedMs, loopCardinality, takenSequenceFlows } = state.elementInstances.getOrThrow(key);
  const waitingTokens = takenSequenceFlows.filter(({ gatewayId }) => {
    const gateway = state.modelOf(value).elementsById.get(gatewayId);
    return gateway?.elementType === 'PARALLEL_GATEWAY' && gateway.incoming.length > 1;
  });
  return { key, value, startedMs, cardinality: loopCardinality, waitingTokens };
}

function jobOf(state: EngineState, key: Key): RunningJob {
  const { value, state: jobState, backingOff } = state.jobs.getOrThrow(key);
  return {
    key,
    value,
    phase: backingOff ? 'BACKING_OFF' : JOB_PHASES[jobState],
    keptResult: isKeptJobResult(jobState) ? jobState : undefined,
    createdMs: state.elementInstances.get(value.elementInstanceKey)?.startedMs ?? 0,
    taskAttributes: state.userTasks.jobAttributes.get(key),
  };
}

/** Converts the variables of a scope for the read model. */
function variablesOf(state: EngineState, scopeKey: Key): { key: Key; value: ValueOf<'VARIABLE'> }[] {
  const { processInstanceKey, processDefinitionKey, bpmnProcessId, tenantId } =
    state.instanceOf(scopeKey).value;
  const owner = { scopeKey, processInstanceKey, processDefinitionKey, bpmnProcessId, tenantId };
  return state.localVariables(scopeKey).map(({ key, name, value }) => ({
    key,
    value: VALUE_TYPES.VARIABLE.value.create({ ...owner, name, value }),
  }));
}
