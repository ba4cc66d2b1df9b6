/** The part of an element instance that receives events (spec 11 §11.2), stored inside the element instance. */
import { EMPTY_DOCUMENT } from '@grevy/protocol';
import { object, STORED_ONLY_SINCE_1_4, type Infer } from '@grevy/protocol/schema';

/** An event that has been triggered on the scope, and waits for an element to consume it. */
export const eventTrigger = object((field) => ({
  /** The key of the trigger's PROCESS_EVENT TRIGGERING record. Triggers are ordered by this key. */
  key: field.key(),
  targetElementId: field.identifier(),
  variables: field.document(EMPTY_DOCUMENT),
  processInstanceKey: field.key(),
  /** The value of `caught error()`; empty unless the target is an error event that calls that function. */
  caughtError: field.document(EMPTY_DOCUMENT, STORED_ONLY_SINCE_1_4),
}));
export type EventTrigger = Infer<typeof eventTrigger>;

export const eventScope = object((field) => ({
  /** Whether the element has an event scope at all. */
  exists: field.boolean(false),
  /** Whether new triggers are stored. It becomes false once an interrupting boundary event has been triggered. */
  accepting: field.boolean(true),
  /** Whether an interrupting event has been triggered. After that, only the triggers of boundary events are stored. */
  interrupted: field.boolean(false),
  triggers: field.listOf(eventTrigger),
}));
export type EventScope = Infer<typeof eventScope>;

export const NO_EVENT_SCOPE: EventScope = eventScope.create({});
export const NEW_EVENT_SCOPE: EventScope = eventScope.create({ exists: true });
