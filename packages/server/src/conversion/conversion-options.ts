/** What the parts of a conversion from a single broker to a cluster share. */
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
  /** Aborts when the server stops before it has started. */
  readonly stopped: AbortSignal | undefined;
}
