// Where a restart puts a canceled element, and how that element then differs from its source (spec 30 §7.6).
import { describe, expect, it } from 'vitest';
import { canceled, incident, job, listener, planAt, planOf, ran, root } from './canceled-instance.js';

const JOB = 'serviceTask type=t';
const TASK = 'userTask native=true';
const SCRIPT = 'scriptTask script="=1" result=r';
const RECEIVE = 'receiveTask message=m correlationKey="=1"';
const CATCH = 'intermediateCatchEvent';
const CALL = 'callActivity calls=c';
const LOOP = `${JOB} loop.inputCollection="=[1]"`;
const SUB = 'subProcess {; inner: startEvent; }';
const AD_HOC = 'adHocSubProcess {; inner: task; }';
const [IN, OUT] = ['in.a="=1"', 'out.b="=1"'];

const OPEN = { jobs: [job({ open: 1 })] };
const DONE = { jobs: [job({ completed: 1 })] };
const MAPPING = incident('IO_MAPPING_ERROR');
const EXPRESSION = incident('EXTRACT_VALUE_ERROR');
const taskOf = (assignee: string) => ({ userTask: { isCompleted: false, attributes: { assignee } } });
const OPEN_TASK = taskOf('');
const subscribed = (elementId: string, hasReceived: boolean) => ({
  subscriptions: [{ elementId, messageName: 'm', correlationKey: '1', hasReceived }],
});

/** The refusal if there is one, or else the phase. */
const outcomeOf = ({ refusals, restored }, id = 'e') => refusals[0]?.kind ?? restored(id).phase;

it.each([
  ['WAITING', 'an open job', JOB, OPEN],
  [
    'WAITING',
    'a failed job',
    JOB,
    { ...OPEN, incident: { errorType: 'MESSAGE_SIZE_EXCEEDED', isOfJob: true } },
  ],
  ['WAITING', 'an open user task', TASK, OPEN_TASK],
  ['WAITING', 'a timer', `${CATCH} timeDuration=P1D`, {}],
  ['WAITING', 'a receive task', RECEIVE, subscribed('e', false)],
  ['WAITING', 'a job whose boundary event got a message', JOB, { ...OPEN, ...subscribed('other', true) }],
  ['WAITING', 'a job of which an older release knows no termination', JOB, { ...OPEN, wasTerminating: null }],
  ['START_LISTENERS', 'an open start listener', JOB, { jobs: [listener('START', { open: 1 })] }],
  ['START_LISTENERS', 'a listener before a loop', LOOP, { jobs: [listener('BEFORE_ALL', { open: 1 })] }],
  ['END_LISTENERS', 'an open end listener', JOB, { jobs: [listener('END', { open: 1 })] }],
  ['BEFORE_INPUTS', 'an incident before a job', `${JOB} ${OUT}`, MAPPING],
  ['BEFORE_INPUTS', 'an incident before a user task', `${TASK} ${OUT}`, MAPPING],
  ['BEFORE_INPUTS', 'an incident before a call', `${CALL} ${OUT}`, MAPPING],
  [
    'BEFORE_INPUTS',
    'an incident before a message',
    `${CATCH} onMessage=m correlationKey="=1" ${OUT}`,
    MAPPING,
  ],
  [
    'BEFORE_INPUTS',
    'an incident before a throw',
    `intermediateThrowEvent messageThrow=m type=t ${OUT}`,
    MAPPING,
  ],
  ['BEFORE_INPUTS', 'an incident before the first item of a loop', LOOP, EXPRESSION],
  ['BEFORE_INPUTS', 'a script that has only inputs', `${SCRIPT} ${IN}`, MAPPING],
  ['BEFORE_INPUTS', 'a script that fails itself', `${SCRIPT} ${OUT}`, EXPRESSION],
  ['BEFORE_INPUTS', 'the inputs of a script with a listener', `${SCRIPT} ${IN} listeners=end:l`, MAPPING],
  ['BEFORE_OUTPUTS', 'a script that has only outputs', `${SCRIPT} ${OUT}`, MAPPING],
  ['BEFORE_OUTPUTS', 'the outputs of a timer', `${CATCH} timeDuration=P1D ${OUT}`, MAPPING],
  ['BEFORE_OUTPUTS', 'an incident after a job', JOB, { ...DONE, ...MAPPING }],
  ['BEFORE_OUTPUTS', 'an incident after a user task', TASK, { userTask: { isCompleted: true }, ...MAPPING }],
  ['BEFORE_OUTPUTS', 'an incident after a call', CALL, { called: 'COMPLETED', ...MAPPING }],
  ['BEFORE_OUTPUTS', 'an incident after a message', RECEIVE, { ...subscribed('e', true), ...MAPPING }],
  ['BEFORE_OUTPUTS', 'an incident between listeners', SCRIPT, { jobs: [listener('END')], ...EXPRESSION }],
  ['BEFORE_OUTPUTS', 'the outputs of a job', `${JOB} ${OUT}`, { ...DONE, ...MAPPING }],
  ['IN_TRANSITION', 'outputs that need an error', `${JOB} out.b="=caught error()"`, { ...DONE, ...MAPPING }],
  ['BEFORE_INPUTS', 'an incident before a compensation', 'intermediateThrowEvent compensate=*', EXPRESSION],
  [
    'BEFORE_INPUTS',
    'an incident before the content of a sub-process',
    `subProcess ${OUT} {; inner: startEvent; }`,
    MAPPING,
  ],
  ['PARTLY_DONE', 'a script with inputs and outputs', `${SCRIPT} ${IN} ${OUT}`, MAPPING],
  ['PARTLY_DONE', 'a script or its end listener', `${SCRIPT} listeners=end:l`, EXPRESSION],
  ['PARTLY_DONE', 'a running loop', LOOP, {}],
  ['PARTLY_DONE', 'a running ad-hoc sub-process', AD_HOC, {}],
  ['PARTLY_DONE', 'a running call', CALL, { called: 'TERMINATED' }],
  ['IN_TRANSITION', 'a job that was being terminated', JOB, { ...OPEN, wasTerminating: true }],
  [
    'IN_TRANSITION',
    'a canceling task',
    TASK,
    { ...OPEN_TASK, wasTerminating: null, jobs: [listener('CANCELING')] },
  ],
  ['IN_TRANSITION', 'a result that was too large', JOB, incident('MESSAGE_SIZE_EXCEEDED')],
  ['IN_TRANSITION', 'a result that was not applied', JOB, DONE],
  ['IN_TRANSITION', 'a step that had no job yet', JOB, {}],
  ['IN_TRANSITION', 'an empty sub-process', SUB, {}],
  ['COMPENSATING', 'a thrown compensation', 'intermediateThrowEvent compensate=*', {}],
])('%s is the outcome for %s', (outcome, _, element, evidence) => {
  expect(outcomeOf(planAt(element, evidence))).toBe(outcome);
});

it.each([
  ['BEFORE_OUTPUTS', SUB],
  ['PARTLY_DONE', LOOP],
])('%s is the outcome for an incident after the content of %s', (outcome, element) => {
  expect(outcomeOf(planAt(element, MAPPING, { runs: [ran('inner', { scopeKey: 2 })] }))).toBe(outcome);
});

it.each([
  ['BEFORE_INPUTS', 'before its start event', 's: startEvent', []],
  ['BEFORE_OUTPUTS', 'after its end', 's: startEvent', [ran('s')]],
  ['IN_TRANSITION', 'before one of several start events', 's: startEvent; m: startEvent onMessage=order', []],
])('%s is the outcome for an incident of the process %s', (outcome, _, model, runs) => {
  expect(outcomeOf(planOf(model, { elements: [root(EXPRESSION)], runs }), 'p')).toBe(outcome);
});

describe('around events', () => {
  const MODEL = `s: startEvent; g: eventBasedGateway; f1: s -> g
    timer: ${CATCH} timeDuration=P1D; f2: g -> timer
    mail: ${CATCH} onMessage=m correlationKey="=1"; f3: g -> mail
    work: ${JOB}; f4: mail -> work
    plain: boundaryEvent attachedTo=work signal=a
    heard: boundaryEvent attachedTo=work signal=b listeners=end:l
    handler: subProcess triggeredByEvent=true {; alarm: startEvent signal=c; }`;

  it.each([
    ['WAITING', 'g', subscribed('mail', false)],
    ['IN_TRANSITION', 'g', { ...subscribed('mail', true), ...EXPRESSION }],
    ['IN_TRANSITION', 'timer', {}],
    ['BEFORE_OUTPUTS', 's', EXPRESSION],
    ['BEFORE_OUTPUTS', 'plain', EXPRESSION],
    ['BEFORE_OUTPUTS', 'heard', EXPRESSION],
    ['IN_TRANSITION', 'handler', MAPPING],
    ['IN_TRANSITION', 'handler', { jobs: [listener('START', { open: 1 })] }],
  ])('%s is the outcome for %s with %j', (outcome, id, evidence) => {
    expect(outcomeOf(planOf(MODEL, { elements: [root(), canceled(id, evidence)] }), id)).toBe(outcome);
  });
});

describe('completed listeners', () => {
  const [START, END] = [listener('START', { completed: 2 }), listener('END', { completed: 1, open: 1 })];

  it.each([
    [2, { jobs: [{ ...START, open: 1 }] }],
    [0, { jobs: [START, job({ open: 1 })] }],
    [1, { jobs: [START, END] }],
    [1, { jobs: [START, { ...END, open: 0 }], ...EXPRESSION }],
  ])('are counted only in the phase that continues (%#)', (count, evidence) => {
    const plan = planAt(JOB, evidence);
    expect([plan.restored('e').completedListeners, plan.refuses]).toEqual([count, []]);
    expect(planAt(JOB, evidence, { isMigrated: true }).refuses).toEqual(count > 0 ? ['IN_TRANSITION e'] : []);
  });
});

it.each([
  [LOOP, {}, 'BEFORE_INPUTS', '{}'],
  [AD_HOC, {}, 'BEFORE_INPUTS', '{}'],
  [CALL, { called: 'TERMINATED' }, 'WAITING', '{"a":1}'],
])('runs %s again as a whole if the operator accepts that', (element, evidence, phase, variables) => {
  const under = { ...evidence, variables: [['a', '1']], jobs: [listener('START', { completed: 1 })] };

  const plan = planAt(element, under, {}, ['e']);

  expect(plan).toMatchObject({ differs: ['STEP_RERUN e'], refuses: [] });
  expect(plan.restored('e')).toMatchObject({
    phase,
    variables,
    completedListeners: 0,
    hasEvaluatedConditions: true,
  });
});

it.each([
  [[], JOB, OPEN],
  [['JOB_ACTIVATED'], JOB, { jobs: [listener('START'), job({ open: 1, activated: 1 })] }],
  [
    [],
    JOB,
    {
      jobs: [job({ open: 1 }), listener('CANCEL', { activated: 1 }), listener('CANCELING', { activated: 1 })],
    },
  ],
  [['EVALUATED_AGAIN'], 'serviceTask type="=t"', OPEN],
  [['EVALUATED_AGAIN'], 'endEvent messageThrow=m type="=t"', OPEN],
  [[], 'userTask', OPEN],
  [['INCIDENT'], 'serviceTask type="=t"', MAPPING],
  [['INCIDENT'], TASK, { userTask: { isCompleted: true }, ...MAPPING }],
  [['USER_TASK'], TASK, OPEN_TASK],
  [['USER_TASK', 'USER_TASK'], TASK, { ...OPEN_TASK, jobs: [listener('COMPLETING', { open: 1 })] }],
  [['TIMER'], `${CATCH} timeDuration=P1D`, {}],
  [[], RECEIVE, {}],
  [['INCIDENT'], RECEIVE, EXPRESSION],
  [['EVENTS_MISSED'], `${CATCH} signal=go`, {}],
  [['EVENTS_MISSED', 'EVALUATED_AGAIN'], `${CATCH} signal="=name"`, {}],
  [[], `${CATCH} condition="=isPaid"`, {}],
])('lists the differences %j for %s (%#)', (kinds, element, evidence) => {
  expect(planAt(element, evidence).differs).toEqual(kinds.map((kind) => `${kind} e`));
});

describe('an open task', () => {
  const LISTENED = `${TASK} taskListeners=assigning`;
  const CREATING = { jobs: [listener('CREATING', { open: 1 })] };

  it.each([
    ['has one', taskOf('ada'), true],
    ['was unassigned', OPEN_TASK, true],
    ['was being created', { ...OPEN_TASK, ...CREATING }, false],
    ['awaited its first one', { ...OPEN_TASK, jobs: [listener('ASSIGNING', { open: 1 })] }, false],
    ['awaited a later one', { ...OPEN_TASK, jobs: [listener('ASSIGNING', { completed: 2, open: 1 })] }, true],
  ])('keeps its assignee or not if it %s', (_, evidence, isKept) => {
    expect(planAt(LISTENED, evidence).restored('e').keptAttributes.includes('assignee')).toBe(isKept);
  });

  it('is refused if an earlier restart was still creating it', () => {
    expect(planAt(LISTENED, { ...OPEN_TASK, ...CREATING, isRestored: true }).refuses).toEqual([
      'IN_TRANSITION e',
    ]);
  });
});

describe('in the history of a release before 2.0, a timer that has fired', () => {
  const TIMER = 'timeDuration=P1D cancelActivity=false';
  const FIRED = ran('b');

  it.each([
    ['does not fire again', TIMER, [FIRED], ['b']],
    ['fires again if it is an endless cycle', 'timeCycle=R/P1D cancelActivity=false', [FIRED], []],
    ['fires again if it interrupts', 'timeDuration=P1D', [FIRED], []],
    ['fires if that was before the activation', TIMER, [ran('b', { lastActivation: 5 })], []],
  ])('on a boundary %s', (_, event, runs, ended) => {
    const plan = planAt(`${JOB}; b: boundaryEvent attachedTo=e ${event}`, OPEN, { runs });
    expect(plan.restored('e').endedEventIds).toEqual(ended);
    expect(plan.differs).toEqual(ended.length === 0 ? ['TIMER b'] : []);
  });

  const TWO = [root(), canceled('e', OPEN), canceled('e', { ...OPEN, key: 3 })];
  it.each([
    ['is a cycle with repetitions', 'timeCycle=R3/P7D cancelActivity=false', {}, { runs: [FIRED] }],
    ['is a computed cycle', 'timeCycle="=fees" cancelActivity=false', {}, { runs: [FIRED] }],
    ['may have been that of an ended instance', TIMER, {}, { runs: [FIRED, ran('e')] }],
    ['may have been that of another instance', TIMER, {}, { runs: [FIRED], elements: TWO }],
    ['may have done so in another version', TIMER, {}, { isMigrated: true }],
    ['may have done so before an earlier restart', TIMER, { isRestored: true }, {}],
    ['was rescheduled', 'timeDuration=P1D', { wasRescheduled: true }, {}],
  ])('is refused by name if it %s', (_, event, evidence, history) => {
    const plan = planAt(`${JOB}; b: boundaryEvent attachedTo=e ${event}`, { ...OPEN, ...evidence }, history);
    expect(plan.refuses).toEqual(['INCOMPLETE_HISTORY b']);
  });
});

it('waits again for the timer of an interrupting event sub-process that a client had activated', () => {
  const model = `${JOB}; late: subProcess triggeredByEvent=true {; onDay: startEvent timeDuration=P1D; }`;
  expect(planAt(model, OPEN, { runs: [ran('late')] }).differs).toEqual(['TIMER onDay']);
});

describe('the event sub-processes of a scope', () => {
  const MODEL = `s: startEvent; e: ${JOB}; f: s -> e
    stop: subProcess triggeredByEvent=true {; onStop: startEvent signal=stop; undo: ${JOB}; f1: onStop -> undo; }
    remind: subProcess triggeredByEvent=true {
      onDay: startEvent timeDuration=P1D interrupting=false; mail: ${JOB}; f2: onDay -> mail
    }`;
  const running = (id: string, child: string) => [
    canceled(id),
    canceled(child, { ...OPEN, key: 3, scopeKey: 2 }),
  ];

  it.each([
    ['wait while nothing has happened', [canceled('e', OPEN)], [], '', []],
    ['wait beside one that has fired once', running('remind', 'mail'), [ran('remind')], '', ['onDay']],
    ['end with an interruption', running('stop', 'undo'), [], 'stop', ['onDay', 'onStop']],
    [
      'go on beside one that a client has activated',
      [...running('stop', 'undo'), canceled('e', { ...OPEN, key: 4 })],
      [],
      '',
      [],
    ],
    [
      'do not wait before the start event has completed',
      [canceled('s', { ...MAPPING, type: 'START_EVENT' })],
      [],
      '',
      ['onDay', 'onStop'],
    ],
  ])('%s', (_, children, runs, interruptingElementId, ended) => {
    const { restored, refuses } = planOf(MODEL, { elements: [root(), ...children], runs });
    expect([refuses, restored('p').endedEventIds.toSorted()]).toEqual([[], ended]);
    expect(restored('p')).toMatchObject({ phase: 'RUNNING_CHILDREN', interruptingElementId, scopeIndex: -1 });
  });
});

it('refuses to rerun an element that the process lacks, and names one that was not partly done', () => {
  const planWith = (id: string) => planAt(LOOP, {}, {}, ['e', id]);

  expect(planWith('typo').refusals).toMatchObject([
    { message: expect.stringContaining("no element 'typo'") },
  ]);
  expect(planWith('s')).toMatchObject({ differs: ['STEP_RERUN e', 'STEP_NOT_RERUN s'], refuses: [] });
});
