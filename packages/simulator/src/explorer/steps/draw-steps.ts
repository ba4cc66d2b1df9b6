/**
 * Generates the random steps of a scenario. Each step is chosen based on the product's state after the earlier steps (ADR 190).
 */
import { Dice, type Weighted } from '../dice.js';
import type { Keys } from '../keys.js';
import { CLUSTER_VARIABLE_NAMES, DECISION_ID, FORM_ID, MESSAGE_NAMES, SCRIPT_ID } from '../models/names.js';
import { ADMINISTRATOR, type Product } from '../product.js';
import type { Action } from '../scenario.js';
import { Deployments } from './deployments.js';
import { drawRequest } from './draw-request.js';
import { tenantIdsOf } from './identity-names.js';
import { IdentitySteps } from './identity-steps.js';
import type { Fields, Intention } from './intention.js';
import { INTENTIONS } from './intentions/intentions.js';
import { DRAWN_OPERATIONS, type DrawnOperation } from './operations.js';
import { readyRoleSteps } from './ready-role-steps.js';
import { Situation } from './situation.js';
import { withWrongKey } from './wrong-keys.js';

export interface StepSource {
  /**
   * Returns the next action, or undefined at the end of the scenario. The previous step must have run, so that its keys are
   * known.
   */
  next(): Action | undefined;
}

/** Generates an action, or returns undefined if the current state allows no action of this kind. */
type Draw = () => Action | undefined;

const FEWEST_STEPS = 50;
const MOST_STEPS = 150;
const SHARE_OF_WRONG_KEYS = 0.08;
/**
 * Matches the operations that create entities such as documents. A scenario may begin with them, so that its later operations
 * find such entities.
 */
const CREATIONS =
  /^POST \/(documents|mapping-rules|global-task-listeners|cluster-variables\/(global|tenants\/.*))$/;
const STARTS = /^(POST \/process-instances|CreateProcessInstance(WithResult)?)$/;
const DURATIONS_MS = [1000, 6000, 11_000, 61_000, 86_400_000];

export function drawSteps(product: Product, keys: Keys, random: () => number, isCrowded = false): StepSource {
  const actions = new StepDrawing(new Situation(product, keys, new Dice(random), isCrowded)).actions();
  return { next: () => actions.next().value };
}

class StepDrawing {
  readonly #deployments: Deployments;
  readonly #identities: IdentitySteps;
  #starts = 0;

  constructor(private readonly situation: Situation) {
    this.#deployments = new Deployments(situation);
    const { processIds } = this.#deployments;
    this.#identities = new IdentitySteps(situation.dice.random, situation.product.installation, {
      PROCESS_DEFINITION: processIds,
      RESOURCE: [...processIds, FORM_ID, SCRIPT_ID],
      DECISION_DEFINITION: [DECISION_ID],
      MESSAGE: MESSAGE_NAMES,
      CLUSTER_VARIABLE: CLUSTER_VARIABLE_NAMES,
    });
  }

  *actions(): Generator<Action, undefined> {
    const { dice, product } = this.situation;
    yield* this.#identities.opening();
    for (const tenantId of tenantIdsOf(product.installation)) {
      for (const processId of this.#deployments.processIds.toReversed())
        yield this.#deployments.draw(ADMINISTRATOR, processId, tenantId);
    }
    for (const operation of DRAWN_OPERATIONS) {
      if (CREATIONS.test(operation.name) && dice.uses(operation.name, 0.6))
        yield this.#operation(operation, ADMINISTRATOR);
    }
    const draws = this.#enabledDraws();
    for (let left = dice.integer(FEWEST_STEPS, MOST_STEPS); left > 0;) {
      const action = dice.weighted(draws)();
      if (action === undefined) continue;
      left -= 1;
      yield action;
    }
    if (product.installation.hasAuthorizations && !this.situation.isCrowded)
      yield* readyRoleSteps(this.situation);
  }

  #enabledDraws(): readonly Weighted<Draw>[] {
    const { situation } = this;
    const { dice, product } = situation;
    const ifEnabled = (feature: string, weight: number) => (dice.enables(feature) ? weight : 0);
    const [essential, disturbing] = situation.isCrowded ? [3, 0] : [1, 1];
    const deploy = () =>
      this.#deployments.draw(
        this.#identities.caller(),
        dice.oneOf(this.#deployments.processIds),
        situation.anyTenantId(),
      );
    return [
      ...INTENTIONS.map((intention, index): Weighted<Draw> => [
        intention.isEssential
          ? intention.weight * essential
          : ifEnabled(`intention ${index}`, intention.weight),
        () => this.#intended(intention),
      ]),
      [12, () => this.#operation(dice.oneOf(DRAWN_OPERATIONS))],
      [3, deploy],
      [product.installation.hasAuthorizations ? 3 : 0, () => this.#identities.change()],
      [2, () => ({ kind: 'advance', durationMs: dice.oneOf(DURATIONS_MS) })],
      [ifEnabled('restarts', disturbing), () => ({ kind: 'restart', isKilled: dice.chance(0.5) })],
      [
        ifEnabled('failovers', disturbing),
        () => ({ kind: 'failover', partitionId: dice.oneOf(product.partitionIds) }),
      ],
      [ifEnabled('added partitions', 0.5), () => ({ kind: 'add-partition' })],
    ];
  }

  #intended(intention: Intention): Action | undefined {
    const fields = intention.draw(this.situation);
    const operations = DRAWN_OPERATIONS.filter(({ name }) => intention.operations.test(name));
    return fields && this.#call(this.situation.dice.oneOf(operations), fields);
  }

  #operation(operation: DrawnOperation, caller?: string): Action {
    const intention = INTENTIONS.find(({ operations }) => operations.test(operation.name));
    return this.#call(operation, intention?.draw(this.situation) ?? {}, caller);
  }

  #call(operation: DrawnOperation, fields: Fields, caller = this.#identities.caller()): Action {
    const { situation } = this;
    const right = drawRequest(situation, operation, fields);
    const request = situation.dice.chance(SHARE_OF_WRONG_KEYS) ? withWrongKey(situation, right) : right;
    const hasKey = STARTS.test(operation.name) && ++this.#starts % 2 === 0;
    return {
      kind: 'call',
      caller,
      request: hasKey ? { ...request, idempotencyKey: `start-${this.#starts}` } : request,
    };
  }
}
