// The requests that each web page sends when it opens, as `[path]` for a GET or `[path, body]` for a POST, and who opens it.
import { URLSearchParams } from 'node:url';
import { firstDepth } from './rare-things.mjs';

const newest = (field) => [{ field, order: 'DESC' }];
const PROCESSES = ['/process-definitions/statistics/process-instances', { page: { limit: 1_000 } }];
const VERSIONS = ['/process-definitions/search', { filter: { processDefinitionId: 'claim' } }];
const RUNNING = { endDate: { $exists: false } };

const instances = (filter, more, samples) => [
  `/grevy/process-instances/search?searchDepth=${firstDepth('taggedInstances', samples)}`,
  { filter, sort: newest('startDate'), page: { limit: 100 }, ...more },
];
const inbox = (username, groups, more) => ['/grevy/inbox/search', { username, groups, limit: 50, ...more }];
const ofAdjuster = (more) => inbox('ada', ['adjusters'], { view: 'groups', ...more });

export const MONITOR_PAGES = {
  home: () => [
    ['/grevy/health'],
    ['/grevy/problems'],
    PROCESSES,
    ['/process-definitions/search', { filter: { isLatestVersion: true } }],
    ['/grevy/process-definitions/finished-instances'],
    ['/grevy/busiest-instances'],
    ['/process-instances/search', { page: { limit: 1 } }],
  ],
  instances: ({ newestKeys }) => [
    instances(RUNNING),
    [`/grevy/waiting-reasons?processInstanceKeys=${newestKeys.join()}`],
  ],
  'instances by error message': () => [instances({ errorMessage: { $like: '*Bad Request*' } })],
  'instances by a value': (samples) => [instances({ values: [{ value: samples.claimNo }] }, {}, samples)],
  'instances by case name': () => [instances(RUNNING, { caseName: 'claim of' })],
  'instances by part of a value': () => [instances({}, { contains: 'claim of' })],
  'search suggestions': () => [PROCESSES, ['/grevy/incidents/groups']],
  process: ({ definitionKey }) => [
    VERSIONS,
    ['/process-definitions/statistics/process-instances-by-version', { filter: VERSIONS[1].filter }],
    [`/process-definitions/${definitionKey}/xml`],
    [`/process-definitions/${definitionKey}/statistics/element-instances?count=element-instances`, {}],
    [`/grevy/process-definitions/${definitionKey}/sequence-flows`],
    [`/grevy/process-definitions/${definitionKey}/start-timers`],
    ['/grevy/job-types'],
  ],
  'heat map': ({ definitionKey }) => [[`/grevy/process-definitions/${definitionKey}/heat-map`]],
  performance: ({ definitionKey }) => {
    const period = new URLSearchParams({
      from: new Date(Date.now() - 86_400_000).toISOString(),
      to: new Date().toISOString(),
    });
    const root = `/grevy/process-definitions/${definitionKey}`;
    return [
      [`${root}/performance?${period}&intervalHours=1`],
      [`${root}/paths?${period}`],
      [`${root}/slowest-instances?${period}`],
    ];
  },
  instance: ({ incident: { processInstanceKey: key }, definitionKey }) => [
    [`/process-instances/${key}`],
    [`/process-instances/${key}/call-hierarchy`],
    [`/grevy/process-instances/${key}/waiting-reasons`],
    [`/grevy/process-instances/${key}/moment?position=${Number.MAX_SAFE_INTEGER}`],
    [`/grevy/process-instances/${key}/steps`],
    [`/grevy/process-instances/${key}/events?limit=200`],
    [`/grevy/process-instances/${key}/history`],
    instances({ processInstanceKey: key }),
    [`/grevy/incidents/groups?processDefinitionKey=${definitionKey}`],
  ],
  jobs: () => [['/grevy/job-types'], ['/grevy/job-activity'], ['/grevy/job-policies']],
  messages: () => [['/grevy/messages/search', {}]],
  decisions: (samples) => [
    ['/decision-definitions/search', { filter: { isLatestVersion: true } }],
    [
      `/decision-instances/search?searchDepth=${firstDepth('decisions', samples)}`,
      { sort: newest('evaluationDate'), page: { limit: 100 } },
    ],
  ],
  operations: () => [
    ['/batch-operations/search', { sort: newest('startDate') }],
    ['/grevy/audit-groups?limit=100&newest=10000'],
  ],
  'connectors and cluster': () => [['/grevy/connectors'], ['/grevy/cluster']],
};

export const TASK_LIST_PAGES = {
  inbox: ['ada', () => [ofAdjuster()]],
  'own tasks': ['sen', () => [inbox('sen', ['adjusters', 'seniors'], { view: 'mine' })]],
  'search in the inbox': ['ada', ({ caseName }) => [ofAdjuster({ search: caseName })]],
  task: [
    'ada',
    ({ userTaskKey }) => [
      [`/grevy/inbox/${userTaskKey}`],
      [`/user-tasks/${userTaskKey}/form`],
      [`/user-tasks/${userTaskKey}/variables/search?truncateValues=false`, {}],
      [`/user-tasks/${userTaskKey}/audit-logs/search`, {}],
    ],
  ],
  workload: ['oli', () => [['/grevy/workload']]],
  'start form': [
    'sam',
    ({ definitionKey }) => [['/grevy/startable-processes'], [`/process-definitions/${definitionKey}/form`]],
  ],
  // Without a sign-in, the browser remembers a person's requests.
  'my requests': [
    'sam',
    ({ requestKeys }) => [['/grevy/requests/search', { processInstanceKeys: requestKeys }]],
  ],
  request: ['sam', ({ requestKeys }) => [[`/grevy/requests/${requestKeys[0]}`]]],
};

export const ADMIN_PAGE = () => ['users', 'groups', 'roles'].map((kind) => [`/${kind}/search`, {}]);
