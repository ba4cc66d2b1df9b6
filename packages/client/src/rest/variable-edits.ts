/** The requests and responses of `client.correctIncident` and `client.editVariables`, which change variables by path. */
import type { RestCalls } from '@grevy/protocol';
import type { Int64Input } from '@grevy/protocol/gateway-messages/client';
import { int64Halves, int64Text } from '../int64.js';
import type { JsonMapper } from '../json-mapper.js';

export type VariableEdit = {
  /** The path in FEEL syntax, such as `customer.iban`, or `items[1].price` for the first item. */
  readonly path: string;
  /**
   * The value that the path must currently have, or else the request is rejected. For a masked value, pass `"(hidden)"`. Without
   * `value` or `unset`, the edit only checks this.
   */
  readonly expected?: unknown;
  /**
   * The process or element instance that has the variable. By default the path refers to the original variable, and not to a copy
   * of it.
   */
  readonly scopeKey?: Int64Input;
} & ({ readonly value: unknown } | { readonly unset: true } | { readonly expected: unknown });

interface EditOptions {
  /**
   * Whether to recompute the values that running steps and called processes have copied from the edited variables, for example
   * through input mappings. The default is true.
   */
  readonly refreshCopies?: boolean;
  /** Whether to apply a change that would otherwise be rejected as a likely mistake. */
  readonly force?: boolean;
  /** If true, nothing is changed, and the response shows what the request would do. */
  readonly dryRun?: boolean;
}

export interface CorrectIncidentRequest extends EditOptions {
  readonly incidentKey: Int64Input;
  readonly edits?: readonly VariableEdit[];
  /** Further incidents of the same call hierarchy. */
  readonly otherIncidentKeys?: readonly Int64Input[];
  /** The ID of the process or element that has the variables. */
  readonly scopeId?: string;
  /** The names of copied variables to recompute, regardless of their current values. */
  readonly refresh?: readonly string[];
}

export interface EditVariablesRequest extends EditOptions {
  /** The key of a process instance or an element instance. */
  readonly elementInstanceKey: Int64Input;
  readonly edits: readonly VariableEdit[];
  /**
   * Whether the edits apply only to this scope's own variables. By default they apply to all variables that are visible in it.
   */
  readonly local?: boolean;
  /** Skips each path that has a value, even if that is null. */
  readonly ifMissing?: boolean;
}

export interface EditedVariable {
  /** How the variable has changed. `REFRESHED` means that a copy was recomputed. */
  readonly kind: 'CREATED' | 'REPLACED' | 'REFRESHED' | 'REMOVED';
  readonly name: string;
  /** The edited path. It is set only if an edit has caused the change directly. */
  readonly path?: string;
  /** The process or element that has the variable, and the number of its instances in which it was changed. */
  readonly elementId: string;
  readonly count: number;
}

/** A place where an old value remains after the edit. The REST API reference explains the kinds. */
export interface KeptValue {
  readonly kind: string;
  readonly name: string;
  readonly elementId: string;
  readonly scopeKey: string;
  readonly count: number;
  /** Whether only `refreshCopies: false` keeps this value from being updated. */
  readonly isRefreshable: boolean;
  /** The affected items of a multi-instance activity, and their problem. It is set only for such an activity. */
  readonly rows?: { readonly problem: string; readonly names: readonly string[]; readonly count: number };
  /** True if it is not certain that this place still has the old value. */
  readonly isUncertain?: boolean;
  /** True if a called process gives the old value back to its caller when it ends. */
  readonly isReturned?: boolean;
  /** For `JOB`, whether the worker has finished the job, and its result waits for the resumption. */
  readonly isFinished?: boolean;
}

interface EditReport {
  readonly changes: readonly EditedVariable[];
  readonly kept: readonly KeptValue[];
  readonly hasMoreKept: boolean;
}

export interface EditVariablesResponse extends EditReport {
  /** The paths that `ifMissing` has left as they were. */
  readonly skipped: readonly string[];
}

export interface EditableField {
  readonly path: string;
  readonly scopeKey: string;
  readonly elementId: string;
  readonly type: 'STRING' | 'NUMBER' | 'BOOLEAN' | 'NULL' | 'LIST' | 'OBJECT' | 'MISSING';
  /** The value before the correction, as JSON, or null if the value is missing. */
  readonly value: string | null;
  readonly isMasked: boolean;
}

export interface CorrectedStep {
  readonly incidentKey: string;
  readonly elementId: string;
  readonly elementInstanceKey: string;
  /** The inputs of the failed element, before and after the correction. The values are JSON text, or null if they are missing. */
  readonly inputs: readonly {
    readonly path: string;
    readonly before: string | null;
    readonly after: string | null;
    readonly isChanged: boolean;
  }[];
  /** The original variables that the step reads, as opposed to copies. */
  readonly fields: readonly EditableField[];
  /**
   * The variables that the failed element reads and that are copies of other variables. Editing a copy does not correct the
   * original variable.
   */
  readonly copies: readonly EditableField[];
  /** Whether `inputs`, `fields` or `copies` is truncated. */
  readonly isIncomplete: boolean;
}

export interface CorrectIncidentResponse extends EditReport {
  readonly steps: readonly CorrectedStep[];
  readonly hasMoreSteps: boolean;
}

export function correctionCall(
  { incidentKey, edits = [], otherIncidentKeys = [], dryRun = false, ...options }: CorrectIncidentRequest,
  mapper: JsonMapper,
): RestCalls['CorrectIncident'] {
  const others = otherIncidentKeys.map((key) => keyText(key, 'otherIncidentKeys'));
  const body = bodyOf({ ...options, otherIncidentKeys: others, reportResult: true }, edits, mapper);
  return { key: keyText(incidentKey, 'incidentKey'), body, isDryRun: dryRun };
}

export function variableEditsCall(
  { elementInstanceKey, edits, dryRun = false, ...options }: EditVariablesRequest,
  mapper: JsonMapper,
): RestCalls['EditVariables'] {
  const key = keyText(elementInstanceKey, 'elementInstanceKey');
  return { key, body: bodyOf(options, edits, mapper), isDryRun: dryRun };
}

/** Builds the request body. Only the edits are serialized with the application's JSON mapper. */
function bodyOf(
  options: EditOptions & Record<string, unknown>,
  edits: readonly VariableEdit[],
  mapper: JsonMapper,
): string {
  const items = edits.map(({ scopeKey, ...edit }) => {
    // JSON would omit an undefined `expected`, which would silently skip the check.
    if ('expected' in edit && edit.expected === undefined)
      throw new TypeError(`The expected value of '${edit.path}' is undefined`);
    return mapper.stringify({
      ...edit,
      ...(scopeKey !== undefined && { scopeKey: keyText(scopeKey, 'scopeKey') }),
    });
  });
  const members = [`"edits":[${items.join(',')}]`, JSON.stringify(options).slice(1, -1)];
  return `{${members.filter((member) => member !== '').join(',')}}`;
}

function keyText(key: Int64Input, name: string): string {
  return int64Text(int64Halves(key, name, false), false);
}
