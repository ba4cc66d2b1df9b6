/** The checked settings of notifications. They are plain data, because exporters run on other threads. */
import type { ProblemKind } from '@grevy/protocol';

export type NotificationKind = 'new' | 'assigned' | 'overdue';

export type NotificationLanguage = 'en' | 'de';

export interface Mailbox {
  /** Empty if the name is unknown. */
  readonly name: string;
  readonly address: string;
}

export interface MailServer {
  readonly host: string;
  readonly port: number;
  /** `implicit`: TLS from the first byte. The others say whether STARTTLS must succeed, with a trusted certificate. */
  readonly tls: 'implicit' | 'required' | 'opportunistic';
  readonly credentials: { readonly username: string; readonly password: string } | undefined;
  readonly ehloName?: string | undefined;
  /** Takes the place of `credentials`. */
  readonly oauth?: MailOAuth | undefined;
}

export interface MailOAuth {
  /** The mailbox that signs in. */
  readonly username: string;
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: string | undefined;
  /** Undefined for the grant of client credentials. */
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
  /** `json` by default. */
  readonly format?: WebhookFormat;
  /** Empty for requests without a signature. */
  readonly secret: string;
  /** Empty for requests without that header. */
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
  /** The name that the server has passed to `serveSource`. */
  readonly taskSourceName: string;
}

export type AlertKind = ProblemKind;

export interface AlertTiming {
  readonly checkIntervalMs: number;
  readonly unservedAfterMs: number;
  readonly clearAfterMs: number;
}

export interface AlertRecipient {
  /** Undefined for a recipient of the alerts of all tenants. */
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
  /** The name that the server has passed to `serveSource`. */
  readonly sourceName: string;
}
