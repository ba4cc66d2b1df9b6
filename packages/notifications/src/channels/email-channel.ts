/** Sends each recipient an e-mail of their own, in plain text. */
import { createHash } from 'node:crypto';
import type { EmailChannelSettings, MessageSettings } from '../settings.js';
import { type Channel, notificationId } from './channel.js';
import { sendMail } from './smtp.js';
import { emailText, headline, oneLine } from './wording.js';

/** They keep out-of-office replies away: RFC 3834 §5, and the header that Exchange reads instead. */
const AUTOMATIC = { 'Auto-Submitted': 'auto-generated', 'X-Auto-Response-Suppress': 'All' };

export function emailChannel({ server, from }: EmailChannelSettings, settings: MessageSettings): Channel {
  const domain = from.address.slice(from.address.lastIndexOf('@') + 1);
  return {
    needsRecipients: true,
    messagesOf(event, details) {
      const subject = headline(event.kind, details, settings);
      const text = emailText(event.kind, details, settings);
      return details.recipients.mailboxes.map(({ name, address }) => {
        const recipientHash = createHash('sha256').update(address).digest('hex').slice(0, 12);
        const mail = {
          messageId: `<${notificationId(event, details)}.${recipientHash}@${domain}>`,
          from,
          to: { name: oneLine(name), address },
          subject,
          text,
          headers: AUTOMATIC,
        };
        return { recipient: address, send: (signal) => sendMail(mail, server, signal) };
      });
    },
  };
}
