/** VARIABLE_DOCUMENT CORRECT: sets variables so that the steps with incidents read them when they are retried (spec 13 §9.7). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import { documentFromEntries, type IncidentValue, keyToText, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { mergeDocument } from '../../behaviours/variables/variables.js';
import { planCorrection } from '../../corrections/plan-correction.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';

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
      return processing.rejectAndRespond(
        'INVALID_ARGUMENT',
        'Expected the incidents of a correction to belong to one process instance and the instances that it has called',
      );
    const plan = planCorrection(processing, incidents, value);
    if (plan instanceof Rejection) return processing.rejectWith(plan);
    // An empty correction needs an event too.
    const scopeKeys = plan.writes.size > 0 ? [...plan.writes.keys()] : instanceKeys.slice(0, 1);
    const updates = scopeKeys.map((scopeKey) => ({
      owner: state.instanceOf(scopeKey).value,
      document: VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
        scopeKey,
        updateSemantics: 'LOCAL',
        variables: documentFromEntries([...(plan.writes.get(scopeKey) ?? [])]),
      }),
    }));
    for (const { owner, document } of updates) mergeDocument(processing, owner, document);
    for (const body of plan.loops.values()) refreshStoredItems(body);
    // Exporters and replays see the ordinary updates that have the same effect.
    for (const [index, { document }] of updates.entries()) {
      const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', document);
      if (index === 0) processing.respond('VARIABLE_DOCUMENT', 'UPDATED', key, document);
    }
  },
  onTooLarge(processing) {
    processing.rejectWithValue(
      VALUE_TYPES.VARIABLE_DOCUMENT.value.create({ scopeKey: NO_KEY }),
      'INVALID_ARGUMENT',
      'Nothing was changed. The corrected variables and their copies exceed the maximum message size. Correct fewer incidents at a time',
    );
    return true;
  },
});

/** A loop that reads its collection once would give the old items to a repeated activation and to later instances. */
function refreshStoredItems(body: ElementContext<MultiInstanceBody>): void {
  const { processing, key } = body;
  if (!processing.state.inputCollections.has(key)) return;
  const collection = evaluateInputCollection(body, { stores: true });
  if (isFailure(collection) || collection.event === undefined) return;
  if (collection.length === processing.state.instanceOf(key).loopCardinality)
    processing.event('MULTI_INSTANCE', 'INPUT_COLLECTION_EVALUATED', key, collection.event);
}
