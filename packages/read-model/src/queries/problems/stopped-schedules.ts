/** The timer start events whose next run is parked, because their cycle could not be evaluated (ADR 129). */
import { PARKED_MS } from '@grevy/protocol';
import { type ProblemGroup, problemGroupsQuery, PROCESS_COLUMNS } from './problem-group.js';

export interface StoppedSchedule extends Omit<ProblemGroup, 'count' | 'oldestMs'> {
  readonly elementId: string;
  readonly elementName: string | null;
}

export const STOPPED_SCHEDULES = problemGroupsQuery<StoppedSchedule>((database, { limit }, visible) =>
  database
    .prepare<StoppedSchedule>(
      `SELECT ${PROCESS_COLUMNS}, t.targetElementId AS elementId, e.name AS elementName
       FROM timers t INDEXED BY startTimers CROSS JOIN definitions d ON d.key = t.definition
       CROSS JOIN processes p ON p.id = d.process
       LEFT JOIN elements e ON e.definition = d.key AND e.elementId = t.targetElementId
       WHERE t.instance IS NULL AND t.dueMs = ${PARKED_MS} AND ${visible.sql} LIMIT ?`,
    )
    .all(...visible.parameters, limit),
);
