/**
 * After any sequence of corrections without `force`, a loop processes each row exactly once, and every step that starts afterwards
 * gets the new values (spec 13 §9.7). The oracle knows each row's true identity, and counts what the workers receive. It reads no
 * report, so a warning excuses nothing.
 */
import { isDeepStrictEqual } from 'node:util';
import { deploymentRequest } from '../../deployment-request.js';
import type { Dice } from '../../dice.js';
import { Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type Request, type RestRequest } from '../../product.js';
import { type Item, itemIn, itemsIn, textIn } from '../searches/item.js';
import { type DrawnLoop, drawChange, drawLoop, type Row } from './drawn-loop.js';

/** The number of steps in which an operator interferes. The remaining jobs are then completed. */
const DISTURBED_STEPS = 12;

export async function checkCorrectedLoop(product: Product, dice: Dice, id: string): Promise<void> {
  await new CorrectedLoop(product, dice, id).check();
}

class CorrectedLoop {
  readonly #drawn: DrawnLoop;
  /** The list as the operator's last accepted change has left it. */
  #rows: readonly Row[];
  /** The names of the rows whose payments were completed. */
  readonly #paid: string[] = [];
  readonly #trace: string[] = [];
  #caseKey = '';
  #hasEnded = false;

  constructor(
    private readonly product: Product,
    private readonly dice: Dice,
    private readonly id: string,
  ) {
    this.#drawn = drawLoop(dice, id);
    this.#rows = this.#drawn.rows;
  }

  async check(): Promise<void> {
    const { dice, id } = this;
    const files = [{ name: `${id}.bpmn`, text: this.#drawn.model }];
    await this.#send(deploymentRequest({ kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files }));
    const variables = { items: this.#items, turns: this.#rows.map((_, index) => index + 1) };
    const started = await this.#post('/process-instances', {}, { processDefinitionId: id, variables });
    this.#caseKey = textIn(started['processInstanceKey']);
    this.#trace.push(`start ${JSON.stringify(variables)}`);
    for (let step = 1; step <= DISTURBED_STEPS && this.#paid.length < this.#dueRows.length; step++)
      await dice.oneOf<() => Promise<unknown>>([
        () => this.#work('completion'),
        () => this.#work('failure'),
        () => this.#correct(step),
        () => this.#correct(step),
        () => this.#correct(step),
        () => (dice.chance(0.5) ? this.#retry() : this.#markPaidRows()),
      ])();
    await this.#retry();
    while (await this.#work('completion'));
    if (!this.#hasEnded) this.#fail('the loop ends');
    if (this.#dueRows.some(({ name }) => !this.#paid.includes(name))) this.#fail('no row is skipped');
  }

  get #items(): readonly Item[] {
    return this.#rows.map(({ fields }) => fields);
  }

  get #dueRows(): readonly Row[] {
    return this.#rows.filter(({ fields }) => fields.isDue);
  }

  /** Lets a worker take the next job, and checks what it receives. Returns whether there was a job. */
  async #work(outcome: 'completion' | 'failure'): Promise<boolean> {
    const activation = { type: this.id, timeout: 600_000, maxJobsToActivate: 1, requestTimeout: -1 };
    const [job] = itemsIn((await this.#post('/jobs/activation', {}, activation))['jobs']);
    if (job === undefined) return false;
    const { to, items } = itemIn(job['variables']);
    this.#trace.push(`${outcome} of ${textIn(job['elementId'])} ${JSON.stringify(to ?? '')}`);
    if (!isDeepStrictEqual(items, this.#items)) this.#fail('every step gets the corrected list');
    if (to !== undefined) {
      const row = this.#dueRows.find(({ fields }) => fields.iban === to);
      if (row === undefined) this.#fail('a row is processed with its present values');
      if (this.#paid.includes(row.name)) this.#fail('no row is processed twice');
      if (outcome === 'completion') this.#paid.push(row.name);
    }
    this.#hasEnded = job['elementId'] === 'last' && outcome === 'completion';
    const body = outcome === 'failure' ? { retries: 0 } : {};
    await this.#post(`/jobs/{jobKey}/${outcome}`, { jobKey: textIn(job['jobKey']) }, body);
    return true;
  }

  /** Sends a change with the default options, for some of the incidents or for the case. */
  async #correct(version: number): Promise<void> {
    const { rows, request, isPromised } = drawChange(this.dice, this.#drawn, this.#rows, version);
    const [incidentKey, ...others] = (await this.#incidents()).map((each) => textIn(each['incidentKey']));
    const target: Pick<RestRequest, 'operation' | 'path' | 'body'> =
      incidentKey === undefined || this.dice.chance(0.3)
        ? {
            operation: 'POST /grevy/element-instances/{elementInstanceKey}/variable-edits',
            path: { elementInstanceKey: this.#caseKey },
            body: request,
          }
        : {
            operation: 'POST /grevy/incidents/{incidentKey}/correction',
            path: { incidentKey },
            body: { ...request, otherIncidentKeys: others.filter(() => this.dice.chance(0.5)) },
          };
    const { isSuccess, body } = await this.product.call(ADMINISTRATOR, { api: 'rest', ...target });
    this.#trace.push(`${JSON.stringify(target)}: ${isSuccess ? 'accepted' : JSON.stringify(body)}`);
    if (isSuccess) this.#rows = rows;
    else if (isPromised) this.#fail('an edit inside a row is accepted');
  }

  /** Marks the paid rows with Zeebe's own call, as an application may. The list then differs from the loop's stored items. */
  async #markPaidRows(): Promise<void> {
    // Zeebe's call refreshes no copy, so the steps of a called process or of a scope with its own list would not see the marks.
    if (this.#drawn.copiesList) return;
    this.#rows = this.#rows.map((row) =>
      this.#paid.includes(row.name) ? { ...row, fields: { ...row.fields, isPaid: true } } : row,
    );
    this.#trace.push('mark the paid rows');
    await this.#send({
      api: 'rest',
      operation: 'PUT /element-instances/{elementInstanceKey}/variables',
      path: { elementInstanceKey: this.#caseKey },
      body: { variables: { items: this.#items } },
    });
  }

  async #retry(): Promise<void> {
    this.#trace.push('retry');
    for (const { incidentKey, jobKey, errorMessage } of await this.#incidents()) {
      if (typeof jobKey !== 'string') this.#fail('a correction causes no incident', errorMessage);
      const body = { changeset: { retries: 1 } };
      await this.#send({ api: 'rest', operation: 'PATCH /jobs/{jobKey}', path: { jobKey }, body });
      await this.#post('/incidents/{incidentKey}/resolution', { incidentKey: textIn(incidentKey) }, {});
    }
  }

  async #incidents(): Promise<readonly Item[]> {
    return itemsIn((await this.#post('/incidents/search', {}, { filter: { state: 'ACTIVE' } }))['items']);
  }

  #post(path: string, parameters: NonNullable<RestRequest['path']>, body: Json): Promise<Item> {
    return this.#send({ api: 'rest', operation: `POST ${path}`, path: parameters, body });
  }

  async #send(request: Request): Promise<Item> {
    const { isSuccess, body } = await this.product.call(ADMINISTRATOR, request);
    if (!isSuccess) this.#fail(`${request.operation} succeeds`, body);
    return itemIn(body);
  }

  #fail(rule: string, detail: Json = ''): never {
    const lines = [...this.#trace, JSON.stringify(detail), this.#drawn.model];
    throw new Violation(`corrections: ${rule}`, lines.join('\n'));
  }
}
