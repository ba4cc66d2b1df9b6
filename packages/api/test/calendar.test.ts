// Dates that do not exist are rejected, instead of being moved into the next month.
import { expect, it } from 'vitest';
import { isOnCalendar } from '../src/calendar.js';
import { dateCondition } from '../src/search/conditions.js';

it.each(['2026-02-29', '2026-02-30T10:00Z', '2026-06-31', '2026-13-01', '2026-01-01T24:00Z'])(
  'rejects %s',
  (date) => {
    expect(isOnCalendar(date)).toBe(false);
    expect(() => dateCondition(`>${date}`, 'started')).toThrow('needs a day');
  },
);

it.each(['2028-02-29', '2026-12-31T23:59:59-12:00', '+010000-01-01T00:00:00.000Z'])('accepts %s', (date) => {
  expect(isOnCalendar(date)).toBe(true);
});
