/**
 * Finds the sequence flows that lead into joining parallel and inclusive gateways. Tokens wait there without an element instance.
 */
import { MAX_CACHED_DEFINITIONS } from '../../limits.js';
import type { Database, Statement } from '../../storage/sqlite.js';

export interface JoinModel {
  /** The ids of all flows into a gateway, by the id of the gateway. Both are ids in the table `elements`. */
  readonly flowsInto: ReadonlyMap<number, readonly number[]>;
  /** Maps the ID of each sequence flow that leads into a joining parallel or inclusive gateway to that gateway's ID. */
  readonly gatewayBehind: ReadonlyMap<number, number>;
}

export class JoinModels {
  readonly #models = new Map<number, JoinModel>();
  readonly #select: Statement<{ flow: number; gateway: number }>;

  constructor(database: Database) {
    this.#select = database.prepare(`
      SELECT flow.id AS flow, gateway.id AS gateway
      FROM elements gateway JOIN elements flow ON flow.definition = gateway.definition AND flow.target = gateway.elementId
      WHERE gateway.definition = ? AND gateway.type IN ('parallelGateway', 'inclusiveGateway') AND flow.type = 'sequenceFlow'`);
  }

  clear(): void {
    this.#models.clear();
  }

  of(definition: number): JoinModel {
    const known = this.#models.get(definition);
    if (known !== undefined) return known;
    const flowsInto = new Map<number, number[]>();
    for (const { flow, gateway } of this.#select.all(definition)) {
      flowsInto.set(gateway, [...(flowsInto.get(gateway) ?? []), flow]);
    }
    for (const [gateway, flows] of flowsInto) if (flows.length < 2) flowsInto.delete(gateway);
    const gatewayBehind = new Map(
      [...flowsInto].flatMap(([gateway, flows]) => flows.map((flow) => [flow, gateway] as const)),
    );
    if (this.#models.size >= MAX_CACHED_DEFINITIONS) this.#models.clear();
    const model = { flowsInto, gatewayBehind };
    this.#models.set(definition, model);
    return model;
  }
}
