/** Asks for the outdated copies of many cases in one request, for a command that resolves incidents without a correction. */
import { type Items, MAX_CHECKED_CASES } from '@grevy/api';
import { type RestClient, undefinedIfRejected } from '../../rest/rest-client.js';
import type { EditResult } from '../variables/edit-report.js';

/** The incidents of one call hierarchy. */
interface Case {
  readonly incidentKeys: readonly string[];
}

interface Batch {
  readonly cases: readonly Case[];
  results?: Promise<readonly EditResult[]>;
}

export class CaseWarnings {
  readonly #batches = new Map<Case, Batch>();

  constructor(
    private readonly rest: RestClient,
    all: readonly Case[],
  ) {
    for (let from = 0; from < all.length; from += MAX_CHECKED_CASES) {
      const batch = { cases: all.slice(from, from + MAX_CHECKED_CASES) };
      if (batch.cases.length > 1) for (const each of batch.cases) this.#batches.set(each, batch);
    }
  }

  /**
   * Returns the result of a case. It is undefined if the case has to be checked alone, because the rejection of any case fails
   * its whole batch.
   */
  async of(wanted: Case): Promise<EditResult | undefined> {
    const batch = this.#batches.get(wanted);
    if (batch === undefined) return undefined;
    batch.results ??= this.#ask(batch);
    return (await batch.results)[batch.cases.indexOf(wanted)];
  }

  async #ask(batch: Batch): Promise<readonly EditResult[]> {
    const cases = batch.cases.map(({ incidentKeys: [incidentKey, ...otherIncidentKeys] }) => ({
      incidentKey,
      otherIncidentKeys,
    }));
    const path = '/grevy/incidents/correction/dry-run';
    const found = await this.rest
      .send<Items<EditResult>>('POST', path, { cases })
      .catch(undefinedIfRejected());
    return found?.items ?? [];
  }
}
