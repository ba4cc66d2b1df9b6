/** Edits of variables by path, and the report of their effects (spec 13 §9.7). Corrections use both too. */
import { MAX_VARIABLE_EDITS } from '@grevy/protocol';
import { KEPT_VALUE_KINDS, ROW_PROBLEMS } from '@grevy/protocol/correction-reason';
import { parseVariablePath } from '@grevy/protocol/variable-path';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { anyJson, choice, document, flag, int64, integer, key, text } from '../schema/scalars.js';
import { optional, type Read, type Schema } from '../schema/schema.js';

/** Unlike in other optional properties, null is a value. */
const jsonOrAbsent = { ...optional(anyJson), readsNull: true };

const editFields = object(
  {
    /** As in FEEL: `customer.iban`, `items[1].price` for the first item, and odd names in backticks. */
    path: text,
    /** Any JSON, also null. A missing variable or last field is created; nothing else on the path is. */
    value: jsonOrAbsent,
    /** Removes the variable, field or item. The positions in all edits refer to the lists before the request. */
    unset: optional(flag),
    /**
     * The request is rejected unless the path has this value as the caller sees it, so a masked one is "(hidden)". Without another
     * value and without `unset`, the edit only compares, and its path may lie within that of another edit.
     */
    expected: jsonOrAbsent,
    /**
     * The scope that has the variable: the element of the request, or one around it. By default, a correction edits the case's own
     * variable, and not a copy of it.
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
    /** Whole values, as in `PUT /element-instances/{key}/variables`. */
    variables: optional(document),
    /** Whether the variables are those of this very scope. By default they are the ones that it sees. */
    local: optional(flag),
    /** Skips each variable and path that has a value, even if that is null. */
    ifMissing: optional(flag),
    /** Also computes the copies of running steps and called processes again, unless they were changed since. */
    refreshCopies: optional(flag),
    /** Applies the edits although a running loop would process a row twice, skip one, or process a removed one. */
    force: optional(flag),
    operationReference: optional(int64),
  },
  'refused',
);

export const correctedVariable = object({
  /** REFRESHED is a copy that was computed again. For an edit, the kind is that of its path, so a new field is CREATED. */
  kind: choice('CREATED', 'REPLACED', 'REFRESHED', 'REMOVED'),
  name: text,
  /** Only for an edit. */
  path: optional(text),
  /** The process or the element that has the variable, and the number of its instances in which it was changed. */
  elementId: text,
  count: integer,
  /** The paths of the fields that a replaced object no longer has. */
  lostFields: listOf(text),
  /** Whether there are more than these, or the caller may not see them. */
  hasMoreLostFields: flag,
});

export type CorrectedVariable = Result<typeof correctedVariable>;

/** Something that keeps an old value. `formatKeptValue` of `@grevy/protocol/correction-words` puts it into words. */
export const keptValue = object({
  /**
   * - COPY: the input or loop item `name` of a running element
   * - CALLED_PROCESS: the variable `name` of a called process, which may write it back when it ends
   * - SOURCE: the variable `name`, of which only a copy was changed
   * - CALLER: the variable `name` of a calling process that the sender may not update; `elementId` is the called process
   * - JOB: the variable `name` in a job that a worker has activated
   * - SUBSCRIPTION: the message, signal or timer for which an event or a receive task waits
   * - PROPERTY: something else that was evaluated at the activation, such as the job type or the assignee
   * - LOOP: the items that a running loop has read from `name`
   * - RESULT: the variable `name`, which a finished step may have computed from the old value
   */
  kind: choice(...KEPT_VALUE_KINDS),
  /** A variable, or for SUBSCRIPTION and PROPERTY a property in words, such as "correlation key". */
  name: text,
  /** The element or process, the first of its instances that keep the value, and their number. */
  elementId: text,
  scopeKey: key,
  count: integer,
  /** Whether `refreshCopies` would give it the new value. */
  isRefreshable: flag,
  /** Only for a LOOP: what happens to which of its rows. `NamedRows` of `@grevy/protocol/correction-reason` explains the fields. */
  rows: optional(object({ problem: choice(...ROW_PROBLEMS), names: listOf(text), count: integer })),
  /** Whether a RESULT only may have read the changed field, or a CALLED_PROCESS may have changed the value itself. */
  isUncertain: optional(flag),
});

export type KeptValue = Result<typeof keptValue>;

export const variableEditsResult = object({
  changes: listOf(correctedVariable),
  kept: listOf(keptValue),
  /** Whether the instance is too large to list everything that keeps an old value. */
  hasMoreKept: flag,
  /** The variables and paths that `ifMissing` has left as they were. */
  skipped: listOf(text),
});

export type VariableEditsResult = Result<typeof variableEditsResult>;
