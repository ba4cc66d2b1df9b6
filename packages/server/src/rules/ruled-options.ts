/** The options of a server that depend on the rules of its installation (ADR 340). */
import type { PostgresqlOptions } from '@grevy/exporter-postgresql/settings';
import type { RestServerSettings } from '@grevy/rest';
import type { ConfiguredBroker } from '../configuration/broker-options.js';
import type { ConfiguredGateway } from '../configuration/gateway-options.js';
import type { ReadModelSettings } from '../configuration/read-model-options.js';
import type { DocumentSettings } from '../documents/document-settings.js';

export interface RuledOptions {
  readonly broker?: ConfiguredBroker;
  readonly gateway?: ConfiguredGateway;
  /** The settings of the REST API, or undefined if it is not served. */
  readonly rest?: RestServerSettings | undefined;
  /** The settings of the read model behind `Server.readModel`. If they are undefined, there is no read model. */
  readonly readModel?: ReadModelSettings | undefined;
  /**
   * Warnings about retention settings under which data is deleted later than the configured period. They appear in the list of
   * problems, and each begins with the name of its setting.
   */
  readonly retentionWarnings?: readonly string[];
  /** Exports the history to PostgreSQL; undefined for no export. It needs a read model. */
  readonly postgresql?: PostgresqlOptions | undefined;
  /** The stores of `/v2/documents`; by default the built-in one alone. */
  readonly documents?: DocumentSettings | undefined;
  /** The time within which deleted values leave the data directory; seven days by default. */
  readonly erasureDeadlineMs?: number;
  /** Returns whether a management endpoint is enabled. By default, all are. */
  readonly isEndpointEnabled?: (id: string) => boolean;
}
