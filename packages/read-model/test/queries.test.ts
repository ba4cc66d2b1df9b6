// Every query, asked of one instance that waits for everything there is to wait for.
import { FULL_ACCESS } from '@grevy/protocol';
import { beforeAll, describe, expect, it } from 'vitest';
import { accessTo } from '../src/public-read-model.js';
import { type Filter, QueryError } from '../src/query.js';
import { RequestHandler } from '../src/thread/request-handler.js';
import { compared, EVERYTHING, field, Scenario } from '@grevy/test-support/read-model/scenario';

const ORDER = `
process order
  start: startEvent
  fork: parallelGateway
  charge: serviceTask type=charge
  ship: serviceTask type=ship
  approve: userTask assignee=ann candidateGroups="sales, support"
  paid: intermediateCatchEvent onMessage=paid correlationKey="=id"
  later: intermediateCatchEvent timeDuration=PT10M
  gong: intermediateCatchEvent signal=gong
  call: callActivity calls=child
  many: serviceTask type=many loop.inputCollection="=[1,2,3]"
  join: parallelGateway
  f1: start -> fork
  f2: fork -> charge
  f3: fork -> ship
  f4: fork -> approve
  f5: fork -> paid
  f6: fork -> later
  f7: fork -> gong
  f8: fork -> call
  f9: fork -> many
  f10: fork -> join
  f11: charge -> join
`;
const CHILD = `
process child
  start: startEvent
  work: serviceTask type=work
  f1: start -> work
`;

let scenario: Scenario;
let order: string;
let child: string;
let definition: string;
let variable: string;
let beforeFailure: number;

beforeAll(() => {
  scenario = new Scenario();
  scenario.deploy(CHILD, 'child.bpmn');
  scenario.deploy(ORDER);
  order = scenario.create('order', '{"id":"a1"}');
  scenario.activate('ship');
  const charging = scenario.activate('charge');
  beforeFailure = scenario.engine.records.length;
  scenario.engine.send('JOB', 'FAIL', charging, { retries: 0, errorMessage: "no 'card' 4711" });
  const text = (row: Record<string, unknown> | undefined, name: string) => String(row?.[name]);
  const instances = scenario.search('process-instances').items;
  child = text(
    instances.find((row) => row['processDefinitionId'] === 'child'),
    'processInstanceKey',
  );
  definition = text(
    instances.find((row) => row['processDefinitionId'] === 'order'),
    'processDefinitionKey',
  );
  variable = text(
    scenario.search('variables').items.find((row) => row['name'] === 'id'),
    'variableKey',
  );
});

it('asks for a smaller search if a filter exceeds the parameters of a statement', { tags: 'long' }, () => {
  const handler = new RequestHandler(':memory:', () => scenario.database);
  const someIds = compared('businessId', {
    operator: '$in',
    value: Array.from({ length: 20 }, (_, n) => `${n}`),
  });
  const filter = { kind: 'any', filters: Array(2_000).fill(someIds) };
  const count = () => handler.to({ kind: 'count', entity: 'process-instances', filter, access: FULL_ACCESS });

  expect(count).toThrow(QueryError);
  expect(count).toThrow('divide it into several');
});

describe('the read model says', () => {
  it.each([
    ['candidateGroup', { operator: '$eq', value: 'support' }, 1],
    ['candidateGroup', { operator: '$neq', value: 'support' }, 0],
    ['candidateGroup', { operator: '$in', value: ['support', 'others'] }, 1],
    ['candidateGroup', { operator: '$notIn', value: ['others'] }, 1],
    ['candidateGroup', { operator: '$like', value: 'sup*' }, 1],
    ['candidateGroup', { operator: '$like', value: 'port' }, 0],
    ['candidateUser', { operator: '$exists', value: false }, 1],
    ['priority', { operator: '$gte', value: 50 }, 1],
    ['priority', { operator: '$lt', value: 50 }, 0],
  ] as const)('user tasks by %s %j', (name, comparison, count) => {
    expect(scenario.search('user-tasks', compared(name, comparison)).items).toHaveLength(count);
  });

  it('for every wait state what it waits for', () => {
    const places = scenario.ask('waiting-reasons', { processInstanceKey: order });
    const reasons = places.map(({ elementId, reason }) => [elementId, reason] as const);
    expect(reasons).toEqual(
      expect.arrayContaining([
        ['charge', expect.objectContaining({ kind: 'INCIDENT', errorMessage: "no 'card' 4711" })],
        ['ship', expect.objectContaining({ kind: 'JOB_ACTIVATED', worker: 'w1' })],
        [
          'approve',
          expect.objectContaining({
            kind: 'USER_TASK',
            assignee: 'ann',
            candidateGroups: ['sales', 'support'],
          }),
        ],
        ['paid', { kind: 'MESSAGE', targetElementId: 'paid', messageName: 'paid', correlationKey: 'a1' }],
        ['later', expect.objectContaining({ kind: 'TIMER', dueDate: '2024-05-01T12:10:00.000Z' })],
        ['gong', { kind: 'SIGNAL', targetElementId: 'gong', signalName: 'gong' }],
        [
          'call',
          {
            kind: 'CALLED_PROCESS',
            calledProcessInstanceKey: child,
            waitsFor: expect.objectContaining({ processInstanceKey: child }),
          },
        ],
        ['many', { kind: 'MULTI_INSTANCE', done: 0, active: 3, withIncident: 0, total: 3 }],
        ['join', { kind: 'JOIN', arrivedFlowIds: ['f10'], missingFlowIds: ['f11'] }],
      ]),
    );
  });

  it('which instances have called one', () => {
    const callers = scenario.ask('call-hierarchy', { processInstanceKey: child });
    expect(callers).toMatchObject([
      { processInstanceKey: order, hasIncident: true },
      { processInstanceKey: child, hasIncident: false },
    ]);
  });

  it('how many instances each element has', () => {
    const filter = EVERYTHING;
    const ofDefinition = scenario.ask('element-statistics', {
      of: { processDefinitionKey: definition, filter },
    });
    const ofInstance = scenario.ask('element-statistics', { of: { processInstanceKey: order } });
    const counts = { active: 0, canceled: 0, incidents: 0, completed: 0 };
    const expected = expect.arrayContaining([
      { ...counts, elementId: 'start', completed: 1 },
      { ...counts, elementId: 'charge', incidents: 1 },
      { ...counts, elementId: 'many', active: 3 },
    ]) as unknown;
    expect(ofDefinition).toEqual(expected);
    expect(ofInstance).toEqual(expected);
  });

  it('which flows were taken', () => {
    const ofInstance = scenario.ask('sequence-flows', { of: { processInstanceKey: order } });
    const ofDefinition = scenario.ask('sequence-flows', { of: { processDefinitionKey: definition } });
    expect(ofInstance).toHaveLength(10);
    expect(ofDefinition).toEqual(expect.arrayContaining([...ofInstance]));
  });

  it('how long elements took', () => {
    const durations = scenario.ask('element-durations', { processDefinitionKey: definition });
    expect(durations).toContainEqual({ elementId: 'start', count: 1, p50Ms: 0, p95Ms: 0 });
  });

  it('the history of an instance, level by level', () => {
    const first = scenario.ask('instance-history', { scopeKey: order, afterKey: undefined, limit: 3 });
    expect(first.hasMore).toBe(true);
    expect(first.entries.map(({ elementId }) => elementId).slice(0, 2)).toEqual(['start', 'fork']);
    const afterKey = first.entries.at(-1)?.elementInstanceKey;
    const rest = scenario.ask('instance-history', { scopeKey: order, afterKey, limit: 100 });
    const many = [...first.entries, ...rest.entries].find(({ type }) => type === 'MULTI_INSTANCE_BODY');
    expect(many?.hasChildren).toBe(true);
    const inner = scenario.ask('instance-history', {
      scopeKey: many?.elementInstanceKey ?? '',
      afterKey: undefined,
      limit: 100,
    });
    expect(inner.entries).toHaveLength(3);
  });

  it('the whole history of an instance, each entry with what it is in', () => {
    const query = { scopeKey: order, isWhole: true, afterKey: undefined };
    const { entries } = scenario.ask('instance-history', { ...query, limit: 1_000 });
    const many = entries.find(({ type }) => type === 'MULTI_INSTANCE_BODY');
    expect(entries[0]).toMatchObject({ elementId: 'start', scopeKey: null });
    expect(entries.filter(({ scopeKey }) => scopeKey === many?.elementInstanceKey)).toHaveLength(3);
    const first = scenario.ask('instance-history', { ...query, limit: 2 });
    expect(first).toEqual({ entries: entries.slice(0, 2), hasMore: true });
  });

  it('how an instance was at an earlier record', () => {
    const before = scenario.ask('instance-at', { processInstanceKey: order, position: beforeFailure });
    const now = scenario.ask('instance-at', { processInstanceKey: order, position: 1_000_000 });
    const charge = (state: typeof now) => state?.elements.find(({ elementId }) => elementId === 'charge');
    expect(charge(before)?.hasIncident).toBe(false);
    expect(charge(now)?.hasIncident).toBe(true);
    expect(now?.positions.at(-1)).toBeGreaterThan(beforeFailure);
    expect(now?.variables).toContainEqual(expect.objectContaining({ name: 'id', value: '"a1"' }));
  });

  it('what has happened in an instance, change by change', () => {
    const { steps, isIncomplete } = scenario.ask('instance-steps', { processInstanceKey: order });
    expect(isIncomplete).toBe(false);
    expect(steps.map(({ kind, text }) => `${kind} ${text}`)).toEqual(
      expect.arrayContaining([
        'VARIABLE_SET id',
        'ELEMENT_STARTED start',
        'ELEMENT_COMPLETED start',
        "INCIDENT_CREATED no 'card' 4711",
      ]),
    );
    const positions = steps.map(({ position }) => position);
    expect(positions).toEqual([...positions].sort((a, b) => a - b));
    expect(steps.at(-1)).toMatchObject({ elementId: 'charge', date: '2024-05-01T12:00:00.000Z' });
  });

  it('what a variable was', () => {
    expect(scenario.ask('variable-changes', { variableKey: variable, limit: 10 })).toMatchObject([
      { value: '"a1"' },
    ]);
  });

  it('which causes incidents have, how many came up, and where', () => {
    const [group] = scenario.ask('incident-groups', {
      processDefinitionKey: undefined,
      recentSince: '2024-05-01T11:59:00Z',
      limit: 10,
    });
    expect(group).toMatchObject({
      elementId: 'charge',
      cause: "no 'card' #",
      activeIncidents: 1,
      recentIncidents: 1,
      hasOneMessage: true,
    });
    expect(group).toMatchObject({ processInstanceKey: order, firstDate: '2024-05-01T12:00:00.000Z' });
    const times = { from: '2024-05-01T00:00:00Z', to: '2024-05-02T00:00:00Z' };
    const trend = scenario.ask('incident-trend', { processDefinitionKey: definition, ...times });
    expect(trend).toEqual([{ hour: '2024-05-01T12:00:00.000Z', created: 1 }]);
    const page = { sort: [], from: 0, limit: 10 };
    const [error] = scenario.ask('incident-statistics', { by: 'error', ...page }).items;
    expect(error).toMatchObject({ errorMessage: "no 'card' 4711", activeInstancesWithErrorCount: 1 });
    const errorHashCode = Number(error?.['errorHashCode']);
    expect(scenario.ask('incident-statistics', { by: { errorHashCode }, ...page }).items).toMatchObject([
      { processDefinitionId: 'order', activeInstancesWithErrorCount: 1 },
    ]);
    expect(scenario.ask('usage', times)).toEqual([
      { tenantId: '<default>', processInstances: 2, decisionInstances: 0, assignees: [expect.any(String)] },
    ]);
  });

  it('which instances are at an element, of one version or of all', () => {
    const at = [field('elementId', 'charge'), field('elementInstanceState', 'ACTIVE')];
    const found = (...filters: readonly Filter[]) =>
      scenario
        .search('process-instances', { kind: 'all', filters: [...at, ...filters] })
        .items.map((row) => row['processInstanceKey']);
    expect(found()).toEqual([order]);
    expect(found(field('processDefinitionKey', definition))).toEqual([order]);
    expect(found(field('processDefinitionKey', '17'))).toEqual([]);
  });

  it('how many instances run of each process', () => {
    const page = { processDefinitionId: undefined, sort: [], from: 0, limit: 10 };
    expect(scenario.ask('definition-statistics', { by: 'process', ...page }).items).toMatchObject([
      { processDefinitionId: 'child', activeInstancesWithoutIncidentCount: 1 },
      { processDefinitionId: 'order', activeInstancesWithIncidentCount: 1 },
    ]);
    expect(scenario.ask('definition-statistics', { by: 'version', ...page }).totalItems).toBe(2);
  });

  it('which job types wait for workers', () => {
    const types = scenario.ask('job-types', {});
    expect(types.find(({ type }) => type === 'many')).toMatchObject({ waiting: 3, activated: 0, failed: 0 });
    expect(types.find(({ type }) => type === 'many')).toMatchObject({
      processDefinitionId: 'order',
      elementId: 'many',
    });
    expect(types.find(({ type }) => type === 'charge')).toMatchObject({ waiting: 0, failed: 1 });
  });

  it('what people have sent, and what a key belongs to', () => {
    const commands = scenario.ask('command-log', {
      processInstanceKey: undefined,
      before: undefined,
      limit: 10,
    });
    expect(commands).toMatchObject([
      { valueType: 'DEPLOYMENT', result: 'DONE' },
      { valueType: 'DEPLOYMENT', result: 'DONE' },
    ]);
    expect(scenario.ask('look-up', { key: variable })).toMatchObject({
      kind: 'variables',
      processInstanceKey: order,
    });
    expect(scenario.ask('look-up', { key: '1' })).toBeUndefined();
  });

  it('the file of a definition, and that it has no form', () => {
    const file = scenario.ask('definition-resource', { kind: 'process-definitions', key: definition });
    expect(file?.content).toContain('<bpmn:process id="order"');
    expect(scenario.ask('start-form', { processDefinitionKey: definition })).toBeUndefined();
  });

  it('nothing of it to other tenants', () => {
    const others = ['other'];
    const found = scenario.search('process-instances', EVERYTHING, {}, accessTo(others));
    expect(found).toMatchObject({ items: [], totalItems: 0 });
    const own = scenario.search('process-instances', EVERYTHING, {}, accessTo(['<default>']));
    expect(own.totalItems).toBe(2);
  });
});
