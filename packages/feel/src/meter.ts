/**
 * Charges time and memory to the budget of the running evaluation (ADR 20).
 *
 * Invariants:
 *  1. Evaluations are synchronous, so one meter is current at a time. Outside of `metered`, nothing is charged.
 *  2. A charge depends only on the expression and its data, never on a clock or on a cache that outlives the budget.
 *  3. Once a limit is exceeded, every further charge fails, so no caller can turn the failure into null and go on.
 */
import { BYTES, STEPS } from './costs.js';
import { LimitExceeded } from './failures.js';
import { MAX_EVALUATION_BYTES, STEPS_PER_PROGRESS_REPORT } from './limits.js';

/** What an evaluation may spend. One budget may be shared by several evaluations. */
export interface Budget {
  /** Steps that are left; `STEPS_PER_MS` of them take about a millisecond. */
  steps: number;
  /** Function invocations that are open. A host function that evaluates again with this budget adds to them. */
  callDepth?: number;
  /**
   * The extra steps that are charged for each potentially slow operation: a call of a built-in function, or arithmetic on
   * anything but small integers. If it is set, the strings in such a call also cost one step per character. Callers set it if
   * they need a tight time limit.
   */
  readonly surcharge?: number;
  /**
   * A hint that is appended to the failure message when the steps run out, such as the name of the setting that raises the limit.
   */
  readonly hint?: string | undefined;
  /**
   * Called after each evaluation with the number of steps that it has taken. Steps that were charged for cached results are not
   * included.
   */
  readonly onSpent?: ((steps: number) => void) | undefined;
  /**
   * Called about every ten milliseconds during an evaluation. The evaluation blocks the thread, so a timer could not be used for
   * this.
   */
  readonly onProgress?: (() => void) | undefined;
}

class Meter {
  /** The estimated memory of the values that were built and may still be reachable. */
  heldBytes = 0;
  /** The part of `heldBytes` that stays counted when `release` frees the memory of temporary values. */
  retainedBytes = 0;
  /** The memory that `release` has freed so far. */
  releasedBytes = 0;
  /** The estimated memory of the parsed variables, which stay cached until the evaluation ends. */
  cachedBytes = 0;
  /** The steps that were charged for cached results, although no work was done for them. */
  savedSteps = 0;
  cleanups: (() => void)[] | undefined;
  failure: string | undefined;
  /**
   * Progress is reported when fewer than this many steps are left. The threshold is never negative, so the same comparison also
   * detects a spent budget.
   */
  reportBelowSteps: number;

  constructor(readonly budget: Budget) {
    this.reportBelowSteps = nextReportOf(budget);
  }
}

/**
 * Returns the number of remaining steps at which `onProgress` is called next. Reports are due at fixed points of the whole
 * budget, and not relative to the start of each evaluation. So many short evaluations that share a budget also trigger reports.
 */
function nextReportOf({ steps }: Budget): number {
  return Math.max(Math.ceil(steps / STEPS_PER_PROGRESS_REPORT) - 1, 0) * STEPS_PER_PROGRESS_REPORT;
}

let current: Meter | undefined;

/** Charges all FEEL work inside `work` to the budget. Nested calls with the same budget share one limit of memory. */
export function metered<Result>(budget: Budget, work: () => Result): Result {
  const outer = current;
  if (outer?.budget === budget) return work();
  const stepsBefore = Math.max(budget.steps, 0);
  const meter = (current = new Meter(budget));
  try {
    return work();
  } finally {
    current = outer;
    if (meter.cleanups !== undefined) for (const cleanup of meter.cleanups) cleanup();
    budget.onSpent?.(Math.ceil(stepsBefore - Math.max(budget.steps, 0) - meter.savedSteps));
  }
}

/** Calls `cleanup` when the running FEEL evaluation ends. */
export function afterEvaluation(cleanup: () => void): void {
  if (current !== undefined) (current.cleanups ??= []).push(cleanup);
}

export function currentBudget(): Budget | undefined {
  return current?.budget;
}

/**
 * Charges steps to the budget of the running evaluation.
 * @throws LimitExceeded when the budget is spent
 */
export function spend(steps: number): void {
  if (current !== undefined && (current.budget.steps -= steps) < current.reportBelowSteps)
    reportOrFail(current);
}

function reportOrFail(meter: Meter): void {
  if (meter.budget.steps < 0) throw failureOf(meter);
  meter.reportBelowSteps = nextReportOf(meter.budget);
  meter.budget.onProgress?.();
}

function failureOf({ failure, budget: { hint } }: Meter): LimitExceeded {
  const suffix = hint === undefined ? '' : ` (${hint})`;
  return new LimitExceeded(failure ?? `The evaluation takes more steps than its budget allows${suffix}`);
}

/** Marks the budget as spent because a limit other than the step limit was exceeded, and returns the error to throw. */
export function exhaust(failure: string): LimitExceeded {
  if (current !== undefined) {
    current.failure = failure;
    current.budget.steps = -1;
  }
  return new LimitExceeded(failure);
}

/** Counts the memory of a new value. @throws LimitExceeded beyond `MAX_EVALUATION_BYTES` */
export function hold(bytes: number): void {
  if (current !== undefined && (current.heldBytes += bytes) + current.cachedBytes > MAX_EVALUATION_BYTES)
    throw exhaust(
      `The evaluation needs more than its budget of ${MAX_EVALUATION_BYTES / 2 ** 20} MB of memory`,
    );
}

/** Charges memory to the evaluation's budget for cached values, which are not released until the evaluation ends. */
export function holdCached(bytes: number): void {
  if (current !== undefined) current.cachedBytes += bytes;
  hold(0);
}

/** The charges for parsing a part of a variable. */
export interface ParsingCost {
  readonly steps: number;
  readonly bytes: number;
}

/** Returns the meter's current counters. Only the difference between two readings is meaningful. */
export function meterReading(): ParsingCost {
  return { steps: -(current?.budget.steps ?? 0), bytes: current?.cachedBytes ?? 0 };
}

/**
 * Charges the cost of parsing for a result that comes from a cache. If that would exceed a limit, it charges nothing and returns
 * false. The caller then parses the value again, so the evaluation fails exactly as it would without the cache.
 */
export function chargeCached({ steps, bytes }: ParsingCost): boolean {
  if (current === undefined) return false;
  const fits =
    steps <= current.budget.steps && current.heldBytes + current.cachedBytes + bytes <= MAX_EVALUATION_BYTES;
  if (!fits) return false;
  spend(steps);
  holdCached(bytes);
  current.savedSteps += steps;
  return true;
}

export function heldBytes(): number {
  return current === undefined ? 0 : current.heldBytes;
}

/** Releases the memory of the values that were built since `heldBytes` returned `mark`, because they have become garbage. */
export function release(mark: number): void {
  if (current === undefined) return;
  const remaining = Math.max(mark, current.retainedBytes);
  current.releasedBytes += current.heldBytes - remaining;
  current.heldBytes = remaining;
}

export function releasedBytes(): number {
  return current === undefined ? 0 : current.releasedBytes;
}

/**
 * Keeps the memory of all values built so far counted against the limit, even after `release`, and counts `bytes` more. A host
 * function calls this when it keeps references to values.
 */
export function retainValues(bytes: number): void {
  hold(bytes);
  if (current !== undefined) current.retainedBytes = current.heldBytes;
}

export function chargeString(length: number): void {
  spend(length * STEPS.copiedCharacter);
  hold(BYTES.string + length * BYTES.character);
}

export function chargeList(length: number): void {
  spend(1 + length * STEPS.copiedItem);
  hold(BYTES.list + length * BYTES.item);
}

/**
 * The longest string that V8 hashes by its content. A longer key is hashed by its length alone, so a map may compare it with
 * every other key.
 */
const LONGEST_HASHED_KEY = 16_383;

export function chargeMapAccess(key: string, mapSize: number): void {
  const passes = key.length > LONGEST_HASHED_KEY ? 1 + mapSize / 8 : 1;
  spend(STEPS.comparison + passes * key.length * STEPS.copiedCharacter);
}
