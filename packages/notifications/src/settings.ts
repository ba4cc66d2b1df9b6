/** The checked settings of notifications. They are plain data, because exporters run on other threads. */
import type { ProblemKind } from '@grevy/protocol';

export type NotificationKind = 'new' | 'assigned' | 'overdue';

export type NotificationLanguage = 'en' | 'de';

export interface Mailbox {
  /** The person's name, or an empty string if it is unknown. */
  readonly name: string;
  readonly address: string;
}

export interface MailServer {
  readonly host: string;
  readonly port: number;
  /**
   * With `implicit`, TLS starts with the first byte. With `required`, STARTTLS must succeed with a trusted certificate, and with
   * `opportunistic` it need not.
   */
  readonly tls: 'implicit' | 'required' | 'opportunistic';
  readonly credentials: { readonly username: string; readonly password: string } | undefined;
  readonly ehloName?: string | undefined;
  /** OAuth settings, which replace `credentials`. */
  readonly oauth?: MailOAuth | undefined;
}

export interface MailOAuth {
  /** The mailbox that signs in. */
  readonly username: string;
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: string | undefined;
  /** The refresh token, or undefined to use the client credentials grant. */
  readonly refreshToken: string | undefined;
  readonly scope: string | undefined;
}

export interface EmailChannelSettings {
  readonly kind: 'email';
  readonly server: MailServer;
  readonly from: Mailbox;
}

export type WebhookFormat = 'json' | 'slack' | 'teams' | 'google-chat' | 'mattermost';

export interface WebhookChannelSettings {
  readonly kind: 'webhook';
  readonly url: string;
  /** The format of the request's body. The default is `json`. */
  readonly format?: WebhookFormat;
  /** The signing secret. If it is empty, requests are not signed. */
  readonly secret: string;
  /** The value of the `authorization` header. If it is empty, the header is omitted. */
  readonly authorization: string;
}

export type ChannelSettings = EmailChannelSettings | WebhookChannelSettings;

export interface MessageSettings {
  readonly language: NotificationLanguage;
  /** The public URL of the task list, without a slash at its end. */
  readonly tasklistUrl: string;
}

/** The arguments of the exporter of one channel. */
export interface NotificationExporterArguments extends MessageSettings {
  readonly events: readonly NotificationKind[];
  readonly channel: ChannelSettings;
  /** The name under which the server offers its user task queries to the exporter (see `serveSource`). */
  readonly taskSourceName: string;
}

export type AlertKind = ProblemKind;

export interface AlertTiming {
  readonly checkIntervalMs: number;
  readonly unservedAfterMs: number;
  readonly clearAfterMs: number;
}

export interface AlertRecipient {
  /** The tenant whose alerts the recipient gets, or undefined for all tenants. */
  readonly tenantId: string | undefined;
  readonly address: string;
}

export interface AlertSettings extends AlertTiming {
  readonly kindsByChannel: Readonly<Record<ChannelSettings['kind'], readonly AlertKind[]>>;
  readonly recipients: readonly AlertRecipient[];
  /** The public URL of the monitor, without a slash at its end. */
  readonly monitorUrl: string;
}

/** The arguments of the exporter of the alerts of one channel. */
export interface AlertExporterArguments extends Omit<AlertSettings, 'kindsByChannel'> {
  readonly kinds: readonly AlertKind[];
  readonly channel: ChannelSettings;
  readonly language: NotificationLanguage;
  /** The name under which the server offers its queries to the alert exporter (see `serveSource`). */
  readonly sourceName: string;
}
