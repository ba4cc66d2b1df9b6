// The words in which a migration reports what an element keeps, and how much it reports (spec 30 §8.6).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { expect, it } from 'vitest';
import { KEPT_PROPERTY_REPORT } from '../src/limits.js';
import { JOB, modelOf, RECREATE, sceneOf, TASK } from './support/changed-element.js';
import { MigrationScene } from './support/migration-scene.js';

const FILES = {
  'bot.rpa': '{"id":"bot"}',
  'rate.dmn': `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="g" name="G" namespace="n">
    <decision id="rate" name="Rate"><literalExpression><text>1</text></literalExpression></decision>
  </definitions>`,
};
const LINKED = `${JOB} links.script=bot`;
const DECIDED = 'businessRuleTask decision=rate result=x listeners=end:l';
const CONDITION = 'intermediateCatchEvent condition="=n > 1"';
const linesOf = (properties) =>
  properties.map(({ property, name, kept, target, remedy }) =>
    [property, name, kept, target, remedy].join('|'),
  );

tableTest([
  [
    LINKED,
    `${JOB} links.script=other binding=versionTag versionTag=v2`,
    'LINKED_RESOURCE|script|bot (RPA, latest)|other (RPA, version tag v2)|RECREATE_JOB',
  ],
  [
    DECIDED,
    `${DECIDED} binding=versionTag versionTag="=a"`,
    'RESULT|x|rate (latest)|rate (version tag =a)|RESTART',
  ],
  [
    `${JOB} header.linkedResources=x`,
    `${JOB} header.linkedResources=y`,
    'HEADER|linkedResources|x|y|RECREATE_JOB',
  ],
  [CONDITION, `${CONDITION} variableEvents=update`, 'CONDITION||=n > 1|=n > 1 (on update)|RESUBSCRIBE'],
  [`callActivity calls='="c"'`, `callActivity calls='="d"'`, 'CALLED_PROCESS||="c"|="d"|RESTART'],
  ['serviceTask type="=missing" in.x="=a"', JOB, 'INPUT|x|=a||RESTART'],
  ['task listeners=start:l', 'task', 'LISTENERS|start|l||RESTART'],
  [JOB, `${JOB} header.password=new`, 'HEADER|password||…|RECREATE_JOB'],
  [`${JOB} in.o.p="=a"`, `${JOB} in.o.q="=a"`, 'INPUT|o|={p:a}|={q:a}|RECREATE_JOB'],
  [`${TASK} priority=9`, `${TASK} priority="=a"`, 'TASK_PRIORITY||9|=a|UPDATE_TASK'],
  [
    `${JOB} in.x="=a + a" in.o.x="=b + b" in.o.y="=x"`,
    `${JOB} in.x="=a + a" in.o.y="=x" in.o.x="=b + b"`,
    'INPUT|o|={x:b + b,y:x} (reads the input o.x)|={y:x,x:b + b} (reads the input x)|RECREATE_JOB',
  ],
  [
    'intermediateCatchEvent signal=old',
    'intermediateCatchEvent signal=new',
    'SIGNAL_NAME||old|new|RESUBSCRIBE',
  ],
  [`${TASK} externalReference=x`, `${TASK} externalReference=y`, 'FORM||x|y|REPLACE_FORM'],
  [`serviceTask type="=a"`, `serviceTask type="=b"`, 'JOB_TYPE||=a|=b|RECREATE_JOB'],
  ['task listeners=end:old', 'task listeners=end:new', 'JOB_TYPE||old|new|RECREATE_JOB'],
  [
    `${TASK} taskListeners=creating:old`,
    `${TASK} taskListeners=creating:new`,
    'JOB_TYPE||old|new|RECREATE_JOB',
  ],
  [`${TASK} taskListeners=creating:first`, TASK, 'LISTENERS|creating|first||RESTART'],
  ['task listeners=start:l', 'task listeners=start:new,start:l', 'LISTENERS|start|l|new|RESTART'],
  [
    'task listeners=start:first,start:l',
    'task listeners=start:l,start:first',
    'LISTENERS|start|first, l|l, first|RESTART',
  ],
])('from %s to %s, two migrations in a row report %s', (source, target, line) => {
  const { migrate } = sceneOf(source, target, FILES);

  expect([linesOf(migrate()), linesOf(migrate())]).toEqual([[line], [line]]);
});

tableTest([
  [LINKED, LINKED],
  [DECIDED, DECIDED],
  [CONDITION, `${CONDITION} variableEvents=create,update`],
  [`callActivity calls='="c"'`, `callActivity calls='= ("c")'`],
  [`${JOB} in.x="=assert(a, false)"`, JOB],
  ['task listeners=start:A', 'task listeners="start:=a"'],
  ['serviceTask type=A', 'serviceTask type="=a"'],
  ['userTask assignee=x', `${TASK} assignee=x priority=9`],
  [`${TASK} assignee=A`, `${TASK} assignee="=a"`],
  [`${TASK} taskListeners=creating:l`, `${TASK} taskListeners=creating:l,creating:later`],
  ['task listeners=start:first,start:l', 'task listeners=start:first,start:l,start:later'],
])('from %s to %s, nothing is reported', (source, target) => {
  expect(sceneOf(source, target, FILES).migrate()).toEqual([]);
});

it.each([
  ['start:l', 'start:new,start:l', 'l'],
  ['start:first,start:l', 'start:first,start:new', 'new'],
])('creates the job of a listener anew from %s to %s as %s', { tags: 'long' }, (source, target, type) => {
  const { scene, migrate } = sceneOf(`task listeners=${source}`, `task listeners=${target}`);

  migrate(RECREATE);

  expect(scene.jobs().map(([, { value }]) => value.type)).toEqual([type]);
});

it('reports a dropped end listener only once, because nothing can remedy it', { tags: 'long' }, () => {
  const { migrate } = sceneOf('task listeners=end:l', 'task');

  expect([linesOf(migrate()), linesOf(migrate())]).toEqual([['LISTENERS|end|l||NONE'], []]);
});

it('compares a cancel listener with the cancel listeners of the target', () => {
  const scene = new MigrationScene();
  scene.deploy(modelOf(JOB, 'listeners=cancel:old'));
  const key = scene.create('p');
  scene.cluster.partition(1).send('PROCESS_INSTANCE', 'CANCEL', key, {});
  scene.deploy(modelOf(JOB, 'listeners=start:other,cancel:new'));

  const { reason, record } = scene.migrate(key, 'p', { reportsKeptProperties: true });

  expect(reason ?? linesOf(record.value.keptProperties)).toEqual(['JOB_TYPE||old|new|RECREATE_JOB']);
});

it.each([
  [KEPT_PROPERTY_REPORT.properties, []],
  [KEPT_PROPERTY_REPORT.properties + 1, ['TOO_LARGE']],
])('says of %i kept properties whether some were left out', { tags: 'long' }, (count, kinds) => {
  const headers = Array.from({ length: count }, (_, index) => `header.h${index}=x`).join(' ');
  const { scene, key } = sceneOf(JOB, `${JOB} ${headers}`);

  const { value } = scene.migrate(key, 'p', {
    reportsKeptProperties: true,
    reportsTokenConflicts: true,
  }).record;

  expect(value.keptProperties).toHaveLength(KEPT_PROPERTY_REPORT.properties);
  expect(value.tokenConflicts.map(({ kind }) => kind)).toEqual(kinds);
});
