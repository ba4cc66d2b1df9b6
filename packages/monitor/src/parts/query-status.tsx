/** What a page shows instead of the result of its query: the loading placeholder, or the server's rejection. */
import { formatQueryRejection } from '../format/rejections.js';
import type { QueryState } from '../server/use-query.js';
import { Loading } from './loading.js';

export function QueryStatus({ value, rejection }: Pick<QueryState<unknown>, 'value' | 'rejection'>) {
  if (rejection === undefined) return value === undefined ? <Loading /> : null;
  return (
    <p class="nothing red" role="alert">
      {formatQueryRejection(rejection)}
    </p>
  );
}
