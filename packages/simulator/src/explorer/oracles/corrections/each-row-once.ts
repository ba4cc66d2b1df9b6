/**
 * Checks corrections of the list over which a multi-instance loop runs (spec 13 §9.7). Unless the correction is forced, the loop
 * must process each item of the corrected list exactly once, except for new items that the correction's report names. Different
 * ways of expressing the same change must have the same outcome.
 */
import { isDeepStrictEqual } from 'node:util';
import { deploymentRequest } from '../../deployment-request.js';
import type { Dice } from '../../dice.js';
import { Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type Request, type RestRequest } from '../../product.js';
import { type Item, itemIn, itemsIn, textIn } from '../searches/item.js';
import { type DrawnLoop, drawLoop, type Wording } from './drawn-loop.js';

export interface LoopOutcome {
  readonly isAccepted: boolean;
  /** The list items that the jobs have received, in the order in which the jobs were completed. */
  readonly processed: readonly Item[];
  /** The list variable as the task after the multi-instance loop receives it. It is undefined if that task is never reached. */
  readonly list: Json | undefined;
  readonly kept: readonly Item[];
}

export async function checkCorrectedLoop(product: Product, dice: Dice, id: string): Promise<void> {
  const drawn = drawLoop(dice, id);
  const outcomes = await runLoop(product, drawn, id);
  for (const [index, outcome] of outcomes.entries()) {
    const [own, first] = [outcome, outcomes[0]].map((each) => ({ ...each, kept: [] }));
    const rule =
      faultIn(drawn, outcome) ??
      (isDeepStrictEqual(own, first) ? undefined : 'two ways of writing a change have the same outcome');
    if (rule !== undefined)
      throw new Violation(
        `corrections: ${rule}`,
        `Wording ${index + 1} of ${JSON.stringify({ ...drawn, model: undefined })}\ngives ${JSON.stringify(outcomes)}\n${drawn.model}`,
      );
  }
}

/**
 * Checks the outcome of correcting the input list of a running multi-instance loop. Returns the description of the rule that it
 * violates, or undefined if it is correct.
 */
export function faultIn(
  drawn: DrawnLoop,
  { isAccepted, processed, list, kept }: LoopOutcome,
): string | undefined {
  const present = drawn.rerankedRows ?? drawn.rows;
  const rows = isAccepted ? drawn.corrected : present;
  const isFixOnly = drawn.corrected.every(
    ({ id, rank }, index) => id === present[index]?.id && rank === present[index].rank,
  );
  if (
    !isAccepted &&
    isFixOnly &&
    drawn.corrected.length === present.length &&
    !isDeepStrictEqual(drawn.corrected, present)
  )
    return 'a correction that moves no row is accepted';
  if (!isDeepStrictEqual(list, rows)) return 'the step after the loop gets the corrected list';
  const later = processed.slice(drawn.finished);
  if (later.some((row) => !rows.some(({ id }) => id === row['id']))) return 'a removed row is not processed';
  const isNamed = kept.some(({ kind }) => kind === 'LOOP');
  for (const { id } of rows) {
    const { length } = processed.filter((row) => row['id'] === id);
    if (length > 1) return 'no row is processed twice';
    if (length === 0 && (present.some((row) => row.id === id) || !isNamed)) return 'no row is skipped';
  }
  // A loop item may be processed with its old values if the correction's report says so. The report says so if a local copy was
  // not recomputed, or if the correction re-sorts a list whose order had already changed.
  const keepsValues = kept.some(
    ({ kind, isRefreshable }) =>
      isRefreshable === true || (kind === 'COPY' && drawn.rerankedRows !== undefined),
  );
  const isCorrected = (row: Item) => rows.some(({ id, iban }) => id === row['id'] && iban === row['iban']);
  return keepsValues || later.every(isCorrected) ? undefined : 'a row is processed with its corrected values';
}

/** Deploys the loop, and runs one instance for each way of expressing the change. */
export async function runLoop(
  product: Product,
  drawn: DrawnLoop,
  id: string,
): Promise<readonly LoopOutcome[]> {
  const loop = new RunningLoop(product, drawn, id);
  const files = [{ name: `${id}.bpmn`, text: drawn.model }];
  await loop.send(deploymentRequest({ kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files }));
  const outcomes: LoopOutcome[] = [];
  for (const wording of drawn.wordings) outcomes.push(await loop.run(wording));
  return outcomes;
}

class RunningLoop {
  constructor(
    private readonly product: Product,
    private readonly drawn: DrawnLoop,
    private readonly id: string,
  ) {}

  async run(wording: Wording): Promise<LoopOutcome> {
    const { rows, finished, failed, rerankedRows } = this.drawn;
    const start = { processDefinitionId: this.id, variables: { items: rows } };
    const processInstanceKey = textIn(
      (await this.#post('/process-instances', {}, start))['processInstanceKey'],
    );
    const jobs = await this.#complete(finished);
    for (const key of rerankedRows === undefined ? [] : await this.#runningInstances()) {
      const operation = 'PUT /element-instances/{elementInstanceKey}/variables';
      const body = { variables: { items: rerankedRows ?? [] } };
      await this.send({ api: 'rest', operation, path: { elementInstanceKey: key }, body });
    }
    for (const { jobKey } of await this.#activate(failed))
      await this.#post('/jobs/{jobKey}/failure', { jobKey: textIn(jobKey) }, { retries: 0 });
    const incidents = itemsIn(
      (await this.#post('/incidents/search', {}, { filter: { state: 'ACTIVE' } }))['items'],
    );

    const reports = await this.#correct(wording, incidents, processInstanceKey);
    if (this.drawn.isSentTwice) await this.#correct(wording, incidents, processInstanceKey);
    for (const { incidentKey, jobKey } of incidents) {
      const body = { changeset: { retries: 1 } };
      await this.send({
        api: 'rest',
        operation: 'PATCH /jobs/{jobKey}',
        path: { jobKey: textIn(jobKey) },
        body,
      });
      await this.#post('/incidents/{incidentKey}/resolution', { incidentKey: textIn(incidentKey) }, {});
    }
    jobs.push(...(await this.#complete(Infinity)));
    const last = jobs.find(({ elementId }) => elementId === 'last');
    if (last === undefined)
      await this.#post('/process-instances/{processInstanceKey}/cancellation', { processInstanceKey }, {});
    return {
      isAccepted: reports !== undefined,
      processed: jobs.filter((job) => job !== last).map(({ variables }) => rowIn(itemIn(variables))),
      list: itemIn(last?.['variables'])['items'],
      kept: reports?.flatMap((report) => itemsIn(report['kept'])) ?? [],
    };
  }

  /** Sends the variable edits and returns the server's reports on them, or undefined if the edits are rejected. */
  async #correct(
    wording: Wording,
    incidents: readonly Item[],
    caseKey: string,
  ): Promise<readonly Item[] | undefined> {
    const body = { ...wording, refreshCopies: this.drawn.refreshesCopies };
    const [incidentKey = '', ...otherIncidentKeys] = incidents.map((each) => textIn(each['incidentKey']));
    // If the loop is in a called process, the called instances are edited before their caller, as `grevy set-variables` does.
    const keys = this.drawn.isLoopCalled ? (await this.#runningInstances()).toReversed() : [caseKey];
    const requests: readonly Pick<RestRequest, 'operation' | 'path' | 'body'>[] = this.drawn.setsVariables
      ? keys.map((elementInstanceKey) => ({
          operation: 'POST /grevy/element-instances/{elementInstanceKey}/variable-edits',
          path: { elementInstanceKey },
          body,
        }))
      : [
          {
            operation: 'POST /grevy/incidents/{incidentKey}/correction',
            path: { incidentKey },
            body: { ...body, otherIncidentKeys, reportResult: true },
          },
        ];
    const reports: Item[] = [];
    for (const request of requests) {
      const response = await this.product.call(ADMINISTRATOR, { api: 'rest', ...request });
      if (!response.isSuccess) return undefined;
      reports.push(itemIn(response.body));
    }
    return reports;
  }

  async #runningInstances(): Promise<readonly string[]> {
    const query = { filter: { state: 'ACTIVE' }, sort: [{ field: 'processInstanceKey' }] };
    const { items } = await this.#post('/process-instances/search', {}, query);
    return itemsIn(items).map(({ processInstanceKey }) => textIn(processInstanceKey));
  }

  async #complete(count: number): Promise<Item[]> {
    const jobs: Item[] = [];
    while (jobs.length < count) {
      const [job] = await this.#activate(1);
      if (job === undefined) break;
      jobs.push(job);
      await this.#post('/jobs/{jobKey}/completion', { jobKey: textIn(job['jobKey']) }, {});
    }
    return jobs;
  }

  async #activate(maxJobsToActivate: number): Promise<readonly Item[]> {
    const activation = { type: this.id, timeout: 600_000, maxJobsToActivate, requestTimeout: -1 };
    return itemsIn((await this.#post('/jobs/activation', {}, activation))['jobs']);
  }

  #post(path: string, parameters: NonNullable<RestRequest['path']>, body: Json): Promise<Item> {
    return this.send({ api: 'rest', operation: `POST ${path}`, path: parameters, body });
  }

  async send(request: Request): Promise<Item> {
    const { isSuccess, body } = await this.product.call(ADMINISTRATOR, request);
    if (!isSuccess) throw new Violation(`corrections: ${request.operation} succeeds`, JSON.stringify(body));
    return itemIn(body);
  }
}

/**
 * Returns the list item that a job has processed. If the task has an input mapping, the IBAN comes from the mapped variable `to`.
 */
function rowIn({ item, to }: Item): Item {
  return { id: itemIn(item)['id'] ?? null, iban: to ?? itemIn(item)['iban'] ?? null };
}
