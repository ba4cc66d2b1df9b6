/** The messages between the stores and their writer thread. */

export interface BeginRequest {
  readonly type: 'begin';
  readonly directory: string;
  readonly mapSizeBytes: number;
  readonly dropsIndexes: boolean;
  /** A shared flag that becomes 1 when the thread has closed the environment. A synchronous read may have to block on it. */
  readonly closed: Int32Array;
}

/** A checkpoint is `begin`, any number of `write`, and then `commit` or `abort`. */
export type WriterRequest =
  | BeginRequest
  | { readonly type: 'write'; readonly table: string; readonly changes: ArrayBuffer }
  | { readonly type: 'commit'; readonly position: number; readonly metadata: Uint8Array }
  | { readonly type: 'abort' };

/**
 * The writer thread's reply to a request. Every reply except `written` ends the checkpoint, and is sent after the thread has
 * closed the LMDB environment.
 */
export type WriterReply =
  | { readonly type: 'written'; readonly byteCount: number }
  | { readonly type: 'committed' }
  | { readonly type: 'failed'; readonly detail: string }
  | { readonly type: 'aborted' };
