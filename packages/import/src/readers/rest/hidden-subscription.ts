/** Derives a message subscription that searches do not show, from the model and the current values of the variables. */
import type { MessageSubscription } from '@grevy/api';
import type { CatchEvent, Expression, MessageDefinition } from '@grevy/bpmn';
import { type FeelValue, fromJson, toJson } from '@grevy/feel';
import { keyToText } from '@grevy/protocol';
import { feelRuntimeAt } from '../feel-runtime.js';
import { entriesOfType } from '../running-instances.js';
import { type Derivation, nameOf, type SearchedElement } from './searched-element.js';

/**
 * The search API of Camunda 8.8 shows only one message subscription per element. This derives the subscription of a further catch
 * event from the model. Returns undefined if that is impossible, or if the visible subscription has the same message name.
 */
export function hiddenSubscription(
  searched: SearchedElement,
  event: CatchEvent,
  message: MessageDefinition,
  { report, newKey }: Derivation,
): MessageSubscription | undefined {
  const [visible] = searched.subscriptions;
  const messageName = evaluated(message.name, searched);
  if (visible === undefined || visible.messageName === messageName) return undefined;
  const isInFlowScope = event.elementType === 'BOUNDARY_EVENT' && !event.correlatesInActivityScope;
  const correlationKey = evaluated(message.correlationKey, isInFlowScope ? searched.scope : searched);
  const hidden = `Searches do not show the subscription of ${nameOf(searched)} for '${event.id}'`;
  if (messageName === undefined || correlationKey === undefined) {
    report(
      'unsearchable-state',
      `${hidden}, and the variables do not give its name and its correlation key.`,
    );
    return undefined;
  }
  report(
    'derived-subscription',
    `${hidden}. It waits for '${messageName}' with the correlation key '${correlationKey}'.`,
  );
  return {
    ...visible,
    messageName,
    correlationKey,
    messageSubscriptionKey: keyToText(newKey(searched.running.key)),
  };
}

/** Evaluates an expression to a string. Returns undefined unless the result is a string or an integer. */
function evaluated(
  expression: Expression | undefined,
  scope: SearchedElement | undefined,
): string | undefined {
  if (expression?.kind !== 'feel') return expression?.text;
  const result = expression.compiled.evaluate(
    (name) => variableOf(scope, name),
    feelRuntimeAt(scope?.startedMs ?? 0),
  );
  if (!result.ok) return undefined;
  if (typeof result.value === 'string') return result.value;
  const json = toJson(result.value);
  return json.ok && /^-?\d+$/.test(json.json) ? json.json : undefined;
}

function variableOf(scope: SearchedElement | undefined, name: string): FeelValue | undefined {
  if (scope === undefined) return undefined;
  const variable = entriesOfType(scope.running, 'VARIABLE').find(({ value }) => value.name === name);
  return variable === undefined ? variableOf(scope.scope, name) : fromJson(variable.value.value);
}
