/**
 * Reads from a model which timers, signals and conditions its events wait for, because no table records that after they have
 * occurred.
 */
import { BPMN_NAMESPACE, CATCH_EVENTS, childOf, childrenOf } from '@grevy/bpmn/document';
import { descendantsOf, parseXml } from '@grevy/xml';

export interface AwaitedEvent {
  readonly kind: 'timer' | 'signal' | 'condition';
  /**
   * The element that waits for the event: the element that it is attached to, or the gateway before it. It is undefined if the
   * event itself waits.
   */
  readonly waitsAt: string | undefined;
  /** The name of the signal, if the event is a signal event. */
  readonly signalName: string;
  /** Whether a timer is due at a date, not after a duration. */
  readonly isDate: boolean;
}

/** Returns the awaited events of a model by their ids. */
export function awaitedEvents(file: Uint8Array): ReadonlyMap<string, AwaitedEvent> {
  const parsed = parseXml(file);
  if (!parsed.ok) return new Map();
  const { root } = parsed.document;
  const signals = new Map(
    childrenOf(root, 'signal').map((signal) => [signal.attribute('id'), signal.attribute('name') ?? '']),
  );
  const all = [...descendantsOf(root)].filter(({ namespace }) => namespace === BPMN_NAMESPACE);
  const gateways = new Set(
    all
      .filter(({ localName }) => localName === 'eventBasedGateway')
      .map((gateway) => gateway.attribute('id')),
  );
  const gatewayBefore = (id: string) =>
    all
      .filter(({ localName }) => localName === 'sequenceFlow')
      .find((flow) => flow.attribute('targetRef') === id && gateways.has(flow.attribute('sourceRef')))
      ?.attribute('sourceRef');
  const found = new Map<string, AwaitedEvent>();
  for (const event of all) {
    const id = event.attribute('id');
    const timer = childOf(event, 'timerEventDefinition');
    const signal = childOf(event, 'signalEventDefinition');
    const condition = childOf(event, 'conditionalEventDefinition');
    if (
      !CATCH_EVENTS.has(event.localName) ||
      id === undefined ||
      (timer ?? signal ?? condition) === undefined
    )
      continue;
    found.set(id, {
      kind: timer !== undefined ? 'timer' : signal !== undefined ? 'signal' : 'condition',
      waitsAt: event.attribute('attachedToRef') ?? gatewayBefore(id),
      signalName: signals.get(signal?.attribute('signalRef')) ?? '',
      isDate: timer !== undefined && childOf(timer, 'timeDate') !== undefined,
    });
  }
  return found;
}
