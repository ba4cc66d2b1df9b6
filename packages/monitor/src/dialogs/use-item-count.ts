/** Counts the items that a batch operation would affect. The count may differ from the number of selected instances. */
import { formatRejection } from '../format/rejections.js';
import { post } from '../server/request.js';
import { useQuery } from '../server/use-query.js';

interface ItemCount {
  /** Undefined until the server has counted. */
  readonly items: number | undefined;
  /** The text to show while there is no count: "Counting…", or the server's rejection. */
  readonly status: string;
}

/**
 * Asks the server how many items a batch operation would affect.
 * @param path the REST path that starts the batch operation
 */
export function useItemCount(path: string, body: object): ItemCount {
  const { value, rejection } = useQuery(path, (signal) =>
    post<{ count: number }>(`/grevy${path}/count`, body, signal),
  );
  return { items: value?.count, status: rejection === undefined ? 'Counting…' : formatRejection(rejection) };
}
