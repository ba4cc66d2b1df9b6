/**
 * Lists the values that a restart copies from the canceled instance although the new instance would compute them differently,
 * such as correlation keys (spec 30 §7.6).
 */
import type { CanceledElement } from '@grevy/api';
import type { MessageDefinition, ProcessElement } from '@grevy/bpmn';
import { CAMUNDA_VARIABLE, type FeelValue, fromJson, integerText, isNumber } from '@grevy/feel';
import type { RestoredElement } from '@grevy/protocol';
import type { Step } from './step.js';

/**
 * A fixed clock and random source, which keep the plan for restarting an instance deterministic. If a correlation key depends on
 * the time or on chance, these fixed values give another result than the original evaluation. Such a key is therefore still
 * reported as changed.
 */
const RUNTIME = { nowMs: 0, zone: 'UTC', random: () => 0 };

export function listOldValues(step: Step, subscriptions: RestoredElement['subscriptions']): void {
  const { canceled, element, process, linkedKeys, findings } = step;
  const hasOldKey = (text: string | null) => linkedKeys.some((key) => text?.includes(key));
  const listOldKey = (id: string, subject: string) =>
    findings.differs(
      'OLD_INSTANCE_KEY',
      id,
      `${subject} of '${id}' contains the key of the canceled instance, and keeps it.`,
    );
  for (const [name, value] of canceled.variables)
    if (hasOldKey(value)) listOldKey(element.id, `The variable '${name}'`);
  for (const { elementId: id, correlationKey } of subscriptions) {
    const event = process.elementsById.get(id);
    const expression = messageOf(event)?.correlationKey;
    if (hasOldKey(correlationKey)) listOldKey(id, 'The correlation key');
    // Skip expressions that read cluster variables, because only the engine has those.
    if (expression?.kind !== 'feel' || expression.compiled.freeNames.includes(CAMUNDA_VARIABLE)) continue;
    const isOutside = event?.elementType === 'BOUNDARY_EVENT' && !event.correlatesInActivityScope;
    const lookup = (name: string) =>
      visibleValue(step.source.elements, isOutside ? canceled.scopeKey : canceled.key, name);
    const result = expression.compiled.evaluate(lookup, RUNTIME);
    const value = result.ok ? result.value : null;
    if ((isNumber(value) ? integerText(value) : value) === correlationKey) continue;
    const message = `'${id}' keeps waiting with its old correlation key, although =${expression.text} now has another value.`;
    findings.differs('OLD_CORRELATION_KEY', id, message);
  }
}

export function messageOf(element: ProcessElement | undefined): MessageDefinition | undefined {
  if (element?.elementType === 'RECEIVE_TASK') return element.message;
  return element && 'event' in element && 'message' in element.event ? element.event.message : undefined;
}

function visibleValue(
  elements: readonly CanceledElement[],
  scopeKey: number | null,
  name: string,
): FeelValue | undefined {
  const scope = elements.find(({ key }) => key === scopeKey);
  if (scope === undefined) return undefined;
  const variable = scope.variables.find(([each]) => each === name);
  return variable === undefined
    ? visibleValue(elements, scope.scopeKey, name)
    : fromJson(variable[1] ?? 'null');
}
