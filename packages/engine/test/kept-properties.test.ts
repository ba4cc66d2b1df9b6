// A migration reports all that an active element keeps of its old model, and each remedy removes its finding (spec 30 §8.6).
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { isSameDeclaration } from '../src/commands/process-instance-migration/same-declaration.js';
import { listenerResult } from '@grevy/protocol';
import { JOB, LOOP, modelOf, RECREATE, sceneOf, TASK, UPDATE, VARIABLES } from './support/changed-element.js';

const REQUESTS = {
  RECREATE_JOB: RECREATE,
  UPDATE_TASK: UPDATE,
  REPLACE_FORM: { replacedFormIds: ['e'] },
  RESUBSCRIBE: { resubscribedIds: ['e'] },
};

const MOVE = {
  sourceElementInstanceKey: NO_KEY,
  variableInstructions: [],
  ancestorScopeKey: NO_KEY,
  inferAncestorScopeFromSourceHierarchy: true,
  useSourceParentKeyAsAncestorScopeKey: false,
};

const DATE = '2030-01-01T00:00:00Z';

it.each([
  [JOB, 'serviceTask type="=b"', 'JOB_TYPE RECREATE_JOB'],
  [JOB, `${JOB} retries=9`, 'RETRIES RECREATE_JOB'],
  [JOB, `${JOB} jobPriority=9`, 'JOB_PRIORITY RECREATE_JOB'],
  [`${JOB} header.resultVariable=x`, `${JOB} header.resultVariable=y`, 'HEADER resultVariable RECREATE_JOB'],
  [`${JOB} header.h=x`, JOB, 'HEADER h RECREATE_JOB'],
  [`${JOB} in.body.to="=a"`, `${JOB} in.body.to="=b"`, 'INPUT body RECREATE_JOB'],
  [JOB, `${JOB} in.x="=a"`, 'INPUT x RECREATE_JOB'],
  [`${JOB} in.x="=a"`, JOB, 'INPUT x RECREATE_JOB'],
  [`${JOB} in.y="=x" in.x="=a"`, `${JOB} in.x="=a" in.y="=x"`, 'INPUT y RECREATE_JOB'],
  [`${JOB} in.x="=a" in.y="=x"`, `${JOB} in.y="=x" in.x="=a"`, 'INPUT y RECREATE_JOB'],
  [`${JOB} in.o.y="=x" in.o.x="=a"`, `${JOB} in.o.x="=a" in.o.y="=x"`, 'INPUT o RECREATE_JOB'],
  [`${JOB} in.x="=(n + n) * n"`, `${JOB} in.x="=n + n * n"`, 'INPUT x RECREATE_JOB'],
  [`${JOB} header.h="=a+b"`, `${JOB} header.h="=a + b"`, 'HEADER h RECREATE_JOB'],
  [`${JOB} ${LOOP}=i`, `${JOB} ${LOOP}=j`, 'INPUT_ELEMENT RECREATE_JOB'],
  ['endEvent messageThrow=m type=t', 'endEvent messageThrow=m type=t retries=9', 'RETRIES RECREATE_JOB'],
  ['task listeners=start:l', 'task listeners=start:l:9', 'RETRIES RECREATE_JOB'],
  ['task listeners=end:l', 'task listeners=end:l listenerHeader.l.h=x', 'HEADER h RECREATE_JOB'],
  [`${JOB} listeners=start:l`, `${JOB} listeners=start:l retries=9 in.x="=a"`, 'INPUT x RECREATE_JOB'],
  ['userTask candidateGroups=x', 'userTask candidateGroups=y', 'CANDIDATE_GROUPS RECREATE_JOB'],
  ['userTask candidateGroups=x', `${TASK} candidateGroups=y assignee=z`, 'CANDIDATE_GROUPS UPDATE_TASK'],
  [`${TASK} assignee=x`, `${TASK} assignee="=b"`, 'ASSIGNEE UPDATE_TASK'],
  [`${TASK} candidateGroups=x`, `${TASK} candidateGroups=y`, 'CANDIDATE_GROUPS UPDATE_TASK'],
  [`${TASK} candidateUsers=x`, TASK, 'CANDIDATE_USERS UPDATE_TASK'],
  [TASK, `${TASK} dueDate=${DATE}`, 'DUE_DATE UPDATE_TASK'],
  [TASK, `${TASK} followUpDate=${DATE}`, 'FOLLOW_UP_DATE UPDATE_TASK'],
  [TASK, `${TASK} priority=9`, 'TASK_PRIORITY UPDATE_TASK'],
  [TASK, `${TASK} header.h=x`, 'HEADER h UPDATE_TASK'],
  [TASK, `${TASK} in.x="=a"`, 'INPUT x UPDATE_TASK'],
  [`${TASK} externalReference=x`, `${TASK} externalReference=y`, 'FORM REPLACE_FORM'],
  [
    'intermediateCatchEvent timeDuration=PT1H',
    'intermediateCatchEvent timeDuration=PT2H',
    'TIMER RESUBSCRIBE',
  ],
  [
    'receiveTask message=m correlationKey="=a"',
    'receiveTask message=m correlationKey="=b"',
    'CORRELATION_KEY RESTART',
  ],
  ['callActivity calls=c', 'callActivity calls=d', 'CALLED_PROCESS RESTART'],
  ['callActivity calls=c', 'callActivity calls=c in.x="=a"', 'INPUT x RESTART'],
  [
    'callActivity calls=c',
    'callActivity calls=c propagateAllParentVariables=false',
    'PARENT_VARIABLES RESTART',
  ],
  [`${JOB} ${LOOP}=i`, `${JOB} ${LOOP.replace('items', 'others')}=i`, 'INPUT_COLLECTION RESTART'],
  [`${JOB} listeners=start:first`, `${JOB} listeners=start:first,start:added`, 'LISTENERS start RESTART'],
  [TASK, `${TASK} taskListeners=creating:added`, 'LISTENERS creating RESTART'],
  ['scriptTask type=t', 'scriptTask script="=1" result=x listeners=end:l', 'IMPLEMENTATION RESTART'],
])('from %s to %s, it reports %s until the remedy is applied', (source, target, finding) => {
  const remedy = finding.split(' ').at(-1);
  if (remedy in REQUESTS) {
    const atOnce = sceneOf(source, target);
    expect([atOnce.findings(REQUESTS[remedy]), atOnce.findings()]).toEqual([[], []]);
  }
  const { scene, partition, key, findings } = sceneOf(source, target);

  expect([findings({}, 'CHECK'), findings(), findings()]).toEqual([[finding], [finding], [finding]]);

  if (remedy in REQUESTS) findings(REQUESTS[remedy]);
  else {
    const value = {
      processInstanceKey: key,
      moveInstructions: [{ ...MOVE, sourceElementId: 'e', targetElementId: 'e' }],
    };
    expect(partition.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', key, value).reason).toBeUndefined();
    scene.cluster.deliver();
  }
  expect(findings()).toEqual([]);
});

it.each([
  [`${JOB} out.x="=a"`, `${JOB} out.x="=b" listeners=end:l`],
  [`${JOB} listeners=start:l`, `${JOB} listeners=start:l retries=9`],
  ['serviceTask type="=missing" in.x="=a"', `${JOB} in.x="=b" header.h=x`],
  [`${TASK} assignee=A`, `${TASK} assignee="=a" taskListeners=completing:l`],
  [`${TASK} assignee=A`, TASK],
  [
    `${JOB} in.x="=a" in.o.p="=x" in.o.q="=b" in.y="=b"`,
    `${JOB} in.y="=b" in.x="=a" in.o.q="=b" in.o.p="=x"`,
  ],
  [`${JOB} in.y="=a" in.a="=a"`, `${JOB} in.a="=a" in.y="=a"`],
  [`${JOB} in.o.p="=a" in.o.q="=b"`, `${JOB} in.o="={q: b, p: a}"`],
])('from %s to %s, nothing is kept', (source, target) => {
  expect(sceneOf(source, target).findings()).toEqual([]);
});

it.each(
  [
    (text) => `${JOB} in.x="=${text}" in.o.y="=${text}"`,
    (text) => `serviceTask type=first listeners=end:l out.x="=${text}" out.o.y="=${text}"`,
    (text) => `serviceTask type="=uuid() + ${text}" retries="=string length(${text})"`,
    (text) => `${JOB} header.resultExpression="=${text}"`,
    (text) => `${TASK} assignee="=uuid() + ${text}" externalReference="=${text}"`,
    (text) =>
      `intermediateCatchEvent timeDuration="=(date(2030,1,2) - date(2030,1,1)) * string length(${text})"`,
    (text) => `intermediateCatchEvent condition="=a = ${text}"`,
    (text) => `receiveTask message="=uuid() + ${text}" correlationKey="=uuid() + ${text}"`,
    (text) => `${JOB} loop.inputCollection="=[${text}]"`,
    (text) => `scriptTask script="=${text}" result=x listeners=end:l`,
  ].map((element) => [element('a+b'), element('(a) + b /* both */'), element('b+a')]),
)('compares the expressions of %s by their meaning', (source, reformatted, changed) => {
  expect(sceneOf(source, reformatted).findings()).toEqual([]);
  expect(sceneOf(source, changed).findings()).not.toEqual([]);
});

it.each([
  ['LISTENERS', '=f(a,b), x, =c', '=f(a, b) , x, = (c)', '=f(a,b), y, =c'],
  ['LISTENERS', '=a // why, x', '=a // why, x', '=a // why, y'],
  ['RESULT', '=a+b (version tag =v)', '=a + b (version tag = v)', '=a+b (version tag =w)'],
  ['RESULT', '=a // why (latest)', '=a (latest)', '=a // why (deployment)'],
  ['CONDITION', '=a>1 (on create)', '=a > 1 (on create)', '=a>1 (on update)'],
  ['TIMER', 'timeDate =a', 'timeDate = a', 'timeCycle =a'],
])('finds the expressions in the noted %s "%s"', (property, text, same, other) => {
  expect([same, other].map((each) => isSameDeclaration({ property, name: '' }, text, each))).toEqual([
    true,
    false,
  ]);
});

it('says which read of a moved input has changed', () => {
  const { migrate } = sceneOf(`${JOB} in.y="=x" in.x="=a"`, `${JOB} in.x="=a" in.y="=x"`);

  expect(migrate()).toMatchObject([{ kept: '=x (reads the variable x)', target: '=x (reads the input x)' }]);
});

it('compares the notes of 1.5, which has noted reformatted expressions and only the inputs that differ', () => {
  const element = `${JOB} retries="=n + n" in.x="=a + b" in.o.id="=uuid()" in.o.to="=b" in.y="=gone"`;
  const { scene, partition, findings, migrate, jobVariables } = sceneOf(element, element);
  const [{ o }] = jobVariables();
  const [ownerKey] = scene.active('e');
  const keptDeclarations = [
    ['RETRIES', '', '=n+n'],
    ['INPUT', 'x', '=a+b'],
    ['INPUT', 'o', '={id:uuid(),to:a}'],
    ['INPUT', 'gone', '=a'],
  ].map(([property, name, text]) => ({ ownerKey, property, name, text }));
  const { state } = partition;
  state.elementInstances.put(ownerKey, { ...state.instanceOf(ownerKey), keptDeclarations });

  expect(findings().sort()).toEqual(['INPUT gone RECREATE_JOB', 'INPUT o RECREATE_JOB']);
  migrate(RECREATE);
  expect([jobVariables()[0].o, findings()]).toEqual([o, []]);
});

it('offers no restart for work that is done', () => {
  const task = (input: string) => `serviceTask type=first listeners=end:l in.x="=${input}" out.y="=${input}"`;

  expect(sceneOf(task('a'), task('b')).findings()).toEqual(['INPUT x NONE', 'OUTPUT y NONE']);
});

it('keeps nothing after a migration back to what the job was created with', () => {
  const { scene, findings } = sceneOf(`${JOB} in.x="=a"`, `${JOB} in.x="=b" retries=9`);
  findings();
  scene.deploy(modelOf(`${JOB} in.x="=a"`));

  expect(findings()).toEqual([]);
});

it('shows where long texts differ, and withholds credentials', () => {
  const long = 'x'.repeat(1_000);
  const { migrate } = sceneOf(
    `${JOB} header.h=${long}a${long} in.auth.password=one`,
    `${JOB} header.h=${long}b${long} in.auth.password=two`,
  );

  expect(
    migrate()
      .map(({ kept, target }) => `${kept} ${target}`.replaceAll(/x+/g, 'x'))
      .sort(),
  ).toEqual(['… …', '…xax… …xbx…']);
});

describe('a job that is created anew', () => {
  it.each(['at once', 'later'])(
    'gets the changed inputs and those that read them, and keeps the others (%s)',
    (time) => {
      const inputs = (to: string) =>
        `${JOB} in.n="=n + 1" in.id="=uuid()" in.to="=${to}" in.body="=[to, n, id]"`;
      const { scene, migrate, jobVariables } = sceneOf(inputs('a'), inputs('b'));
      const [{ id }] = jobVariables();
      if (time === 'later') migrate();

      migrate(RECREATE);

      expect(jobVariables()).toMatchObject([{ n: 2, id, to: 'B', body: ['B', 2, id] }]);
      const recreated = scene.jobs();
      migrate(RECREATE);
      expect(scene.jobs()).toEqual(recreated);
    },
  );

  it.each([0, 1, 2])('gets the value of an input that was moved up, %i migrations later', (count) => {
    const [body, iban] = ['in.body.id="=uuid()" in.body.iban="=iban"', 'in.iban="=a"'];
    const { scene, migrate, jobVariables } = sceneOf(`${JOB} ${body} ${iban}`, `${JOB} ${iban} ${body}`);
    const [before] = jobVariables();
    for (let done = 0; done < count; done += 1) {
      migrate();
      scene.deploy(modelOf(`${JOB} in.other="=${done}" ${iban} ${body}`));
    }

    migrate(RECREATE);

    expect([before.body.iban, jobVariables()[0].body]).toEqual([null, { id: before.body.id, iban: 'A' }]);
  });

  it('gets the inputs that depend on a changed one through others', () => {
    const inputs = (to: string) =>
      `${JOB} in.x="=${to}" in.o.p="=x + x" in.o.q="=p + a" in.f="=function(t) t + o.q" in.y="=f(a)" in.z="=[y]"`;
    const { migrate, jobVariables } = sceneOf(inputs('a'), inputs('b'));

    migrate(RECREATE);

    expect(jobVariables()).toMatchObject([{ o: { p: 'BB', q: 'BBA' }, y: 'ABBA', z: ['ABBA'] }]);
  });

  it('gives a changed input the dates of the others as dates', () => {
    const inputs = (days: number) =>
      `${JOB} in.due="=date(2030, 1, 1)" in.o.at="=[due]" in.late="=[due, o.at[1]].day[1] + o.at[1].day + ${days}"`;
    const { migrate, correct, jobVariables } = sceneOf(inputs(1), inputs(100));
    correct({ due: '2030-01-10' });

    migrate(RECREATE);

    expect(jobVariables()).toMatchObject([{ due: '2030-01-10', late: 111 }]);
  });

  it('keeps the secrets of unchanged fields, and passes them to changed ones', () => {
    const inputs = (to: string) => `${JOB} in.o.key="=uuid() + camunda.secrets.KEY" in.o.line="=${to} + key"`;
    const { scene, partition, migrate, jobVariables } = sceneOf(inputs('a'), inputs('b'));
    const [{ o }] = jobVariables();

    migrate(RECREATE);

    expect(jobVariables()[0].o).toEqual({ key: o.key, line: `B${o.key}` });
    expect(partition.state.localVariable(scene.active('e')[0], 'o').secretPlaces).toMatchObject([
      { path: ['o', 'key'], references: [{ name: 'KEY', offset: 36 }] },
      { path: ['o', 'line'], references: [{ name: 'KEY', offset: 37 }] },
    ]);
  });

  it('takes no corrected text for a secret', () => {
    const inputs = (to: string) => `${JOB} in.key="=camunda.secrets.KEY" in.line="=${to} + key"`;
    const { scene, partition, migrate, correct } = sceneOf(inputs('a'), inputs('b'));
    correct({ key: 'camunda.secrets.OTHER' });

    migrate(RECREATE);

    const { value, secretPlaces } = partition.state.localVariable(scene.active('e')[0], 'line');
    expect([value, secretPlaces]).toEqual(['"Bcamunda.secrets.OTHER"', []]);
  });

  it('reads the variable around the element, not the old input of the same name', () => {
    const { migrate, jobVariables } = sceneOf(
      `${JOB} in.n="=n + 1" in.a="=1"`,
      `${JOB} in.n="=n + 10" in.x="=a"`,
    );

    migrate(RECREATE);

    expect(jobVariables()).toMatchObject([{ n: 11, x: 'A', a: 'A' }]);
  });

  it('loses an input that the target lacks, which would swallow a result of that name', () => {
    const { scene, partition, key, migrate, jobVariables } = sceneOf(
      `${JOB} in.x="=a"`,
      `${JOB}\n next: ${JOB}\n g: e -> next`,
    );

    migrate(RECREATE);
    expect(jobVariables()).toEqual([VARIABLES]);

    scene.completeJob('e', { variables: '{"x":5}' });
    expect(partition.state.localVariable(key, 'x').value).toBe('5');
  });

  it.each([
    [`${LOOP}=i in.x="=i"`, `${LOOP}=j in.x="=j + j"`, 'x'],
    [`${LOOP}=i in.i="=i + a"`, `${LOOP}=i in.i="=i + i"`, 'i'],
  ])('gets its own item from %s to %s', (source, target, name) => {
    const { migrate, jobVariables } = sceneOf(`${JOB} ${source}`, `${JOB} ${target}`);

    migrate(RECREATE);

    expect(jobVariables().map((variables) => variables[name])).toEqual(['ii', 'jj']);
  });

  it('has people that read the new inputs, and keeps its form', () => {
    const task = (source: string) => `userTask in.boss="=${source}" assignee="=boss" formKey=${source}`;
    const { scene, migrate } = sceneOf(task('a'), task('b'));

    migrate(RECREATE);

    expect(JSON.parse(scene.jobs()[0][1].value.customHeaders)).toEqual({
      'io.camunda.zeebe:assignee': 'B',
      'io.camunda.zeebe:formKey': 'a',
    });
  });

  it('gets the secrets of its new inputs', () => {
    const inputs = (name: string) => `${JOB} in.key="=camunda.secrets.${name}" in.line="=a + key"`;
    const { scene, partition, migrate } = sceneOf(inputs('OLD'), inputs('NEW'));

    migrate(RECREATE);

    const [elementKey] = scene.active('e');
    expect(
      ['key', 'line'].map((name) => partition.state.localVariable(elementKey, name).secretPlaces),
    ).toMatchObject([
      [{ path: ['key'], references: [{ name: 'NEW' }] }],
      [{ path: ['line'], references: [{ name: 'NEW', offset: 1 }] }],
    ]);
  });

  it('is rejected, with nothing changed, if an input cannot be evaluated', () => {
    const { scene, migrate } = sceneOf(JOB, `${JOB} in.x="=assert(z, z != null)"`);
    const jobs = scene.jobs();

    expect(migrate(RECREATE)).toMatch(/the inputs of the element with id 'e' cannot be evaluated/);
    expect(scene.jobs()).toEqual(jobs);
  });
});

describe.each([
  [JOB, RECREATE],
  [TASK, UPDATE],
])('the inputs of a %s', (element, remedy) => {
  function headersOf({ scene, partition }) {
    return JSON.parse(partition.state.localVariable(scene.active('e')[0], 'headers').value);
  }

  it.each(
    [
      (to) =>
        `in.headers.trace.key="=uuid()" in.headers.trace.channel="=${to}" in.headers.sign="=${to} + trace.key"`,
      (to) => `in.headers="={trace: {key: uuid(), channel: ${to}}, sign: ${to} + trace.key}"`,
    ].map((inputs) => [inputs('a'), inputs('b')]),
  )('keep the unchanged fields of %s', (source, target) => {
    const test = sceneOf(`${element} ${source}`, `${element} ${target}`);
    const { key } = headersOf(test).trace;
    test.scene.create('p', VARIABLES);
    const other = test.partition.state.localVariable(test.scene.active('e')[1], 'headers').value;
    expect(JSON.parse(other).trace.key).not.toBe(key);

    test.migrate(remedy);

    expect(headersOf(test)).toEqual({ trace: { key, channel: 'B' }, sign: `B${key}` });
  });

  it.each([
    [
      { phone: 'right', channel: 'A', old: 1, note: 'added' },
      { phone: 'right', channel: 'B', note: 'added' },
    ],
    [{ channel: 'A' }, { channel: 'B' }],
    [null, { phone: 'A', channel: 'B' }],
  ])('keep the correction %j, but lose a field that the target lacks', (corrected, expected) => {
    const inputs = (to: string) => `${element} in.headers.phone="=a" in.headers.channel="=${to}"`;
    const test = sceneOf(`${inputs('a')} in.headers.old="=1"`, inputs('b'));
    test.correct({ headers: corrected });

    test.migrate(remedy);

    expect(headersOf(test)).toEqual(expected);
  });
});

describe('a task that is updated', () => {
  it.each([
    ['assignee=ana', 'candidateGroups=finance'],
    ['assignee=ana', 'candidateGroups=finance assignee="=nobody"'],
    [
      'in.o.boss="=a" in.o.x="=a" assignee="=o.boss"',
      'in.o.boss="=a" in.o.x="=b" assignee="=o.boss" candidateGroups=finance',
    ],
  ])('stays with its assignee from %s to %s', (source, target) => {
    const { partition, findings, task } = sceneOf(`${TASK} ${source}`, `${TASK} ${target}`);
    partition.send('USER_TASK', 'ASSIGN', task().userTaskKey, { assignee: 'bo' });

    expect(findings({}, 'CHECK')).not.toContain('ASSIGNEE UPDATE_TASK');
    findings(UPDATE);

    expect(task()).toMatchObject({ assignee: 'bo', candidateGroupsList: ['finance'] });
    expect(findings()).toEqual([]);
  });

  it.each([
    [
      'updating',
      (to) => `candidateGroups=${to.toUpperCase()}`,
      'CANDIDATE_GROUPS',
      { candidateGroupsList: ['B'] },
    ],
    [
      'updating',
      (to) => `in.x="=${to}" candidateUsers="=[x]"`,
      'CANDIDATE_USERS',
      { candidateUsersList: ['B'] },
    ],
    ['assigning', (to) => `assignee="=${to}"`, 'ASSIGNEE', { assignee: 'B' }],
  ])('can be updated again after an %s listener has denied it (%#)', (event, people, property, expected) => {
    const target = `${TASK} ${people('b')} taskListeners=${event}:l`;
    const { scene, findings, task } = sceneOf(`${TASK} ${people('a')}`, target);
    findings(UPDATE);
    scene.completeJob('e', { result: listenerResult({ denied: true }) });
    expect([findings(), findings()]).toEqual([[`${property} UPDATE_TASK`], [`${property} UPDATE_TASK`]]);

    findings(UPDATE);
    scene.completeJob('e');

    expect(task()).toMatchObject(expected);
    expect(findings()).toEqual([]);
  });

  it('keeps its key, its claim and what the target has not changed', () => {
    const { partition, migrate, task } = sceneOf(
      `${TASK} candidateGroups=sales priority=10`,
      `${TASK} candidateGroups=finance priority=10 header.h=x`,
    );
    const { userTaskKey } = task();
    partition.send('USER_TASK', 'CLAIM', userTaskKey, { assignee: 'ana' });
    partition.send('USER_TASK', 'UPDATE', userTaskKey, { priority: 90, changedAttributes: ['priority'] });

    migrate(UPDATE);

    expect(task()).toMatchObject({
      userTaskKey,
      assignee: 'ana',
      priority: 90,
      candidateGroupsList: ['finance'],
      customHeaders: '{"h":"x"}',
    });
  });

  it('calls the listeners of the target, and cannot be updated while it waits for one', () => {
    const target = (assignee: string) =>
      `${TASK} in.boss="=${assignee}" assignee="=boss" dueDate=${DATE} taskListeners=updating:u,assigning:s`;
    const { scene, migrate, task } = sceneOf(`${TASK} in.boss="=a" assignee="=boss"`, target('b'));

    migrate(UPDATE);
    scene.deploy(modelOf(target('string(n)')));
    expect(migrate(UPDATE)).toMatch(/cannot be updated while it waits for a task listener/);
    for (const type of ['u', 's']) {
      expect([task().assignee, scene.jobs()[0][1].value.type]).toEqual(['A', type]);
      scene.completeJob('e');
    }

    expect(task()).toMatchObject({ assignee: 'B', dueDate: expect.stringContaining('2030') });
  });

  it('is updated in a suspended instance, whose listener gets its job only after resuming', () => {
    const target = `${TASK} candidateUsers=bo taskListeners=updating:u`;
    const { scene, partition, key, migrate, task } = sceneOf(`${TASK} candidateUsers=al`, target);
    const change = (intent: string) => partition.send('PROCESS_INSTANCE_SUSPENSION', intent, key, {});
    const jobStates = () => scene.jobs().map(([, { state }]) => state);

    change('SUSPEND');
    migrate(UPDATE);
    expect([jobStates(), task().candidateUsersList]).toEqual([['SUSPENDED'], ['al']]);

    change('RESUME');
    expect(jobStates()).toEqual(['ACTIVATABLE']);
    scene.completeJob('e');
    expect(task().candidateUsersList).toEqual(['bo']);
  });

  it('must be a native task', () => {
    expect(sceneOf('userTask', 'userTask assignee=x').migrate(UPDATE)).toMatch(
      /For a job-based task, create its job anew/,
    );
  });
});

it('compares the process that a called instance runs now, after that instance was migrated', () => {
  const { scene, findings } = sceneOf('callActivity calls=c', 'callActivity calls=d');

  expect(scene.migrate(scene.active('c')[0], 'd').reason).toBeUndefined();

  expect(findings()).toEqual([]);
});
