/**
 * Checks that correcting a variable has the same effect as starting with the right value (spec 13 §9.7). The failed job and all
 * later jobs must get the same variables as in a twin instance that started with the right values, except for the results of
 * earlier steps, which are not computed again. These test cases run in a separate installation.
 */
import { isDeepStrictEqual } from 'node:util';
import { deploymentRequest } from '../../deployment-request.js';
import { Dice } from '../../dice.js';
import { type Oracle, Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type RestRequest } from '../../product.js';
import { startProduct } from '../../product/start-product.js';
import { isList, type Item, itemIn, itemsIn, textIn } from '../searches/item.js';
import { CASE_VARIABLES, type DrawnCase, drawCase, JOB_TYPE, RESULT_NAME } from './drawn-case.js';
import { checkCorrectedLoop } from './each-row-once.js';
import { checkPreview, previewOf } from './previews.js';

const CASES_PER_SCENARIO = 3;
const LOOPS_PER_SCENARIO = 4;
/** The highest index of the step that is made to fail. */
const LATEST_FAILURE = 5;
const PATHS = [
  'note',
  'customer.iban',
  'customer.address.city',
  'customer.bic',
  'items[1].price',
  'items[2].phone',
];

type Path = readonly (string | number)[];

interface Edit extends Item {
  readonly path: string;
}

export function rightFromTheStartOracle(_product: Product, random: () => number): Oracle {
  return { conclude: () => checkCorrectedCases(new Dice(random)) };
}

export async function checkCorrectedCases(dice: Dice): Promise<void> {
  const product = await startProduct(
    { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    1,
  );
  try {
    for (let number = 1; number <= CASES_PER_SCENARIO; number++)
      await new CorrectedCase(product, dice, `case${number}`).check();
    for (let number = 1; number <= LOOPS_PER_SCENARIO; number++)
      await checkCorrectedLoop(product, dice, `loop${number}`);
  } finally {
    await product.close();
  }
}

class CorrectedCase {
  readonly #drawn: DrawnCase;
  #correction: Item = {};
  #preview: Item = {};

  constructor(
    private readonly product: Product,
    private readonly dice: Dice,
    private readonly id: string,
  ) {
    this.#drawn = drawCase(dice, id);
  }

  async check(): Promise<void> {
    const files = [{ name: `${this.id}.bpmn`, text: this.#drawn.model }];
    await this.#send(deploymentRequest({ kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files }));
    const failing = this.dice.integer(0, LATEST_FAILURE);
    const corrected = await this.#run(CASE_VARIABLES, failing);
    if (corrected.length <= failing) return;
    const edits = itemsIn(this.#correction['edits']);
    const right = edits.reduce<Json>(
      (all, { path, value }) => withValue(all, stepsOf(textIn(path)), value),
      CASE_VARIABLES,
    );
    const twin = await this.#run(right);
    if (twin.length !== corrected.length)
      this.#fail('as many steps run as in the twin', `${corrected.length} and ${twin.length}`);
    this.#checkInputs(corrected[failing] ?? {});
    for (const [index, job] of corrected.entries())
      if (index >= failing) this.#checkJob(job, twin[index] ?? {}, index === failing);
  }

  /**
   * Runs an instance and returns its jobs. It completes one job at a time, oldest first, so that both runs have the same order.
   */
  async #run(variables: Json, failing = -1): Promise<readonly Item[]> {
    const started = await this.#post('/process-instances', {}, { processDefinitionId: this.id, variables });
    const jobs: Item[] = [];
    for (let job = await this.#nextJob(); job !== undefined; job = await this.#nextJob()) {
      const path = { jobKey: textIn(job['jobKey']) };
      if (jobs.length === failing && !('edits' in this.#correction)) {
        await this.#post('/jobs/{jobKey}/failure', path, { retries: 0 });
        await this.#correct(path, textIn(started['processInstanceKey']));
      } else {
        jobs.push(job);
        await this.#post('/jobs/{jobKey}/completion', path, {});
      }
    }
    return jobs;
  }

  async #nextJob(): Promise<Item | undefined> {
    const activation = { type: JOB_TYPE, timeout: 600_000, maxJobsToActivate: 1, requestTimeout: -1 };
    return itemsIn((await this.#post('/jobs/activation', {}, activation))['jobs'])[0];
  }

  async #correct(job: { readonly jobKey: string }, caseKey: string): Promise<void> {
    const [incident] = itemsIn((await this.#post('/incidents/search', {}, { filter: job }))['items']);
    const path = { incidentKey: textIn(incident?.['incidentKey']) };
    const operation = 'POST /grevy/incidents/{incidentKey}/correction';
    const [step] = itemsIn(
      (await this.#send({ api: 'rest', operation: `${operation}/dry-run`, path, body: {} }))['steps'],
    );
    const edits = this.#drawEdits(itemsIn(step?.['fields']), caseKey);
    this.#correction = { edits, reportResult: true };
    const request = { api: 'rest', operation, path, body: this.#correction } as const;
    const preview = await previewOf(this.product, ADMINISTRATOR, request);
    if (!preview.isSuccess) this.#fail('an honest correction is accepted', JSON.stringify(preview.body));
    this.#preview = itemIn(preview.body);
    checkPreview(request, preview, await this.product.call(ADMINISTRATOR, request));
    await this.#send({
      api: 'rest',
      operation: 'PATCH /jobs/{jobKey}',
      path: job,
      body: { changeset: { retries: 1 } },
    });
    await this.#post('/incidents/{incidentKey}/resolution', path, {});
  }

  /**
   * Generates random edits. An edit names the root instance as its scope, but may omit the scope if the failed step reads the
   * edited path.
   */
  #drawEdits(fields: readonly Item[], scopeKey: string): readonly Edit[] {
    const { dice } = this;
    const foreign = fields.find((field) => field['scopeKey'] !== scopeKey);
    if (foreign !== undefined) this.#fail('each field is traced to the case', JSON.stringify(foreign));
    const read = fields
      .map(({ path }) => textIn(path))
      .filter((path) => (stepsOf(path)[0] ?? '') in CASE_VARIABLES);
    const paths = new Set(
      dice.times(1, 3, () => (dice.chance(0.7) ? dice.anyOf(read) : undefined) ?? dice.oneOf(PATHS)),
    );
    return [...paths].map((path) => {
      // The new price of a list item may equal the price of the other item. This tests that the engine does not mistake such an
      // edit for a reordering of the list.
      const value = path.endsWith('price') ? dice.oneOf([10, 20, 30]) : dice.oneOf(['right', '030', 'Ulm']);
      const isRemoved = path !== 'customer.bic' && !path.endsWith('price') && dice.chance(0.15);
      const hasScope = !read.includes(path) || dice.chance(0.5);
      return { path, ...(isRemoved ? { unset: true } : { value }), ...(hasScope && { scopeKey }) };
    });
  }

  #checkInputs({ variables }: Item): void {
    const [step] = itemsIn(this.#preview['steps']);
    for (const { path, after } of itemsIn(step?.['inputs'])) {
      const got = stepsOf(textIn(path)).reduce(childOf, variables);
      if (!isDeepStrictEqual(got, typeof after === 'string' ? JSON.parse(after) : undefined))
        this.#fail(
          'the retried step gets the inputs of the preview',
          `${textIn(path)} is ${JSON.stringify(got)}`,
        );
    }
  }

  #checkJob(job: Item, ofTwin: Item, isFailed: boolean): void {
    const kept = itemsIn(this.#preview['kept']);
    const results = kept.flatMap(({ kind, name }) => (kind === 'RESULT' ? textIn(name) : []));
    const isExcused = (name: string) =>
      results.includes(name) || (RESULT_NAME.test(name) && results.some((each) => RESULT_NAME.test(each)));
    const [own, twin] = [job, ofTwin].map(({ elementId, variables }) => ({
      elementId,
      variables: Object.fromEntries(Object.entries(itemIn(variables)).filter(([name]) => !isExcused(name))),
    }));
    if (!isDeepStrictEqual(own, twin))
      this.#fail(
        `${isFailed ? 'the failed step' : 'a later step'} gets what it gets in the twin`,
        `${JSON.stringify(own)}\nIn the twin: ${JSON.stringify(twin)}`,
      );
  }

  #post(path: string, parameters: NonNullable<RestRequest['path']>, body: Json): Promise<Item> {
    return this.#send({ api: 'rest', operation: `POST ${path}`, path: parameters, body });
  }

  async #send(request: Parameters<Product['call']>[1]): Promise<Item> {
    const { isSuccess, body } = await this.product.call(ADMINISTRATOR, request);
    if (!isSuccess) this.#fail(`${request.operation} succeeds`, JSON.stringify(body));
    return itemIn(body);
  }

  #fail(rule: string, detail: string): never {
    const [correction, kept] = [this.#correction, this.#preview['kept']].map((each) => JSON.stringify(each));
    throw new Violation(
      `corrections: ${rule}`,
      `${detail}\nCorrection: ${correction}\nKept: ${kept}\n${this.#drawn.model}`,
    );
  }
}

/** Splits a path into its steps. It only supports the simple paths of the generated cases. */
function stepsOf(path: string): Path {
  return (path.match(/\w+/g) ?? []).map((step) => (/^\d+$/.test(step) ? Number(step) - 1 : step));
}

function childOf(json: Json | undefined, step: string | number): Json | undefined {
  return isList(json) ? json[Number(step)] : itemIn(json)[step];
}

function withValue(json: Json, [step = '', ...rest]: Path, value: Json | undefined): Json {
  const child = rest.length === 0 ? value : withValue(childOf(json, step) ?? null, rest, value);
  if (isList(json)) return json.with(Number(step), child ?? null);
  const { [step]: _, ...others } = itemIn(json);
  return child === undefined ? others : { ...itemIn(json), [step]: child };
}
