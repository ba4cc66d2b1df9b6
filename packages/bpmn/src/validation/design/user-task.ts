/** Forms, priorities and listeners of user tasks (spec 31 §1). */
import type { XmlElement } from '@grevy/xml';
import { eventOfTaskListener, isNativeUserTask } from '../../document/user-task.js';
import { isFeel } from '../../expression/expression-compiler.js';
import type { Rule } from '../rule.js';
import { isFilled } from './bindings.js';

export const MAX_PRIORITY = 100;

/** Validates a `zeebe:formDefinition` element. */
export const formDefinitionRule: Rule = function* (form, { semantics }) {
  const given = ['formId', 'formKey', 'externalReference'].filter((name) => isFilled(form, name));
  if (!isNativeUserTask(ownerOf(form))) {
    if (given.filter((name) => name !== 'externalReference').length !== 1)
      yield "Exactly one of the attributes 'formId, formKey' must be present and not blank";
  } else if (given.length !== 1 || (given.includes('formKey') && !semantics.runsUserTasksAsJobs)) {
    yield "Exactly one of the attributes 'formId, externalReference' must be present and not blank for native user tasks";
  }
};

/** Validates a `zeebe:priorityDefinition` element. */
export const priorityRule: Rule = function* (definition) {
  const priority = definition.attribute('priority')?.trim();
  if (priority === undefined || isFeel(priority) || !isNativeUserTask(ownerOf(definition))) return;
  if (priority === '') yield "Attribute 'priority' must be present and not empty";
  else if (!/^\d+$/.test(priority) || Number(priority) > MAX_PRIORITY)
    yield `Priority must be a number between 0 and ${MAX_PRIORITY}, but was '${priority}'.`;
};

/** Validates a `zeebe:taskListeners` element. */
export const taskListenersRule: Rule = function* (list, { semantics }) {
  if (list.children.length === 0) return;
  if (!isNativeUserTask(ownerOf(list))) {
    yield 'Task listeners are only allowed on Camunda user tasks.';
  } else if (semantics.runsUserTasksAsJobs) {
    yield 'Task listeners cannot run while the setting grevy.userTasks.runAsJobs is on. Remove them, or turn it off.';
  }
};

/** Validates a `zeebe:taskListener` element. */
export const taskListenerRule: Rule = function* (listener) {
  const required = ['eventType', 'type', ...(listener.attribute('retries') === undefined ? [] : ['retries'])];
  for (const name of required) {
    if (!isFilled(listener, name)) yield `Attribute '${name}' must be present and not empty`;
  }
  if (isFilled(listener, 'eventType') && eventOfTaskListener(listener) === undefined) {
    yield (
      "Attribute 'eventType' must be one of: creating, assigning, updating, completing, canceling, " +
      `but was '${listener.attribute('eventType') ?? ''}'`
    );
  }
};

/** The element whose `extensionElements` hold the extension. */
function ownerOf(extension: XmlElement): XmlElement | undefined {
  return extension.parent?.parent;
}
