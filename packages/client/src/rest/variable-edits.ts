/** The requests and responses of `client.correctIncident` and `client.editVariables`, which change variables by path. */
import type { RestCalls } from '@grevy/protocol';
import type { Int64Input } from '@grevy/protocol/gateway-messages/client';
import { int64Halves, int64Text } from '../int64.js';
import type { JsonMapper } from '../json-mapper.js';

export type VariableEdit = {
  /** As in FEEL: `customer.iban`, or `items[1].price` for the first item. */
  readonly path: string;
  /** The request is rejected unless the path has this value. A masked value is `"(hidden)"`. By itself, it only compares. */
  readonly expected?: unknown;
  /** The process or element instance that has the variable. By default the path refers to the case's own variable. */
  readonly scopeKey?: Int64Input;
} & ({ readonly value: unknown } | { readonly unset: true } | { readonly expected: unknown });

interface EditOptions {
  /** Also computes the copies of running steps and called processes again. */
  readonly refreshCopies?: boolean;
  /** Applies a change that was rejected as a likely mistake. */
  readonly force?: boolean;
  /** Changes nothing, and responds as the request would. */
  readonly dryRun?: boolean;
}

export interface CorrectIncidentRequest extends EditOptions {
  readonly incidentKey: Int64Input;
  readonly edits?: readonly VariableEdit[];
  /** Further incidents of the same call hierarchy. */
  readonly otherIncidentKeys?: readonly Int64Input[];
  /** The process or element whose variables are meant. */
  readonly scopeId?: string;
  /** The names of copies to compute again, whatever they hold. */
  readonly refresh?: readonly string[];
}

export interface EditVariablesRequest extends EditOptions {
  /** The key of a process instance or an element instance. */
  readonly elementInstanceKey: Int64Input;
  readonly edits: readonly VariableEdit[];
  /** Whether the variables are those of this very scope. By default they are the ones that it sees. */
  readonly local?: boolean;
  /** Skips each path that has a value, even if that is null. */
  readonly ifMissing?: boolean;
}

export interface EditedVariable {
  /** REFRESHED is a copy that was computed again. */
  readonly kind: 'CREATED' | 'REPLACED' | 'REFRESHED' | 'REMOVED';
  readonly name: string;
  /** Only for an edit. */
  readonly path?: string;
  /** The process or element that has the variable, and the number of its instances in which it was changed. */
  readonly elementId: string;
  readonly count: number;
}

/** Something that keeps an old value. The reference of the REST API explains the kinds. */
export interface KeptValue {
  readonly kind: string;
  readonly name: string;
  readonly elementId: string;
  readonly scopeKey: string;
  readonly count: number;
  /** Whether `refreshCopies` would give it the new value. */
  readonly isRefreshable: boolean;
  /** Only for a loop: what happens to which of its rows. */
  readonly rows?: { readonly problem: string; readonly names: readonly string[]; readonly count: number };
  /** Whether the value only may be an old one. */
  readonly isUncertain?: boolean;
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
  /** JSON text before the correction, or null if the value is missing. */
  readonly value: string | null;
  readonly isMasked: boolean;
}

export interface CorrectedStep {
  readonly incidentKey: string;
  readonly elementId: string;
  readonly elementInstanceKey: string;
  /** The inputs of the retried step. The values are JSON text, or null if they are missing. */
  readonly inputs: readonly {
    readonly path: string;
    readonly before: string | null;
    readonly after: string | null;
    readonly isChanged: boolean;
  }[];
  /** The case's own values that the step reads. */
  readonly fields: readonly EditableField[];
  /** Editing one of these does not correct the case. */
  readonly copies: readonly EditableField[];
  /** Whether one of the three lists is cut off. */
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

/** The application's JSON mapper applies to the edits alone. */
function bodyOf(options: object, edits: readonly VariableEdit[], mapper: JsonMapper): string {
  const items = edits.map(({ scopeKey, ...edit }) => {
    // An expectation that JSON leaves out would check nothing.
    if ('expected' in edit && edit.expected === undefined)
      throw new TypeError(`The expected value of '${edit.path}' is undefined`);
    return mapper.stringify({
      ...edit,
      ...(scopeKey !== undefined && { scopeKey: keyText(scopeKey, 'scopeKey') }),
    });
  });
  const members = JSON.stringify(options).slice(1, -1);
  return `{"edits":[${items.join(',')}]${members === '' ? '' : `,${members}`}}`;
}

function keyText(key: Int64Input, name: string): string {
  return int64Text(int64Halves(key, name, false), false);
}
