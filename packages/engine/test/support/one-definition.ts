// All that belongs to a process instance speaks of the same process definition.
import { NO_CATCH_EVENT_FOUND, NO_KEY } from '@grevy/protocol';
import { MIGRATION_RULES } from '../../src/commands/process-instance-migration/table-rules.js';
import type { EngineState } from '../../src/index.js';

/** Their rows follow a migration only when a command has reached the partition of the correlation key. */
const MIGRATED_LATER = ['message-subscriptions', 'pending-distributions'];

/** The rows of all tables that name another process or definition than their process instance has. */
export function strangersIn(state: EngineState): readonly string[] {
  const strangers: string[] = [];
  for (const table of tablesOf(state)) {
    if (MIGRATION_RULES[table.name] === 'under way' || MIGRATED_LATER.includes(table.name)) continue;
    for (const [key, row] of table.entries()) {
      // A repeated start timer names the instance that it has started last, but stays with its definition.
      if (table.name === 'timers' && row.value.elementInstanceKey === NO_KEY) continue;
      if (row.state !== 'CLOSING' && namesOtherDefinition(state, key, row))
        strangers.push(`${table.name} ${key}`);
    }
  }
  for (const [key, { value }] of state.jobs.entries()) {
    const { elementId } = state.instanceOf(value.elementInstanceKey).value;
    if (![elementId, NO_CATCH_EVENT_FOUND].includes(value.elementId)) strangers.push(`element of job ${key}`);
  }
  return strangers;
}

/** Those that the state or one of its parts exposes. */
function tablesOf(state: EngineState) {
  const parts = Object.values(state).filter((part) => typeof part === 'object');
  return [...parts, ...parts.flatMap(Object.values)].filter((each) => each?.name in MIGRATION_RULES);
}

/** @param ownerKey the element instance that the part belongs to, unless it names one itself */
function namesOtherDefinition(state: EngineState, ownerKey: unknown, part: unknown): boolean {
  if (typeof part !== 'object' || part === null || ArrayBuffer.isView(part)) return false;
  const key = part.processInstanceKey ?? part.catchEventInstanceKey ?? ownerKey;
  const owner = typeof key === 'number' && key > 0 ? state.elementInstances.get(key)?.value : undefined;
  const isOther =
    owner !== undefined &&
    ((part.processDefinitionKey > 0 && part.processDefinitionKey !== owner.processDefinitionKey) ||
      (Boolean(part.bpmnProcessId) && part.bpmnProcessId !== owner.bpmnProcessId));
  return isOther || Object.values(part).some((inner) => namesOtherDefinition(state, key, inner));
}
