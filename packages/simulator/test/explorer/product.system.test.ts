/** The explorer itself, on given scenarios: its disturbances take place, and oracle 4 notices the faults that a test plants. */
import { describe, expect, test } from 'vitest';
import { repeatScenario } from '../../src/explorer/exploration.js';
import { type CreateOracle, type Exchange, Violation } from '../../src/explorer/oracle.js';
import { errorsOracle } from '../../src/explorer/oracles/errors.js';
import { replayOracle } from '../../src/explorer/oracles/replay.js';
import { ADMINISTRATOR, type Installation, type Product, type Request } from '../../src/explorer/product.js';
import type { Action, Scenario } from '../../src/explorer/scenario.js';
import { shrink } from '../../src/explorer/shrinking/shrink.js';

const SINGLE: Installation = { brokers: 1, partitions: 1, hasAuthorizations: false, hasTenants: false };
const CLUSTER: Installation = { brokers: 3, partitions: 2, hasAuthorizations: true, hasTenants: false };

const ORDER = `process order
  start: startEvent
  pay: serviceTask type=pay
  f1: start -> pay`;

const call = (request: Request, caller = ADMINISTRATOR): Action => ({ kind: 'call', caller, request });
const deploy = (text: string): Action => {
  return { kind: 'deploy', caller: ADMINISTRATOR, api: 'rest', files: [{ name: 'order.bpmn', text }] };
};
const complete = (jobKey: string) => call({ api: 'grpc', operation: 'CompleteJob', body: { jobKey } });
const CREATE = call({
  api: 'rest',
  operation: 'POST /process-instances',
  body: { processDefinitionId: 'order' },
});
const SEARCH: Request = { api: 'rest', operation: 'POST /process-instances/search', body: {} };

/** The steps have the IDs 1, 2, 3 and so on. */
function scenarioOf(installation: Installation, ...actions: Action[]): Scenario {
  return { seed: 1, installation, steps: actions.map((action, index) => ({ id: index + 1, ...action })) };
}

async function watch(scenario: Scenario) {
  const exchanges: Exchange[] = [];
  const watcher: CreateOracle = () => ({ afterCall: (exchange) => void exchanges.push(exchange) });
  const exploration = await repeatScenario(scenario, [errorsOracle, replayOracle, watcher]);
  expect(exploration.finding).toBeUndefined();
  return { ...exploration, exchanges, statuses: exchanges.map(({ response }) => response.status) };
}

describe('a scenario', () => {
  test.each<[Action, Installation]>([
    [{ kind: 'restart', isKilled: true }, SINGLE],
    [{ kind: 'restart', isKilled: false }, CLUSTER],
    [{ kind: 'failover', partitionId: 1 }, CLUSTER],
  ])('given %o, then a new leader continues the instance', async (disturbance, installation) => {
    const states = new Set<unknown>();
    let found: unknown;
    const watcher: CreateOracle = (product) => ({
      afterCall({ response }) {
        states.add(product.stateOf(1));
        found = response.body;
      },
    });
    const scenario = scenarioOf(
      installation,
      deploy(ORDER),
      CREATE,
      disturbance,
      complete('$2.job.0'),
      call(SEARCH),
    );

    const { finding } = await repeatScenario(scenario, [errorsOracle, replayOracle, watcher]);

    expect(finding).toBeUndefined();
    expect(states.size).toBe(2);
    expect(found).toMatchObject({ items: [{ state: 'COMPLETED' }] });
  });

  test('given an added partition, then it gets instances of a process that was deployed before', async () => {
    const { exchanges } = await watch(
      scenarioOf(SINGLE, deploy(ORDER), { kind: 'add-partition' }, CREATE, CREATE),
    );

    const jobs = exchanges.flatMap(({ records }) => records).filter(({ valueType }) => valueType === 'JOB');
    expect(jobs.map(({ partitionId }) => partitionId).sort()).toEqual([1, 2]);
  });

  test('given authorizations, then a caller who is no user is refused by both APIs', async () => {
    const topology: Request = { api: 'grpc', operation: 'Topology', body: {} };

    const { statuses } = await watch(
      scenarioOf(CLUSTER, call(SEARCH, 'eve'), call(topology, 'eve'), call(SEARCH)),
    );

    expect(statuses).toEqual([401, 'UNAUTHENTICATED', 200]);
  });

  test('given a placeholder that stands for nothing, then its step is left out', async () => {
    const { scenario, statuses } = await watch(
      scenarioOf(
        SINGLE,
        deploy(ORDER),
        CREATE,
        complete('$2.job.1'),
        complete('$2.job.0'),
        complete('$2.job.0'),
      ),
    );

    expect(scenario.steps.map(({ id }) => id)).toEqual([1, 2, 4, 5]);
    expect(statuses).toEqual([200, 200, 'OK', 'NOT_FOUND']);
  });

  test('given a timer, then it fires in the step that moves the clock past it', async () => {
    const model = ORDER.replace('serviceTask type=pay', 'intermediateCatchEvent timeDuration=PT1H');
    const wait: Action = { kind: 'advance', durationMs: 40 * 60_000 };

    const { effectiveSteps } = await watch(scenarioOf(SINGLE, deploy(model), CREATE, wait, wait));

    expect(effectiveSteps).toEqual([1, 2, 4]);
  });
});

describe('oracle 4', () => {
  /** Plants the fault when the instance has been created, and then completes its job. */
  async function findingAfter(plant: (product: Product) => void) {
    const saboteur: CreateOracle = (product) => ({
      afterCall({ request }) {
        if (request.operation === 'POST /process-instances') plant(product);
      },
    });
    const scenario = scenarioOf(SINGLE, deploy(ORDER), CREATE, complete('$2.job.0'));
    return (await repeatScenario(scenario, [errorsOracle, replayOracle, saboteur])).finding;
  }

  test('given a change of the state without an event, then replay differs', async () => {
    const finding = await findingAfter((product) => product.stateOf(1).inbox.received(9, 1));

    expect(finding?.rule).toBe('replay gives the same table inbox');
  });

  test('given an exception in the engine, then it is a finding', async () => {
    const finding = await findingAfter((product) => {
      product.stateOf(1).jobs.get = () => {
        throw new Error('planted');
      };
    });

    expect(finding?.message).toContain('planted');
  });
});

test('given a finding on the product, then shrinking leaves the steps that lead to it', async () => {
  const noCompletion: CreateOracle = () => ({
    afterCall({ response }) {
      if (response.status === 'OK') throw new Violation('no job is completed', 'one is');
    },
  });
  const repeat = (scenario: Scenario) => repeatScenario(scenario, [noCompletion]);
  const restart: Action = { kind: 'restart', isKilled: true };
  const scenario = scenarioOf(
    CLUSTER,
    deploy(ORDER),
    CREATE,
    call(SEARCH),
    CREATE,
    restart,
    complete('$4.job.0'),
    CREATE,
  );

  const { scenario: smallest } = await shrink(await repeat(scenario), repeat);

  expect(smallest.steps.map(({ id }) => id)).toEqual([1, 4, 6]);
  expect(smallest.installation).toEqual(SINGLE);
});
