/** VARIABLE_DOCUMENT UPDATE: a client sets variables of an element instance (spec 13 §8.5). */
import {
  documentEntries,
  type DocumentEntry,
  documentFromEntries,
  keyToText,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import { keepMaskedValues, masksAt } from '../../behaviours/variables/masked-values.js';
import { mergeDocument } from '../../behaviours/variables/variables.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { checkUnchanging, requestChange } from '../user-task/requested-changes.js';
import type { UserTask } from '../../state/user-tasks.js';
import { variableOf } from '../../state/variable-scopes.js';

export const updateVariables = guarded<'VARIABLE_DOCUMENT', ElementInstance>({
  find(processing, { value: { scopeKey } }) {
    // A terminating scope counts: the incident of a `canceling` listener may need a variable in it (spec 31 §5).
    const scope = processing.state.elementInstances.get(scopeKey);
    if (scope !== undefined && processing.isAuthorizedFor(scope.value.tenantId)) return scope;
    return notFound(
      `Expected to update variables for element with key '${keyToText(scopeKey)}', but no such element was found`,
    );
  },
  needs: toUpdateInstance,
  process(processing, scope, command) {
    const { state } = processing;
    const value = command.value.keepsMaskedValues
      ? withMaskedValues(processing, command.value)
      : command.value;
    if (value instanceof Rejection) return processing.rejectWith(value);
    const task = state.userTasks.ofElement(scope.key);
    // The variables that an incident asks for cannot wait for the listeners, which wait for the incident.
    if (task !== undefined && state.incidentOfElement(scope.key) === undefined) {
      updateVariablesOfTask(processing, task, value);
      return;
    }
    mergeDocument(processing, scope.value, value);
    const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', value);
    processing.respond('VARIABLE_DOCUMENT', 'UPDATED', key, value);
  },
});

function withMaskedValues(
  { state }: Processing,
  document: ValueOf<'VARIABLE_DOCUMENT'>,
): ValueOf<'VARIABLE_DOCUMENT'> | Rejection {
  const { scopeKey, updateSemantics, variables } = document;
  const entries: DocumentEntry[] = [];
  for (const [name, given] of documentEntries(variables)) {
    const value = keepMaskedValues(
      name,
      given,
      variableOf(state, scopeKey, name),
      masksAt(state, scopeKey, document),
    );
    if (value instanceof Rejection) return value;
    entries.push([name, value]);
  }
  return VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
    scopeKey,
    updateSemantics,
    variables: documentFromEntries(entries),
  });
}

/** Setting the variables of a user task is an update of the task, which its listeners may deny (spec 31 §5). */
function updateVariablesOfTask(
  processing: Processing,
  { value: task }: UserTask,
  document: ValueOf<'VARIABLE_DOCUMENT'>,
): void {
  if (!checkUnchanging(processing, task, 'update the variables of')) return;
  processing.newEvent('VARIABLE_DOCUMENT', 'UPDATING', document);
  requestChange(processing, 'UPDATING', {
    ...task,
    variables: document.variables,
    changedAttributes: ['variables'],
  });
}
