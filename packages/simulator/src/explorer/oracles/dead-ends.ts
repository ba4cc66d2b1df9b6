/** The dead-end oracle checks that an operator can end every instance, and that no state of the instance is left behind. */
import { type Key, keyToText } from '@grevy/protocol';
import { rowsOf } from '../engine-rows.js';
import { type Oracle, Violation } from '../oracle.js';
import { ADMINISTRATOR, type Json, type Product } from '../product.js';
import { checkNothingIsLeft, checkOwners, checkStartLocks, checkWaitStates } from './instance-state.js';

/**
 * The maximum number of attempts to end an instance. Each attempt completes at least one listener, and no generated model runs
 * this many listeners during a cancellation, so the attempts always suffice.
 */
const MAX_ATTEMPTS = 40;

export function deadEndsOracle(product: Product, random: () => number): Oracle {
  const inspect = (): void => {
    checkOwners(product);
    checkStartLocks(product);
    checkWaitStates(product);
  };
  return {
    afterCall({ records }) {
      if (records.length > 0) inspect();
    },
    inspect,
    async conclude() {
      const operator = new Operator(product, random);
      // The running instances are listed again after each one has ended, because its end may let a buffered message start a new
      // instance.
      for (let [key] = rootKeys(product); key !== undefined; [key] = rootKeys(product)) {
        await operator.end(key);
        inspect();
      }
      checkNothingIsLeft(product);
    },
  };
}

function rootKeys(product: Product): readonly Key[] {
  return rowsOf(product, (state) => state.elementInstances)
    .filter(({ value }) => value.bpmnElementType === 'PROCESS' && value.parentProcessInstanceKey < 0)
    .map(({ key }) => key);
}

/** The jobs of `canceling` and `cancel` listeners that have no incident. */
function healthyListenerJobs(product: Product): readonly Key[] {
  const stuck = new Set(rowsOf(product, (state) => state.incidents).map(({ value }) => value.jobKey));
  return rowsOf(product, (state) => state.jobs)
    .filter(
      ({ key, value }) => ['CANCELING', 'CANCEL'].includes(value.jobListenerEventType) && !stuck.has(key),
    )
    .map(({ key }) => key);
}

/** A simulated operator who ends instances, and changes the state only through the REST API. */
class Operator {
  /** The operations that were tried on the current instance, each with its response status. */
  readonly #tried = new Set<string>();

  constructor(
    private readonly product: Product,
    private readonly random: () => number,
  ) {}

  /**
   * Cancels an instance, and tries further remedies until it has ended.
   * @throws Violation if the instance is still running after all attempts
   */
  async end(key: Key): Promise<void> {
    const path = { processInstanceKey: keyToText(key) };
    const cancel = (body?: Json) =>
      this.#call('POST /process-instances/{processInstanceKey}/cancellation', path, body);
    const remedies = [
      () => this.#workOffListeners(),
      () => cancel({ skipListeners: true }),
      () => this.#terminateElements(key),
    ];
    const isRunning = () => rootKeys(this.product).includes(key);
    this.#tried.clear();
    await cancel();
    const healthy = healthyListenerJobs(this.product);
    if (isRunning()) await cancel();
    const left = healthyListenerJobs(this.product);
    const dropped = healthy.filter((job) => !left.includes(job)).map(keyToText);
    if (dropped.length > 0)
      throw new Violation(
        'dead ends: a repeated cancellation skips no healthy listener',
        `the jobs ${dropped.join(', ')} are gone`,
      );
    const first = Math.floor(this.random() * remedies.length);
    for (let attempt = 0; attempt < MAX_ATTEMPTS && isRunning(); attempt++)
      await remedies[(first + attempt) % remedies.length]?.();
    if (!isRunning()) return;
    const incidents = rowsOf(this.product, (state) => state.incidents).map(({ value }) => value.errorMessage);
    const detail = [`${path.processInstanceKey} still runs after`, ...this.#tried, ...incidents].join('\n');
    throw new Violation('dead ends: an operator can end every instance', detail);
  }

  /** Completes the jobs of the `canceling` and `cancel` listeners of all instances, and resolves the incidents of these listeners. */
  async #workOffListeners(): Promise<void> {
    const { product } = this;
    const tasks = rowsOf(product, (state) => state.userTasks.native).filter(
      ({ state }) => state === 'CANCELING',
    );
    const terminating = rowsOf(product, (state) => state.elementInstances).filter(
      ({ state, value }) => state === 'ELEMENT_TERMINATING' && value.bpmnElementType === 'PROCESS',
    );
    const isOfListener = ({ value }: { readonly value: { readonly elementInstanceKey: Key } }) =>
      terminating.some(({ key }) => key === value.elementInstanceKey) ||
      tasks.some((task) => task.value.elementInstanceKey === value.elementInstanceKey);
    for (const { key, value } of rowsOf(product, (state) => state.incidents).filter(isOfListener)) {
      if (value.jobKey > 0)
        await this.#call(
          'PATCH /jobs/{jobKey}',
          { jobKey: keyToText(value.jobKey) },
          { changeset: { retries: 1 } },
        );
      await this.#call('POST /incidents/{incidentKey}/resolution', { incidentKey: keyToText(key) });
    }
    for (const { key } of rowsOf(product, (state) => state.jobs).filter(isOfListener))
      await this.#call('POST /jobs/{jobKey}/completion', { jobKey: keyToText(key) }, { ignoreLease: true });
  }

  #terminateElements(instanceKey: Key): Promise<void> {
    const terminateInstructions = rowsOf(this.product, (state) => state.elementInstances)
      .filter(({ value }) => value.flowScopeKey === instanceKey)
      .map(({ key }) => ({ elementInstanceKey: keyToText(key) }));
    const path = { processInstanceKey: keyToText(instanceKey) };
    return this.#call('POST /process-instances/{processInstanceKey}/modification', path, {
      terminateInstructions,
    });
  }

  async #call(operation: string, path: Readonly<Record<string, string>>, body: Json = {}): Promise<void> {
    const { status } = await this.product.call(ADMINISTRATOR, { api: 'rest', operation, path, body });
    this.#tried.add(`${operation}: ${status}`);
  }
}
