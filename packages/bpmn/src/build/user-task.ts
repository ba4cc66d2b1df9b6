/** Reads the extension elements of a native user task (spec 31 §1). */
import type { XmlElement } from '@grevy/xml';
import { extensionOf } from '../document/bpmn-document.js';
import type { Semantics } from '../document/semantics.js';
import { eventOfTaskListener, taskListenersOf } from '../document/user-task.js';
import { numeric } from '../expression/expression-compiler.js';
import type { NativeUserTaskDefinition, TaskListenerEvent } from '../model/user-task.js';
import { listenerJobDefinition, taskHeaders, userTaskDefinition } from './job-definition.js';
import type { ModelExpressions } from './model-expressions.js';

export function nativeUserTaskDefinition(
  task: XmlElement,
  expressions: ModelExpressions,
  semantics: Semantics,
): NativeUserTaskDefinition {
  const headers = taskHeaders(task);
  const jobsFor = (event: TaskListenerEvent) =>
    taskListenersOf(task)
      .filter((listener) => eventOfTaskListener(listener) === event)
      .map((listener) => listenerJobDefinition(listener, headers, expressions));
  const priority = extensionOf(task, 'priorityDefinition')?.attribute('priority')?.trim();
  return {
    ...userTaskDefinition(task, expressions, semantics),
    priority: priority ? numeric(expressions.read(priority)) : undefined,
    headers,
    listeners: {
      creating: jobsFor('creating'),
      assigning: jobsFor('assigning'),
      updating: jobsFor('updating'),
      completing: jobsFor('completing'),
      canceling: jobsFor('canceling'),
    },
  };
}
