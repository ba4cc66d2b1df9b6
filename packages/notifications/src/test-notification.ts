/** Sends a test notification, to check the settings of a channel. */
import { randomUUID } from 'node:crypto';
import type { Runtime } from '@grevy/protocol';
import { loadChannel } from './channels/load-channel.js';
import type { Notice } from './channels/notice.js';
import type { ChannelSettings, Mailbox, MessageSettings } from './settings.js';
import { TEXTS } from './texts.js';

/**
 * Sends one test notification through a channel, without retries.
 * @throws {Error} unless the mail server or the webhook has accepted it
 */
export async function sendTestNotification(
  settings: ChannelSettings,
  { language, tasklistUrl }: MessageSettings,
  mailboxes: readonly Mailbox[],
  runtime: Runtime,
): Promise<void> {
  const { headline, text, link } = TEXTS[language].test;
  const notice: Notice = {
    id: `test-${randomUUID()}`,
    type: 'grevy.test',
    atMs: runtime.now(),
    headline,
    emailLines: [text],
    chatLines: [text],
    link: { label: link, url: tasklistUrl },
    data: {},
  };
  const channel = await loadChannel(settings, runtime);
  for (const { send } of channel.messagesOf(notice, { mailboxes })) {
    const outcome = await send(new AbortController().signal);
    if (outcome.kind !== 'sent') throw new Error(outcome.reason);
  }
}
