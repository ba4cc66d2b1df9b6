/** What a subscription waits for, compared with the event of the target process that it is mapped to (spec 30 §8.6). */
import type { CatchEvent, Expression, MessageDefinition, TimerDefinition } from '@grevy/bpmn';
import type { ChangedEventValue, ValueOf } from '@grevy/protocol';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import { evaluateAwaitedMessage } from '../../behaviours/messages/message-subscriptions.js';
import type { ElementContext } from '../../elements/element.js';
import { invariant, isFailure } from '../../failure.js';

/** A catch event in both processes. Both have the same event type. */
export interface MappedEvent {
  readonly source: CatchEvent;
  readonly target: CatchEvent;
}

export type EventChange = Omit<ChangedEventValue, 'elementId'>;

const TIMER_ELEMENTS = { duration: 'timeDuration', date: 'timeDate', cycle: 'timeCycle' } as const;

/** @param context the element instance as it is going to be */
export function messageChanges(
  context: ElementContext,
  { messageName, correlationKey }: ValueOf<'PROCESS_MESSAGE_SUBSCRIPTION'>,
  events: MappedEvent,
): readonly EventChange[] {
  const [source, target] = [messageOf(events.source), messageOf(events.target)];
  const changes = nameChanges('MESSAGE_NAME', context, messageName, source.name, target.name);
  const [kept, wanted] = [textOf(source.correlationKey), textOf(target.correlationKey)];
  if (kept === wanted) return changes;
  const awaited = evaluateAwaitedMessage(context, events.target, target);
  const isSameKey = !isFailure(awaited) && awaited.correlationKey === correlationKey;
  return isSameKey ? changes : [...changes, { property: 'CORRELATION_KEY', kept, target: wanted }];
}

export function signalChanges(
  context: ElementContext,
  { signalName }: ValueOf<'SIGNAL_SUBSCRIPTION'>,
  events: MappedEvent,
): readonly EventChange[] {
  const [source, target] = [definitionOf(events.source, 'SIGNAL'), definitionOf(events.target, 'SIGNAL')];
  return nameChanges('SIGNAL_NAME', context, signalName, source.name, target.name);
}

/** A timer has only its due date, so the two models are compared. */
export function timerChanges(events: MappedEvent): readonly EventChange[] {
  const [source, target] = [definitionOf(events.source, 'TIMER'), definitionOf(events.target, 'TIMER')];
  return differing('TIMER', timerText(source.timer), timerText(target.timer));
}

export function conditionChanges(
  { condition, variableEvents }: ValueOf<'CONDITIONAL_SUBSCRIPTION'>,
  events: MappedEvent,
): readonly EventChange[] {
  const target = definitionOf(events.target, 'CONDITIONAL');
  return differing(
    'CONDITION',
    conditionText(condition, variableEvents),
    conditionText(textOf(target.condition), target.variableEvents),
  );
}

/**
 * A constant is compared with the subscription, which an earlier migration may have kept already. An expression that has
 * not changed is no change, whatever its variables are by now.
 */
function nameChanges(
  property: 'MESSAGE_NAME' | 'SIGNAL_NAME',
  { processing, key }: ElementContext,
  subscribedName: string,
  source: Expression,
  target: Expression,
): readonly EventChange[] {
  if (target.kind === 'feel' && textOf(source) === textOf(target)) return [];
  if (evaluateString(processing, target, key) === subscribedName) return [];
  return [
    { property, kept: source.kind === 'feel' ? textOf(source) : subscribedName, target: textOf(target) },
  ];
}

function differing(property: EventChange['property'], kept: string, target: string): readonly EventChange[] {
  return kept === target ? [] : [{ property, kept, target }];
}

export function textOf(expression: Expression | undefined): string {
  return expression?.kind === 'feel' ? `=${expression.text}` : (expression?.text ?? '');
}

function timerText({ kind, expression }: TimerDefinition): string {
  return `${TIMER_ELEMENTS[kind]} ${textOf(expression)}`;
}

function conditionText(condition: string, variableEvents: readonly string[]): string {
  const [only, second] = new Set(variableEvents);
  return only === undefined || second !== undefined ? condition : `${condition} (on ${only})`;
}

function messageOf(event: CatchEvent): MessageDefinition {
  return event.elementType === 'RECEIVE_TASK' ? event.message : definitionOf(event, 'MESSAGE').message;
}

type EventDefinition = Exclude<CatchEvent, { readonly elementType: 'RECEIVE_TASK' }>['event'];

function definitionOf<Type extends EventDefinition['type']>(event: CatchEvent, type: Type) {
  const hasType = (
    definition: EventDefinition,
  ): definition is Extract<EventDefinition, { readonly type: Type }> => definition.type === type;
  invariant(
    event.elementType !== 'RECEIVE_TASK' && hasType(event.event),
    `Expected '${event.id}' to be a catch event of the type ${type}`,
  );
  return event.event;
}
