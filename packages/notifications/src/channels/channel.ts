/** The interface of a channel that sends notifications. */
import type { Mailbox } from '../settings.js';
import type { Notice } from './notice.js';

export type SendOutcome =
  | { readonly kind: 'sent' }
  /**
   * The outcomes `rejected` and `deferred` concern only this message, so other messages do not wait for it. Only a deferred
   * message is retried.
   */
  | { readonly kind: 'rejected' | 'deferred'; readonly reason: string }
  /**
   * `failed` means that the cause is unclear: it may be this message or the whole channel. The message is retried later, and
   * repeated failures block the exporter.
   */
  | { readonly kind: 'failed'; readonly reason: string };

export interface Message {
  /**
   * The recipient, which distinguishes this message from the other messages of the same notification. The value is stored and
   * logged.
   */
  readonly recipient: string;
  /** The text that is logged instead of `recipient`, if the recipient comes from a masked variable. */
  readonly loggedAs?: string;
  /**
   * Sends the message.
   * @throws if the channel is down or misconfigured, so that other messages would fail too
   */
  readonly send: (signal: AbortSignal) => Promise<SendOutcome>;
}

export interface Addressees {
  /** Whether a recipient comes from a masked variable, so that the log must not have the addresses. */
  readonly areMasked?: boolean;
  /** The recipients' mailboxes, without duplicates. */
  readonly mailboxes: readonly Mailbox[];
}

export interface Channel {
  readonly needsRecipients: boolean;
  messagesOf(notice: Notice, addressees: Addressees): readonly Message[];
  /** Checks the channel, and rejects if it is down. A webhook has no probe, because any request to it may have an effect. */
  readonly probe?: (signal: AbortSignal) => Promise<void>;
}
