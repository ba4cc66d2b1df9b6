/** What the gateways of a cluster ask its brokers besides commands. The requests travel as JSON. */
import type { Backups, ExportingOperation } from '@grevy/management';
import type { Key } from '@grevy/protocol';
import type { BrokerReadModelRequest, QueryLimitError } from '@grevy/read-model';
import type { ConnectorReport } from '@grevy/rest';
import type { StorageRequest } from '../documents/storage-requests.js';
import type { RefusedRecordsStep } from '../exporters/refused-records-steps.js';
import type { ScalingRequest } from '../scaling/scaling-request.js';

/** The response of a broker of any release whose read model is switched off. */
export const NO_READ_MODEL = 'keeps no read model (setting grevy.readModel.enabled)';

/** With this a broker of any release responds to a kind of request that it does not know. */
export const UNSUPPORTED_REQUEST = 'runs a version that does not support the request';

/** Of a gateway whose operator wants a backup. */
export interface BackupRequest {
  readonly kind: 'backups';
  readonly method: keyof Backups;
  readonly backupId: number;
}

/** What a broker does for a backup: see `backup/broker-backup.ts`. */
export type BackupStep = 'plan' | 'begin' | 'copy-read-model' | 'hold' | 'release' | 'copy' | 'cancel';

/** Of a replica that fetches the read model of a partition: see `read-model-copies.ts`. */
export interface ReadModelCopyRequest {
  readonly kind: 'history';
  readonly partitionId: number;
  /** Letters and digits that identify the transfer. Its first request opens the image. */
  readonly asker: string;
  /** Offset of the piece in bytes. */
  readonly from: number;
  /** The newest version of the read model that the asker can open; brokers that know only version 7 do not say it. */
  readonly version?: number;
}

export type BrokerRequest =
  | BackupRequest
  /** Its part of a backup: see `broker-backup.ts`. */
  | { readonly kind: 'backup-step'; readonly step: BackupStep; readonly backupId: number }
  /** Of the read model of a partition that the broker has. */
  | {
      readonly kind: 'read-model';
      readonly partitionId: number;
      readonly request: BrokerReadModelRequest;
      /** A replica asks for the progress, to learn whether this read model is more complete than its own. */
      readonly isFromReplica?: true;
    }
  | ReadModelCopyRequest
  /** What the broker's read models lack: see `history-of-brokers.ts`. */
  | { readonly kind: 'missing-history'; readonly acceptsLoss: boolean }
  /** For a broker of partition 1, which holds the built-in storage of documents. */
  | { readonly kind: 'documents'; readonly request: StorageRequest }
  /** The secret of the installation as the broker has it: see `session-secret/shared-secret.ts`. */
  | { readonly kind: 'session-secret' }
  /** For any broker: see `copy/release-copy.ts`. */
  | { readonly kind: 'release-copy' }
  /** How the partitions are that the broker leads. */
  | { readonly kind: 'partitions'; readonly isFresh?: boolean }
  /** How the broker and all its replicas are: see `broker-report.ts`. */
  | { readonly kind: 'report' }
  /** The reports of the processes that run connectors: see `connector-reports-of-brokers.ts`. */
  | { readonly kind: 'connector-report'; readonly report: ConnectorReport }
  | { readonly kind: 'connector-reports' }
  /** For all replicas that the broker has. */
  | { readonly kind: 'exporting'; readonly operation: ExportingOperation }
  /** Its part in listing, retrying or discarding refused records: see `broker-refused-records.ts`. */
  | { readonly kind: 'refused-records'; readonly step: RefusedRecordsStep }
  /** For the coordinator of changes. */
  | { readonly kind: 'scaling'; readonly request: ScalingRequest }
  /** For the leader of the instance's partition. */
  | { readonly kind: 'ban'; readonly processInstanceKey: Key };

export type BrokerResponse =
  | { readonly kind: 'answer'; readonly answer: unknown }
  /** The query has exceeded a limit. */
  | { readonly kind: 'query-error'; readonly message: string; readonly status: QueryLimitError['status'] }
  /** The request makes no sense, or the broker cannot answer it. */
  | { readonly kind: 'query-error' | 'unavailable' | 'failure'; readonly message: string };
