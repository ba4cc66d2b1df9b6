/** Formats lists for the text of a finding. */
import { MAX_LISTED_IN_FINDING } from '../limits.js';

export function listed(items: Iterable<string>): string {
  const all = [...items];
  const more = all.length - MAX_LISTED_IN_FINDING;
  return all.slice(0, MAX_LISTED_IN_FINDING).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
