/** A way to send notifications. */
import type { Mailbox } from '../settings.js';
import type { Notice } from './notice.js';

export type SendOutcome =
  | { readonly kind: 'sent' }
  /** Both concern this message alone, so other messages do not wait for it. Only a deferred one is retried. */
  | { readonly kind: 'rejected' | 'deferred'; readonly reason: string }
  /** The reply may concern this message or the channel. The message is deferred, and a series of these blocks the exporter. */
  | { readonly kind: 'failed'; readonly reason: string };

export interface Message {
  /** Tells the messages of one notification apart. It is stored and logged. */
  readonly recipient: string;
  /** Replaces a masked recipient in the log. */
  readonly loggedAs?: string;
  /** @throws when the channel is down or wrongly set up, so that other messages would fail too */
  readonly send: (signal: AbortSignal) => Promise<SendOutcome>;
}

export interface Addressees {
  /** Whether a recipient comes from a masked variable, so that the log must not have the addresses. */
  readonly areMasked?: boolean;
  /** Each address once. */
  readonly mailboxes: readonly Mailbox[];
}

export interface Channel {
  readonly needsRecipients: boolean;
  messagesOf(notice: Notice, addressees: Addressees): readonly Message[];
  /** Rejects while the channel is down. A webhook has no such check, because any request may have an effect there. */
  readonly probe?: (signal: AbortSignal) => Promise<void>;
}
