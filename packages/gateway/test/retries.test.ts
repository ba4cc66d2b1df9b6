// A command that no log holds is sent again, but only for a limited time and while its caller waits (spec 01 §3).
import { FULL_ACCESS, makeKey, NO_KEY } from '@grevy/protocol';
import { topologyOf } from '@grevy/test-support/gateway/scripted-bus';
import { describe, expect, it } from 'vitest';
import { broadcastSignal } from '../src/commands/broadcast-signal.js';
import { cancelProcessInstance } from '../src/commands/cancel-process-instance.js';
import { createProcessInstance } from '../src/commands/create-process-instance.js';
import { evaluateDecision } from '../src/commands/evaluate-decision.js';
import { DISTRIBUTION_WAIT_MS, MIN_OVERLOAD_QUEUE } from '../src/limits.js';
import { failure, rejection } from './answers.js';
import { accept, scriptedGateway } from './scripted-gateway.js';

const START = {
  ...{ bpmnProcessId: 'order', version: -1, processDefinitionKey: NO_KEY, variables: '', tenantId: '' },
  ...{ startInstructions: [], runtimeInstructions: [], tags: [], businessId: '' },
};
/** With three partitions, this business ID belongs to the second. */
const OWNED_START = { ...START, businessId: 'a' };
const CANCEL = { processInstanceKey: makeKey(1, 1) };
const SIGNAL = { signalName: 'go', variables: '', tenantId: '' };
const BUSY = failure('RESOURCE_EXHAUSTED', 'Busy');
const NOT_SENT = failure('NOT_SENT', 'No leader');
const UNKNOWN = rejection('CREATE', 'NOT_FOUND', 'No such process');
const NOT_FOUND = "NOT_FOUND: Command 'CREATE' rejected with code 'NOT_FOUND': No such process";
const ALL_FAILED = expect.stringMatching(/^RESOURCE_EXHAUSTED: .* but all failed/);
const TIMED_OUT = expect.stringMatching(/^DEADLINE_EXCEEDED: /);
const partitionsOf = ({ commands }) => commands.map(({ partitionId }) => partitionId);

describe('a caller who has gone', () => {
  it.each([
    ['a busy partition', cancelProcessInstance, CANCEL, BUSY, 'RESOURCE_EXHAUSTED: Busy', [1]],
    ['a lost leader', cancelProcessInstance, CANCEL, NOT_SENT, TIMED_OUT, [1]],
    ['busy partitions', createProcessInstance, START, BUSY, ALL_FAILED, [1, 2, 3]],
    ['lost leaders', createProcessInstance, START, NOT_SENT, ALL_FAILED, [1, 2, 3]],
    ['a partition without the process', createProcessInstance, OWNED_START, UNKNOWN, NOT_FOUND, [2]],
  ])('has nothing sent again to %s', async (_, command, request, response, outcome, partitions) => {
    const { bus, execute } = scriptedGateway({ partitionCount: 3 });
    const caller = { access: FULL_ACCESS, gone: false };
    bus.script = () => ((caller.gone = true), response);

    expect([await execute(command, request, caller), partitionsOf(bus)]).toEqual([outcome, partitions]);
  });

  it('starts no instance when its turn comes', async () => {
    const { bus, runtime, gateway, execute } = scriptedGateway();
    bus.script = (command) => (bus.commands.length === 1 ? BUSY : accept(command));
    const first = createProcessInstance.execute(START, { access: FULL_ACCESS }, gateway.services);
    await new Promise(setImmediate);
    const leaving = { access: FULL_ACCESS, gone: false };
    runtime.after(1, () => (leaving.gone = true));

    expect(await execute(createProcessInstance, START, leaving)).toMatch(/^CANCELLED: /);
    await first;
    expect(bus.commands).toHaveLength(2);
  });
});

describe('a start', () => {
  it('waits a limited time for its process to reach the partition of its business ID', async () => {
    const { bus, runtime, execute } = scriptedGateway({ partitionCount: 3 });
    bus.script = () => UNKNOWN;
    const beginMs = runtime.monotonicMs();

    expect(await execute(createProcessInstance, OWNED_START)).toBe(NOT_FOUND);
    expect([new Set(partitionsOf(bus)), runtime.monotonicMs() - beginMs]).toEqual([
      new Set([2]),
      DISTRIBUTION_WAIT_MS,
    ]);
  });

  it('of an unknown process is not passed to a first partition without a leader', async () => {
    const { bus, execute } = scriptedGateway();
    bus.setTopology(topologyOf(2, (partitionId) => partitionId === 2));
    bus.script = () => UNKNOWN;

    expect([await execute(createProcessInstance, START), partitionsOf(bus)]).toEqual([NOT_FOUND, [2]]);
  });

  it('is not repeated if a partition says that waiting will not help', async () => {
    const { bus, execute } = scriptedGateway({ partitionCount: 2 });
    bus.script = ({ partitionId }) => (partitionId === 1 ? { ...BUSY, isFinal: true } : NOT_SENT);

    expect([await execute(createProcessInstance, START), partitionsOf(bus)]).toEqual([ALL_FAILED, [1, 2]]);
  });

  it('is rejected before its variables are read while the queue overflows', { tags: 'long' }, async () => {
    const { bus, gateway, execute } = scriptedGateway({ settings: { requestTimeoutMs: 100 } });
    bus.script = () => BUSY;
    const malformed = { ...START, variables: '{' };
    expect(await execute(createProcessInstance, START)).toEqual(ALL_FAILED);
    expect(await execute(createProcessInstance, malformed)).toMatch(/^INVALID_ARGUMENT: /);

    for (let count = 0; count < MIN_OVERLOAD_QUEUE; count++)
      createProcessInstance.execute(START, { access: FULL_ACCESS }, gateway.services).catch(() => {});

    expect(await execute(createProcessInstance, malformed)).toEqual(ALL_FAILED);
  });
});

it.each([
  ['a signal', broadcastSignal, SIGNAL],
  ['a command with a key', cancelProcessInstance, CANCEL],
])('%s waits for the topology until the request times out', async (_, command, request) => {
  const { bus, runtime, execute } = scriptedGateway({ settings: { requestTimeoutMs: 100 } });
  bus.setTopology(undefined);
  runtime.after(199, () => bus.setTopology(topologyOf(1)));

  expect([await execute(command, request), partitionsOf(bus)]).toEqual([TIMED_OUT, []]);
  expect([await execute(command, request), partitionsOf(bus)]).toEqual(['done', [1]]);
});

it('does not send a command again whose first attempt has used up the timeout', async () => {
  const { bus, runtime, execute } = scriptedGateway({ settings: { requestTimeoutMs: 100 } });
  bus.script = () => new Promise((resolve) => runtime.after(100, () => resolve(NOT_SENT)));

  expect([await execute(cancelProcessInstance, CANCEL), partitionsOf(bus)]).toEqual([TIMED_OUT, [1]]);
});

it.each([
  [rejection('EVALUATE', 'INVALID_ARGUMENT', 'No such decision'), [1, 2, 1]],
  [rejection('EVALUATE', 'FORBIDDEN', 'No'), [1, 2]],
  [failure('TIMEOUT', 'Late'), [1, 2]],
])('asks the first partition for a decision only if another one lacks it (%#)', async (outcome, asked) => {
  const { bus, execute } = scriptedGateway({ partitionCount: 2 });
  bus.script = () => outcome;
  const request = { decisionId: 'risk', decisionKey: NO_KEY, variables: '', tenantId: '' };

  for (const _ of [1, 2]) await execute(evaluateDecision, request);

  expect(partitionsOf(bus)).toEqual(asked);
});
