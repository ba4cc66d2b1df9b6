import { parseXml } from '@grevy/xml';
import { expect, test } from 'vitest';
import { firstOccurrence, ignoredBpmnParts, timerOf } from '../../src/index.js';

function warningOf(cycle: string): string | undefined {
  const xml = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"><process id="p" isExecutable="true">
    <startEvent id="s"><timerEventDefinition><timeCycle>${cycle}</timeCycle></timerEventDefinition></startEvent>
  </process></definitions>`;
  return [...ignoredBpmnParts(parseXml(Buffer.from(xml)).document)].find(
    ({ kind }) => kind === 'drifting-cycle',
  )?.text;
}

test.each([
  ['2026-02-01T02:00:00', 'P1D', '0 0 2 * * *', '2026-02-02T02:00:00'],
  ['2026-02-01T02:00:00', 'PT24H', '0 0 2 * * *', '2026-02-02T02:00:00'],
  ['2026-02-01T02:10:00', 'PT1H', '0 10 * * * *', '2026-02-01T03:10:00'],
  ['2026-02-01T20:00:00', 'PT6H', '0 0 2/6 * * *', '2026-02-02T02:00:00'],
  ['2026-02-01T02:50:00', 'PT15M', '0 5/15 * * * *', '2026-02-01T03:05:00'],
  ['2026-02-01T02:00:45', 'PT30S', '15/30 * * * * *', '2026-02-01T02:01:15'],
  ['2026-02-02T09:00:00', 'P1W', '0 0 9 * * MON', '2026-02-09T09:00:00'],
  ['2026-02-01T09:00:00', 'P1M', '0 0 9 1 * *', '2026-03-01T09:00:00'],
  ['2026-01-31T09:00:00', 'P1M', '0 0 9 L * *', '2026-02-28T09:00:00'],
  ['2026-01-30T09:00:00', 'P1M', '0 0 9 30 * *||0 0 9 L 2 *', '2026-02-28T09:00:00'],
  ['2026-11-15T09:00:00', 'P3M', '0 0 9 15 2,5,8,11 *', '2027-02-15T09:00:00'],
  ['2026-12-24T09:00:00', 'P1Y', '0 0 9 24 12 *', '2027-12-24T09:00:00'],
])('a cycle from %s every %s gets the cron expression %s', (start, interval, cron, next) => {
  expect(warningOf(`R/${start}Z/${interval}`)).toContain(`'${cron}'`);
  const timer = timerOf('cycle', cron, cron, 'UTC').value;
  expect(firstOccurrence(timer, Date.parse(`${start}Z`), 'UTC').dueDateMs).toBe(Date.parse(`${next}Z`));
});

test.each([
  ['R/2026-02-01T02:00:00+01:00[Europe/Berlin]/P1D', /'0 0 2 \* \* \*' .* is Europe\/Berlin/],
  ['= "R/2026-02-01T02:00:00-03:30/P1D"', /'0 0 2 \* \* \*' .* is UTC-03:30/],
  ['R5/2026-02-01T02:00:00Z/P1D', /nor a last run/],
  ...['P2W', 'PT7M', 'P5M', 'P1M1D', 'PT0S'].map((interval) => [
    `R/2026-02-01T02:00:00Z/${interval}`,
    /No cron/,
  ]),
])('the warning of %s says %s', (cycle, text) => {
  expect(warningOf(cycle)).toMatch(text);
});

test.each(['R/P1D', '0 0/5 2 * * *', '= cycle', 'R/soon/P1D'])(
  '%s promises no time that it loses',
  (cycle) => {
    expect(warningOf(cycle)).toBeUndefined();
  },
);
