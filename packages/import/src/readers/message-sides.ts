/**
 * A message subscription is stored twice: on the process instance's partition, and on the partition of its correlation key (spec
 * 12 §12.3). This file tracks the latter copies, and matches them with their instances.
 */
import { type Key, keyToText } from '@grevy/protocol';
import type { Finding } from '../bundle/bundle-item.js';
import { finding } from './findings.js';
import { entriesOfType, putEntry, type RunningInstance } from './running-instances.js';

export interface MessageSide {
  readonly key: Key;
  readonly processInstanceKey: Key;
  readonly elementInstanceKey: Key;
  readonly messageName: string;
  readonly correlationKey: string;
  /** Whether a message has been sent to the process instance, which has not confirmed it yet. */
  readonly isCorrelating: boolean;
}

export class MessageSides {
  /** The subscriptions on the message partitions that `join` has not matched with their instance yet, by process instance key. */
  readonly #byInstance: Map<Key, MessageSide[]>;

  constructor(sides: Iterable<MessageSide>) {
    this.#byInstance = Map.groupBy(sides, ({ processInstanceKey }) => processInstanceKey);
  }

  /**
   * Finds, for each of an instance's message subscriptions, its counterpart on the message partition, and stores the
   * counterpart's key. Returns a finding if a message is still being correlated.
   */
  join({ key, elements }: RunningInstance): readonly Finding[] {
    const sides = this.#byInstance.get(key);
    if (sides === undefined) return [];
    this.#byInstance.delete(key);
    const byElement = Map.groupBy(sides, ({ elementInstanceKey }) => elementInstanceKey);
    for (const element of elements) {
      for (const entry of entriesOfType(element, 'MESSAGE_SUBSCRIPTION')) {
        const { messageName, correlationKey } = entry.value;
        const side = byElement
          .get(element.key)
          ?.find((each) => each.messageName === messageName && each.correlationKey === correlationKey);
        if (side !== undefined)
          putEntry(element, { type: 'MESSAGE_SUBSCRIPTION', value: { ...entry, messageSideKey: side.key } });
      }
    }
    const correlating = sides.find(({ isCorrelating }) => isCorrelating);
    return correlating === undefined ? [] : [finding('not-at-rest', underWay(correlating))];
  }

  /**
   * Reports the messages that are still being correlated to an instance that has ended. That correlation would be rejected, and
   * the message could then reach another instance.
   */
  remainingFindings(): readonly Finding[] {
    const correlating = [...this.#byInstance.values()].flat().filter(({ isCorrelating }) => isCorrelating);
    return correlating.map((side) =>
      finding('unacknowledged-message', `${underWay(side)} That instance has ended.`),
    );
  }
}

function underWay({ messageName, processInstanceKey }: MessageSide): string {
  return `The message '${messageName}' is on its way to the process instance ${keyToText(processInstanceKey)}.`;
}
