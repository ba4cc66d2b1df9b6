/**
 * Runs the requests of a scenario against a second installation (the twin) that differs in one respect, and compares the outcomes
 * after each step.
 */
import type { AnyRecord } from '@grevy/protocol';
import { deploymentRequest } from '../../deployment-request.js';
import { type Oracle, Violation } from '../../oracle.js';
import type { Installation, Product, Request, Response } from '../../product.js';
import { startProduct } from '../../product/start-product.js';
import type { Action } from '../../scenario.js';
import { itemIn } from '../searches/item.js';
import { Outcome } from './outcome.js';

export interface Variation {
  readonly rule: string;
  readonly installation: Installation;
  /**
   * Whether the request is sent twice to the second installation (the twin). `records` are the records that the request wrote in
   * the original run.
   */
  isSentTwice(request: Request, records: readonly AnyRecord[]): boolean;
  /**
   * Whether the documentation allows several outcomes for the last step. If so, the second run of the scenario (the twin) may
   * differ from the original, and then ends without reporting a bug.
   */
  hadChoice(outcome: Outcome): boolean;
}

const KEY_OR_TOKEN = /\w{16,}(-\w+-\w+)?/g;
const TWIN_SEED = 1;
const LISTED_DIFFERENCES = 6;
/**
 * The operations whose request contains a log position, such as the key of an audit entry. Positions differ between the original
 * run and its repetition (the twin), so the responses to these requests are not compared.
 */
const READS_BY_POSITION = [
  'GET /audit-logs/{auditLogKey}',
  'GET /grevy/process-instances/{processInstanceKey}/moment',
];

/**
 * Whether a request with a timeout of one millisecond has timed out. Its command may still be in flight, so the original run and
 * its repetition can no longer be compared.
 */
function hasTimedOutAtOnce(action: Action, response: Response | undefined): boolean {
  const isTimeout = response?.status === 504 || response?.status === 'DEADLINE_EXCEEDED';
  return isTimeout && action.kind === 'call' && Number(itemIn(action.request.body)['requestTimeout']) === 1;
}

export class TwinRun implements Oracle {
  readonly #original: Outcome;
  #twin: Outcome | undefined;
  #step = 0;
  #hasEnded = false;

  constructor(
    product: Product,
    private readonly variation: Variation,
  ) {
    this.#original = new Outcome(product);
  }

  async afterAction(action: Action, response: Response | undefined): Promise<void> {
    this.#hasEnded ||= hasTimedOutAtOnce(action, response);
    if (this.#hasEnded) return;
    const original = this.#original;
    const twin = (this.#twin ??= new Outcome(await startProduct(this.variation.installation, TWIN_SEED)));
    original.noteStep(++this.#step);
    // Requests that wrote no record, such as reads and invalid requests, are not repeated. That saves most of the time of the
    // second run.
    if (original.records.length === 0 && action.kind !== 'advance') return;
    const twinResponse = await this.#repeat(twin, action);
    twin.noteStep(this.#step);
    const [facts, twinFacts] = [original.facts(), twin.facts()];
    const differences = [
      ...[...facts]
        .filter((fact) => !twinFacts.has(fact))
        .map((fact) => `- ${fact}`)
        .slice(0, LISTED_DIFFERENCES),
      ...[...twinFacts]
        .filter((fact) => !facts.has(fact))
        .map((fact) => `+ ${fact}`)
        .slice(0, LISTED_DIFFERENCES),
    ];
    const cause = action.kind === 'call' ? action.request.operation : action.kind;
    if (!READS_BY_POSITION.includes(cause) && response?.isSuccess !== twinResponse?.isSuccess)
      differences.push(`- ${JSON.stringify(response)}`, `+ ${JSON.stringify(twinResponse)}`);
    if (differences.length === 0) return;
    this.#hasEnded = true;
    if ([original, twin].some((outcome) => this.variation.hadChoice(outcome))) return;
    if (hasTimedOutAtOnce(action, twinResponse)) return;
    throw new Violation(
      `${this.variation.rule}, after ${cause}`,
      `the twin (+) differs\n${differences.join('\n')}`,
    );
  }

  async close(): Promise<void> {
    await this.#twin?.product.close();
  }

  /**
   * Repeats an action in the second run of the scenario (the twin). Restarts, failovers and added partitions are not repeated, so
   * the comparison of both runs also checks that they do not change the outcome.
   */
  async #repeat(twin: Outcome, action: Action): Promise<Response | undefined> {
    const { product } = twin;
    const durationMs = action.kind === 'advance' ? action.durationMs : 0;
    await product.advance(this.#original.product.nowMs - durationMs - product.nowMs);
    if (durationMs > 0) await product.advance(durationMs);
    if (action.kind !== 'call' && action.kind !== 'deploy') return undefined;
    const request =
      action.kind === 'call' ? this.#translate(twin, action.request) : deploymentRequest(action);
    const response = await product.call(action.caller, request);
    if (this.variation.isSentTwice(request, this.#original.records))
      await product.call(action.caller, request);
    return response;
  }

  #translate(twin: Outcome, request: Request): Request {
    const text = JSON.stringify(request).replaceAll(
      KEY_OR_TOKEN,
      (word) => this.#original.counterpartIn(twin, word) ?? word,
    );
    return JSON.parse(text) as Request;
  }
}
