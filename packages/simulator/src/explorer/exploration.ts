/**
 * Runs a scenario against Grevy and lets the oracles check each step. The scenario is either given, or generated step by step
 * from a seed.
 */
import { DEFAULT_LIMITS } from '@grevy/engine';
import { messageOf } from '@grevy/protocol/message-of';
import { seededRandom } from '@grevy/runtime';
import { deploymentRequest } from './deployment-request.js';
import { Dice } from './dice.js';
import { Keys } from './keys.js';
import {
  FIRST_ROUND_TRIP_STEP,
  LAST_ROUND_TRIP_STEP,
  MAX_RECORDS,
  MAX_STEPS,
  SMALL_LOOP_STEPS,
  SMALL_MESSAGE_BYTES,
  STEPS_PER_INSPECTION,
} from './limits.js';
import { type CreateOracle, type Oracle, Violation, withoutValues } from './oracle.js';
import { ORACLES, ROUND_TRIP_ORACLES, SIZE_ORACLES } from './oracles/oracles.js';
import { EndlessScenario, type Installation, type Product, type Request, type Response } from './product.js';
import { startProduct } from './product/start-product.js';
import { beginRoundTrip, type RoundTrip, type RoundTripCounts } from './round-trip/round-trip.js';
import { type Action, type Inspection, type Reader, READERS, type Scenario, type Step } from './scenario.js';
import { drawSteps } from './steps/draw-steps.js';
import { withFieldAtMaximum } from './steps/field-maxima.js';
import { largeBufferedMessages, withLargeVariables } from './steps/large-variables.js';
import { mayResumeTooManyLoops, startOfRunaway, withoutBrakes } from './steps/runaways.js';

export interface Finding {
  readonly rule: string;
  readonly message: string;
}

export interface Exploration {
  /** The scenario with the steps that were run, up to the finding if there is one. */
  readonly scenario: Scenario;
  /** The first violation, or undefined if no rule was broken. */
  readonly finding: Finding | undefined;
  /** Whether the scenario was stopped early, because a model has an endless loop. */
  readonly isAbandoned: boolean;
  /** Maps each operation that was called to whether it succeeded at least once. */
  readonly operations: Readonly<Record<string, boolean>>;
  /** The IDs of the steps in which at least one event was written. */
  readonly effectiveSteps: readonly number[];
  readonly recordCount: number;
  readonly roundTrips: readonly (RoundTripCounts & { readonly reader: Reader })[];
}

type Steps = (product: Product, keys: Keys) => Iterable<Step>;

/** The wall clock moves this far before each step, so that the records of two steps have different times. */
const STEP_MS = 7;
const INSPECTION: Inspection = { kind: 'inspect' };

/** Generates and runs the scenario of a seed. A seed always gives the same scenario, as long as the code does not change. */
export function explore(seed: number, oracles = ORACLES): Promise<Exploration> {
  if (seed % 100 >= 90 && oracles === ORACLES) return exploreSizes(seed);
  if (seed % 100 >= 80 && oracles === ORACLES) return exploreRunaways(seed);
  if (seed % 100 >= 70 && oracles === ORACLES) return exploreMaxima(seed);
  const random = sequenceOf(seed, 'steps');
  return run(seed, drawInstallation(random), oracles, function* (product, keys) {
    const source = drawSteps(product, keys, random);
    for (let id = 1; id <= MAX_STEPS; id++) {
      const action = id % STEPS_PER_INSPECTION === 0 ? INSPECTION : source.next();
      if (action === undefined) return;
      yield { id, ...action };
    }
  });
}

/** Explores a scenario with a small maximum message size, and variables that nearly fill it. A tenth of the seeds does this. */
function exploreSizes(seed: number): Promise<Exploration> {
  const random = sequenceOf(seed, 'steps');
  const opening = largeBufferedMessages(SMALL_MESSAGE_BYTES);
  const change = (action: Action) => withLargeVariables(action, SMALL_MESSAGE_BYTES, random);
  return exploreLimit(seed, random, { maxMessageBytes: SMALL_MESSAGE_BYTES }, opening, change);
}

/** Explores a scenario with models that loop without waiting, and a small loop budget. A tenth of the seeds does this. */
function exploreRunaways(seed: number): Promise<Exploration> {
  const random = sequenceOf(seed, 'steps');
  return exploreLimit(
    seed,
    random,
    { maxLoopSteps: SMALL_LOOP_STEPS },
    startOfRunaway(random),
    withoutBrakes,
  );
}

/**
 * Explores a scenario whose request fields have their maximum size, so that records may exceed the default message size. A tenth
 * of the seeds does this.
 */
function exploreMaxima(seed: number): Promise<Exploration> {
  const dice = new Dice(sequenceOf(seed, 'steps'));
  const change = (action: Action) => withFieldAtMaximum(action, dice);
  return exploreLimit(seed, dice.random, { maxMessageBytes: DEFAULT_LIMITS.maxBatchBytes }, [], change);
}

function exploreLimit(
  seed: number,
  random: () => number,
  limit: Partial<Installation>,
  opening: readonly Action[],
  change: (action: Action) => Action,
): Promise<Exploration> {
  const installation = { ...drawInstallation(random), hasAuthorizations: false, hasTenants: false, ...limit };
  return run(seed, installation, SIZE_ORACLES, function* (product, keys) {
    const source = drawSteps(product, keys, random, true);
    yield* opening.map((action, index) => ({ id: index + 1, ...action }));
    for (let id = opening.length + 1; id <= MAX_STEPS && product.records.length <= MAX_RECORDS; id++) {
      const action = source.next();
      if (action === undefined) return;
      if (!mayResumeTooManyLoops(action, product)) yield { id, ...change(action) };
    }
  });
}

/**
 * Explores a scenario with one, three or five partitions that, at random steps, exports its state and imports it through each
 * reader.
 */
export function exploreRoundTrips(seed: number, oracles = ROUND_TRIP_ORACLES): Promise<Exploration> {
  const random = sequenceOf(seed, 'steps');
  const installation = {
    brokers: 1,
    partitions: 1 + 2 * (seed % 3),
    hasAuthorizations: random() < 0.2,
    hasTenants: random() < 0.2,
  } as const;
  const stepCount = LAST_ROUND_TRIP_STEP - FIRST_ROUND_TRIP_STEP;
  const pending = READERS.map((reader) => ({ reader, id: FIRST_ROUND_TRIP_STEP + random() * stepCount }));
  pending.sort((a, b) => b.id - a.id);
  return run(seed, installation, oracles, function* (product, keys) {
    const source = drawSteps(product, keys, random, true);
    for (let id = 1; id <= MAX_STEPS; id++) {
      const action = id > (pending.at(-1)?.id ?? Infinity) ? undefined : source.next();
      // Calls that change job policies or schedules are skipped. An import bundle contains neither, so the imported installation
      // would behave differently.
      if (action?.kind === 'call' && /\/(job-policies|schedules)/.test(action.request.operation)) continue;
      const reader = action === undefined ? pending.pop()?.reader : undefined;
      if (action !== undefined) yield { id, ...action };
      else if (reader === undefined) return;
      else yield { id, kind: 'round-trip', reader };
    }
  });
}

export function repeatScenario(
  { seed, installation, steps }: Scenario,
  oracles = steps.some(({ kind }) => kind === 'round-trip') ? ROUND_TRIP_ORACLES : ORACLES,
): Promise<Exploration> {
  const hasSmallLimit =
    (installation.maxMessageBytes ?? installation.maxLoopSteps) !== undefined && oracles === ORACLES;
  return run(seed, installation, hasSmallLimit ? SIZE_ORACLES : oracles, () => steps);
}

/**
 * Runs a scenario in a test.
 * @throws Error if the scenario breaks a rule, or cannot be run to its end
 */
export async function runScenario(scenario: Scenario, oracles?: readonly CreateOracle[]): Promise<void> {
  const { finding, isAbandoned } = await repeatScenario(scenario, oracles);
  if (finding !== undefined) throw new Error(finding.message);
  if (isAbandoned) throw new EndlessScenario();
}

/**
 * Builds the result for a simulation run that has crashed its thread or does not end. If the run was generated from a seed, the
 * result has no steps, because they were lost with the thread.
 */
export function crashedExploration(task: number | Scenario, error: unknown): Exploration {
  const scenario =
    typeof task === 'number'
      ? { seed: task, installation: drawInstallation(sequenceOf(task, 'steps')), steps: [] }
      : task;
  const finding = findingOf(error, undefined);
  return {
    scenario,
    finding,
    isAbandoned: false,
    operations: {},
    effectiveSteps: [],
    recordCount: 0,
    roundTrips: [],
  };
}

function drawInstallation(random: () => number): Installation {
  return {
    brokers: random() < 0.2 ? 3 : 1,
    partitions: 1 + Math.floor(random() * 3),
    hasAuthorizations: random() < 0.6,
    hasTenants: random() < 0.4,
  };
}

/**
 * Returns a separate random sequence for each purpose, so that adding an oracle changes neither the steps nor the other oracles.
 */
function sequenceOf(seed: number, purpose: string): () => number {
  const mixed = purpose
    .split('')
    .reduce((hash, letter) => Math.imul(hash ^ letter.charCodeAt(0), 0x01000193), seed);
  return seededRandom(seededRandom(mixed)() * 2 ** 32);
}

async function run(
  seed: number,
  installation: Installation,
  oracles: readonly CreateOracle[],
  stepsOf: Steps,
): Promise<Exploration> {
  let running: RunningScenario | undefined;
  let finding: Finding | undefined;
  let isAbandoned = false;
  try {
    running = new RunningScenario(await startProduct(installation, seed), oracles, seed);
    for (const step of stepsOf(running.product, running.keys)) await running.take(step);
    await running.conclude();
  } catch (error) {
    isAbandoned = error instanceof EndlessScenario;
    if (!isAbandoned) finding = findingOf(error, running?.product);
  } finally {
    await running?.close();
  }
  const { steps = [], effectiveSteps = [], operations = {}, roundTrips = [], product } = running ?? {};
  const recordCount = product?.records.length ?? 0;
  return {
    scenario: { seed, installation, steps },
    finding,
    isAbandoned,
    operations,
    effectiveSteps,
    recordCount,
    roundTrips: roundTrips.map(({ reader, counts }) => ({ reader, ...counts })),
  };
}

/** Converts an error to a finding. An exception of the explorer itself also counts, so that it is shrunk and reported. */
function findingOf(error: unknown, product: Product | undefined): Finding {
  const logged = product?.loggedErrors.at(-1)?.detail;
  const suffix =
    logged === undefined || messageOf(error).includes(logged) ? '' : `\nLast logged error: ${logged}`;
  if (error instanceof Violation) return { rule: error.rule, message: error.message + suffix };
  const rule = `nothing is thrown, but: ${withoutValues(messageOf(error))}`;
  return { rule, message: `${rule}\n${error instanceof Error ? error.stack : ''}${suffix}` };
}

class RunningScenario {
  readonly keys = new Keys();
  readonly steps: Step[] = [];
  readonly effectiveSteps: number[] = [];
  readonly operations: Record<string, boolean> = {};
  readonly roundTrips: (RoundTrip & { readonly reader: Reader })[] = [];
  readonly #oracles: readonly Oracle[];
  /** The random sequence of each oracle. The sequences are seeded again for each step. */
  readonly #sequences = new Map<CreateOracle, () => number>();
  #phase = 'start';

  constructor(
    readonly product: Product,
    oracles: readonly CreateOracle[],
    private readonly seed: number,
  ) {
    this.#oracles = oracles.map((create) => create(product, () => this.#randomOf(create)));
  }

  async take(step: Step): Promise<void> {
    const { product } = this;
    const action = this.keys.resolve(step);
    if (action === undefined) return;
    this.steps.push(step);
    this.#enter(`step ${step.id}`);
    if (action.kind === 'inspect') return this.#inspect();
    if (action.kind === 'round-trip') return this.#roundTrip(step.id, action.reader);
    const firstRecord = product.records.length;
    await product.advance(STEP_MS);
    const response = await this.#act(action);
    const records = product.records.slice(firstRecord);
    this.keys.note(step.id, records);
    if (records.some(({ recordType }) => recordType === 'EVENT')) this.effectiveSteps.push(step.id);
    for (const oracle of this.#oracles) await oracle.afterAction?.(action, response);
  }

  async close(): Promise<void> {
    for (const oracle of this.#oracles) await oracle.close?.();
    await this.product.close();
  }

  async conclude(): Promise<void> {
    this.#enter('last inspection');
    await this.#inspect();
    const recordCount = this.product.records.length;
    this.#enter('conclusion');
    for (const oracle of this.#oracles) await oracle.conclude?.();
    if (this.product.records.length > recordCount) await this.#inspect();
    for (const roundTrip of this.roundTrips) roundTrip.conclude();
  }

  async #roundTrip(stepId: number, reader: Reader): Promise<void> {
    this.effectiveSteps.push(stepId);
    const random = sequenceOf(this.seed, `round trip ${stepId}`);
    this.roundTrips.push({ reader, ...(await beginRoundTrip(this.product, reader, this.seed, random)) });
  }

  #enter(phase: string): void {
    this.#phase = phase;
    this.#sequences.clear();
  }

  #randomOf(oracle: CreateOracle): number {
    const random = this.#sequences.get(oracle) ?? sequenceOf(this.seed, `${oracle.name} ${this.#phase}`);
    this.#sequences.set(oracle, random);
    return random();
  }

  async #act(action: Action): Promise<Response | undefined> {
    if (action.kind === 'call') return this.#call(action.caller, action.request);
    if (action.kind === 'deploy') return this.#call(action.caller, deploymentRequest(action));
    await (action.kind === 'advance'
      ? this.product.advance(action.durationMs)
      : this.product.disturb(action));
    return undefined;
  }

  async #call(caller: string, request: Request): Promise<Response> {
    const { product } = this;
    for (const oracle of this.#oracles) await oracle.beforeCall?.(caller, request);
    const firstRecord = product.records.length;
    const response = await product.call(caller, request);
    this.operations[request.operation] ||= response.isSuccess;
    const exchange = { caller, request, response, records: product.records.slice(firstRecord) };
    for (const oracle of this.#oracles) await oracle.afterCall?.(exchange);
    return response;
  }

  async #inspect(): Promise<void> {
    for (const oracle of this.#oracles) await oracle.inspect?.();
  }
}
