// Texts and settings that commands derive from several brokers, findings or flags.
import { expect, it } from 'vitest';
import { formatFinding } from '../src/check/report.js';
import { formatStatus } from '../src/commands/cluster/format-topology.js';
import { startFlags } from '../src/commands/server/start-flags.js';
import { firstOf, formatReport, formatVerdict } from '../src/import/format-report.js';
import { MAX_LISTED_SUBJECTS } from '../src/limits.js';
import { failedJobNote } from '../src/rest/failed-job.js';
import { failureOfResponse } from '../src/rest/rest-client.js';
import { unfinishedInstance } from '../src/rest/unfinished-instance.js';
import { skipPauses } from './mock-process.js';

it('lists brokers and partitions in order, with followers', () => {
  const partitions = [
    { partitionId: 10, role: 'FOLLOWER', health: 'DEAD' },
    { partitionId: 2, role: 'LEADER', health: 'HEALTHY' },
  ];
  const brokers = [
    { nodeId: 1, host: '::1', port: 5, version: '', partitions },
    { nodeId: 0, host: '0.0.0.0', port: 5, version: '8', partitions: [] },
  ];
  expect(formatStatus({ clusterSize: 2, brokers }, 'here:5').split(/\n */).slice(5)).toEqual([
    'Broker 0 - 0.0.0.0:5',
    'Version: 8',
    'Broker 1 - [::1]:5',
    'Version: unavailable',
    'Partition 2 : Leader, Healthy',
    'Partition 10 : Follower, Unknown',
  ]);
  expect(formatStatus({ clusterSize: 1, brokers }, 'here:5')).toContain('Broker 0 - here:5');
});

it('passes on only the flags of a start that were given', () => {
  expect(startFlags({ readModel: true, monitor: true })).toEqual({});
  expect(
    startFlags({
      ephemeral: true,
      controlledClock: true,
      readOnly: true,
      mcp: true,
      readModel: false,
      monitor: false,
      json: true,
      isGatewayAlone: true,
    }),
  ).toEqual({
    '--ephemeral': 'true',
    '--controlled-clock': 'true',
    '--read-only': 'true',
    '--mcp': 'true',
    '--no-read-model': 'false',
    '--no-monitor': 'false',
    '--json': 'JSON',
    '--standalone-gateway': 'true',
  });
  expect(() => startFlags({ ephemeral: true, data: 'd' })).toThrow('cannot be used with --data');
});

it.each([
  [['11:59:00'], 'unless it has ended'],
  [['12:00:00', '11:59:00'], 'instance 0 is still running'],
  [['12:00:01', '12:00:00'], 'one of the 2'],
])(
  'finds the instance of a call that has timed out among those started at %j, by the clock of the server',
  async (times, text) => {
    const items = times.map((time, processInstanceKey) => ({
      processInstanceKey,
      startDate: `2026-01-01T${time}Z`,
    }));
    const rest = {
      clockAheadMs: 3_600_000,
      send: async (_method, _path, body) => ({
        items: body?.filter.processDefinitionId === 'order' ? items : [],
      }),
    };
    expect(await unfinishedInstance({ id: 'order' }, Date.parse('2026-01-01T11:00:00.5Z'), rest)).toContain(
      text,
    );
  },
);

it.each([
  [3, '2 retries left'],
  [2, '1 retry left'],
  [1, 'incident 9 stops'],
])('says what follows the failure of a job with %i retries', async (retries, text) => {
  expect(
    await failedJobNote({ retries }, { send: async () => ({ items: [{ incidentKey: '9' }] }) }),
  ).toContain(text);
});

it.each([
  [async () => ({ items: [] }), 20],
  [() => Promise.reject(failureOfResponse('here', 404, {})), 0],
])(
  'waits two seconds for the incident of a job, unless the server cannot be asked (%#)',
  async (send, count) => {
    const pauses = skipPauses();
    expect(await failedJobNote({ retries: 1 }, { send })).toContain('an incident stops');
    expect(pauses).toEqual(Array(count).fill(100));
  },
);

it.each([
  [{ label: 'Pay', message: 'a'.repeat(600) }, `"Pay": ${'a'.repeat(600)}`],
  [{ message: `${'a'.repeat(300)}-${'z'.repeat(300)}` }, `${'a'.repeat(300)} … ${'z'.repeat(300)}`],
])('prints a finding without a line, and keeps both ends of a long message (%#)', (finding, text) => {
  expect(formatFinding({ file: 'a', severity: 'error', ...finding })).toBe(`a: error: ${text}`);
});

it('reports the check of an import for each process, with advice only for the findings that are open', () => {
  const finding = (kind: string, verdict: string, keys: string[], isAccepted = false) => ({
    kind,
    verdict,
    keys,
    isAccepted,
    reasons: ['Why.'],
    remedy: 'How.',
  });
  const exact = {
    bpmnProcessId: 'order',
    tenantId: '<default>',
    exact: 1_000,
    derived: 0,
    rejected: 0,
    skipped: 0,
    findings: [],
  };
  const atRelease = {
    overdueTimers: 2,
    overdueStartTimers: 0,
    expiredMessages: 0,
    timedOutJobs: 0,
    userTasks: 0,
    incidents: 0,
    jobTypes: [],
  };
  const clean = {
    processes: [exact],
    source: [],
    resources: [],
    messages: [],
    notes: [],
    atRelease,
    canBeApplied: true,
  };
  const findings = [
    finding('a', 'derived', ['1'], true),
    finding('b', 'derived', ['2']),
    finding('c', 'rejected', ['3', '4']),
  ];
  const report = {
    ...clean,
    canBeApplied: false,
    source: [finding('d', 'rejected', [])],
    processes: [exact, { ...exact, tenantId: 'acme', skipped: 1, findings }],
  };

  expect(formatVerdict(clean)).toBe('All instances are exact. To check the server too, add --rest-address.');
  expect(formatVerdict({ ...clean, server: [], processes: [exact, { ...exact, skipped: 1 }] })).toBe(
    'Everything is exact, accepted or skipped.',
  );
  expect(formatVerdict(report)).toMatch(/cannot be applied.*remedied.*--skip FILE.*--accept b$/s);
  expect(
    formatReport(report)
      .split('\n\n')
      .map((paragraph) => paragraph.replace(/\s+/g, ' ')),
  ).toEqual([
    'PROCESS EXACT DERIVED REJECTED SKIPPED order 1,000 0 0 0 order (acme) 1,000 0 0 1',
    'The source: d (rejected) Why. Remedy: How.',
    'Process order (acme): a (accepted: 1) Why. Keys: 1 b (derived: 1) Why. Keys: 2 Remedy: How. c (rejected: 2) Why. Keys: 3, 4 Remedy: How.',
    'If it were released now: 2 overdue timers will fire',
  ]);
  expect(
    [0, 2].map((more) => firstOf(Array(MAX_LISTED_SUBJECTS + more).fill('key'))[MAX_LISTED_SUBJECTS]),
  ).toEqual([undefined, 'and 2 more; see --json']);
});

it.each([{ title: 'Not Found' }, { detail: 'Not Found' }])(
  'takes the error %j for that of another server',
  (body) => {
    expect(failureOfResponse('here', 404, body).message).toContain('is not a Grevy server');
  },
);
