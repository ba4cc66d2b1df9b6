/**
 * Generates values for the cluster variables that the expressions of start events read. The processes cannot be deployed without
 * these variables.
 */
import type { ExecutableProcess } from '@grevy/bpmn';
import { CAMUNDA_VARIABLE } from '@grevy/feel';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { ScenarioClusterVariable } from '../scenario/scenario-engine.js';
import { Domain } from './values/domain.js';
import { ExpressionReader } from './values/expression-reader.js';

/**
 * The scopes of cluster variables in FEEL, such as `camunda.vars.env`. Each is paired with the tenant in which a variable for it
 * is created, or with undefined for a global variable.
 */
const SCOPES = [
  ['env', undefined],
  ['cluster', undefined],
  ['tenant', DEFAULT_TENANT_ID],
] as const;

export function startEventVariables(
  processes: readonly ExecutableProcess[],
): readonly ScenarioClusterVariable[] {
  const variables = new Domain();
  const reader = new ExpressionReader(variables);
  for (const { id, event } of processes.flatMap(({ startEvents }) => startEvents)) {
    if (event.type === 'TIMER' && event.timer.expression.kind === 'feel') {
      const { kind, expression } = event.timer;
      reader.read(expression.text, kind === 'date' ? 'date and time' : kind);
    }
    const name =
      event.type === 'MESSAGE' ? event.message.name : event.type === 'SIGNAL' ? event.name : undefined;
    if (name?.kind !== 'feel') continue;
    reader.read(name.text, 'string');
    // Use the event's id as the value of the variable that supplies its message or signal name. Two start events of a process
    // must not have the same name.
    reader.place(name.text)?.add(id);
  }
  const vars = variables.field(CAMUNDA_VARIABLE).field('vars');
  return SCOPES.flatMap(([scope, tenantId]) =>
    Object.entries(vars.field(scope).objectFor(() => 0)).map(([name, value]) => ({ name, value, tenantId })),
  );
}
