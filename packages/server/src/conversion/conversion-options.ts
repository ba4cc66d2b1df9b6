/** The options that all parts of a conversion from a single broker to a cluster share. */
import type { BrokerLogger } from '@grevy/broker';
import type { ClusterSettings } from '@grevy/cluster';
import type { DocumentSettings } from '../documents/document-settings.js';

export interface ConversionOptions {
  readonly dataDirectory: string;
  readonly settings: ClusterSettings;
  readonly documents: DocumentSettings | undefined;
  /** Disk space that must stay free. */
  readonly reservedBytes: number;
  readonly logger: BrokerLogger;
  /** A signal that aborts if the server is stopped before its start has finished. */
  readonly stopped: AbortSignal | undefined;
}
