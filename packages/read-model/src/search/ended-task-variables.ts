/**
 * Builds SQL that reads the variables of a completed or canceled user task as they were when the task ended. A caller who may
 * read only the task must not see later values. In this file, the parameter `task` is an SQL expression for the task's key.
 */
import { JOB_KINDS } from '@grevy/protocol';
import { WHOLE_FORMER_VALUE, WHOLE_VALUE } from './variable-value.js';

/**
 * The SQL condition that a user task's element instance may have stayed active long after the task ended, because of an incident
 * or an execution listener.
 */
const IS_DELAYED = `(place.until IS NULL OR place.isOutcomeUnknown
  OR EXISTS (SELECT 1 FROM incidents WHERE instance = ended.instance AND elementInstance = place.key)
  OR EXISTS (SELECT 1 FROM jobs WHERE instance = ended.instance AND elementInstance = place.key
    AND kind = ${JOB_KINDS.indexOf('EXECUTION_LISTENER')}))`;

/**
 * Builds the SQL condition that a variable value was written no later than the end of a user task. The end of the task's element
 * instance is used as the limit, because the variables that the user submits are written after the task's last record. The task's
 * local variables always meet the condition.
 */
function isWrittenBy(task: string, variable: string, write: string): string {
  return `EXISTS (
    SELECT 1 FROM userTasks ended LEFT JOIN elementInstances place ON place.key = ended.elementInstance
    WHERE ended.key = ${task} AND CASE
      WHEN ${variable}.scope = ended.elementInstance THEN 1
      WHEN ${write}.since > place.until THEN 0
      ELSE ${write}.changedMs <= ended.endedMs OR NOT ${IS_DELAYED} END)`;
}

/**
 * Returns SQL for one column of the value that a variable had when the user task ended. It gives null if the variable was created
 * later.
 */
function atEnd(task: string, variable: string, current: string, former: string): string {
  const until = `SELECT until FROM elementInstances WHERE key = (SELECT elementInstance FROM userTasks ended WHERE ended.key = ${task})`;
  return `iif(${isWrittenBy(task, variable, variable)}, ${current}, (
    SELECT ${former} FROM formerValues former
    WHERE former.variable = ${variable}.key AND former.since <= coalesce((${until}), ${variable}.since)
      AND ${isWrittenBy(task, variable, 'former')}
    ORDER BY former.since DESC LIMIT 1))`;
}

export function columnAtEnd(
  task: string,
  variable: string,
  column: 'value' | 'isTruncated' | 'since',
): string {
  return atEnd(task, variable, `${variable}.${column}`, `former.${column}`);
}

export function existedAtEnd(task: string, variable: string): string {
  return `${columnAtEnd(task, variable, 'since')} IS NOT NULL`;
}

/** Returns SQL for the whole value at the end of the task, which is null if only the beginning of the value was kept. */
export function wholeValueAtEnd(task: string): string {
  return atEnd(task, 'variables', WHOLE_VALUE, WHOLE_FORMER_VALUE);
}
