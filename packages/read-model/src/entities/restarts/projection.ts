/** Projects PROCESS_INSTANCE_RESTART events, and the ELEMENT_TERMINATING events with which terminations begin. */
import { RESTART_POINTS, type RecordOf } from '@grevy/protocol';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';

export type RestartEvents = 'PROCESS_INSTANCE_RESTART' | 'PROCESS_INSTANCE';

export function projectRestarts(tables: Tables): Projector<RestartEvents> {
  return {
    PROCESS_INSTANCE_RESTART: (event) => {
      if (event.intent === 'RESTARTED') linkToSource(tables, event);
    },
    PROCESS_INSTANCE: (event) => {
      if (event.intent === 'ELEMENT_TERMINATING') noteTermination(tables, event);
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
    'INSERT OR IGNORE INTO terminatingElements (key, instance, since, tokens) VALUES (?, ?, ?, ?)',
    key,
    value.processInstanceKey,
    position,
    tokens,
  );
}
