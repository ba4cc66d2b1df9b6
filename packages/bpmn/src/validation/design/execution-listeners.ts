/** Validates which BPMN elements may have which execution listeners (spec 30 §5.1, spec 36 §5). */
import type { XmlElement } from '@grevy/xml';
import { childOf, extensionsOf, isZeebe } from '../../document/bpmn-document.js';
import { FLOW_NODES, SUPPORTED_FLOW_ELEMENTS } from '../../document/element-kinds.js';
import { executionListenersOf, LISTENER_EVENT_TYPES } from '../../document/execution-listeners.js';
import type { Rule } from '../rule.js';

const OWNERS = ['process', ...[...FLOW_NODES].filter((name) => SUPPORTED_FLOW_ELEMENTS.has(name))];

/** Validates a `zeebe:executionListeners` element. */
export const executionListenersRule: Rule = function* (list) {
  const owner = list.parent?.parent;
  if (owner === undefined || list.children.length === 0) return;
  if (extensionsOf(owner, 'executionListeners').length > 1) {
    yield (
      "Must have exactly one 'zeebe:executionListeners' extension element when exists. " +
      'Please check process definition XML and retain only one extension element.'
    );
    return;
  }
  if (!OWNERS.includes(owner.localName)) {
    yield (
      `Execution listeners are not supported for the '${owner.localName}' element. ` +
      `Currently, only [${OWNERS.join(', ')}] elements can have execution listeners.`
    );
    return;
  }
  const listeners = executionListenersOf(owner);
  yield* unsupportedEventTypes(owner, new Set(listeners.map((listener) => listener.attribute('eventType'))));
  yield* duplicates(listeners);
};

/** Validates a `zeebe:executionListener` element. */
export const executionListenerRule: Rule = function* (listener) {
  for (const name of ['eventType', 'type']) {
    if (!listener.attribute(name)?.trim()) yield `Attribute '${name}' must be present and not empty`;
  }
  const eventType = listener.attribute('eventType') ?? '';
  if (eventType.trim() !== '' && !LISTENER_EVENT_TYPES.some((known) => known === eventType)) {
    yield `Attribute 'eventType' must be one of: ${LISTENER_EVENT_TYPES.join(', ')}, but was '${eventType}'`;
  }
  if (listener.children.filter((child) => isZeebe(child, 'taskHeaders')).length > 1) {
    yield "Must have at most one 'zeebe:taskHeaders' element";
  }
};

function* unsupportedEventTypes(owner: XmlElement, used: ReadonlySet<string | undefined>): Generator<string> {
  const { localName } = owner;
  const unsupported = (types: string, by: string) =>
    `Execution listeners of type ${types} are not supported by ${by}`;
  if (localName === 'boundaryEvent' && childOf(owner, 'compensateEventDefinition') !== undefined) {
    yield unsupported("'start' and 'end'", '[compensation] boundary events');
    return;
  }
  if (used.has('beforeAll') && childOf(owner, 'multiInstanceLoopCharacteristics') === undefined) {
    yield "Execution listeners of type 'beforeAll' are only supported by multi-instance activities";
  }
  if (used.has('cancel') && localName !== 'process') {
    yield "Execution listeners of type 'cancel' are only supported by the process";
  }
  if (used.has('start')) {
    if (localName === 'startEvent') yield unsupported("'start'", 'start events');
    if (localName === 'boundaryEvent') yield unsupported("'start'", 'boundary events');
  }
  if (used.has('end')) {
    if (localName.endsWith('Gateway')) yield unsupported("'end'", 'gateway element');
    if (localName === 'endEvent' && childOf(owner, 'errorEventDefinition') !== undefined) {
      yield unsupported("'end'", '[error] end events');
    }
  }
}

function* duplicates(listeners: readonly XmlElement[]): Generator<string> {
  const counts = new Map<string, number>();
  for (const listener of listeners) {
    const pair = `eventType[${listener.attribute('eventType') ?? ''}] and type[${listener.attribute('type') ?? ''}]`;
    counts.set(pair, (counts.get(pair) ?? 0) + 1);
  }
  for (const [pair, count] of counts) {
    if (count > 1) yield `Found '${count}' duplicates based on ${pair}, these combinations should be unique.`;
  }
}
