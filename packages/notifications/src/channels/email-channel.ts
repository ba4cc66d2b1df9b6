/** Sends each recipient an e-mail of their own, in plain text. */
import { createHash } from 'node:crypto';
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { EmailChannelSettings } from '../settings.js';
import type { Channel, Message } from './channel.js';
import { MailTokens } from './mail-tokens.js';
import { oneLine } from './notice.js';
import { probeServer, sendMail } from './smtp.js';

/** Headers that suppress out-of-office replies: the one of RFC 3834 §5, and the one that Exchange reads instead. */
const AUTOMATIC = { 'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'All' };

const HIDDEN = '(hidden)';

export function emailChannel({ server, from }: EmailChannelSettings, runtime: Runtime): Channel {
  const domain = from.address.slice(from.address.lastIndexOf('@') + 1);
  const tokens = server.oauth && new MailTokens(server.oauth, runtime);
  return {
    needsRecipients: true,
    probe: (signal) => probeServer(from, server, tokens, signal),
    messagesOf({ id, headline: subject, emailLines, link }, { mailboxes, areMasked }) {
      const text = [...emailLines, '', `${link.label}:`, link.url, ''].join('\n');
      return mailboxes.map(({ name, address }) => {
        const recipientHash = createHash('sha256').update(address).digest('hex').slice(0, 12);
        const mail = {
          messageId: `<${id}.${recipientHash}@${domain}>`,
          from,
          to: { name: oneLine(name), address },
          subject,
          text,
          headers: AUTOMATIC,
        };
        const message: Message = {
          recipient: address,
          send: (signal) => sendMail(mail, server, tokens, signal),
        };
        return areMasked === true ? withHiddenAddress(message) : message;
      });
    },
  };
}

/**
 * Wraps a message so that all e-mail addresses are removed from the server's replies, which may quote the recipient in another
 * spelling.
 */
function withHiddenAddress({ recipient, send }: Message): Message {
  const hide = (reply: string) => reply.replace(/[^\s<>]+/g, (word) => (word.includes('@') ? HIDDEN : word));
  return {
    recipient,
    loggedAs: HIDDEN,
    send: (signal) =>
      send(signal).then(
        (outcome) => (outcome.kind === 'sent' ? outcome : { ...outcome, reason: hide(outcome.reason) }),
        (error: unknown) => Promise.reject(new Error(hide(messageOf(error)))),
      ),
  };
}
