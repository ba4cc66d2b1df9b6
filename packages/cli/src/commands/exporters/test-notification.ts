/** `grevy notifications test`: sends a notification through each channel, as a server with these settings would. */
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { isEmailAddress, sendTestNotification } from '@grevy/server/test-notification';
import { CommandFailure, UsageFailure } from '../../terminal/failure.js';
import { loadSettings } from '../server/config.js';

interface TestNotificationOptions {
  readonly config?: readonly string[];
  readonly to?: string;
}

/**
 * Sends a test notification through each configured channel.
 * @throws CommandFailure if a channel fails, after all have been tried
 */
export async function testNotification({ to, ...options }: TestNotificationOptions): Promise<void> {
  const { notifications } = loadSettings(options).server;
  if (notifications === undefined) {
    throw new UsageFailure(
      'No channel is switched on. Set grevy.notifications.email.url or grevy.notifications.webhook.url.',
    );
  }
  if (to !== undefined && !isEmailAddress(to))
    throw new UsageFailure(`--to needs one address such as ana@example.com, but got "${to}"`);
  if (to !== undefined && !notifications.channels.some(({ kind }) => kind === 'email'))
    throw new UsageFailure('--to needs the setting grevy.notifications.email.url.');
  const failures: string[] = [];
  for (const channel of notifications.channels) {
    const mailbox = channel.kind === 'email' ? { name: '', address: to ?? channel.from.address } : undefined;
    const message = mailbox ? `The e-mail to ${mailbox.address}` : 'The request to the webhook';
    try {
      await sendTestNotification(channel, notifications, mailbox ? [mailbox] : [], SYSTEM_RUNTIME);
      process.stdout.write(`${message} was accepted.\n`);
    } catch (error) {
      failures.push(`${message} has failed: ${messageOf(error)}`);
    }
  }
  if (failures.length > 0) throw new CommandFailure(failures.join('\n'));
}
