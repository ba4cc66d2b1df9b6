// The conditions that alerts store, and the error message that an alert quotes.
import { FULL_ACCESS } from '@grevy/protocol';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MAX_STORED_ALERT_MESSAGE_LENGTH } from '../src/limits.js';
import { ServerAlertSource } from '../src/notifications/server-alert-source.js';
import { SERVER } from '../src/problems/kinds/server.js';
import { TaskAudience } from '../src/problems/task-audience.js';

const MASKS = ['iban'];

it.each([
  [{ incident: { key: '1' }, jobKey: '2' }, 'incidents', '1'],
  [{ jobKey: '2' }, 'jobs', '2'],
])('is read with masks from the incident, or else from the job (%#)', async (condition, kind, key) => {
  const find = vi.fn(async () => ({ errorMessage: 'No funds' }));

  const message = await new ServerAlertSource({ readModel: { find } }, () => MASKS).errorMessage(condition);

  expect(message).toEqual({ text: 'No funds', isMasked: false });
  expect(find).toHaveBeenCalledWith(kind, key, expect.objectContaining({ maskedVariables: MASKS }));
});

it.each([
  [{}, { errorMessage: 'No funds' }],
  [{ jobKey: '2' }, { errorMessage: null }],
  [{ jobKey: '2' }, undefined],
  [{ userTaskKey: '3', jobKey: '2' }, undefined],
])('is missing for %j with the row %j', async (condition, row) => {
  const source = new ServerAlertSource({ readModel: { find: async () => row } }, () => MASKS);
  expect(await source.errorMessage(condition)).toBeUndefined();
});

it('says that a message has lost a masked value', async () => {
  const readModel = { find: async () => ({ errorMessage: 'No account (hidden)' }) };
  expect(await new ServerAlertSource({ readModel }, () => MASKS).errorMessage({ jobKey: '2' })).toEqual({
    text: 'No account (hidden)',
    isMasked: true,
  });
});

it.each([
  ['Nobody sees it.', { text: 'Nobody sees it.', isMasked: false }],
  [undefined, undefined],
])('explains a task from its masked row, unless it has been repaired (%#)', async (text, message) => {
  const [find, explain] = [vi.fn(async () => 'task'), vi.fn(() => text)];
  const audience = vi.spyOn(TaskAudience, 'of').mockResolvedValue({ explain });
  onTestFinished(() => audience.mockRestore());

  const source = new ServerAlertSource({ readModel: { find } }, () => MASKS);

  expect(await source.errorMessage({ userTaskKey: '3' })).toEqual(message);
  const masked = { ...FULL_ACCESS, maskedVariables: MASKS };
  expect([find.mock.calls, explain.mock.calls]).toEqual([[['user-tasks', '3', masked]], [['task', masked]]]);
});

describe('a condition', () => {
  const SHARED = { tenantId: 'north', count: 2, search: 'state:active' };
  const FINDING = {
    ...SHARED,
    key: 'has the IBAN DE89',
    processDefinitionId: 'claim',
    processDefinitionName: 'Claim',
    sinceDate: '1970-01-01T00:00:05Z',
  };
  const LONGEST = 'x'.repeat(MAX_STORED_ALERT_MESSAGE_LENGTH);

  /** The check of this kind needs no read model, so it can stand for all kinds. */
  function readingsOf(find) {
    const check = vi.spyOn(SERVER, 'find').mockImplementation(find);
    onTestFinished(() => check.mockRestore());
    const sources = { clock: { now: () => 0 }, bus: { topology() {} } };
    return new ServerAlertSource(sources, () => MASKS).conditions(['server']);
  }

  it.each([
    [{}, {}, {}],
    [{ elementId: 'pay' }, { elementId: 'pay', elementName: null }, {}],
    [{ elementId: 'pay', elementName: 'Pay' }, { elementId: 'pay', elementName: 'Pay' }, {}],
    [{ errorType: 'FAILED', jobKey: '2' }, { errorType: 'FAILED' }, { jobKey: '2' }],
    [{ jobType: 'pay' }, { jobType: 'pay', missingPermission: null }, {}],
    [{ jobType: 'pay', missingPermission: 'READ' }, { jobType: 'pay', missingPermission: 'READ' }, {}],
    [{ deadline: 'P1D', doubt: 'The history has a gap.' }, { deadline: 'P1D' }, { isUncertain: true }],
    [{ incidentKey: '1' }, {}, { incident: { key: '1', causeId: null } }],
    [{ incidentKey: '1', causeId: 'c' }, {}, { incident: { key: '1', causeId: 'c' } }],
    [{ userTaskKey: '3', mayBeTransient: false }, {}, { userTaskKey: '3' }],
    [{ reason: 'BROKER_DOWN', mayBeTransient: true }, { reason: 'BROKER_DOWN' }, { mayBeTransient: true }],
    [{ errorMessage: `${LONGEST}y` }, {}, { message: LONGEST }],
  ])('has only what its finding has (%#)', async (found, subject, fields) => {
    const condition = {
      ...SHARED,
      // Stored alerts are found by this hash, so it must stay the same in every release.
      key: '+Pb8X9EjwCma3tnwV+IRw4',
      subject: { processDefinitionId: 'claim', processName: 'Claim', ...subject },
      oldestMs: 5000,
      ...fields,
    };
    expect(await readingsOf(async () => [{ ...FINDING, ...found }])).toStrictEqual([
      { kind: 'server', conditions: [condition], unchecked: undefined },
    ]);
  });

  it('is not taken for gone if its check fails', async () => {
    expect(await readingsOf(() => Promise.reject(new Error('No response')))).toEqual([
      { kind: 'server', conditions: [], unchecked: 'No response' },
    ]);
  });
});
