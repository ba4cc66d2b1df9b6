import type { GrevyClient } from 'grevy/client';

const PRICES = { basic: 9, team: 49, enterprise: 199 };

export type Plan = keyof typeof PRICES;

export function isPlan(value: unknown): value is Plan {
  return typeof value === 'string' && Object.hasOwn(PRICES, value);
}

export function openWorkers(client: GrevyClient): void {
  client.openWorker({
    type: 'price-plan',
    handler: (_job, context) => context.complete({ price: PRICES[context.variables.newPlan] }),
  });
}
