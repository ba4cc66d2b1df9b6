/**
 * A suspension or a skipped row makes no finished work run again, skips no work that the operator has not named, and strands no
 * instance (spec 36 §2.2, spec 11 §11.8.7). The oracle counts the jobs that workers and listeners receive. Its workers are healthy:
 * they renew their leases, and do their work whatever the response to their report is.
 */
import { isDeepStrictEqual } from 'node:util';
import { deploymentRequest } from '../../deployment-request.js';
import { Dice } from '../../dice.js';
import { type Oracle, Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type Response, type RestRequest } from '../../product.js';
import { startProduct } from '../../product/start-product.js';
import { type Item, itemIn, itemsIn, textIn } from '../searches/item.js';
import { type DrawnPayments, drawPayments } from './drawn-payments.js';

const LOOPS_PER_SCENARIO = 3;
/** The number of steps in which an operator interferes. The remaining jobs are then completed. */
const DISTURBED_STEPS = 25;
const LEASE_MS = 60_000;

type Outcome = 'completion' | 'error' | 'failure' | 'incident';

interface TakenJob {
  readonly jobKey: string;
  readonly elementInstanceKey: string;
  /** The name of the job's row, or an empty string after the loop. */
  readonly row: string;
  readonly step: string;
}

export function eachStepOnceOracle(_product: Product, random: () => number): Oracle {
  return { conclude: () => checkSuspendedLoops(new Dice(random)) };
}

export async function checkSuspendedLoops(dice: Dice): Promise<void> {
  const product = await startProduct(
    { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    1,
  );
  try {
    for (let number = 1; number <= LOOPS_PER_SCENARIO; number++)
      await new SuspendedLoop(product, dice, `loop${number}`).check();
  } finally {
    await product.close();
  }
}

class SuspendedLoop {
  readonly #drawn: DrawnPayments;
  readonly #taken = new Set<TakenJob>();
  /** The work that has been done, as `<row> <step>`. */
  readonly #finished = new Set<string>();
  readonly #skipped = new Set<string>();
  /** The rows with a task that its worker has finished during the present suspension. */
  readonly #kept = new Set<string>();
  readonly #trace: string[] = [];
  #caseKey = '';
  #version = 1;
  #isSuspended = false;

  constructor(
    private readonly product: Product,
    private readonly dice: Dice,
    private readonly id: string,
  ) {
    this.#drawn = drawPayments(dice, id);
  }

  async check(): Promise<void> {
    const { rows, items, steps } = this.#drawn;
    await this.#deploy();
    const started = await this.#send(
      'POST /process-instances',
      {},
      { processDefinitionId: this.id, variables: { rows } },
    );
    this.#caseKey = textIn(started['processInstanceKey']);
    for (let step = 0; step < DISTURBED_STEPS && !this.#finished.has(' last'); step++) await this.#disturb();
    if (this.#isSuspended) await this.#changeSuspension();
    await this.#retry();
    do for (const job of this.#taken) await this.#report(job, 'completion');
    while (await this.#take());
    if (!this.#finished.has(' last')) this.#fail('the loop ends');
    for (const { name } of items.filter((row) => !this.#skipped.has(row.name)))
      if (steps.some((step) => !this.#finished.has(`${name} ${step}`)))
        this.#fail('only the named rows are skipped', name);
    const { state } = await this.#send('GET /process-instances/{processInstanceKey}', {
      processInstanceKey: this.#caseKey,
    });
    if (state !== 'COMPLETED') this.#fail('the instance ends', state);
  }

  async #disturb(): Promise<void> {
    const { dice } = this;
    const job = dice.anyOf([...this.#taken]);
    const report = (outcome: Outcome) => async () =>
      job === undefined ? this.#take() : this.#report(job, outcome);
    await dice.oneOf<() => Promise<unknown>>([
      () => this.#take(),
      () => this.#take(),
      report('completion'),
      report(job?.step === 'check' ? 'error' : 'completion'),
      report(dice.oneOf<Outcome>(['failure', 'incident'])),
      () => this.#changeSuspension(),
      () => (this.#isSuspended ? this.#migrate() : this.#retry()),
      () => (dice.chance(0.5) ? this.#skip(dice.chance(0.5) ? job : undefined) : this.#workOn()),
    ])();
  }

  /** Lets a worker take the next job, and checks what it receives. Returns whether there was a job. */
  async #take(): Promise<boolean> {
    const activation = { type: this.id, timeout: LEASE_MS, maxJobsToActivate: 1, requestTimeout: -1 };
    const [job] = itemsIn((await this.#send('POST /jobs/activation', {}, activation))['jobs']);
    if (job === undefined) return false;
    const { row: item, results } = itemIn(job['variables']);
    const row = item === undefined ? '' : textIn(itemIn(item)['name']);
    const event = job['kind'] === 'EXECUTION_LISTENER' ? ` ${textIn(job['listenerEventType'])}` : '';
    const step = textIn(job['elementId']) + event;
    this.#trace.push(`take ${row} ${step}`);
    const isTaken = this.#taken.values().some((each) => each.row === row && each.step === step);
    if (isTaken || this.#finished.has(`${row} ${step}`)) this.#fail('no work runs twice');
    if (this.#skipped.has(row)) this.#fail('a skipped row gets no further job');
    const expected = this.#drawn.items.map(({ name }) => (this.#skipped.has(name) ? null : name));
    if (step === 'last' && !isDeepStrictEqual(results, expected))
      this.#fail('only skipped rows have no output', results);
    this.#taken.add({
      jobKey: textIn(job['jobKey']),
      elementInstanceKey: textIn(job['elementInstanceKey']),
      row,
      step,
    });
    return true;
  }

  async #report(job: TakenJob, outcome: Outcome): Promise<void> {
    const { jobKey, row, step } = job;
    const [ending, body] = {
      completion: ['completion', {}] as const,
      error: ['error', { errorCode: 'DOUBT' }] as const,
      failure: ['failure', { retries: 1, retryBackOff: 1 }] as const,
      incident: ['failure', { retries: 0 }] as const,
    }[outcome];
    this.#taken.delete(job);
    if (ending !== 'failure') this.#finished.add(`${row} ${step}`);
    if (ending !== 'failure' && this.#isSuspended && ['check', 'pay'].includes(step)) this.#kept.add(row);
    // A client repeats a report whose response it has lost.
    for (let left = this.dice.integer(1, 2); left > 0; left--)
      await this.#call(`POST /jobs/{jobKey}/${ending}`, { jobKey }, body);
  }

  /** Lets more time pass than one lease lasts. */
  async #workOn(): Promise<void> {
    for (const _half of [1, 2]) {
      for (const { jobKey } of this.#taken)
        await this.#call('PATCH /jobs/{jobKey}', { jobKey }, { changeset: { timeout: LEASE_MS } });
      await this.product.advance(LEASE_MS * 0.7);
    }
  }

  async #changeSuspension(): Promise<void> {
    const change = this.#isSuspended ? 'resumption' : 'suspension';
    const path = { processInstanceKey: this.#caseKey };
    await this.#send(`POST /process-instances/{processInstanceKey}/${change}`, path, {
      includeCalledInstances: true,
    });
    this.#isSuspended = !this.#isSuspended;
    this.#kept.clear();
  }

  /** Migrates to a version with other headers, and asks for new jobs unless a worker still has one. */
  async #migrate(): Promise<void> {
    this.#version += 1;
    const targetProcessDefinitionKey = await this.#deploy();
    const recreateJobElementIds = this.#taken.size === 0 ? this.#drawn.taskIds : [];
    const body = { targetProcessDefinitionKey, recreateJobElementIds };
    const response = await this.#call(
      'POST /grevy/process-instances/{processInstanceKey}/migration',
      { processInstanceKey: this.#caseKey },
      body,
    );
    // Only the next row after a skipped one can wait for the resumption in the middle of a step.
    if (!response.isSuccess && this.#skipped.size === 0)
      this.#fail('a kept result allows a migration', response.body);
  }

  /** Skips the row of a job that a worker has, or else any row by its path or by its position in the list. */
  async #skip(job: TakenJob | undefined): Promise<void> {
    const { rows, items, steps } = this.#drawn;
    const position = this.dice.integer(1, rows.length);
    const name = job?.row ?? rows[position - 1]?.name ?? '';
    const byList = this.dice.chance(0.7) ? { path: `rows[${position}]` } : { item: position };
    const { isSuccess, body } = await this.#call(
      'POST /grevy/element-instances/{elementInstanceKey}/row-skip',
      { elementInstanceKey: job?.elementInstanceKey ?? this.#caseKey },
      job === undefined ? byList : {},
    );
    const isOpen =
      items.some((row) => row.name === name) &&
      !this.#skipped.has(name) &&
      !this.#kept.has(name) &&
      steps.every((step) => !this.#finished.has(`${name} ${step}`) || step === 'check');
    if (isSuccess && this.#kept.has(name)) this.#fail('a skip discards no kept result', name);
    if (isSuccess) this.#skipped.add(name);
    else if (isOpen && (job !== undefined || 'path' in byList))
      this.#fail('a row that has not been paid can be skipped', body);
  }

  async #retry(): Promise<void> {
    await this.product.advance(1000);
    const { items } = await this.#send('POST /incidents/search', {}, { filter: { state: 'ACTIVE' } });
    for (const { incidentKey, jobKey, errorMessage } of itemsIn(items)) {
      if (errorMessage !== 'No more retries left.') this.#fail('a repair causes no incident', errorMessage);
      await this.#send('PATCH /jobs/{jobKey}', { jobKey: textIn(jobKey) }, { changeset: { retries: 1 } });
      await this.#send('POST /incidents/{incidentKey}/resolution', { incidentKey: textIn(incidentKey) }, {});
    }
  }

  /** Deploys the current version, and returns its key. */
  async #deploy(): Promise<string> {
    const files = [{ name: `${this.id}.bpmn`, text: this.#drawn.modelOf(this.#version) }];
    const request = deploymentRequest({ kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files });
    const { body } = await this.product.call(ADMINISTRATOR, request);
    const definitions = itemsIn(itemIn(body)['deployments']).map((each) => itemIn(each['processDefinition']));
    const own = definitions.find(({ processDefinitionId }) => processDefinitionId === this.id);
    return own === undefined
      ? this.#fail('the model is deployed', body)
      : textIn(own['processDefinitionKey']);
  }

  async #send(operation: string, path: NonNullable<RestRequest['path']>, request?: Json): Promise<Item> {
    const { isSuccess, body } = await this.#call(operation, path, request);
    return isSuccess ? itemIn(body) : this.#fail(`${operation} succeeds`, body);
  }

  async #call(operation: string, path: NonNullable<RestRequest['path']>, body?: Json): Promise<Response> {
    const response = await this.product.call(ADMINISTRATOR, {
      api: 'rest',
      operation,
      path,
      ...(body !== undefined && { body }),
    });
    if (!/activation|search/.test(operation))
      this.#trace.push(
        `${operation} ${JSON.stringify([path, body])}: ${response.isSuccess ? 'accepted' : JSON.stringify(response.body)}`,
      );
    return response;
  }

  #fail(rule: string, detail: Json = ''): never {
    const lines = [...this.#trace, JSON.stringify(detail), this.#drawn.modelOf(1)];
    throw new Violation(`suspensions and skipped rows: ${rule}`, lines.join('\n'));
  }
}
