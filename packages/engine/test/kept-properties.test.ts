// A migration reports all that an active element keeps of its old model, and each remedy removes its finding (spec 30 §8.6).
import { FEATURE_LEVELS, NO_KEY } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { describe, expect, it } from 'vitest';
import { variablesOfJob } from '../src/behaviours/jobs/jobs.js';
import { MigrationScene } from './support/migration-scene.js';

const VARIABLES = { a: 'A', b: 'B', n: 1, items: ['i', 'j'], others: ['k'] };
const RECREATE = { recreatedJobIds: ['e'] };
const UPDATE = { updatedTaskIds: ['e'] };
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

const modelOf = (element: string) => `process p\n start: startEvent\n e: ${element}\n f: start -> e`;

function sceneOf(source: string, target: string) {
  const scene = new MigrationScene();
  const partition = scene.cluster.partition(1);
  const { state } = partition;
  scene.deploy(
    ...['c', 'd'].map(
      (id) => `process ${id}\n s: startEvent\n w: receiveTask message=never correlationKey="=1"\n f: s -> w`,
    ),
  );
  scene.deploy(modelOf(source));
  const key = scene.create('p', VARIABLES);
  while (scene.jobs()[0]?.[1].value.type === 'first') scene.completeJob('e');
  scene.deploy(modelOf(target));
  const migrate = (fields = {}, intent = 'MIGRATE') => {
    const { record, reason } = scene.migrate(key, 'p', { reportsKeptProperties: true, ...fields }, intent);
    return reason ?? record.value.keptProperties;
  };
  return {
    scene,
    partition,
    key,
    migrate,
    findings: (fields = {}, intent?: string) =>
      migrate(fields, intent).map(({ property, name, remedy }) =>
        [property, name, remedy].filter(Boolean).join(' '),
      ),
    jobVariables: () => scene.jobs().map(([, { value }]) => JSON.parse(variablesOfJob(state, value, []))),
    task: () => [...state.userTasks.native.entries()][0][1].value,
  };
}

const JOB = 'serviceTask type=t';
const TASK = 'userTask native=true';
const DATE = '2030-01-01T00:00:00Z';
const LOOP = 'loop.inputCollection="=items" loop.inputElement';

it.each([
  [JOB, 'serviceTask type="=b"', 'JOB_TYPE RECREATE_JOB'],
  [JOB, `${JOB} retries=9`, 'RETRIES RECREATE_JOB'],
  [JOB, `${JOB} jobPriority=9`, 'JOB_PRIORITY RECREATE_JOB'],
  [`${JOB} header.resultVariable=x`, `${JOB} header.resultVariable=y`, 'HEADER resultVariable RECREATE_JOB'],
  [`${JOB} header.h=x`, JOB, 'HEADER h RECREATE_JOB'],
  [`${JOB} in.body.to="=a"`, `${JOB} in.body.to="=b"`, 'INPUT body RECREATE_JOB'],
  [JOB, `${JOB} in.x="=a"`, 'INPUT x RECREATE_JOB'],
  [`${JOB} in.x="=a"`, JOB, 'INPUT x RECREATE_JOB'],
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
])('from %s to %s, nothing is kept', (source, target) => {
  expect(sceneOf(source, target).findings()).toEqual([]);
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

describe('a task that is updated', () => {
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

it('writes only records of 1.4 until the upgrade is finished', () => {
  const driver = new EngineDriver({ featureLevel: FEATURE_LEVELS.GREVY_1_4 });
  const deploy = (model: string) =>
    driver.deploy([{ resourceName: 'p.bpmn', resource: Buffer.from(modelToXml(model)) }]);
  deploy(modelOf(`${JOB} in.x="=1" in.y="=1"`));
  const keys = [1, 2].map(() => driver.create('p').record.value.processInstanceKey);
  deploy(modelOf(`${JOB} in.x="=2"`).replace('process p', 'process q'));
  const { processDefinitionKey: targetProcessDefinitionKey } = driver.state.latestProcess(
    'q',
    '<default>',
  ).value;

  for (const [index, fields] of [{}, RECREATE].entries()) {
    const value = {
      processInstanceKey: keys[index],
      targetProcessDefinitionKey,
      mapsEqualIds: true,
      ...fields,
    };
    expect(driver.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', NO_KEY, value).reason).toBeUndefined();
  }

  expect(
    [...driver.state.jobs.entries()].map(([, { value }]) =>
      JSON.parse(variablesOfJob(driver.state, value, [])),
    ),
  ).toEqual([
    { x: 1, y: 1 },
    { x: 2, y: null },
  ]);
});
