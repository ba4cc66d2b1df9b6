/**
 * Explains why a message did not reach a subscription that it was probably meant for. The server and the test engine both use
 * this code. The monitor, the command line and test failures show its explanations. Dates are ISO 8601 in UTC.
 */
import { formatUnknownKind } from '../unknown-kind.js';

export interface MessageReceiver {
  readonly processDefinitionId: string;
  readonly processInstanceKey: string;
  /** The element instance that received the message, or null if the message started the instance. */
  readonly elementInstanceKey: string | null;
}

export interface SentMessage {
  readonly messageName: string;
  readonly correlationKey: string;
  readonly tenantId: string;
  /** The business ID of the message, if it has one. */
  readonly businessId?: string;
  readonly publishDate: string;
  /** The date at which the message's time to live ends. */
  readonly expiryDate: string;
  /**
   * The reason why the message was rejected, if it was. `NO_SUBSCRIPTION` means that the sender asked for an immediate
   * correlation, but no subscription was waiting.
   */
  readonly rejection: 'DUPLICATE_ID' | 'NO_SUBSCRIPTION' | null;
  readonly receivers: readonly MessageReceiver[];
}

export interface Subscription {
  readonly messageName: string;
  /** The correlation key. It is null for the subscription of a start event, whose instance keys are null as well. */
  readonly correlationKey: string | null;
  readonly tenantId: string;
  readonly processDefinitionId: string;
  readonly processInstanceKey: string | null;
  readonly elementInstanceKey: string | null;
  readonly elementId: string;
  /** The business ID that the instance had when it began to wait, if any. */
  readonly businessId?: string;
  readonly openDate: string;
  readonly closeDate: string | null;
  /** The latest periods in which the instance was suspended, if any. An ongoing suspension has the current time as its end. */
  readonly suspensions?: readonly { readonly startDate: string; readonly endDate: string }[];
}

/**
 * The reasons why a message failed to match a subscription that it was probably meant for, from the most informative to the
 * least.
 */
const MISS_REASONS = [
  'DUPLICATE_ID',
  'EXPIRED_SUSPENDED',
  'EXPIRED_BEFORE',
  'SENT_AFTER',
  'TAKEN',
  'OTHER_BUSINESS_ID',
  'START_LOCKED',
  'START_DEPLOYED_LATER',
  'KEY_CASE',
  'KEY_WHITESPACE',
  'KEY_QUOTES',
  'KEY_NUMBER',
  'SIMILAR_NAME',
  'OTHER_TENANT',
  'NO_KEY',
  'OTHER_NAME',
  'OTHER_KEY',
] as const;

export type MissReason = (typeof MISS_REASONS)[number];

export interface NearMiss<Message = SentMessage> {
  readonly message: Message;
  readonly subscription: Subscription;
  /** All reasons why the message was not correlated with the subscription. */
  readonly reasons: readonly MissReason[];
}

/**
 * Finds the pairs of a message and a subscription that almost matched. They are sorted by most informative reason, then by newest
 * message.
 */
export function nearMisses<Message extends SentMessage>(
  messages: readonly Message[],
  subscriptions: readonly Subscription[],
): readonly NearMiss<Message>[] {
  const rank = ({ reasons }: NearMiss) => Math.max(...reasons.map((each) => MISS_REASONS.indexOf(each)));
  return messages
    .flatMap((message) =>
      subscriptions.flatMap((subscription) => {
        const reasons = missReasons(message, subscription);
        return reasons.length === 0 ? [] : [{ message, subscription, reasons }];
      }),
    )
    .sort(
      (one, other) =>
        rank(one) - rank(other) ||
        Date.parse(other.message.publishDate) - Date.parse(one.message.publishDate),
    );
}

/**
 * Returns the reasons why the message missed the subscription. The list is empty if they are unrelated, or if nothing prevents
 * their correlation.
 */
function missReasons(message: SentMessage, subscription: Subscription): readonly MissReason[] {
  const { correlationKey, closeDate } = subscription;
  const differences = [
    ...nameDifferences(message.messageName, subscription.messageName),
    ...(correlationKey === null ? [] : keyDifferences(message.correlationKey, correlationKey)),
    ...(message.tenantId === subscription.tenantId ? [] : (['OTHER_TENANT'] as const)),
  ];
  if (differences.length === 0) return obstacles(message, subscription);
  // A message that another subscription received, or that was rejected as a duplicate, is not reported as meant for this
  // subscription.
  if (message.receivers.length > 0 || message.rejection === 'DUPLICATE_ID') return [];
  if (closeDate !== null && closeDate <= message.publishDate) return [];
  // A message whose name or correlation key is completely different was probably not meant for this subscription. It is reported
  // only if that is the sole difference.
  const isUnlike = differences.some((each) => ['OTHER_NAME', 'OTHER_KEY', 'NO_KEY'].includes(each));
  return isUnlike && (differences.length > 1 || (correlationKey ?? '') === '') ? [] : differences;
}

/** Returns the reasons why a message missed a subscription that has the same name, key and tenant (spec 12 §12.2.2). */
function obstacles(message: SentMessage, subscription: Subscription): readonly MissReason[] {
  const { publishDate, expiryDate, receivers } = message;
  const { openDate, closeDate, elementInstanceKey, processDefinitionId } = subscription;
  const ofProcess = receivers.filter((receiver) => receiver.processDefinitionId === processDefinitionId);
  if (message.rejection === 'DUPLICATE_ID') return ['DUPLICATE_ID'];
  if (subscription.correlationKey === null) {
    if (ofProcess.length > 0) return [];
    return [publishDate < openDate ? 'START_DEPLOYED_LATER' : 'START_LOCKED'];
  }
  if (ofProcess.some((receiver) => receiver.elementInstanceKey === elementInstanceKey)) return [];
  if (message.businessId !== undefined && message.businessId !== subscription.businessId) {
    const hasWaited = closeDate === null || closeDate > publishDate;
    return hasWaited && receivers.length === 0 ? ['OTHER_BUSINESS_ID'] : [];
  }
  if (closeDate !== null && closeDate <= publishDate) return ['SENT_AFTER'];
  if (ofProcess.length > 0) return expiryDate < openDate ? [] : ['TAKEN'];
  if (expiryDate <= openDate) return ['EXPIRED_BEFORE'];
  const wasSuspended = subscription.suspensions?.some(
    ({ startDate, endDate }) => startDate <= expiryDate && expiryDate <= endDate,
  );
  return wasSuspended === true ? ['EXPIRED_SUSPENDED'] : [];
}

function nameDifferences(sent: string, awaited: string): readonly MissReason[] {
  if (sent === awaited) return [];
  const letters = (name: string) => name.toLowerCase().replace(/[\s\p{Cf}_.:-]/gu, '');
  return [isTypo(letters(sent), letters(awaited)) ? 'SIMILAR_NAME' : 'OTHER_NAME'];
}

/** Whether the texts differ in at most two adjacent characters, and have more than that in common. */
function isTypo(one: string, other: string): boolean {
  const shorter = Math.min(one.length, other.length);
  let same = 0;
  while (same < shorter && one[same] === other[same]) same += 1;
  for (let end = 1; same < shorter && one.at(-end) === other.at(-end); end += 1) same += 1;
  return one === other || (same >= 2 && Math.max(one.length, other.length) - same <= Math.min(2, same));
}

/** The normalizations of correlation keys. Each removes one kind of difference between two spellings of a key. */
const KEY_SPELLINGS: readonly (readonly [MissReason, (key: string) => string])[] = [
  ['KEY_WHITESPACE', (key) => key.replace(/[\s\p{Cf}]/gu, '')],
  ['KEY_QUOTES', (key) => key.replace(/^(\s*)["']([^]*)["'](\s*)$/, '$1$2$3')],
  ['KEY_NUMBER', (key) => key.replace(/^0*(\d+)(?:\.0+)?$/, '$1')],
  ['KEY_CASE', (key) => key.toLowerCase()],
];

function keyDifferences(sent: string, awaited: string): readonly MissReason[] {
  if (sent === awaited) return [];
  if (sent === '') return ['NO_KEY'];
  const areAlike = (without?: MissReason) => {
    const plain = (key: string) =>
      KEY_SPELLINGS.reduce((text, [reason, spell]) => (reason === without ? text : spell(text)), key);
    return plain(sent) === plain(awaited);
  };
  if (!areAlike()) return ['OTHER_KEY'];
  return KEY_SPELLINGS.map(([reason]) => reason).filter((reason) => !areAlike(reason));
}

/** Explains in sentences why a message almost, but not quite, matched a subscription. */
export function describeNearMiss({ message, subscription, reasons }: NearMiss): string {
  return reasons.map((reason) => sentence(reason, message, subscription)).join(' ');
}

function sentence(reason: MissReason, message: SentMessage, subscription: Subscription): string {
  const { processDefinitionId, closeDate, openDate } = subscription;
  const process = quoted(processDefinitionId);
  const waits =
    subscription.correlationKey === null
      ? `The process ${process} starts on`
      : `The instance ${closeDate === null ? 'waits' : 'waited'} for`;
  const keys = `${waits} the key ${quoted(subscription.correlationKey ?? '')}, but the message has`;
  const otherKey = `${keys} ${quoted(message.correlationKey)}`;
  const names = `${waits} ${quoted(subscription.messageName)}, but the message is named ${quoted(message.messageName)}.`;
  switch (reason) {
    case 'KEY_CASE':
      return `${otherKey}: upper and lower case differ.`;
    case 'KEY_WHITESPACE':
      return `${otherKey}: whitespace or invisible characters differ.`;
    case 'KEY_QUOTES':
      return `${otherKey}: the quotes are part of the key.`;
    case 'KEY_NUMBER':
      return `${otherKey}: keys are compared as text, not as numbers.`;
    case 'OTHER_KEY':
      return `${otherKey}.`;
    case 'NO_KEY':
      return `${keys} no correlation key.`;
    case 'SIMILAR_NAME':
    case 'OTHER_NAME':
      return names;
    case 'OTHER_TENANT':
      return `The message was sent to the tenant ${quoted(message.tenantId)}, but the process belongs to ${quoted(subscription.tenantId)}.`;
    case 'DUPLICATE_ID':
      return 'The message was rejected, because an earlier one with the same message id was still buffered.';
    case 'EXPIRED_BEFORE':
      return message.expiryDate === message.publishDate
        ? `The message came ${gap(message.publishDate, openDate)} before the instance began to wait, and had no time to live.`
        : `The message expired ${gap(message.expiryDate, openDate)} before the instance began to wait. It needs a longer time to live.`;
    case 'EXPIRED_SUSPENDED':
      return 'The message expired while the instance was suspended. Send it again once the instance is resumed.';
    case 'SENT_AFTER':
      return `The message came ${gap(closeDate ?? '', message.publishDate)} after the instance had stopped waiting at ${quoted(subscription.elementId)}.`;
    case 'TAKEN': {
      const taker = message.receivers.find((each) => each.processDefinitionId === processDefinitionId);
      const isOwn = taker?.processInstanceKey === subscription.processInstanceKey;
      const who = isOwn ? 'This instance has already' : `The instance ${taker?.processInstanceKey ?? ''} has`;
      return `${who} received the message, and a process receives each message only once.`;
    }
    case 'OTHER_BUSINESS_ID': {
      const own = subscription.businessId === undefined ? 'none' : quoted(subscription.businessId);
      return `The message has the business id ${quoted(message.businessId ?? '')}, but the instance had ${own} when it began to wait.`;
    }
    case 'START_LOCKED': {
      const same = message.businessId === undefined ? 'correlation key' : 'correlation key or business id';
      return `The message did not start the process ${process}, because an instance with the same ${same} was still active.`;
    }
    case 'START_DEPLOYED_LATER':
      return `The current version of ${process} was deployed after the message, and start events do not take earlier messages.`;
    default:
      return `The server gives this reason: ${formatUnknownKind(reason)}.`;
  }
}

/** Puts a text in quotes and escapes its invisible characters. */
export function quoted(text: string): string {
  const escaped = (character: string) => `\\u{${(character.codePointAt(0) ?? 0).toString(16)}}`;
  return `'${text.replace(/[^\S ]|\p{C}/gu, (each) => ({ '\n': '\\n', '\r': '\\r', '\t': '\\t' })[each] ?? escaped(each))}'`;
}

const UNITS = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
  ['s', 1_000],
] as const;

function gap(from: string, to: string): string {
  const ms = Date.parse(to) - Date.parse(from);
  const [unit, unitMs] = UNITS.find(([, size]) => ms >= 2 * size) ?? ['ms', 1];
  return ms === 0 ? 'just' : `${Math.round(ms / unitMs)} ${unit}`;
}
