/** A placeholder for content that is still loading. */
import type { QueryState } from '../server/use-query.js';
import { texts } from '../texts/texts.js';

export function Loading() {
  return <p class="loading">{texts.loading}</p>;
}

/** Shows the loading placeholder until the query has a value or a rejection. */
export function LoadingOf({ value, rejection }: Pick<QueryState<unknown>, 'value' | 'rejection'>) {
  return value === undefined && rejection === undefined ? <Loading /> : null;
}
