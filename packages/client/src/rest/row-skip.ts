/** The request and the response of `client.skipRow`. */
import type { RestCalls } from '@grevy/protocol';
import type { Int64Input } from '@grevy/protocol/gateway-messages/client';
import { int64Halves, int64Text } from '../int64.js';

export interface SkipRowRequest {
  /**
   * The key of an element instance in the row, such as that of an incident or a job. With `item` or `path`, it may also be the key
   * of the loop or of a process instance.
   */
  readonly elementInstanceKey: Int64Input;
  /** The number of the row's item, counted from 1. */
  readonly item?: number;
  /** The row's path in its list, such as `payments[3]`. */
  readonly path?: string;
  /** The ID of the multi-instance activity. It is needed only if several loops run around or inside the element. */
  readonly loopId?: string;
}

export interface SkipRowResponse {
  readonly loopId: string;
  readonly item: number;
  /** The row's path in its list, or null if an expression has computed the row. */
  readonly path: string | null;
  /** The process instance in which the loop runs. */
  readonly processInstanceKey: string;
  /** Whether the row was running or had failed. Its finished steps are not undone. */
  readonly hasStarted: boolean;
}

export function rowSkipCall({ elementInstanceKey: key, ...row }: SkipRowRequest): RestCalls['SkipRow'] {
  return {
    elementInstanceKey: int64Text(int64Halves(key, 'elementInstanceKey', false), false),
    body: JSON.stringify(row),
  };
}
