/** Counts the items of a batch operation once, and starts the operation for these items and no others. */
import { formatRejection } from '../format/rejections.js';
import type { Selection } from '../instances/selection.js';
import { startBatchOperation } from '../operations/start-batch-operation.js';
import type { Notice } from '../parts/stage.js';
import { jsonOf } from '../server/json-text.js';
import { post } from '../server/request.js';
import { never, useQuery } from '../server/use-query.js';

interface Batch {
  /** The number of items, which may differ from the number of selected instances. It is undefined until the server has counted. */
  readonly items: number | undefined;
  readonly snapshot: string | undefined;
  /** The text to show while there is no count: "Counting…", or the server's rejection. */
  readonly status: string;
  readonly start: (body: object) => Promise<Notice>;
}

/**
 * Asks the server which items a batch operation would affect.
 * @param path the REST path that starts the batch operation
 * @param filter undefined while the dialog does not know its instances yet
 */
export function useBatch(
  path: string,
  filter: object | undefined,
  onStarted?: Selection['onStarted'],
): Batch {
  const countPath = `/grevy${path.replace(/^\/grevy/, '')}/count`;
  const { value, rejection } = useQuery(
    filter && jsonOf(filter),
    (signal) =>
      post<{ count: number; snapshot: string }>(countPath, { filter, includeSnapshot: true }, signal),
    never,
  );
  const snapshot = value?.snapshot;
  return {
    items: value?.count,
    snapshot,
    status: rejection === undefined ? 'Counting…' : formatRejection(rejection),
    start: async (body) => {
      const notice = await startBatchOperation(path, { ...body, snapshot });
      onStarted?.();
      return notice;
    },
  };
}
