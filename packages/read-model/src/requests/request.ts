/** The queries to a read model as plain data, so that they can be sent to another thread or process. */
import type { Access } from '@grevy/protocol';
import type { EntityKind, Query } from '../query.js';
import type { Queries } from '../queries/queries.js';

export type Request =
  | { readonly kind: 'search'; readonly entity: EntityKind; readonly query: Query; readonly access: Access }
  | { readonly kind: 'find'; readonly entity: EntityKind; readonly key: string; readonly access: Access }
  | { readonly kind: 'ask'; readonly name: keyof Queries; readonly query: object; readonly access: Access }
  | { readonly kind: 'progress' };

/**
 * A request to wait until the read model shows the log record at `position`. It reads no table, and is sent only between
 * processes.
 */
export interface PositionRequest {
  readonly kind: 'reached';
  readonly partitionId: number;
  readonly position: number;
  readonly timeoutMs: number;
}
