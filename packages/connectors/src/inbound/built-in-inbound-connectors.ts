/** The built-in inbound connectors. Each is loaded when the first element needs it. */
import { loadKafkaPackage } from '../kafka-package.js';
import type { ListeningConnector } from './listener-context.js';

export interface LazyInboundConnector {
  readonly type: string;
  /** Whether the connector is built into Grevy, so that its unsupported properties are known. */
  readonly isBuiltIn?: boolean;
  load(): Promise<ListeningConnector>;
}

const CONNECTORS: readonly LazyInboundConnector[] = [
  { type: 'io.camunda:webhook:1', load: async () => (await import('./webhook/webhook.js')).WEBHOOK },
  {
    type: 'io.camunda:slack-webhook:1',
    load: async () => (await import('./webhook/webhook.js')).SLACK_WEBHOOK,
  },
  { type: 'io.camunda:http-polling:1', load: async () => (await import('./http-polling.js')).HTTP_POLLING },
  {
    type: 'io.camunda:connector-kafka-inbound:1',
    load: async () => (await loadKafkaPackage()).KAFKA_CONSUMER,
  },
  {
    type: 'io.camunda:connector-email-inbound:1',
    load: async () => (await import('./email/email-listener.js')).EMAIL_LISTENER,
  },
];

export const BUILT_IN_INBOUND_CONNECTORS = CONNECTORS.map((connector) => ({ ...connector, isBuiltIn: true }));
