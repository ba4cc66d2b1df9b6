/** The endpoint `/actuator/clock`, which returns the server's time and lets tests change it (spec 01 §8.7). */
import { MAX_EPOCH_MS } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { ManagedBroker, ManagedClock } from '../managed-broker.js';
import {
  json,
  memberOf,
  NOT_FOUND,
  NOT_STARTED,
  type Endpoint,
  type ManagementResponse,
  problem,
} from '../endpoint.js';

export function clock(broker: () => ManagedBroker | undefined): Endpoint {
  return {
    id: 'clock',
    path: '/actuator/clock',
    methods: ['GET', 'POST', 'DELETE'],
    async answer({ method, below: [operation, ...rest], body }) {
      const running = broker();
      if (running === undefined) return NOT_STARTED;
      if (rest.length > 0) return NOT_FOUND;
      if (method === 'GET') {
        if (operation !== undefined) return NOT_FOUND;
        return formatTime((await running.adjustableClock?.freshNow()) ?? SYSTEM_RUNTIME.now());
      }
      if (method === 'DELETE') {
        if (operation !== undefined) return NOT_FOUND;
        return move(running, 'Expected to reset the clock, but the clock is immutable', 'RESET', {});
      }
      switch (operation) {
        case 'pin':
          return pin(running, body);
        case 'add':
          return add(running, body);
        default:
          return problem(
            400,
            `Expected to either \`pin\` or \`add\` to the clock, but no operation named \`${operation ?? ''}\` ` +
              'is known; make sure you wrote the correct path',
          );
      }
    },
  };
}

function pin(broker: ManagedBroker, body: unknown): ManagementResponse | Promise<ManagementResponse> {
  const atMs = integerMember(body, 'epochMilli');
  if (atMs === undefined) {
    return problem(400, 'Expected pin the clock to the given `epochMilli`, but none given');
  }
  const refusal = 'Expected to pin the clock to the given time, but it is immutable';
  return move(broker, refusal, 'PIN', { time: atMs });
}

function add(broker: ManagedBroker, body: unknown): ManagementResponse | Promise<ManagementResponse> {
  const offsetMs = integerMember(body, 'offsetMilli');
  if (offsetMs === undefined) {
    return problem(400, 'Expected to add `offsetMilli` to the clock, but none given');
  }
  const refusal = 'Expected to add time to the clock, but it is immutable';
  return move(broker, refusal, 'ADD', { offset: offsetMs });
}

async function move(
  broker: ManagedBroker,
  refusal: string,
  ...command: Parameters<ManagedClock['change']>
): Promise<ManagementResponse> {
  const { adjustableClock } = broker;
  if (adjustableClock === undefined) return problem(403, refusal);
  const outcome = await adjustableClock.change(...command);
  if (outcome.kind === 'changed') return formatTime(outcome.nowMs);
  if (outcome.kind === 'failed') return problem(503, outcome.message);
  return problem(outcome.rejectionType === 'INVALID_STATE' ? 403 : 400, outcome.reason);
}

function formatTime(epochMilli: number): ManagementResponse {
  return json({ epochMilli, instant: new Date(epochMilli).toISOString() });
}

function integerMember(body: unknown, name: string): number | undefined {
  const value = memberOf(body, name);
  return Number.isInteger(value) && Math.abs(Number(value)) <= MAX_EPOCH_MS ? Number(value) : undefined;
}
