/** VARIABLE_DOCUMENT CORRECT: sets variables so that the steps with incidents read them when they are retried (spec 13 §9.7). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import {
  documentFromEntries,
  type IncidentValue,
  keyToText,
  NO_KEY,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import { encodeCorrectionReason } from '@grevy/protocol/correction-reason';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { mergeDocument } from '../../behaviours/variables/variables.js';
import { changesOf } from '../../corrections/changes.js';
import { planCorrection } from '../../corrections/plan-correction.js';
import { CorrectionRejection } from '../../corrections/rejection.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';

type Correction = ValueOf<'VARIABLE_DOCUMENT'>;

/** Takes back the writes of a correction whose loops could not be given their items. */
class BudgetSpentError extends Error {
  override readonly name = 'BudgetSpentError';
}

export const correctVariables = guarded<'VARIABLE_DOCUMENT', readonly IncidentValue[]>({
  find(processing, command) {
    const incidents: IncidentValue[] = [];
    for (const key of new Set([command.key, ...command.value.otherIncidentKeys])) {
      const incident = processing.state.incidents.get(key)?.value;
      if (incident === undefined || !processing.isAuthorizedFor(incident.tenantId))
        return notFound(
          `Expected to correct variables for incident with key '${keyToText(key)}', but no such incident was found`,
        );
      incidents.push(incident);
    }
    return incidents;
  },
  needs: (incidents) => incidents.flatMap((value) => toUpdateInstance({ value })),
  process(processing, incidents, { value }) {
    const { state } = processing;
    const instanceKeys = [...new Set(incidents.map(({ processInstanceKey }) => processInstanceKey))];
    if (new Set(instanceKeys.map((key) => state.rootOf(key))).size > 1)
      return reject(processing, value, new CorrectionRejection({ kind: 'SEVERAL_HIERARCHIES' }));
    const plan = planCorrection(processing, incidents, value);
    if (plan instanceof CorrectionRejection) return reject(processing, value, plan);
    // The conditions and the loops that read the new values must not pay for the plan.
    processing.expressionBudget.renew();
    // An empty correction needs an event too.
    const scopeKeys = plan.writes.size > 0 ? [...plan.writes.keys()] : instanceKeys.slice(0, 1);
    const updates = scopeKeys.map((scopeKey) => ({
      owner: state.instanceOf(scopeKey).value,
      document: VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
        scopeKey,
        updateSemantics: 'LOCAL',
        variables: documentFromEntries(
          Array.from(plan.writes.get(scopeKey) ?? [], ([name, write]) => [name, write.value]),
        ),
      }),
    }));
    for (const { owner, document } of updates) mergeDocument(processing, owner, document);
    for (const body of plan.loops.values()) refreshStoredItems(body);
    const changes = value.reportsOutcome
      ? changesOf([...plan.writes.values()].flatMap((writes) => [...writes.values()]))
      : [];
    // Exporters and replays see the ordinary updates that have the same effect.
    for (const [index, { document }] of updates.entries()) {
      const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', document);
      if (index === 0) processing.respond('VARIABLE_DOCUMENT', 'UPDATED', key, { ...document, changes });
    }
  },
  onError(processing, { value }, error) {
    if (error instanceof BudgetSpentError)
      reject(processing, value, new CorrectionRejection({ kind: 'BUDGET_SPENT' }));
    return error instanceof BudgetSpentError;
  },
  onTooLarge(processing, { value: { reportsOutcome } }) {
    const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({ scopeKey: NO_KEY, reportsOutcome });
    reject(processing, value, new CorrectionRejection({ kind: 'TOO_LARGE' }));
    return true;
  },
});

/** The log has the reason in words, like that of any other command. */
function reject(
  processing: Processing,
  value: Correction,
  { type, reason, cause }: CorrectionRejection,
): void {
  processing.rejectAs('VARIABLE_DOCUMENT', 'CORRECT', processing.command.key, value, type, reason);
  processing.respondRejected(type, value.reportsOutcome ? encodeCorrectionReason(cause) : reason);
}

/** A loop that reads its collection once would give the old items to a repeated activation and to later instances. */
function refreshStoredItems(body: ElementContext<MultiInstanceBody>): void {
  const { processing, key } = body;
  if (!processing.state.inputCollections.has(key)) return;
  const collection = evaluateInputCollection(body, { stores: true });
  if (processing.expressionBudget.isSpent) throw new BudgetSpentError();
  if (isFailure(collection) || collection.event === undefined) return;
  if (collection.length === processing.state.instanceOf(key).loopCardinality)
    processing.event('MULTI_INSTANCE', 'INPUT_COLLECTION_EVALUATED', key, collection.event);
}
