/**
 * A move or a migration that succeeds without an accepted conflict makes no finished work run again, skips none that the operator
 * has not named, and strands no instance (spec 30 §8.9, §9.2). The oracle counts the jobs that workers and listeners receive. The
 * cases run in a separate installation.
 */
import { deploymentRequest } from '../../deployment-request.js';
import { Dice } from '../../dice.js';
import { type Oracle, Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Json, type Product, type Request, type Response } from '../../product.js';
import { startProduct } from '../../product/start-product.js';
import { type Item, itemIn, itemsIn, textIn } from '../searches/item.js';
import {
  type Block,
  feeOf,
  joinOf,
  modelOf,
  ownRowsIn,
  precedes,
  REMINDER_MS,
  type Step,
  stepsIn,
  WorkDrawing,
  workOf,
} from './drawn-work.js';

const CASES_PER_SCENARIO = 4;
const INSTANCE = '/process-instances/{processInstanceKey}';

export function workOnceOracle(_product: Product, random: () => number): Oracle {
  return { conclude: () => checkRepairedCases(new Dice(random)) };
}

export async function checkRepairedCases(dice: Dice, count = CASES_PER_SCENARIO): Promise<void> {
  const product = await startProduct(
    { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false },
    1,
  );
  try {
    for (let number = 1; number <= count; number++)
      await new RepairedCase(product, dice, `case${number}`).check(number % 2 === 0 ? 'move' : 'migration');
  } finally {
    await product.close();
  }
}

class RepairedCase {
  readonly #drawing: WorkDrawing;
  readonly #body: Block[];
  /** The types of the completed jobs, in order. */
  readonly #done: string[] = [];
  readonly #trace: string[] = [];
  /** The job types that must have run in the end, and those that may have run twice. */
  readonly #due: Set<string>;
  readonly #repeatable = new Set<string>();
  #key = '';

  constructor(
    private readonly product: Product,
    private readonly dice: Dice,
    private readonly id: string,
  ) {
    this.#drawing = new WorkDrawing(dice, id);
    this.#body = this.#drawing.scope(2);
    this.#due = new Set(stepsIn(this.#body).flatMap(workOf));
  }

  async check(repair: 'move' | 'migration'): Promise<void> {
    const { dice, product } = this;
    await this.#deploy(this.#body);
    this.#key = textIn(
      (await this.#post('/process-instances', { processDefinitionId: this.id }))['processInstanceKey'],
    );
    for (let jobs = dice.integer(0, this.#due.size - 1); jobs > 0; jobs--) await this.#work();
    await product.advance(REMINDER_MS);
    const steps = stepsIn(this.#body);
    const active = steps.filter((step) => this.#jobs.some(({ type }) => workOf(step).includes(type)));
    if (repair === 'move') await this.#move(active);
    else await this.#migrate(dice.oneOf(active));
    await product.advance(REMINDER_MS);
    while (this.#jobs.length > 0) await this.#work();

    const { state } = await this.#send({
      api: 'rest',
      operation: `GET ${INSTANCE}`,
      path: { processInstanceKey: this.#key },
    });
    if (state !== 'COMPLETED') this.#fail(`a ${repair} strands no instance`, textIn(state));
    for (const [type, { length }] of Map.groupBy(this.#done, (each) => each))
      if (length > (this.#repeatable.has(type) ? 2 : 1)) this.#fail(`a ${repair} repeats no work`, type);
    for (const type of this.#due.difference(new Set(this.#done)))
      this.#fail(`a ${repair} skips no work`, type);
  }

  async #move(active: readonly Step[]): Promise<void> {
    const body = this.#body;
    const own = ownRowsIn(body).flat();
    const source = this.dice.anyOf(active.filter((step) => own.includes(step)));
    if (source === undefined) return;
    const target = this.dice.oneOf(own);
    const isOntoJoin = target.kind === 'parallel' && this.dice.chance(0.5);
    const targetElementId = isOntoJoin ? joinOf(target) : target.id;
    const request = {
      moveInstructions: [
        { sourceElementInstruction: { sourceType: 'byId', sourceElementId: source.id }, targetElementId },
      ],
    };
    this.#trace.push(`move ${source.id} ${targetElementId}`);
    const dryRun = await this.#call(`/grevy${INSTANCE}/modification-dry-run`, request);
    const moved = await this.#call(`/grevy${INSTANCE}/modification`, request);
    if (moved.isSuccess !== (dryRun.isSuccess && itemsIn(itemIn(dryRun.body)['conflicts']).length === 0))
      this.#fail('a move responds as its dry run has', JSON.stringify([dryRun.body, moved.body]));
    const isWithinRow = ownRowsIn(body).some((row) => row.includes(source) && row.includes(target));
    if (!moved.isSuccess && isWithinRow)
      this.#fail('a move along one row of steps is accepted', JSON.stringify(dryRun.body));
    if (!moved.isSuccess) return;
    for (const step of stepsIn(body)) {
      const isInTarget = stepsIn([target]).includes(step);
      const isBeforeTarget = precedes(body, step, target) || (isInTarget && isOntoJoin);
      const isAfterTarget = precedes(body, target, step) || (isInTarget && !isOntoJoin);
      // The operator has named the source, which is canceled, and the target activity, which runs as a whole whatever has run before.
      const isRepeated =
        step === source ||
        (isInTarget && target.kind !== 'parallel' && target.kind !== 'fork') ||
        (isAfterTarget && precedes(body, step, source));
      const isSkipped = step === source ? !isAfterTarget : isBeforeTarget && precedes(body, source, step);
      if (isRepeated) for (const type of [...workOf(step), feeOf(step)]) this.#repeatable.add(type);
      if (isSkipped) for (const type of workOf(step)) this.#due.delete(type);
    }
  }

  async #migrate(active: Step): Promise<void> {
    const target = this.#drawing.edited(this.#body, active.id);
    const targetProcessDefinitionKey = await this.#deploy(target);
    const filter = { processInstanceKey: this.#key };
    const dryRun = await this.#post('/grevy/process-instances/migration-dry-run', {
      filter,
      targetProcessDefinitionKey,
    });
    const conflicts = itemsIn(dryRun['tokenConflicts']);
    const mappingInstructions = conflicts.flatMap(({ otherElementId = '', suggestedElementId = '' }) =>
      suggestedElementId !== '' && this.dice.chance(0.7)
        ? { sourceElementId: otherElementId, targetElementId: suggestedElementId }
        : [],
    );
    this.#trace.push(`migrate ${JSON.stringify(mappingInstructions)}`);
    const migrated = await this.#call(`/grevy${INSTANCE}/migration`, {
      targetProcessDefinitionKey,
      mappingInstructions,
    });
    if (!migrated.isSuccess && conflicts.length > 0 && mappingInstructions.length === conflicts.length)
      this.#fail('the suggested mappings resolve their conflicts', JSON.stringify(migrated.body));
    // The called processes have new versions even if the migration is rejected, so only the work of both versions is due.
    for (const type of this.#due.difference(new Set(stepsIn(target).flatMap(workOf)))) this.#due.delete(type);
  }

  /** The open jobs. The state only says for which types to poll. */
  get #jobs(): readonly { readonly type: string }[] {
    return Array.from(this.product.stateOf(1).jobs.entries(), ([, { value }]) => value);
  }

  async #work(): Promise<void> {
    const { type } = this.dice.oneOf(this.#jobs);
    const { jobs } = await this.#post('/jobs/activation', {
      type,
      timeout: 600_000,
      maxJobsToActivate: 1,
      requestTimeout: -1,
    });
    const path = { jobKey: textIn(itemsIn(jobs)[0]?.['jobKey']) };
    await this.#send({ api: 'rest', operation: 'POST /jobs/{jobKey}/completion', path, body: {} });
    this.#done.push(type);
    this.#trace.push(type);
  }

  /** Returns the key of the process definition. */
  async #deploy(body: readonly Block[]): Promise<string> {
    const text = modelOf(this.id, body);
    this.#trace.push(text);
    const files = [{ name: `${this.id}.bpmn`, text }];
    const { deployments } = await this.#send(
      deploymentRequest({ kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files }),
    );
    const definitions = itemsIn(deployments).map((each) => itemIn(each['processDefinition']));
    return textIn(
      definitions.find((each) => each['processDefinitionId'] === this.id)?.['processDefinitionKey'],
    );
  }

  #call(path: string, body: Json): Promise<Response> {
    return this.product.call(ADMINISTRATOR, {
      api: 'rest',
      operation: `POST ${path}`,
      path: { processInstanceKey: this.#key },
      body,
    });
  }

  #post(path: string, body: Json): Promise<Item> {
    return this.#send({ api: 'rest', operation: `POST ${path}`, body });
  }

  async #send(request: Request): Promise<Item> {
    const { isSuccess, body } = await this.product.call(ADMINISTRATOR, request);
    if (!isSuccess) this.#fail(`${request.operation} succeeds`, JSON.stringify(body));
    return itemIn(body);
  }

  #fail(rule: string, detail: string): never {
    throw new Violation(`moves and migrations: ${rule}`, [detail, ...this.#trace].join('\n'));
  }
}
