/**
 * The engine's report on a correction or on edits of variables (spec 13 §9.7). It travels as JSON in the response, and is never
 * stored. It has unmasked values, and tells whether a given value equals a stored one, so a gateway must filter it for its caller.
 */
import type { KeptValueKind, NamedRows } from './correction-reason.js';
import type { JsonText } from './json-text.js';
import type { Key } from './key.js';
import type { VariableChange } from './values/variable-document.js';
import type { PathStep, VariablePath } from './variable-path.js';

/**
 * How many instances of an element a change of variables applies to (`count`), and in how many of them a value really changes
 * (`changedCount`).
 */
export interface Reach {
  readonly count: number;
  readonly changedCount: number;
}

export interface ReportedChange extends Omit<VariableChange, 'kind'>, Reach {
  readonly kind: VariableChange['kind'] | 'REMOVED';
  /** The edited path. It is present only if the change came from an edit. */
  readonly path?: VariablePath | undefined;
}

export interface ReportedKeptValue extends Reach {
  readonly kind: KeptValueKind;
  readonly name: string;
  readonly elementId: string;
  /**
   * The key of the first element instance that the correction affects. `changedScopeKey` is the key of the first element instance
   * whose value actually changes.
   */
  readonly scopeKey: Key;
  readonly changedScopeKey?: Key | undefined;
  readonly isRefreshable: boolean;
  readonly rows?: NamedRows | undefined;
  readonly isUncertain?: boolean | undefined;
  readonly isReturned?: boolean | undefined;
  readonly isFinished?: boolean | undefined;
}

export interface ReportedVariable {
  readonly name: string;
  readonly scopeKey: Key;
  readonly elementId: string;
  readonly bpmnProcessId: string;
  readonly processInstanceKey: Key;
  /** The value before the change; null if the variable does not exist. */
  readonly before: JsonText | null;
  /** The new value. It is absent if the value does not change. */
  readonly after?: JsonText | null;
  /** The paths inside the variable that the request affects, even if their values do not change. */
  readonly reached: readonly (readonly PathStep[])[];
}

/** A variable of the report, or a part of it. */
export interface ReportedPart {
  /** An index in `variables`. */
  readonly variable: number;
  readonly path: readonly PathStep[];
}

export interface ReportedEdit {
  /** The index of the edit in the command's `edits`. It is absent if a whole variable is set. */
  readonly edit?: number | undefined;
  /** The edited part of a variable. It is absent if the variable is too large for the report. */
  readonly part?: ReportedPart | undefined;
}

export interface ReportedField extends ReportedPart {
  /**
   * If the failed element reads this field through an input mapping, this is the path of that input. It is empty if the element
   * reads the field directly.
   */
  readonly input: readonly PathStep[];
  /**
   * How many leading segments of the path are written in the model. The remaining segments are field names from the data, which
   * may have to be masked.
   */
  readonly namedSteps: number;
}

export interface ReportedStep {
  readonly incidentKey: Key;
  readonly elementId: string;
  readonly elementInstanceKey: Key;
  /** The type of the failed job, or an empty string if no job has failed. */
  readonly jobType: string;
  readonly inputs: readonly ReportedPart[];
  readonly fields: readonly ReportedField[];
  readonly copies: readonly ReportedPart[];
  readonly isIncomplete: boolean;
}

export interface CorrectionReport {
  readonly changes: readonly ReportedChange[];
  readonly kept: readonly ReportedKeptValue[];
  readonly hasMoreKept: boolean;
  readonly skipped: readonly string[];
  readonly variables: readonly ReportedVariable[];
  /** The edits of the request. An edit appears once for each variable that it refers to. */
  readonly edits: readonly ReportedEdit[];
  readonly steps: readonly ReportedStep[];
  readonly hasMoreSteps: boolean;
}
