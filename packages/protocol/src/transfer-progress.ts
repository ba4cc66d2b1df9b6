/**
 * The progress of transferring a partition's whole state, history or backup. It is plain data, because brokers send it to each
 * other.
 */

export const TRANSFER_KINDS = ['STATE', 'HISTORY', 'BACKUP'] as const;

export interface TransferProgress {
  readonly partitionId: number;
  readonly kind: (typeof TRANSFER_KINDS)[number];
  readonly doneBytes: number;
  readonly totalBytes: number;
}

/** Formats the progress for display, such as `120 of 300 MB (40 %)`. */
export function formatProgress({
  doneBytes,
  totalBytes,
}: Pick<TransferProgress, 'doneBytes' | 'totalBytes'>): string {
  const megabytes = (bytes: number): number => Math.ceil(bytes / 1e6);
  const percent = totalBytes === 0 ? 0 : Math.floor((100 * doneBytes) / totalBytes);
  return `${megabytes(doneBytes)} of ${megabytes(totalBytes)} MB (${percent} %)`;
}
