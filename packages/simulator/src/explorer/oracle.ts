/** The interface of test oracles. An oracle checks the product's behaviour, and shares no code with the part that it checks. */
import type { AnyRecord } from '@grevy/protocol';
import type { Product, Request, Response } from './product.js';
import type { Action } from './scenario.js';

/** One request of a scenario, with its result. */
export interface Exchange {
  readonly caller: string;
  readonly request: Request;
  readonly response: Response;
  /** The records that were written from the request until the product was idle again. */
  readonly records: readonly AnyRecord[];
}

/** The error that an oracle throws when the product breaks a rule. */
export class Violation extends Error {
  /**
   * Creates the error.
   * @param rule names the broken rule and the operation or entity, without keys or other values. When a failing scenario is
   * minimized, a smaller one counts as showing the same bug if it breaks the same rule.
   */
  constructor(
    readonly rule: string,
    detail: string,
  ) {
    super(`${rule}: ${detail}`);
  }
}

/**
 * The hooks of an oracle, each of which throws a `Violation` if its check fails. Requests that an oracle sends itself do not
 * trigger the hooks.
 */
export interface Oracle {
  /** Called before each request of the scenario. The oracle may read, but must not change anything. */
  beforeCall?(caller: string, request: Request): Promise<void>;
  /** Called after each request of the scenario. */
  afterCall?(exchange: Exchange): void | Promise<void>;
  /** Called after each action of the scenario. `response` is only set if the action was a call or a deployment. */
  afterAction?(action: Action, response: Response | undefined): Promise<void>;
  /** Called periodically and after the last step. The oracle may read, but must not change anything. */
  inspect?(): void | Promise<void>;
  /**
   * Called once after the last inspection. The oracle may change the product's state, in which case all oracles inspect once
   * more.
   */
  conclude?(): void | Promise<void>;
  /** Releases the oracle's resources. It is also called after a finding. */
  close?(): Promise<void>;
}

/** Creates an oracle. `random` is the oracle's own random sequence, so that its choices do not change the scenario. */
export type CreateOracle = (product: Product, random: () => number) => Oracle;

/** Returns the first line of a message without its numbers and quoted names, for use in the name of a rule. */
export function withoutValues(message: string): string {
  const [line = ''] = message.split('\n');
  return line.replaceAll(/'[^']*'|"[^"]*"|\d+/g, '…').slice(0, 160);
}
