// A newer server may send kinds and states that this command line does not know. Each is shown by its name.
import { expect, it } from 'vitest';
import { DATE, grevy, INSTANCE, JOB, pageOf } from './mock-api.js';

const PROBLEM = {
  kind: 'cold-coffee',
  count: 2,
  tenantId: '<default>',
  processDefinitionId: 'order',
  jobType: 'pay',
  sinceDate: DATE,
};
const EVENT = {
  ...{ kind: 'TOKEN_TELEPORTED', date: DATE, processInstanceKey: '1', processName: 'Order', version: null },
  ...{
    element: null,
    actor: null,
    errorCode: null,
    text: null,
    scopes: [],
    variables: [],
    omittedVariables: 0,
  },
};
const MESSAGE = {
  messageName: 'paid',
  correlationKey: 'a',
  publishDate: DATE,
  state: 'ON_HOLD',
  receivers: [],
  nearMisses: [],
};

const ROUTES = {
  'GET /process-instances/1': { ...INSTANCE, state: 'FROZEN_SOLID' },
  'POST /process-instances/search': pageOf([{ ...INSTANCE, state: 'FROZEN_SOLID' }]),
  'GET /grevy/process-instances/1/waiting-reasons': {
    items: [{ elementId: 'pay', reason: { kind: 'FULL_MOON' } }],
  },
  'GET /grevy/process-instances/1/events?allSteps=false&limit=100': {
    items: [EVENT],
    earlierCursor: null,
    omissions: ['MOTH_EATEN'],
  },
  'POST /process-instances/1/incidents/search': pageOf([]),
  'POST /variables/search': pageOf([]),
  'POST /element-instances/search': pageOf([]),
  'GET /grevy/problems': { items: [PROBLEM], totals: [], unchecked: [] },
  'POST /jobs/search': pageOf([
    { ...JOB, endTime: null, processDefinitionId: 'order', tenantId: '<default>' },
  ]),
  'POST /grevy/messages/search': { messages: [MESSAGE], subscriptions: [] },
  'POST /grevy/process-instances/1/next-step': {
    status: 'NEW_STEP',
    userTasks: [],
    incidents: [],
    elements: [],
  },
};

it.each([
  [
    'instance 1',
    /State: frozen solid.*"Order": token teleported.*may be missing: moth eaten.*pay +full moon/s,
  ],
  ['instances', /frozen solid/],
  ['problems', /cold-coffee.*a problem of the kind ‘cold coffee’/],
  ['jobs', /cold coffee/],
  ['messages', /on hold/],
  ['wait 1', /has a next step: new step/],
])('grevy %s names what it does not know', async (line, text) => {
  const { stdout, stderr, exitCode } = await grevy(line, ROUTES);
  expect(stdout, stderr).toMatch(text);
  expect(exitCode).toBe(0);
});
