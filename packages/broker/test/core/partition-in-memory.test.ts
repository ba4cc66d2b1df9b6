// The example of docs/contributing/recipes.md, "A partition in memory".
import { Replay } from '@grevy/broker';
import { DEFAULT_LIMITS, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';
import { DEFAULT_TENANT_ID, EMPTY_DOCUMENT, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MODEL } from '@grevy/test-support/broker/partition-fixture';

const AT = { nowMs: 1_700_000_000_000, monotonicMs: 0 };

function engine(): Engine {
  return new Engine(new EngineState(1), {
    partitionId: 1,
    partitionCount: 1,
    brokerVersion: '8.3.13',
    limits: DEFAULT_LIMITS,
    jobStreams: NO_JOB_STREAMS,
    zone: 'UTC',
    random: () => 0.5,
  });
}

it('given a core without log or clock, when commands are offered, then turns answer them, until nothing is left to do', () => {
  const core = new Replay(engine()).becomeLeader({ flowControl: 'none' }, AT);
  const follower = new Replay(engine());
  const common = { partitionId: 1, key: NO_KEY, authorizedTenants: [DEFAULT_TENANT_ID] };
  const resources = [{ resourceName: 'a.bpmn', resource: Buffer.from(MODEL) }];
  core.offer(
    {
      ...common,
      valueType: 'DEPLOYMENT',
      intent: 'CREATE',
      value: VALUE_TYPES.DEPLOYMENT.value.create({ resources }),
    },
    AT.monotonicMs,
  );
  const variables = EMPTY_DOCUMENT;
  core.offer(
    {
      ...common,
      valueType: 'PROCESS_INSTANCE_CREATION',
      intent: 'CREATE',
      value: VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({ bpmnProcessId: 'order', variables }),
    },
    AT.monotonicMs,
  );

  const answers: string[] = [];
  while (core.dueInMs(AT) === 0) {
    follower.apply(core.turn(AT, () => 0));
    for (const { responses } of core.committed(core.lastPosition, AT.monotonicMs)) {
      for (const response of responses) answers.push(response.kind);
    }
  }

  expect(answers).toEqual(['accepted', 'accepted']);
  expect(core.dueInMs(AT)).not.toBe(0);
  expect(follower.engine.state.tables.dump()).toEqual(core.engine.state.tables.dump());
});
