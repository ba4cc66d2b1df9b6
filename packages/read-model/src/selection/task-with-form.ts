/** Reads the form of a user task and the variables that fill it. Whoever may read a task may read both (spec 32 §4). */
import type { WholeRowOf } from '@grevy/api';
import { type Access, withAllPermissions } from '@grevy/protocol';
import { formValueMask } from '../masking/form-value.js';
import type { DefinitionResource } from '../queries/definition-resource.js';
import { allVariablesIn, variablesQuery } from '../queries/scope-variables.js';
import { QueryError } from '../query.js';
import type { ReadModel } from '../read-model.js';
import { assembleResult } from '../result-size.js';

type Task = WholeRowOf<'user-tasks'>;

/** Returns the linked or embedded form of a task. */
export async function formOfTask(
  readModel: ReadModel,
  task: Task,
  caller: Access,
): Promise<DefinitionResource | undefined> {
  const { formKey, externalFormReference, processDefinitionKey } = task;
  const access = withAllPermissions(caller);
  if (formKey !== null) return readModel.ask('definition-resource', { kind: 'forms', key: formKey }, access);
  if (externalFormReference === null) return undefined;
  return readModel.ask('embedded-form', { processDefinitionKey, reference: externalFormReference }, access);
}

/** Returns the whole values of the variables that a task sees, or that it saw when it ended. */
export function variablesOfTask(
  readModel: ReadModel,
  { userTaskKey, processInstanceKey, elementInstanceKey, completionDate }: Task,
  caller: Access,
): Promise<readonly { readonly name: string; readonly value: string }[]> {
  const access = withAllPermissions(caller);
  const query = variablesQuery({ processInstanceKey, effectiveIn: elementInstanceKey });
  const atEnd = completionDate !== null && { atEndOf: { userTaskKey, hasWholeValues: true } };
  const forForm = formValueMask(access.maskedVariables);
  return assembleResult(access, async (count) => {
    const { items } = await readModel.search('variables', { ...query, ...atEnd }, access);
    const variables = [];
    for (const item of allVariablesIn(items)) {
      const whole = item.isTruncated
        ? atEnd === false && (await readModel.find('variables', item.variableKey, access))
        : item;
      if (!whole)
        throw new QueryError(`The history has only the beginning of the task's variable '${item.name}'.`);
      variables.push(count({ name: item.name, value: forForm(whole.value) }));
    }
    return variables;
  });
}
