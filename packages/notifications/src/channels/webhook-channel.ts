/** Posts each notification to a webhook, in the format of its receiver (spec 31 §12). */
import { HttpStatusError } from '@grevy/exporter-api';
import { isMessageFault, postMessage, receiverOf } from '@grevy/exporter-webhook/receiver';
import type { Runtime } from '@grevy/protocol';
import { SEND_TIMEOUT_MS } from '../limits.js';
import type { WebhookChannelSettings } from '../settings.js';
import type { Channel, SendOutcome } from './channel.js';
import { WEBHOOK_FORMATS } from './webhook-formats.js';

/** Matches the failure that a Microsoft Teams connector reports in the body of a 200 response, for example for its rate limit. */
const TEAMS_FAILURE = /Microsoft Teams endpoint returned HTTP error (\d{3})/;

export function webhookChannel(webhook: WebhookChannelSettings, runtime: Runtime): Channel {
  const receiver = receiverOf({ ...webhook, requestTimeoutMs: SEND_TIMEOUT_MS });
  const post = async (id: string, body: string, signal: AbortSignal): Promise<SendOutcome> => {
    try {
      const response = await postMessage(receiver, { id, body, nowMs: runtime.now() }, signal);
      const [failure, status] = TEAMS_FAILURE.exec(response) ?? [];
      if (failure !== undefined) throw new HttpStatusError(Number(status), failure, failure);
      return { kind: 'sent' };
    } catch (error) {
      if (!(error instanceof HttpStatusError)) throw error;
      // The error's own message is not used, because its advice refers to exporter arguments.
      const reason = `${receiver.url.origin} answered ${error.status}: ${error.reason}`;
      if (isMessageFault(error)) return { kind: isTooLarge(error) ? 'rejected' : 'failed', reason };
      throw new Error(reason, { cause: error });
    }
  };
  return {
    needsRecipients: false,
    messagesOf(notice) {
      const body = JSON.stringify(WEBHOOK_FORMATS[webhook.format ?? 'json'](notice));
      return [{ recipient: 'the webhook', send: (signal) => post(notice.id, body, signal) }];
    },
  };
}

/**
 * Whether the receiver has rejected the message as too large. Only that rejection is specific to one notification, because all
 * notifications have the same fields.
 */
function isTooLarge({ status, reason }: HttpStatusError): boolean {
  return status === 413 || /(text|message|msg|payload|body)[ _](is )?too[ _](long|large|big)/i.test(reason);
}
