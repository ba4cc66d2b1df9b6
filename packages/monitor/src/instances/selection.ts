/** The instances that a batch operation applies to. */
import type { Term } from '@grevy/api/search';

export interface Selection {
  readonly filter: Readonly<Record<string, unknown>>;
  /** The same selection as `filter`, written as search terms for the equivalent `grevy` command. */
  readonly terms: readonly Term[];
}
