/** Loads the Kafka connectors, which users install separately beside Grevy. */
import { messageOf } from '@grevy/protocol/message-of';
import type { Connector } from './connector.js';
import { ConnectorInputError } from './errors.js';
import type { InboundConnector } from './inbound-connector.js';

export interface KafkaPackage {
  readonly KAFKA_PRODUCER: Connector;
  readonly KAFKA_CONSUMER: InboundConnector;
}

/**
 * Imports the Kafka package.
 * @param name the package's name. It is a parameter so that the bundler does not follow the import.
 */
export async function loadKafkaPackage(name = '@grevy/connector-kafka'): Promise<KafkaPackage> {
  try {
    return (await import(name)) as KafkaPackage;
  } catch (error) {
    throw new ConnectorInputError(
      `The Kafka connectors are the separate package ${name}. Install it beside Grevy, and start the connectors again. ${messageOf(error)}`,
      { cause: error },
    );
  }
}
