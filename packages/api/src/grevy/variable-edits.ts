/**
 * The requests that edit variables by path, and the report of their effects (spec 13 §9.7). Corrections use the same edits and
 * report.
 */
import { MAX_VARIABLE_EDITS } from '@grevy/protocol';
import { KEPT_VALUE_KINDS, ROW_PROBLEMS } from '@grevy/protocol/correction-reason';
import { parseVariablePath } from '@grevy/protocol/variable-path';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { anyJson, choice, document, flag, int64, integer, key, text } from '../schema/scalars.js';
import { optional, type Read, type Schema } from '../schema/schema.js';

/** An optional JSON value. Unlike in other optional properties, null counts as a value and not as absent. */
const jsonOrAbsent = { ...optional(anyJson), readsNull: true };

const editFields = object(
  {
    /**
     * The path in FEEL syntax, such as `customer.iban`, or `items[1].price` for the first item. Names with special characters go
     * in backticks.
     */
    path: text,
    /**
     * The new value, which may be any JSON including null. A missing variable or final field is created, but missing intermediate
     * fields are not.
     */
    value: jsonOrAbsent,
    /**
     * Whether to remove the variable, field or list item at `path`. A removal does not shift the list indexes in other edits,
     * which always refer to the list as it was before the request.
     */
    unset: optional(flag),
    /**
     * The value that the path must currently have, or else the request is rejected. For a masked value, expect "(hidden)". An
     * edit that has neither `value` nor `unset` is a pure precondition, and may overlap with the path of another edit.
     */
    expected: jsonOrAbsent,
    /**
     * The key of the scope whose variable is edited. It is the element instance that the request names, or an enclosing scope. If
     * it is omitted, a correction edits the original variable, and not a copy such as a mapped input.
     */
    scopeKey: optional(key),
  },
  'refused',
);

const variableEdit: Schema<Read<typeof editFields>> = {
  ...editFields,
  read(json, place) {
    const edit = editFields.read(json, place);
    if (edit?.path === undefined) return undefined;
    const parsed = parseVariablePath(edit.path);
    if (!parsed.ok) return place.invalid(parsed.message);
    const isComplete =
      edit.unset === true ? edit.value === undefined : (edit.value ?? edit.expected) !== undefined;
    return isComplete
      ? edit
      : place.invalid(`The edit at [${place.path}] needs either a value or "unset": true`);
  },
};

export const variableEdits = listOf(variableEdit, MAX_VARIABLE_EDITS);

/** The body of `POST /grevy/element-instances/{key}/variable-edits` and of its `/dry-run`. */
export const variableEditsRequest = object(
  {
    edits: optional(variableEdits),
    /** Variables to set as a whole, by name, as in `PUT /element-instances/{key}/variables`. */
    variables: optional(document),
    /**
     * Whether the request changes only the scope's local variables. By default it changes the variables that are visible in the
     * scope.
     */
    local: optional(flag),
    /** Whether to set only what is missing. A variable or field that exists is left unchanged, even if its value is null. */
    ifMissing: optional(flag),
    /**
     * Whether to recompute the copies of the edited variables, such as the mapped inputs of running steps and the variables of
     * called processes. The default is true.
     */
    refreshCopies: optional(flag),
    /**
     * Applies edits that would be rejected as a likely mistake. If they change the length or the order of a running loop's list,
     * no copy follows them.
     */
    force: optional(flag),
    operationReference: optional(int64),
  },
  'refused',
);

export const correctedVariable = object({
  /**
   * The kind of change. REFRESHED means that a value derived from an edited variable, such as the result of an input mapping, was
   * recomputed. For an edit, the kind refers to the edited path, so adding a field is CREATED.
   */
  kind: choice('CREATED', 'REPLACED', 'REFRESHED', 'REMOVED'),
  name: text,
  /** The edited path. It is present only if the change came from an edit. */
  path: optional(text),
  /** The process or the element that has the variable, and the number of its instances in which it was changed. */
  elementId: text,
  count: integer,
  /** The paths of the fields that a replaced object no longer has. */
  lostFields: listOf(text),
  /** Whether `lostFields` is incomplete, because it was truncated or because the caller may not see some of the fields. */
  hasMoreLostFields: flag,
});

export type CorrectedVariable = Result<typeof correctedVariable>;

/**
 * A place in the instance, such as a local variable or an activated job, that still has an old value after the edit.
 * `formatKeptValue` of `@grevy/protocol/correction-words` describes it in a sentence.
 */
export const keptValue = object({
  /**
   * Where the old value remains:
   * - COPY: the input or loop item `name` of a running element
   * - CALLED_PROCESS: the variable `name` of a called process
   * - SOURCE: the variable `name`, of which only a copy was changed
   * - CALLER: the variable `name` of a calling process that the sender may not update; `elementId` is the called process
   * - JOB: the variable `name` in a job that a worker has activated
   * - SUBSCRIPTION: the message, signal or timer for which an event or a receive task waits
   * - PROPERTY: something else that was evaluated at the activation, such as the job type or the assignee
   * - LOOP: the items that a running loop has read from `name`
   * - RESULT: the variable `name`, which a finished step may have computed from the old value
   */
  kind: choice(...KEPT_VALUE_KINDS),
  /**
   * The name of the variable that still has the old value. For the kinds SUBSCRIPTION and PROPERTY, it is a readable label
   * instead, such as "correlation key".
   */
  name: text,
  /**
   * The ID of the element or process that still has the old value after the correction. `count` is the number of its instances
   * that have the old value, and `scopeKey` is the key of the first one.
   */
  elementId: text,
  scopeKey: key,
  count: integer,
  /** Whether only `"refreshCopies": false` keeps this value from being replaced. */
  isRefreshable: flag,
  /**
   * The affected items of a multi-instance loop, and their problem. `NamedRows` of `@grevy/protocol/correction-reason` explains
   * the fields.
   */
  rows: optional(object({ problem: choice(...ROW_PROBLEMS), names: listOf(text), count: integer })),
  /**
   * Whether the finding is uncertain. For the kind RESULT, the step may not have read the changed field. For CALLED_PROCESS, the
   * called process may have changed the value itself. For LOOP, a forced change may make the loop repeat or skip rows.
   */
  isUncertain: optional(flag),
  /** For CALLED_PROCESS, whether the call activity takes the old value back when the process ends. */
  isReturned: optional(flag),
  /** For JOB, whether the worker has finished the job during a suspension, so that its result waits for the resumption. */
  isFinished: optional(flag),
});

export type KeptValue = Result<typeof keptValue>;

export const variableEditsResult = object({
  changes: listOf(correctedVariable),
  kept: listOf(keptValue),
  /** Whether `kept` is incomplete, because the instance is too large to find all elements that still have an old value. */
  hasMoreKept: flag,
  /** The variables and paths that `ifMissing` has left as they were. */
  skipped: listOf(text),
});

export type VariableEditsResult = Result<typeof variableEditsResult>;
