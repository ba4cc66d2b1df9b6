/** The titles and introductions of the sections of the reference page, in their order. */
import type { Topic } from '../src/settings/topics.js';

interface TopicText {
  readonly title: string;
  /** The section's introduction in Markdown, with links that are relative to `docs/reference/`. */
  readonly introduction: string;
}

export const TOPICS = {
  addresses: {
    title: 'Addresses and ports',
    introduction: 'See also [Reverse proxies](../guides/reverse-proxy.md).',
  },
  access: {
    title: 'Authentication and authorization',
    introduction:
      'Without any of these settings, nobody has to sign in. Start with [Security](../guides/security.md).',
  },
  oidc: {
    title: 'OpenID Connect',
    introduction:
      'These settings apply with `camunda.security.authentication.method=oidc`. See [OpenID Connect](../guides/openid-connect.md).',
  },
  identityMode: {
    title: 'The authentication mode `identity`',
    introduction:
      'This is the token authentication of Zeebe 8.3. See [its guide](../guides/identity-mode.md).',
  },
  tenants: {
    title: 'Multi-tenancy',
    introduction: 'See [Multi-tenancy](../guides/security.md#multi-tenancy).',
  },
  tls: {
    title: 'TLS',
    introduction:
      'The gRPC port, the REST port and the connections within a cluster each have their own settings. See [TLS](../guides/security.md#tls).',
  },
  secrets: {
    title: 'Secrets',
    introduction:
      'These settings say where the server finds the value of a secret that a model refers to as `camunda.secrets.NAME`. See [Secrets](../guides/secrets.md).',
  },
  storage: {
    title: 'Data and disk space',
    introduction:
      'These settings say where a broker keeps its log and its state. See [Disk space](resources.md#disk-space).',
  },
  history: {
    title: 'History',
    introduction:
      'The read model is Grevy’s built-in database of the current state and the history, which searches and the web pages show. See [Retention](../guides/retention.md).',
  },
  backups: { title: 'Backups', introduction: 'See [Backup and restore](../guides/backup.md).' },
  documents: { title: 'Documents', introduction: 'See [Documents](../guides/documents.md).' },
  rest: {
    title: 'REST API, web pages and MCP',
    introduction:
      'These settings say what the REST port serves. Its address is set under [Addresses and ports](#addresses-and-ports).',
  },
  notifications: {
    title: 'Notifications',
    introduction:
      'Grevy can send e-mails and webhooks about user tasks, and alerts about problems. See [Notifications](../guides/notifications.md) and [Alerts](../guides/alerts.md).',
  },
  exporters: { title: 'Exporters', introduction: 'See [Exporters](../guides/exporters.md).' },
  monitoring: {
    title: 'Logs, metrics and management endpoints',
    introduction: 'See [Monitoring](../guides/monitoring.md).',
  },
  cluster: { title: 'Cluster and partitions', introduction: 'See [Clusters](../guides/cluster.md).' },
  standaloneGateway: {
    title: 'Standalone gateway',
    introduction: 'These settings say how a gateway without a broker joins its cluster.',
  },
  nats: {
    title: 'NATS',
    introduction:
      'A cluster replicates its logs with NATS. Each broker starts its own `nats-server`, unless `grevy.nats.url` is set.',
  },
  engine: { title: 'Process engine', introduction: 'These settings say how partitions execute commands.' },
  gateway: {
    title: 'Client connections and long polling',
    introduction: 'These settings are the limits and timeouts of the gateway.',
  },
  backPressure: {
    title: 'Back-pressure',
    introduction:
      'Each partition limits the number of commands that it has in progress, and rejects further ones. An algorithm adapts that limit to the load, and only the settings of the chosen algorithm apply.',
  },
  compatibility: {
    title: 'Compatibility with Camunda',
    introduction: 'See also [Settings of Camunda 8.6 and later](#settings-of-camunda-86-and-later).',
  },
  testing: { title: 'Testing', introduction: 'Do not use these settings in production.' },
} as const satisfies Readonly<Record<Topic, TopicText>>;
