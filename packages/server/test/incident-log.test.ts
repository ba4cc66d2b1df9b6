// The log names new incidents, but no more of them than somebody can read.
import { expect, it } from 'vitest';
import type { NewIncident } from '@grevy/read-model';
import { INCIDENT_LINES_PER_PERIOD, INCIDENT_LOG_PERIOD_MS } from '../src/limits.js';
import { IncidentLog } from '../src/logging/incident-log.js';
import { ServerAlertSource } from '../src/notifications/server-alert-source.js';

it('names the first incidents of a minute, counts the others, and leaves old ones out', () => {
  const lines: string[] = [];
  const ignore = () => undefined;
  const warn = (fields: object, line: string) => lines.push(`${line} ${JSON.stringify(fields)}`);
  let nowMs = 1_000_000;
  const log = new IncidentLog({ debug: ignore, info: ignore, warn, error: ignore }, () => nowMs);
  const incident: NewIncident = {
    incidentKey: '5',
    processInstanceKey: '3',
    processDefinitionId: 'order',
    elementId: 'charge',
    errorType: 'JOB_NO_RETRIES',
    errorMessage: 'no\nconnection',
    createdMs: nowMs,
  };
  log.report({ named: [{ ...incident, createdMs: 0 }], count: 1 });
  expect(lines).toEqual([]);
  log.report({ named: [incident], count: 1 });
  expect(lines).toEqual([
    'Incident 5: JOB_NO_RETRIES at charge in instance 3 of order: "no\\nconnection" ' +
      '{"incidentKey":"5","processInstanceKey":"3"}',
  ]);
  log.report({ named: Array.from({ length: 10 }, () => incident), count: 500 });
  expect(lines).toHaveLength(INCIDENT_LINES_PER_PERIOD);
  nowMs += INCIDENT_LOG_PERIOD_MS;
  log.report({ named: [{ ...incident, createdMs: nowMs }], count: 1 });
  expect(lines.slice(INCIDENT_LINES_PER_PERIOD)).toEqual([
    'Further incidents were raised and are not logged individually {"incidents":491}',
    expect.stringContaining('Incident 5'),
  ]);
});

it.each([
  [
    'as the read model masks it',
    async (_kind, _key, { maskedVariables }) => ({ errorMessage: `No ${maskedVariables}` }),
    '"No iban"',
  ],
  ['hidden if the read model lacks it', async () => undefined, '"(hidden)"'],
  ['hidden if the read model fails', () => Promise.reject(new Error('closed')), '"(hidden)"'],
])('with masks, logs a message %s', async (_name, find, message) => {
  const line = await new Promise<string>((resolve) => {
    const log = new IncidentLog(
      { warn: (_fields, text) => resolve(text) },
      () => 0,
      () => ['iban'],
    );
    log.report(
      { named: [{ errorType: 'JOB_NO_RETRIES', errorMessage: 'No DE02', createdMs: 0 }], count: 1 },
      { find },
    );
  });
  expect(line.split(': ').at(-1)).toBe(message);
});

it("ends a connector's message at the status, in the log and in an alert", async () => {
  const status = 'POST bank.test responded with 400 Bad Request';
  const errorMessage = `${status}: {"name":"Ann Roth"}`;
  const lines: string[] = [];
  new IncidentLog({ warn: (_fields, text) => lines.push(text) }, () => 0).report({
    named: [{ errorType: 'JOB_NO_RETRIES', errorMessage, createdMs: 0 }],
    count: 1,
  });
  const alerts = new ServerAlertSource({ readModel: { find: async () => ({ errorMessage }) } }, () => []);

  expect(lines[0].split(': ').at(-1)).toBe(`"${status}"`);
  for (const condition of [{ incident: { key: '1' } }, { jobKey: '1' }])
    expect(await alerts.errorMessage(condition)).toMatchObject({ text: status });
});
