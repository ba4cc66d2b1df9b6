/** Draws the steps of a scenario, each from what the product has done so far. */
import type { Keys } from '../keys.js';
import { ADMINISTRATOR, type Product } from '../product.js';
import type { Action } from '../scenario.js';

export interface StepSource {
  /** The step before has been run, and `keys` knows its keys. @returns undefined at the end of the scenario */
  next(): Action | undefined;
}

const MODEL = `process order
  start: startEvent
  pay: serviceTask type=pay
  f1: start -> pay`;

export function drawSteps(product: Product, keys: Keys, random: () => number): StepSource {
  const caller = ADMINISTRATOR;
  function* actions(): Generator<Action, undefined> {
    for (const api of ['rest', 'grpc'] as const) {
      yield {
        kind: 'deploy',
        caller,
        api,
        tenantId: '<default>',
        files: [{ name: 'order.bpmn', text: MODEL }],
      };
    }
    const disturbances: readonly Action[] = [
      { kind: 'restart', isKilled: random() < 0.5 },
      { kind: 'failover', partitionId: product.partitionIds.length },
      { kind: 'add-partition' },
    ];
    for (const disturbance of disturbances) {
      const body = { processDefinitionId: 'order', tenantId: '<default>' };
      yield { kind: 'call', caller, request: { api: 'rest', operation: 'POST /process-instances', body } };
      yield disturbance;
      const jobKey = keys.ofKind('job').at(-1)?.placeholder ?? '1';
      yield { kind: 'call', caller, request: { api: 'grpc', operation: 'CompleteJob', body: { jobKey } } };
      yield { kind: 'call', caller, request: { api: 'rest', operation: 'POST /jobs/search', body: {} } };
    }
  }
  const drawn = actions();
  return { next: () => drawn.next().value };
}
