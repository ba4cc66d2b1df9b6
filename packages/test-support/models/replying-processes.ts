// Processes that reply to the message `<process ID>-change` with the price of its `plan`, and the oracle of their replies.
import assert from 'node:assert/strict';
import type { GrevyClient } from '@grevy/client';
import { modelToXml } from './model-language.js';

const message = (id: string) => `onMessage=${id}-change correlationKey="=id"`;
const PRICE = 'price: serviceTask type=reply-price';
const TWO_STEPS = `quote: serviceTask type=reply-quote
  total: serviceTask type=reply-total
  q1: changed -> quote
  q2: quote -> total`;
const withHandler = (id: string, attributes: string, steps: string) => `process ${id}
  start: startEvent
  rest: userTask native=true
  f1: start -> rest
  handler: subProcess triggeredByEvent=true ${attributes} {
    changed: startEvent ${message(id)} interrupting=false
    ${steps}
  }`;

/** `outcomes` has the statuses that simultaneous requests to one instance may get besides their own reply. */
export const REPLYING = {
  'local-variables': {
    outcomes: [],
    model: withHandler(
      'local-variables',
      'in.plan="=null" in.net="=null" in.price="=null" out.lastPlan="=plan" out.price="=price"',
      TWO_STEPS,
    ),
  },
  'shared-variables': {
    outcomes: ['AMBIGUOUS'],
    model: withHandler('shared-variables', '', `${PRICE}\nh1: changed -> price`),
  },
  'shared-step': {
    outcomes: ['AMBIGUOUS'],
    model: withHandler('shared-step', 'in.plan="=null" in.price="=null"', TWO_STEPS),
  },
  'boundary-path': {
    outcomes: ['AMBIGUOUS'],
    model: `process boundary-path
      start: startEvent
      rest: userTask native=true
      changed: boundaryEvent attachedTo=rest ${message('boundary-path')} cancelActivity=false
      ${PRICE}
      done: endEvent
      f1: start -> rest
      f2: changed -> price
      f3: price -> done`,
  },
  'interrupting-loop': {
    outcomes: ['NOT_CORRELATED'],
    model: `process interrupting-loop
      start: startEvent
      rest: userTask native=true
      changed: boundaryEvent attachedTo=rest ${message('interrupting-loop')}
      ${PRICE}
      f1: start -> rest
      f2: changed -> price
      f3: price -> rest`,
  },
  'script-loop': {
    outcomes: ['NOT_CORRELATED'],
    model: `process script-loop
      start: startEvent
      choose: eventBasedGateway
      changed: intermediateCatchEvent ${message('script-loop')}
      month: intermediateCatchEvent timeDuration=P30D
      price: scriptTask script="=plan * 10" result=price
      f1: start -> choose
      f2: choose -> changed
      f3: choose -> month
      f4: changed -> price
      f5: price -> choose`,
  },
  'nested-loop': {
    outcomes: ['NOT_CORRELATED'],
    model: `process nested-loop
      start: startEvent
      round: subProcess {
        begin: startEvent
        changed: receiveTask message=nested-loop-change correlationKey="=id"
        r1: begin -> changed
      }
      ${PRICE}
      f1: start -> round
      f2: round -> price
      f3: price -> round`,
  },
} as const;

export type ReplyingId = keyof typeof REPLYING;

export const REPLYING_RESOURCES = Object.entries(REPLYING).map(([id, { model }]) => ({
  name: `${id}.bpmn`,
  content: Buffer.from(modelToXml(model)),
}));

/** Opens the workers of these processes. Their pauses make the work of simultaneous messages overtake each other. */
export function openPricing(client: GrevyClient, pause: () => Promise<unknown>) {
  const results = {
    'reply-price': ({ plan }) => ({ price: plan * 10 }),
    'reply-quote': ({ plan }) => ({ net: plan * 5 }),
    'reply-total': ({ net }) => ({ price: net * 2 }),
  };
  const workers = Object.entries(results).map(([type, resultOf]) =>
    client.openWorker({
      type,
      autoComplete: true,
      timeoutMs: 10_000,
      handler: (_job, { variables }) => pause().then(() => resultOf(variables)),
    }),
  );
  return { close: () => Promise.all(workers.map((worker) => worker.close())) };
}

/** Starts an instance, and resolves to its key once its subscription is open on the message's partition. */
export async function startReplying(
  client: GrevyClient,
  bpmnProcessId: ReplyingId,
  id: string,
): Promise<string> {
  const { processInstanceKey } = await client.createProcessInstance({ bpmnProcessId, variables: { id } });
  await changePlanAlone(client, bpmnProcessId, id, 0);
  return processInstanceKey;
}

/** A request that overlaps with no other gets its reply in every shape, once the instance awaits it. */
export async function changePlanAlone(
  client: GrevyClient,
  bpmnProcessId: ReplyingId,
  id: string,
  plan: number,
): Promise<void> {
  let status = await changePlan(client, bpmnProcessId, id, plan, ['NOT_CORRELATED']);
  while (status === 'NOT_CORRELATED') status = await changePlan(client, bpmnProcessId, id, plan, [status]);
}

/** The law: a request gets the price of its own plan, or a status that the shape of its model allows. */
export async function changePlan(
  client: GrevyClient,
  bpmnProcessId: ReplyingId,
  id: string,
  plan: number,
  outcomes: readonly string[] = REPLYING[bpmnProcessId].outcomes,
): Promise<string> {
  const reply = await client.cases.requestReply({
    bpmnProcessId,
    name: `${bpmnProcessId}-change`,
    correlationKey: id,
    variables: { plan },
    fetchVariables: ['price'],
    requestTimeout: 200_000,
  });
  const place = `${bpmnProcessId} ${id} plan ${plan}: ${JSON.stringify(reply)}`;
  if (reply.status === 'COMPLETED') assert.deepEqual(reply.variables, { price: plan * 10 }, place);
  else assert.ok(outcomes.includes(reply.status), place);
  return reply.status;
}
