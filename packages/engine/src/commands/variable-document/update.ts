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
import { redirectionIn } from '../../permissions/support-repairs.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { scopeOfVariable, variableOf } from '../../state/variable-scopes.js';
import { editVariables } from './edit.js';
import { taskToUpdate, updateVariablesOfTask } from './task-variables.js';
import { reject, rejectIfBudgetSpent, rejectTooLarge } from './typed-rejections.js';

export const updateVariables = guarded<'VARIABLE_DOCUMENT', ElementInstance>({
  find(processing, { value: { scopeKey } }) {
    // A terminating scope is accepted, because the incident of a `canceling` listener may need a variable in it (spec 31 §5).
    const scope = processing.state.elementInstances.get(scopeKey);
    if (scope !== undefined && processing.isAuthorizedFor(scope.value.tenantId)) return scope;
    return notFound(
      `Expected to update variables for element with key '${keyToText(scopeKey)}', but no such element was found`,
    );
  },
  needs: toUpdateInstance,
  process(processing, scope, command) {
    const value = command.value.keepsMaskedValues
      ? withMaskedValues(processing, command.value)
      : command.value;
    if (value instanceof Rejection) return reject(processing, command.value, value);
    if (command.value.reportsResult) return editVariables(processing, scope, command.value, value.variables);
    const redirection = redirectionIn(processing, writesOf(processing, value));
    if (redirection !== undefined) return reject(processing, command.value, redirection);
    const task = taskToUpdate(processing, scope.key);
    if (task !== undefined) return updateVariablesOfTask(processing, task, value);
    mergeDocument(processing, scope.value, value);
    const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', value);
    processing.respond('VARIABLE_DOCUMENT', 'UPDATED', key, value);
  },
  onError: rejectIfBudgetSpent,
  onTooLarge: (processing, command) => command.value.reportsResult && rejectTooLarge(processing, command),
});

/** Yields each variable of an update with the scope that already has it, or else with the update's own scope. */
function* writesOf(
  { state }: Processing,
  { scopeKey, updateSemantics, variables }: ValueOf<'VARIABLE_DOCUMENT'>,
) {
  for (const [name, value] of documentEntries(variables)) {
    const owner = updateSemantics === 'LOCAL' ? undefined : scopeOfVariable(state, scopeKey, name);
    yield { scope: { key: owner ?? scopeKey }, name, value, isGiven: true };
  }
}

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
