import { expect, it } from 'vitest';
import { formatReason } from '../src/rest/wait-state.js';
import { DATE, PRINTED_DATE } from './mock-api.js';

const PROCESS = { processDefinitionId: 'order', tenantId: 'acme' };
const TYPES = [
  { type: 'streamed', streams: 1 },
  { type: 'polled', workers: [{ name: 'a' }, { name: 'b' }] },
  { type: 'denied', streams: 1 },
];
const PROBLEMS = [
  { jobType: 'new' },
  { jobType: 'io.camunda:http-json:1' },
  { jobType: 'denied', missingPermission: 'UPDATE_PROCESS_INSTANCE' },
  { jobType: 'busy', tenantId: 'other' },
  { kind: 'growing-backlogs', jobType: 'hung', reason: 'STALLED', worker: 'till' },
  { kind: 'unreachable-tasks', elementId: 'pay', assignee: 'eve', errorMessage: 'Eve has left.' },
].map((problem) => ({ kind: 'unserved-jobs', ...PROCESS, ...problem }));
const job = (jobType: string) => ({ kind: 'JOB', jobType, listenerEventType: 'UNSPECIFIED' });
const TASK = { kind: 'USER_TASK', jobKey: '3', assignee: null, candidateUsers: [], candidateGroups: [] };
const BACKOFF = { kind: 'JOB_BACKOFF', retryDate: DATE, retries: 2, errorMessage: 'Boom' };
const POLICY = {
  jobType: 'pay',
  processDefinitionId: null,
  backoff: { initialDelayMs: 1_000, factor: 2, maxDelayMs: 60_000 },
};
const CALL = { kind: 'CALLED_PROCESS', calledProcessInstanceKey: '7' };
const JOIN = { kind: 'JOIN', arrivedFlowIds: ['a'], missingFlowIds: ['b', 'c'] };

it.each([
  [
    { kind: 'SUSPENDED', suspendedBy: 'ana', suspendedDate: DATE },
    `its resumption: suspended by ana at ${PRINTED_DATE}`,
  ],
  [
    { kind: 'SUSPENDED', suspendedBy: null, suspendedDate: DATE },
    `its resumption: suspended at ${PRINTED_DATE}`,
  ],
  [job('new'), 'a worker for jobs of type "new"; no worker is polling for them'],
  [job('busy'), 'a worker for jobs of type "busy"'],
  [job('hung'), expect.stringContaining('‘till’ holds jobs and completes none')],
  [{ ...TASK, assignee: 'eve' }, 'eve to complete the user task 3. Eve has left.'],
  [{ ...TASK, assignee: 'ann', dueDate: DATE }, expect.stringContaining(`3, overdue since ${PRINTED_DATE}`)],
  [{ ...TASK, assignee: 'ann', dueDate: '9999-01-01T00:00:00Z' }, expect.not.stringContaining('overdue')],
  [
    { ...CALL, waitsFor: { place: { elementId: 'ship', reason: job('new') } } },
    'the called process instance 7, which waits at ship for a worker for jobs of type "new"',
  ],
  [job('streamed'), 'a worker for jobs of type "streamed"; a job stream is open'],
  [job('denied'), expect.stringMatching(/no worker can activate them.*UPDATE_PROCESS_INSTANCE/)],
  [job('io.camunda:http-json:1'), expect.stringContaining('connectors')],
  [
    { ...job('polled'), isLeased: true, listenerEventType: 'START' },
    'a worker with leases for jobs of type "polled" (start listener); polled by "a", "b"',
  ],
  [
    { ...job('pay'), kind: 'JOB_ACTIVATED', worker: 'till', deadline: DATE },
    `worker "till", which has the job of type "pay" until ${PRINTED_DATE}`,
  ],
  [BACKOFF, `the next retry at ${PRINTED_DATE}, 2 left; failed with: Boom`],
  [
    { ...job('pay'), policies: [{ ...POLICY, paused: true }] },
    'the job policy ‘pay’ (paused) to release its job',
  ],
  [{ ...BACKOFF, policies: [{ ...POLICY, paused: true }] }, expect.stringContaining('‘pay’ (paused)')],
  [{ ...BACKOFF, policies: [POLICY] }, expect.stringContaining('(backoff 1s × 2 up to 1m)')],
  [TASK, 'somebody to complete the user task 3'],
  [{ ...TASK, assignee: 'ana', candidateUsers: ['ben'] }, 'ana to complete the user task 3'],
  [
    { ...TASK, candidateUsers: ['ben'], candidateGroups: ['sales'] },
    'ben or the group sales to complete the user task 3',
  ],
  [{ kind: 'TIMER', targetElementId: 'late', dueDate: DATE }, `the timer of late, due ${PRINTED_DATE}`],
  [{ kind: 'SIGNAL', signalName: 'go', targetElementId: 'pay' }, 'the signal "go"'],
  [{ kind: 'CONDITION', condition: '=a', targetElementId: '' }, 'the condition "=a"'],
  [CALL, 'the called process instance 7'],
  [{ ...CALL, incident: { elementId: 'ship' } }, 'the called process instance 7, which is blocked at ship'],
  [CALL, expect.stringContaining('needs the permission READ'), { missingPermission: 'READ' }],
  [
    { kind: 'BANNED', message: 'Boom' },
    'nothing any more: an error of the engine has stopped the instance: Boom',
  ],
  [{ kind: 'AD_HOC_ACTIVATION' }, 'a client to activate one of its elements'],
  [
    { ...job('pay'), policies: [{ ...POLICY, maxActive: 2, rate: null }] },
    expect.stringMatching(/^a worker for jobs of type "pay", under the job policy ‘pay’ \(.*2.*\)$/),
  ],
  [
    { ...JOIN, deadlock: { unreachableFlowIds: ['c'], repair: 'Move it.' } },
    'a repair of its deadlock: no token can arrive on c any more. Move it.',
  ],
  [JOIN, 'other branches: 1 of 3 have arrived, not b, c'],
  [
    JOIN,
    'the branches that are still running: a arrived, b, c may still arrive',
    { elementType: 'INCLUSIVE_GATEWAY' },
  ],
  [{ kind: 'MULTI_INSTANCE', done: 2, active: 1, total: 9, withIncident: 0 }, 'its instances: 2 of 9 done'],
  [
    { kind: 'MULTI_INSTANCE', done: 0, skipped: 1, active: 1, total: 4, withIncident: 0 },
    'its instances: 0 of 4 done, 1 skipped',
  ],
  [
    { kind: 'MULTI_INSTANCE', done: 2, active: 1, total: 0, withIncident: 1 },
    'its instances: 2 of 3 done, 1 with an incident',
  ],
])('says what an element waits for: %j', (reason, text, place = {}) => {
  expect(
    formatReason({ elementId: 'pay', reason, ...place }, { jobTypes: TYPES, problems: PROBLEMS }, PROCESS),
  ).toEqual(text);
});
