/** Reads the variables of a reply as they were at one log position, and checks that no other work has changed them (ADR 370). */
import type { ReplyWaitRequest } from '../grevy/reply.js';
import type { MessageHistory, PastElement, PastValue } from './message-history.js';

export interface ReplyVariable {
  readonly name: string;
  /** The value as JSON text. */
  readonly value: string;
}

export interface ReplyPoint {
  /** The element instances of the message's work, by key. */
  readonly members: ReadonlyMap<number, PastElement>;
  readonly scope: number;
  /** The positions of the message's arrival and of its reply. */
  readonly since: number;
  readonly until: number;
}

/** Returns the fetched variables, or the reason why they may not be those of this message. */
export function replyVariablesOf(
  history: MessageHistory,
  point: ReplyPoint,
  { fetchVariables, messageVariables }: Pick<ReplyWaitRequest, 'fetchVariables' | 'messageVariables'>,
): readonly ReplyVariable[] | { readonly reason: string } {
  const named = new Set([...fetchVariables, ...messageVariables]);
  const seen = new Set<string>();
  const variables: ReplyVariable[] = [];
  // An inner scope has the higher key, and its variables hide those of the scopes around it.
  for (const { name, valuesBackTo } of history
    .variablesAround(point.scope)
    .toSorted((one, other) => other.scope - one.scope)) {
    if (seen.has(name)) continue;
    const values = valuesBackTo(point.since).filter(({ position }) => position <= point.until);
    const [current] = values;
    if (current === undefined) continue;
    seen.add(name);
    const rival = rivalOf(history, point, values, named.has(name));
    if (rival !== undefined)
      return {
        reason:
          `The element '${rival.elementId}' has changed the variable '${name}' for other work while this message was handled. ` +
          `Handle the message in an event sub-process, and make '${name}' local to it with an input mapping.`,
      };
    if (!fetchVariables.includes(name)) continue;
    const value = current.text();
    if (value === undefined)
      return {
        reason: `The variable '${name}' has been overwritten since, and the history keeps only the beginning of a large value.`,
      };
    variables.push({ name, value });
  }
  return variables;
}

/**
 * Returns an element of other work that has overwritten a variable which this work relies on: one that the request names, or one
 * that this work has written before. An unchanged value leaves no record, so the work also counts as having written a variable
 * if it has passed the element that has overwritten it.
 */
function rivalOf(
  history: MessageHistory,
  { members, since }: ReplyPoint,
  values: readonly PastValue[],
  isNamed: boolean,
): PastElement | undefined {
  const recent = values.filter(({ position }) => position > since);
  const firstOwn = recent.findLast(({ writer }) => members.has(writer ?? 0))?.position ?? Infinity;
  for (const { position, writer } of recent) {
    const rival = members.has(writer ?? 0) ? undefined : history.element(writer);
    if (rival === undefined) continue;
    const isPassed = ({ elementId, until }: PastElement) => elementId === rival.elementId && until < position;
    if (isNamed || firstOwn < position || members.values().some(isPassed)) return rival;
  }
  return undefined;
}
