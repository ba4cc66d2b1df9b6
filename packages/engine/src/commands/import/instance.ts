/**
 * IMPORT INSTANCE: receives one part of a call hierarchy. The last part validates the hierarchy and creates it with one event
 * (spec 37 §4).
 */
import {
  entriesOfItems,
  estimateRecordSize,
  keyToText,
  type ImportValue,
  type InstanceEntry,
  type Key,
} from '@grevy/protocol';
import { notifyJobsAvailable } from '../../behaviours/jobs/jobs.js';
import { evaluateInputCollection } from '../../behaviours/activities/loop-input.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { isFailure } from '../../failure.js';
import { importFinding, type Findings } from '../../import/findings.js';
import { checkHierarchy } from '../../import/validation/check-hierarchy.js';
import { keyViolation } from '../../import/validation/source-values.js';
import type { Processing } from '../../kernel/processing.js';
import { BATCH_RESERVE_BYTES, MAX_IMPORT_PARTS } from '../../limits.js';
import { answer, conflictingContent, contentHandler, importValue } from './steps.js';

export const importInstance = contentHandler((processing, value, hash) => {
  const { state, environment } = processing;
  const { rootKey, part, partCount } = value;
  const subject = `The hierarchy ${keyToText(rootKey)}`;
  const violation = keyViolation(state, rootKey, environment.partitionId);
  if (violation !== undefined)
    return answer(processing, 'REJECTED', {
      findings: [importFinding('invalid-key', `${subject} ${violation}.`)],
    });
  if (partCount > MAX_IMPORT_PARTS)
    return answer(processing, 'REJECTED', {
      findings: [importFinding('too-large', `${subject} has more than ${MAX_IMPORT_PARTS} parts.`)],
    });

  const receipt = state.imports.receipts.get(rootKey);
  const isComplete = receipt !== undefined && receipt.hashes.length === receipt.partCount;
  if (receipt?.hashes[part - 1] === hash) {
    if (isComplete) return answer(processing, 'REPEATED');
    processing.event('IMPORT', 'REPEATED', rootKey, importValue.create({}));
    return processing.respond('IMPORT', 'PART_STORED', rootKey, importValue.create({}));
  }
  if (isComplete) return answer(processing, 'REJECTED', { findings: [conflictingContent(subject)] });
  // The parts of a call hierarchy must arrive in order. Part 1 is always accepted. If its content differs from the stored part 1,
  // the parts received so far are discarded.
  const isNext = part === 1 || (receipt?.partCount === partCount && receipt.hashes.length === part - 1);
  if (!isNext || part > partCount) {
    const finding = importFinding('missing-part', `${subject} cannot take part ${part} of ${partCount} now.`);
    return answer(processing, 'REJECTED', { rootKey, findings: [finding] });
  }

  if (part < partCount) {
    const key = processing.newEvent('IMPORT', 'PART_STORED', { ...value, hash });
    return processing.respond('IMPORT', 'PART_STORED', key, importValue.create({}));
  }
  const findings = importHierarchy(processing, { ...value, hash });
  if (findings.isRejected) answer(processing, 'REJECTED', { rootKey, findings: findings.all });
  else
    processing.respond(
      'IMPORT',
      'INSTANCE_IMPORTED',
      rootKey,
      importValue.create({ findings: findings.all }),
    );
});

/** Validates and imports a complete call hierarchy. It writes nothing if a finding rejects the hierarchy. */
export function importHierarchy(processing: Processing, lastPart: ImportValue): Findings {
  const { rootKey, partCount } = lastPart;
  const stored = partCount === 1 ? [] : processing.state.imports.storedEntriesOf(rootKey);
  const entries = [...stored, ...entriesOfItems(lastPart.entries)];
  const findings = checkHierarchy(processing, rootKey, entries);
  if (findings.isRejected) return findings;
  processing.event('IMPORT', 'INSTANCE_IMPORTED', rootKey, lastPart);
  for (const { type, value } of entries) {
    if (type === 'ELEMENT_INSTANCE' && value.value.bpmnElementType === 'MULTI_INSTANCE_BODY')
      evaluateCollection(processing, value.key, findings);
  }
  wakeWaitingWorkers(processing, entries);
  return findings;
}

/**
 * Evaluates the input collection of an imported multi-instance body, if the source system provided only the items that had
 * already started. This is the only expression that an import evaluates.
 */
function evaluateCollection(processing: Processing, key: Key, findings: Findings): void {
  const { state, batch } = processing;
  const body = state.instanceOf(key);
  const context = contextOf(processing, ELEMENTS, key, body.value);
  const { element } = context;
  const isUnknown =
    body.state === 'ELEMENT_ACTIVATED' && body.loopCardinality === 0 && !state.inputCollections.has(key);
  if (element.elementType !== 'MULTI_INSTANCE_BODY' || !isUnknown) return;

  const evaluated = evaluateInputCollection({ ...context, element });
  const collection = isFailure(evaluated) ? undefined : evaluated;
  const length = collection?.length ?? 0;
  if (length < body.loopCounter) {
    const problem = `has started ${body.loopCounter} items, but its input collection has ${length} now`;
    findings.add('changed-input-collection', `The instance of '${element.id}' with key`, key, problem);
  }
  const value = importValue.create({
    cardinality: element.loop.isSequential ? Math.max(length, body.loopCounter) : body.loopCounter,
    collection:
      collection?.event === undefined || length < body.loopCounter
        ? null
        : { type: 'MULTI_INSTANCE', value: collection.event },
  });
  // Store the evaluated input collection only if it fits into the batch. Without it, the multi-instance body evaluates the
  // collection again for each item.
  if (
    batch.hasCapacityFor(
      estimateRecordSize({ valueType: 'IMPORT', value, rejectionReason: '' }) + BATCH_RESERVE_BYTES,
    )
  )
    processing.event('IMPORT', 'COLLECTION_EVALUATED', key, value);
}

/**
 * Wakes the long polls for the imported job types. The partition is paused during an import, and polls that were already waiting
 * would not be notified when it resumes. The woken polls are rejected because of the pause, so their workers poll again.
 */
function wakeWaitingWorkers(processing: Processing, entries: readonly InstanceEntry[]): void {
  const types = entries.flatMap(({ type, value }) => (type === 'JOB' ? [value.value.type] : []));
  for (const jobType of new Set(types)) notifyJobsAvailable(processing, jobType);
}
