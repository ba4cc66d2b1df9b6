/** A start whose idempotency key is taken gets the response of the original start, and changes nothing (spec 30 §7.5). */
import {
  EMPTY_DOCUMENT,
  type IdempotencyKeyValue,
  keyToText,
  NO_RESTART,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { recordRepetition } from '../../behaviours/instances/idempotency-keys.js';
import { joinWaitForResult } from '../../behaviours/instances/process-results.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { rejectConflict } from './conflict.js';
import { distinctTags } from './tags.js';

type Creation = ValueOf<'PROCESS_INSTANCE_CREATION'>;

export function repeatStart(processing: Processing, earlier: IdempotencyKeyValue, value: Creation): void {
  const { bpmnProcessId, processDefinitionKey, version, processInstanceKey } = earlier;
  if (earlier.requestHash !== value.requestHash) {
    const rejection = new Rejection(
      'INVALID_ARGUMENT',
      errorMessageOf('IDEMPOTENCY_KEY_REUSED', keyToText(processInstanceKey)),
    );
    const conflict = 'ALREADY_RESTARTED';
    return rejectConflict(processing, value.restart, { conflict, otherKey: processInstanceKey, rejection });
  }
  recordRepetition(processing, processInstanceKey);
  if (processing.command.intent === 'CREATE_WITH_AWAITING_RESULT')
    return joinWaitForResult(processing, processInstanceKey, value.fetchVariables);
  // The stored entry lacks the business id and the tags. They are taken from the repeated request, which equals the original.
  const created = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.with(value, {
    bpmnProcessId,
    processDefinitionKey,
    version,
    processInstanceKey,
    variables: EMPTY_DOCUMENT,
    restart: NO_RESTART,
    tags: distinctTags(value.tags),
  });
  processing.respond('PROCESS_INSTANCE_CREATION', 'CREATED', processInstanceKey, created);
}
