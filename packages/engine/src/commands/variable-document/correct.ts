/** VARIABLE_DOCUMENT CORRECT: sets variables so that the step with an incident reads them when it is retried (spec 13 §9.7). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import { documentFromEntries, keyToText, VALUE_TYPES } from '@grevy/protocol';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { mergeDocument } from '../../behaviours/variables/variables.js';
import { planCorrection } from '../../corrections/plan-correction.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import type { Incident } from '../../state/incident.js';

export const correctVariables = guarded<'VARIABLE_DOCUMENT', Incident>({
  find(processing, { key }) {
    const incident = processing.state.incidents.get(key);
    if (incident !== undefined && processing.isAuthorizedFor(incident.value.tenantId)) return incident;
    return notFound(
      `Expected to correct variables for incident with key '${keyToText(key)}', but no such incident was found`,
    );
  },
  needs: toUpdateInstance,
  process(processing, { value: incident }, { value }) {
    const plan = planCorrection(processing, incident, value);
    if (plan instanceof Rejection) return processing.rejectWith(plan);
    // An empty correction needs an event too.
    const writes = plan.writes.size > 0 ? [...plan.writes] : [[incident.processInstanceKey, []] as const];
    const documents = writes.map(([scopeKey, entries]) =>
      VALUE_TYPES.VARIABLE_DOCUMENT.value.create({
        scopeKey,
        updateSemantics: 'LOCAL',
        variables: documentFromEntries(entries),
      }),
    );
    for (const document of documents) mergeDocument(processing, incident, document);
    for (const body of plan.loops) refreshStoredItems(body);
    // Exporters and replays see the ordinary updates that have the same effect.
    for (const [index, document] of documents.entries()) {
      const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', document);
      if (index === 0) processing.respond('VARIABLE_DOCUMENT', 'UPDATED', key, document);
    }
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
