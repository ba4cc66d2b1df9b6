// Each kind of scheduled work says when its check first finds it, and whether its command could take effect (ADR 266).
import { NO_KEY } from '@grevy/protocol';
import { START_TIME } from '@grevy/test-support/engine/engine-driver';
import { InstanceScene } from '@grevy/test-support/engine/instance-scene';
import { expect, it } from 'vitest';
import { SCHEDULED_KINDS } from '../src/index.js';
import { DEFAULT_IDEMPOTENCY_KEY_RETENTION_MS } from '../src/limits.js';

const WAITING =
  'process p\n start: startEvent\n wait: intermediateCatchEvent timeDuration=PT1S\n f: start -> wait';
const firstKeyOf = ({ table }) => [...table.entries()][0][0];

it.each([
  ['EXPIRE', 'messages', 5_000, (scene) => scene.publish('m', {}, 5_000)],
  [
    'TRIGGER',
    'timers',
    2_000,
    (scene) => scene.deployModel('process q\n start: startEvent timeCycle=R1/PT2S'),
  ],
  [
    'RELEASE',
    'idempotencyKeys',
    DEFAULT_IDEMPOTENCY_KEY_RETENTION_MS,
    (scene) =>
      scene.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, {
        bpmnProcessId: 'p',
        idempotencyHash: 'key',
      }),
  ],
])(
  '%s of %s is due after %i ms, belongs to no instance, and is then gone',
  (intent, owner, delayMs, cause) => {
    const scene = new InstanceScene([WAITING]);
    cause(scene);
    const { findDue, workOf } = SCHEDULED_KINDS[intent];
    const key = firstKeyOf(scene.state[owner]);
    const dueDate = START_TIME + delayMs;
    const commandsAt = (now: number) => findDue(scene.state, now, 10, () => false).commands;

    expect(workOf(scene.state, key)).toEqual({ dueDate, processInstanceKey: NO_KEY, isBlocked: false });
    expect([commandsAt(dueDate - 1).length, commandsAt(dueDate).length]).toEqual([0, 1]);

    scene.now = dueDate;
    scene.receive(commandsAt(dueDate));
    expect(workOf(scene.state, key)).toBeUndefined();
  },
);

it('has no work for the timer of a suspended instance, and blocked work for that of a banned one', () => {
  const scene = new InstanceScene([WAITING]);
  const processInstanceKey = scene.start('p');
  const work = () => SCHEDULED_KINDS.TRIGGER.workOf(scene.state, firstKeyOf(scene.state.timers));
  const scheduled = { dueDate: START_TIME + 1_000, processInstanceKey };

  scene.send('PROCESS_INSTANCE_SUSPENSION', 'SUSPEND', processInstanceKey, {});
  expect(work()).toBeUndefined();

  scene.send('PROCESS_INSTANCE_SUSPENSION', 'RESUME', processInstanceKey, {});
  expect(work()).toEqual({ ...scheduled, isBlocked: false });

  scene.ban(processInstanceKey);
  expect(work()).toEqual({ ...scheduled, isBlocked: true });
});
