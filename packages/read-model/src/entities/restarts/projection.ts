/** Projects PROCESS_INSTANCE_RESTART events, and the state that an element had when its termination began. */
import { RESTART_POINTS, type RecordOf, type ValueOf } from '@grevy/protocol';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';

export type RestartEvents = 'PROCESS_INSTANCE_RESTART' | 'PROCESS_INSTANCE' | 'TIMER';

export function projectRestarts(tables: Tables): Projector<RestartEvents> {
  // An element's timers are canceled right after its ELEMENT_TERMINATING event, in the same batch.
  let terminating: RecordOf<'PROCESS_INSTANCE'> | undefined;
  return {
    PROCESS_INSTANCE_RESTART: (event) => {
      if (event.intent === 'RESTARTED') linkToSource(tables, event);
      if (event.intent === 'LOCK_RESTORED')
        tables.statements.add(
          'UPDATE instanceRestarts SET lockedKey = ? WHERE instance = ?',
          event.value.correlationKey,
          event.key,
        );
    },
    PROCESS_INSTANCE: (event) => {
      if (event.intent !== 'ELEMENT_TERMINATING') return;
      terminating = event;
      noteTermination(tables, event);
    },
    TIMER: ({ intent, value }) => {
      if (intent === 'CANCELED' && value.elementInstanceKey === terminating?.key)
        noteTimer(tables, value, terminating.position);
    },
  };
}

function linkToSource(tables: Tables, { key, value, position }: RecordOf<'PROCESS_INSTANCE_RESTART'>): void {
  tables.changes.touch(value.sourceKey, undefined);
  tables.statements.add(
    `INSERT OR REPLACE INTO instanceRestarts (instance, source, point, since, hasFirstVariables, writtenValues,
       restoredProgress, restoredActivities, notice)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
    key,
    value.sourceKey,
    RESTART_POINTS.indexOf(value.from),
    position,
    Number(value.hasFirstVariables),
    value.repeatedValues,
    JSON.stringify(value.restoredProgress),
    JSON.stringify(value.restoredActivities),
    value.notice,
  );
}

function noteTermination(tables: Tables, { key, value, position }: RecordOf<'PROCESS_INSTANCE'>): void {
  const isProcess = value.bpmnElementType === 'PROCESS';
  if (isProcess && value.parentProcessInstanceKey > 0) return;
  const tokens = (isProcess ? tables.processInstances : tables.elementInstances).find(key)?.tokens ?? null;
  if (!isProcess && value.bpmnElementType !== 'USER_TASK' && tokens === null) return;
  tables.statements.add(
    "INSERT OR IGNORE INTO terminatingElements (key, instance, since, tokens, timers) VALUES (?, ?, ?, ?, '{}')",
    key,
    value.processInstanceKey,
    position,
    tokens,
  );
}

function noteTimer(tables: Tables, timer: ValueOf<'TIMER'>, since: number): void {
  tables.statements.add(
    `INSERT INTO terminatingElements (key, instance, since, timers) VALUES (?, ?, ?, ?)
     ON CONFLICT DO UPDATE SET timers = json_patch(coalesce(timers, '{}'), excluded.timers)`,
    timer.elementInstanceKey,
    timer.processInstanceKey,
    since,
    JSON.stringify({ [timer.targetElementId]: [timer.dueDate, timer.repetitions] }),
  );
}
