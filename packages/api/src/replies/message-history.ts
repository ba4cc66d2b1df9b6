/**
 * The history of one process instance, as far as the reply to a message depends on it. The read model provides it from its tables,
 * and the test engine from its records. All positions are in the log of the instance's partition.
 */
import type { BpmnElementType } from '@grevy/protocol';

/** An element instance, or the process instance itself. */
export interface PastElement {
  readonly key: number;
  /** The key of the flow scope. The process instance has none. */
  readonly scope: number | undefined;
  readonly definition: number;
  readonly elementId: string;
  readonly type: BpmnElementType;
  readonly since: number;
  /** The position of the element's end, or `Infinity` while it is active. */
  readonly until: number;
  readonly isTerminated: boolean;
}

export interface MessageArrival {
  readonly messageKey: number;
  readonly position: number;
  readonly definition: number;
  /** The event or the receive task that the message has triggered. */
  readonly elementId: string;
  /** The key of the element instance that has subscribed, or undefined if the message has started the instance. */
  readonly subscriber: number | undefined;
}

/** An element or a sequence flow of the model. An activity leads to its boundary events, and a link to its catch event. */
export interface ModelNode {
  readonly id: string;
  readonly type: string;
  readonly scopeId: string;
  readonly next: readonly ModelNode[];
  readonly previous: readonly ModelNode[];
  readonly gateway: string | undefined;
  readonly awaitsOutsideEvent: boolean;
}

export interface PastValue {
  readonly position: number;
  /** The key of the element instance that has written the value, or undefined if a request has. */
  readonly writer: number | undefined;
  /** Reads the JSON text, which is undefined if the history has only its beginning. */
  readonly text: () => string | undefined;
}

export interface PastVariable {
  readonly name: string;
  readonly scope: number;
  /** Returns the values, newest first, at least back to the one that the variable had at this position. */
  readonly valuesBackTo: (position: number) => readonly PastValue[];
}

export interface MessageHistory<Incident = unknown> {
  readonly process: PastElement;
  /** The messages that the instance has received, in the order of the log. */
  readonly arrivals: readonly MessageArrival[];
  /** The active incidents. For one in a called instance, `elementKey` is the call activity of this instance. */
  incidents(): readonly { readonly elementKey: number; readonly incident: Incident }[];
  element(key: number | undefined): PastElement | undefined;
  /** Returns the element instances of a flow scope, in the order of their activation. */
  childrenOf(scope: number | undefined): readonly PastElement[];
  nodeOf(place: Pick<PastElement, 'definition' | 'elementId'>): ModelNode | undefined;
  /** Returns the variables of a scope and of all scopes around it. */
  variablesAround(scope: number): readonly PastVariable[];
}
