/** The e-mail connector: sends one message by SMTP (spec 34 §7). */
import {
  createTransport,
  type SendMailOptions,
  type SMTPSentMessageInfo,
  type SMTPTransportOptions,
} from 'nodemailer';
import { messageOf } from '@grevy/protocol/message-of';
import { defaultEhloName } from '@grevy/runtime/ehlo-name';
import { closedSignalOf } from '@grevy/runtime/outgoing/closed-signal';
import { type Connector, type ConnectorContext, defineConnector } from '../connector.js';
import { ConnectorError, ConnectorInputError } from '../errors.js';
import { type Input, input, invalidInput } from '../input.js';
import { SMTP_TIMEOUT_MS } from '../limits.js';
import { type Endpoint, formatEndpoint } from '@grevy/runtime/outgoing/host-pattern';
import { composeMessage, messageInput } from './email-message.js';
import {
  MAIL_AUTHENTICATION_TYPES,
  MAIL_CREDENTIALS,
  type MailAuthentication,
  type MailLogin,
  readMailAuthentication,
  withMailLogin,
} from './mail-authentication.js';

/** The options for each kind of encryption. The template says `TLS` for STARTTLS, and `SSL` for TLS from the first byte. */
const ENCRYPTIONS = {
  NONE: { defaultPort: 25, options: { secure: false, ignoreTLS: true } },
  TLS: { defaultPort: 587, options: { secure: false, requireTLS: true } },
  STARTTLS: { defaultPort: 587, options: { secure: false, requireTLS: true } },
  SSL: { defaultPort: 465, options: { secure: true } },
} as const;

interface MailServer extends Endpoint {
  readonly encryption: keyof typeof ENCRYPTIONS;
  readonly ehloName: string;
}

const protocol: Input<'smtp'> = (value, path) => {
  const name = input.optional(input.choice('smtp', 'imap', 'pop3'), 'smtp')(value, path);
  if (name === 'smtp') return name;
  throw new ConnectorInputError(
    `${name.toUpperCase()} is not supported. The e-mail connector only sends messages, by SMTP.`,
  );
};

const credentials: Input<MailAuthentication | undefined> = (value, path) => {
  const { type, username } = input.object({
    type: input.optional(input.choice(...MAIL_AUTHENTICATION_TYPES, 'noAuth', 'none')),
    username: input.optional(input.text),
  })(value, path);
  const isAnonymous = type === undefined ? username === undefined : !MAIL_AUTHENTICATION_TYPES.includes(type);
  return isAnonymous ? undefined : readMailAuthentication(value, path);
};

const port: Input<number> = (value, path) => {
  const number = input.number(value, path);
  if (!Number.isInteger(number) || number < 1 || number > 65_535) throw invalidInput(path, 'a port', value);
  return number;
};

export const emailConnector = (ehloName?: string): Connector =>
  defineConnector({
    type: 'io.camunda:email:1',
    inputs: {
      protocol,
      authentication: credentials,
      data: input.object({
        smtpActionDiscriminator: input.optional(input.choice('sendEmailSmtp')),
        smtpConfig: input.object({
          smtpHost: input.text,
          smtpPort: input.optional(port),
          smtpCryptographicProtocol: input.optional(input.choice('NONE', 'TLS', 'STARTTLS', 'SSL'), 'TLS'),
        }),
        smtpAction: messageInput,
      }),
    },
    credentials: MAIL_CREDENTIALS,
    async execute({ authentication, data: { smtpConfig, smtpAction } }, context) {
      const { smtpHost, smtpPort, smtpCryptographicProtocol: encryption } = smtpConfig;
      const server = {
        host: smtpHost.trim(),
        port: smtpPort ?? ENCRYPTIONS[encryption].defaultPort,
        encryption,
        ehloName: ehloName ?? defaultEhloName(smtpAction.from.address),
      };
      const message = await composeMessage(smtpAction, context.documents);
      const sendAs = (login?: MailLogin) => send(message, server, login, context);
      const sending = authentication ? withMailLogin(authentication, context, sendAs) : sendAs();
      const { messageId, accepted, rejected } = await sending.catch((error: unknown) => {
        throw failureOf(error, server);
      });
      if (rejected.length > 0) {
        throw new ConnectorError(
          `The mail server rejected the recipients ${rejected.join(', ')}. It accepted the message for ${accepted.join(', ')}, who would get it again with a retry.`,
          { code: 'RECIPIENTS_REJECTED', variables: { accepted, rejected, messageId }, retries: 0 },
        );
      }
      return { subject: smtpAction.subject, sent: true, messageId };
    },
  });

/** Sends a message. The library gets a connected socket, so it neither resolves the host nor chooses an address. */
async function send(
  message: SendMailOptions,
  { encryption, ehloName, ...endpoint }: MailServer,
  auth: MailLogin | undefined,
  { network, signal }: ConnectorContext,
): Promise<SMTPSentMessageInfo> {
  const connection = await network.connect(endpoint);
  const abort = (): void => void connection.destroy();
  // This listener handles errors until the mail library has added its own. Later errors are reported by `sendMail`.
  connection.on('error', abort);
  signal.addEventListener('abort', abort);
  const options: SMTPTransportOptions = {
    ...endpoint,
    name: ehloName,
    ...ENCRYPTIONS[encryption].options,
    ...(auth && { auth }),
    connection,
    socketTimeout: SMTP_TIMEOUT_MS,
    disableFileAccess: true,
    disableUrlAccess: true,
  };
  try {
    return await createTransport(options).sendMail({ ...message, signal: closedSignalOf(connection) });
  } finally {
    signal.removeEventListener('abort', abort);
    connection.destroySoon();
  }
}

/** Converts a failure to a connector error. Its code is the server's reply code, or `408`, as for HTTP, if there was no reply. */
function failureOf(error: unknown, server: MailServer): ConnectorError {
  if (error instanceof ConnectorError) return error;
  const reply = error instanceof Error && 'responseCode' in error ? error.responseCode : undefined;
  return new ConnectorError(
    `The e-mail could not be sent through ${formatEndpoint(server)} (encryption: ${server.encryption}): ${messageOf(error)}`,
    { code: typeof reply === 'number' ? String(reply) : '408', cause: error },
  );
}
