/** The requests of "Fix and retry" and "Edit variables", and the command lines that do the same. */
import type { Incident, SearchPage, WaitingReason } from '@grevy/api';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { commandLine } from '../format/commands.js';
import { compactJson } from '../format/json.js';
import { JsonText, jsonOf } from '../server/json-text.js';
import { get, post } from '../server/request.js';
import type { NewVariable } from './new-variable.js';

export type IncidentReason = Extract<WaitingReason, { kind: 'INCIDENT' }>;

export interface Repair {
  readonly variables: readonly NewVariable[];
  /** The names of the copies to compute again. */
  readonly refresh: readonly string[];
  /** Undefined only changes variables. */
  readonly incident: IncidentReason | undefined;
  readonly retries: number;
}

interface Step {
  readonly method: 'POST' | 'PUT' | 'PATCH';
  readonly path: string;
  readonly body: object;
}

export function correctionPathOf({ incidentKey }: IncidentReason): string {
  return `/grevy/incidents/${incidentKey}/correction`;
}

export function stepsOf({ variables, refresh, incident, retries }: Repair): readonly Step[] {
  const localVariables = byScope(variables);
  if (incident === undefined) {
    return localVariables.map(({ scopeKey, variables }) => ({
      method: 'PUT',
      path: `/element-instances/${scopeKey}/variables`,
      body: { variables, local: true },
    }));
  }
  const { jobKey, incidentKey } = incident;
  const steps: Step[] = [];
  if (variables.length + refresh.length > 0)
    steps.push({
      method: 'POST',
      path: correctionPathOf(incident),
      body: { localVariables, ...(refresh.length > 0 && { refresh }) },
    });
  if (jobKey !== null)
    steps.push({ method: 'PATCH', path: `/jobs/${jobKey}`, body: { changeset: { retries } } });
  return [...steps, { method: 'POST', path: `/incidents/${incidentKey}/resolution`, body: {} }];
}

/**
 * The command line corrects one scope, so the variables of the scopes inside that one are set before.
 * @param scopeKeys outermost first
 */
export function commandsOf(
  { variables, refresh, incident, retries }: Repair,
  scopeKeys: readonly string[],
): readonly string[] {
  const scopes = byScope(variables);
  const [corrected] =
    incident === undefined
      ? []
      : scopeKeys.flatMap((key) => scopes.filter(({ scopeKey }) => scopeKey === key));
  const updates = scopes
    .filter((scope) => scope !== corrected)
    .map(({ scopeKey, variables }) =>
      commandLine('set', 'variables', scopeKey, '--local', '--variables', jsonOf(variables)),
    );
  if (incident === undefined) return updates;
  const { incidentKey } = incident;
  const retry =
    retries > 1 && isOutOfRetries(incident.errorType)
      ? ['retry', incidentKey, '--retries', String(retries)]
      : ['resolve', incidentKey];
  const flags =
    corrected === undefined
      ? []
      : ['--variables', jsonOf(corrected.variables), '--variable-scope', corrected.scopeKey];
  return [...updates, commandLine(...retry, ...flags, ...refresh.flatMap((name) => ['--refresh', name]))];
}

/** Whether the step of a resolved incident has a new one. A job that was out of retries first waits for its worker. */
export async function hasFailedAgain({ incidentKey, errorType }: IncidentReason): Promise<boolean> {
  if (isOutOfRetries(errorType)) return false;
  const { elementInstanceKey } = await get<Incident>(`/incidents/${incidentKey}`);
  const { items } = await post<SearchPage<Incident>>('/incidents/search', {
    filter: { elementInstanceKey, state: 'ACTIVE' },
  });
  return items.some((each) => each.incidentKey !== incidentKey);
}

function byScope(changed: readonly NewVariable[]) {
  return [...new Set(changed.map((field) => field.scopeKey))].map((scopeKey) => {
    const ofScope = changed.filter((field) => field.scopeKey === scopeKey);
    return {
      scopeKey,
      variables: Object.fromEntries(
        ofScope.map(({ name, value }) => [name, new JsonText(compactJson(value))]),
      ),
    };
  });
}
