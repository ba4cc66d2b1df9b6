/** The commands with the intent QUERY, which a leader answers from its state without writing a record. */
import {
  queryClock,
  queryIdentities,
  queryImport,
  queryJobs,
  queryPeople,
  querySchedules,
  querySignOut,
  queryVariableChange,
  runningPurge,
  scalingProgress,
  type Engine,
  type EngineResponse,
  type RequestId,
} from '@grevy/engine';
import {
  NO_KEY,
  type CommandRequest,
  type IdentityQueryValue,
  type ImportQueryValue,
  type JobQueueValue,
  type PeopleQueryValue,
  type ResponseRecord,
  type ScheduleValue,
  type SignOutValue,
  type ValueType,
  type VariableDocumentValue,
} from '@grevy/protocol';

interface QueriedLeader {
  readonly engine: Engine;
  readonly nowMs: number;
  readonly log: () => { readonly position: number; readonly isIdle: boolean };
  /**
   * Returns the ID of this leader's term. The first call draws the ID from the engine's random number generator. Call it only
   * when needed: in a seeded test, the draw would change the random numbers that FEEL expressions get later.
   */
  readonly leadership: () => string;
}

export function responseToQuery<V extends ValueType>(
  request: CommandRequest<V>,
  requestId: RequestId,
  leader: QueriedLeader,
): EngineResponse {
  if (request.valueType === 'CLOCK') return queryClock(leader.engine, requestId, leader.nowMs);
  if (request.valueType !== 'VARIABLE_DOCUMENT')
    return { kind: 'accepted', requestId, record: resultOfQuery(request, leader) };
  const { engine, nowMs, log } = leader;
  const value = request.value as VariableDocumentValue;
  const dryRun = { ...request, value };
  return queryVariableChange(engine, dryRun, { requestId, position: log().position + 1, nowMs });
}

function resultOfQuery<V extends ValueType>(
  request: CommandRequest<V>,
  { engine, nowMs, log, leadership }: QueriedLeader,
): ResponseRecord {
  const { state } = engine;
  if (request.valueType === 'PURGE') {
    return { valueType: 'PURGE', intent: 'QUERIED', key: NO_KEY, value: runningPurge(state) };
  }
  if (request.valueType === 'RULES') {
    return { valueType: 'RULES', intent: 'QUERIED', key: NO_KEY, value: state.rules.value };
  }
  if (request.valueType === 'SCALE') {
    return { valueType: 'SCALE', intent: 'QUERIED', key: NO_KEY, value: scalingProgress(engine) };
  }
  if (request.valueType === 'IMPORT_QUERY') {
    const value = queryImport(engine, request.value as ImportQueryValue, log());
    return { valueType: 'IMPORT_QUERY', intent: 'QUERIED', key: NO_KEY, value };
  }
  if (request.valueType === 'JOB_QUEUE') {
    const value = queryJobs(state, request.value as JobQueueValue, nowMs);
    return { valueType: 'JOB_QUEUE', intent: 'QUERIED', key: NO_KEY, value };
  }
  if (request.valueType === 'SCHEDULE') {
    const value = querySchedules(engine, request.value as ScheduleValue, nowMs);
    return { valueType: 'SCHEDULE', intent: 'QUERIED', key: NO_KEY, value };
  }
  if (request.valueType === 'SIGN_OUT') {
    const value = querySignOut(state, request.value as SignOutValue);
    return { valueType: 'SIGN_OUT', intent: 'QUERIED', key: NO_KEY, value };
  }
  if (request.valueType === 'PEOPLE_QUERY') {
    const value = queryPeople(state, leadership(), request.value as PeopleQueryValue);
    return { valueType: 'PEOPLE_QUERY', intent: 'QUERIED', key: NO_KEY, value };
  }
  const value = queryIdentities(state, leadership(), request.value as IdentityQueryValue);
  return { valueType: 'IDENTITY_QUERY', intent: 'QUERIED', key: NO_KEY, value };
}
