/**
 * Rejects a correction or an edit. The log and Zeebe's own SetVariables get the reason as text, and any other sender gets a
 * structured reason (spec 13 §9.7).
 */
import { NO_KEY, type RecordOf, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { encodeCorrectionReason } from '@grevy/protocol/correction-reason';
import { CorrectionRejection } from '../../corrections/rejection.js';
import { BudgetSpentError } from '../../corrections/plan/write-plan.js';
import type { Processing } from '../../kernel/processing.js';
import type { Rejection } from '../../kernel/rejection.js';

type Command = RecordOf<'VARIABLE_DOCUMENT'>;

export function reject(
  processing: Processing,
  value: ValueOf<'VARIABLE_DOCUMENT'>,
  rejection: Rejection,
): void {
  const { type, reason } = rejection;
  const { intent, key } = processing.command;
  processing.rejectAs(
    'VARIABLE_DOCUMENT',
    intent === 'CORRECT' ? intent : 'UPDATE',
    key,
    value,
    type,
    reason,
  );
  const isTyped = value.reportsResult && rejection instanceof CorrectionRejection;
  processing.respondRejected(type, isTyped ? encodeCorrectionReason(rejection.cause) : reason);
}

export function rejectIfBudgetSpent(processing: Processing, { value }: Command, error: unknown): boolean {
  if (error instanceof BudgetSpentError)
    reject(processing, value, new CorrectionRejection({ kind: 'BUDGET_SPENT' }));
  return error instanceof BudgetSpentError;
}

export function rejectTooLarge(processing: Processing, { value: { reportsResult } }: Command): boolean {
  const value = VALUE_TYPES.VARIABLE_DOCUMENT.value.create({ scopeKey: NO_KEY, reportsResult });
  reject(processing, value, new CorrectionRejection({ kind: 'TOO_LARGE' }));
  return true;
}
