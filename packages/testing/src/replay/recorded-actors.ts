/** Who has started a recorded instance and completed its user tasks (spec 31 §11). */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import type { ActorOption } from '../actor.js';
import type { RecordLine } from './record-lines.js';

/** An update may give a task to a group, which takes it from its assignee. */
const ASSIGNMENTS = ['EVENT USER_TASK ASSIGNED', 'EVENT USER_TASK UPDATED'];

/** Follows a replay that differs, if the model asks who has acted and the records do not say it. */
export const UNKNOWN_ACTORS_HINT =
  ' The model calls started by() or completed by(), and these records do not say who has acted.' +
  ' A download from the history never does; the file of "grevy start --records FILE" does.';

/**
 * @param event has been written for the command that starts the instance, or completes a job or a user task
 * @param records of the event's partition
 */
export function recordedActor(event: RecordLine, records: readonly RecordLine[]): ActorOption {
  if (event.kind === 'EVENT JOB COMPLETED' && event.text('type') !== USER_TASK_JOB_TYPE) return {};
  const sender = records.find(({ position }) => position === event.sourcePosition)?.sendingUser;
  if (sender !== undefined) return { as: sender };
  // Without authentication the assignee counts as the completer, and a test does not repeat assignments.
  const assigned = records.findLast(
    ({ kind, key, position }) => ASSIGNMENTS.includes(kind) && key === event.key && position < event.position,
  );
  const assignee = (event.kind === 'EVENT USER_TASK COMPLETING' ? event : assigned)?.text('assignee');
  if (assignee === undefined || (assignee === '' && assigned === undefined)) return {};
  return { as: assignee || null };
}
