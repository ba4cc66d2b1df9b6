/** Whether the server sends notifications and alerts, and through which channels. No error repeats a URL: it may hold a secret. */
import { type Configuration, ConfigurationError, sectionsOf, SETTINGS } from '@grevy/configuration';
import type {
  AlertRecipient,
  AlertSettings,
  ChannelSettings,
  Mailbox,
  MailOAuth,
  MailServer,
} from '@grevy/notifications';
import { isEhloName } from '@grevy/runtime/ehlo-name';
import { isLoopback } from '../loopback.js';
import { isEmailAddress } from '../notifications/email-address.js';
import type { ConfiguredAddresses, NotificationSettings } from '../notifications/notification-settings.js';
import { publicAddressOptions } from './public-address-options.js';
import { maskedVariablesOf } from './mask-options.js';

const SERVER_ADDRESS = 'grevy.monitor.signIn.serverAddress';
const ALERT_RECIPIENTS = 'grevy.notifications.email.alertRecipients';
const OAUTH = 'grevy.notifications.email.oauth';

type OAuthClient = Omit<MailOAuth, 'username'>;

/** The ports of message submission (RFC 8314 §7.3, RFC 6409 §3.1). */
const DEFAULT_PORTS: Readonly<Record<string, number>> = { 'smtp:': 587, 'smtps:': 465 };

/**
 * Returns the notification settings, or undefined unless the URL of a channel is set.
 * @throws ConfigurationError if they are invalid
 */
export function notificationOptions(configuration: Configuration): NotificationSettings | undefined {
  const channels = [...emailChannel(configuration), ...webhookChannel(configuration)];
  const alerts = alertOptions(configuration, channels);
  if (channels.length === 0) return undefined;
  if (!configuration.value(SETTINGS['grevy.readModel.enabled']))
    throw new ConfigurationError([
      'Notifications need the read model, but grevy.readModel.enabled is false.',
    ]);
  return {
    channels,
    alerts,
    ...sectionsOf(configuration).notifications,
    tasklistUrl: `${publicUrl(configuration)}/tasklist`,
    userAddresses: configuredAddresses(configuration, 'grevy.notifications.email.userAddresses'),
    groupAddresses: configuredAddresses(configuration, 'grevy.notifications.email.groupAddresses'),
    maskedVariables: maskedVariablesOf(configuration),
  };
}

/** Reads the alert settings. It rejects settings that could never send an alert, because silence would be mistaken for health. */
function alertOptions(
  configuration: Configuration,
  channels: readonly ChannelSettings[],
): AlertSettings | undefined {
  const kindsOf = (
    channel: ChannelSettings['kind'],
    setting: `grevy.notifications.${typeof channel}.alerts`,
  ) => {
    const kinds = [...new Set(configuration.value(SETTINGS[setting]))];
    if (kinds.length === 0 || channels.some(({ kind }) => kind === channel)) return kinds;
    throw problem(setting, `it needs grevy.notifications.${channel}.url`);
  };
  const email = kindsOf('email', 'grevy.notifications.email.alerts');
  const webhook = kindsOf('webhook', 'grevy.notifications.webhook.alerts');
  const recipients = configuration.value(SETTINGS[ALERT_RECIPIENTS]).map(alertRecipient);
  if ((email.length === 0) !== (recipients.length === 0))
    throw problem(ALERT_RECIPIENTS, 'set both this and grevy.notifications.email.alerts, or neither');
  if (email.length + webhook.length === 0) return undefined;
  return {
    kindsByChannel: { email, webhook },
    recipients,
    monitorUrl: `${publicUrl(configuration)}/operate`,
    checkIntervalMs: configuration.value(SETTINGS['grevy.notifications.alerts.checkInterval']),
    unservedAfterMs: configuration.value(SETTINGS['grevy.notifications.alerts.unservedAfter']),
    clearAfterMs: configuration.value(SETTINGS['grevy.notifications.alerts.clearAfter']),
  };
}

/**
 * Parses an alert recipient of the form `address` or `tenantId=address`. The address must not contain `=`. If it could, an entry
 * with a malformed tenant ID would pass as a plain address, and would get the alerts of all tenants.
 */
function alertRecipient(entry: string): AlertRecipient {
  const [, tenantId, address = ''] = /^(?:([\w.-]+|<default>)\s*=\s*)?([^=]*)$/.exec(entry) ?? [];
  if (isEmailAddress(address)) return { tenantId, address };
  throw problem(
    ALERT_RECIPIENTS,
    `expected entries such as ops@example.com or tenantId=ops@example.com, but found '${entry}'`,
  );
}

function publicUrl(configuration: Configuration): string {
  const { serverAddress, contextPath = '' } = publicAddressOptions(configuration);
  const url = serverAddress === undefined ? undefined : new URL(serverAddress);
  if (url === undefined || ['0.0.0.0', '[::]'].includes(url.hostname)) {
    throw new ConfigurationError([
      `Notifications have links. Set ${SERVER_ADDRESS} to the URL at which people reach this server, such as https://grevy.example.com.`,
    ]);
  }
  return url.origin + (url.pathname.replace(/\/+$/, '') || contextPath);
}

function emailChannel(configuration: Configuration): readonly ChannelSettings[] {
  const url = configuration.value(SETTINGS['grevy.notifications.email.url']);
  if (url === undefined) return [];
  const from = configuration.value(SETTINGS['grevy.notifications.email.from']);
  const ehloName = configuration.value(SETTINGS['grevy.notifications.email.ehloName']);
  if (ehloName !== undefined && !isEhloName(ehloName))
    throw problem('grevy.notifications.email.ehloName', 'expected a host name such as grevy.example.com');
  const server = { ...mailServer(url, oauthClient(configuration)), ehloName };
  return [{ kind: 'email', server, from: sender(from ?? '') }];
}

function oauthClient(configuration: Configuration): OAuthClient | undefined {
  const names = ['tokenUrl', 'clientId', 'clientSecret', 'refreshToken', 'scope'] as const;
  const values = names.map((name) => configuration.value(SETTINGS[`${OAUTH}.${name}`]));
  if (values.every((value) => value === undefined)) return undefined;
  const [tokenUrl = '', clientId, clientSecret, refreshToken, scope] = values;
  const url = parseUrl(tokenUrl);
  if (url?.protocol !== 'https:' && !(url?.protocol === 'http:' && isLoopback(hostOf(url))))
    throw problem(`${OAUTH}.tokenUrl`, 'expected the URL of a token endpoint that begins with https://');
  if (clientId === undefined) throw problem(`${OAUTH}.clientId`, 'expected the ID of the OAuth client');
  if ((clientSecret ?? refreshToken) === undefined)
    throw problem(`${OAUTH}.clientSecret`, 'expected the secret of the OAuth client, or a refreshToken');
  return { tokenUrl, clientId, clientSecret, refreshToken, scope };
}

function mailServer(text: string, client: OAuthClient | undefined): MailServer {
  const url = parseUrl(text);
  const defaultPort = url && DEFAULT_PORTS[url.protocol];
  if (
    url === undefined ||
    defaultPort === undefined ||
    url.hostname === '' ||
    !['', '/'].includes(url.pathname + url.search + url.hash) ||
    (client === undefined && (url.username === '') !== (url.password === ''))
  ) {
    throw problem(
      'grevy.notifications.email.url',
      'expected smtp://host:587, smtp://user:password@host:587 or the same with smtps, and nothing after the port. Percent-encode characters such as / ? # % in the password',
    );
  }
  const [username, password] = [decodeURIComponent(url.username), decodeURIComponent(url.password)];
  if (client !== undefined && (username === '' || password !== '')) {
    throw problem(
      'grevy.notifications.email.url',
      'with OAuth, expected a user and no password, as in smtp://tasks%40example.com@host:587',
    );
  }
  const host = hostOf(url);
  const startTls = username === '' || isLoopback(host) ? 'opportunistic' : 'required';
  return {
    host,
    port: url.port === '' ? defaultPort : Number(url.port),
    tls: url.protocol === 'smtps:' ? 'implicit' : startTls,
    credentials: password === '' ? undefined : { username, password },
    oauth: client && { ...client, username },
  };
}

function hostOf({ hostname }: URL): string {
  return hostname.replace(/^\[|\]$/g, '').toLowerCase();
}

function sender(text: string): Mailbox {
  const [, name = '', address = text] = /^"?([^\p{Cc}]*?)"?\s*<([^<>]*)>$/u.exec(text) ?? [];
  if (isEmailAddress(address)) return { name, address };
  throw problem(
    'grevy.notifications.email.from',
    `expected a sender such as tasks@example.com or Expenses <tasks@example.com>, but found '${text}'`,
  );
}

function configuredAddresses(
  configuration: Configuration,
  setting: `grevy.notifications.email.${'user' | 'group'}Addresses`,
): ConfiguredAddresses {
  return configuration.value(SETTINGS[setting]).map((entry) => {
    // The entry is split at its last `=`, because the ID of a group from a directory service may contain equals signs.
    const [, name, address = ''] = /^(.*\S)\s*=\s*(.*)$/.exec(entry) ?? [];
    if (name !== undefined && isEmailAddress(address)) return { name, address };
    throw problem(setting, `expected entries such as sales=sales@example.com, but found '${entry}'`);
  });
}

function webhookChannel(configuration: Configuration): readonly ChannelSettings[] {
  const url = configuration.value(SETTINGS['grevy.notifications.webhook.url']);
  if (url === undefined) return [];
  if (!/^https?:$/.test(parseUrl(url)?.protocol ?? ''))
    throw problem(
      'grevy.notifications.webhook.url',
      'expected a URL such as https://chat.example.com/hooks/tasks',
    );
  const secret = configuration.value(SETTINGS['grevy.notifications.webhook.secret']) ?? '';
  const authorization = configuration.value(SETTINGS['grevy.notifications.webhook.authorization']) ?? '';
  if (/[^ -~]/.test(authorization))
    throw problem('grevy.notifications.webhook.authorization', 'expected one line of ASCII characters');
  const format = configuration.value(SETTINGS['grevy.notifications.webhook.format']);
  return [{ kind: 'webhook', url, format, secret, authorization }];
}

/** Parses a URL. Returns undefined if it is invalid, or if its credentials are not properly percent-encoded. */
function parseUrl(text: string): URL | undefined {
  try {
    const url = new URL(text);
    decodeURIComponent(`${url.username}:${url.password}`);
    return url;
  } catch {
    return undefined;
  }
}

function problem(setting: keyof typeof SETTINGS, text: string): ConfigurationError {
  return new ConfigurationError([`${setting}: ${text}.`]);
}
