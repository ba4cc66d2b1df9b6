/**
 * Bounds the work of reading a deployment, because a partition does nothing else meanwhile (ADR 185). The work is counted, not
 * timed, so a gateway, a partition and `grevy check` come to the same verdict.
 */
import type { ReadMeter } from '@grevy/bpmn';
import type { FileResults } from '@grevy/protocol/file-cache';
import { BYTES_PER_READ_BUDGET, CHARACTERS_PER_FEEL_TOKEN, READ_BUDGET } from '../../limits.js';

type Work = keyof typeof READ_BUDGET;

export type ReadLimits = Readonly<Record<Work, number>>;

const FEEL_TOKEN = /[\p{L}\p{N}_]{1,64}|\S/gu;

const SPLIT = 'Split it into smaller files, and deploy them separately.';

/** The texts for an exceeded budget, by kind of work: the name of its unit, and advice for a file that needs too much. */
const EXPLANATIONS: Readonly<Record<Work, readonly [unit: string, remedy: string]>> = {
  files: ['files', SPLIT],
  xmlNodes: ['XML elements and attributes', SPLIT],
  elements: ['flow nodes, sequence flows and decisions', SPLIT],
  feelTokens: [
    'words and symbols of FEEL',
    'Shorten its expressions and mappings, or move their data into variables.',
  ],
  evaluationSteps: [
    'steps to evaluate the names and timers of start events',
    'Simplify those expressions and timers.',
  ],
  lookups: ['steps to check how elements refer to each other', SPLIT],
  errorCharacters: ['characters of error messages', 'It has very many errors; check a part of it first.'],
};

export class BudgetExceededError extends Error {
  override readonly name = 'BudgetExceededError';
}

/** The budget of one deployment. Its methods throw `BudgetExceededError`. */
export class ReadBudget implements ReadMeter {
  readonly #deploymentLimits: ReadLimits;
  readonly #spent: Record<Work, number> = mapLimits(READ_BUDGET, () => 0);
  #spentBeforeFile: ReadLimits = this.#spent;
  #fileLimits: ReadLimits;
  /** The maximum values of `#spent` while the current file is read. */
  #ceilings: ReadLimits;
  #evaluations = 0;

  constructor(
    deploymentBytes: number,
    private readonly limits: ReadLimits = READ_BUDGET,
  ) {
    this.#deploymentLimits = this.#fileLimits = this.#ceilings = this.#limitsFor(deploymentBytes);
  }

  get maxFiles(): number {
    return this.#deploymentLimits.files;
  }

  beginFile(bytes: number): void {
    this.#spentBeforeFile = { ...this.#spent };
    this.#fileLimits = this.#limitsFor(bytes);
    this.#ceilings = mapLimits(this.#fileLimits, (limit, work) =>
      Math.min(this.#spent[work] + limit, this.#deploymentLimits[work]),
    );
    this.#reserve('files', 1);
  }

  xmlNodes(count: number): void {
    this.#reserve('xmlNodes', count);
  }

  elements(count: number): void {
    this.#reserve('elements', count);
  }

  /**
   * Charges lookups to the budget. This does the same as `#reserve`, but is faster because its property names are fixed, which
   * matters as it is called millions of times.
   */
  lookups(count: number): void {
    if (this.#spent.lookups + count > this.#ceilings.lookups) throw this.#exceeded('lookups', count);
    this.#spent.lookups += count;
  }

  feelText(text: string): void {
    this.#reserve('feelTokens', Math.ceil(text.length / CHARACTERS_PER_FEEL_TOKEN));
    this.#spend('feelTokens', text.match(FEEL_TOKEN)?.length ?? 0);
  }

  evaluationSteps(count: number): void {
    this.#evaluations++;
    this.#spend('evaluationSteps', count);
  }

  get evaluationStepsLeft(): number {
    return this.#ceilings.evaluationSteps - this.#spent.evaluationSteps;
  }

  errorCharacters(count: number): void {
    this.#reserve('errorCharacters', count);
  }

  /**
   * Returns a cached result of `read`, and charges what it has cost. It reads again if that cost does not fit, which gives the
   * exact error, or if start events were evaluated, because they depend on the clock and on cluster variables.
   */
  cached<Result>(results: FileResults, key: string, read: () => Result): Result {
    const before = { ...this.#spent };
    const evaluationsBefore = this.#evaluations;
    const { result, cost, hasEvaluated, spentBefore } = results(key, () => ({
      result: read(),
      cost: mapLimits(this.#spent, (spent, work) => spent - before[work]),
      hasEvaluated: this.#evaluations > evaluationsBefore,
      spentBefore: before,
    }));
    const isNew = spentBefore === before;
    if (isNew) return result;
    const spent = mapLimits(cost, (amount, work) => before[work] + amount);
    const excess = mapLimits(spent, (amount, work) => amount - this.#ceilings[work]);
    if (hasEvaluated || Object.values(excess).some((amount) => amount > 0)) return read();
    Object.assign(this.#spent, spent);
    return result;
  }

  /**
   * Charges work before it is done, and throws if it would exceed the budget. Nothing is charged in that case, so the rest of the
   * budget stays available for the deployment's next file.
   */
  #reserve(work: Work, amount: number): void {
    if (this.#spent[work] + amount > this.#ceilings[work]) throw this.#exceeded(work, amount);
    this.#spent[work] += amount;
  }

  /**
   * Charges work that has already been done, and throws if it exceeds the budget. The budget is used up even then. Otherwise
   * every further file of the deployment could cause the same excess work again.
   */
  #spend(work: Work, amount: number): void {
    const error =
      this.#spent[work] + amount > this.#ceilings[work] ? this.#exceeded(work, amount) : undefined;
    this.#spent[work] = Math.min(this.#spent[work] + amount, this.#ceilings[work]);
    if (error !== undefined) throw error;
  }

  #exceeded(work: Work, amount: number): BudgetExceededError {
    const [unit, remedy] = EXPLANATIONS[work];
    const ofFile = this.#spent[work] - this.#spentBeforeFile[work] + amount;
    return new BudgetExceededError(
      ofFile > this.#fileLimits[work]
        ? `The file exceeds its budget of ${this.#fileLimits[work]} ${unit}. ${remedy}`
        : `With this file, the deployment exceeds its budget of ${this.#deploymentLimits[work]} ${unit}. Deploy fewer files at once.`,
    );
  }

  #limitsFor(bytes: number): ReadLimits {
    return mapLimits(this.limits, (limit) => Math.floor(limit * Math.max(1, bytes / BYTES_PER_READ_BUDGET)));
  }
}

function mapLimits(limits: ReadLimits, map: (limit: number, work: Work) => number): Record<Work, number> {
  const of = (work: Work): number => map(limits[work], work);
  return {
    files: of('files'),
    xmlNodes: of('xmlNodes'),
    elements: of('elements'),
    feelTokens: of('feelTokens'),
    evaluationSteps: of('evaluationSteps'),
    lookups: of('lookups'),
    errorCharacters: of('errorCharacters'),
  };
}
