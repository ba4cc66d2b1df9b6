/**
 * Decides from an SMTP reply (RFC 5321 §4.2) and its enhanced status code (RFC 3463) whether a single e-mail or the whole channel
 * has failed.
 */
import type { SendOutcome } from './channel.js';

/**
 * Matches the replies that concern the whole channel: a shutdown, required authentication, a bad sender, Exchange's "send as"
 * error, or Gmail's quota.
 */
const CHANNEL_REPLY = /^(421|53\d)|^\d+[ -]\d\.(1\.[78]|2\.252|7\.60|4\.5)\b/;
/**
 * Matches replies that blame the sender's account. Servers report such problems with the same statuses and words as for a
 * recipient.
 */
const SENDER_WORDS = /sender|sending|submission|\bfrom\b|authenticat|client host/i;

/**
 * Matches the statuses that concern one recipient: a bad, moved or non-ASCII address, a domain without mail, or a disabled or
 * full mailbox.
 */
const RECIPIENT_STATUS = /^(1\.([1-46]|10)|2\.[12]|6\.7)$/;
const RECIPIENT_WORDS =
  /(no such|unknown|invalid) (user|recipient|mailbox)|(user|recipient|mailbox) (is )?(unknown|not found|does not exist|unavailable|full)|unroute?able address/i;
/**
 * Matches the statuses that affect only one e-mail when they come in reply to the DATA command: a bad address or an excessive
 * size. A disabled or full mailbox is not included. In that reply it may mean the sender's mailbox, which affects all e-mails.
 */
const MESSAGE_STATUS = /^(1\.([1-3]|10)|2\.3|3\.4)$/;
const MESSAGE_WORDS = /message (is )?too (big|large)|message size|gr[ae]ylist/i;

/** Returns the message's outcome for an SMTP error, or undefined if the whole channel has failed. */
export function outcomeOfReply(error: unknown): Exclude<SendOutcome['kind'], 'sent'> | undefined {
  if (!(error instanceof Error && 'command' in error && 'responseCode' in error && 'response' in error))
    return undefined;
  const { command, responseCode } = error;
  // Addresses are removed from the reply, because they could contain any of the words that are matched below.
  const reply = String(error.response)
    .split(/\s+/)
    .filter((word) => !word.includes('@'))
    .join(' ');
  if ((command !== 'RCPT TO' && command !== 'DATA') || CHANNEL_REPLY.test(reply)) return undefined;
  const status = /^\d+[ -]\d\.(\d+\.\d+)/.exec(reply)?.[1] ?? '';
  const concernsOne =
    MESSAGE_STATUS.test(status) ||
    MESSAGE_WORDS.test(reply) ||
    (command === 'RCPT TO' && (RECIPIENT_STATUS.test(status) || RECIPIENT_WORDS.test(reply)));
  if (!concernsOne || SENDER_WORDS.test(reply)) return 'failed';
  return Number(responseCode) >= 500 ? 'rejected' : 'deferred';
}
