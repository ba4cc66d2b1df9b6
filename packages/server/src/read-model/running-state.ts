/** What runs in a partition, from the engine's state, as the read model takes it. */
import type { EngineState } from '@grevy/engine';
import type { RunningElement, RunningJob, RunningState } from '@grevy/read-model';
import { type Key, VALUE_TYPES, type ValueOf } from '@grevy/protocol';

const JOB_PHASES = {
  ACTIVATABLE: 'WAITING',
  SUSPENDED: 'WAITING',
  ACTIVATED: 'ACTIVATED',
  FAILED: 'BLOCKED',
  ERROR_THROWN: 'BLOCKED',
} as const;

/** @param position of the last record that the state has seen */
export function runningState(state: EngineState, position: number): RunningState {
  const { purgedId, purgedKey, commandPosition } = state.purges.status;
  return {
    position,
    purge: { changeId: purgedId, key: purgedKey, commandPosition },
    processes: entitiesOf(state.processDefinitions),
    drainingDefinitions: state.drainingDefinitions.all,
    decisionRequirements: entitiesOf(state.decisionRequirements),
    decisions: entitiesOf(state.decisions),
    forms: entitiesOf(state.forms),
    resources: entitiesOf(state.resources),
    elements: elementsOf(state),
    jobs: jobsOf(state),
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
    variables: variablesOf(state),
    clusterVariables: state.clusterVariables.all(),
    timers: entitiesOf(state.timers.table),
    signalSubscriptions: entitiesOf(state.signalSubscriptions.table),
    conditionalSubscriptions: entitiesOf(state.conditionalSubscriptions.table),
    messageSubscriptions: entitiesOf(
      state.processMessageSubscriptions.table,
      ({ state }) => state !== 'CLOSING',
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
}

function entitiesOf<Stored extends { readonly value: unknown }>(
  table: Table<Stored>,
  isWanted: (stored: Stored) => boolean = () => true,
): readonly { readonly key: Key; readonly value: Stored['value'] }[] {
  return [...table.entries()].flatMap(([key, stored]) =>
    isWanted(stored) ? [{ key: key as Key, value: stored.value }] : [],
  );
}

function* each<Stored, Result>(
  table: Table<Stored>,
  map: (key: Key, stored: Stored) => Result,
): Generator<Result> {
  for (const [key, stored] of table.entries()) yield map(key as Key, stored);
}

function* elementsOf(state: EngineState): Generator<RunningElement> {
  const sorted = [...state.elementInstances.entries()].sort(([left], [right]) => left - right);
  for (const [, { key, value, startedMs, loopCardinality, takenSequenceFlows }] of sorted) {
    const { elementsById } = state.processModel(value.processDefinitionKey);
    const waitingTokens = takenSequenceFlows.filter(({ gatewayId }) => {
      const gateway = elementsById.get(gatewayId);
      return gateway?.elementType === 'PARALLEL_GATEWAY' && gateway.incoming.length > 1;
    });
    yield { key, value, startedMs, cardinality: loopCardinality, waitingTokens };
  }
}

function* jobsOf(state: EngineState): Generator<RunningJob> {
  for (const [key, { value, state: jobState, backingOff }] of state.jobs.entries()) {
    const createdMs = state.elementInstances.get(value.elementInstanceKey)?.startedMs ?? 0;
    yield {
      key: key as Key,
      value,
      phase: backingOff ? 'BACKING_OFF' : JOB_PHASES[jobState],
      createdMs,
      taskAttributes: state.userTasks.jobAttributes.get(key),
    };
  }
}

/** Those of scopes that are not there yet belong to nothing that could be shown. */
function* variablesOf(state: EngineState): Generator<{ key: Key; value: ValueOf<'VARIABLE'> }> {
  for (const [, { key, name, value, scopeKey }] of state.variables.entries()) {
    const scope = state.elementInstances.get(scopeKey)?.value;
    if (scope === undefined) continue;
    const { processInstanceKey, processDefinitionKey, bpmnProcessId, tenantId } = scope;
    yield {
      key,
      value: {
        name,
        value,
        scopeKey,
        processInstanceKey,
        processDefinitionKey,
        bpmnProcessId,
        tenantId,
        itemIndex: 0,
        basePosition: 0,
        secretPlaces: [],
      },
    };
  }
}
