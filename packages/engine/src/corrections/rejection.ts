/** Builds the rejection of a correction from its structured reason (spec 13 §9.7). */
import type { RejectionType } from '@grevy/protocol';
import type { CorrectionReason } from '@grevy/protocol/correction-reason';
import { formatCorrectionReason } from '@grevy/protocol/correction-words';
import { Rejection } from '../kernel/rejection.js';

const TYPES: Readonly<Record<CorrectionReason['kind'], RejectionType>> = {
  OUTDATED_COPIES: 'INVALID_STATE',
  RECOMPUTED_COPY: 'INVALID_STATE',
  KEPT_LOOP_ITEM: 'INVALID_STATE',
  MASKED_ROW: 'INVALID_STATE',
  RESTORED_RESULT: 'INVALID_STATE',
  APPLIED_OUTPUT: 'INVALID_STATE',
  KEPT_JOB_TYPE: 'INVALID_STATE',
  SUBMITTED_VARIABLE: 'INVALID_STATE',
  AMBIGUOUS_NAME: 'INVALID_STATE',
  FIELD_OF_INPUT: 'INVALID_STATE',
  DROPPED_FIELD: 'INVALID_STATE',
  OTHER_CASE: 'INVALID_STATE',
  TASK_LISTENERS: 'INVALID_STATE',
  TOO_MANY_SCOPES: 'INVALID_STATE',
  MISSING_STEP: 'INVALID_STATE',
  BUDGET_SPENT: 'INVALID_STATE',
  UNEXPECTED_VALUE: 'INVALID_STATE',
  INVALID_PATH: 'INVALID_ARGUMENT',
  OVERLAPPING_EDITS: 'INVALID_ARGUMENT',
  PATH_AS_NAME: 'INVALID_ARGUMENT',
  UNRESOLVED_PLACEHOLDER: 'INVALID_ARGUMENT',
  INCIDENT_OUTSIDE_SCOPE: 'INVALID_ARGUMENT',
  SCOPE_WITHOUT_INCIDENT: 'INVALID_ARGUMENT',
  UNKNOWN_COPY: 'INVALID_ARGUMENT',
  SEVERAL_HIERARCHIES: 'INVALID_ARGUMENT',
  TOO_LARGE: 'INVALID_ARGUMENT',
};

export class CorrectionRejection extends Rejection {
  constructor(readonly cause: CorrectionReason) {
    super(TYPES[cause.kind], formatCorrectionReason(cause));
  }
}
