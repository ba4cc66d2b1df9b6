/** The checked settings of notifications. They are plain data, because exporters run on other threads. */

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
}

export interface EmailChannelSettings {
  readonly kind: 'email';
  readonly server: MailServer;
  readonly from: Mailbox;
}

export interface WebhookChannelSettings {
  readonly kind: 'webhook';
  readonly url: string;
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
  /** The name that the server has passed to `serveTaskSource`. */
  readonly taskSourceName: string;
}
