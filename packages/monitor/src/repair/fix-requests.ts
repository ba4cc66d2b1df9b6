/**
 * Builds the REST requests of "Fix and retry", and the `grevy` commands that are equivalent to "Fix and retry" and "Edit
 * variables".
 */
import type { WaitingReason } from '@grevy/api';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { parseVariablePath } from '@grevy/protocol/variable-path';
import { commandLine } from '../format/commands.js';
import type { JsonText } from '../server/json-text.js';
import type { Edit } from './value-edits.js';

export type IncidentReason = Extract<WaitingReason, { kind: 'INCIDENT' }>;

export interface Repair {
  readonly incidents: readonly [IncidentReason, ...IncidentReason[]];
  readonly edits: readonly Edit[];
  /** The names of the failed element's local variables that should be computed again from the corrected variables. */
  readonly refresh: readonly string[];
  readonly refreshCopies: boolean;
  readonly force: boolean;
  readonly retries: number;
}

export interface Step {
  readonly method: 'POST' | 'PATCH';
  readonly path: string;
  readonly body: object;
}

export function correctionOf(repair: Pick<Repair, 'incidents'> & Partial<Repair>): Step {
  const { incidents, edits = [], refresh = [], refreshCopies = true, force } = repair;
  const [{ incidentKey }, ...others] = incidents;
  const body = {
    ...(edits.length > 0 && { edits }),
    ...(others.length > 0 && { otherIncidentKeys: others.map((other) => other.incidentKey) }),
    ...(refresh.length > 0 && { refresh }),
    ...(edits.length > 0 && { refreshCopies }),
    ...(force === true && { force }),
  };
  return { method: 'POST', path: `/grevy/incidents/${incidentKey}/correction`, body };
}

export function stepsOf(repair: Repair): readonly Step[] {
  const { incidents, edits, refresh, retries } = repair;
  const resolutions = incidents.flatMap(({ jobKey, incidentKey }): readonly Step[] => [
    ...(jobKey === null
      ? []
      : [{ method: 'PATCH', path: `/jobs/${jobKey}`, body: { changeset: { retries } } } as const]),
    { method: 'POST', path: `/incidents/${incidentKey}/resolution`, body: {} },
  ]);
  return edits.length + refresh.length > 0 ? [correctionOf(repair), ...resolutions] : resolutions;
}

/** Returns the `grevy` command for a repair, or undefined if the edits span several scopes, which only the API supports. */
export function retryCommandOf(
  repair: Repair,
  processInstanceKey: string,
  elementId: string,
): string | undefined {
  const { incidents, edits, refresh, refreshCopies, force, retries } = repair;
  const [scopeKey, other] = new Set(edits.map((edit) => edit.scopeKey));
  if (other !== undefined) return undefined;
  const [{ incidentKey, errorType }] = incidents;
  const corrects = edits.length + refresh.length > 0;
  return commandLine(
    ...(retries > 1 && isOutOfRetries(errorType) ? ['retry', '--retries', String(retries)] : ['resolve']),
    ...(incidents.length > 1 ? [`instance:${processInstanceKey}`, `element:${elementId}`] : [incidentKey]),
    ...editFlagsOf(edits, refreshCopies),
    ...(scopeKey === undefined ? [] : ['--variable-scope', scopeKey]),
    ...refresh.flatMap((name) => ['--refresh', name]),
    ...(force && corrects ? ['--force'] : []),
  );
}

/** Returns the `grevy set-variables` command for the edits, or undefined if no single command has the same effect. */
export function editCommandOf(
  edits: readonly Edit[],
  processInstanceKey: string,
  refreshCopies: boolean,
  force = false,
): string | undefined {
  const [scopeKey, other] = new Set(edits.map((edit) => edit.scopeKey));
  if (scopeKey === undefined || other !== undefined) return undefined;
  // Only `--local` creates or removes a variable in an element's own scope, but with it the edit of a loop item would miss its row.
  const local = edits.filter(
    ({ path, unset, expected }) =>
      scopeKey !== processInstanceKey && (unset === true || expected === undefined) && isVariable(path),
  );
  if (local.length > 0 && local.length < edits.length) return undefined;
  return commandLine(
    'set-variables',
    scopeKey,
    ...(local.length > 0 ? ['--local'] : []),
    ...editFlagsOf(edits, refreshCopies),
    ...(force ? ['--force'] : []),
  );
}

function isVariable(path: string): boolean {
  const parsed = parseVariablePath(path);
  return parsed.ok && parsed.path.length === 1;
}

function editFlagsOf(edits: readonly Edit[], refreshCopies: boolean): readonly string[] {
  const assignment = (path: string, { text }: JsonText) =>
    `${path}${text.startsWith('"') ? '=' : ':='}${text}`;
  return [
    ...edits.flatMap(({ path, value, unset, expected }) => [
      ...(unset === true ? ['--unset', path] : []),
      ...(value === undefined ? [] : ['--set', assignment(path, value)]),
      ...(expected === undefined ? [] : ['--expect', assignment(path, expected)]),
    ]),
    ...(refreshCopies || edits.length === 0 ? [] : ['--no-refresh-copies']),
  ];
}
