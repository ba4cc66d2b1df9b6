/** Writes the variables of a plan (spec 13 §9.7). */
import { documentFromEntries, type JsonText, type Key, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { deleteVariable, mergeDocument } from '../../behaviours/variables/variables.js';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import type { Body } from '../loops/loop-rows.js';
import type { ChangePlan, Write } from './change-plan.js';

type Update = ValueOf<'VARIABLE_DOCUMENT'>;

/**
 * Thrown to roll back a correction whose expression budget ran out before the new input collections of its multi-instance bodies
 * were stored.
 */
export class BudgetSpentError extends Error {
  override readonly name = 'BudgetSpentError';
}

export function allWritesOf({ writes }: ChangePlan): readonly Write[] {
  return [...writes.values()].flatMap((ofScope) => [...ofScope.values()]);
}

export function writesWhere(
  { writes }: ChangePlan,
  isWanted: (write: Write) => boolean,
): ChangePlan['writes'] {
  return new Map(
    [...writes]
      .map(([scopeKey, all]) => [scopeKey, new Map([...all].filter(([, write]) => isWanted(write)))] as const)
      .filter(([, wanted]) => wanted.size > 0),
  );
}

export function updateOf(scopeKey: Key, writes: Iterable<Write>): Update {
  const variables = documentFromEntries(Array.from(writes, ({ name, value }) => [name, value]));
  return VALUE_TYPES.VARIABLE_DOCUMENT.value.create({ scopeKey, updateSemantics: 'LOCAL', variables });
}

/**
 * Writes the variables, and returns the VARIABLE_DOCUMENT updates for the caller to log afterwards. Exporters and replays do not
 * see deletions, and would keep the old value. So a variable that is to be removed is first set to the value that its scope will
 * see after the removal.
 */
export function writeVariables(processing: Processing, writes: ChangePlan['writes']): readonly Update[] {
  return [...writes].map(([scopeKey, ofScope]) => {
    const owner = processing.state.instanceOf(scopeKey).value;
    const update = updateOf(scopeKey, ofScope.values());
    mergeDocument(processing, owner, update);
    return update;
  });
}

/** Deletes the removed variables and stores the items of loops. It runs after all variables have been written. */
export function finishWrites(
  processing: Processing,
  { writes, storedItems }: Pick<ChangePlan, 'writes' | 'storedItems'>,
): void {
  for (const [scopeKey, ofScope] of writes) {
    for (const { name, isRemoved } of ofScope.values())
      if (isRemoved) deleteVariable(processing, scopeKey, processing.state.instanceOf(scopeKey).value, name);
  }
  for (const [body, items] of storedItems) storeItems(body, items);
}

/**
 * Stores the corrected input collection of a multi-instance body. A body that evaluates its collection only once would otherwise
 * give the old items to retried and later iterations.
 */
function storeItems(body: Body, inputCollection: readonly JsonText[]): void {
  const { processing, key, value } = body;
  const { processInstanceKey, tenantId } = value;
  const collection = processing.state.inputCollections.getOrThrow(key).isTooLarge
    ? evaluateInputCollection(body, { stores: true })
    : {
        length: inputCollection.length,
        event: VALUE_TYPES.MULTI_INSTANCE.value.create({ processInstanceKey, tenantId, inputCollection }),
      };
  if (processing.expressionBudget.isSpent) throw new BudgetSpentError();
  if (isFailure(collection) || collection.event === undefined || collection.length !== inputCollection.length)
    return;
  processing.event('MULTI_INSTANCE', 'INPUT_COLLECTION_EVALUATED', key, collection.event);
}
