/**
 * Holds the elements of a process while they are being built. Elements refer to each other, so they are created first and
 * connected afterwards. The lists in this file belong to the finished elements, and only the builder fills them.
 */
import type {
  BoundaryEvent,
  CatchEvent,
  Compensation,
  EventSubProcess,
  FlowNode,
  SequenceFlow,
  StartEvent,
} from '../model/elements.js';
import { BuildFailure } from './build-failure.js';

export type Draft<T> = { -readonly [K in keyof T]: T[K] };

/** The lists that connect one flow node to other elements. The builder fills them. */
export class Connections {
  readonly incoming: SequenceFlow[] = [];
  readonly outgoing: SequenceFlow[] = [];
  readonly boundaryEvents: BoundaryEvent[] = [];
  readonly catchEvents: CatchEvent[] = [];
  readonly compensations: Compensation[] = [];
}

/** The children of a process or sub-process. */
export class Contents {
  /** The start events, in reverse document order. */
  readonly startEvents: StartEvent[] = [];
  readonly eventSubProcesses: EventSubProcess[] = [];
  #none: StartEvent | undefined;

  add(node: FlowNode): void {
    if (node.elementType === 'EVENT_SUB_PROCESS') this.eventSubProcesses.push(node);
    if (node.elementType !== 'START_EVENT') return;
    this.startEvents.unshift(node);
    if (node.event.type === 'NONE') this.#none = node;
  }

  get noneStartEvent(): StartEvent | undefined {
    return this.#none;
  }

  /** The start event of a sub-process. Validation requires exactly one. */
  get startEvent(): StartEvent {
    const [startEvent] = this.startEvents;
    if (startEvent === undefined) throw new BuildFailure('Must have exactly one start event');
    return startEvent;
  }
}

/**
 * Whether a catch event needs a subscription. Error and escalation events do not, because they are found by walking up the
 * scopes.
 */
export function isSubscribable(event: CatchEvent): boolean {
  return ['MESSAGE', 'TIMER', 'SIGNAL', 'CONDITIONAL'].includes(event.eventType);
}
