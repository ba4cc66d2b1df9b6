// The trace of an instance, which a failed test prints.
import { expect, it } from 'vitest';
import { TestEngine } from '../src/index.js';
import { MAX_FORMATTED_VALUE_CHARACTERS, MAX_STORY_LINES } from '../src/limits.js';
import { model } from './support/model.js';
import { removeVariable } from './support/removal.js';

const at = (element: string) => model(`process p\nstart: startEvent\ne: ${element}\nf: start -> e`);
const TASK = 'serviceTask type=pay';
const ENDED = ["'e' is completed", "the process 'p' is completed"];
const CANCELED = ["'e' is terminated", "the process 'p' is terminated"];
const compact = (lines: readonly string[]) => lines.map((line) => line.trim());

it.for([
  [
    'a failed job and its incident',
    TASK,
    async (engine) => {
      await engine.jobAt('e').fail({ retries: 0, errorMessage: 'Boom' });
      await engine.jobAt('e').updateRetries(1);
      await engine.resolveIncidentAt('e');
    },
    [
      "'e': the job fails, retries left: 0: Boom",
      "'e': incident JOB_NO_RETRIES: Boom",
      "'e': the incident is resolved",
    ],
  ],
  [
    'a caught error',
    `${TASK}\nb: boundaryEvent attachedTo=e error=NO\nwait: userTask\ng: b -> wait`,
    (engine) => engine.jobAt('e').throwError('NO'),
    [
      "'e': the job throws the error 'NO'",
      "'e' is terminated",
      "'b' begins",
      "'b' is completed",
      "'wait' begins",
    ],
  ],
  [
    'a job that times out',
    TASK,
    async (engine) => {
      const poll = { type: 'pay', timeout: 1_499, maxJobsToActivate: 1, requestTimeout: -1 };
      for await (const { jobs } of engine.client.activateJobs(poll)) expect(jobs).toHaveLength(1);
      await engine.advance('PT1M');
    },
    ["00:00:01.500  'e': the time for the job is over"],
  ],
  [
    'a suspension and a cancellation',
    TASK,
    async ({ client }, processInstanceKey) => {
      await client.suspendProcessInstance({ processInstanceKey });
      await client.resumeProcessInstance({ processInstanceKey });
      await client.cancelProcessInstance({ processInstanceKey });
    },
    ['the instance is suspended', 'the instance is resumed', ...CANCELED],
  ],
  [
    'a timer',
    'intermediateCatchEvent timeDuration=P3DT4H',
    (engine) => engine.advance('P4D'),
    ["3 d 04:00:00  the timer of 'e' is due", ...ENDED],
  ],
  [
    'a message',
    'receiveTask message=paid correlationKey="=total"',
    (engine) => engine.publish('paid', { correlationKey: '5' }),
    ["'e': the message 'paid' has come", ...ENDED],
  ],
  [
    'a removed variable',
    TASK,
    (engine, key) => removeVariable(engine, key, 'total'),
    ['total = null', 'total was removed'],
  ],
  [
    'assignments and a denied completion',
    'userTask native=true taskListeners=completing:check',
    async (engine) => {
      engine.jobs('check').complete({}, { denied: true, deniedReason: 'Too much' });
      await engine.userTasks.assign('e', 'ann');
      await engine.userTasks.unassign('e');
      await expect(engine.userTasks.complete('e')).rejects.toThrow('Too much');
    },
    ["'e': assigned to 'ann'", "'e': unassigned", "'e': a listener has denied the completion: Too much"],
  ],
])('tells of %s', { tags: 'long' }, async ([, element, act, lines]) => {
  await using engine = await TestEngine.start();
  await engine.deploy(at(element));
  const instance = await engine.start('p', { total: 5 });
  const before = instance.story.length;

  await act(engine, instance.key);
  await engine.idle();

  expect(compact(instance.story.slice(before))).toEqual(lines);
});

it('has only the events of its own instance, and says why it has ended early', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(at('task'));
  await engine.start('p', { other: 1 });

  expect(compact((await engine.start('p', {}, { at: ['e'], until: ['e'] })).story)).toEqual([
    "00:00:00  the process 'p' begins",
    "'e' begins",
    "'e' is completed",
    "the instance was started to run until 'e' has ended",
    "the process 'p' is terminated",
  ]);
});

it('shortens long values, and leaves out the oldest of too many events', async () => {
  await using engine = await TestEngine.start();
  await engine.deploy(at(TASK));
  const text = 'x'.repeat(MAX_FORMATTED_VALUE_CHARACTERS - 2);
  // The start has four events besides its variables.
  const others = Array.from({ length: MAX_STORY_LINES - 6 }, (_, index) => [`c${index}`, index]);
  const instance = await engine.start('p', { a: text, b: `${text}y`, ...Object.fromEntries(others) });
  const whole = compact(instance.story);
  expect(whole.slice(0, 2)).toEqual([`00:00:00  a = "${text}"`, `b = "${text}y…`]);

  await engine.jobAt('e').complete();

  expect(compact(instance.story)).toEqual(['… 2 earlier events', ...whole.slice(2), ...ENDED]);
});
