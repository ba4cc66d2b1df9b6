/**
 * A user task with `zeebe:userTask`, whose element waits until the task ends (spec 31 §3). A user task without that extension is
 * a job task.
 */
import type { NativeUserTask } from '@grevy/bpmn';
import { terminateOrActivateBoundaryEvent } from '../behaviours/events/boundary-events.js';
import { cancelUserTask, createUserTask } from '../behaviours/user-tasks/user-task-lifecycle.js';
import {
  evaluateNativeUserTask,
  type UserTaskProperties,
} from '../behaviours/user-tasks/user-task-properties.js';
import type { ElementProcessor } from './element.js';

export const userTask: ElementProcessor<NativeUserTask, UserTaskProperties> = {
  evaluate: (context) => evaluateNativeUserTask(context, context.element.task),
  subscribes: 'onActivation',
  beforeActivated: createUserTask,
  afterActivated: () => 'wait',
  terminate(context) {
    if (cancelUserTask(context)) terminateOrActivateBoundaryEvent(context);
  },
};
