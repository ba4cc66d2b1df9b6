/**
 * Receives e-mail by IMAP (spec 34 §4.6, ADR 160).
 *
 * Invariant: an e-mail is marked, moved or deleted only after the engine has accepted it. Its message has an id, so the engine
 * accepts it only once, even if a crash repeats it or several processes read the same folder.
 */
import { createHash } from 'node:crypto';
import { setTimeout as pause } from 'node:timers/promises';
import { GatewayError } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorInputError } from '../../errors.js';
import { ACTIVATION_CONDITION_NOT_MET } from '../../inbound-connector.js';
import { input, type InputValues } from '../../input.js';
import { DEFAULT_EMAIL_INTERVAL_MS, EMAIL_START_TTL_MS } from '../../limits.js';
import {
  MAIL_CREDENTIALS,
  type MailLogin,
  readMailAuthentication,
  withMailLogin,
} from '../../outbound/mail-authentication.js';
import { INVALID_ELEMENT } from '../event-reader.js';
import type { ListenerContext, ListeningConnector } from '../listener-context.js';
import { eventOfEmail, storeAttachments } from './email-event.js';
import { type Handling, type MailAccount, MailFolder } from './mail-folder.js';

const INPUTS = {
  authentication: readMailAuthentication,
  data: input.object({
    imapConfig: input.object({
      imapHost: input.text,
      imapPort: input.optional(input.number),
      imapCryptographicProtocol: input.optional(input.choice('TLS', 'SSL', 'NONE'), 'TLS'),
    }),
    folderToListen: input.optional(input.text, 'INBOX'),
    pollingConfigDiscriminator: input.optional(
      input.choice('unseenPollingConfig', 'allPollingConfig'),
      'unseenPollingConfig',
    ),
    pollingConfig: input.object({
      handlingStrategy: input.optional(input.choice('READ', 'DELETE', 'MOVE'), 'READ'),
      targetFolder: input.optional(input.text),
    }),
  }),
};

type Inputs = InputValues<typeof INPUTS>;

const PLAIN_PORT = 143;
const TLS_PORT = 993;

export const EMAIL_LISTENER: ListeningConnector = {
  inputs: INPUTS,
  credentials: MAIL_CREDENTIALS,
  async listen(_inputs, context) {
    const { properties, signal } = context;
    const reader = new FolderReader(properties.inputs(INPUTS), context);
    const intervalMs = properties.durationMs('data.pollingWaitTime') ?? DEFAULT_EMAIL_INTERVAL_MS;
    if (intervalMs === 0) throw new ConnectorInputError('Expected data.pollingWaitTime to be longer than 0.');
    while (!signal.aborted) {
      await reader.readNewEmails();
      await pause(intervalMs, undefined, { signal }).catch(() => undefined);
    }
  },
};

class FolderReader {
  readonly #handling: Handling;
  /**
   * The e-mails that stay in the folder because no element accepts them, each with the newest process version that has rejected
   * it.
   */
  #skipped = new Map<string, number>();

  constructor(
    private readonly inputs: Inputs,
    private readonly context: ListenerContext,
  ) {
    this.#handling = handlingOf(inputs);
  }

  /**
   * Reads and publishes new e-mails. It connects anew for each round, so that no idle connection is lost, and a changed password
   * takes effect.
   */
  async readNewEmails(): Promise<void> {
    const { context } = this;
    const { network, signal } = context;
    if (context.elements().some(({ kind }) => kind === 'noneStart')) {
      throw new ConnectorInputError(
        'Receiving e-mail needs a message start event, because a none start event could start two instances after a crash.',
      );
    }
    const { data } = this.inputs;
    const inputs = context.properties.inputs(INPUTS);
    const folder = await withMailLogin(inputs.authentication, context, (login) =>
      MailFolder.open(accountOf(inputs, login), data.folderToListen.trim(), network, signal),
    );
    try {
      const uids = await folder.uids(data.pollingConfigDiscriminator === 'unseenPollingConfig');
      context.reportProblem(undefined);
      const skipped = new Map<string, number>();
      for (const uid of uids) {
        if (signal.aborted) return;
        const messageId = `email-${createHash('sha256').update(`${folder.identity}${uid}`).digest('base64url')}`;
        const { version } = context.elements()[0].definition;
        if (this.#skipped.get(messageId) === version || !(await this.#publish(folder, uid, messageId)))
          skipped.set(messageId, version);
      }
      this.#skipped = skipped;
    } finally {
      await folder.close();
    }
  }

  /** Publishes one e-mail. Returns false if no element will ever accept it, so that it does not block later e-mails. */
  async #publish(folder: MailFolder, uid: number, messageId: string): Promise<boolean> {
    const { context } = this;
    let isRead = false;
    try {
      const email = await folder.read(uid);
      if (email === undefined) return true;
      const { event, attachments } = await eventOfEmail(email);
      const identity = [context.tenantId, context.processDefinitionId, messageId];
      isRead = true;
      await context.correlateWith(event, {
        repetition: { messageId, timeToLiveOfStartMs: EMAIL_START_TTL_MS },
        storeDocuments: async () => ({
          ...event,
          attachments: await storeAttachments(attachments, identity, context.documents),
        }),
      });
    } catch (error) {
      if (!isRead) context.history.failed(error);
      // INVALID_ARGUMENT means that an attachment or the message is too large for the gateway, so a retry would fail again.
      const isLasting =
        error instanceof ConnectorInputError ||
        (error instanceof GatewayError && error.code === 'INVALID_ARGUMENT');
      if (!isLasting) throw error;
      const isRoutine = error.code === ACTIVATION_CONDITION_NOT_MET || error.code === INVALID_ELEMENT;
      context.log[isRoutine ? 'debug' : 'warn'](
        `The e-mail with the UID ${uid} stays in its folder. ${messageOf(error)}`,
      );
      return false;
    }
    await folder.settle(uid, this.#handling);
    return true;
  }
}

function accountOf({ data: { imapConfig } }: Inputs, login: MailLogin): MailAccount {
  const { imapHost, imapPort, imapCryptographicProtocol: protocol } = imapConfig;
  const port = imapPort ?? (protocol === 'NONE' ? PLAIN_PORT : TLS_PORT);
  // The setting `TLS` means STARTTLS only on the unencrypted IMAP port. On other ports it means implicit TLS, because the element
  // template's default is `TLS` with port 993.
  const encrypted = protocol === 'TLS' && port === PLAIN_PORT ? 'STARTTLS' : 'TLS';
  return {
    host: imapHost.trim(),
    port,
    encryption: protocol === 'NONE' ? 'NONE' : encrypted,
    login,
  };
}

/**
 * Returns what to do with an e-mail after it has been processed. It throws if the settings would make every poll find the same
 * e-mail again.
 */
function handlingOf({ data }: Inputs): Handling {
  const { handlingStrategy: strategy, targetFolder = '' } = data.pollingConfig;
  if (strategy === 'READ' && data.pollingConfigDiscriminator === 'allPollingConfig')
    throw new ConnectorInputError('Expected the handlingStrategy for all e-mails to be DELETE or MOVE.');
  if (strategy !== 'MOVE') return { strategy };
  const target = targetFolder.trim();
  const normal = (name: string): string => name.trim().replaceAll('.', '/').toLowerCase();
  if (target === '' || normal(target) === normal(data.folderToListen))
    throw new ConnectorInputError(
      'Expected data.pollingConfig.targetFolder to name another folder than the one that is read.',
    );
  return { strategy, target };
}
